// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the table view of the import page with real files and the real importer.
#include "datasets/catalog/inspect.h"
#include "tests/ui/support/cut_off.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_columns.h"
#include "ui/data/import/import_fields.h"
#include "ui/data/import/import_session.h"

#include <QComboBox>
#include <QFile>
#include <QPushButton>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

namespace test_import_columns {

using namespace gossip;
using namespace gossip::ui;

namespace {

constexpr int kWaitTimeoutMs = 30000;

}  // namespace

class TestImportColumns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void cleanup();

    void theFirstRowsAreShownAsTheyWereRead();
    void parsingOptionsCanBeChanged();
    void columnsAreExcludedAndIncludedInTheTable();
    void noTextIsCutOff_data();
    void noTextIsCutOff();

private:
    /// Opens a table of 40 rows.
    /// \param head  the table's first row
    void open(const QByteArray& head);
    [[nodiscard]] bool waitUntilReady() const
    {
        return QTest::qWaitFor([this] { return m_session->isReady() && !m_session->isInspecting(); }, kWaitTimeoutMs);
    }
    [[nodiscard]] QString cell(int row, int column) const
    {
        const QAbstractItemModel* rows = m_columns->view().model();
        return rows->index(row, column).data().toString();
    }
    [[nodiscard]] QString name(int column) const
    {
        return m_columns->view().model()->headerData(column, Qt::Horizontal).toString();
    }
    [[nodiscard]] bool showsText(const char* words) const
    {
        const auto labels = m_columns->findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(),
                           [&](const QLabel* label) { return label->text().contains(QString::fromUtf8(words)); });
    }
    /// Selects a value in a combo box, as a user would.
    void choose(const char* path, const char* value) const
    {
        auto* list = qobject_cast<QComboBox*>(m_columns->findChild<ImportFields*>()->editor(path)->editor());
        list->setCurrentIndex(list->findData(QLatin1String(value)));
        Q_EMIT list->activated(list->currentIndex());
    }

    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_theme;
    std::unique_ptr<ImportSession> m_session;
    std::unique_ptr<ImportColumns> m_columns;
};

void TestImportColumns::initTestCase()
{
    QStandardPaths::setTestModeEnabled(true);
    m_theme = std::make_unique<ThemeStore>();
}

void TestImportColumns::cleanupTestCase()
{
    m_theme.reset();
}

void TestImportColumns::cleanup()
{
    m_columns.reset();
    m_session.reset();
}

void TestImportColumns::open(const QByteArray& head)
{
    QByteArray csv = head;
    for (int row = 0; row < 40; ++row) {
        csv += QByteArray::number(row * row % 37) + ",5;" + (row % 2 == 0 ? "up" : "down") + ";" +
               QByteArray::number(row * 5 % 11) + (row % 3 == 0 ? ";OK\n" : ";NG\n");
    }
    QFile file(m_folder.filePath(QStringLiteral("a.csv")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(csv) == csv.size());
    file.close();
    m_session = std::make_unique<ImportSession>(datasets::inspectDataset);
    m_columns = std::make_unique<ImportColumns>(m_session.get());
    Scenario asked;
    asked.dataset.path = file.fileName().toStdString();
    m_session->open(asked);
    QVERIFY2(waitUntilReady(), qPrintable(m_session->failure()));
    m_columns->resize(820, 300);
    m_columns->show();
}

void TestImportColumns::theFirstRowsAreShownAsTheyWereRead()
{
    open("\x89\xB7\x93x;side;count;class\n");  // 温度 in Shift_JIS
    QCOMPARE(name(0), QStringLiteral("温度"));
    QCOMPARE(cell(ImportColumnModel::Role, 0), QStringLiteral("number"));
    QCOMPARE(cell(ImportColumnModel::Role, 3), QStringLiteral("class label"));
    QCOMPARE(cell(ImportColumnModel::Values, 1), QStringLiteral("2 distinct"));
    QCOMPARE(cell(ImportColumnModel::FirstRow, 0), QStringLiteral("0,5"));
    QCOMPARE(cell(ImportColumnModel::FirstRow + 2, 0), QStringLiteral("4,5"));
    QCOMPARE(cell(ImportColumnModel::FirstRow + 1, 1), QStringLiteral("down"));
    QVERIFY(showsText("Read as CP932 with delimiter \";\" and decimal separator \",\"; the first row is the header"));
}

void TestImportColumns::parsingOptionsCanBeChanged()
{
    open("7,5;up;3;OK\n");
    QVERIFY(showsText("there is no header row"));
    QCOMPARE(name(3), QStringLiteral("column 4"));
    m_columns->view().selectColumn(1);
    m_columns->findChild<QPushButton*>(QStringLiteral("importLabel"))->click();
    QVERIFY(waitUntilReady());
    QCOMPARE(cell(ImportColumnModel::Role, 1), QStringLiteral("class label"));
    m_columns->findChild<QPushButton*>(QStringLiteral("importReading"))->click();
    QVERIFY(m_columns->findChild<ImportFields*>()->isVisible());
    choose("dataset.import.header", "yes");
    QVERIFY2(waitUntilReady(), qPrintable(m_session->failure()));
    QCOMPARE(name(3), QStringLiteral("OK"));
    QCOMPARE(cell(ImportColumnModel::FirstRow, 0), QStringLiteral("0,5"));
    choose("dataset.import.header", "no");
    choose("dataset.import.separator", "tab");
    QCOMPARE(m_session->requested().dataset.import.text.separator, std::string("tab"));
    QVERIFY(QTest::qWaitFor([this] { return !m_session->isInspecting(); }, kWaitTimeoutMs));
    QVERIFY(!m_session->failure().isEmpty());  // The file contains no tabs.
    m_session->history()->undo();
    QVERIFY(waitUntilReady());
    QCOMPARE(name(3), QStringLiteral("column 4"));
}

void TestImportColumns::columnsAreExcludedAndIncludedInTheTable()
{
    open("x;side;count;class\n");
    const auto press = [this](const char* button) {
        m_columns->findChild<QPushButton*>(QLatin1String(button))->click();
        return waitUntilReady();
    };
    m_columns->view().selectColumn(1);
    QVERIFY(press("importColumnOut"));
    QCOMPARE(cell(ImportColumnModel::Role, 1), QStringLiteral("excluded"));
    QCOMPARE(m_session->found()->data->shape.size(), std::size_t(2));
    m_columns->view().selectColumn(1);
    QVERIFY(press("importColumnIn"));
    QCOMPARE(cell(ImportColumnModel::Role, 1), QStringLiteral("category"));
    QCOMPARE(m_session->found()->data->shape.size(), std::size_t(4));
}

void TestImportColumns::noTextIsCutOff_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Japanese") << QStringLiteral("ja");
}

void TestImportColumns::noTextIsCutOff()
{
    QFETCH(QString, language);
    Language uiLanguage;
    uiLanguage.setChoice(language);
    open("x;side;count;class\n");
    for (const bool differently : {false, true}) {
        m_columns->findChild<QPushButton*>(QStringLiteral("importReading"))->setChecked(differently);
        QStringList cut = clippedTexts(m_columns.get());
        QVERIFY2(QTest::qWaitFor([&] { return (cut = clippedTexts(m_columns.get())).isEmpty(); }, 2000),
                 qPrintable(cut.join(QStringLiteral("; "))));
        // The button does not cover the rows.
        const QWidget* button = m_columns->findChild<QPushButton*>(QStringLiteral("importLabel"));
        QVERIFY(m_columns->view().geometry().bottom() < button->geometry().top());
    }
    uiLanguage.setChoice(QStringLiteral("en"));
}

QTEST_MAIN(TestImportColumns)

}  // namespace test_import_columns

#include "test_import_columns.moc"

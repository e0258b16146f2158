// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the roles of the folder levels on the import page, with real folders.
#include "datasets/catalog/inspect.h"
#include "tests/datasets/support/user_files.h"
#include "tests/ui/support/import_rig.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QTest>

namespace test_import_levels {

using namespace gossip;
using namespace gossip::ui;

class TestImportLevels : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { m_rig.close(); }

    void theQuestionIsAnsweredWithOneClickAndCanBeUndone();
    void rolesThatFailCanBeChangedWithTheKeyboard();
    void rolesAreOfferedIfTheFirstImportFails();
    void aPatternGivesTheClasses();
    void aWarningIsAnsweredWithItsButton_data();
    void aWarningIsAnsweredWithItsButton();

private:
    /// Shows the page for a new folder that has twelve images in each of \p folders.
    void open(const QByteArrayList& folders, const std::vector<FolderRole>& levels = {})
    {
        Scenario asked;
        asked.dataset.path =
            m_rig.folder.filePath(QLatin1String(QTest::currentTestFunction()) + QLatin1String(QTest::currentDataTag()))
                .toStdString();
        asked.dataset.import.levels = levels;
        for (int i = 0; i < folders.size(); ++i) {
            user_files::write(QString::fromStdString(asked.dataset.path), user_files::images(folders[i], 12, i));
        }
        qputenv("XDG_CACHE_HOME", m_rig.folder.filePath(QStringLiteral("cache")).toUtf8());
        m_rig.session = std::make_unique<ImportSession>(datasets::inspectDataset);
        m_rig.page = std::make_unique<ImportPage>(m_rig.session.get());
        m_rig.page->resize(1208, 704);
        m_rig.page->show();
        if (levels.empty()) {
            m_rig.session->openPath(QString::fromStdString(asked.dataset.path));
        } else {
            m_rig.session->open(asked);
        }
    }
    /// Returns the first visible widget that is called \p name, or nullptr.
    template <typename Widget = QAbstractButton>
    Widget* shown(const char* name)
    {
        const QList<Widget*> all = m_rig.page->findChildren<Widget*>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    /// Waits for the import, and returns the number of classes, or 0 if it has failed.
    int classCount()
    {
        return m_rig.waitForInspection() && m_rig.session->isReady()
                   ? int(m_rig.session->found()->report.classNames.size())
                   : 0;
    }
    [[nodiscard]] ImportSpec scenarioImport() const { return m_rig.session->scenario().dataset.import; }

    ImportRig m_rig;
};

void TestImportLevels::theQuestionIsAnsweredWithOneClickAndCanBeUndone()
{
    open({"north/u", "north/v", "south/w", "south/x"});
    QCOMPARE(classCount(), 2);
    QVERIFY(shown<QLabel>("importLevelsQuestion"));
    QVERIFY(scenarioImport().levels.empty());
    shown("importLevel2_class")->click();
    QCOMPARE(classCount(), 4);
    QVERIFY(!shown<QLabel>("importLevelsQuestion"));
    QVERIFY(scenarioImport().levels == std::vector({FolderRole::ignore, FolderRole::label}));
    m_rig.session->history()->undo();
    QCOMPARE(classCount(), 2);
    QVERIFY(shown("importLevel1_class")->isChecked());
    QCOMPARE(shown("importLevelsAnswer")->text(), QStringLiteral("Class / Ignore: the classes are north, south"));
    shown("importLevelsAnswer")->click();
    QCOMPARE(classCount(), 2);
    QVERIFY(!shown<QLabel>("importLevelsQuestion"));
    shown("importLevelsReset")->click();
    QCOMPARE(classCount(), 2);
    QVERIFY(shown<QLabel>("importLevelsQuestion"));
}

void TestImportLevels::rolesThatFailCanBeChangedWithTheKeyboard()
{
    open({"all/ok", "all/ng"});
    QCOMPARE(classCount(), 2);
    QVERIFY(!shown<QLabel>("importLevelsQuestion"));
    QTest::keyClick(shown("importLevel1_class"), Qt::Key_Space);
    QCOMPARE(classCount(), 0);
    QVERIFY(shown("importLevel1_class")->isChecked());
    QVERIFY(!shown("importLevel1_class")->toolTip().isEmpty());
    QTest::keyClick(shown("importLevel2_class"), Qt::Key_Space);
    QCOMPARE(classCount(), 2);
}

void TestImportLevels::rolesAreOfferedIfTheFirstImportFails()
{
    open({"ok", "ng"}, {FolderRole::site, FolderRole::label});
    QCOMPARE(classCount(), 0);
    QVERIFY(shown("importLevel1_site")->isChecked());
    shown("importLevel1_class")->click();
    QCOMPARE(classCount(), 2);
}

void TestImportLevels::aPatternGivesTheClasses()
{
    open({"ok", "ng"});
    QCOMPARE(classCount(), 2);
    QVERIFY(!shown<QLineEdit>("importClassPattern"));
    shown("importLevel1_ignore")->click();
    QCOMPARE(classCount(), 0);
    QTest::keyClicks(shown<QLineEdit>("importClassPattern"), QStringLiteral("^([123])"));
    QTest::keyClick(shown<QLineEdit>("importClassPattern"), Qt::Key_Return);
    QCOMPARE(classCount(), 3);
    QCOMPARE(scenarioImport().classPattern, std::string("^([123])"));
}

void TestImportLevels::aWarningIsAnsweredWithItsButton_data()
{
    QTest::addColumn<QByteArrayList>("folders");
    QTest::addColumn<QString>("button");
    QTest::addColumn<int>("classesAfterwards");
    QTest::newRow("two good classes") << QByteArrayList{"good", "ok", "scratch"} << "Merge into good" << 2;
    QTest::newRow("undecided") << QByteArrayList{"ok", "ng", "tbd"} << "Leave out" << 2;
    QTest::newRow("class named test") << QByteArrayList{"ok", "ng", "test"} << "It is a class" << 3;
}

void TestImportLevels::aWarningIsAnsweredWithItsButton()
{
    QFETCH(QByteArrayList, folders);
    QFETCH(QString, button);
    QFETCH(int, classesAfterwards);
    open(folders);
    QCOMPARE(classCount(), 3);
    QTRY_VERIFY(shown("importAnswer"));
    QCOMPARE(shown("importAnswer")->text(), button);
    const QString warning = shown("importAnswer")->parentWidget()->findChild<QLabel*>()->text();
    QVERIFY2(warning.contains(button) && !warning.contains(QStringLiteral("--set")), qPrintable(warning));
    shown("importAnswer")->click();
    QCOMPARE(classCount(), classesAfterwards);
    QVERIFY(std::ranges::all_of(m_rig.session->found()->report.warnings,
                                [](const auto& each) { return each.answers.empty(); }));
    m_rig.session->history()->undo();
    QCOMPARE(classCount(), 3);
    QTRY_VERIFY(shown("importAnswer"));
}

QTEST_MAIN(TestImportLevels)

}  // namespace test_import_levels

#include "test_import_levels.moc"

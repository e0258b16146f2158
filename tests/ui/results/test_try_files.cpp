// SPDX-License-Identifier: GPL-3.0-or-later
// Tests predicting a single image or a table with a run's model.
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/results/prediction_panel.h"
#include "ui/results/saliency_view.h"
#include "ui/session/workspace.h"

#include <QApplication>
#include <QComboBox>
#include <QDropEvent>
#include <QFile>
#include <QMimeData>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QtTest>

namespace test_try_files {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;
constexpr int kRows = 40;

}  // namespace

class TestTryFiles : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_theme.reset(); }
    void init();
    void cleanup();

    void aSingleImageIsAnswered();
    void aDroppedTableIsAnsweredRowByRow();

private:
    void learn(const QString& json);
    void drop(const QString& path);
    void write(const QString& name, const QByteArray& content) const;
    [[nodiscard]] QString cell(int row, int column) const
    {
        return m_panel->findChild<QTableView*>()->model()->index(row, column).data().toString();
    }

    std::unique_ptr<ThemeStore> m_theme;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PredictionPanel> m_panel;
};

void TestTryFiles::initTestCase()
{
    QStandardPaths::setTestModeEnabled(true);
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-tests"));
    QCoreApplication::setApplicationName(QStringLiteral("try-files"));
    m_theme = std::make_unique<ThemeStore>();
}

void TestTryFiles::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    QSettings().setValue(QStringLiteral("runs folder"), m_folder->filePath(QStringLiteral("runs")));
    m_workspace = std::make_unique<Workspace>();
    m_panel = std::make_unique<PredictionPanel>(
        m_workspace->run(), [] { return gossip::InspectionRule(); }, nullptr);
    m_panel->resize(1100, 400);
    m_panel->show();
}

void TestTryFiles::cleanup()
{
    m_panel.reset();
    m_workspace.reset();
    m_folder.reset();
}

void TestTryFiles::write(const QString& name, const QByteArray& content) const
{
    QFile file(m_folder->filePath(name));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(content) == content.size());
}

void TestTryFiles::learn(const QString& json)
{
    const auto scenario = gossip::parseScenario(json.toStdString());
    QVERIFY2(bool(scenario), scenario ? "" : scenario.error().str().c_str());
    m_workspace->document()->setScenario(*scenario);
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->start();
    QVERIFY(ended.wait(kPatienceMs));
}

void TestTryFiles::drop(const QString& path)
{
    QMimeData dropped;
    dropped.setUrls({QUrl::fromLocalFile(path)});
    QDragEnterEvent enter(QPoint(5, 5), Qt::CopyAction, &dropped, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(m_panel.get(), &enter);
    QVERIFY(enter.isAccepted());
    QDropEvent event(QPointF(5, 5), Qt::CopyAction, &dropped, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(m_panel.get(), &event);
    const auto* table = m_panel->findChild<QTableView*>();
    QTRY_VERIFY_WITH_TIMEOUT(table->model()->rowCount() > 0 && !m_panel->isBusy(), kPatienceMs);
}

void TestTryFiles::aSingleImageIsAnswered()
{
    learn(QStringLiteral(R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes"},
        "model": {"id": "mlp"}, "workers": {"count": 2}, "stop": {"steps": 300}})"));
    const gossip::Dataset& data = *m_workspace->run()->dataset();
    const auto* first = reinterpret_cast<const char*>(data.test.pixels.data());
    write(QStringLiteral("one.pgm"), "P5\n12 12\n255\n" + QByteArray(first, 144));
    drop(m_folder->filePath(QStringLiteral("one.pgm")));
    QCOMPARE(m_panel->findChild<QTableView*>()->model()->rowCount(), 1);
    QVERIFY(cell(0, PredictionTableModel::File).endsWith(QStringLiteral("/one.pgm")));
    QCOMPARE(cell(0, PredictionTableModel::Class), QString::fromStdString(data.classNames[data.test.labels[0]]));
    QVERIFY(!m_panel->findChild<SaliencyView*>()->overlay().isNull());
    Language spoken;
    spoken.setChoice(QStringLiteral("ja"));
    QTRY_COMPARE(m_panel->statusText(), QStringLiteral("1件中1件"));
    spoken.setChoice(QStringLiteral("en"));
}

void TestTryFiles::aDroppedTableIsAnsweredRowByRow()
{
    QByteArray known = "length,weight,state\n";
    QByteArray fresh = "length,weight\n";
    for (int row = 0; row < 10 * kRows; ++row) {
        const QByteArray numbers =
            QByteArray::number((row % 2 == 0 ? 10 : 50) + row * 7 % 11) + "," + QByteArray::number(row * 13 % 17);
        known += numbers + (row % 2 == 0 ? ",short\n" : ",long\n");
        fresh += row < kRows ? numbers + "\n" : "";
    }
    write(QStringLiteral("known.csv"), known);
    write(QStringLiteral("fresh.csv"), fresh);
    learn(QStringLiteral(R"({"schema_version": 1, "name": "rows", "dataset": {"path": "%1"},
        "model": {"id": "softmax"}, "workers": {"count": 2}, "stop": {"steps": 300}})")
              .arg(m_folder->filePath(QStringLiteral("known.csv"))));
    drop(m_folder->filePath(QStringLiteral("fresh.csv")));
    QCOMPARE(m_panel->findChild<QTableView*>()->model()->rowCount(), kRows);
    for (int row = 0; row < kRows; ++row) {
        QCOMPARE(cell(row, PredictionTableModel::Class),
                 row % 2 == 0 ? QStringLiteral("short") : QStringLiteral("long"));
    }
    QVERIFY(m_panel->findChild<SaliencyView*>()->overlay().isNull());  // rows are no images
    QVERIFY(!m_panel->findChild<QComboBox*>(QStringLiteral("tryWhy"))->isEnabled());
}

QTEST_MAIN(TestTryFiles)

}  // namespace test_try_files

#include "test_try_files.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/theme.h"
#include "ui/results/prediction_panel.h"
#include "ui/results/saliency_view.h"
#include "ui/session/workspace.h"

#include <gossip/model_io/model_file.h>

#include <QApplication>
#include <QComboBox>
#include <QDropEvent>
#include <QHeaderView>
#include <QLabel>
#include <QMimeData>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QTranslator>
#include <QtTest>

namespace test_try_panel {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 60000;
constexpr int kImages = 30;

/// A fake translation that makes every text longer.
class Longer : public QTranslator {
public:
    [[nodiscard]] bool isEmpty() const override { return false; }
    [[nodiscard]] QString translate(const char* context, const char* text, const char*, int) const override
    {
        return QByteArray(context).contains("gossip::ui::")
                   ? QStringLiteral("<<<<<<<< %1 >>>>>>>>").arg(QString::fromUtf8(text))
                   : QString();
    }
};

}  // namespace

/// Tests the panel that applies a run's model to files.
class TestTryPanel : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_theme.reset(); }
    void init();
    void cleanup();

    void aDroppedFolderIsAnsweredAndExplained();
    void verdictsFollowTheChosenThreshold();
    void answersCanBeSavedAndSorted();
    void unreadableFilesAreExplained();
    void aTestImageIsExplainedByTheAskedWorkersModel();
    void anOpenedFoldersModelIsTried();
    void anotherRunForgetsTheAnswers();
    void thePanelCanBeDestroyedWhileBusy();
    void aLanguageChangeRetranslatesTheStatus();

private:
    void runToTheEnd();
    void tryOn(const QString& path);
    [[nodiscard]] QTableView* table() const { return m_panel->findChild<QTableView*>(); }
    [[nodiscard]] QString cell(int row, int column) const
    {
        return table()->model()->index(row, column).data().toString();
    }
    [[nodiscard]] QString images() const { return m_folder->filePath(QStringLiteral("pictures")); }

    std::unique_ptr<ThemeStore> m_theme;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Workspace> m_workspace;
    gossip::InspectionRule m_rule;
    std::unique_ptr<PredictionPanel> m_panel;
};

void TestTryPanel::initTestCase()
{
    QStandardPaths::setTestModeEnabled(true);
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-tests"));
    QCoreApplication::setApplicationName(QStringLiteral("try-panel"));
    m_theme = std::make_unique<ThemeStore>();
}

void TestTryPanel::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    QSettings().setValue(QStringLiteral("runs folder"), m_folder->filePath(QStringLiteral("runs")));
    m_workspace = std::make_unique<Workspace>();
    m_rule = {};
    m_panel = std::make_unique<PredictionPanel>(
        m_workspace->run(), [this] { return m_rule; }, nullptr);
    m_panel->resize(1100, 400);
    m_panel->show();
    QVERIFY(!m_panel->findChild<QPushButton*>(QStringLiteral("tryFiles"))->isEnabled());
    const auto scenario = gossip::parseScenario(R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes"},
        "model": {"id": "mlp"}, "workers": {"count": 2}, "stop": {"steps": 300}})");
    QVERIFY2(bool(scenario), scenario ? "" : scenario.error().str().c_str());
    m_workspace->document()->setScenario(*scenario);
    runToTheEnd();
    QVERIFY(m_panel->findChild<QPushButton*>(QStringLiteral("tryFiles"))->isEnabled());
    const gossip::Dataset& data = *m_workspace->run()->dataset();
    QDir().mkpath(images());
    for (int i = 0; i < kImages; ++i) {
        QFile file(images() + QStringLiteral("/%1.pgm").arg(i, 3, 10, QLatin1Char('0')));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("P5\n12 12\n255\n");
        file.write(reinterpret_cast<const char*>(data.test.pixels.data()) + i * 144, 144);
    }
}

void TestTryPanel::cleanup()
{
    m_panel.reset();
    m_workspace.reset();
    m_folder.reset();
}

void TestTryPanel::runToTheEnd()
{
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->start();
    QVERIFY(ended.wait(kPatienceMs));
}

void TestTryPanel::tryOn(const QString& path)
{
    m_panel->predictFiles({path});
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy(), kPatienceMs);
    QCoreApplication::processEvents();
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy(), kPatienceMs);
}

void TestTryPanel::aDroppedFolderIsAnsweredAndExplained()
{
    QMimeData dropped;
    dropped.setUrls({QUrl::fromLocalFile(images())});
    QDragEnterEvent enter(QPoint(5, 5), Qt::CopyAction, &dropped, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(m_panel.get(), &enter);
    QVERIFY(enter.isAccepted());
    QDropEvent drop(QPointF(5, 5), Qt::CopyAction, &dropped, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(m_panel.get(), &drop);
    QTRY_COMPARE_WITH_TIMEOUT(table()->model()->rowCount(), kImages, kPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy(), kPatienceMs);
    QVERIFY2(m_panel->statusText().contains(QStringLiteral("30 of 30")), qPrintable(m_panel->statusText()));
    QCOMPARE(cell(0, PredictionTableModel::File), QStringLiteral("pictures/000.pgm"));
    QVERIFY(table()->isColumnHidden(PredictionTableModel::Verdict));

    // The predictions equal those of the model if it is exported now.
    const std::string exported = m_folder->filePath(QStringLiteral("m.onnx")).toStdString();
    QVERIFY(bool(m_workspace->run()->engineRun()->exportModel(exported, {})));
    const auto model = gossip::ModelFile::read(exported);
    QVERIFY(bool(model));
    for (int i = 0; i < kImages; ++i) {
        const gossip::Prediction answer = (*model)->predict(m_workspace->run()->dataset()->test, std::size_t(i));
        QCOMPARE(cell(i, PredictionTableModel::Class),
                 QString::fromStdString((*model)->classNames()[std::size_t(answer.label)]));
    }
    const auto* image = m_panel->findChild<SaliencyView*>();
    QVERIFY(!image->overlay().isNull());
    const QImage glow = image->overlay();
    table()->selectRow(7);
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy() && image->overlay() != glow, kPatienceMs);
    m_panel->findChild<QComboBox*>(QStringLiteral("tryWhy"))->setCurrentIndex(1);  // Selects no explanation.
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy() && image->overlay().isNull(), kPatienceMs);
}

void TestTryPanel::verdictsFollowTheChosenThreshold()
{
    m_rule = {m_workspace->run()->dataset()->classNames[0], 0.0};
    tryOn(images());
    QVERIFY(!table()->isColumnHidden(PredictionTableModel::Verdict));
    for (int i = 0; i < kImages; ++i) {
        QCOMPARE(cell(i, PredictionTableModel::Verdict), QStringLiteral("NG"));
    }
    m_rule.threshold = 1.1;
    tryOn(images());
    QCOMPARE(table()->model()->rowCount(), kImages);
    QCOMPARE(cell(0, PredictionTableModel::Verdict), QStringLiteral("OK"));
}

void TestTryPanel::answersCanBeSavedAndSorted()
{
    tryOn(images());
    const QString path = m_folder->filePath(QStringLiteral("a.csv"));
    m_panel->saveCsv(path);
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy(), kPatienceMs);
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray csv = file.readAll();
    QVERIFY(csv.startsWith("\xEF\xBB\xBF"
                           "file,"));
    QCOMPARE(csv.count('\n'), kImages + 1);
    table()->sortByColumn(PredictionTableModel::Confidence, Qt::DescendingOrder);
    const auto sure = [this](int row) {
        return table()
            ->model()
            ->index(row, PredictionTableModel::Confidence)
            .data(PredictionTableModel::kSortRole)
            .toDouble();
    };
    for (int row = 1; row < kImages; ++row) {
        QVERIFY(sure(row) <= sure(row - 1));
    }
    m_panel->saveCsv(QStringLiteral("/proc/nowhere/a.csv"));
    QTRY_VERIFY_WITH_TIMEOUT(!m_panel->isBusy(), kPatienceMs);
    QVERIFY(m_panel->statusText().contains(QStringLiteral("Cannot write")));
}

void TestTryPanel::unreadableFilesAreExplained()
{
    tryOn(m_folder->filePath(QStringLiteral("gone.png")));
    QCOMPARE(table()->model()->rowCount(), 1);
    QVERIFY2(m_panel->statusText().contains(QStringLiteral("1 could not be read")), qPrintable(m_panel->statusText()));
    QVERIFY(!m_panel->findChild<QLabel*>(QStringLiteral("trySentence"))->text().isEmpty());
    QDir().mkpath(m_folder->filePath(QStringLiteral("empty")));
    tryOn(m_folder->filePath(QStringLiteral("empty")));
    QVERIFY(m_panel->statusText().contains(QStringLiteral("No files were found")));
}

void TestTryPanel::aTestImageIsExplainedByTheAskedWorkersModel()
{
    const std::string exported = m_folder->filePath(QStringLiteral("m.onnx")).toStdString();
    QVERIFY(bool(m_workspace->run()->engineRun()->exportModel(exported, {1})));
    const auto model = gossip::ModelFile::read(exported);
    QVERIFY(bool(model));
    m_panel->predictTestImage(17, 1);
    QTRY_VERIFY_WITH_TIMEOUT(table()->model()->rowCount() == 1 && !m_panel->isBusy(), kPatienceMs);
    const gossip::Prediction answer = (*model)->predict(m_workspace->run()->dataset()->test, 17);
    QCOMPARE(
        table()->model()->index(0, PredictionTableModel::Confidence).data(PredictionTableModel::kSortRole).toFloat(),
        answer.probabilities[std::size_t(answer.label)]);
    QCOMPARE(cell(0, PredictionTableModel::File), QStringLiteral("test image 18"));
    QVERIFY(!m_panel->findChild<SaliencyView*>()->overlay().isNull());
}

void TestTryPanel::anOpenedFoldersModelIsTried()
{
    tryOn(images());
    const QString first = cell(0, PredictionTableModel::Confidence);
    const QString folder = m_workspace->run()->folder();
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->run()->open(folder);
    QVERIFY(ended.wait(kPatienceMs));
    QVERIFY(m_workspace->run()->engineRun() == nullptr);
    QCOMPARE(table()->model()->rowCount(), 0);
    tryOn(images());
    QCOMPARE(table()->model()->rowCount(), kImages);
    QCOMPARE(cell(0, PredictionTableModel::Confidence), first);
}

void TestTryPanel::anotherRunForgetsTheAnswers()
{
    tryOn(images());
    runToTheEnd();
    QCOMPARE(table()->model()->rowCount(), 0);
    QVERIFY(!m_panel->findChild<QPushButton*>(QStringLiteral("tryCsv"))->isEnabled());
}

void TestTryPanel::thePanelCanBeDestroyedWhileBusy()
{
    m_panel->predictFiles({images()});
    m_panel->predictFiles({images()});  // The latest request wins.
    m_panel.reset();
    QCoreApplication::processEvents();
}

void TestTryPanel::aLanguageChangeRetranslatesTheStatus()
{
    tryOn(images());
    Longer language;
    QCoreApplication::installTranslator(&language);
    QCoreApplication::processEvents();
    const QString translatedStatus = m_panel->statusText();
    const int heading = table()->horizontalHeader()->sectionSizeHint(PredictionTableModel::Confidence);
    const int width = table()->columnWidth(PredictionTableModel::Confidence);
    QCoreApplication::removeTranslator(&language);
    QCOMPARE(translatedStatus, QStringLiteral("<<<<<<<< 30 of 30 files >>>>>>>>"));
    QVERIFY2(width >= heading, qPrintable(QStringLiteral("%1 of %2").arg(width).arg(heading)));
}

QTEST_MAIN(TestTryPanel)

}  // namespace test_try_panel

#include "test_try_panel.moc"

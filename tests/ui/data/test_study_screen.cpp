// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the study in the window, from dropping a folder to the report, on a tiny dataset.
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/engine_text.h"
#include "ui/common/prices/price_store.h"
#include "ui/common/recent_files.h"
#include "ui/common/report_dialog.h"
#include "ui/data/import/import_session.h"
#include "ui/data/study/study_details.h"
#include "ui/data/study/study_screen.h"
#include "ui/data/study/study_sheet.h"

#include <gossip/experiment/study_page.h>
#include <gossip/model_io/model_file.h>

#include <QDir>
#include <QFileDialog>
#include <QImage>
#include <QLineEdit>
#include <QMessageBox>
#include <QScopeGuard>
#include <QTextBrowser>
#include <QTextDocumentFragment>
#include <QTimer>

#include <filesystem>
#include <functional>
#include <map>
#include <random>

namespace test_study_screen {

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 240000;
constexpr int kImages = 60;  // Per site and class.
constexpr int kSide = 8;     // px

/// Returns the visible texts of the sheet in \p parent, in the order of its widgets.
QStringList sheetTexts(const QWidget* parent)
{
    QStringList texts;
    for (const QLabel* label : parent->findChild<StudySheet*>()->findChildren<QLabel*>()) {
        if (label->isVisible()) {
            texts << (label->textFormat() == Qt::RichText ? QTextDocumentFragment::fromHtml(label->text()).toPlainText()
                                                          : label->text());
        }
    }
    return texts;
}

bool isEntirelyVisible(const QWidget* widget)
{
    return widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect();
}

}  // namespace

class TestStudyScreen : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { m_rig.open(); }
    void cleanupTestCase() { m_rig.close(); }

    // The first test runs the study that the later ones reopen.
    void aDroppedFolderBecomesAReportInFourClicks();
    void theStudyButtonIsTheOnlyPrimaryOneAndAlwaysInSight();
    void aCanceledStudyIsResumedAfterARestart();
    void aStudyReopensFromRecentWithoutItsData();
    void pricesGiveCostsAndAreAdoptedFromAStudy();
    void aStudyThatCannotBeWrittenStillOpens();
    void theExportedModelCarriesTheThreshold();
    void watchingTrainsTheGossipArm();

private:
    template <typename Widget = QPushButton>
    Widget* find(const char* name)
    {
        return m_rig.window->findChild<Widget*>(QLatin1String(name));
    }
    [[nodiscard]] QPushButton* startButton() { return &user::control<QPushButton>(*m_rig.window, "Start the study"); }
    [[nodiscard]] StudyScreen* screen() { return m_rig.window->findChild<StudyScreen*>(); }
    [[nodiscard]] StudySession& session() { return m_rig.window->sessions().yourData.study(); }
    [[nodiscard]] bool isAtRest() { return !session().isActive() && !session().isOutdated() && session().study(); }
    [[nodiscard]] QString images() const { return m_folder.filePath(QStringLiteral("parts")); }
    void click(QPushButton* button);
    void dropImages();
    void openStudy(const QString& folder);
    [[nodiscard]] QString copyOfStudy(const QString& name) const;

    WindowRig m_rig;
    QTemporaryDir m_folder;
    QString m_study;  ///< The folder of a complete study.
    QStringList m_texts;
    int m_clicks = 0;
};

/// Each of three sites has its defects in another row, so that it can learn from the others.
void TestStudyScreen::initTestCase()
{
    QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    std::mt19937 random(1);
    for (int site = 0; site < 3; ++site) {
        for (const bool isGood : {true, false}) {
            const QString folder = QStringLiteral("%1/%2/%3")
                                       .arg(images(), QChar(u'A' + site), QLatin1String(isGood ? "good" : "scratch"));
            QVERIFY(QDir().mkpath(folder));
            for (int i = 0; i < kImages; ++i) {
                QImage image(kSide, kSide, QImage::Format_Grayscale8);
                for (int y = 0; y < kSide; ++y) {
                    for (int x = 0; x < kSide; ++x) {
                        const bool isScratch = !isGood && y == 1 + 2 * site;
                        image.scanLine(y)[x] = uchar(random() % 100 + (isScratch ? (x % 2 == 0 ? 150 : 0) : 75));
                    }
                }
                QVERIFY(image.save(QStringLiteral("%1/%2.png").arg(folder).arg(i)));
            }
        }
    }
}

void TestStudyScreen::click(QPushButton* button)
{
    processPendingEvents();
    QVERIFY2(isEntirelyVisible(button) && button->isEnabled(), qPrintable(button->text()));
    ++m_clicks;
    QTest::mouseClick(button, Qt::LeftButton);
}

/// Drops the images and shortens the proposed training, which a user would not need to do.
void TestStudyScreen::dropImages()
{
    dropFiles(*m_rig.window, {images()});
    auto* import = &m_rig.window->sessions().yourData.importSession();
    QTRY_VERIFY_WITH_TIMEOUT(import->isReady(), kPatienceMs);
    while (!import->canStart()) {
        user::click(*m_rig.window, engineText(import->found()->report.questions.front().choices.front().label));
        QTRY_VERIFY_WITH_TIMEOUT(import->isReady(), kPatienceMs);
    }
    const std::map<std::string, std::string> shorter = {{"model.id", "\"softmax\""},
                                                        {"stop.steps", "3000"},
                                                        {"training.augment.flip", "false"},
                                                        {"training.augment.flip_vertical", "false"},
                                                        {"training.augment.shift", "0"}};
    for (const auto& [key, json] : shorter) {
        QVERIFY(import->setOverride(key, json));
    }
    QCOMPARE(import->scenario().stop.steps, std::uint64_t(3000));
}

void TestStudyScreen::openStudy(const QString& folder)
{
    dropFiles(*m_rig.window, {folder});
    QCOMPARE(m_rig.window->page(), MainWindow::Page::data);
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    processPendingEvents();
}

QString TestStudyScreen::copyOfStudy(const QString& name) const
{
    const QString copy = m_folder.filePath(name);
    std::filesystem::copy(m_study.toStdString(), copy.toStdString(), std::filesystem::copy_options::recursive);
    return copy;
}

void TestStudyScreen::aDroppedFolderBecomesAReportInFourClicks()
{
    dropImages();
    const auto* headline = screen()->findChild<QLabel*>(QStringLiteral("studyHeadline"));
    QString firstHeadline;
    const QObject receiver;
    connect(&session(), &StudySession::changed, &receiver, [&] {
        if (firstHeadline.isEmpty() && session().hasResults() && !session().study()->isComplete &&
            headline->isVisible() && find("studyCancel")->isVisible()) {
            firstHeadline = headline->text();
        }
    });
    click(startButton());
    QCOMPARE(m_rig.window->page(), MainWindow::Page::data);
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    m_study = session().folder();
    processPendingEvents();
    m_texts = sheetTexts(screen());
    QVERIFY(session().study()->isComplete);
    QVERIFY2(!firstHeadline.isEmpty(), "A first result must be shown while the study is still running.");
    QVERIFY(!find("studyCancel")->isVisible() && !find("studyResume")->isVisible());

    const gossip::StudyPage page = gossip::studyPage(*gossip::readStudy(m_study.toStdString()));
    QCOMPARE(m_texts.front(), engineText(page.headline));
    QVERIFY(m_texts.front() != firstHeadline);
    for (const gossip::StudyPage::Row& row : page.rows) {
        QStringList expected(engineText(row.label));
        for (const gossip::StudyPage::Cell& cell : row.cells) {
            expected << (engineText(cell.text) + u' ' + engineText(cell.interval)).simplified();
        }
        QCOMPARE(m_texts.mid(m_texts.indexOf(expected.front()), expected.size()).join(u'|').simplified(),
                 expected.join(u'|').simplified());
    }
    for (const auto* sentences : {&page.recommendation, &page.warnings, &page.notes}) {
        for (const gossip::LocalizedText& sentence : *sentences) {
            QVERIFY(m_texts.join(u' ').contains(engineText(sentence)));
        }
    }
    QCOMPARE(clippedTexts(m_rig.window.get()), QStringList());

    click(find("studyReport"));
    const QString report = m_folder.filePath(QStringLiteral("report.pdf"));
    QTimer save;
    connect(&save, &QTimer::timeout, [&] {
        if (auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
            save.stop();
            dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(report);
            ++m_clicks;
            static_cast<QDialog*>(dialog)->accept();
        }
    });
    save.start(10);
    click(find("reportMake"));
    const auto* dialog = m_rig.window->findChild<ReportDialog*>();
    QTRY_VERIFY_WITH_TIMEOUT(!dialog->isBusy(), kPatienceMs);
    QCOMPARE(m_clicks, 4);
    QVERIFY2(QFile::exists(report), qPrintable(dialog->statusText()));
}

void TestStudyScreen::theStudyButtonIsTheOnlyPrimaryOneAndAlwaysInSight()
{
    dropImages();
    m_rig.window->setMinimumSize(1, 1);
    for (const QSize size : {QSize(1280, 800), kScreen1366At125, kScreen1920At200}) {
        m_rig.window->resize(size);
        processPendingEvents();
        for (const QPushButton* button : m_rig.window->findChildren<QPushButton*>()) {
            const bool isPrimary = button->isVisible() && button->property("role") == QStringLiteral("primary");
            QCOMPARE(isPrimary, button == startButton());
        }
        QVERIFY(isEntirelyVisible(startButton()));
    }
}

void TestStudyScreen::aCanceledStudyIsResumedAfterARestart()
{
    dropImages();
    const auto whenRunning = [this](const std::function<void()>& act) {
        return connect(&session().experiment(), &ExperimentController::phaseChanged, this,
                       [act](ExperimentController::Phase phase) {
                           if (phase == ExperimentController::Phase::running) {
                               act();
                           }
                       });
    };
    const QMetaObject::Connection canceling = whenRunning([this] { find("studyCancel")->click(); });
    click(startButton());
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    disconnect(canceling);
    QVERIFY(!session().study()->isComplete);
    const QString folder = session().folder();
    QCOMPARE(recentFiles(RecentKind::experiments), QStringList(folder));

    QString question;
    QTimer answer;
    connect(&answer, &QTimer::timeout, [&question] {
        if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
            const bool isFirst = question.isEmpty();
            question += isFirst ? box->text() : QString();
            for (QAbstractButton* button : box->buttons()) {
                if (box->buttonRole(button) == QMessageBox::DestructiveRole) {
                    button->click();
                }
            }
        }
    });
    answer.start(1);
    whenRunning([this] { m_rig.window->close(); });
    click(find("studyResume"));
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QVERIFY2(question.contains(QStringLiteral("is running. Stop it?")), qPrintable(question));

    m_rig.restart();
    chooseMenuItem(*m_rig.window, {"File", "Recent", QFileInfo(folder).fileName()});
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    click(find("studyResume"));
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest() && session().study()->isComplete, kPatienceMs);
    processPendingEvents();
    QCOMPARE(sheetTexts(screen()), m_texts);
}

void TestStudyScreen::aStudyReopensFromRecentWithoutItsData()
{
    const QString hidden = images() + QStringLiteral("-gone");
    QVERIFY(QDir().rename(images(), hidden));
    const auto restore = qScopeGuard([&] { QDir().rename(hidden, images()); });
    addRecentFile(RecentKind::experiments, m_study);
    chooseMenuItem(*m_rig.window, {"File", "Recent", QFileInfo(m_study).fileName()});
    QCOMPARE(m_rig.window->page(), MainWindow::Page::data);
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    processPendingEvents();
    QCOMPARE(sheetTexts(screen()), m_texts);

    click(find("studyDetails"));
    auto* details = m_rig.window->findChild<StudyDetails*>();
    const QString text = details->findChild<QTextBrowser*>()->toPlainText();
    QVERIFY(text.contains(engineText(gossip::studyEvidence(*session().study()).front())));
    QVERIFY(text.contains(engineText(gossip::studyLimitations(*session().study()).front())));
    QVERIFY(text.contains(QStringLiteral("scratch")) && text.contains(QStringLiteral("Learning rate")));
    details->close();
}

void TestStudyScreen::pricesGiveCostsAndAreAdoptedFromAStudy()
{
    const QString copy = copyOfStudy(QStringLiteral("priced"));
    openStudy(copy);
    QVERIFY(isEntirelyVisible(find("studyPrices")));
    const gossip::ProductionAssumptions prices{
        .defectsPerThousand = 10.0, .missPrice = 5000.0, .falseAlarmPrice = 50.0, .partsPerMonth = 10000.0};
    PriceStore::setAssumptions(prices);
    QTRY_VERIFY_WITH_TIMEOUT(session().study()->arm(gossip::StudyArm::gossip).yearlyCost.has_value(), kPatienceMs);
    QCOMPARE(sheetTexts(screen()).filter(QStringLiteral(" yen")).size(), 3);

    m_rig.open();
    QVERIFY(!PriceStore::assumptions().hasPrices());
    openStudy(copy);
    QVERIFY(PriceStore::assumptions() == prices);

    // Looking at a study with other prices leaves those in its folder alone.
    m_rig.open();
    PriceStore::setAssumptions({.partsPerMonth = 1.0});
    openStudy(copy);
    QCOMPARE(session().study()->prices.partsPerMonth, 1.0);
    QVERIFY(gossip::readStudy(copy.toStdString())->prices == prices);
}

/// Permissions do not stop the root user, so a folder stands where study.json would be written.
void TestStudyScreen::aStudyThatCannotBeWrittenStillOpens()
{
    const QString copy = copyOfStudy(QStringLiteral("read-only"));
    QFile::remove(copy + QStringLiteral("/study.json"));
    QVERIFY(QDir(copy).mkpath(QStringLiteral("study.json/occupied")));
    openStudy(copy);
    PriceStore::setAssumptions({.partsPerMonth = 1.0});
    QTRY_COMPARE_WITH_TIMEOUT(session().study()->prices.partsPerMonth, 1.0, kPatienceMs);
    QCOMPARE(sheetTexts(screen()).front(), m_texts.front());
}

void TestStudyScreen::theExportedModelCarriesTheThreshold()
{
    openStudy(m_study);
    QVERIFY(session().study()->recommendation != gossip::StudyRecommendation::centralized);
    QVERIFY(findMenuItem(*m_rig.window, {"File", "Export", "Export the model"})->isEnabled());
    const QString path = m_folder.filePath(QStringLiteral("model.onnx"));
    screen()->exportModel(path);
    QTRY_VERIFY_WITH_TIMEOUT(find<QLabel>("studyMessage")->isVisible(), kPatienceMs);
    const auto model = gossip::ModelFile::read(path.toStdString());
    QVERIFY2(model, qPrintable(find<QLabel>("studyMessage")->text()));
    QCOMPARE((*model)->inspection().goodClass, std::string("good"));
    QCOMPARE((*model)->inspection().threshold, session().study()->arm(gossip::StudyArm::gossip).rule->threshold);
    QVERIFY(QFile::exists(path + QStringLiteral(".json")) && QFile::exists(path + QStringLiteral(".py")));
}

void TestStudyScreen::watchingTrainsTheGossipArm()
{
    openStudy(m_study);
    QVERIFY(m_rig.lab().runs().empty());
    click(find("studyWatch"));
    QCOMPARE(m_rig.window->page(), MainWindow::Page::lab);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.lab().control().phase(), RunSession::Phase::ended, kPatienceMs);
    const gossip::Scenario& arm = session().study()->arm(gossip::StudyArm::gossip).scenario;
    QCOMPARE(m_rig.lab().control().scenario().protocol.id, arm.protocol.id);
    QCOMPARE(m_rig.lab().control().scenario().training.learningRate, arm.training.learningRate);
    QCOMPARE(m_rig.lab().control().summary()->outcome, gossip::RunState::finished);
}

QTEST_MAIN(TestStudyScreen)

}  // namespace test_study_screen

#include "test_study_screen.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// Takes screenshots of every view in both languages, both themes and all sizes, using real runs and a lesson.
//
//   screenshots FOLDER [NAME]...      Works with QT_QPA_PLATFORM=offscreen and takes some minutes.
//
// NAME selects screenshots and may contain wildcards: "run-en-light-1366", "study*-1920", "*-ja-*". main() lists the
// views. screenshots.sh shrinks the images and copies them to resources/screenshots.

#include "tests/bench/user_dataset.h"

#include "tests/bench/stage.h"
#include "ui/common/bundled_files.h"
#include "ui/common/format.h"
#include "ui/common/forms/field_editor.h"
#include "ui/data/import/import_page.h"
#include "ui/data/study/study_screen.h"
#include "ui/learn/lesson_bar.h"
#include "ui/results/prediction_panel.h"
#include "ui/run/details/worker_evaluation_view.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/presenter_page.h"
#include "ui/run/run_page.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <QAbstractButton>
#include <QDir>
#include <QDoubleSpinBox>
#include <QMouseEvent>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QSlider>
#include <QTabWidget>
#include <QTest>
#include <QUndoStack>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <vector>

using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 600000;
constexpr int kSettleMs = 350;   // The displayed metrics are updated four times a second.
constexpr double kEpochs = 8.0;  // about 55 s of the run
/// Logical px: 1920×1080 at 200 %, 1366×768 at 125 %, the smallest window, and larger screens at 100 %.
const QList<QSize> kSizes{{960, 540}, {1092, 614}, {1180, 680}, {1366, 768}, {1920, 1080}, {3840, 2160}};

class ScreenshotTaker {
public:
    ScreenshotTaker(BenchApplication& stage, MainWindow& window, const QString& folder, const QStringList& wanted)
        : m_stage(stage),
          m_window(window),
          m_folder(folder)
    {
        for (const QString& image : wanted) {
            m_wanted << QRegularExpression::fromWildcard(image);
        }
    }
    [[nodiscard]] bool wantsAny(const QStringList& views) const
    {
        return std::any_of(views.begin(), views.end(), [this](const QString& view) { return !imagesOf(view).empty(); });
    }

    /// Calls \p prepare and captures the window in every selected language, theme and size.
    void take(const QString& view, const std::function<void()>& prepare = {})
    {
        for (const Image& image : imagesOf(view)) {
            m_window.setWindowState(Qt::WindowNoState);
            m_window.setMinimumSize(image.size);
            m_window.resize(image.size);
            m_stage.language.setChoice(image.language);
            m_stage.themes.setChoice(image.theme);
            if (prepare) {
                prepare();
            }
            for (int i = 0; i < 2; ++i) {  // The layout may use up the first wait.
                QTest::qWait(kSettleMs);
            }
            if (!m_window.grab().save(m_folder.filePath(image.name + QStringLiteral(".png")))) {
                qFatal("%s cannot be written", qPrintable(m_folder.filePath(image.name)));
            }
            std::printf("%s\n", qPrintable(image.name));
            std::fflush(stdout);
        }
    }

private:
    struct Image {
        QString name;
        QSize size;
        QString language;
        ThemeChoice theme;
    };

    [[nodiscard]] std::vector<Image> imagesOf(const QString& view) const
    {
        std::vector<Image> images;
        for (const QSize& size : kSizes) {
            for (const QString& language : {QStringLiteral("en"), QStringLiteral("ja")}) {
                for (const ThemeChoice theme : {ThemeChoice::light, ThemeChoice::dark}) {
                    const QString name =
                        QStringLiteral("%1-%2-%3-%4")
                            .arg(view, language, QLatin1String(theme == ThemeChoice::dark ? "dark" : "light"))
                            .arg(size.width());
                    if (m_wanted.isEmpty() ||
                        std::any_of(m_wanted.begin(), m_wanted.end(),
                                    [&](const QRegularExpression& wanted) { return wanted.match(name).hasMatch(); })) {
                        images.push_back({name, size, language, theme});
                    }
                }
            }
        }
        return images;
    }

    BenchApplication& m_stage;
    MainWindow& m_window;
    QDir m_folder;
    QList<QRegularExpression> m_wanted;
};

void until(const std::function<bool()>& reached)
{
    if (!QTest::qWaitFor(reached, kPatienceMs)) {
        qFatal("it took too long");
    }
}

void openTab(MainWindow& window, int index)
{
    window.findChild<QTabWidget*>(QStringLiteral("drawerTabs"))->setCurrentIndex(index);
}

void moveMouse(MainWindow& window)
{
    QMouseEvent move(QEvent::MouseMove, QPointF(50, 50), QPointF(50, 50), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
    QApplication::sendEvent(window.runPage().map()->viewport(), &move);
}

/// Advances the run to \p timeS and then slows it almost to a halt, so that all screenshots of a view show the same
/// state.
void goTo(MainWindow& window, double timeS)
{
    window.workspace().run()->setPace(0.0);
    until([&] { return window.workspace().run()->latest().status.timeS >= timeS; });
    window.workspace().run()->setPace(0.02);
}

void captureRunViews(MainWindow& window, ScreenshotTaker& camera)
{
    QString why;
    if (!window.workspace().document()->open(bundledPath(QStringLiteral("scenarios/two-plants.json")), &why)) {
        qFatal("%s", qPrintable(why));
    }
    // The simulated clock makes the result independent of this computer's load.
    gossip::Scenario scenario = window.workspace().document()->scenario();
    scenario.clock = gossip::Clock::simulated;
    scenario.stop.epochs = kEpochs;
    window.workspace().document()->setScenario(scenario);
    window.setPage(Page::run);
    const auto simple = [&] { window.actions().simple->trigger(); };
    const auto tab = [&](int index) {
        return [&window, index] {
            window.actions().advanced->trigger();
            openTab(window, index);
        };
    };
    window.actions().start->trigger();
    until([&] { return window.workspace().run()->phase() == RunSession::Phase::running; });
    goTo(window, 22.0);
    camera.take(QStringLiteral("run"), simple);
    goTo(window, 25.0);
    window.actions().cut->trigger();
    goTo(window, 33.0);
    camera.take(QStringLiteral("partition"), simple);
    window.setPresenterMode(true);
    camera.take(QStringLiteral("presenter"), [&] { moveMouse(window); });
    window.setPresenterMode(false);
    window.actions().restore->trigger();
    tab(3)();
    goTo(window, 48.0);
    camera.take(QStringLiteral("diagnostics"), tab(3));
    tab(0)();
    if (auto* look = window.findChild<QAbstractButton*>(QStringLiteral("look")); look->isVisible()) {
        look->click();
    }
    until([&] { return !window.findChild<WorkerEvaluationView*>()->isEvaluating(); });
    camera.take(QStringLiteral("worker"), tab(0));
    window.runPage().history()->lookBack(31.0);
    camera.take(QStringLiteral("rewind"), simple);
    window.runPage().history()->backToLive();
    window.workspace().run()->setPace(0.0);
    until([&] { return window.workspace().run()->phase() == RunSession::Phase::ended; });
    camera.take(QStringLiteral("results"), [&] { window.setPage(Page::results); });
}

void captureLessonViews(MainWindow& window, ScreenshotTaker& camera)
{
    window.setPage(Page::learn);  // The page creates its cards when it is first shown.
    camera.take(QStringLiteral("learn"));
    window.findChildren<QPushButton*>(QStringLiteral("beginLesson")).at(3)->click();
    window.findChild<QSlider*>(QStringLiteral("guess"))->setValue(70);
    window.actions().start->trigger();
    until([&] { return window.workspace().run()->phase() == RunSession::Phase::ended; });
    camera.take(QStringLiteral("lesson"));
    window.findChild<LessonBar*>()->leave();
}

/// Captures the previews of some augmentation settings, then undoes them so that the run uses the proposed settings.
void captureAugmentationViews(MainWindow& window, ScreenshotTaker& camera)
{
    auto* page = window.findChild<ImportPage*>();
    const auto field = [page](const char* path) { return page->findChild<FieldEditor*>(QLatin1String(path)); };
    qobject_cast<QAbstractButton*>(field("training.augment.quarter_turns")->editor())->click();
    field("training.augment.brightness")->enterText(QStringLiteral("20"));
    camera.take(QStringLiteral("augmentation"), [&] {
        QWidget* last = field("training.augment.contrast");
        for (QWidget* up = last->parentWidget(); up != nullptr; up = up->parentWidget()) {
            if (auto* area = qobject_cast<QScrollArea*>(up)) {
                area->ensureWidgetVisible(last);
                break;
            }
        }
    });
    auto* session = window.findChild<ImportSession*>();
    session->history()->undo();
    session->history()->undo();
}

/// Runs the study of the data on the import page, and returns to that page.
void captureStudyViews(MainWindow& window, ScreenshotTaker& camera)
{
    const StudySession& session = window.findChild<StudyScreen*>()->session();
    window.findChild<QPushButton*>(QStringLiteral("importStudy"))->click();
    until([&] { return session.hasResults(); });
    camera.take(QStringLiteral("study-running"));
    until([&] { return !session.isActive() && !session.isOutdated(); });
    camera.take(QStringLiteral("study"));
    window.setPresenterMode(true);
    camera.take(QStringLiteral("study-presenter"));
    window.setPresenterMode(false);
    window.setPage(Page::prepare);
}

const QStringList kStudyViews = {QStringLiteral("study-running"), QStringLiteral("study"),
                                 QStringLiteral("study-presenter")};

/// Captures the steps from dropping a folder of images to the results of training on it.
void captureUserDatasetViews(MainWindow& window, ScreenshotTaker& camera)
{
    const ExampleUserDataset exampleData;
    const auto* session = window.findChild<ImportSession*>();
    const auto open = [&](const QString& path) {
        window.openAtStart(path);
        until([&] { return session->isReady(); });
    };
    open(exampleData.table());
    camera.take(QStringLiteral("import-table"));
    open(exampleData.images());
    camera.take(QStringLiteral("import"));
    captureAugmentationViews(window, camera);
    if (camera.wantsAny(kStudyViews)) {
        captureStudyViews(window, camera);
    }
    window.findChild<QPushButton*>(QStringLiteral("importNearCopies"))->click();
    camera.take(QStringLiteral("near-duplicates"));
    if (!camera.wantsAny({QStringLiteral("inspection"), QStringLiteral("mistakes"), QStringLiteral("try")})) {
        return;
    }
    window.actions().start->trigger();
    until([&] { return window.workspace().run()->phase() == RunSession::Phase::running; });
    until([&] { return window.workspace().run()->phase() == RunSession::Phase::ended; });
    window.setPage(Page::results);
    auto* tabs = window.findChild<QTabWidget*>(QStringLiteral("resultTabs"));
    until([&] { return tabs->currentIndex() == 1; });  // Results opens this tab when it has finished.
    camera.take(QStringLiteral("inspection"), [&] { tabs->setCurrentIndex(1); });
    camera.take(QStringLiteral("mistakes"), [&] { tabs->setCurrentIndex(2); });
    tabs->setCurrentIndex(3);
    auto* predictionPanel = window.findChild<PredictionPanel*>();
    predictionPanel->predictFiles({exampleData.newPieces()});
    until([&] { return !predictionPanel->isBusy(); });
    camera.take(QStringLiteral("try"));
}

}  // namespace

int main(int argc, char** argv)
{
    BenchApplication stage(argc, argv);
    const QStringList arguments = QApplication::arguments();
    if (arguments.size() < 2 || !QDir().mkpath(arguments[1])) {
        std::fprintf(stderr, "usage: screenshots FOLDER [NAME]...\n");
        return 2;
    }
    MainWindow window(stage.language);
    window.openAtStart({});
    window.resize(1366, 768);
    window.show();
    ScreenshotTaker camera(stage, window, arguments[1], arguments.mid(2));
    QTest::qWait(kSettleMs);
    camera.take(QStringLiteral("start"), [&] { window.setPage(Page::start); });
    camera.take(QStringLiteral("prepare"), [&] { window.setPage(Page::prepare); });
    camera.take(QStringLiteral("study-empty"), [&] { window.setPage(Page::study); });
    if (camera.wantsAny({QStringLiteral("learn"), QStringLiteral("lesson")})) {
        captureLessonViews(window, camera);
    }
    if (camera.wantsAny({QStringLiteral("run"), QStringLiteral("partition"), QStringLiteral("presenter"),
                         QStringLiteral("diagnostics"), QStringLiteral("worker"), QStringLiteral("rewind"),
                         QStringLiteral("results")})) {
        captureRunViews(window, camera);
    }
    if (camera.wantsAny(kStudyViews) ||
        camera.wantsAny({QStringLiteral("import-table"), QStringLiteral("import"), QStringLiteral("augmentation"),
                         QStringLiteral("near-duplicates"), QStringLiteral("inspection"), QStringLiteral("mistakes"),
                         QStringLiteral("try")})) {
        captureUserDatasetViews(window, camera);
    }
    return 0;
}

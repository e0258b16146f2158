// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the manual's screenshots from real runs in the main window, on an offscreen display, into the current folder.
//
//   screenshots en|ja [--frames]
//
// With --frames, it saves only the README's animation, as frame-000.png and so on. All data are synthetic.
#include "engine/lessons/demo.h"
#include "engine/lessons/lesson.h"
#include "tests/bench/stage.h"
#include "tests/ui/support/user.h"
#include "ui/common/bundled_files.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/sample_image.h"
#include "ui/compare/compare_page.h"
#include "ui/data/import/import_footer.h"
#include "ui/data/review/review_screen.h"
#include "ui/lab/condition_controls.h"
#include "ui/lab/demo/demo_page.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_session.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_sessions.h"

#include <QAbstractItemView>
#include <QDir>
#include <QElapsedTimer>
#include <QPainter>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTemporaryFile>

#include <algorithm>
#include <cstdio>
#include <vector>

using namespace gossip::ui;

namespace {

constexpr QSize kScreenSize(1366, 768);
constexpr int kSettleMs = 500;  // The pages refresh their texts on a timer.

void save(const QPixmap& image, const QString& name)
{
    if (!image.save(name + QStringLiteral(".png"))) {
        qFatal("%s.png cannot be written.", qPrintable(name));
    }
}

void capture(MainWindow& window, const QString& name)
{
    QTest::qWait(kSettleMs);
    save(window.grab(), name);
}

void waitForRunTime(const LabSession& lab, double timeS)
{
    waitUntil([&] { return lab.runInProgress() && lab.runInProgress()->latest().status.timeS >= timeS; });
}

void runToTheEnd(MainWindow& window)
{
    const QSignalSpy ended(&window.lab().control(), &RunSession::ended);
    user::click(window, RunBar::tr("Start"));
    waitUntil([&] { return !ended.isEmpty(); });
}

/// Makes the first experiment of the README.
void captureLab(MainWindow& window)
{
    window.setPage(MainWindow::Page::lab);
    runToTheEnd(window);
    window.lab().pickWorker(2);
    user::choose(window, ConditionControls::tr("Link"), engineText("Mobile"));
    runToTheEnd(window);
    capture(window, QStringLiteral("lab"));
}

void captureComparison(MainWindow& window)
{
    const gossip::Settings network = {"network.latency_ms=30", "network.packet_loss=0.01"};
    window.sessions().loadIntoLab(*bundledScenario("playground")->with(network));
    window.setPage(MainWindow::Page::compare);
    user::click(window, ComparePage::tr("Start"));
    const CompareSession& compare = window.sessions().compare;
    waitUntil([&] { return compare.canExport() && compare.result()->isComplete && !compare.isReading(); });
    capture(window, QStringLiteral("compare"));
}

void captureLesson(MainWindow& window)
{
    window.beginLesson(*gossip::readLesson(bundledPath(QStringLiteral("lessons/02-topologies")).toStdString()));
    window.sessions().lessons.setGuess(1);
    runToTheEnd(window);
    capture(window, QStringLiteral("lesson"));
    window.sessions().lessons.end();
}

DemoSession& openDemo(MainWindow& window)
{
    window.startDemo();
    DemoSession& demo = window.findChild<DemoPage*>()->session();
    waitUntil([&] { return demo.lab(gossip::DemoRun::alone).shownDataset() != nullptr; });
    return demo;
}

void captureDemoEnding(MainWindow& window)
{
    DemoSession& demo = openDemo(window);
    demo.goTo(DemoSession::Scene::result);
    waitUntil([&] { return demo.ending().has_value(); });
    capture(window, QStringLiteral("demo"));
}

/// Returns the frames of the factories, of the playground, and of the playground with a changed rule. They are kept in
/// memory, because saving them at once would make the window stutter.
std::vector<QPixmap> recordAnimation(MainWindow& window)
{
    std::vector<QPixmap> frames;
    const auto record = [&](int count, int intervalMs) {
        QElapsedTimer clock;
        clock.start();
        for (int i = 1; i <= count; ++i) {
            waitUntil([&] { return clock.hasExpired(i * intervalMs); });
            frames.push_back(window.grab());
        }
    };
    DemoSession& demo = openDemo(window);
    demo.goTo(DemoSession::Scene::alone);
    waitUntil([&] { return demo.outcome(gossip::DemoRun::alone).has_value(); });
    demo.goTo(DemoSession::Scene::together);
    record(24, 600);
    user::click(window, DemoPage::tr("Leave"));
    waitUntil([&] { return window.findChild<DemoPage*>() == nullptr; });

    LabSession& lab = window.lab();
    lab.load(*bundledScenario("playground"));
    lab.settings().setRivalProtocol({});
    user::choose(window, QStringLiteral("Protocol"), QStringLiteral("Your rule"));
    const auto recordRun = [&] {
        user::click(window, RunBar::tr("Start"));
        waitForRunTime(lab, 0.1);
        record(24, 600);
        lab.control().stop();
        waitUntil([&] { return !lab.control().isActive(); });
    };
    recordRun();

    user::click(window, QStringLiteral("Rule"));
    auto& editor = user::control<QPlainTextEdit>(window, QStringLiteral("The rule, in Lua"));
    editor.moveCursor(QTextCursor::Start);
    editor.find(QStringLiteral("on_receive"));
    editor.moveCursor(QTextCursor::EndOfLine);
    record(3, 100);
    editor.insertPlainText(QStringLiteral("\n  if id == 0 then return end  -- worker 0 stops listening"));
    editor.moveCursor(QTextCursor::StartOfLine, QTextCursor::KeepAnchor);
    record(9, 100);
    recordRun();
    return frames;
}

/// Writes the demo's training images as site/class/number.png. Each site has good parts and every third kind of defect.
void writeImages(const QDir& sites, const QStringList& siteNames)
{
    constexpr std::size_t kMaxImages = 360;
    gossip::DatasetSpec spec = labExamples().front().scenario().dataset;
    spec.surface = {.sites = 1, .noise = 0.03};
    const gossip::DatasetPtr dataset = *gossip::datasets::load(spec);
    std::size_t spare = kMaxImages;
    const auto write = [&](const gossip::LabeledSamples& split, std::size_t index, const QDir& folder) {
        folder.mkpath(QStringLiteral("."));
        // No model misses the generator's plain defects, so every image is blended with a good one.
        QImage image = sampleImage(split, dataset->shape, index).convertToFormat(QImage::Format_RGB32);
        while (dataset->train.labels[++spare] != 0) {}
        QPainter painter(&image);
        painter.setOpacity(0.3 + 0.06 * double(index % 11));
        painter.drawImage(0, 0, sampleImage(dataset->train, dataset->shape, spare));
        painter.end();
        image.save(folder.filePath(QStringLiteral("%1.png").arg(index)));
    };
    for (std::size_t i = 0; i < std::min(kMaxImages, dataset->train.count()); ++i) {
        const auto label = std::size_t(dataset->train.labels[i]);
        const QString& site = siteNames[qsizetype((label == 0 ? i / 7 : label) % 3)];
        write(dataset->train, i,
              QDir(sites.filePath(site + u'/' + classText(dataset->classNames[label], dataset->classNames))));
    }
}

void captureYourData(MainWindow& window, bool isJapanese)
{
    const QString parts = QDir::home().filePath(QStringLiteral("steel-parts"));
    const QString siteNames = isJapanese ? QStringLiteral("大阪,名古屋,福岡") : QStringLiteral("Osaka,Nagoya,Fukuoka");
    writeImages(QDir(parts), siteNames.split(u','));
    DataSession& yourData = window.sessions().yourData;
    StudySession& study = yourData.study();
    window.open(parts);
    waitUntil([&] { return yourData.importSession().isReady(); });
    capture(window, QStringLiteral("data"));

    user::click(window, engineText(gossip::LocalizedText{"They are sites", {}}));
    waitUntil([&] { return yourData.importSession().isReady(); });
    user::click(window, ImportFooter::tr("Start the study"));
    while (study.isActive()) {  // The study may take longer than waitUntil() allows.
        QTest::qWait(kSettleMs);
    }
    study.setPrices(
        {.defectsPerThousand = 10.0, .missPrice = 10'000.0, .falseAlarmPrice = 100.0, .partsPerMonth = 100'000.0});
    waitUntil([&] { return !study.isReading() && !study.models().empty(); });
    capture(window, QStringLiteral("result"));

    yourData.setStep(DataSession::Step::review);
    user::click(window, ReviewScreen::tr("Found"));
    QTest::keyClick(
        &user::control<QAbstractItemView>(window, QCoreApplication::translate("gossip::ui::ReviewList", "Samples")),
        Qt::Key_End);
    QTest::qWait(10 * kSettleMs);  // The images are read in the background.
    capture(window, QStringLiteral("review"));
}

/// The demo fills the screen, so the screen itself must have the size of the screenshot.
void useOffscreenDisplay(QTemporaryFile& configuration)
{
    const QString json = QStringLiteral(R"({"screens": [{"name": "main", "width": %1, "height": %2}]})");
    if (!configuration.open()) {
        qFatal("A temporary file cannot be created.");
    }
    configuration.write(json.arg(kScreenSize.width()).arg(kScreenSize.height()).toUtf8());
    configuration.close();
    qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + configuration.fileName().toLocal8Bit());
}

}  // namespace

int main(int argc, char** argv)
{
    const QString language = QString::fromLocal8Bit(argc > 1 ? argv[1] : "");
    if (language != QLatin1String("en") && language != QLatin1String("ja")) {
        std::fprintf(stderr, "usage: screenshots en|ja [--frames]\n");
        return 2;
    }
    QTemporaryFile display(QDir::temp().filePath(QStringLiteral("gossiplab-display")));
    useOffscreenDisplay(display);
    BenchApplication stage(argc, argv);
    stage.language.setChoice(language);
    stage.themes.setChoice(ThemeChoice::light);
    MainWindow window(stage.language);
    window.setWindowState(Qt::WindowNoState);  // On a small screen, the window starts maximized.
    window.resize(kScreenSize);
    window.show();
    if (QApplication::arguments().contains(QStringLiteral("--frames"))) {
        const std::vector<QPixmap> frames = recordAnimation(window);
        for (std::size_t i = 0; i < frames.size(); ++i) {
            save(frames[i], QString::asprintf("frame-%03zu", i));
        }
        return 0;
    }
    captureYourData(window, language == QLatin1String("ja"));
    captureLab(window);
    captureComparison(window);
    captureLesson(window);
    captureDemoEnding(window);
    return 0;
}

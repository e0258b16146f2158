// SPDX-License-Identifier: GPL-3.0-or-later
// Takes screenshots of real runs in the main window, on an offscreen display with an aspect ratio of 16:9.
//
//   screenshots FOLDER VIEW-LANGUAGE-THEME-WIDTH [--frames]      For example: screenshots . lab-ja-dark-1366
//
// The view "lab" takes three minutes. The view "demo" takes one; it saves scene 3 under the given name and the other
// scenes as demo1-..., demo2-..., demo4-... and demo5-.... With --frames, it also saves scene 3 as frame-000.png and so
// on. The views "data", "result" and "use" are the steps of one study of generated images, and each saves all three.
#include "datasets/catalog/demo.h"
#include "tests/bench/stage.h"
#include "tests/ui/support/user.h"
#include "ui/common/format.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/sample_image.h"
#include "ui/data/import/import_footer.h"
#include "ui/lab/demo/demo_page.h"
#include "ui/lab/lab_controls.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_sessions.h"

#include <QDir>
#include <QDropEvent>
#include <QElapsedTimer>
#include <QMimeData>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QSlider>
#include <QTemporaryFile>

#include <algorithm>
#include <cstdio>
#include <vector>

using namespace gossip::ui;

namespace {

constexpr int kSettleMs = 500;  // The pages refresh their texts on a timer.
constexpr int kFrameMs = 200;   // screenshots.sh plays the frames at this interval.
constexpr int kFrameCount = 80;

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

void slideProbabilityTo(const MainWindow& window, double probability)
{
    auto& slider = user::control<QSlider>(window, LabControls::tr("Gossip probability"));
    slider.setValue(0);
    while (slider.accessibleDescription() != compactPercentText(probability) && slider.value() < slider.maximum()) {
        slider.triggerAction(QSlider::SliderSingleStepAdd);
    }
    QTest::qWait(kSettleMs);
}

void captureLab(MainWindow& window, const QString& look)
{
    const gossip::Scenario example = window.lab().experiment();
    user::choose(window, LabControls::tr("Protocol"), protocolText("isolated"));
    runToTheEnd(window);
    user::choose(window, LabControls::tr("Protocol"), protocolText(example.protocol.id));
    slideProbabilityTo(window, 0.02);
    runToTheEnd(window);
    slideProbabilityTo(window, 0.5);
    user::click(window, RunBar::tr("Start"));
    waitForRunTime(window.lab(), 24.0);
    user::click(window, LabControls::tr("Disconnect"));
    waitForRunTime(window.lab(), 34.0);
    user::click(window, LabControls::tr("Restore all"));
    waitForRunTime(window.lab(), 46.0);
    capture(window, QStringLiteral("lab") + look);
}

/// The frames are kept in memory, because saving them at once would make the window stutter.
std::vector<QPixmap> recordFrames(MainWindow& window)
{
    std::vector<QPixmap> frames;
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; i < kFrameCount; ++i) {
        waitUntil([&] { return clock.hasExpired(i * kFrameMs); });
        frames.push_back(window.grab());
    }
    return frames;
}

std::vector<QPixmap> captureDemo(MainWindow& window, const QString& look)
{
    window.startDemo();
    DemoSession& demo = window.findChild<DemoPage*>()->session();
    const QString next = DemoPage::tr("Next (Space)");
    waitUntil([&] { return demo.lab().shownDataset() != nullptr; });
    capture(window, QStringLiteral("demo1") + look);
    user::click(window, next);
    waitUntil([&] { return demo.levelAlone().has_value(); });
    capture(window, QStringLiteral("demo2") + look);
    user::click(window, next);
    std::vector<QPixmap> frames = recordFrames(window);
    capture(window, QStringLiteral("demo") + look);
    user::click(window, next);
    user::click(window, DemoPage::tr("Cut the link to %1").arg(RunTexts::nodeTitle(demo.lab().shownScenario(), 1)));
    waitForRunTime(demo.lab(), demo.lab().selected()->latest().status.timeS + 8.0);
    capture(window, QStringLiteral("demo4") + look);
    user::click(window, next);
    waitUntil([&] { return !demo.images().foundOnlyTogether.empty(); });
    capture(window, QStringLiteral("demo5") + look);
    return frames;
}

/// Writes the demo's training images as site/class/number.png, and a few test images into \p newImages. Each site has
/// good parts and every third kind of defect.
void writeImages(const QDir& sites, const QDir& newImages)
{
    constexpr std::size_t kMaxImages = 900;
    constexpr std::size_t kNewImages = 20;
    const QStringList siteNames = {QStringLiteral("Osaka"), QStringLiteral("Nagoya"), QStringLiteral("Bangkok")};
    const gossip::DatasetPtr dataset = *gossip::datasets::load(labExamples().front().scenario.dataset);
    const auto write = [&](const gossip::LabeledSamples& split, std::size_t index, const QDir& folder) {
        folder.mkpath(QStringLiteral("."));
        sampleImage(split, dataset->shape, index).save(folder.filePath(QStringLiteral("%1.png").arg(index)));
    };
    for (std::size_t i = 0; i < std::min(kMaxImages, dataset->train.count()); ++i) {
        const auto label = std::size_t(dataset->train.labels[i]);
        const QString site = siteNames[qsizetype((label == 0 ? i / 7 : label) % 3)];
        write(dataset->train, i,
              QDir(sites.filePath(site + u'/' + QString::fromStdString(dataset->classNames[label]))));
    }
    for (std::size_t i = 0; i < kNewImages; ++i) {
        write(dataset->test, i, newImages);
    }
}

void dropOn(QWidget& target, const QString& path)
{
    QMimeData files;
    files.setUrls({QUrl::fromLocalFile(path)});
    QDragEnterEvent enter(target.rect().center(), Qt::CopyAction, &files, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&target, &enter);
    QDropEvent drop(target.rect().center(), Qt::CopyAction, &files, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&target, &drop);
}

void captureYourData(MainWindow& window, const QString& look)
{
    const QString parts = QDir::home().filePath(QStringLiteral("steel-parts"));
    const QString newImages = QDir::home().filePath(QStringLiteral("new"));
    writeImages(QDir(parts), QDir(newImages));
    DataSession& yourData = window.sessions().yourData;
    StudySession& study = yourData.study();
    window.open(parts);
    waitUntil([&] { return yourData.importSession().isReady(); });
    capture(window, QStringLiteral("data") + look);

    user::click(window, ImportFooter::tr("Start the study"));
    while (study.isActive()) {  // The study may take longer than waitUntil() allows.
        QTest::qWait(kSettleMs);
    }
    study.setPrices(gossip::datasets::demoPrices());
    waitUntil([&] { return !study.isReading() && !study.models().empty(); });
    capture(window, QStringLiteral("result") + look);

    yourData.setStep(DataSession::Step::use);
    yourData.modelChoice().choose(study.models().front());
    auto* trial = window.findChild<PredictionPanel*>();
    dropOn(*trial, newImages);
    waitUntil([&] { return user::visibleText(*trial).contains(u"NG"); });
    capture(window, QStringLiteral("use") + look);
}

/// The demo fills the screen, so the screen itself must have the size of the screenshot.
void useOffscreenDisplay(QTemporaryFile& configuration, const QSize& size)
{
    const QString json = QStringLiteral(R"({"screens": [{"name": "main", "width": %1, "height": %2}]})");
    if (!configuration.open()) {
        qFatal("A temporary file cannot be created.");
    }
    configuration.write(json.arg(size.width()).arg(size.height()).toUtf8());
    configuration.close();
    qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + configuration.fileName().toLocal8Bit());
}

}  // namespace

int main(int argc, char** argv)
{
    const QRegularExpression pattern(QStringLiteral(
        "^(?<view>lab|demo|data|result|use)(?<look>-(?<language>en|ja)-(?<theme>light|dark)-(?<width>\\d+))$"));
    const QRegularExpressionMatch name = pattern.match(QString::fromLocal8Bit(argc > 2 ? argv[2] : ""));
    if (!name.hasMatch()) {
        std::fprintf(stderr,
                     "usage: screenshots FOLDER {lab,demo,data,result,use}-{en,ja}-{light,dark}-WIDTH [--frames]\n");
        return 2;
    }
    const int width = name.captured(u"width").toInt();
    const QSize size(width, width * 9 / 16);
    QTemporaryFile display(QDir::temp().filePath(QStringLiteral("gossiplab-display")));
    useOffscreenDisplay(display, size);
    BenchApplication stage(argc, argv);
    stage.language.setChoice(name.captured(u"language"));
    stage.themes.setChoice(name.captured(u"theme") == QLatin1String("dark") ? ThemeChoice::dark : ThemeChoice::light);
    MainWindow window(stage.language);
    if (!QDir::setCurrent(QString::fromLocal8Bit(argv[1]))) {
        qFatal("The folder %s does not exist.", argv[1]);
    }
    window.setWindowState(Qt::WindowNoState);  // On a small screen, the window starts maximized.
    window.resize(size);
    window.show();
    if (name.captured(u"view") == QLatin1String("lab")) {
        captureLab(window, name.captured(u"look"));
        return 0;
    }
    if (name.captured(u"view") != QLatin1String("demo")) {
        captureYourData(window, name.captured(u"look"));
        return 0;
    }
    const std::vector<QPixmap> frames = captureDemo(window, name.captured(u"look"));
    if (QApplication::arguments().contains(QStringLiteral("--frames"))) {
        for (std::size_t i = 0; i < frames.size(); ++i) {
            save(frames[i], QString::asprintf("frame-%03zu", i));
        }
    }
    return 0;
}

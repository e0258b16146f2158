// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the window's responsiveness while every core trains: the time from maximizing it to the first paint at the
// new size, frames per second, event loop delays, and the time from a click to the repaint that shows it.
//
//   window_latency [SCENARIO] [WORKERS] [SECONDS] [RIVAL]      Needs a real display or Xvfb; prints one table.
//
// SCENARIO is a file or the name of a bundled scenario. It runs in real time, without its stop limits. With the
// protocol RIVAL, it runs as a race.

#include "tests/bench/observer.h"
#include "tests/bench/stage.h"
#include "tests/ui/support/user.h"
#include "ui/common/bundled_files.h"
#include "ui/common/session/scenario_io.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/session/lab_session.h"
#include "ui/shell/main_window.h"

#include <QAbstractButton>
#include <QFileInfo>
#include <QScreen>
#include <QTimer>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <functional>
#include <optional>
#include <vector>

using namespace gossip::ui;

namespace {

/// Returns the time from \p enlarge until the window is fully painted, or nothing if the window did not grow.
std::optional<double> paintedAfterMs(const MainWindow& window, const Observer& observer,
                                     const std::function<void()>& enlarge)
{
    constexpr double kPatienceMs = 5000.0;
    QCoreApplication::processEvents();
    const int before = window.width();
    QTimer wakeUpTimer;  // Wakes the loop below if no other event arrives.
    wakeUpTimer.start(std::chrono::milliseconds(100));
    const double beginMs = observer.nowMs();
    enlarge();
    while (window.width() <= before || !observer.isPainted) {
        if (observer.nowMs() - beginMs > kPatienceMs) {
            return std::nullopt;
        }
        QCoreApplication::processEvents(QEventLoop::AllEvents | QEventLoop::WaitForMoreEvents);
    }
    return observer.nowMs() - beginMs;  // Painting is complete once the event has been processed.
}

/// The number of evaluations received, and their age on arrival.
struct Evaluations {
    int count = 0;
    double oldestS = 0.0;

    void addUpdate(const gossip::RunUpdate& update)
    {
        for (const gossip::Record& record : update.delta.records) {
            if (record.metrics.testAccuracy) {
                ++count;
                oldestS = std::max(oldestS, update.status.timeS - record.metrics.timeS);
            }
        }
    }
};

/// Measures one row of the table, after \p enlarge has resized the window.
void measure(MainWindow& window, Observer& observer, QAbstractButton* button, const std::function<void()>& enlarge,
             int seconds)
{
    const RunSession& run = window.lab().control();
    const std::optional<double> firstPaintMs = paintedAfterMs(window, observer, enlarge);
    wait(std::chrono::seconds(1));
    observer.frames.clear();
    observer.clickLatenciesMs.clear();
    Evaluations evaluations;
    const auto watching = QObject::connect(&run, &RunSession::updated, &window,
                                           [&](const gossip::RunUpdate& update) { evaluations.addUpdate(update); });
    const gossip::RunStatus& status = window.lab().history().selected()->latest().status;
    const std::uint64_t steps = status.steps;
    const double beginS = status.timeS;
    waitAndClick(std::chrono::seconds(seconds), button, observer);
    QObject::disconnect(watching);
    std::vector<double> gaps;
    for (std::size_t i = 1; i < observer.frames.size(); ++i) {
        gaps.push_back(observer.frames[i] - observer.frames[i - 1]);
    }
    std::printf("%4d×%-4d %11.0f %9.1f %8.1f %10.1f %8.1f %12.1f %11.0f %5d %11.2f\n", window.width(), window.height(),
                firstPaintMs.value_or(NAN), double(observer.frames.size()) / seconds, quantile(gaps, 0.95),
                quantile(gaps, 1.0), quantile(observer.clickLatenciesMs, 0.95),
                quantile(observer.clickLatenciesMs, 1.0),
                double(status.steps - steps) * run.mainRun().scenario.training.batch / (status.timeS - beginS),
                evaluations.count, evaluations.oldestS);
    std::fflush(stdout);
}

/// Loads a scenario into the Lab, to be run in real time by \p workers until the program ends.
/// \return An error, or an empty string on success.
QString loadScenario(LabSession& lab, const QString& name, int workers)
{
    QString error;
    const QString path = QFileInfo(name).isFile() ? name : bundledPath(QStringLiteral("scenarios/%1.json").arg(name));
    const std::optional<gossip::ScenarioDocument> scenario = readScenario(path, &error);
    if (!scenario) {
        return error;
    }
    lab.load(*scenario->with({"clock=live", R"(stop={"seconds": 3600})"}));
    return lab.settings().setField("workers.count", std::to_string(workers));
}

}  // namespace

int main(int argc, char** argv)
{
    BenchApplication stage(argc, argv);
    MainWindow window(stage.language);
    const QString scenario = QApplication::arguments().value(1, QStringLiteral("iid-reference"));
    const int workers = argc > 2 ? std::atoi(argv[2]) : 64;
    const int seconds = argc > 3 ? std::atoi(argv[3]) : 20;
    if (const QString error = loadScenario(window.lab(), scenario, workers); !error.isEmpty()) {
        std::fprintf(stderr, "%s\n", qPrintable(error));
        return 2;
    }
    window.lab().settings().setRivalProtocol(QApplication::arguments().value(4).toStdString());
    window.resize(1280, 776);
    window.showNormal();
    auto* map = window.findChild<WorkerMap*>();
    auto* button = &user::control<QAbstractButton>(window, RunBar::tr("Start"));
    Observer observer(map, button);
    wait(std::chrono::milliseconds(500));
    // Without a window manager, as in Xvfb, the program has to resize the window to the screen itself.
    std::function<void()> maximize = [&window] { window.showMaximized(); };
    std::optional<double> idleMs = paintedAfterMs(window, observer, maximize);
    const bool isManaged = idleMs.has_value();
    if (!isManaged) {
        maximize = [&window] { window.setGeometry(window.screen()->availableGeometry()); };
        idleMs = paintedAfterMs(window, observer, maximize);
    }
    std::printf("%d workers, %d s each; %s; before the run, maximized and painted after %.0f ms\n", workers, seconds,
                isManaged ? "with a window manager" : "no window manager", idleMs.value_or(NAN));
    window.showNormal();
    window.resize(1280, 776);
    const double clickedMs = observer.nowMs();
    button->click();
    waitUntil([&] { return window.lab().runInProgress() && window.lab().history().selected()->latest().scored; });
    std::printf("from Start to the first evaluated models: %.0f ms\n", observer.nowMs() - clickedMs);
    wait(std::chrono::seconds(3));  // Skips the first evaluation and the cache warm-up.
    std::printf(
        "           first paint    frames  between frames [ms]  click to repaint [ms]              evaluations\n"
        "window            [ms]  a second     95 %%    longest     95 %%      longest    images/s  done  oldest [s]\n");
    window.resize(1024, 700);
    measure(
        window, observer, button, [&window] { window.resize(1280, 776); }, seconds);
    measure(window, observer, button, maximize, seconds);
    window.showNormal();
    measure(
        window, observer, button, [&window] { window.resize(3840, 2160); }, seconds);
    return 0;
}

// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the time until the window appears, until a run's first point is drawn, and for loading the data. Needs a
// display.
#include "datasets/catalog/catalog.h"

#include "tests/bench/stage.h"
#include "tests/ui/support/user.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/session/lab_session.h"
#include "ui/shell/main_window.h"

#include <QElapsedTimer>
#include <QFile>
#include <QWindow>

#include <unistd.h>

#include <algorithm>
#include <cstdio>

using namespace gossip::ui;

namespace {

constexpr int kRuns = 5;

/// Returns the milliseconds since this process started, with a resolution of 10 ms.
double processAgeMs()
{
    QFile stat(QStringLiteral("/proc/self/stat"));
    QFile uptime(QStringLiteral("/proc/uptime"));
    if (!stat.open(QIODevice::ReadOnly) || !uptime.open(QIODevice::ReadOnly)) {
        return 0.0;
    }
    const QByteArray behindName = stat.readAll().split(')').last();
    // Field 22: starttime
    const double startedS = behindName.split(' ').value(20).toDouble() / double(::sysconf(_SC_CLK_TCK));
    return 1000.0 * (uptime.readAll().split(' ').first().toDouble() - startedS);
}

bool hasPoints(const TimeChart* chart)
{
    return std::ranges::any_of(chart->figure().lines, [](const auto& line) { return !line.points.empty(); });
}

void measureLoading()
{
    double best = 1e9;
    for (int i = 0; i < kRuns; ++i) {
        QElapsedTimer clock;
        clock.start();
        const auto data = gossip::datasets::load(gossip::DatasetSpec());
        if (!data) {
            std::printf("Fashion-MNIST cannot be loaded: %s\n", data.error().str().c_str());
            return;
        }
        best = std::min(best, double(clock.nsecsElapsed()) * 1e-6);
    }
    std::printf("loading Fashion-MNIST                       %6.0f ms (best of %d)\n", best, kRuns);
}

/// Returns the milliseconds from a click on Start until a chart has drawn the run's first point.
double firstPointMs(MainWindow& window)
{
    LabSession& lab = window.lab();
    lab.load(gossip::ScenarioDocument(lab.settings().experiment()));  // Removes the curves of the previous run.
    const QList<TimeChart*> charts = window.findChildren<TimeChart*>();
    QElapsedTimer clock;
    clock.start();
    user::click(window, RunBar::tr("Start"));
    waitUntil([&] { return std::ranges::any_of(charts, hasPoints); });
    QCoreApplication::processEvents();  // Paints the chart.
    const double ms = double(clock.nsecsElapsed()) * 1e-6;
    user::click(window, RunBar::tr("Stop"));
    waitUntil([&] { return !lab.control().isActive(); });
    return ms;
}

}  // namespace

int main(int argc, char** argv)
{
    BenchApplication stage(argc, argv);
    MainWindow window(stage.language);
    window.show();
    waitUntil([&] { return window.windowHandle()->isExposed(); });  // The window is painted when it is exposed.
    std::printf("program's start to first painted window     %6.0f ms\n", processAgeMs());
    std::printf("Start to first drawn point, first run       %6.0f ms\n", firstPointMs(window));
    double best = 1e9;
    for (int i = 0; i < kRuns; ++i) {
        best = std::min(best, firstPointMs(window));
    }
    std::printf("Start to first drawn point, later runs      %6.0f ms (best of %d)\n", best, kRuns);
    measureLoading();
    return 0;
}

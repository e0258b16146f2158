// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the time until the window appears, until a run's first point is drawn, and for loading the data. Needs a
// display.
#include "datasets/catalog/catalog.h"

#include "tests/bench/stage.h"
#include "ui/plot/time_chart.h"
#include "ui/shell/main_window.h"

#include <QElapsedTimer>
#include <QFile>
#include <QTimer>
#include <QXYSeries>

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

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

bool hasPoints(const TimeChart& chart)
{
    const auto all = chart.chart()->series();
    return std::any_of(all.begin(), all.end(), [](QAbstractSeries* series) {
        const auto* line = qobject_cast<QXYSeries*>(series);
        return line != nullptr && line->count() > 0;
    });
}

/// Invokes a callback after the next paint event for which \p isIt is true.
class FirstPaint : public QObject {
public:
    FirstPaint(QWidget* watched, std::function<bool()> isAwaitedPaint, std::function<void()> then)
        : m_isAwaitedPaint(std::move(isAwaitedPaint)),
          m_then(std::move(then))
    {
        watched->installEventFilter(this);
    }
    bool eventFilter(QObject*, QEvent* event) override
    {
        if (event->type() == QEvent::Paint && m_then && m_isAwaitedPaint()) {
            QTimer::singleShot(0, this, std::exchange(m_then, nullptr));
        }
        return false;
    }

private:
    std::function<bool()> m_isAwaitedPaint;
    std::function<void()> m_then;
};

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

/// Starts several runs in sequence and measures the time until the first point of each is drawn.
class Runs : public QObject {
public:
    explicit Runs(MainWindow& window) : m_window(window)
    {
        connect(window.workspace().run(), &RunSession::started, this, [this] { m_started = true; });
        connect(window.workspace().run(), &RunSession::ended, this,
                [this] { QTimer::singleShot(0, this, [this] { next(); }); });
    }
    void next()
    {
        if (m_count++ == kRuns + 1) {
            std::printf("run's start to first drawn point, data cached %4.0f ms (best of %d)\n", m_best, kRuns);
            QCoreApplication::exit();
            return;
        }
        m_started = false;
        m_clock.start();
        m_window.workspace().start();
        m_paints.clear();
        for (const TimeChart* chart : m_window.findChildren<TimeChart*>()) {
            const auto isAwaitedPaint = [this, chart] { return m_started && hasPoints(*chart); };
            m_paints.push_back(std::make_unique<FirstPaint>(chart->viewport(), isAwaitedPaint, [this] { drawn(); }));
        }
    }

private:
    void drawn()
    {
        if (!std::exchange(m_started, false)) {
            return;  // Another chart was painted first.
        }
        const double ms = double(m_clock.nsecsElapsed()) * 1e-6;
        if (m_count == 1) {
            std::printf("run's start to first drawn point, with loading%4.0f ms\n", ms);
        } else {
            m_best = std::min(m_best, ms);
        }
        m_window.workspace().run()->stop();
    }

    MainWindow& m_window;
    QElapsedTimer m_clock;
    std::vector<std::unique_ptr<FirstPaint>> m_paints;  ///< Holds one paint watcher per chart.
    int m_count = 0;
    bool m_started = false;  ///< True from the start of a run until its first point is drawn.
    double m_best = 1e9;
};

}  // namespace

int main(int argc, char** argv)
{
    BenchApplication stage(argc, argv);
    MainWindow window(stage.language);
    window.openAtStart(QStringLiteral("two-plants"));
    Runs runs(window);
    const FirstPaint first(
        &window, [] { return true; },
        [&] {
            std::printf("program's start to first painted window     %6.0f ms\n", processAgeMs());
            measureLoading();
            runs.next();
        });
    window.show();
    return QApplication::exec();
}

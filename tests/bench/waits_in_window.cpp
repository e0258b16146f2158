// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how long a user waits on the page "Your data". waits.py calls it.
//
//   waits_in_window DATA STEP...      Needs a real display or Xvfb. The steps are check, study and judge, in this
//   order.
//
// For each step, it prints a line with its name, its seconds, its CPU-seconds, the longest time in which the window
// did not answer, and how long its Cancel took halfway.

#include "tests/bench/stage.h"
#include "ui/data/data_session.h"
#include "ui/data/review/review_screen.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_sessions.h"

#include <QDropEvent>
#include <QElapsedTimer>
#include <QMimeData>
#include <QTimer>

#include <algorithm>
#include <cmath>
#include <ctime>
#include <print>

using namespace gossip::ui;

namespace {

struct Wait {
    double seconds = 0.0;
    double cpuSeconds = 0.0;
    double longestStallS = 0.0;
};

/// Calls \p start, and waits until the window has no work left.
Wait measure(const std::function<void()>& start)
{
    Wait wait;
    QElapsedTimer sinceTick;
    const auto tick = [&] { wait.longestStallS = std::max(wait.longestStallS, double(sinceTick.restart()) / 1000.0); };
    QTimer ticks;
    ticks.callOnTimeout(tick);
    ticks.start(5);
    sinceTick.start();
    const QElapsedTimer clock = sinceTick;
    const std::clock_t before = std::clock();
    start();
    QCoreApplication::processEvents();
    waitUntil([] { return !BackgroundJob::hasPendingWork(); });
    tick();
    wait.seconds = double(clock.elapsed()) / 1000.0;
    wait.cpuSeconds = double(std::clock() - before) / CLOCKS_PER_SEC;
    return wait;
}

void print(const QString& step, const Wait& wait, double cancelS)
{
    std::println("{} {} {} {} {}", step.toStdString(), wait.seconds, wait.cpuSeconds, wait.longestStallS, cancelS);
}

double measureCancel(const std::function<void()>& start, double afterS, const std::function<void()>& cancel)
{
    start();
    QTest::qWait(int(1000.0 * afterS));
    return measure(cancel).seconds;
}

void dropOn(QWidget& target, const QString& path)
{
    QMimeData files;
    files.setUrls({QUrl::fromLocalFile(path)});
    QDragEnterEvent enter({}, Qt::CopyAction, &files, Qt::LeftButton, {});
    QDropEvent drop({}, Qt::CopyAction, &files, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&target, &enter);
    QCoreApplication::sendEvent(&target, &drop);
}

}  // namespace

int main(int argc, char** argv)
{
    BenchApplication stage(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const QString data = arguments.value(1);
    MainWindow window(stage.language);
    window.show();
    DataSession& session = window.sessions().yourData;
    ImportSession& import = session.importSession();
    waitUntil([] { return !BackgroundJob::hasPendingWork(); });

    const auto open = [&] { window.open(data); };
    const Wait check = measure(open);
    import.close();
    print(QStringLiteral("check"), check, measureCancel(open, check.seconds / 2.0, [&] { import.cancel(); }));
    if (!arguments.contains(u"study")) {
        return 0;
    }
    measure(open);
    const auto start = [&] { session.startStudy(); };
    const Wait study = measure(start);
    if (arguments.contains(u"judge")) {
        session.setStep(DataSession::Step::review);
        print(QStringLiteral("judge"), measure([&] { dropOn(*window.findChild<ReviewScreen*>(), data); }), NAN);
    }
    print(QStringLiteral("study"), study, measureCancel(start, study.seconds / 2.0, [&] { session.study().cancel(); }));
    return 0;
}

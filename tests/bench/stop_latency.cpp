// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how long Stop takes with each example of the Lab, alone and in a race: until the run is saved, and until a
// run that is started right after it shows its first state.
//
//   stop_latency      Needs a real display or Xvfb; prints one table.

#include "tests/bench/stage.h"
#include "tests/ui/support/user.h"
#include "ui/lab/run_bar.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_session.h"
#include "ui/shell/main_window.h"

#include <QElapsedTimer>

#include <cstdio>
#include <ctime>

using namespace gossip::ui;

namespace {

/// Clicks \p buttons, and prints the real time and the processor time until \p isReached.
void measure(MainWindow& window, const QStringList& buttons, const std::function<bool()>& isReached)
{
    QElapsedTimer clock;
    clock.start();
    const std::clock_t before = std::clock();
    for (const QString& button : buttons) {
        user::control<QAbstractButton>(*window.findChild<RunBar*>(), button).click();
    }
    waitUntil(isReached);
    std::printf(" %8.2f %6.2f", double(clock.elapsed()) / 1000.0, double(std::clock() - before) / CLOCKS_PER_SEC);
}

/// Returns a new run once its workers have models of their own, which is what makes an evaluation costly.
LabRunPtr startRun(LabSession& lab)
{
    constexpr int kStepsPerWorker = 10;
    lab.start();
    waitUntil([&] {
        const LabRunPtr run = lab.runInProgress();
        return run && run->latest().status.steps >= std::uint64_t(kStepsPerWorker * run->scenario.workers.count);
    });
    return lab.history().selected();
}

}  // namespace

int main(int argc, char** argv)
{
    BenchApplication stage(argc, argv);
    MainWindow window(stage.language);
    window.show();
    LabSession& lab = window.lab();
    lab.control().setPace(1.0);
    std::printf("                                 until saved [s]  next run [s]\n"
                "example          rival              real    CPU     real    CPU\n");
    for (const gossip::ScenarioDocument& example : labExamples()) {
        for (const char* rival : {"", "allreduce"}) {
            std::printf("%-16s %-14s", example.scenario().name.c_str(), rival);
            lab.load(example);
            lab.settings().setRivalProtocol(rival);
            startRun(lab);
            measure(window, {RunBar::tr("Stop")}, [&] { return !lab.control().isActive(); });
            const LabRunPtr stopped = startRun(lab);
            measure(window, {RunBar::tr("Stop"), RunBar::tr("Start")},
                    [&] { return lab.history().selected() != stopped && lab.history().selected()->hasStarted(); });
            lab.control().stop();
            waitUntil([&] { return !lab.control().isActive() && !BackgroundJob::hasPendingWork(); });
            std::printf("\n");
            std::fflush(stdout);
        }
    }
    return 0;
}

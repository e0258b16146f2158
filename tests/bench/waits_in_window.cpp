// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how long a user waits on the page "Your data". waits.py calls it.
//
//   waits_in_window DATA STEP...      Needs a real display or Xvfb. The steps are check, study and judge, in this
//   order.
//
// For each step, it prints a line with its name, its seconds, the longest time in which the window
// did not answer, and how long its Cancel took halfway.

#include "tests/bench/stage.h"
#include "ui/data/data_session.h"
#include "ui/data/review/review_screen.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_sessions.h"

#include <QDropEvent>
#include <QElapsedTimer>
#include <QMimeData>
#include <QPushButton>
#include <QTimer>

#include <algorithm>
#include <ctime>
#include <print>

using namespace gossip::ui;

namespace {

struct Wait {
    double seconds = 0.0;
    double longestStallS = 0.0;
};

/// Calls \p start, and waits until the program has come to rest. That also covers work that nothing shows any more,
/// such as a canceled import.
Wait measure(const std::function<void()>& start)
{
    constexpr int kSliceMs = 20;
    constexpr double kRestS = 0.7;
    Wait wait;
    QElapsedTimer sinceTick;
    const auto tick = [&] { wait.longestStallS = std::max(wait.longestStallS, double(sinceTick.restart()) / 1000.0); };
    QTimer ticks;
    ticks.callOnTimeout(tick);
    ticks.start(5);
    sinceTick.start();
    const QElapsedTimer clock = sinceTick;
    start();
    do {
        const std::clock_t earlier = std::clock();
        QTest::qWait(kSliceMs);
        if (const bool isBusy = std::clock() - earlier > CLOCKS_PER_SEC * kSliceMs / 2000; isBusy) {
            wait.seconds = double(clock.elapsed()) / 1000.0;
        }
    } while (double(clock.elapsed()) / 1000.0 < wait.seconds + kRestS);
    return wait;
}

void print(const QString& step, const Wait& wait, double cancelS)
{
    std::println("{} {} {} {}", step.toStdString(), wait.seconds, wait.longestStallS, cancelS);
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
    measure([] {});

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
        auto& review = *window.findChild<ReviewScreen*>();
        const auto drop = [&] { dropOn(review, data); };
        measure([] {});
        const Wait judge = measure(drop);
        const auto cancel = [&] {
            for (QPushButton* button : review.findChildren<QPushButton*>()) {
                if (button->isVisible() && button->text() == u"Cancel") {
                    button->click();
                }
            }
        };
        print(QStringLiteral("judge"), judge, measureCancel(drop, judge.seconds / 2.0, cancel));
    }
    print(QStringLiteral("study"), study, measureCancel(start, study.seconds / 2.0, [&] { session.study().cancel(); }));
    return 0;
}

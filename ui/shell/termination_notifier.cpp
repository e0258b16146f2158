// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/termination_notifier.h"

#include "engine/core/platform/system_info.h"

#include <QTimer>

#include <atomic>
#include <csignal>

namespace gossip::ui {

TerminationNotifier::TerminationNotifier(QObject* parent) : QObject(parent)
{
    constexpr int kPollMs = 250;
    static std::atomic<bool> isRequested = false;  // A signal handler can safely do little more than set a flag.
    platform::catchStopSignals([](int number) {
        isRequested = true;
        std::signal(number, SIG_DFL);
    });
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this] {
        if (isRequested.exchange(false)) {
            Q_EMIT terminationRequested();
        }
    });
    timer->start(kPollMs);
}

}  // namespace gossip::ui

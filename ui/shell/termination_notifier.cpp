// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/termination_notifier.h"

#include <QSocketNotifier>

#ifndef _WIN32
#include <csignal>
#include <fcntl.h>
#include <unistd.h>
#endif

namespace gossip::ui {

#ifndef _WIN32
namespace {

int g_terminationPipe[2] = {-1, -1};  // A self-pipe, because a signal handler can safely do little more than write().

void onTerminationSignal(int)
{
    const char token = 1;
    (void)!::write(g_terminationPipe[1], &token, 1);
}

}  // namespace
#endif

TerminationNotifier::TerminationNotifier(QObject* parent) : QObject(parent)
{
#ifndef _WIN32
    if (::pipe(g_terminationPipe) != 0) {
        return;  // Signals then keep their default behavior.
    }
    for (const int end : g_terminationPipe) {
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    }
    connect(new QSocketNotifier(g_terminationPipe[0], QSocketNotifier::Read, this), &QSocketNotifier::activated, this,
            [this] {
                char token = 0;
                (void)!::read(g_terminationPipe[0], &token, 1);
                Q_EMIT terminationRequested();
            });
    struct sigaction action = {};
    action.sa_handler = onTerminationSignal;
    action.sa_flags = SA_RESTART | int(SA_RESETHAND);
    for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
        struct sigaction before = {};
        // Leave ignored signals ignored, as under nohup.
        if (::sigaction(signal, nullptr, &before) == 0 && before.sa_handler != SIG_IGN) {
            ::sigaction(signal, &action, nullptr);
        }
    }
#endif
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_session.h"

#include <QCoreApplication>
#include <QEvent>
#include <QObject>
#include <QTest>

/// What the window's tests use instead of waiting for a fixed time.
namespace gossip::ui {

/// Delivers the pending window events, layout requests, queued calls and deferred deletions, and those that they cause.
/// It does not wait for timers or other threads; use QTRY_VERIFY for their results.
inline void processPendingEvents()
{
    constexpr int kRounds = 3;        // A layout may resize the window, which causes another layout.
    constexpr int kLayoutDepth = 16;  // A layout request climbs one level of the widget tree per pass.
    for (int round = 0; round < kRounds; ++round) {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        for (int pass = 0; pass < kLayoutDepth; ++pass) {
            QCoreApplication::sendPostedEvents();
        }
    }
}

/// Waits until \p run has polled the engine \p count more times.
/// \return false if that did not happen within a minute, for example because the run has ended
[[nodiscard]] inline bool waitForUpdates(const RunSession* run, int count)
{
    int seen = 0;
    const QObject receiver;
    QObject::connect(run, &RunSession::updated, &receiver, [&seen] { ++seen; });
    return QTest::qWaitFor([&] { return seen >= count; }, 60000);
}

}  // namespace gossip::ui

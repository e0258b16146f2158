// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/background_job.h"

#include "engine/core/ordered_task.h"
#include "engine/core/system/process.h"
#include "ui/common/engine_text.h"

#include <QCoreApplication>

#include <system_error>
#include <utility>

namespace gossip::ui {
namespace {

/// The event queue is its only owner, so the captures are destroyed on the GUI thread. With invokeMethod(), that
/// happens on whichever thread is done last.
struct CallbackEvent : QEvent {
    using Callback = OrderedTask<std::function<void()>>;

    explicit CallbackEvent(Callback task) : QEvent(User), callback(std::move(task)) {}

    Callback callback;
};

}  // namespace

bool BackgroundJob::start(const Work& work)
{
    if (isBusy()) {
        return false;
    }
    if (!startCancelable([work](const std::stop_token&) { return work(); }).isEmpty()) {
        setBusy(true);
        postCompletion(work());  // No thread could be created: run synchronously, which blocks the GUI.
    }
    return true;
}

QString BackgroundJob::startCancelable(CancelableWork work)
{
    m_thread = {};  // Stops and joins a running task.
    QCoreApplication::removePostedEvents(this, QEvent::User);
    try {
        m_thread =
            std::jthread([this, task = std::move(work)](const std::stop_token& stop) { postCompletion(task(stop)); });
    } catch (const std::system_error&) {
        setBusy(false);
        return engineText(gossip::threadLimitError());
    }
    setBusy(true);
    return {};
}

void BackgroundJob::post(std::function<void()> callback)
{
    QCoreApplication::postEvent(this, new CallbackEvent(OrderedTask(std::move(callback))));
}

void BackgroundJob::customEvent(QEvent* event)
{
    static_cast<CallbackEvent*>(event)->callback();
}

void BackgroundJob::setBusy(bool busy)
{
    if (std::exchange(m_isBusy, busy) != busy) {
        Q_EMIT busyChanged(busy);
    }
}

void BackgroundJob::postCompletion(Completion completion)
{
    post([this, complete = std::move(completion)] {
        if (m_thread.joinable()) {
            m_thread.join();
        }
        setBusy(false);
        if (complete) {
            complete();
        }
    });
}

}  // namespace gossip::ui

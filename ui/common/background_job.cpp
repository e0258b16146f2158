// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/background_job.h"

#include "engine/core/ordered_task.h"
#include "engine/core/system/process.h"
#include "ui/common/engine_text.h"

#include <QCoreApplication>

#include <system_error>
#include <utility>

namespace gossip::ui {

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
    QCoreApplication::removePostedEvents(this, QEvent::MetaCall);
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
    QMetaObject::invokeMethod(this, OrderedTask(std::move(callback)), Qt::QueuedConnection);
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/background_job.h"

#include "engine/core/system/process.h"
#include "ui/common/engine_text.h"

#include <system_error>
#include <utility>

namespace gossip::ui {

namespace {
constexpr int kJobDeliveryMs = 5;  // Well below one frame.
}

BackgroundJob::BackgroundJob(QObject* parent) : QObject(parent)
{
    m_timer.setInterval(kJobDeliveryMs);
    connect(&m_timer, &QTimer::timeout, this, &BackgroundJob::deliver);
}

bool BackgroundJob::start(const Work& work)
{
    if (isBusy()) {
        return false;
    }
    if (!startCancelable([work](const std::stop_token&) { return work(); }).isEmpty()) {
        setBusy(true);
        setCompletion(work());  // No thread could be created: run synchronously, which blocks the GUI.
    }
    return true;
}

QString BackgroundJob::startCancelable(CancelableWork work)
{
    m_thread = {};  // Stops and joins a running task.
    {
        const Lock lock(m_mutex);
        m_posted.clear();
        m_completion.reset();
    }
    try {
        m_thread =
            std::jthread([this, task = std::move(work)](const std::stop_token& stop) { setCompletion(task(stop)); });
    } catch (const std::system_error&) {
        setBusy(false);
        return engineText(gossip::threadLimitError());
    }
    setBusy(true);
    return {};
}

void BackgroundJob::post(std::function<void()> callback)
{
    const Lock lock(m_mutex);
    m_posted.push_back(std::move(callback));
}

void BackgroundJob::setBusy(bool busy)
{
    if (busy == isBusy()) {
        return;
    }
    if (busy) {
        m_timer.start();
    } else {
        m_timer.stop();
    }
    Q_EMIT busyChanged(busy);
}

void BackgroundJob::setCompletion(Completion completion)
{
    const Lock lock(m_mutex);
    m_completion = std::move(completion);
}

std::vector<std::function<void()>> BackgroundJob::takePosted()
{
    const Lock lock(m_mutex);
    return std::exchange(m_posted, {});
}

/// Returns nullopt until the task has returned and all its posted callbacks have been taken.
std::optional<BackgroundJob::Completion> BackgroundJob::takeCompletion()
{
    const Lock lock(m_mutex);
    return m_posted.empty() ? std::exchange(m_completion, std::nullopt) : std::nullopt;
}

void BackgroundJob::deliver()
{
    for (const std::function<void()>& callback : takePosted()) {
        callback();
    }
    const std::optional<Completion> completion = takeCompletion();
    if (!completion) {
        return;
    }
    if (m_thread.joinable()) {
        m_thread.join();
    }
    setBusy(false);
    if (*completion) {
        (*completion)();
    }
}

}  // namespace gossip::ui

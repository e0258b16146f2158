// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/background_job.h"

#include "engine/core/mutex.h"
#include "engine/core/ordered_task.h"
#include "engine/core/platform/process.h"
#include "ui/common/engine_text.h"

#include <QCoreApplication>
#include <QThread>

#include <atomic>
#include <cassert>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::ui {
namespace {

/// Carries a callback to the GUI thread. The event queue is its only owner, so the captures are destroyed on the GUI
/// thread. With invokeMethod(), that happens on whichever thread is done last.
struct CallbackEvent : QEvent {
    using Callback = OrderedTask<std::function<void()>>;

    explicit CallbackEvent(Callback task) : QEvent(User), callback(std::move(task)) {}

    Callback callback;
};

/// The number of tasks of start() that have not returned, over all jobs.
std::atomic<int> pendingTasks{0};
/// The threads of destroyed jobs. Only the GUI thread uses the list. Removing a thread from it joins that thread.
std::vector<std::jthread> orphanedThreads;

/// Keeps the thread of a destroyed job, so that its tasks go on and the application can wait for them when it ends.
void keepOrphanedThread(std::jthread thread)
{
    if (orphanedThreads.empty()) {
        // The tasks may draw with Qt, so they must end before it does.
        qAddPostRoutine(BackgroundJob::waitForPendingWork);
    }
    if (!BackgroundJob::hasPendingWork()) {
        orphanedThreads.clear();
    }
    orphanedThreads.push_back(std::move(thread));
}

}  // namespace

/// Passes callbacks from a task to its job. The task shares the mailbox, so it stays valid after the job is destroyed,
/// and then drops the callbacks.
struct BackgroundJob::Mailbox {
    void deliver(std::function<void()> callback, bool isCompletion)
    {
        const Lock lock(mutex);
        if (job == nullptr) {
            return;
        }
        std::function<void()> receive = [receiver = job, own = std::move(callback), isCompletion] {
            receiver->receive(own, isCompletion);
        };
        QCoreApplication::postEvent(job, new CallbackEvent(OrderedTask(std::move(receive))));
    }

    Mutex mutex;
    BackgroundJob* job GOSSIP_GUARDED_BY(mutex) = nullptr;
};

BackgroundJob::BackgroundJob(QObject* parent) : QObject(parent), m_mailbox(std::make_shared<Mailbox>())
{
    const Lock lock(m_mailbox->mutex);
    m_mailbox->job = this;
}

BackgroundJob::~BackgroundJob()
{
    const bool hasHadCancelableTask = m_stop.stop_possible();
    if (hasHadCancelableTask) {
        requestStop();
        m_thread = {};  // This joins the thread.
    } else if (m_thread.joinable()) {
        keepOrphanedThread(std::move(m_thread));
    }
    const Lock lock(m_mailbox->mutex);
    m_mailbox->job = nullptr;
}

void BackgroundJob::start(const Work& work)
{
    assert(QThread::currentThread() == thread());
    std::function<void()> task = [mailbox = m_mailbox, own = work]() mutable {
        // Taking the work out releases its captures before the completion is delivered.
        Completion completion = std::exchange(own, {})();
        mailbox->deliver(std::move(completion), true);
        --pendingTasks;
    };
    ++pendingTasks;
    if (!launch(task)) {
        task();  // This blocks the GUI, which is better than losing a file.
    }
    countStartedTask();
}

QString BackgroundJob::startCancelable(const CancelableWork& work)
{
    assert(QThread::currentThread() == thread());
    requestStop();
    // This makes a new stop state, which has not been stopped. The earlier tasks keep the old one.
    m_stop = {};
    m_replaced = m_unfinished;
    const bool isLaunched = launch([mailbox = m_mailbox, own = work, stop = m_stop.get_token()]() mutable {
        Completion completion = std::exchange(own, {})(stop);
        mailbox->deliver(std::move(completion), true);
    });
    if (!isLaunched) {
        return engineText(gossip::threadLimitError());
    }
    countStartedTask();
    return {};
}

void BackgroundJob::countStartedTask()
{
    ++m_unfinished;
    if (m_unfinished == 1) {
        Q_EMIT busyChanged(true);
    }
}

/// Runs \p task on a new thread, once the earlier tasks have ended. If no thread can be created, it waits for the
/// earlier tasks and returns false.
bool BackgroundJob::launch(const std::function<void()>& task)
{
    try {
        m_thread = std::jthread([task, earlier = std::move(m_thread)]() mutable {
            earlier = {};  // This joins the thread of the task before.
            task();
        });
        return true;
    } catch (const std::system_error&) {
        return false;
    }
}

void BackgroundJob::post(std::function<void()> callback) const
{
    m_mailbox->deliver(std::move(callback), false);
}

std::function<void(std::function<void()>)> BackgroundJob::poster() const
{
    return [mailbox = m_mailbox](std::function<void()> callback) { mailbox->deliver(std::move(callback), false); };
}

bool BackgroundJob::hasPendingWork()
{
    return pendingTasks > 0;
}

void BackgroundJob::waitForPendingWork()
{
    orphanedThreads.clear();
}

void BackgroundJob::customEvent(QEvent* event)
{
    static_cast<CallbackEvent*>(event)->callback();
}

void BackgroundJob::receive(const std::function<void()>& callback, bool isCompletion)
{
    assert(QThread::currentThread() == thread());
    // Tasks run one after the other, and each delivers its completion last. A callback therefore belongs to a replaced
    // task until the completions of all those have arrived.
    const bool isWanted = m_replaced == 0;
    if (isCompletion) {
        if (!isWanted) {
            --m_replaced;
        }
        --m_unfinished;
        if (m_unfinished == 0) {
            m_thread = {};  // The task has returned and released its captures, so this does not block.
            Q_EMIT busyChanged(false);
        }
    }
    if (isWanted && callback) {
        callback();
    }
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <stop_token>
#include <thread>

namespace gossip::ui {

/// Runs tasks in the background, one after the other, so that the GUI never blocks on file access or evaluations. No
/// other class of the window starts a thread.
///
/// Threading: the object lives on the GUI thread. Only post() and the result of poster() may be called from a task.
/// Ownership: the destructor discards the undelivered callbacks. The tasks of start() go on without the job. If the job
/// has had a task of startCancelable(), the destructor stops it and waits, so declare such a job after the members that
/// its tasks use.
class BackgroundJob : public QObject {
    Q_OBJECT
public:
    /// A callback that delivers the task's result. It runs on the GUI thread, after busyChanged(false) if no further
    /// task waits, and may be empty.
    using Completion = std::function<void()>;
    /// The task itself. It may outlive the job and its owner, so it must capture everything it uses by value or by
    /// shared ownership.
    using Work = std::function<Completion()>;
    /// A task that returns early when its token is stopped. Its completion is delivered in that case too.
    using CancelableWork = std::function<Completion(const std::stop_token&)>;

    explicit BackgroundJob(QObject* parent = nullptr);
    ~BackgroundJob() override;

    /// Queues \p work, which is never dropped. Use it for what must not be lost, such as a file. If no thread can be
    /// created, the task runs on the calling thread.
    void start(const Work& work);
    /// Queues \p work, which may take too long to ever run on the calling thread, in place of the earlier tasks. They
    /// are asked to stop, and their undelivered callbacks are discarded. Does not wait.
    /// \return An empty string on success, or a translated error message if the system cannot create the thread.
    QString startCancelable(const CancelableWork& work);
    /// Stops the token of the latest task, even if that task has already returned. Does not wait.
    void requestStop() { m_stop.request_stop(); }
    /// Returns true from the start of a task until just before the last completion is called.
    [[nodiscard]] bool isBusy() const { return m_unfinished > 0; }

    /// Lets the running task report progress or partial results. The callbacks run on the GUI thread, in the order in
    /// which they were posted and before the completion.
    void post(std::function<void()> callback) const;
    /// Returns post() as a function that may outlive the job, for the tasks of start().
    [[nodiscard]] std::function<void(std::function<void()>)> poster() const;

    /// Returns true while any job, even a destroyed one, has a task of start() left.
    [[nodiscard]] static bool hasPendingWork();
    /// Blocks until the tasks of all destroyed jobs have ended. The application also calls it when it ends.
    static void waitForPendingWork();

Q_SIGNALS:
    void busyChanged(bool busy);

private:
    struct Mailbox;
    void customEvent(QEvent* event) override;
    void receive(const std::function<void()>& callback, bool isCompletion);
    void countStartedTask();
    bool launch(const std::function<void()>& task);

    std::shared_ptr<Mailbox> m_mailbox;
    int m_unfinished = 0;  ///< The number of tasks whose completion has not arrived.
    int m_replaced = 0;    ///< How many of those, from the first on, have their callbacks discarded.
    std::stop_source m_stop{std::nostopstate};  ///< Has no state before the first startCancelable().
    std::jthread m_thread;  ///< Runs the latest task, after it has joined the thread of the one before.
};

}  // namespace gossip::ui

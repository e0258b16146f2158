// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QString>

#include <functional>
#include <stop_token>
#include <thread>

namespace gossip::ui {

/// Runs one task at a time on a background thread, so that the GUI never blocks on file access or evaluations. No other
/// class of the window starts a thread.
///
/// Threading: the object lives on the GUI thread. Only post() may be called from the task.
/// Ownership: the destructor asks a running task to stop, waits for it and discards its undelivered callbacks. Declare
/// the job after the members that its tasks use, so that it is destroyed first.
class BackgroundJob : public QObject {
    Q_OBJECT
public:
    /// A callback that delivers the task's result. It runs on the GUI thread, after busyChanged(false), and may be
    /// empty.
    using Completion = std::function<void()>;
    /// The task itself. It runs on the background thread, so it must capture everything it uses by value or by shared
    /// ownership.
    using Work = std::function<Completion()>;
    /// A task that returns early when its token is stopped. Its completion is delivered in that case too.
    using CancelableWork = std::function<Completion(const std::stop_token&)>;

    using QObject::QObject;

    /// Starts \p work, or returns false if another task is still running. If no thread can be created, the task runs on
    /// the calling thread.
    bool start(const Work& work);
    /// Starts \p work, which may take too long to ever run on the calling thread. If another task is still running, it
    /// is first stopped and awaited, and its undelivered callbacks are discarded.
    /// \return An empty string on success, or a translated error message if the system cannot create the thread.
    QString startCancelable(CancelableWork work);
    /// Stops the token of the latest task, even if that task has already returned. Does not wait.
    void requestStop() { m_thread.request_stop(); }
    /// Returns true from the start of a task until just before its completion is called.
    [[nodiscard]] bool isBusy() const { return m_isBusy; }

    /// Lets the running task report progress or partial results. The callbacks run on the GUI thread, in the order in
    /// which they were posted and before the completion.
    void post(std::function<void()> callback);

Q_SIGNALS:
    void busyChanged(bool busy);

private:
    void customEvent(QEvent* event) override;
    void setBusy(bool busy);
    void postCompletion(Completion completion);

    bool m_isBusy = false;
    std::jthread m_thread;  // Declared last, so that the thread is joined before the other members are destroyed.
};

}  // namespace gossip::ui

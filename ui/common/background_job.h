// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>
#include <thread>

namespace gossip::ui {

/// Runs one task at a time on a background thread, so that the GUI never blocks on file access or evaluations.
///
/// Threading: the object lives on the GUI thread.
/// Ownership: the destructor waits for a running task to finish.
class BackgroundJob : public QObject {
    Q_OBJECT
public:
    /// A callback that delivers the task's result. It runs on the GUI thread and may be empty.
    using Completion = std::function<void()>;
    /// The task itself. It runs on the background thread, so it must capture everything it uses by value or by shared
    /// ownership.
    using Work = std::function<Completion()>;

    using QObject::QObject;
    ~BackgroundJob() override;

    /// Starts \p work, or returns false if another task is still running. If no thread can be created, the task runs on
    /// the calling thread.
    bool start(const Work& work);
    [[nodiscard]] bool isBusy() const { return m_busy; }

Q_SIGNALS:
    void busyChanged(bool busy);

private:
    void finish(const Completion& completion);

    bool m_busy = false;
    std::jthread m_thread;  // Declared last, so that the thread is joined before the other members are destroyed.
};

}  // namespace gossip::ui

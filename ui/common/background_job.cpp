// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/background_job.h"

#include "ui/common/start_thread.h"

namespace gossip::ui {

BackgroundJob::~BackgroundJob()
{
    // Queued completions are discarded with the QObject, so the thread must have finished before that.
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

bool BackgroundJob::start(const Work& work)
{
    if (m_busy) {
        return false;
    }
    m_busy = true;
    Q_EMIT busyChanged(true);
    const auto onThread = [this, work] {
        QMetaObject::invokeMethod(
            this, [this, completion = work()] { finish(completion); }, Qt::QueuedConnection);
    };
    if (!startThread(m_thread, onThread).isEmpty()) {
        onThread();  // No thread could be created: run synchronously, which blocks the GUI.
    }
    return true;
}

void BackgroundJob::finish(const Completion& completion)
{
    if (m_thread.joinable()) {
        m_thread.join();
    }
    m_busy = false;
    Q_EMIT busyChanged(false);
    if (completion) {
        completion();
    }
}

}  // namespace gossip::ui

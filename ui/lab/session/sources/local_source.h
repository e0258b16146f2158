// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/sources/launched_source.h"

namespace gossip::ui {

/// One run on this PC, from its beginning or from a checkpoint.
class LocalSource : public LaunchedSource {
public:
    /// Makes a new run in a new folder.
    LocalSource(DatasetLoader& loader, const LaunchRequest& request);
    /// Resumes the run in \p folder from its latest checkpoint.
    LocalSource(DatasetLoader& loader, const LaunchRequest& request, QString folder);

    void replayHistory(const std::function<void()>& deliver) override;

private:
    Result<void> launch(const std::stop_token& stop) override;

    QString m_folder;
    bool m_isResumed = false;
    bool m_hasReplayedHistory = false;
};

}  // namespace gossip::ui

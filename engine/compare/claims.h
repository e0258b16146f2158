// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/core/platform/folder_lock.h"

#include <optional>
#include <string>

/// The file locks with which any number of processes share the folder of one comparison. The system releases the locks
/// of a process that is killed. All functions fail on a file system without locks.
namespace gossip::compare {

/// Creates \p folder if necessary. Fails if it holds files but no comparison.
Result<void> createSharedFolder(const std::string& folder);

/// Blocks until this process alone may write the plan and the tables. Hold the lock only briefly.
Result<platform::FolderLock> lockSharedFiles(const std::string& folder);

/// Reserves \p run for the caller. Returns nullopt if it is reserved already.
Result<std::optional<platform::FolderLock>> claimRun(const std::string& folder, const Trial& run);

}  // namespace gossip::compare

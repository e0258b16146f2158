// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>

/// Process-level setup and queries shared by all Gossip Lab programs.
namespace gossip {

/// Must be called first in every main().
/// On Windows, prepares the console, the timers and the sockets.
/// On Linux, opens /dev/null for any of the file descriptors 0 to 2 that is closed, so that no file of a run can
/// receive one of those numbers. Also ignores SIGPIPE and SIGXFSZ, so that writing to a closed pipe or beyond the file
/// size limit returns an error instead of terminating the process.
void prepareProcess();

/// Limits threadBudget() for the whole process. Zero removes the limit.
void limitThreadBudget(int threads);

/// Returns the number of threads for parallel work other than training, such as decoding images: one per core that the
/// process is granted, but no more than the limit.
int threadBudget();

/// Fails if the system does not allow this process to run \p count additional threads at once.
Result<void> checkThreadsAvailable(int count);

/// Returns the error to report when thread creation fails with std::system_error. The message names the limit.
Error threadLimitError();

/// Returns the folder of the installed resources, which contains `scenarios` and `lessons`. It is located relative to
/// the executable, in the same way in a build tree and in an installation.
std::string resourceFolder();

}  // namespace gossip

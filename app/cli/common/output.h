// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>

/// Exit codes and the two output streams of the command-line programs.
namespace gossip::cli {

inline constexpr int kExitDone = 0;
inline constexpr int kExitFailed = 1;    ///< The run failed, or its results could not be written.
inline constexpr int kExitBadInput = 2;  ///< Invalid usage or input; nothing was run.

/// Writes \p text to stdout.
/// \return The exit code: kExitFailed if writing failed, for example on a full disk. A closed pipe is not an error.
int printOutput(const std::string& text);

/// Writes one line to stderr, prefixed with the program name and with control characters replaced. Returns \p exitCode.
int printDiagnostic(const std::string& sentence, int exitCode);

/// Writes one line to stderr without a prefix, over a line of progress. Control characters are replaced. Thread-safe.
void printNews(std::string line);

/// Returns the exit code of a command. A command returns an error for input that it cannot use; that is printed here.
int exitCodeOf(const Result<int>& outcome);

}  // namespace gossip::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>

/// Ctrl-C and termination requests, and the state of the terminal.
namespace gossip::cli {

/// Installs signal handlers. The first Ctrl-C or termination request only sets the flag for stopRequested(); a further
/// Ctrl-C ends the process immediately with exit code 130.
void installSignalHandlers();

/// Reads a line from stdin, or returns nullopt at its end. A signal cannot interrupt the reading, so a stop signal
/// that arrives before or during the call ends the process.
std::optional<std::string> readAnswer();

/// Returns true if the user or the system has asked the process to stop.
bool stopRequested();

/// Returns 128 plus the number of the signal if stopRequested(), so that a script does not take stopped work for
/// finished work.
int signalExitCodeOr(int otherwise);

/// Returns true if stderr is a terminal, where a progress line can be rewritten in place.
bool isStderrTerminal();

/// Returns true if stdin and stderr are terminals, so that the user can be asked a question.
bool canAskUser();

}  // namespace gossip::cli

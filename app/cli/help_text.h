// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace CLI {
class App;
}

namespace gossip::cli {

/// Returns the help of the program or of one of its commands, wrapped to the width of the terminal. In the footer,
/// each line is a paragraph, except that indented lines are examples and stay whole, so that they can be copied.
std::string helpText(const CLI::App& command);

/// Returns the subcommands of \p command as a comma-separated list.
std::string commandNames(const CLI::App& command);

}  // namespace gossip::cli

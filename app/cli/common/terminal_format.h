// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <string>
#include <vector>

/// Layout of plain text for a terminal: padding, wrapping and tables.
namespace gossip::cli {

/// Returns the number of terminal columns that UTF-8 text takes. Japanese characters take two.
int displayWidth(const std::string& text);

/// Pads \p text with spaces to \p width columns. The text is left-aligned unless \p alignRight is set.
std::string padded(const std::string& text, int width, bool alignRight = false);

/// The maximum width of the name of a class or site in a table, in columns.
inline constexpr int kMaxNameWidth = 44;

/// Shortens a name to \p width columns by replacing its middle with "…", since long names often differ only at the end.
std::string elided(const std::string& name, int width = kMaxNameWidth);

/// No line of a table is wider than this.
inline constexpr int kMaxTableWidth = 120;

/// Returns the width that COLUMNS states, or else that of the terminal, or else \p otherwise. It is at most
/// kMaxTableWidth.
int outputWidth(int otherwise = kMaxTableWidth);

/// Wraps \p sentence at \p width columns, with \p prefix before the first line and a hanging indent.
std::string wrapWithPrefix(const std::string& prefix, const std::string& sentence, int width = outputWidth(100));

/// Formats \p label and, from column \p indent on, the wrapped \p text. A longer label gets a line of its own.
std::string labeledText(const std::string& label, const std::string& text, int indent, int width = outputWidth());

using TableRow = std::vector<std::string>;

/// Formats rows of equal length: a name on the left, followed by right-aligned values. The columns that do not fit into
/// outputWidth() continue in another block below, which repeats the names.
/// \param textColumns  The number of columns, including the name, that are left-aligned.
std::string tableText(const std::vector<TableRow>& rows, std::size_t textColumns = 1);

}  // namespace gossip::cli

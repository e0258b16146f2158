// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

/// The words by which the rows around a table's data give themselves away, in English and Japanese.
namespace gossip::datasets {

/// Returns true if a line or its first cell begins with #, ; or //.
bool startsWithCommentSign(std::string_view text);

/// Returns true for what a spreadsheet or an instrument writes in place of a value, such as #DIV/0!, OVER or "---".
bool standsForValue(std::string_view cell);

/// Returns true for the caption of a row of limits or statistics, or of an end mark: "USL", "Total:", 平均値, "[END]".
bool isRowCaption(std::string_view cell);

/// Returns true for a caption such as "Subtotal" or Excel's "Line A Total", which is no value however often it recurs.
bool isSubtotalCaption(std::string_view cell);

/// Returns true for the caption of a row of units.
bool isUnitsCaption(std::string_view cell);

/// Returns true for a unit, a tolerance or a data type, as they stand below the name of a column.
bool isColumnAnnotation(std::string_view cell);

}  // namespace gossip::datasets

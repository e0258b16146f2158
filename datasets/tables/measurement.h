// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

/// Reads the cells of numeric columns, for training and prediction alike. engine/model_io/predict.py repeats this for
/// exported models, so the two must be changed together.
namespace gossip::datasets {

/// The content of one cell of a numeric column.
struct Measurement {
    enum class Kind {
        number,
        limit,      ///< A bound such as ">64", which is then the value.
        missing,    ///< An empty cell, or a marker such as "NA".
        text,       ///< Anything else that is not a number, such as "OVER" or "#DIV/0!".
        overload,   ///< A number that an instrument writes instead of a result, such as 9.9E+37.
        otherUnit,  ///< A number in a unit that the column does not have.
    };
    Kind kind = Kind::text;
    double value = 0.0;
    std::string unit = {};  ///< As written, in Unicode form NFKC; empty if there is none.

    [[nodiscard]] bool hasValue() const { return kind == Kind::number || kind == Kind::limit; }
};

/// Parses a cell without knowing its column. It accepts padding, full-width characters, Excel's ="12" and '12, the
/// negatives (12), ▲12 and 12-, thousands separators, limits, and a unit or currency. The value is always finite.
/// \param decimal  The decimal separator: point or comma.
Measurement parseMeasurement(std::string_view cell, char decimal);

/// The conventions of one numeric column.
struct NumberFormat {
    char decimal = '.';
    /// The accepted units, each with the factor that converts it to the column's unit. A number without a unit is
    /// always accepted.
    std::map<std::string, double> units = {};
    std::vector<double> overloads = {};  ///< Values that stand for a failed measurement in this column.

    /// Returns the cell's value in the column's unit, or the reason why it has none.
    [[nodiscard]] Measurement read(std::string_view cell) const { return convert(parseMeasurement(cell, decimal)); }
    /// Does the same for a cell that has already been parsed.
    [[nodiscard]] Measurement convert(Measurement cell) const;
};

/// Returns \p unit and the units that differ from it by an SI prefix, with the factors that convert them to \p unit.
/// The result is empty if \p unit is not a standard one.
std::map<std::string, double> unitsConvertibleTo(const std::string& unit);

/// Returns true for the numbers that displays and registers show at the end of their range, such as -9999, 999.9 and
/// 65535, if they are also of another size than \p usual. They can still be real values.
bool looksLikeOverload(double value, double usual);

}  // namespace gossip::datasets

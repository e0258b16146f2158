// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "engine/scenario/fields.h"

#include <cmath>
#include <optional>
#include <string>
#include <vector>

namespace gossip::report {

/// A horizontal axis over the values of a numeric setting. It is logarithmic if they are positive and span a decade.
class SettingAxis {
public:
    /// \param values  One per variant: infinity if it is unlimited, and nullopt if it has no use for the setting.
    SettingAxis(const std::string& key, const std::vector<std::optional<double>>& values);

    [[nodiscard]] Axis axis() const;
    /// Adds the result \p y at \p value to `figure.lines[line]`, whose points stay in order. An unlimited value gets a
    /// label, and a variant without a value is a level line.
    void addPoint(LineFigure& figure, std::size_t line, std::optional<double> value, const Estimate& y) const;

private:
    [[nodiscard]] double placeOf(double value) const;

    FieldInfo m_field;
    LocalizedText m_label;  ///< Unlike that of m_field, it names the site or the protocol that the key is about.
    double m_lowest = HUGE_VAL;
    double m_highest = 0.0;
    double m_highestFinite = 0.0;
};

}  // namespace gossip::report

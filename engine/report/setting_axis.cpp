// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/setting_axis.h"

#include "engine/scenario/key_labels.h"

#include <algorithm>

namespace gossip::report {

SettingAxis::SettingAxis(const std::string& key, const std::vector<std::optional<double>>& values)
    : m_field(describeKey(key)),
      m_label(keyLabel(key))
{
    for (const std::optional<double>& value : values) {
        if (!value) {
            continue;
        }
        m_lowest = std::min(m_lowest, *value);
        m_highest = std::max(m_highest, *value);
        if (std::isfinite(*value)) {
            m_highestFinite = std::max(m_highestFinite, *value);
        }
    }
}

/// An infinite value is placed a decade beyond the others.
double SettingAxis::placeOf(double value) const
{
    const double shown = std::isfinite(value) ? value : 10.0 * m_highestFinite;
    return m_field.isPercent ? 100.0 * shown : shown;
}

Axis SettingAxis::axis() const
{
    Axis axis{.title = m_label};
    const std::string unit = m_field.isPercent ? "%" : m_field.unit;
    if (!unit.empty()) {
        axis.title = {"%1 [%2]", {m_label, translatable(unit)}};
    }
    if (m_lowest > 0.0 && m_highest >= 10.0 * m_lowest) {
        axis.scale = Axis::Scale::logarithmic;
    }
    return axis;
}

void SettingAxis::addPoint(LineFigure& figure, std::size_t line, std::optional<double> value, const Estimate& y) const
{
    std::vector<Point>& points = figure.lines[line].points;
    points.push_back({placeOf(value.value_or(m_lowest)), y.mean, y.interval});
    if (!value) {
        points.push_back({placeOf(m_highest), y.mean, y.interval});
    } else if (!std::isfinite(*value)) {
        figure.markers.push_back({.point = {placeOf(*value), y.mean},
                                  .colorRole = figure.lines[line].colorRole,
                                  .label = {GOSSIP_TEXT("unlimited"), {}}});
    }
    std::ranges::sort(points, {}, &Point::x);
}

}  // namespace gossip::report

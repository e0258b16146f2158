// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sweep_figure.h"

#include "engine/report/comparison_parts.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>

namespace gossip::report {

namespace {

/// The horizontal axis of a sweep, and the places of the values on it.
class SweepAxis {
public:
    explicit SweepAxis(const ComparisonResult& result) : m_field(describeKey(result.plan.keys[*result.sweptKey]))
    {
        for (const VariantResult& variant : result.variants) {
            const std::optional<double> value = result.sweptValueOf(variant);
            if (value && std::isfinite(*value)) {
                m_highestFinite = std::max(m_highestFinite, *value);
            }
            if (value) {
                m_lowest = std::min(m_lowest, *value);
                m_highest = std::max(m_highest, *value);
            }
        }
    }

    /// An infinite value is placed a decade beyond the others.
    [[nodiscard]] double placeOf(double value) const
    {
        const double shown = std::isfinite(value) ? value : 10.0 * m_highestFinite;
        return m_field.isPercent ? 100.0 * shown : shown;
    }
    [[nodiscard]] double left() const { return placeOf(m_lowest); }
    [[nodiscard]] double right() const { return placeOf(m_highest); }

    [[nodiscard]] Axis axis() const
    {
        Axis axis{.title = {m_field.label, {}}};
        const std::string unit = m_field.isPercent ? "%" : m_field.unit;
        if (!unit.empty()) {
            axis.title = {"%1 [%2]", {translatable(m_field.label), translatable(unit)}};
        }
        if (left() > 0.0 && right() >= 10.0 * left()) {
            axis.scale = Axis::Scale::logarithmic;
        }
        return axis;
    }

private:
    FieldInfo m_field;
    double m_lowest = HUGE_VAL;
    double m_highest = 0.0;
    double m_highestFinite = 0.0;
};

/// Returns the value that ranks \p variant or, if it has missed the target, the time limit.
std::optional<Estimate> heightInSweep(const ComparisonResult& result, const VariantResult& variant)
{
    if (!result.qualityOf(variant)) {
        return std::nullopt;
    }
    const double limitS = result.plan.firstScenario.stop.seconds;
    const std::optional<Estimate> value = result.rankedValueOf(variant);
    if (!value && limitS > 0.0) {
        return Estimate{.mean = limitS, .interval = {}};
    }
    return value;
}

void addToSweep(LineFigure& figure, Line& line, const SweepAxis& axis, const ComparisonResult& result,
                const VariantResult& variant)
{
    const std::optional<Estimate> y = heightInSweep(result, variant);
    if (!y) {
        return;
    }
    const std::optional<double> value = result.sweptValueOf(variant);
    if (!value) {
        line.points.push_back({axis.left(), y->mean, y->interval});
        line.points.push_back({axis.right(), y->mean, y->interval});
        return;
    }
    line.points.push_back({axis.placeOf(*value), y->mean, y->interval});
    if (!std::isfinite(*value)) {
        figure.markers.push_back({.point = {axis.placeOf(*value), y->mean},
                                  .colorRole = line.colorRole,
                                  .label = {GOSSIP_TEXT("unlimited"), {}}});
    }
}

/// Marks the height at which the variants that miss the target are drawn, if there are any.
void markMisses(LineFigure& figure, const ComparisonResult& result)
{
    const double limitS = result.plan.firstScenario.stop.seconds;
    const auto hasMissed = [](const VariantResult& each) { return each.runs > 0 && !each.timeToKeptTargetS(); };
    if (result.ranksByTime && limitS > 0.0 && std::ranges::any_of(result.variants, hasMissed)) {
        figure.targetLine = {{GOSSIP_TEXT("not reached"), {}}, limitS};
        figure.y.maximum = 1.1 * limitS;  // This leaves room for the name.
    }
}

}  // namespace

LineFigure sweepFigure(const ComparisonResult& result)
{
    const std::vector<std::vector<std::size_t>> lines = result.lines();
    std::vector<const VariantResult*> firstOfLines;
    for (const std::vector<std::size_t>& line : lines) {
        firstOfLines.push_back(&result.variants[line.front()]);
    }
    LineFigure figure = rankedValueFigure(result, firstOfLines, &VariantResult::line);
    const SweepAxis axis(result);
    figure.x = axis.axis();
    for (std::size_t i = 0; i < lines.size(); ++i) {
        for (const std::size_t variant : lines[i]) {
            addToSweep(figure, figure.lines[i], axis, result, result.variants[variant]);
        }
        std::ranges::sort(figure.lines[i].points, {}, &Point::x);
    }
    markMisses(figure, result);
    const bool hasIntervals = int(result.plan.seeds.size()) >= kMinSeedsForClaim;
    figure.title = {hasIntervals ? GOSSIP_TEXT("%1 (mean and 95 % confidence interval over seeds)") : "%1",
                    {figure.y.title}};
    return figure;
}

}  // namespace gossip::report

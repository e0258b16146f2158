// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/trajectory_view.h"

#include "ui/common/format.h"
#include "ui/common/language.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace gossip::ui {

TrajectoryView::TrajectoryView(QWidget* parent) : PlotView(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::MinimumExpanding);
    onLanguageChange(this, [this] { showPaths(); });
}

QSize TrajectoryView::sizeHint() const
{
    return {260, 240};
}

void TrajectoryView::setScenario(const gossip::Scenario& scenario)
{
    m_scenario = scenario;
    m_groups = scenario.groupOfWorker();
    m_plane.reset();
    showPaths();
}

void TrajectoryView::setPaths(const std::shared_ptr<const gossip::TrajectoryProjection>& plane,
                              const std::vector<int>& workers, std::optional<double> untilS)
{
    m_plane = plane;
    m_workers = workers;
    m_untilS = untilS;
    showPaths();
}

void TrajectoryView::setSelected(int worker)
{
    m_selected = worker;
    showPaths();
}

/// \param number An index into m_workers.
void TrajectoryView::addPath(std::size_t number, report::LineFigure& chart) const
{
    using report::ColorRole;
    constexpr std::size_t kMaxLabeledPaths = 16;
    constexpr std::array kSiteColors{ColorRole::gossip, ColorRole::allReduce, ColorRole::server, ColorRole::localSgd};
    const int worker = m_workers[number];
    const int site = std::size_t(worker) < m_groups.size() ? m_groups[std::size_t(worker)] : -1;
    const bool isSelected = worker == m_selected;
    const ColorRole color = isSelected  ? ColorRole::ink
                            : site >= 0 ? kSiteColors[std::size_t(site) % kSiteColors.size()]
                                        : ColorRole::muted;
    report::Line& line = chart.lines.emplace_back(report::Line{{}, color, {}, !isSelected});
    for (std::size_t i = 0; i < m_plane->timesS.size() && (!m_untilS || m_plane->timesS[i] <= *m_untilS); ++i) {
        const auto& place = m_plane->points[i * m_workers.size() + number];
        line.points.push_back({double(place.x), std::isnan(place.x) ? double(place.x) : double(place.y)});
    }
    if (!line.points.empty() && !std::isnan(line.points.back().y)) {
        const bool isLabeled = isSelected || m_workers.size() <= kMaxLabeledPaths;
        chart.marks.push_back(
            {.x = line.points.back().x,
             .y = line.points.back().y,
             .shape = isSelected ? report::Mark::Shape::ring : report::Mark::Shape::dot,
             .colorRole = color,
             .label = isLabeled ? LocalizedText{"%1", {m_scenario.workerName(worker)}} : LocalizedText()});
    }
}

void TrajectoryView::showPaths()
{
    const bool hasPaths = m_plane && !m_plane->points.empty() && !m_workers.empty();
    setAccessibleDescription(hasPaths ? tr("Explained variance: %1").arg(percentText(m_plane->explainedVariance, 0))
                                      : tr("Trajectories appear once the models have changed."));
    report::LineFigure chart{.title = {}, .x = {}, .y = {}, .lines = {}, .hasEqualScales = true};
    if (!hasPaths) {
        chart.x.title = literalText(accessibleDescription());
    } else {
        chart.title = literalText(accessibleDescription());
        chart.x.title = literalText(tr("Principal component %1").arg(1));
        chart.y.title = literalText(tr("Principal component %1").arg(2));
        // The axes cover the whole run, so that they stay fixed while the user looks back.
        for (const auto& place : m_plane->points) {
            for (const auto& [axis, value] :
                 {std::pair(&chart.x, double(place.x)), std::pair(&chart.y, double(place.y))}) {
                if (std::isfinite(value)) {
                    axis->minimum = std::min(axis->minimum.value_or(value), value);
                    axis->maximum = std::max(axis->maximum.value_or(value), value);
                }
            }
        }
        for (const bool isSelected : {false, true}) {  // The selected worker is drawn on top.
            for (std::size_t number = 0; number < m_workers.size(); ++number) {
                if ((m_workers[number] == m_selected) == isSelected) {
                    addPath(number, chart);
                }
            }
        }
    }
    setFigure(std::move(chart));
}

}  // namespace gossip::ui

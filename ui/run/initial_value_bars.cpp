// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/initial_value_bars.h"

#include "ui/common/format.h"
#include "ui/common/language.h"

#include <gossip/data/start_values.h>

#include <QKeyEvent>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip::ui {

InitialValueBars::InitialValueBars(QWidget* parent) : PlotView(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(240, 120);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setItemText([this](int worker) {
        return tr("%1: %2").arg(workerText(m_scenario, worker), numberText(m_values[std::size_t(worker)], 4));
    });
    onLanguageChange(this, [this] { showValues(); });
    showValues();
}

void InitialValueBars::setScenario(const gossip::Scenario& scenario)
{
    m_scenario = scenario;
    m_values = gossip::startValues(scenario);
    m_colors = {};
    m_dragging = false;
    if (m_values.empty()) {
        return showValues();
    }
    std::for_each(m_values.begin(), m_values.end(), [this](double value) { m_colors.include(value); });
    const auto [low, high] = std::minmax_element(m_values.begin(), m_values.end());
    constexpr double kDefaultAxisMax = 100.0;  // Used while all values are 0.
    m_range.fitTo(*low, *low == 0.0 && *high == 0.0 ? kDefaultAxisMax : *high);
    showValues();
    setCurrentItem(std::clamp(currentItem(), 0, workerCount() - 1));
}

void InitialValueBars::showValues()
{
    setAccessibleName(tr("Initial values"));
    const double mean = std::accumulate(m_values.begin(), m_values.end(), 0.0) / std::max(1, workerCount());
    const double right = workerCount() - 0.5;
    report::LineFigure chart{.title = literalText(tr("Initial values (drag a bar to change it)")),
                             .x = {.minimum = -0.5, .maximum = right},
                             .y = {.minimum = m_range.low(), .maximum = m_range.high()},
                             .lines = {{literalText(tr("Mean %1").arg(numberText(mean, 4))),
                                        report::colorRoleOf(m_scenario.protocol.id),
                                        {{-0.5, mean}, {right, mean}}}}};
    for (int worker = 0; worker < workerCount(); ++worker) {
        const double value = m_values[std::size_t(worker)];
        chart.x.ticks.push_back({double(worker), {"%1", {m_scenario.workerName(worker)}}});
        // The map shows all values; here the line of the mean would run through them.
        const bool isDragged = m_dragging && worker == currentItem();
        chart.marks.push_back({.x = double(worker),
                               .y = value,
                               .shape = report::Mark::Shape::column,
                               .heat = m_colors.fraction(value),
                               .label = isDragged ? literalText(numberText(value)) : gossip::LocalizedText(),
                               .item = worker});
    }
    setFigure(std::move(chart));
}

QPointF InitialValueBars::barTop(int worker) const
{
    return positionOfValue(worker, m_values[std::size_t(worker)]);
}

int InitialValueBars::workerAt(double x) const
{
    return std::clamp(int(std::lround(figureLayout().x.value(x / pixelsPerPoint()))), 0, workerCount() - 1);
}

void InitialValueBars::dragTo(double y)
{
    const double step = m_colors.step();
    m_values[std::size_t(currentItem())] = step * std::round(figureLayout().y.value(y / pixelsPerPoint()) / step);
    showValues();
}

void InitialValueBars::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && figureLayout().plot.contains(event->position() / pixelsPerPoint())) {
        m_dragging = true;
        setCurrentItem(workerAt(event->position().x()));
        dragTo(event->position().y());
    }
}

void InitialValueBars::mouseMoveEvent(QMouseEvent* event)
{
    if (m_dragging) {
        dragTo(event->position().y());
    }
}

void InitialValueBars::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && std::exchange(m_dragging, false)) {
        Q_EMIT valueDragged(currentItem(), m_values[std::size_t(currentItem())]);
    }
}

void InitialValueBars::wheelEvent(QWheelEvent* event)
{
    if (event->angleDelta().y() != 0 && !m_dragging) {
        setCurrentItem(workerAt(event->position().x()));
        Q_EMIT valueStepped(currentItem(), event->angleDelta().y() > 0 ? 1 : -1);
    }
}

void InitialValueBars::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        setCurrentItem(std::clamp(currentItem() + (key == Qt::Key_Right ? 1 : -1), 0, workerCount() - 1));
    } else if (key == Qt::Key_Up || key == Qt::Key_Down) {
        Q_EMIT valueStepped(currentItem(), key == Qt::Key_Up ? 1 : -1);
    } else {
        QWidget::keyPressEvent(event);
    }
}

}  // namespace gossip::ui

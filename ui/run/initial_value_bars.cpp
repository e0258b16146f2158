// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/initial_value_bars.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <gossip/data/start_values.h>

#include <QFontMetricsF>
#include <QKeyEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr double kBarsLeftMargin = 52.0;  // Margins around the plot in px, as in the charts.
constexpr double kBarsTopMargin = 46.0;
constexpr double kBarsBottomMargin = 24.0;
constexpr double kMaxBarWidth = 44.0;          // px
constexpr double kBarWidthFraction = 0.7;      // Fraction of the slot width.
constexpr double kMinLabeledSlotWidth = 30.0;  // In px. Narrower bars get no name and value.
constexpr int kBarTextPx = 12;
constexpr double kDefaultAxisMax = 100.0;  // Used while all values are 0.

}  // namespace

InitialValueBars::InitialValueBars(QWidget* parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(240, 120);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setAccessibleName(tr("Numbers at the start"));
    m_frame.range = &m_range;
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &InitialValueBars::layOut);
    onLanguageChange(this, [this] {
        setAccessibleName(tr("Numbers at the start"));
        layOut();
    });
}

void InitialValueBars::setScenario(const gossip::Scenario& scenario)
{
    m_scenario = scenario;
    m_values = gossip::startValues(scenario);
    m_colors = {};
    m_dragging = false;
    if (m_values.empty()) {
        return;
    }
    std::for_each(m_values.begin(), m_values.end(), [this](double value) { m_colors.include(value); });
    const auto [low, high] = std::minmax_element(m_values.begin(), m_values.end());
    m_range.fitTo(*low, *low == 0.0 && *high == 0.0 ? kDefaultAxisMax : *high);
    layOut();
    selectBar(std::min(m_selected, workerCount() - 1));
}

void InitialValueBars::setScale(double text)
{
    m_scale = text;
    layOut();
}

void InitialValueBars::layOut()
{
    const double scale = m_scale * textScale();
    m_frame.scale = scale;
    m_frame.viewRect = QRectF(rect());
    m_frame.plot = m_frame.viewRect.adjusted(kBarsLeftMargin * scale, kBarsTopMargin * scale,
                                             -ChartDecor::labelWidth(meanText(), scale), -kBarsBottomMargin * scale);
    update();
}

double InitialValueBars::mean() const
{
    return std::accumulate(m_values.begin(), m_values.end(), 0.0) / std::max(1, workerCount());
}

QString InitialValueBars::meanText() const
{
    return tr("Mean %1").arg(numberText(mean(), 4));
}

QPointF InitialValueBars::barTop(int worker) const
{
    return {m_frame.plot.left() + (worker + 0.5) * slotWidth(), m_frame.y(m_values[std::size_t(worker)])};
}

int InitialValueBars::workerAt(double x) const
{
    return std::clamp(int((x - m_frame.plot.left()) / slotWidth()), 0, workerCount() - 1);
}

void InitialValueBars::selectBar(int worker)
{
    m_selected = worker;
    setAccessibleDescription(
        tr("%1: %2").arg(workerText(m_scenario, worker), numberText(m_values[std::size_t(worker)], 4)));
    update();
}

void InitialValueBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    ChartDecor decor(painter, m_frame);
    decor.drawBackground();
    decor.drawGrid(m_range.ticks(ChartDecor::kMaxGridLines), [](double tick) { return numberText(tick, 6); });
    for (int worker = 0; worker < workerCount(); ++worker) {
        paintBar(painter, worker);
    }
    const QPen pen(theme().protocolColor(m_scenario.protocol.id), 3.0 * m_frame.scale);
    decor.drawReferenceLine(mean(), pen);
    decor.drawEndLabels({{meanText(), pen, {m_frame.plot.right(), m_frame.y(mean())}}});
    decor.drawTitle(tr("Numbers at the start"), tr("drag a bar, or turn the wheel on it"));
}

void InitialValueBars::paintBar(QPainter& painter, int worker) const
{
    const double value = m_values[std::size_t(worker)];
    const QPointF top = barTop(worker);
    const double width = std::min(kMaxBarWidth * m_frame.scale, kBarWidthFraction * slotWidth());
    const QRectF bar = QRectF(QPointF(top.x() - width / 2, top.y()), QPointF(top.x() + width / 2, m_frame.y(0.0)));
    const bool isSelected = worker == m_selected && hasFocus();
    painter.setBrush(heatColor(m_colors.fraction(value)));
    painter.setPen(QPen(isSelected ? theme().ink : theme().border, isSelected ? 2.0 : 1.0));
    painter.drawRect(bar.normalized());
    if (slotWidth() < kMinLabeledSlotWidth * m_frame.scale) {
        return;
    }
    painter.setFont(unscaledFont(int(std::lround(kBarTextPx * m_frame.scale))));
    painter.setPen(theme().ink);
    const QFontMetricsF metrics(painter.font());
    const auto write = [&](const QString& text, double y) {
        painter.drawText(QRectF(top.x() - slotWidth() / 2, y, slotWidth(), metrics.height()), Qt::AlignCenter,
                         metrics.elidedText(text, Qt::ElideMiddle, slotWidth()));
    };
    write(numberText(value), value < 0.0 ? top.y() + 1 : top.y() - metrics.height() - 1);
    write(QString::fromStdString(m_scenario.workerName(worker)), m_frame.plot.bottom() + 3);
}

void InitialValueBars::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    layOut();
}

void InitialValueBars::dragTo(double y)
{
    const QRectF& plot = m_frame.plot;
    const double share = std::clamp((plot.bottom() - y) / plot.height(), 0.0, 1.0);
    const double step = m_colors.step();
    const double value = m_range.low() + share * (m_range.high() - m_range.low());
    m_values[std::size_t(m_selected)] = step * std::round(value / step);
    selectBar(m_selected);
}

void InitialValueBars::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && m_frame.plot.contains(event->position())) {
        m_dragging = true;
        selectBar(workerAt(event->position().x()));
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
        Q_EMIT valueDragged(m_selected, m_values[std::size_t(m_selected)]);
    }
}

void InitialValueBars::wheelEvent(QWheelEvent* event)
{
    if (event->angleDelta().y() != 0 && !m_dragging) {
        selectBar(workerAt(event->position().x()));
        Q_EMIT valueStepped(m_selected, event->angleDelta().y() > 0 ? 1 : -1);
    }
}

void InitialValueBars::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        selectBar(std::clamp(m_selected + (key == Qt::Key_Right ? 1 : -1), 0, workerCount() - 1));
    } else if (key == Qt::Key_Up || key == Qt::Key_Down) {
        Q_EMIT valueStepped(m_selected, key == Qt::Key_Up ? 1 : -1);
    } else {
        QWidget::keyPressEvent(event);
    }
}

}  // namespace gossip::ui

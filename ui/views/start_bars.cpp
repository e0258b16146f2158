// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/start_bars.h"

#include "ui/look/theme.h"
#include "ui/models/confusion_model.h"
#include "ui/models/words.h"

#include <gossip/findings.h>

#include <QEvent>
#include <QFontMetricsF>
#include <QKeyEvent>
#include <QLocale>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr double kLeft = 52.0;  // px around the plot, as of charts
constexpr double kTop = 46.0;
constexpr double kBottom = 24.0;
constexpr double kWidest = 44.0;      // px of a bar
constexpr double kBarShare = 0.7;     // of its place
constexpr double kLeastPlace = 30.0;  // px for a bar with name and number
constexpr int kBarText = 12;          // px
constexpr double kLeastHigh = 100.0;  // of the axis while all are 0

}  // namespace

StartBars::StartBars(QWidget* parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(240, 120);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setAccessibleName(tr("Numbers at the start"));
    m_frame.range = &m_range;
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StartBars::layOut);
}

void StartBars::setScenario(const gossip::Scenario& scenario)
{
    m_scenario = scenario;
    m_values = gossip::startValues(scenario);
    m_colors = {};
    m_drags = false;
    if (m_values.empty()) {
        return;
    }
    std::for_each(m_values.begin(), m_values.end(), [this](double value) { m_colors.include(value); });
    const auto [low, high] = std::minmax_element(m_values.begin(), m_values.end());
    m_range.settleTo(*low, *low == 0.0 && *high == 0.0 ? kLeastHigh : *high);
    layOut();
    mark(std::min(m_marked, workers() - 1));
}

void StartBars::setScale(double text)
{
    m_scale = text;
    layOut();
}

void StartBars::layOut()
{
    const double scale = m_scale * textScale();
    m_frame.scale = scale;
    m_frame.all = QRectF(rect());
    m_frame.plot =
        m_frame.all.adjusted(kLeft * scale, kTop * scale, -ChartDecor::labelWidth(meanText(), scale), -kBottom * scale);
    update();
}

double StartBars::mean() const
{
    return std::accumulate(m_values.begin(), m_values.end(), 0.0) / std::max(1, workers());
}

QString StartBars::meanText() const
{
    return tr("Mean %1").arg(numberText(mean(), 4));
}

QPointF StartBars::topOf(int worker) const
{
    return {m_frame.plot.left() + (worker + 0.5) * place(), m_frame.y(m_values[std::size_t(worker)])};
}

int StartBars::workerAt(double x) const
{
    return std::clamp(int((x - m_frame.plot.left()) / place()), 0, workers() - 1);
}

void StartBars::mark(int worker)
{
    m_marked = worker;
    setAccessibleDescription(
        tr("%1: %2").arg(workerText(m_scenario, worker), numberText(m_values[std::size_t(worker)], 4)));
    update();
}

void StartBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    ChartDecor decor(painter, m_frame);
    decor.ground();
    decor.grid(m_range.ticks(ChartDecor::kMaxGridLines), [](double tick) { return QLocale().toString(tick, 'g', 6); });
    for (int worker = 0; worker < workers(); ++worker) {
        paintBar(painter, worker);
    }
    const QPen pen(theme().protocolColor(m_scenario.protocol.id), 3.0 * m_frame.scale);
    decor.referenceLine(mean(), pen);
    decor.endLabels({{meanText(), pen, {m_frame.plot.right(), m_frame.y(mean())}}});
    decor.title(tr("Numbers at the start"), tr("drag a bar, or turn the wheel on it"));
}

void StartBars::paintBar(QPainter& painter, int worker) const
{
    const double value = m_values[std::size_t(worker)];
    const QPointF top = topOf(worker);
    const double width = std::min(kWidest * m_frame.scale, kBarShare * place());
    const QRectF bar = QRectF(QPointF(top.x() - width / 2, top.y()), QPointF(top.x() + width / 2, m_frame.y(0.0)));
    const bool isMarked = worker == m_marked && hasFocus();
    painter.setBrush(heatColor(m_colors.share(value)));
    painter.setPen(QPen(isMarked ? theme().ink : theme().border, isMarked ? 2.0 : 1.0));
    painter.drawRect(bar.normalized());
    if (place() < kLeastPlace * m_frame.scale) {
        return;
    }
    painter.setFont(plainFont(int(std::lround(kBarText * m_frame.scale))));
    painter.setPen(theme().ink);
    const QFontMetricsF metrics(painter.font());
    const auto write = [&](const QString& text, double y) {
        painter.drawText(QRectF(top.x() - place() / 2, y, place(), metrics.height()), Qt::AlignCenter,
                         metrics.elidedText(text, Qt::ElideMiddle, place()));
    };
    write(numberText(value), value < 0.0 ? top.y() + 1 : top.y() - metrics.height() - 1);
    write(QString::fromStdString(m_scenario.workerName(worker)), m_frame.plot.bottom() + 3);
}

void StartBars::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    layOut();
}

void StartBars::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        setAccessibleName(tr("Numbers at the start"));
        layOut();
    }
}

void StartBars::dragTo(double y)
{
    const QRectF& plot = m_frame.plot;
    const double share = std::clamp((plot.bottom() - y) / plot.height(), 0.0, 1.0);
    const double step = m_colors.step();
    const double value = m_range.low() + share * (m_range.high() - m_range.low());
    m_values[std::size_t(m_marked)] = step * std::round(value / step);
    mark(m_marked);
}

void StartBars::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && m_frame.plot.contains(event->position())) {
        m_drags = true;
        mark(workerAt(event->position().x()));
        dragTo(event->position().y());
    }
}

void StartBars::mouseMoveEvent(QMouseEvent* event)
{
    if (m_drags) {
        dragTo(event->position().y());
    }
}

void StartBars::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && std::exchange(m_drags, false)) {
        Q_EMIT dragged(m_marked, m_values[std::size_t(m_marked)]);
    }
}

void StartBars::wheelEvent(QWheelEvent* event)
{
    if (event->angleDelta().y() != 0 && !m_drags) {
        mark(workerAt(event->position().x()));
        Q_EMIT turned(m_marked, event->angleDelta().y() > 0 ? 1 : -1);
    }
}

void StartBars::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        mark(std::clamp(m_marked + (key == Qt::Key_Right ? 1 : -1), 0, workers() - 1));
    } else if (key == Qt::Key_Up || key == Qt::Key_Down) {
        Q_EMIT turned(m_marked, key == Qt::Key_Up ? 1 : -1);
    } else {
        QWidget::keyPressEvent(event);
    }
}

}  // namespace gossip::ui

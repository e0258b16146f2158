// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/layer_bars.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QHelpEvent>
#include <QLocale>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kLayerRowHeight(18);  // px
constexpr Px kLayerNameWidth(64);
constexpr Px kLayerValueWidth(56);

}  // namespace

LayerBars::LayerBars(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    updateOnThemeChange(this);
}

void LayerBars::setLayers(const std::vector<gossip::LayerDistance>& layers)
{
    if (layers.size() != m_layers.size()) {
        updateGeometry();
    }
    m_layers = layers;
    setAccessibleDescription(text());
    update();
}

QString LayerBars::nameOf(std::size_t number) const
{
    return m_layers.size() == 1 ? tr("All values") : tr("Layer %1").arg(number + 1);
}

QString LayerBars::text() const
{
    QStringList parts;
    for (std::size_t i = 0; i < m_layers.size(); ++i) {
        parts << tr("%1: %2").arg(nameOf(i), numberText(m_layers[i].distance));
    }
    return parts.join(tr(", "));
}

QSize LayerBars::sizeHint() const
{
    return {220, int(kLayerRowHeight * double(m_layers.size()))};
}

void LayerBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setFont(uiFont(12));
    double maximum = 0.0;
    for (const auto& layer : m_layers) {
        maximum = std::max(maximum, layer.distance);
    }
    const double barWidth = width() - kLayerNameWidth - kLayerValueWidth - 6;
    for (std::size_t i = 0; i < m_layers.size(); ++i) {
        const double y = kLayerRowHeight * double(i);
        painter.setPen(theme().muted);
        painter.drawText(QRectF(0, y, kLayerNameWidth - 6, kLayerRowHeight), int(Qt::AlignRight | Qt::AlignVCenter),
                         nameOf(i));
        painter.fillRect(QRectF(kLayerNameWidth, y + 3, barWidth, kLayerRowHeight - 6), theme().background);
        painter.fillRect(QRectF(kLayerNameWidth, y + 3, maximum > 0.0 ? barWidth * m_layers[i].distance / maximum : 0.0,
                                kLayerRowHeight - 6),
                         theme().gauge);
        painter.fillRect(QRectF(kLayerNameWidth, y + 3, 1, kLayerRowHeight - 6), theme().border);
        painter.setPen(theme().ink);
        painter.drawText(QRectF(width() - kLayerValueWidth, y, kLayerValueWidth, kLayerRowHeight),
                         int(Qt::AlignRight | Qt::AlignVCenter), numberText(m_layers[i].distance));
    }
}

bool LayerBars::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto row = std::size_t(std::max(0.0, help->pos().y() / kLayerRowHeight));
    QToolTip::showText(help->globalPos(),
                       row < m_layers.size() ? tr("%1: %2, %3 parameters")
                                                   .arg(nameOf(row), numberText(m_layers[row].distance),
                                                        QLocale().toString(qulonglong(m_layers[row].parameters)))
                                             : QString(),
                       this);
    return true;
}

}  // namespace gossip::ui

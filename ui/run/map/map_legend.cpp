// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/map_legend.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/run/map/message_layer.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

using gossip::WorkerState;

constexpr double kLegendMargin = 14.0;  // px
constexpr double kLegendRowHeight = 38.0;
constexpr double kLegendTitleHeight = 28.0;
constexpr double kLegendTextLeft = 2.0 * kLegendSymbolRadius + 16.0;
constexpr double kNodeRadius = 12.0;
constexpr double kMessageRadius = 5.0;
constexpr double kExampleAccuracy = 0.6;

/// Provides the translation context for the free functions in this file.
struct MapLegendTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::MapLegendTr)
};

MapLegendEntry makeWorkerEntry(const QString& text, const std::function<void(WorkerAppearance&)>& change)
{
    WorkerAppearance appearance;
    appearance.started = true;
    appearance.showsName = appearance.detailed = false;
    appearance.accuracy = kExampleAccuracy;
    appearance.radius = kNodeRadius;
    change(appearance);
    return {[appearance](QPainter& painter) {
                WorkerItem item(0);
                item.setAppearance(appearance);
                item.paint(&painter, nullptr, nullptr);
            },
            text};
}

}  // namespace

std::vector<MapLegendEntry> workerLegendEntries()
{
    std::vector<MapLegendEntry> entries;
    const auto state = [&entries](WorkerState is) {
        entries.push_back(
            makeWorkerEntry(workerStateText(is), [is](WorkerAppearance& appearance) { appearance.state = is; }));
    };
    entries.push_back(
        makeWorkerEntry(MapLegendTr::tr("running; the fill shows its accuracy"), [](WorkerAppearance&) {}));
    entries.push_back(makeWorkerEntry(MapLegendTr::tr("averaging: its value; stronger color means larger"),
                                      [](WorkerAppearance& appearance) { appearance.value = 60.0; }));
    state(WorkerState::slow);
    state(WorkerState::waiting);
    entries.push_back(makeWorkerEntry(MapLegendTr::tr("disconnected"),
                                      [](WorkerAppearance& appearance) { appearance.cutOff = true; }));
    state(WorkerState::crashed);
    state(WorkerState::diverged);
    state(WorkerState::rejoining);
    entries.push_back(makeWorkerEntry(MapLegendTr::tr("not started"),
                                      [](WorkerAppearance& appearance) { appearance.started = false; }));
    entries.push_back(makeWorkerEntry(MapLegendTr::tr("sending corrupt data"),
                                      [](WorkerAppearance& appearance) { appearance.corrupt = true; }));
    entries.push_back(
        makeWorkerEntry(MapLegendTr::tr("selected"), [](WorkerAppearance& appearance) { appearance.current = true; }));
    entries.push_back(
        makeWorkerEntry(MapLegendTr::tr("server and its message queue"), [](WorkerAppearance& appearance) {
            appearance.server = true;
            appearance.queueLength = 3;
        }));
    return entries;
}

std::vector<MapLegendEntry> messageLegendEntries(const QColor& color)
{
    const auto entry = [&color](MessageMarker is, const QString& text) {
        return MapLegendEntry{
            [is, color](QPainter& painter) { paintMessageMarker(painter, is, QPointF(), kMessageRadius, color); },
            text};
    };
    return {entry(MessageMarker::model, MapLegendTr::tr("model in transit")),
            entry(MessageMarker::late, MapLegendTr::tr("delayed or retransmitted")),
            entry(MessageMarker::stale, MapLegendTr::tr("stale model")),
            entry(MessageMarker::request, MapLegendTr::tr("request")),
            entry(MessageMarker::reply, MapLegendTr::tr("reply")),
            {[](QPainter& painter) { paintLostMarker(painter, QPointF()); }, MapLegendTr::tr("lost")},
            {[](QPainter& painter) { paintRejectedMarker(painter, QPointF()); },
             MapLegendTr::tr("rejected by the receiver")}};
}

MapLegend::MapLegend(const QColor& messageColor, QWidget* parent)
    : QFrame(parent, Qt::Popup),
      m_columns{{tr("Workers"), workerLegendEntries()}, {tr("Messages"), messageLegendEntries(messageColor)}}
{
    setObjectName(QStringLiteral("signLegend"));
    setAttribute(Qt::WA_DeleteOnClose);
    QStringList all;
    for (const Column& column : m_columns) {
        for (const MapLegendEntry& entry : column.entries) {
            all << entry.text;
        }
    }
    setAccessibleName(tr("Legend"));
    setAccessibleDescription(all.join(QStringLiteral("; ")));
    resize(sizeHint());
}

double MapLegend::widthOf(const Column& column) const
{
    const QFontMetricsF metrics(unscaledFont(13));
    double widest = QFontMetricsF(unscaledFont(13, true)).horizontalAdvance(column.title);
    for (const MapLegendEntry& entry : column.entries) {
        widest = std::max(widest, kLegendTextLeft + metrics.horizontalAdvance(entry.text));
    }
    return widest;
}

QSize MapLegend::sizeHint() const
{
    double width = kLegendMargin;
    std::size_t rows = 0;
    for (const Column& column : m_columns) {
        width += widthOf(column) + kLegendMargin;
        rows = std::max(rows, column.entries.size());
    }
    return (QSizeF(width + kLegendMargin, 2.0 * kLegendMargin + kLegendTitleHeight + double(rows) * kLegendRowHeight) *
            textScale())
        .toSize();
}

void MapLegend::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), theme().panel);
    painter.setPen(theme().border);
    painter.drawRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
    painter.scale(textScale(), textScale());
    double left = kLegendMargin;
    for (const Column& column : m_columns) {
        const double width = widthOf(column);
        painter.setFont(unscaledFont(13, true));
        painter.setPen(theme().ink);
        painter.drawText(QRectF(left, kLegendMargin, width, kLegendTitleHeight), Qt::AlignLeft | Qt::AlignTop,
                         column.title);
        double middle = kLegendMargin + kLegendTitleHeight + kLegendRowHeight / 2.0;
        for (const MapLegendEntry& entry : column.entries) {
            painter.save();
            painter.translate(left + kLegendSymbolRadius, middle);
            entry.paint(painter);
            painter.restore();
            painter.setFont(unscaledFont(13));
            painter.setPen(theme().ink);
            painter.drawText(QRectF(left + kLegendTextLeft, middle - kLegendRowHeight / 2.0,
                                    width - kLegendTextLeft + 1.0, kLegendRowHeight),
                             Qt::AlignLeft | Qt::AlignVCenter, entry.text);
            middle += kLegendRowHeight;
        }
        left += width + 2.0 * kLegendMargin;
    }
}

void MapLegend::mousePressEvent(QMouseEvent*)
{
    close();
}

}  // namespace gossip::ui

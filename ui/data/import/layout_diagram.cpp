// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/layout_diagram.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <vector>

namespace gossip::ui {

namespace {

// The diagram is drawn at these sizes, in pixels, and scaled as a whole.
constexpr int kDiagramPanelWidth = 270;
constexpr int kDiagramPanelHeight = 236;
constexpr int kDiagramGap = 20;
constexpr int kDiagramWidth = 3 * kDiagramPanelWidth + 2 * kDiagramGap;
constexpr int kDiagramPadding = 18;
constexpr int kDiagramContentWidth = kDiagramPanelWidth - 2 * kDiagramPadding;
constexpr int kDiagramLine = 28;
constexpr int kDiagramIndent = 22;

struct DiagramEntry {
    int depth;
    QString name;
    QString role;  ///< Empty for files.
};

/// Returns the rectangle of a line of a panel. Line 0 holds the title.
QRect diagramLine(int line)
{
    return {kDiagramPadding, kDiagramPadding + line * kDiagramLine, kDiagramContentWidth, kDiagramLine};
}

void drawDiagramPanel(QPainter& painter, const QString& title)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().background);
    painter.drawRoundedRect(0, 0, kDiagramPanelWidth, kDiagramPanelHeight, 8, 8);
    painter.setPen(theme().ink);
    painter.setFont(unscaledFont(14, true));
    painter.drawText(diagramLine(0), Qt::AlignTop, title);
    painter.setFont(unscaledFont());
}

void drawDiagramTree(QPainter& painter, const std::vector<DiagramEntry>& entries)
{
    int line = 0;
    for (const DiagramEntry& entry : entries) {
        ++line;
        const QRect place = diagramLine(line).adjusted(entry.depth * kDiagramIndent, 0, 0, 0);
        const QRectF icon(place.left(), place.center().y() - 5, 17, 12);
        const bool isFolder = !entry.role.isEmpty();
        painter.setPen(Qt::NoPen);
        painter.setBrush(isFolder ? theme().slow : theme().border);
        painter.drawRoundedRect(icon, 2, 2);
        if (isFolder) {
            painter.drawRoundedRect(QRectF(icon.left(), icon.top() - 2.5, 8, 6), 1.5, 1.5);  // The folder's tab.
        }
        painter.setPen(theme().ink);
        painter.drawText(place.adjusted(24, 0, 0, 0), Qt::AlignVCenter, entry.name);
        painter.setPen(theme().muted);
        painter.drawText(place, Qt::AlignRight | Qt::AlignVCenter, entry.role);
    }
}

}  // namespace

LayoutDiagram::LayoutDiagram(QWidget* parent) : QWidget(parent)
{
    setAccessibleName(tr("Expected layouts"));
    setAccessibleDescription(
        tr("Images lie in one folder per class, optionally inside one folder per site. A table has "
           "a header row and one row per sample."));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    updateOnThemeChange(this);
}

QSize LayoutDiagram::sizeHint() const
{
    return {Px(kDiagramWidth).rounded(), Px(kDiagramPanelHeight).rounded()};
}

void LayoutDiagram::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double scale = std::min(textScale(), double(width()) / kDiagramWidth);
    painter.translate((width() - scale * kDiagramWidth) / 2.0, 0.0);
    painter.scale(scale, scale);
    const QString files = QStringLiteral("001.png, 002.png, …");

    drawDiagramPanel(painter, tr("Images from several sites"));
    drawDiagramTree(painter, {{0, tr("Osaka"), tr("site")},
                              {1, tr("good"), tr("class")},
                              {2, files, {}},
                              {1, tr("scratch"), tr("class")},
                              {0, tr("Nagoya"), tr("site")},
                              {1, tr("good"), tr("class")}});
    painter.translate(kDiagramPanelWidth + kDiagramGap, 0);
    drawDiagramPanel(painter, tr("Images from one place"));
    drawDiagramTree(painter,
                    {{0, tr("good"), tr("class")}, {1, files, {}}, {0, tr("scratch"), tr("class")}, {1, files, {}}});
    painter.translate(kDiagramPanelWidth + kDiagramGap, 0);
    drawDiagramPanel(painter, tr("A table (CSV or Excel)"));
    drawTable(painter);
}

void LayoutDiagram::drawTable(QPainter& painter)
{
    const QList<QStringList> rows = {{tr("site"), tr("width"), tr("class")},
                                     {tr("Osaka"), QStringLiteral("12.1"), tr("good")},
                                     {tr("Osaka"), QStringLiteral("12.9"), tr("scratch")},
                                     {tr("Nagoya"), QStringLiteral("12.0"), tr("good")}};
    painter.setBrush(theme().panel);
    int line = 0;
    for (const QStringList& texts : rows) {
        ++line;
        QRect cell = diagramLine(line);
        cell.setWidth(kDiagramContentWidth / int(texts.size()));
        painter.setFont(unscaledFont(13, line == 1));
        for (const QString& text : texts) {
            painter.setPen(theme().grid);
            painter.drawRect(cell);
            painter.setPen(theme().ink);
            painter.drawText(cell, Qt::AlignCenter, text);
            cell.translate(cell.width(), 0);
        }
    }
}

}  // namespace gossip::ui

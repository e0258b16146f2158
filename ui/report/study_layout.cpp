// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/study_layout.h"

#include "ui/report/figures.h"
#include "ui/report/study_painting.h"

#include <QLineF>
#include <QPainter>

#include <array>

namespace gossip::ui {

namespace {

constexpr double kPanelTextSize = 9.0;
constexpr double kPanelHeight = 104.0;
constexpr double kFactHeight = 29.0;
constexpr double kBetweenPanels = 22.0;
constexpr std::size_t kExamplesPerRow = 3;
constexpr double kExampleGap = 10.0;

/// A titled part of the page. Its content is painted in points, in the rectangle below the title.
struct StudyPanel {
    QString title;
    QString caption;
    std::function<void(QPainter&, const QRectF&)> paint;
};

void paintStudyFacts(QPainter& painter, const QRectF& rect, const StudyPage& page, const ReportLanguage& language)
{
    // A panel's painter works in points, but a Canvas needs its own finer units. drawStudyPanel() restores the scale.
    painter.scale(1.0 / kUnitsPerPoint, 1.0 / kUnitsPerPoint);
    Canvas canvas(painter);
    QPointF at = rect.topLeft() + QPointF(0.0, 14.0);
    for (const StudyPage::Fact& fact : page.facts) {
        canvas.drawText(at, language.text(fact.value),
                        {.size = 13.0, .color = QStringLiteral("primary"), .isBold = true});
        canvas.drawText(at + QPointF(0.0, 11.0), language.text(fact.meaning), {.color = QStringLiteral("muted")});
        at.ry() += kFactHeight;
    }
}

void drawStudyPanel(const StudyPanel& panel, const QRectF& rect, Canvas& canvas)
{
    canvas.drawText(rect.topLeft() + QPointF(0.0, 10.0), panel.title, {.size = 10.5, .isBold = true});
    canvas.drawText(rect.topLeft() + QPointF(0.0, 24.0), panel.caption, {.color = QStringLiteral("muted")});
    const double headingHeight = panel.caption.isEmpty() ? 18.0 : 30.0;
    canvas.painter().save();
    canvas.painter().scale(kUnitsPerPoint, kUnitsPerPoint);
    panel.paint(canvas.painter(), rect.adjusted(0.0, headingHeight, 0.0, 0.0));
    canvas.painter().restore();
}

/// Draws an arrow along the middle part of \p line, a little to its side, so that the opposite arrow has room.
void drawModelArrow(const QLineF& line, Canvas& canvas)
{
    const QPointF along = (line.p2() - line.p1()) / line.length();
    const QPointF across(-4.0 * along.y(), 4.0 * along.x());
    const QPointF tip = line.pointAt(0.7) + 1.5 * across;
    const QPointF neck = tip - 9.0 * along;
    canvas.drawPolyline({line.pointAt(0.3) + 1.5 * across, neck}, {QStringLiteral("primary"), 1.6});
    canvas.fillPolygon({tip, neck + across, neck - across}, QStringLiteral("primary"));
}

/// Writes one centered line of the drawing of the sites.
void drawSiteLabel(const QPointF& at, const QString& text, const char* color, bool isBold, Canvas& canvas)
{
    const TextStyle style{.size = 10.0, .color = QLatin1String(color), .isBold = isBold, .alignment = Qt::AlignHCenter};
    canvas.drawText(at, elideToWidth(text, style.size, 110.0), style);
}

/// Draws a screen on a stand.
void drawSiteMonitor(const QPointF& center, Canvas& canvas)
{
    const QRectF screen(center - QPointF(60.0, 26.0), QSizeF(120.0, 52.0));
    canvas.fillRect(screen, QStringLiteral("muted"));
    canvas.fillRect(screen.adjusted(2.0, 2.0, -2.0, -2.0), QStringLiteral("background"));
    canvas.fillRect({center + QPointF(-5.0, 25.0), QSizeF(10.0, 8.0)}, QStringLiteral("muted"));
    canvas.fillRect({center + QPointF(-20.0, 32.0), QSizeF(40.0, 3.0)}, QStringLiteral("muted"));
}

/// Draws the three sites as a triangle, with arrows in both directions along its sides.
void drawGossipingSites(const report::GossipDrawing& drawing, const ReportLanguage& language, const QPointF& center,
                        Canvas& canvas)
{
    const std::array sites{center + QPointF(0.0, -70.0), center + QPointF(-112.0, 60.0), center + QPointF(112.0, 60.0)};
    for (std::size_t i = 0; i < sites.size(); ++i) {
        const QPointF& site = sites[i];
        const QPointF& next = sites[(i + 1) % sites.size()];
        drawSiteMonitor(site, canvas);
        drawSiteLabel(site - QPointF(0.0, 4.0), language.text(drawing.sites[i]), "ink", true, canvas);
        drawSiteLabel(site + QPointF(0.0, 13.0), language.text(drawing.siteCaption), "muted", false, canvas);
        drawModelArrow({site, next}, canvas);
        drawModelArrow({next, site}, canvas);
    }
    drawSiteLabel(center + QPointF(0.0, 24.0), language.text(drawing.linkCaption), "primary", true, canvas);
}

/// An example image as it appears in the report.
struct PrintedExample {
    QImage image;
    bool isStrip = false;  ///< True if the image is so long that it takes the whole width.
    double columnWidth = 0.0;
    QSizeF size;
    QString caption;
    QString fileName;
};

/// Scales \p example for a page of the given \p width. An upright strip is laid on its side.
PrintedExample printedExampleOf(const StudyImage& example, double width)
{
    constexpr int kStripAspectRatio = 3;
    constexpr double kStripHeight = 70.0;
    QImage image = planarImage(example.pixels, example.shape);
    if (image.height() > kStripAspectRatio * image.width()) {
        image = image.transformed(QTransform().rotate(-90.0));
    }
    const bool isStrip = image.width() > kStripAspectRatio * image.height();
    const double side = (width - double(kExamplesPerRow - 1) * kExampleGap) / double(kExamplesPerRow);
    const QSizeF room = isStrip ? QSizeF(width, kStripHeight) : QSizeF(side, side);
    return {.image = image,
            .isStrip = isStrip,
            .columnWidth = room.width(),
            .size = QSizeF(image.size()).scaled(room, Qt::KeepAspectRatio),
            .caption = QString::fromStdString(example.caption),
            .fileName = QString::fromStdString(example.fileName)};
}

/// Draws \p example and its two lines of text into a column of the row \p rect.
void drawPrintedExample(const PrintedExample& example, std::size_t column, const QRectF& rect, Canvas& canvas)
{
    const QRectF place(rect.topLeft() + QPointF(double(column) * (example.columnWidth + kExampleGap), 0.0),
                       example.size);
    canvas.painter().drawImage(QRectF(kUnitsPerPoint * place.topLeft(), kUnitsPerPoint * example.size), example.image);
    canvas.drawText(place.bottomLeft() + QPointF(0.0, 11.0), elideToWidth(example.caption, 8.5, example.columnWidth),
                    {.size = 8.5});
    canvas.drawText(place.bottomLeft() + QPointF(0.0, 21.0), elideToWidth(example.fileName, 7.5, example.columnWidth),
                    {.size = 7.5, .color = QStringLiteral("muted")});
}

LayoutItem layoutExampleTitle(const QString& title)
{
    const auto draw = [title](const QRectF& rect, Canvas& canvas) {
        canvas.drawText(rect.bottomLeft(), title, {.size = 10.5, .isBold = true});
    };
    return {.height = 18.0, .gap = kExampleGap, .keepWithNext = true, .draw = draw};
}

}  // namespace

std::vector<LayoutItem> layoutStudyPanels(const StudyPage& page, double width, const ReportLanguage& language)
{
    std::vector<StudyPanel> panels;
    for (const StudyPage::Chart& chart : page.charts) {
        const auto paint = [&chart, &page, &language](QPainter& painter, const QRectF& rect) {
            paintStudyChart(painter, rect, chart, page.mainArm, {language.textFunction(), kPanelTextSize});
        };
        panels.push_back({language.text(chart.title), language.text(chart.caption), paint});
    }
    const auto paintFacts = [&page, &language](QPainter& painter, const QRectF& rect) {
        paintStudyFacts(painter, rect, page, language);
    };
    panels.push_back({.title = language.text(page.factsTitle), .caption = {}, .paint = paintFacts});
    const QSizeF size((width - kBetweenPanels) / 2.0, kPanelHeight);
    std::vector<LayoutItem> items;
    for (std::size_t first = 0; first < panels.size(); first += 2) {
        const auto draw = [panels, first, size](const QRectF& rect, Canvas& canvas) {
            drawStudyPanel(panels[first], {rect.topLeft(), size}, canvas);
            if (first + 1 < panels.size()) {
                drawStudyPanel(panels[first + 1], {rect.topRight() - QPointF(size.width(), 0.0), size}, canvas);
            }
        };
        items.push_back({.height = kPanelHeight, .gap = 20.0, .draw = draw});
    }
    items.back().height = std::max(kPanelHeight, 18.0 + kFactHeight * double(page.facts.size()));
    return items;
}

std::vector<LayoutItem> layoutStudyImages(const StudyPage& page, const StudyImages& images, double width,
                                          const ReportLanguage& language)
{
    std::vector<LayoutItem> items;
    std::size_t column = 0;
    for (std::size_t i = 0; i < images.size(); ++i) {
        const bool beginsGroup = i == 0 || images[i].outcome != images[i - 1].outcome;
        if (beginsGroup) {
            items.push_back(layoutExampleTitle(language.text(page.imageTitles[std::size_t(images[i].outcome)])));
        }
        const PrintedExample example = printedExampleOf(images[i], width);
        const bool beginsRow = beginsGroup || example.isStrip || column == kExamplesPerRow;
        if (beginsRow) {
            items.push_back(
                {.height = example.size.height() + 24.0, .gap = 7.0, .draw = [](const QRectF&, Canvas&) {}});
            column = 0;
        }
        // A row is one item, so each image extends the function that draws the images to its left.
        LayoutItem& row = items.back();
        row.draw = [example, column, drawEarlier = row.draw](const QRectF& rect, Canvas& canvas) {
            drawEarlier(rect, canvas);
            drawPrintedExample(example, column, rect, canvas);
        };
        ++column;
    }
    return items;
}

LayoutItem layoutGossipDrawing(const report::GossipDrawing& drawing, const ReportLanguage& language)
{
    const auto draw = [&drawing, &language](const QRectF& rect, Canvas& canvas) {
        drawGossipingSites(drawing, language, rect.center(), canvas);
    };
    return {.height = 194.0, .gap = 14.0, .draw = draw};
}

}  // namespace gossip::ui

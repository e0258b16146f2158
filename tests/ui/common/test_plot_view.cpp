// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/engine_text.h"
#include "ui/common/plot/plot_view.h"
#include "ui/common/theme/theme.h"

#include <QApplication>
#include <QMouseEvent>
#include <QTest>

#include <cmath>
#include <memory>

namespace test_plot_view {

using namespace gossip;
using namespace gossip::ui;

namespace {

/// Returns lines that all end at the same point.
report::LineFigure chartOf(int lines)
{
    report::LineFigure chart{{}, {literalText("Time [s]")}, {literalText("Accuracy"), true}, {}};
    for (int i = 0; i < lines; ++i) {
        chart.lines.push_back({literalText(QStringLiteral("Line %1").arg(i)),
                               report::ColorRole::gossip,
                               {{0.0, 0.0}, {5.0, 0.04 * i, ConfidenceInterval{0.0, 0.9}}, {10.0, 0.8}}});
    }
    return chart;
}

/// Returns a line through \p count markers, whose items count from 10.
report::LineFigure markedChartOf(int count)
{
    report::LineFigure chart{
        {}, {.title = literalText("Traffic"), .scale = report::Axis::Scale::logarithmic}, {literalText("Time")}, {}};
    chart.lines.push_back({literalText("GoSGD"), report::ColorRole::gossip, {}});
    for (int i = 0; i < count; ++i) {
        chart.lines[0].points.push_back({1.0 + i, 10.0});
        chart.markers.push_back({.point = {1.0 + i, 10.0, ConfidenceInterval{8.0, 12.0}},
                                 .colorRole = report::ColorRole::gossip,
                                 .label = literalText(QStringLiteral("Setting %1").arg(i)),
                                 .item = 10 + i});
    }
    return chart;
}

int pixelsOf(QWidget& widget, const QColor& color)
{
    const QImage image = widget.grab().toImage();
    int count = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            count += image.pixelColor(x, y) == color ? 1 : 0;
        }
    }
    return count;
}

}  // namespace

/// Tests the widget that shows figures, and through it the drawing that exports and reports share.
class TestPlotView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_store = std::make_unique<ThemeStore>(); }
    void everyLineHasALabelOfItsOwn();
    void pointingAtALineHighlightsAndNamesIt();
    void aLineInTheBackgroundDoesNotFlattenTheOthers();
    void aLogarithmicAxisStaysFinite();
    void axisValuesAreWrittenPlainly();
    void markersAreDrawnInsideTheAxes();
    void markersAreLabeledWhereThereIsRoom();
    void aMarkerIsSelectedWithTheMouseOrTheKeys();

private:
    std::unique_ptr<ThemeStore> m_store;
};

void TestPlotView::everyLineHasALabelOfItsOwn()
{
    for (const int lines : {1, 8, 9, 22}) {
        PlotView view;
        view.setFigure(chartOf(lines));
        view.resize(900, view.minimumSizeHint().height());
        const std::vector<FigureLayout::Area>& labels = view.figureLayout().labels;
        QCOMPARE(int(labels.size()), lines);
        const QRectF bounds(QPointF(-1.0, -2.0), QSizeF(view.size()) / view.pixelsPerPoint() + QSizeF(2.0, 3.0));
        for (std::size_t i = 0; i < labels.size(); ++i) {
            QVERIFY(bounds.contains(labels[i].rect));
            for (std::size_t j = 0; j < i; ++j) {
                QVERIFY(!labels[i].rect.adjusted(0.0, 0.1, 0.0, -0.1).intersects(labels[j].rect));
            }
        }
        // Beyond eight lines, the labels stand above small panels instead of in one column.
        QCOMPARE(labels.front().rect.left() == labels[lines > 1 ? 1 : 0].rect.left(), lines <= 8);
    }
}

void TestPlotView::pointingAtALineHighlightsAndNamesIt()
{
    PlotView view;
    view.resize(900, 400);
    view.setFigure(chartOf(6));
    const int before = pixelsOf(view, reportColor("gossip", theme().dark));
    const FigureLayout& layout = view.figureLayout();
    const QPointF at = QPointF(layout.x.position(5.0), layout.y.position(0.2)) * view.pixelsPerPoint();
    QMouseEvent move(QEvent::MouseMove, at, at, Qt::NoButton, Qt::NoButton, Qt::NoModifier);
    QApplication::sendEvent(&view, &move);
    QVERIFY(pixelsOf(view, reportColor("gossip", theme().dark)) < before / 2);
    QCOMPARE(view.toolTipAt(at),
             QStringLiteral("Line 5\nAccuracy: 20 %\n95 % confidence interval: 0 % to 90 %\nTime [s]: 5"));
}

void TestPlotView::aLineInTheBackgroundDoesNotFlattenTheOthers()
{
    report::LineFigure figure;
    figure.lines = {{.name = {}, .points = {{0.0, 0.03}, {1.0, 2.0}}},
                    {.name = {}, .points = {{1.0, 1e30}}, .isBackground = true}};
    Axes axes;
    axes.fit(figure);
    QCOMPARE(axes.y.high, 6.0);
    figure.y.scale = report::Axis::Scale::logarithmic;
    axes.fit(figure);
    QCOMPARE(axes.y.low, 0.01);
    QCOMPARE(axes.y.high, 1000.0);
    QCOMPARE(axes.y.share(1.0), 0.4);
}

void TestPlotView::aLogarithmicAxisStaysFinite()
{
    for (const double value : {5e-324, 1.7e308}) {
        Axes axes;
        axes.fit({{}, {}, {.scale = report::Axis::Scale::logarithmic}, {{.name = {}, .points = {{1.0, value}}}}});
        QVERIFY(std::isnormal(axes.y.low));
        QVERIFY(std::isnormal(axes.y.high));
    }
}

void TestPlotView::axisValuesAreWrittenPlainly()
{
    const TextOf japanese = [](const LocalizedText& text) {
        return withJapanesePercentSigns(QString::fromStdString(text.str()));
    };
    QCOMPARE(axisValueText({.isPercent = true}, 0.552, 3, japanese), QStringLiteral("55.2%"));
    QCOMPARE(axisValueText({}, 1234.4, 3, japanese), QStringLiteral("1234"));
    QCOMPARE(axisValueText({}, 2e6, 6, japanese), QStringLiteral("2000000"));
    QCOMPARE(axisValueText({.isBytes = true}, -1.2e6, 3, japanese), QStringLiteral("-1.2 MB"));
}

void TestPlotView::markersAreDrawnInsideTheAxes()
{
    report::LineFigure chart = markedChartOf(2);
    chart.markers.push_back({.point = {500.0, 70.0}, .colorRole = report::ColorRole::allReduce, .item = 0});
    PlotView view;
    view.resize(900, 400);
    view.setFigure(chart);
    QVERIFY(pixelsOf(view, reportColor("allReduce", theme().dark)) > 20);
    const FigureLayout& layout = view.figureLayout();
    QVERIFY(layout.x.low < 1.0);
    QVERIFY(layout.x.high > 500.0);
    QVERIFY(layout.y.high >= 70.0);
}

void TestPlotView::markersAreLabeledWhereThereIsRoom()
{
    PlotView view;
    view.resize(900, 400);
    view.setFigure(markedChartOf(3));
    QCOMPARE(view.figureLayout().markerLabels.size(), std::size_t(3));

    view.setFigure(markedChartOf(40));
    std::vector<QRectF> texts = view.figureLayout().markerLabels;
    QVERIFY(texts.size() > 3);
    QVERIFY(texts.size() < 40);
    texts.push_back(view.figureLayout().labels.at(0).rect);
    for (std::size_t i = 0; i < texts.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            QVERIFY(!texts[i].intersects(texts[j]));
        }
    }
}

void TestPlotView::aMarkerIsSelectedWithTheMouseOrTheKeys()
{
    PlotView view;
    view.resize(900, 400);
    view.setFigure(markedChartOf(3));
    const QPoint second = view.itemRect(11).center().toPoint();
    QCOMPARE(view.toolTipAt(second), "GoSGD\nSetting 1\nTime: 10\n95 % confidence interval: 8 to 12\nTraffic: 2");
    const QImage unselected = view.grab().toImage();
    QTest::mouseClick(&view, Qt::LeftButton, {}, second);
    QCOMPARE(view.selectedMarker(), 11);
    QVERIFY(view.grab().toImage() != unselected);
    QTest::keyClick(&view, Qt::Key_Right);
    QCOMPARE(view.selectedMarker(), 12);
    QVERIFY(view.accessibleDescription().contains("Setting 2"));
    QTest::keyClick(&view, Qt::Key_Escape);
    QCOMPARE(view.selectedMarker(), -1);
}

QTEST_MAIN(TestPlotView)

}  // namespace test_plot_view

#include "test_plot_view.moc"

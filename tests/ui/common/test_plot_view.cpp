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
        QVERIFY(std::isnormal(axes.y.low) && std::isnormal(axes.y.high));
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

QTEST_MAIN(TestPlotView)

}  // namespace test_plot_view

#include "test_plot_view.moc"

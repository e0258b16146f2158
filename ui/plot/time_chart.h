// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/chart_decor.h"
#include "ui/plot/chart_line.h"
#include "ui/plot/time_axis.h"
#include "ui/report/slide.h"

#include <gossip/metrics/run_status.h>

#include <QTimer>
#include <QtCharts/QChartView>

#include <memory>

class QPushButton;

namespace gossip::ui {

/// The base class of all live charts, which plot metrics of a run over time.
///
/// A chart receives every update, but redraws at most ten times a second and only while it is visible. Charts that
/// share a TimeAxis show the same time range and fault strips. The mouse wheel zooms, dragging pans, and a double click
/// returns to follow mode. The context menu exports PNG, SVG, PDF and CSV and shows the data as a table.
class TimeChart : public QChartView {
    Q_OBJECT
public:
    /// \param axis  Shared with the other charts; must outlive this chart.
    explicit TimeChart(TimeAxis* axis, QWidget* parent = nullptr);

    /// Clears the data and prepares the chart for a run of \p scenario.
    void setScenario(const gossip::Scenario& scenario);
    void apply(const gossip::RunUpdate& update);
    void clear();
    /// Sets the scale factors of text and lines: 1 in the normal window, larger for presentations.
    void setScale(double text, double lines);

    /// A compact chart names its curves in the title row, which leaves its whole width to the plot.
    void setCompact(bool compact);

    /// These export the visible time range as a Slide. They return false if the file cannot be written.
    bool savePng(const QString& path);
    bool saveSvg(const QString& path);
    bool savePdf(const QString& path);
    void copyImage();  ///< Copies the slide to the clipboard.
    /// The time range to export: the whole run or only the visible part.
    enum class ExportRange { whole, visible };
    /// Writes the measured values as UTF-8 CSV with one row per time. See csvByteOrderMark().
    bool saveCsv(const QString& path, ExportRange range = ExportRange::whole) const;
    /// Returns the header and rows that saveCsv() writes. A cell is empty if its metric was not measured at that time.
    [[nodiscard]] std::vector<QStringList> table(ExportRange range = ExportRange::whole) const;
    /// Returns the chart's title without the name of the clock.
    [[nodiscard]] QString name() const { return title(); }
    void showTable();
    [[nodiscard]] const std::vector<FaultBand>& bands() const { return m_bands; }
    [[nodiscard]] std::vector<EndLabel> endLabels() const;                  ///< The labels of the visible curves.
    [[nodiscard]] std::vector<HoverValue> hoverValues(double timeS) const;  ///< Each curve's latest value at that time.
    [[nodiscard]] QString placeholderText() const;  ///< The text shown instead of the curves, or an empty string.

Q_SIGNALS:
    void saveFailed(const QString& message);

protected:
    /// A labeled horizontal line, such as the target accuracy.
    struct ReferenceLine {
        double value = 0.0;
        QString label;
        Qt::PenStyle pen = Qt::DashLine;
    };

    [[nodiscard]] const gossip::Scenario& scenario() const { return m_scenario; }
    ChartLine& addLine(const QString& column, LineStyle style);
    ChartBand& addBand(std::function<QColor()> color, double opacity);
    void setReferenceLines(std::vector<ReferenceLine> lines);
    void setFixedRange(double low, double high, std::vector<double> ticks);
    void setScaleKind(SteppedRange::Scale scale);
    void scheduleRefresh();
    void invalidateLines();  ///< Like scheduleRefresh(), and also rebuilds the curves.
    [[nodiscard]] QColor protocolColor() const;

    virtual void configure() = 0;  ///< Sets up labels and references after a change of scenario or language.
    virtual void appendData(const gossip::RunUpdate& /*update*/) {}  ///< Appends the update's values to the curves.
    /// Appends the values that do not wait for an evaluation. It is called once per record, which may lack its scores.
    virtual void appendMeasurement(const gossip::Record& /*record*/, const gossip::RunStatus& /*status*/) {}
    virtual void clearData() {}  ///< Clears any state that the subclass keeps besides the curves' buffers.
    [[nodiscard]] virtual QString title() const = 0;
    /// Returns a remark for the title row, such as how the curves are smoothed, or an empty string.
    [[nodiscard]] virtual QString note() const { return {}; }
    [[nodiscard]] virtual QString emptyText() const = 0;
    /// Returns true if the current scenario produces this chart's metric.
    [[nodiscard]] virtual bool isMeasured() const { return true; }
    [[nodiscard]] virtual QString valueText(double value) const = 0;
    [[nodiscard]] virtual QStringList labelsToReserve() const { return {}; }

    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void refresh();
    void layOut();
    void updateRange();
    void updateLabels();
    /// Temporarily lays the chart out as a slide and passes it to \p use.
    void withSlide(const std::function<void(const Slide& slide)>& use);
    bool save(const QString& path, bool (Slide::*write)(const QString&) const);
    void layOutFor(const QSize& size, double text, double lines);
    void askAndSave(const QString& filter, const std::function<bool(const QString&)>& save);
    [[nodiscard]] QString subtitle() const;
    [[nodiscard]] bool hasData() const;
    [[nodiscard]] double textSize() const;
    [[nodiscard]] double lineScale() const;
    [[nodiscard]] QPen referencePen(const ReferenceLine& line) const;
    [[nodiscard]] QStringList hoverNotes(double timeS) const;
    [[nodiscard]] DrawContext drawContext();

    TimeAxis* m_axis;
    QValueAxis* m_unitX;
    QValueAxis* m_unitY;
    QPushButton* m_followButton;
    QTimer m_refreshTimer;
    gossip::Scenario m_scenario;
    std::shared_ptr<const gossip::ActiveFaults> m_activeFaults;  ///< The fault state that m_bands was built from.
    gossip::OutageTracker m_outages;
    std::vector<FaultBand> m_bands;
    std::vector<FaultMark> m_marks;
    std::vector<std::unique_ptr<ChartBand>> m_areaBands;
    std::vector<std::unique_ptr<ChartLine>> m_lines;
    std::vector<ReferenceLine> m_references;
    SteppedRange m_range;
    std::vector<double> m_fixedTicks;  ///< If empty, the value range adapts to the data.
    ChartFrame m_frame;
    double m_scale = 1.0;  ///< The text scale, relative to the window's.
    double m_lineScale = 1.0;
    double m_dragX = -1.0;  ///< In pixels; negative while not dragging.
    bool m_compact = false;
    double m_measuredS = -1.0;  ///< The time of the latest record passed to appendMeasurement().
    bool m_started = false;
    bool m_isIdle = false;
    bool m_linesStale = true;  ///< True if the series no longer match the curves' data.
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
// The interactive part of TimeChart: zooming, panning, the context menu and exports.
#include "ui/plot/time_chart.h"

#include "ui/common/csv_bom.h"
#include "ui/common/format.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/plot_view.h"

#include <gossip/core/string_utils.h>
#include <gossip/scenario/effective_settings.h>

#include <QClipboard>
#include <QContextMenuEvent>
#include <QDialog>
#include <QGraphicsLayout>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QTableWidget>
#include <QVBoxLayout>
#include <QWheelEvent>

#include <cmath>
#include <map>

namespace gossip::ui {
namespace {

constexpr double kZoomPerNotch = 0.8;
constexpr double kWheelNotch = 120.0;    // In eighths of a degree.
constexpr double kSlideTextScale = 1.6;  // Relative to the window.
constexpr double kSlideLineScale = 1.5;

}  // namespace

void TimeChart::wheelEvent(QWheelEvent* event)
{
    if (event->angleDelta().y() == 0) {
        return event->ignore();
    }
    m_axis->zoom(std::pow(kZoomPerNotch, event->angleDelta().y() / kWheelNotch), m_frame.timeAt(event->position().x()));
    event->accept();
}

void TimeChart::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton) {
        m_dragX = event->position().x();
    }
}

void TimeChart::mouseMoveEvent(QMouseEvent* event)
{
    const double x = event->position().x();
    if (m_dragX >= 0.0 && event->buttons().testFlag(Qt::LeftButton)) {
        if (x == m_dragX) {
            return;
        }
        m_axis->pan(m_frame.timeAt(m_dragX) - m_frame.timeAt(x));
        m_dragX = x;
        refresh();
        return;
    }
    const bool inside = x >= m_frame.plot.left() && x <= m_frame.plot.right();
    m_axis->setHover(inside ? std::optional(m_frame.timeAt(x)) : std::nullopt);
}

void TimeChart::mouseReleaseEvent(QMouseEvent*)
{
    m_dragX = -1.0;
}

void TimeChart::mouseDoubleClickEvent(QMouseEvent*)
{
    m_dragX = -1.0;
    m_axis->follow();
}

void TimeChart::leaveEvent(QEvent* event)
{
    m_axis->setHover(std::nullopt);
    QChartView::leaveEvent(event);
}

void TimeChart::contextMenuEvent(QContextMenuEvent* event)
{
    QMenu menu(this);
    menu.addAction(tr("Save as PNG…"), this, [this] {
        askAndSave(tr("PNG image (*.png)"), [this](const QString& path) { return savePng(path); });
    });
    menu.addAction(tr("Save as SVG…"), this, [this] {
        askAndSave(tr("SVG image (*.svg)"), [this](const QString& path) { return saveSvg(path); });
    });
    menu.addAction(tr("Save as PDF…"), this, [this] {
        askAndSave(tr("PDF document (*.pdf)"), [this](const QString& path) { return savePdf(path); });
    });
    menu.addAction(tr("Copy as image"), this, &TimeChart::copyImage);
    menu.addSeparator();
    const auto saveValues = [this](ExportRange range) {
        askAndSave(tr("CSV file (*.csv)"), [this, range](const QString& path) { return saveCsv(path, range); });
    };
    menu.addAction(tr("Save values as CSV…"), this, [saveValues] { saveValues(ExportRange::whole); });
    menu.addAction(tr("Save visible range as CSV…"), this, [saveValues] { saveValues(ExportRange::visible); });
    addCsvBomAction(menu);
    menu.addSeparator();
    menu.addAction(tr("Show as table"), this, &TimeChart::showTable);
    menu.addAction(tr("Show latest"), m_axis, &TimeAxis::follow)->setEnabled(!m_axis->isFollowing());
    menu.exec(event->globalPos());
}

void TimeChart::askAndSave(const QString& filter, const std::function<bool(const QString&)>& save)
{
    const QString path = askWhereToSave(this, title(), QString(), filter);
    if (path.isEmpty() || save(path)) {
        return;
    }
    Q_EMIT saveFailed(tr("%1 could not be written. Choose another folder or free up disk space.").arg(path));
}

bool TimeChart::savePng(const QString& path)
{
    return save(path, &Slide::savePng);
}

bool TimeChart::saveSvg(const QString& path)
{
    return save(path, &Slide::saveSvg);
}

bool TimeChart::savePdf(const QString& path)
{
    return save(path, &Slide::savePdf);
}

void TimeChart::copyImage()
{
    withSlide([](const Slide& slide) { QGuiApplication::clipboard()->setImage(slide.toImage()); });
}

bool TimeChart::save(const QString& path, bool (Slide::*write)(const QString&) const)
{
    bool saved = false;
    withSlide([&](const Slide& slide) { saved = (slide.*write)(path); });
    return saved;
}

void TimeChart::withSlide(const std::function<void(const Slide& slide)>& use)
{
    const QSize shownSize = viewport()->size();
    const double text = m_scale;
    const double lines = m_lineScale;
    const bool compact = m_compact;
    m_compact = false;
    m_axis->setHover(std::nullopt);  // The hover readout must not appear in the export.
    const Slide slide{captionPrefix(m_scenario) + conditionsOf(m_scenario).join(QStringLiteral(" · ")),
                      [this](QPainter& painter, QSizeF size) {
                          const ScopedExportTheme colors;
                          layOutFor(size.toSize(), kSlideTextScale, kSlideLineScale);
                          render(&painter, QRectF(QPointF(), size), QRect(mapFromScene(QPointF()), size.toSize()));
                      },
                      gossip::withoutProtocolOverrides(m_scenario)};
    use(slide);
    m_compact = compact;
    layOutFor(shownSize, text, lines);
}

/// Lays the chart out for an image of the given size, regardless of its size on screen and of whether it was ever
/// shown.
void TimeChart::layOutFor(const QSize& size, double text, double lines)
{
    setScale(text, lines);
    viewport()->resize(size);
    chart()->resize(size);
    chart()->layout()->activate();
    m_linesStale = true;
    refresh();
    chart()->layout()->activate();
}

bool TimeChart::saveCsv(const QString& path, ExportRange range) const
{
    QByteArray text = csvByteOrderMark();
    for (const QStringList& row : table(range)) {
        QStringList cells;
        for (const QString& cell : row) {
            cells.append(QString::fromStdString(csvField(cell.toStdString())));
        }
        text += cells.join(u',').toUtf8() + '\n';
    }
    return saveFileAtomically(path, text);
}

std::vector<QStringList> TimeChart::table(ExportRange range) const
{
    std::map<double, std::vector<double>> rows;
    std::vector<const ChartLine*> columns;
    for (const auto& line : m_lines) {
        if (!line->column.isEmpty()) {
            columns.push_back(line.get());
        }
    }
    for (std::size_t c = 0; c < columns.size(); ++c) {
        const SeriesBuffer& buffer = columns[c]->buffer;
        for (std::size_t i = 0; i < buffer.size(); ++i) {
            auto& row = rows.try_emplace(buffer.at(i).x(), columns.size(), NAN).first->second;
            row[c] = buffer.at(i).y();
        }
    }
    QStringList heading{QStringLiteral("time_s")};
    for (const ChartLine* line : columns) {
        heading.append(line->column);
    }
    std::vector<QStringList> result{heading};
    if (range == ExportRange::visible) {
        rows.erase(rows.begin(), rows.lower_bound(m_axis->fromS()));
        rows.erase(rows.upper_bound(m_axis->toS()), rows.end());
    }
    for (const auto& [timeS, values] : rows) {
        QStringList cells{QString::number(timeS, 'g', 10)};
        for (const double value : values) {
            cells.append(std::isnan(value) ? QString() : QString::number(value, 'g', 10));
        }
        result.push_back(cells);
    }
    return result;
}

void TimeChart::showTable()
{
    const std::vector<QStringList> rows = table();
    auto* dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title());
    dialog->resize(640, 480);
    auto* view = new QTableWidget(int(rows.size()) - 1, int(rows.front().size()), dialog);
    view->setHorizontalHeaderLabels(rows.front());
    view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    for (int r = 0; r < view->rowCount(); ++r) {
        for (int c = 0; c < view->columnCount(); ++c) {
            auto* cell = new QTableWidgetItem(rows[std::size_t(r) + 1][c]);
            cell->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
            view->setItem(r, c, cell);
        }
    }
    auto* layout = new QVBoxLayout(dialog);
    layout->addWidget(view);
    dialog->show();
}

}  // namespace gossip::ui

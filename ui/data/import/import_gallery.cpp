// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_gallery.h"

#include "ui/common/theme/theme.h"
#include "ui/data/import/import_sample.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr Px kCellImageSide(80);
constexpr Px kCellWidth(92);
constexpr Px kCellHeight(120);  // Includes two lines of text.
constexpr Px kCellTextLineHeight(15);
constexpr int kCachedImageCount = 1000;  // More than any screen shows.

}  // namespace

ImportGallery::ImportGallery(QWidget* parent) : QAbstractScrollArea(parent), m_images(kCachedImageCount)
{
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] {
        updateScrollRange();
        viewport()->update();
    });
}

void ImportGallery::setSamples(const ImportSession::ImportPtr& found, std::vector<std::size_t> samples, bool pairs)
{
    if (found != m_result) {
        m_images.clear();
    }
    const bool isOther = samples != m_samples;
    m_result = found;
    m_samples = std::move(samples);
    m_pairs = pairs;
    if (isOther) {
        m_selection.clear();
        m_current = m_anchor = 0;
        verticalScrollBar()->setValue(0);
        Q_EMIT selectionChanged();
    }
    updateScrollRange();
    viewport()->update();
}

std::vector<std::size_t> ImportGallery::selectedSamples() const
{
    std::set<std::size_t> samples;
    for (const int index : m_selection) {
        samples.insert(m_samples[std::size_t(index)]);
    }
    return {samples.begin(), samples.end()};
}

int ImportGallery::columns() const
{
    const int fit = std::max(1, int(viewport()->width() / kCellWidth));
    return m_pairs ? std::max(2, fit / 2 * 2) : fit;
}

int ImportGallery::rows() const
{
    return (int(m_samples.size()) + columns() - 1) / columns();
}

void ImportGallery::updateScrollRange()
{
    const int height = int(std::ceil(rows() * kCellHeight));
    verticalScrollBar()->setRange(0, std::max(0, height - viewport()->height()));
    verticalScrollBar()->setPageStep(viewport()->height());
    verticalScrollBar()->setSingleStep(int(kCellHeight / 3));
}

void ImportGallery::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    updateScrollRange();
}

QRectF ImportGallery::cellRect(int index) const
{
    const int row = index / columns();
    return {index % columns() * kCellWidth, row * kCellHeight - verticalScrollBar()->value(), kCellWidth, kCellHeight};
}

int ImportGallery::indexAt(const QPoint& position) const
{
    const int column = int(position.x() / kCellWidth);
    const int row = int((position.y() + verticalScrollBar()->value()) / kCellHeight);
    const int index = row * columns() + column;
    return column < columns() && index < int(m_samples.size()) ? index : -1;
}

QImage ImportGallery::imageOf(std::size_t sample) const
{
    if (const QImage* kept = m_images.object(sample)) {
        return *kept;
    }
    const QImage image = sampleImage(*m_result, sample);
    m_images.insert(sample, new QImage(image));
    return image;
}

void ImportGallery::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    painter.setFont(uiFont(11));
    const int first = int(verticalScrollBar()->value() / kCellHeight) * columns();
    for (int index = first; index < int(m_samples.size()) && cellRect(index).top() < viewport()->height(); ++index) {
        paintCell(painter, index);
    }
}

void ImportGallery::paintCell(QPainter& painter, int index) const
{
    const std::size_t sample = m_samples[std::size_t(index)];
    const QRectF area = cellRect(index);
    if (m_pairs && index % 2 == 0) {
        painter.setPen(QPen(theme().border, 1.0));
        painter.drawRoundedRect(QRectF(area.topLeft(), QSizeF(2 * kCellWidth, kCellHeight)).adjusted(1, 1, -3, -4), 5,
                                5);
    }
    const QRectF inner = area.adjusted(3, 3, -5, -6);
    if (m_selection.contains(index)) {
        painter.fillRect(inner, theme().grid);
        painter.setPen(QPen(theme().primary, 2.0));
        painter.drawRect(inner);
    } else if (hasFocus() && index == m_current) {
        painter.setPen(QPen(theme().primary, 1.0, Qt::DashLine));
        painter.drawRect(inner);
    }
    const QRectF frame(area.center().x() - kCellImageSide / 2 - 1, area.top() + 5, kCellImageSide, kCellImageSide - 4);
    if (const QImage image = imageOf(sample); !image.isNull()) {
        const QSizeF size = QSizeF(image.size()).scaled(frame.size(), Qt::KeepAspectRatio);
        painter.drawImage(QRectF(frame.center() - QPointF(size.width(), size.height()) / 2, size), image);
    } else {  // An excluded sample has no pixels.
        painter.fillRect(frame, theme().background);
        painter.setPen(theme().muted);
        painter.drawText(frame, int(Qt::AlignCenter) | Qt::TextWordWrap,
                         splitDisplayName(gossip::datasets::Split::excluded));
    }
    const QFontMetricsF metrics(painter.font());
    QRectF line(area.left() + 4, frame.bottom() + 2, kCellWidth - 10, kCellTextLineHeight);
    painter.setPen(theme().ink);
    painter.drawText(line, int(Qt::AlignCenter),
                     metrics.elidedText(sampleClassText(m_result->report, sample), Qt::ElideRight, line.width()));
    line.translate(0, kCellTextLineHeight);
    painter.setPen(theme().muted);
    const QString file = QString::fromStdString(m_result->report.samples[sample].name).section(QLatin1Char('/'), -1);
    painter.drawText(line, int(Qt::AlignCenter), metrics.elidedText(file, Qt::ElideMiddle, line.width()));
}

void ImportGallery::select(int index, Qt::KeyboardModifiers keys)
{
    if (m_samples.empty()) {
        return;
    }
    index = std::clamp(index, 0, int(m_samples.size()) - 1);
    if (keys.testFlag(Qt::ShiftModifier)) {
        m_selection.clear();
        for (int i = std::min(m_anchor, index); i <= std::max(m_anchor, index); ++i) {
            m_selection.insert(m_selection.end(), i);
        }
    } else if (keys.testFlag(Qt::ControlModifier)) {
        if (m_selection.erase(index) == 0) {
            m_selection.insert(index);
        }
        m_anchor = index;
    } else {
        m_selection = {index};
        m_anchor = index;
    }
    m_current = index;
    scrollToCell(index);
    setAccessibleDescription(sampleDescription(m_result->report, m_samples[std::size_t(index)]));
    viewport()->update();
    Q_EMIT selectionChanged();
}

void ImportGallery::scrollToCell(int index)
{
    const QRectF area = cellRect(index);
    QScrollBar* bar = verticalScrollBar();
    if (area.top() < 0) {
        bar->setValue(int(bar->value() + area.top()));
    } else if (area.bottom() > viewport()->height()) {
        bar->setValue(int(std::ceil(bar->value() + area.bottom() - viewport()->height())));
    }
}

void ImportGallery::mousePressEvent(QMouseEvent* event)
{
    if (const int index = indexAt(event->pos()); index >= 0 && event->button() == Qt::LeftButton) {
        select(index, event->modifiers());
    }
}

void ImportGallery::keyPressEvent(QKeyEvent* event)
{
    const int page = std::max(1, int(viewport()->height() / kCellHeight)) * columns();
    const std::pair<int, int> moves[] = {{Qt::Key_Left, -1},         {Qt::Key_Right, 1},
                                         {Qt::Key_Up, -columns()},   {Qt::Key_Down, columns()},
                                         {Qt::Key_PageUp, -page},    {Qt::Key_PageDown, page},
                                         {Qt::Key_Home, -m_current}, {Qt::Key_End, int(m_samples.size())}};
    for (const auto& [key, step] : moves) {
        if (event->key() == key) {
            return select(m_current + step, event->modifiers() & Qt::ShiftModifier);
        }
    }
    if (event->key() == Qt::Key_Space) {
        return select(m_current, Qt::ControlModifier);
    }
    if (event->matches(QKeySequence::SelectAll)) {
        m_anchor = 0;
        return select(int(m_samples.size()) - 1, Qt::ShiftModifier);
    }
    event->ignore();
}

void ImportGallery::focusInEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void ImportGallery::focusOutEvent(QFocusEvent* event)
{
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

bool ImportGallery::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space) {
        event->accept();  // Space selects here instead of pausing the run.
        return true;
    }
    return QAbstractScrollArea::event(event);
}

bool ImportGallery::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QAbstractScrollArea::viewportEvent(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const int index = indexAt(help->pos());
    QToolTip::showText(help->globalPos(),
                       index < 0 ? QString() : sampleDescription(m_result->report, m_samples[std::size_t(index)]),
                       viewport());
    return true;
}

}  // namespace gossip::ui

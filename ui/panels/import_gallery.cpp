// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/import_gallery.h"

#include "ui/look/theme.h"
#include "ui/panels/import_sample.h"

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

constexpr Px kCellPicture(80);  // px a side
constexpr Px kCellWidth(92);    // of a cell
constexpr Px kCellHeight(120);  // with its two lines of text
constexpr Px kLine(15);
constexpr int kKept = 1000;  // pictures; more than any screen shows

}  // namespace

ImportGallery::ImportGallery(QWidget* parent) : QAbstractScrollArea(parent), m_images(kKept)
{
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] {
        layOut();
        viewport()->update();
    });
}

void ImportGallery::present(const ImportSession::Found& found, std::vector<std::size_t> samples, bool pairs)
{
    if (found != m_found) {
        m_images.clear();
    }
    const bool isOther = samples != m_samples;
    m_found = found;
    m_samples = std::move(samples);
    m_pairs = pairs;
    if (isOther) {
        m_chosen.clear();
        m_current = m_anchor = 0;
        verticalScrollBar()->setValue(0);
        Q_EMIT chosenChanged();
    }
    layOut();
    viewport()->update();
}

std::vector<std::size_t> ImportGallery::chosen() const
{
    std::set<std::size_t> samples;
    for (const int index : m_chosen) {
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

void ImportGallery::layOut()
{
    const int height = int(std::ceil(rows() * kCellHeight));
    verticalScrollBar()->setRange(0, std::max(0, height - viewport()->height()));
    verticalScrollBar()->setPageStep(viewport()->height());
    verticalScrollBar()->setSingleStep(int(kCellHeight / 3));
}

void ImportGallery::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    layOut();
}

QRectF ImportGallery::cell(int index) const
{
    return {index % columns() * kCellWidth, index / columns() * kCellHeight - verticalScrollBar()->value(), kCellWidth,
            kCellHeight};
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
    const QImage image = sampleImage(*m_found, sample);
    m_images.insert(sample, new QImage(image));
    return image;
}

void ImportGallery::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    painter.setFont(uiFont(11));
    const int first = int(verticalScrollBar()->value() / kCellHeight) * columns();
    for (int index = first; index < int(m_samples.size()) && cell(index).top() < viewport()->height(); ++index) {
        paintCell(painter, index);
    }
}

void ImportGallery::paintCell(QPainter& painter, int index) const
{
    const std::size_t sample = m_samples[std::size_t(index)];
    const QRectF area = cell(index);
    if (m_pairs && index % 2 == 0) {
        painter.setPen(QPen(theme().border, 1.0));
        painter.drawRoundedRect(QRectF(area.topLeft(), QSizeF(2 * kCellWidth, kCellHeight)).adjusted(1, 1, -3, -4), 5,
                                5);
    }
    const QRectF inner = area.adjusted(3, 3, -5, -6);
    if (m_chosen.contains(index)) {
        painter.fillRect(inner, theme().grid);
        painter.setPen(QPen(theme().primary, 2.0));
        painter.drawRect(inner);
    } else if (hasFocus() && index == m_current) {
        painter.setPen(QPen(theme().primary, 1.0, Qt::DashLine));
        painter.drawRect(inner);
    }
    const QRectF frame(area.center().x() - kCellPicture / 2 - 1, area.top() + 5, kCellPicture, kCellPicture - 4);
    if (const QImage image = imageOf(sample); !image.isNull()) {
        const QSizeF size = QSizeF(image.size()).scaled(frame.size(), Qt::KeepAspectRatio);
        painter.drawImage(QRectF(frame.center() - QPointF(size.width(), size.height()) / 2, size), image);
    } else {  // left out: there are no pixels of it
        painter.fillRect(frame, theme().background);
        painter.setPen(theme().muted);
        painter.drawText(frame, int(Qt::AlignCenter) | Qt::TextWordWrap, partText(gossip::datasets::Part::leftOut));
    }
    const QFontMetricsF metrics(painter.font());
    QRectF line(area.left() + 4, frame.bottom() + 2, kCellWidth - 10, kLine);
    painter.setPen(theme().ink);
    painter.drawText(line, int(Qt::AlignCenter),
                     metrics.elidedText(classOf(m_found->report, sample), Qt::ElideRight, line.width()));
    line.translate(0, kLine);
    painter.setPen(theme().muted);
    const QString file = QString::fromStdString(m_found->report.samples[sample].name).section(QLatin1Char('/'), -1);
    painter.drawText(line, int(Qt::AlignCenter), metrics.elidedText(file, Qt::ElideMiddle, line.width()));
}

void ImportGallery::choose(int index, Qt::KeyboardModifiers keys)
{
    if (m_samples.empty()) {
        return;
    }
    index = std::clamp(index, 0, int(m_samples.size()) - 1);
    if (keys.testFlag(Qt::ShiftModifier)) {
        m_chosen.clear();
        for (int i = std::min(m_anchor, index); i <= std::max(m_anchor, index); ++i) {
            m_chosen.insert(m_chosen.end(), i);
        }
    } else if (keys.testFlag(Qt::ControlModifier)) {
        if (m_chosen.erase(index) == 0) {
            m_chosen.insert(index);
        }
        m_anchor = index;
    } else {
        m_chosen = {index};
        m_anchor = index;
    }
    m_current = index;
    reveal(index);
    setAccessibleDescription(aboutSample(m_found->report, m_samples[std::size_t(index)]));
    viewport()->update();
    Q_EMIT chosenChanged();
}

void ImportGallery::reveal(int index)
{
    const QRectF area = cell(index);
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
        choose(index, event->modifiers());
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
            return choose(m_current + step, event->modifiers() & Qt::ShiftModifier);
        }
    }
    if (event->key() == Qt::Key_Space) {
        return choose(m_current, Qt::ControlModifier);
    }
    if (event->matches(QKeySequence::SelectAll)) {
        m_anchor = 0;
        return choose(int(m_samples.size()) - 1, Qt::ShiftModifier);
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
        event->accept();  // here it chooses, and does not pause the run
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
                       index < 0 ? QString() : aboutSample(m_found->report, m_samples[std::size_t(index)]), viewport());
    return true;
}

}  // namespace gossip::ui

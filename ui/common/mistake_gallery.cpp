// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/mistake_gallery.h"

#include "ui/common/table_row.h"
#include "ui/common/theme/theme.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kThumbnailSize(48);         // Side length.
constexpr Px kGalleryCellWidth(66);      // An image and its captions.
constexpr Px kGalleryCaptionHeight(15);  // One line of text.

double galleryCellHeight()
{
    return kThumbnailSize + 2 * kGalleryCaptionHeight + 8;
}

}  // namespace

QImage sampleImage(const gossip::LabeledSamples& split, const gossip::ImageShape& shape, std::size_t number)
{
    if (split.pixels.empty()) {
        return {};
    }
    const std::size_t area = std::size_t(shape.height) * std::size_t(shape.width);
    const std::uint8_t* pixels = split.pixels.data() + number * shape.size();
    QImage image(shape.width, shape.height, QImage::Format_RGB32);
    for (int y = 0; y < shape.height; ++y) {
        for (int x = 0; x < shape.width; ++x) {
            const std::size_t at = std::size_t(y) * std::size_t(shape.width) + std::size_t(x);
            const auto channel = [&](int c) {
                return int(pixels[std::size_t(shape.channels < 3 ? 0 : c) * area + at]);
            };
            image.setPixel(x, y, qRgb(channel(0), channel(1), channel(2)));
        }
    }
    return image;
}

MistakeGallery::MistakeGallery(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);
    updateOnThemeChange(this);
}

void MistakeGallery::setMistakes(const std::vector<gossip::Mistake>& mistakes, const gossip::DatasetPtr& dataset,
                                 const QStringList& classes)
{
    m_items.clear();
    for (const gossip::Mistake& mistake : mistakes) {
        if (!dataset || mistake.image >= dataset->test.count() || m_items.size() == kMaxImages) {
            break;
        }
        m_items.push_back({sampleImage(dataset->test, dataset->shape, mistake.image),
                           rowText(dataset->test, mistake.image), cellsText(*dataset, dataset->test, mistake.image),
                           classes.value(mistake.truth), classes.value(mistake.predicted)});
    }
    setCurrentIndex(0);
    updateGeometry();
    update();
}

QString MistakeGallery::text(int index) const
{
    if (index < 0 || index >= count()) {
        return {};
    }
    const Item& item = m_items[std::size_t(index)];
    //: %1 is what an image shows, %2 what the model says that it is
    const QString mistake = tr("%1, predicted as %2").arg(item.trueClass, item.predictedClass);
    const QString text = item.row.isEmpty() ? mistake : QStringLiteral("%1: %2").arg(item.row, mistake);
    return item.cells.isEmpty() ? text : text + QLatin1Char('\n') + item.cells;
}

QSize MistakeGallery::sizeHint() const
{
    const int rows = (count() + kColumns - 1) / kColumns;
    return {int(kColumns * kGalleryCellWidth), int(rows * galleryCellHeight())};
}

QRectF MistakeGallery::cellRect(int index) const
{
    const double width = double(this->width()) / kColumns;
    const int row = index / kColumns;
    return {width * (index % kColumns), galleryCellHeight() * row, width, galleryCellHeight()};
}

void MistakeGallery::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setFont(uiFont(11));
    const QFontMetricsF metrics(painter.font());
    for (int i = 0; i < count(); ++i) {
        const Item& item = m_items[std::size_t(i)];
        const QRectF area = cellRect(i).adjusted(2, 2, -2, -2);
        if (hasFocus() && i == m_currentIndex) {
            painter.setPen(QPen(theme().primary, 1.6));
            painter.drawRect(area);
        }
        const QRectF image(area.center().x() - kThumbnailSize / 2, area.top() + 2, kThumbnailSize, kThumbnailSize);
        if (item.image.isNull()) {
            painter.setPen(theme().ink);
            painter.drawText(image, int(Qt::AlignCenter) | int(Qt::TextWordWrap), item.row);
        } else {
            painter.drawImage(image, item.image);
        }
        QRectF line(area.left() + 1, area.top() + kThumbnailSize + 2, area.width() - 2, kGalleryCaptionHeight);
        painter.setPen(theme().muted);
        painter.drawText(line, int(Qt::AlignCenter), metrics.elidedText(item.trueClass, Qt::ElideRight, line.width()));
        line.translate(0, kGalleryCaptionHeight);
        painter.setPen(theme().failedText);
        painter.drawText(line, int(Qt::AlignCenter),
                         metrics.elidedText(QStringLiteral("→ ") + item.predictedClass, Qt::ElideRight, line.width()));
    }
}

void MistakeGallery::setCurrentIndex(int index)
{
    m_currentIndex = std::clamp(index, 0, std::max(0, count() - 1));
    setAccessibleDescription(text(m_currentIndex));
    update();
}

void MistakeGallery::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return setCurrentIndex(m_currentIndex - 1);
    case Qt::Key_Right:
        return setCurrentIndex(m_currentIndex + 1);
    case Qt::Key_Up:
        return setCurrentIndex(m_currentIndex - kColumns);
    case Qt::Key_Down:
        return setCurrentIndex(m_currentIndex + kColumns);
    default:
        QWidget::keyPressEvent(event);
    }
}

void MistakeGallery::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    update();
}

bool MistakeGallery::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    QString found;
    for (int i = 0; i < count(); ++i) {
        if (cellRect(i).contains(help->pos())) {
            found = text(i);
        }
    }
    QToolTip::showText(help->globalPos(), found, this);
    return true;
}

}  // namespace gossip::ui

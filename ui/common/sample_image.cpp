// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/sample_image.h"

#include <QPushButton>

namespace gossip::ui {

namespace {

constexpr double kEnlargedShareOfWindow = 0.85;

/// A button that shows the image, so that a click can close it. Any key closes it too.
class EnlargedImage : public QPushButton {
public:
    using QPushButton::QPushButton;

protected:
    void keyPressEvent(QKeyEvent*) override { close(); }
};

}  // namespace

QImage sampleImage(const gossip::LabeledSamples& split, const gossip::ImageShape& shape, std::size_t number)
{
    if (split.pixels.empty()) {
        return {};
    }
    const std::size_t area = std::size_t(shape.height) * std::size_t(shape.width);
    // The channels lie one after the other. A grayscale image uses its only channel for all three colors.
    const std::size_t channelStride = shape.channels < 3 ? 0 : area;
    const std::uint8_t* red = split.pixels.data() + number * shape.size();
    const std::uint8_t* green = red + channelStride;
    const std::uint8_t* blue = green + channelStride;
    QImage image(shape.width, shape.height, QImage::Format_RGB32);
    for (int y = 0; y < shape.height; ++y) {
        for (int x = 0; x < shape.width; ++x) {
            const std::size_t at = std::size_t(y) * std::size_t(shape.width) + std::size_t(x);
            image.setPixel(x, y, qRgb(red[at], green[at], blue[at]));
        }
    }
    return image;
}

void showEnlarged(const QImage& image, QWidget* parent)
{
    const QWidget* window = parent->window();
    const QImage large =
        image.scaled(kEnlargedShareOfWindow * window->size(), Qt::KeepAspectRatio, Qt::SmoothTransformation);
    auto* popup = new EnlargedImage(QPixmap::fromImage(large), {}, parent);
    popup->setWindowFlags(Qt::Popup);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setIconSize(large.size());
    popup->adjustSize();
    popup->move(window->geometry().center() - popup->rect().center());
    QObject::connect(popup, &QPushButton::clicked, popup, &QWidget::close);
    popup->setFocus();
    popup->show();
}

}  // namespace gossip::ui

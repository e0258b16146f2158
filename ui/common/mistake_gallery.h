// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/metrics/records.h>

#include <QImage>
#include <QStringList>
#include <QWidget>

#include <vector>

namespace gossip::ui {

/// Returns one image of a dataset split, grayscale or RGB. Returns a null image for tabular data.
QImage sampleImage(const gossip::LabeledSamples& split, const gossip::ImageShape& shape, std::size_t number);

/// A grid of misclassified test images, each captioned with its true and predicted class. For tabular data, row numbers
/// replace the images. The arrow keys move the selection, and the selected item's text is the widget's accessible
/// description.
class MistakeGallery : public QWidget {
    Q_OBJECT
public:
    static constexpr int kMaxImages = 12;
    static constexpr int kColumns = 4;

    explicit MistakeGallery(QWidget* parent);

    /// Shows up to kMaxImages of \p mistakes.
    /// \param classes  The translated class names.
    void setMistakes(const std::vector<gossip::Mistake>& mistakes, const gossip::DatasetPtr& dataset,
                     const QStringList& classes);
    [[nodiscard]] int count() const { return int(m_items.size()); }
    /// Returns the description of an item, such as "Sneaker, predicted as Sandal".
    [[nodiscard]] QString text(int index) const;
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Item {
        QImage image;
        QString row;    ///< For tabular data a label such as "Row 17"; otherwise empty.
        QString cells;  ///< The cell values of that row.
        QString trueClass;
        QString predictedClass;
    };
    [[nodiscard]] QRectF cellRect(int index) const;
    void setCurrentIndex(int index);

    std::vector<Item> m_items;
    int m_currentIndex = 0;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QAbstractScrollArea>
#include <QCache>
#include <QImage>

#include <cstddef>
#include <set>
#include <vector>

namespace gossip::ui {

/// A scrolling grid of any number of images from a user dataset. Only the visible ones are created and painted. Click,
/// Ctrl+click, Shift and the arrow keys change the selection.
class ImportGallery : public QAbstractScrollArea {
    Q_OBJECT
public:
    explicit ImportGallery(QWidget* parent = nullptr);

    /// \param samples  Indices into ImportReport::samples.
    /// \param pairs  Whether consecutive samples are framed as pairs.
    void setSamples(const ImportSession::ImportPtr& found, std::vector<std::size_t> samples, bool pairs);
    [[nodiscard]] const std::vector<std::size_t>& samples() const { return m_samples; }
    /// Returns the selected samples as unique indices into ImportReport::samples.
    [[nodiscard]] std::vector<std::size_t> selectedSamples() const;

Q_SIGNALS:
    void selectionChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    void updateScrollRange();
    [[nodiscard]] int columns() const;
    [[nodiscard]] int rows() const;
    [[nodiscard]] QRectF cellRect(int index) const;  ///< In viewport coordinates.
    [[nodiscard]] int indexAt(const QPoint& position) const;
    void paintCell(QPainter& painter, int index) const;
    [[nodiscard]] QImage imageOf(std::size_t sample) const;
    /// \param keys  Ctrl toggles the cell; Shift selects the range from the anchor.
    void select(int index, Qt::KeyboardModifiers keys);
    void scrollToCell(int index);

    ImportSession::ImportPtr m_result;
    std::vector<std::size_t> m_samples;
    bool m_pairs = false;
    std::set<int> m_selection;  ///< Indices into m_samples.
    int m_current = 0;
    int m_anchor = 0;
    mutable QCache<std::size_t, QImage> m_images;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QComboBox>

namespace gossip::ui {

/// A combo box that ignores the mouse wheel unless it has focus, so that scrolling a form does not change it. Long
/// text is elided in the box, but not in its list.
class ChoiceBox : public QComboBox {
    Q_OBJECT
public:
    explicit ChoiceBox(QWidget* parent);

    /// Adds the item "More…". The list hides the items after it, unless one of them is the current one.
    void addMoreItem();
    void showPopup() override;

Q_SIGNALS:
    void aboutToShowList();
    void chosen(const QVariant& value);  ///< Like activated(), but never for "More…".

protected:
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    void activate(int row);
    void showList(bool showsAll);
    [[nodiscard]] QString withoutRemark(const QString& text) const;

    int m_moreRow = -1;
    int m_lastChoice = -1;  ///< The current row, apart from "More…".
};

}  // namespace gossip::ui

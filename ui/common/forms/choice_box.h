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

    void showPopup() override;

Q_SIGNALS:
    void aboutToShowList();

protected:
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    [[nodiscard]] QString withoutRemark(const QString& text) const;
};

}  // namespace gossip::ui

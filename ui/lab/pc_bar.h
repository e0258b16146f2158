// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QLabel;

namespace gossip::ui {

class LabSession;

/// Says that the Lab runs on real PCs, and leads back to this PC alone. It is hidden otherwise.
class PcBar : public QFrame {
    Q_OBJECT
public:
    explicit PcBar(LabSession& lab, QWidget* parent = nullptr);

    void refresh();

private:
    [[nodiscard]] QString remark() const;

    LabSession& m_lab;
    QLabel* m_title;
    QLabel* m_remark;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QLabel;

namespace gossip::ui {

class LabSession;

/// A bar that is shown while the Lab runs on several real PCs. It describes their state, and has a link that returns to
/// this PC alone.
class PcBar : public QFrame {
    Q_OBJECT
public:
    explicit PcBar(LabSession& lab, QWidget* parent = nullptr);

    void refresh();

private:
    [[nodiscard]] std::size_t nodeCount() const;
    [[nodiscard]] QString remark() const;

    LabSession& m_lab;
    QLabel* m_title;
    QLabel* m_remark;
};

}  // namespace gossip::ui

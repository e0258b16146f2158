// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace gossip::ui {

class LabSession;

/// The first scene of the demo: a table with a row for each factory and a column for each class. A cell has one of the
/// factory's training images, or says that the factory has never seen that class.
class ProblemView : public QWidget {
    Q_OBJECT
public:
    explicit ProblemView(const LabSession& lab, QWidget* parent = nullptr);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const LabSession& m_lab;
};

}  // namespace gossip::ui

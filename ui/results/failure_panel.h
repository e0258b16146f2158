// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/run/failure.h>

#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include <array>
#include <vector>

namespace gossip::ui {

class RunSession;

/// Explains why the last run failed or ended with a warning, and offers a button for each remedy. The panel is hidden
/// otherwise.
class FailurePanel : public QFrame {
    Q_OBJECT
public:
    explicit FailurePanel(RunSession* run, QWidget* parent = nullptr);

Q_SIGNALS:
    void remedyRequested(const gossip::Remedy& remedy);

private:
    struct Row {
        QPushButton* button;
        QLabel* reason;
    };
    void refresh();

    RunSession* m_run;
    std::vector<gossip::Remedy> m_remedies;
    QLabel* m_title;
    QLabel* m_errorLabel;
    QLabel* m_folderLabel;
    std::array<Row, gossip::kMaxRemedies> m_rows;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include <functional>
#include <vector>

namespace gossip::ui {

/// A non-modal bar that shows an error or a notice, optionally with buttons. The message stays until it is closed
/// or replaced, and never interrupts a run.
class MessageBar : public QFrame {
    Q_OBJECT
public:
    explicit MessageBar(QWidget* parent = nullptr);
    void showError(const QString& text);
    void showNotice(const QString& text);
    /// Adds a button to the message that is shown. Clicking it closes the bar and calls \p action.
    QPushButton* addButton(const QString& text, const std::function<void()>& action);

private:
    void showWithRole(const QString& text, QAnyStringView role);

    QLabel* m_text;
    QPushButton* m_close;
    std::vector<QPushButton*> m_choices;
};

}  // namespace gossip::ui

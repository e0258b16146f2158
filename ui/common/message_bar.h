// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include <functional>
#include <vector>

namespace gossip::ui {

/// A non-modal bar that shows an error and its remedy, or a prompt with buttons. The message stays until it is closed
/// or replaced, and never interrupts a run.
class MessageBar : public QFrame {
    Q_OBJECT
public:
    explicit MessageBar(QWidget* parent = nullptr);
    void showError(const QString& text);
    void dismissError(const QString& text);  ///< Hides the bar if it is still showing this error.
    /// A button of a prompt. Clicking it closes the bar and calls the callback.
    struct Choice {
        QString text;
        std::function<void()> callback;
    };
    void showPrompt(const QString& text, const std::vector<Choice>& choices);
    [[nodiscard]] QString message() const;

private:
    void showWithRole(const QString& text, QAnyStringView role);

    QLabel* m_text;
    QPushButton* m_close;
    bool m_isError = false;
    std::vector<QPushButton*> m_choices;
};

}  // namespace gossip::ui

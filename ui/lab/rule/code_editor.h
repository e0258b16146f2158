// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPlainTextEdit>

namespace gossip::ui {

/// Returns the font for code and its output. It scales like uiFont().
QFont codeFont();

/// A small editor for Lua, with highlighting, line numbers and automatic indentation.
///
/// Tab indents only once the user has clicked or typed in the editor, and until Esc. Otherwise it moves the focus, as
/// Shift+Tab always does, so the keyboard is never trapped.
class CodeEditor : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit CodeEditor(QWidget* parent = nullptr);

    /// Unlike setPlainText(), this can be undone.
    void replaceText(const QString& text);
    /// Marks \p line, which counts from 1, and moves the cursor there. The mark follows the line. 0 removes it.
    void markLine(int line);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool focusNextPrevChild(bool isNext) override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOutNumbers();
    void paintNumbers();
    void insertIndent();
    void unindentClosingKeyword(const QString& typed);

    QWidget* m_numbers;  ///< The margin with the line numbers.
    bool m_tabIndents = false;
};

}  // namespace gossip::ui

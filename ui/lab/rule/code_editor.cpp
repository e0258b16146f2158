// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/rule/code_editor.h"

#include "ui/common/theme/theme.h"

#include <QPainter>
#include <QRegularExpression>
#include <QSyntaxHighlighter>

#include <array>

namespace gossip::ui {

namespace {

constexpr QLatin1String kCodeIndent("  ");

class LuaHighlighter : public QSyntaxHighlighter {
public:
    using QSyntaxHighlighter::QSyntaxHighlighter;

protected:
    void highlightBlock(const QString& line) override
    {
        // The four groups match a comment, a string, a number and a keyword. Each has its color in the same order.
        static const QRegularExpression token(QStringLiteral(
            R"((--\[\[.*?(?:\]\]|$)|--.*)|("(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])*'?)|(\b\d[\d.]*(?:[eE][-+]?\d+)?)|)"
            R"(\b(and|break|do|else|elseif|end|false|for|function|goto|if|in|local|nil|not|or|repeat|return|then|)"
            R"(true|until|while)\b)"));
        const std::array colors = {theme().running, theme().cut, theme().slowText, theme().primary};
        // A line that continues a comment is matched as if it began one.
        QString prefix;
        if (previousBlockState() == endsInLongComment) {
            prefix = QStringLiteral("--[[");
        }
        setCurrentBlockState(endsInCode);
        for (const QRegularExpressionMatch& found : token.globalMatch(prefix + line)) {
            const qsizetype start = std::max<qsizetype>(0, found.capturedStart() - prefix.size());
            const qsizetype end = found.capturedEnd() - prefix.size();
            setFormat(int(start), int(end - start), colors[std::size_t(found.lastCapturedIndex() - 1)]);
            const bool isOpenComment = found.captured().startsWith(u"--[[") && !found.captured().endsWith(u"]]");
            setCurrentBlockState(isOpenComment ? endsInLongComment : endsInCode);
        }
    }

private:
    enum BlockState { endsInCode, endsInLongComment };
};

/// Returns the indentation of the line that follows \p line.
QString indentAfter(const QString& line)
{
    static const QRegularExpression leading(QStringLiteral("^[ \t]*"));
    // A line opens a block if it ends in then, do, else, repeat, the parameters of a function, or a brace.
    static const QRegularExpression opener(QStringLiteral(R"((\b(then|do|else|repeat|function\b[^)]*\))|\{)\s*$)"));
    const QString indent = leading.match(line).captured();
    const QString withoutComment = line.section(QLatin1String("--"), 0, 0);
    if (withoutComment.contains(opener)) {
        return indent + kCodeIndent;
    }
    return indent;
}

}  // namespace

QFont codeFont()
{
    QFont font = uiFont(12);
    font.setFamilies(
        {QStringLiteral("DejaVu Sans Mono"), QStringLiteral("Consolas"), QStringLiteral("Noto Sans Mono CJK JP")});
    font.setStyleHint(QFont::Monospace);
    return font;
}

CodeEditor::CodeEditor(QWidget* parent) : QPlainTextEdit(parent), m_numbers(new QWidget(this))
{
    setLineWrapMode(NoWrap);
    setAcceptDrops(false);  // The window opens a file that is dropped.
    m_numbers->installEventFilter(this);
    auto* highlighter = new LuaHighlighter(document());
    const auto applyTheme = [this, highlighter] {
        setFont(codeFont());
        setTabStopDistance(fontMetrics().horizontalAdvance(kCodeIndent));
        highlighter->rehighlight();
        layOutNumbers();
    };
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, applyTheme);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeEditor::layOutNumbers);
    connect(this, &QPlainTextEdit::updateRequest, m_numbers, qOverload<>(&QWidget::update));
    applyTheme();
}

void CodeEditor::replaceText(const QString& text)
{
    QTextCursor all(document());
    all.beginEditBlock();
    all.select(QTextCursor::Document);
    all.insertText(text);
    all.endEditBlock();
    moveCursor(QTextCursor::Start);
}

void CodeEditor::markLine(int line)
{
    if (line <= 0) {
        setExtraSelections({});
        return;
    }
    QTextEdit::ExtraSelection mark;
    mark.cursor = QTextCursor(document()->findBlockByNumber(std::min(line, blockCount()) - 1));
    QColor tint = theme().failedText;
    tint.setAlphaF(0.14F);
    mark.format.setBackground(tint);
    mark.format.setProperty(QTextFormat::FullWidthSelection, true);
    setExtraSelections({mark});
    setTextCursor(mark.cursor);
}

void CodeEditor::layOutNumbers()
{
    const int digits = std::max(2, int(QString::number(blockCount()).size()));
    const int numbersWidth = (digits + 1) * fontMetrics().horizontalAdvance(u'0');
    setViewportMargins(numbersWidth, 0, 0, 0);
    m_numbers->setGeometry(viewport()->x() - numbersWidth, viewport()->y(), numbersWidth, viewport()->height());
}

void CodeEditor::paintNumbers()
{
    QPainter painter(m_numbers);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF row = blockBoundingGeometry(block).translated(contentOffset());
        if (row.top() > m_numbers->height()) {
            break;
        }
        const bool isMarked = !extraSelections().isEmpty() && extraSelections().front().cursor.block() == block;
        QFont numberFont = codeFont();
        numberFont.setBold(isMarked);
        painter.setFont(numberFont);
        painter.setPen(isMarked ? theme().failedText : theme().muted);
        const QString number = QString::number(block.blockNumber() + 1);
        painter.drawText(QPointF(m_numbers->width() - fontMetrics().horizontalAdvance(number + u' '),
                                 row.top() + block.layout()->lineAt(0).ascent()),
                         number);
    }
}

bool CodeEditor::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_numbers && event->type() == QEvent::Paint) {
        paintNumbers();
    }
    return QPlainTextEdit::eventFilter(watched, event);
}

void CodeEditor::resizeEvent(QResizeEvent* event)
{
    QPlainTextEdit::resizeEvent(event);
    layOutNumbers();
}

bool CodeEditor::focusNextPrevChild(bool isNext)
{
    // If the focus does not move, Qt passes the Tab key on to keyPressEvent().
    if (isNext && m_tabIndents) {
        return false;
    }
    // QPlainTextEdit would keep the focus in both directions.
    // NOLINTNEXTLINE(bugprone-parent-virtual-call)
    return QWidget::focusNextPrevChild(isNext);
}

void CodeEditor::focusInEvent(QFocusEvent* event)
{
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason) {
        m_tabIndents = false;
    }
    QPlainTextEdit::focusInEvent(event);
}

void CodeEditor::mousePressEvent(QMouseEvent* event)
{
    m_tabIndents = true;
    QPlainTextEdit::mousePressEvent(event);
}

void CodeEditor::keyPressEvent(QKeyEvent* event)
{
    m_tabIndents = event->key() != Qt::Key_Escape;
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        const QTextCursor cursor = textCursor();
        const QString beforeCursor = cursor.block().text().left(cursor.positionInBlock());
        insertPlainText(u'\n' + indentAfter(beforeCursor));
    } else if (event->key() == Qt::Key_Tab) {
        insertIndent();
    } else {
        QPlainTextEdit::keyPressEvent(event);
        unindentClosingKeyword(event->text());
    }
}

/// Indents the selected lines rather than replacing them. Without a selection, it inserts spaces at the cursor.
void CodeEditor::insertIndent()
{
    QTextCursor cursor = textCursor();
    cursor.beginEditBlock();
    if (cursor.hasSelection()) {
        const QTextBlock first = document()->findBlock(cursor.selectionStart());
        const QTextBlock last = document()->findBlock(cursor.selectionEnd() - 1);
        for (QTextBlock block = first; block != last.next(); block = block.next()) {
            QTextCursor(block).insertText(kCodeIndent);
        }
    } else {
        cursor.insertText(kCodeIndent);
    }
    cursor.endEditBlock();
}

/// Removes one level of indentation if \p typed has just completed a line that holds only "end", "else" or "until".
void CodeEditor::unindentClosingKeyword(const QString& typed)
{
    static const QRegularExpression closer(QStringLiteral(R"(^(\s*  )(end|else|until)$)"));
    const QTextBlock block = textCursor().block();
    const QRegularExpressionMatch match = closer.match(block.text());
    if (!match.hasMatch()) {
        return;
    }
    const bool isJustCompleted = match.captured(2).right(1) == typed;
    // A line that the user has already moved to the left stays where it is.
    const bool hasIndentOfBody = match.captured(1) == indentAfter(block.previous().text());
    if (isJustCompleted && hasIndentOfBody) {
        QTextCursor surplus(block);
        surplus.movePosition(QTextCursor::Right, QTextCursor::KeepAnchor, int(kCodeIndent.size()));
        surplus.removeSelectedText();
    }
}

}  // namespace gossip::ui

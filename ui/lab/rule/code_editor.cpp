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
    /// The state of a block is 1 if it ends inside a comment of several lines.
    void highlightBlock(const QString& line) override
    {
        static const QRegularExpression token(QStringLiteral(
            R"((--\[\[.*?(?:\]\]|$)|--.*)|("(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])*'?)|(\b\d[\d.]*(?:[eE][-+]?\d+)?)|)"
            R"(\b(and|break|do|else|elseif|end|false|for|function|goto|if|in|local|nil|not|or|repeat|return|then|)"
            R"(true|until|while)\b)"));
        const std::array colors = {theme().running, theme().cut, theme().slowText, theme().primary};
        const QString opening = QLatin1String(previousBlockState() == 1 ? "--[[" : "");
        setCurrentBlockState(0);
        for (const QRegularExpressionMatch& found : token.globalMatch(opening + line)) {
            const qsizetype start = std::max<qsizetype>(0, found.capturedStart() - opening.size());
            setFormat(int(start), int(found.capturedEnd() - opening.size() - start),
                      colors[std::size_t(found.lastCapturedIndex() - 1)]);
            setCurrentBlockState(int(found.captured().startsWith(u"--[[") && !found.captured().endsWith(u"]]")));
        }
    }
};

/// Returns the indentation of the line that follows \p line.
QString indentAfter(const QString& line)
{
    static const QRegularExpression leading(QStringLiteral("^[ \t]*"));
    static const QRegularExpression opener(QStringLiteral(R"((\b(then|do|else|repeat|function\b[^)]*\))|\{)\s*$)"));
    const QString indent = leading.match(line).captured();
    return line.section(QLatin1String("--"), 0, 0).contains(opener) ? indent + kCodeIndent : indent;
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
    const auto applyTheme = [this, highlighter = new LuaHighlighter(document())] {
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
        return setExtraSelections({});
    }
    QTextEdit::ExtraSelection mark{QTextCursor(document()->findBlockByNumber(std::min(line, blockCount()) - 1)), {}};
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
    // QPlainTextEdit would keep the focus in both directions.
    // NOLINTNEXTLINE(bugprone-parent-virtual-call)
    return !(isNext && m_tabIndents) && QWidget::focusNextPrevChild(isNext);
}

void CodeEditor::focusInEvent(QFocusEvent* event)
{
    m_tabIndents = m_tabIndents && event->reason() != Qt::TabFocusReason && event->reason() != Qt::BacktabFocusReason;
    QPlainTextEdit::focusInEvent(event);
}

void CodeEditor::mousePressEvent(QMouseEvent* event)
{
    m_tabIndents = true;
    QPlainTextEdit::mousePressEvent(event);
}

void CodeEditor::keyPressEvent(QKeyEvent* event)
{
    static const QRegularExpression closer(QStringLiteral(R"(^(\s*  )(end|else|until)$)"));
    QTextCursor cursor = textCursor();
    m_tabIndents = event->key() != Qt::Key_Escape;
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        insertPlainText(u'\n' + indentAfter(cursor.block().text().left(cursor.positionInBlock())));
    } else if (event->key() == Qt::Key_Tab) {  // It indents the selected lines rather than replacing them.
        const QTextBlock last = document()->findBlock(std::max(cursor.selectionStart(), cursor.selectionEnd() - 1));
        cursor.beginEditBlock();
        for (QTextBlock block = document()->findBlock(cursor.selectionStart()); block != last.next();
             block = block.next()) {
            (cursor.hasSelection() ? QTextCursor(block) : cursor).insertText(kCodeIndent);
        }
        cursor.endEditBlock();
    } else {
        QPlainTextEdit::keyPressEvent(event);
        const QTextBlock block = textCursor().block();
        const QRegularExpressionMatch closed = closer.match(block.text());
        if (closed.hasMatch() && closed.captured(2).right(1) == event->text() &&
            closed.captured(1) == indentAfter(block.previous().text())) {
            QTextCursor surplus(block);
            surplus.movePosition(QTextCursor::Right, QTextCursor::KeepAnchor, int(kCodeIndent.size()));
            surplus.removeSelectedText();
        }
    }
}

}  // namespace gossip::ui

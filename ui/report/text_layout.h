// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/canvas.h"

#include <QString>
#include <QTextLayout>

#include <memory>

namespace gossip::ui {

/// A paragraph broken into lines of a given width. Lengths are in points.
class TextLayout {
public:
    struct Style {
        double size = 9.5;
        QString color = QStringLiteral("ink");
        bool isBold = false;
        double leading = 1.55;  ///< Line spacing as a multiple of the font size.
        Qt::Alignment alignment = Qt::AlignLeft;
        int boldPrefixLength = 0;  ///< Number of leading characters that are bold regardless of isBold.
        bool isBalanced = false;   ///< Makes the lines about equally long, for headings.
        bool isMonospace = false;  ///< For shell commands and rules.
    };
    TextLayout(const QString& text, double width, const Style& style);

    [[nodiscard]] double height() const;
    void draw(const QPointF& topLeft, Canvas& canvas) const;

private:
    void breakLines(double width);
    void avoidWidow(double width);
    void balance(double width);
    /// The quality of a line break, from worst to best.
    enum class BreakQuality { insideWord, betweenWords, afterPunctuation };
    [[nodiscard]] static BreakQuality qualityOfBreak(const QString& text, int lineStart);
    [[nodiscard]] BreakQuality worstBreak() const;

    std::shared_ptr<QTextLayout> m_layout;
    Style m_style;
};

}  // namespace gossip::ui

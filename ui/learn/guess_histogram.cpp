// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/guess_histogram.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {
constexpr Px kTextRow(20);
constexpr Px kTallestColumn(80);
}  // namespace

GuessHistogram::GuessHistogram(const gossip::LessonStep& step, gossip::StepTally tally, QWidget* parent)
    : QWidget(parent),
      m_tally(std::move(tally)),
      m_axis(step.limits.empty() ? tr("Number of pupils by their guess [%]") : tr("Number of pupils by their answer"))
{
    QStringList spoken;
    for (std::size_t bin = 0; bin < m_tally.counts.size(); ++bin) {
        m_names << textInCurrentLanguage(gossip::binName(step, bin));
        spoken << QStringLiteral("%1: %2").arg(m_names.last(), QString::number(m_tally.counts[bin]));
    }
    setAccessibleName(m_axis);
    setAccessibleDescription(spoken.join(QStringLiteral("; ")));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    updateOnThemeChange(this);
}

QSize GuessHistogram::sizeHint() const
{
    return {0, kTallestColumn.rounded() + 4 * kTextRow.rounded()};
}

void GuessHistogram::paintEvent(QPaintEvent*)
{
    const Theme& colors = theme();
    QPainter painter(this);
    const double wide = width() / double(m_names.size());
    const double baselineY = 2.0 * kTextRow + kTallestColumn;
    const int most = std::max(1, *std::max_element(m_tally.counts.begin(), m_tally.counts.end()));
    const auto write = [&](double middle, double top, const QString& text) {
        const double room = painter.fontMetrics().horizontalAdvance(text) + 2.0;
        const double left = std::max(0.0, std::min(middle - room / 2.0, width() - room));
        painter.drawText(QRectF(left, top, room, kTextRow), Qt::AlignCenter, text);
    };
    for (std::size_t bin = 0; bin < m_tally.counts.size(); ++bin) {
        const bool isRight = bin == m_tally.correctBin;
        const double middle = wide * (double(bin) + 0.5);
        const double high = kTallestColumn * m_tally.counts[bin] / most;
        painter.setFont(uiFont(13, isRight));
        painter.setPen(colors.ink);
        if (isRight) {
            painter.setPen(QPen(colors.ink, 1.0, Qt::DotLine));
            painter.drawLine(QPointF(middle, kTextRow), QPointF(middle, baselineY - high - kTextRow));
            write(middle, 0.0, tr("Measured: %1").arg(percentText(std::round(100.0 * m_tally.truth) / 100.0, 0)));
        }
        painter.fillRect(QRectF(middle - 0.4 * wide, baselineY - high, 0.8 * wide, high),
                         isRight ? colors.primary : colors.resting);
        write(middle, baselineY - high - kTextRow, QString::number(m_tally.counts[bin]));
        write(middle, baselineY, m_names[qsizetype(bin)]);
    }
    painter.fillRect(QRectF(0.0, baselineY, width(), 1.0), colors.border);
    painter.setFont(uiFont(12));
    painter.setPen(colors.muted);
    write(width() / 2.0, baselineY + kTextRow, m_axis);
}

}  // namespace gossip::ui

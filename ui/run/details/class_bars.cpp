// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/class_bars.h"

#include "ui/common/theme/theme.h"

#include <QFontMetricsF>
#include <QLocale>
#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kClassRowHeight(17);  // px
constexpr Px kClassNameWidth(88);
constexpr Px kClassCountWidth(48);

}  // namespace

ClassBars::ClassBars(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    updateOnThemeChange(this);
}

void ClassBars::setCounts(const std::vector<std::uint32_t>& counts, const QStringList& classes, std::uint32_t fullScale)
{
    m_bars.clear();
    m_omittedClasses = 0;
    m_omittedImages = 0;
    m_fullScale = fullScale;
    for (int label = 0; label < int(counts.size()); ++label) {
        m_bars.push_back({classes.value(label, QString::number(label)), counts[std::size_t(label)]});
    }
    if (m_bars.size() > kMaxBars) {
        std::stable_sort(m_bars.begin(), m_bars.end(), [](const Bar& a, const Bar& b) { return a.count > b.count; });
        for (auto bar = m_bars.begin() + kMaxBars; bar != m_bars.end(); ++bar) {
            m_omittedImages += bar->count;
        }
        m_omittedClasses = int(m_bars.size()) - kMaxBars;
        m_bars.resize(kMaxBars);
    }
    setAccessibleDescription(text());
    updateGeometry();
    update();
}

QString ClassBars::text() const
{
    QStringList parts;
    for (const Bar& bar : m_bars) {
        parts << tr("%1: %2").arg(bar.name, QLocale().toString(bar.count));
    }
    return parts.join(tr(", "));
}

QSize ClassBars::sizeHint() const
{
    return {220, int(kClassRowHeight * double(m_bars.size() + (m_omittedClasses > 0 ? 1 : 0)))};
}

void ClassBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(uiFont(12));
    const QFontMetricsF metrics(painter.font());
    const double barWidth = width() - kClassNameWidth - kClassCountWidth - 6;
    double y = 0.0;
    for (const Bar& bar : m_bars) {
        painter.setPen(bar.count > 0 ? theme().ink : theme().muted);
        painter.drawText(QRectF(0, y, kClassNameWidth - 6, kClassRowHeight), int(Qt::AlignRight | Qt::AlignVCenter),
                         metrics.elidedText(bar.name, Qt::ElideRight, kClassNameWidth - 6));
        const double length = m_fullScale > 0 ? barWidth * double(bar.count) / double(m_fullScale) : 0.0;
        painter.fillRect(QRectF(kClassNameWidth, y + 3, barWidth, kClassRowHeight - 6), theme().background);
        painter.fillRect(QRectF(kClassNameWidth, y + 3, length, kClassRowHeight - 6), theme().gauge);
        painter.fillRect(QRectF(kClassNameWidth, y + 3, 1, kClassRowHeight - 6), theme().border);
        painter.drawText(QRectF(width() - kClassCountWidth, y, kClassCountWidth, kClassRowHeight),
                         int(Qt::AlignRight | Qt::AlignVCenter), QLocale().toString(bar.count));
        y += kClassRowHeight;
    }
    painter.setPen(theme().muted);
    if (m_omittedClasses > 0) {
        painter.drawText(QRectF(0, y, width(), kClassRowHeight), int(Qt::AlignRight | Qt::AlignVCenter),
                         tr("%n further classes", nullptr, m_omittedClasses) + QStringLiteral("  ") +
                             QLocale().toString(m_omittedImages));
    }
}

}  // namespace gossip::ui

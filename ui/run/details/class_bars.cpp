// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/class_bars.h"

#include <QLocale>

#include <algorithm>
#include <numeric>

namespace gossip::ui {

ClassBars::ClassBars(QWidget* parent) : PlotView(parent, Height::fitted) {}

void ClassBars::setCounts(const std::vector<std::uint32_t>& counts, const QStringList& classes, std::uint32_t fullScale)
{
    std::vector<std::size_t> order(counts.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    if (order.size() > kMaxBars) {
        std::ranges::stable_sort(order, [&counts](std::size_t a, std::size_t b) { return counts[a] > counts[b]; });
    }
    report::BarFigure chart{.title = {}, .x = {.maximum = fullScale}, .bars = {}};
    QStringList spoken;
    std::uint32_t omitted = 0;
    for (const std::size_t label : order) {
        if (chart.bars.size() == kMaxBars) {
            omitted += counts[label];
            continue;
        }
        const QString name = classes.value(qsizetype(label), QString::number(label));
        const QString count = QLocale().toString(counts[label]);
        chart.bars.push_back({.name = literalText(name),
                              .colorRole = report::ColorRole::gauge,
                              .value = counts[label],
                              .label = literalText(count)});
        spoken << tr("%1: %2").arg(name, count);
    }
    if (order.size() > kMaxBars) {
        chart.bars.push_back({.name = literalText(tr("%n more classes", nullptr, int(order.size()) - kMaxBars)),
                              .value = {},
                              .label = literalText(QLocale().toString(omitted))});
    }
    setFigure(std::move(chart));
    setAccessibleDescription(spoken.join(tr(", ")));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/guess_histogram.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"

#include <QStringList>

#include <utility>

namespace gossip::ui {

GuessHistogram::GuessHistogram(const gossip::LessonStep& step, const gossip::StepTally& tally, QWidget* parent)
    : PlotView(parent, Height::fitted)
{
    setAccessibleName(step.limits.empty() ? tr("Students by prediction [%]") : tr("Students by answer"));
    const QString measured = withLocalPercentSigns(
        tr("Measured: %1").arg(QString::fromStdString(gossip::formatLessonValue(step.observed, tally.truth))));
    report::BarFigure chart{.title = literalText(accessibleName()), .x = {}, .bars = {}};
    QStringList spoken;
    for (std::size_t bin = 0; bin < tally.counts.size(); ++bin) {
        const bool isRight = bin == tally.correctBin;
        const QString name = textInCurrentLanguage(gossip::binName(step, bin));
        const QString count = QString::number(tally.counts[bin]);
        chart.bars.push_back({.name = literalText(name),
                              .colorRole = isRight ? report::ColorRole::primary : report::ColorRole::isolated,
                              .value = tally.counts[bin],
                              .label = literalText(isRight ? QStringLiteral("%1  ← %2").arg(count, measured) : count)});
        spoken << QStringLiteral("%1: %2").arg(name, count);
    }
    setFigure(std::move(chart));
    setAccessibleDescription(spoken.join(QStringLiteral("; ")));
}

}  // namespace gossip::ui

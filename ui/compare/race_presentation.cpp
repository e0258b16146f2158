// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/race_presentation.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/plot/plot_view.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/report/report_language.h"

#include <gossip/scenario/key_labels.h>

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <limits>
#include <utility>

namespace gossip::ui {

// lupdate takes a qualified return type for the context of the texts in a function.
using report::Bar;
using report::BarFigure;

namespace {

struct RaceBarsTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::RaceBarsTr)
};

using RaceState = gossip::RaceProgress::State;

/// Returns true if all runs of a protocol have ended and none has a time to the target.
bool hasEndedWithoutTime(const gossip::RaceProgress& progress)
{
    return progress.state == RaceState::missed || progress.state == RaceState::finished;
}

/// Returns the key by which the bars are sorted. Rows move only when a result is final.
std::pair<int, double> raceBarRank(const gossip::RaceProgress& bar)
{
    return {-bar.reached, bar.state == RaceState::reached ? bar.seconds
                          : hasEndedWithoutTime(bar)      ? -bar.accuracy.value_or(0.0)
                                                          : std::numeric_limits<double>::infinity()};
}

Bar raceBar(const gossip::RaceProgress& progress)
{
    Bar bar{.name = literalText(protocolText(progress.protocol)),
            .colorRole = report::colorRoleOf(progress.protocol),
            .value = {},
            .label = {},
            .cells = {literalText(percentText(progress.accuracy)), literalText(percentText(progress.localAccuracy)),
                      literalText(QStringLiteral("–"))}};
    const QString time = secondsText(progress.seconds);
    if (progress.state == RaceState::missed) {
        bar.label = literalText(RaceBarsTr::tr("Target not reached in %1").arg(time));
    } else if (progress.seconds > 0.0) {
        bar.value = progress.seconds;
        bar.waited = progress.waitedShare * progress.seconds;
        bar.interval = progress.interval;
        bar.label = literalText(
            progress.state == RaceState::running ? RaceBarsTr::tr("%1, running").arg(time)
            : progress.state == RaceState::reached && progress.reached < progress.seeds
                ? RaceBarsTr::tr("%1 (reached in %2 of %3 runs)").arg(time).arg(progress.reached).arg(progress.seeds)
                : time);
        bar.cells.back() = literalText(byteCountText(progress.bytes));
    }
    return bar;
}

BarFigure finalAccuracyBars(const std::vector<gossip::RaceProgress>& protocols, gossip::Metric metric)
{
    BarFigure chart{.title = literalText(RaceBarsTr::tr("%1 at the end of training").arg(metricTitleText(metric))),
                    .x = {.title = literalText(metricTitleText(metric)), .isPercent = true, .maximum = 1.0},
                    .bars = {},
                    .columns = {literalText(RaceBarsTr::tr("Local models")),
                                literalText(RaceBarsTr::tr("Training time")),
                                literalText(RaceBarsTr::tr("Data sent"))}};
    for (const gossip::RaceProgress& progress : protocols) {
        chart.bars.push_back(
            {.name = literalText(protocolText(progress.protocol)),
             .colorRole = report::colorRoleOf(progress.protocol),
             .value = progress.accuracy,
             .interval = progress.accuracyInterval,
             .label = literalText(percentText(progress.accuracy)),
             .cells = {literalText(percentText(progress.localAccuracy)), literalText(secondsText(progress.seconds)),
                       literalText(byteCountText(progress.bytes))}});
    }
    return chart;
}

}  // namespace

BarFigure raceBars(std::vector<gossip::RaceProgress> protocols, const gossip::Scenario& scenario)
{
    std::ranges::stable_sort(protocols, {}, raceBarRank);
    const double target = scenario.effectiveTargetAccuracy();
    const gossip::Metric metric = scenario.evaluation.metric;
    if (!protocols.empty() && std::ranges::all_of(protocols, hasEndedWithoutTime)) {
        return finalAccuracyBars(protocols, metric);
    }
    BarFigure chart{
        .title = literalText(target > 0.0
                                 ? RaceBarsTr::tr("Time to target accuracy: %1").arg(targetAccuracyText(target, metric))
                                 : RaceBarsTr::tr("Training time")),
        .x = {literalText(scenario.clock == gossip::Clock::simulated ? RaceBarsTr::tr("Simulated time [s]")
                                                                     : RaceBarsTr::tr("Time [s]"))},
        .bars = {},
        .hatchingLabel = literalText(RaceBarsTr::tr("Waiting for other workers or the network")),
        .columns = {literalText(metricTitleText(metric)), literalText(RaceBarsTr::tr("Local models")),
                    literalText(target > 0.0 ? RaceBarsTr::tr("Data to target") : RaceBarsTr::tr("Data sent"))}};
    for (const gossip::RaceProgress& progress : protocols) {
        chart.bars.push_back(raceBar(progress));
        if (progress.state == RaceState::running && progress.seconds > 0.0) {
            // Running bars are all equally long, so the axis grows in steps to make their growth visible.
            chart.x.maximum = std::max(chart.x.maximum.value_or(0.0), niceStep(1.05 * progress.seconds));
        }
    }
    return chart;
}

QString effectiveSettingsText(const std::vector<gossip::ArmResult>& standings)
{
    QStringList lines;
    for (const gossip::ArmResult& standing : standings) {
        gossip::SettingLabel label;
        for (const gossip::EffectiveSetting& setting : standing.settings) {
            label.push_back(
                {gossip::settingLabel(standing.protocol, setting.key), gossip::valueLabel(setting.key, setting.value)});
        }
        if (!label.empty()) {
            lines << QStringLiteral("%1: %2").arg(
                engineText(gossip::choiceLabel("protocol.id", standing.protocol)),
                settingText(label, [](const std::string& each) { return engineText(each); }));
        }
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace gossip::ui

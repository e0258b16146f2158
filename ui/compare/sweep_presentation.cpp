// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/sweep_presentation.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/report/report_language.h"

#include <gossip/experiment/sweep_labels.h>
#include <gossip/scenario/key_labels.h>

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <optional>

namespace gossip::ui {

namespace {

struct SweepPresentationTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::SweepPresentationTr)
};

QString bytesText(double value)
{
    return byteCountText(std::uint64_t(value));
}

QString shareText(double value)
{
    return percentText(value);
}

QString distanceText(double value)
{
    return numberText(value);
}

struct SweepMetricSource {
    SweepChartMetric metric;
    std::optional<gossip::SeedStats> gossip::ArmResult::*spread;
};

bool measuresTimeToTarget(const gossip::Scenario& scenario)
{
    return scenario.workload == gossip::Workload::training && scenario.effectiveTargetAccuracy() > 0.0;
}

/// The metrics that a sweep can optimize come first, in the order of SweepMeasure.
std::vector<SweepMetricSource> sweepMetricSources(const gossip::Scenario& scenario, bool usesValidation)
{
    using Setting = gossip::ArmResult;
    std::vector<SweepMetricSource> measures;
    if (measuresTimeToTarget(scenario)) {
        const QString target = compactPercentText(scenario.effectiveTargetAccuracy());
        const QString goal = usesValidation ? SweepPresentationTr::tr("%1 on validation data").arg(target) : target;
        measures = {{{SweepPresentationTr::tr("Time to %1").arg(goal), secondsText, false, false, false, true},
                     &Setting::timeToTargetS},
                    {{SweepPresentationTr::tr("Data sent to reach %1").arg(goal), bytesText, false, false, true},
                     &Setting::bytesToTarget}};
    }
    if (scenario.workload == gossip::Workload::training) {
        measures.push_back({{scenario.evaluation.metric == gossip::Metric::balancedAccuracy
                                 ? SweepPresentationTr::tr("Balanced test accuracy")
                                 : SweepPresentationTr::tr("Final test accuracy"),
                             shareText, true, true},
                            &Setting::accuracy});
        measures.push_back({{SweepPresentationTr::tr("Final training loss"), distanceText}, &Setting::trainLoss});
    }
    measures.push_back(
        {{SweepPresentationTr::tr("Final parameter divergence"), distanceText}, &Setting::consensusDistance});
    measures.push_back(
        {{SweepPresentationTr::tr("Total data sent"), bytesText, false, false, true}, &Setting::bytesSent});
    measures.push_back(
        {{SweepPresentationTr::tr("Share of time spent waiting"), shareText, false, true}, &Setting::waitedShare});
    return measures;
}

QString translated(const std::string& text)
{
    return engineText(text);
}

}  // namespace

SweepKey sweepKey(const std::string& path)
{
    const gossip::FieldInfo key = gossip::describeKey(path);
    const bool isPercent = gossip::isPercent(key.path);
    return {path, engineText(gossip::keyLabel(path)), isPercent ? QStringLiteral("%") : engineText(key.unit),
            isPercent};
}

SweepTable sweepTable(const gossip::ExperimentPlan& plan, const std::vector<gossip::TrialResult>& rows)
{
    const std::vector<gossip::ArmResult> settings = gossip::sweepSettings(plan, rows);
    const std::vector<SweepMetricSource> measures = sweepMetricSources(
        plan.firstScenario,
        std::ranges::any_of(rows, [](const gossip::TrialResult& row) { return row.validationScore.has_value(); }));
    SweepTable table;
    table.hasTargetMetrics = measuresTimeToTarget(plan.firstScenario);
    for (const SweepMetricSource& measure : measures) {
        table.metrics.push_back(measure.metric);
    }
    for (const gossip::ArmResult& setting : settings) {
        SweepPoint& point = table.points.emplace_back();
        point.run = setting.run;
        point.runs = setting.runs;
        for (const SweepMetricSource& measure : measures) {
            point.metrics.push_back(setting.*measure.spread);
        }
    }
    for (const gossip::SweepDimension& difference : gossip::sweepDimensions(plan, rows)) {
        SweepAxis& axis = table.axes.emplace_back(SweepAxis{engineText(gossip::keyLabel(difference.key))});
        axis.numbers = difference.numbers;
        for (const std::string& value : difference.values) {
            axis.values << engineText(gossip::valueLabel(difference.key, value));
            if (difference.key == "protocol.id") {
                axis.protocols.push_back(value.substr(1, value.size() - 2));  // Strip the JSON quotation marks.
            }
        }
        for (std::size_t i = 0; i < settings.size(); ++i) {
            table.points[i].valueIndices.push_back(difference.valueIndices[i]);
        }
    }
    if (const std::optional<std::size_t> best = gossip::bestSetting(plan, settings)) {
        table.points[*best].isBest = true;
    }
    for (const std::size_t place : gossip::sweepParetoFront(settings)) {
        table.points[place].isOnFront = true;
    }
    return table;
}

int objectiveMetricIndex(const gossip::ExperimentPlan& plan)
{
    return measuresTimeToTarget(plan.firstScenario) ? int(plan.goal.best) : 0;
}

QString sweepSettingName(const gossip::ExperimentPlan& plan, const gossip::Trial& run)
{
    return settingText(gossip::sweepSettingLabel(plan, run), translated);
}

SweepSummary sweepSummary(const gossip::ExperimentPlan& plan, const std::vector<gossip::TrialResult>& rows)
{
    const gossip::SettingLabelMap names = gossip::sweepSettingLabels(plan, rows);
    const gossip::SweepFindings findings = gossip::sweepFindings(plan, rows);
    const auto textsOf = [&names](const std::vector<gossip::LocalizedText>& sentences) {
        QStringList texts;
        for (const gossip::LocalizedText& sentence : sentences) {
            texts << withLocalPercentSigns(formatLocalizedText(sentence, translated, names));
        }
        return texts;
    };
    const QStringList verdict = textsOf(findings.verdict);
    return {verdict.front(), verdict.mid(1), textsOf(findings.caveats)};
}

}  // namespace gossip::ui

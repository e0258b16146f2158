// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/sweep_result.h>

#include "experiment/sweep_runs.h"

#include <gossip/core/format.h>
#include <gossip/scenario/key_labels.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <set>
#include <utility>

namespace gossip {

namespace {

/// Formats the mean and the largest deviation of any seed from it, such as "21.0 ± 1.3".
template <class Show>
std::string formatSeedStats(const SeedStats& stats, const Show& show)
{
    return stats.count > 1 ? show(stats.mean) + " ± " + show(stats.maxDeviation()) : show(stats.mean);
}

/// Builds the findings of one sweep.
class FindingsBuilder {
public:
    FindingsBuilder(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
        : m_plan(plan),
          m_rows(rows),
          m_settings(sweepSettings(plan, rows))
    {}

    std::vector<LocalizedText> build()
    {
        if (m_rows.empty()) {
            addFinding(GOSSIP_TEXT("No run has come to its end yet."));
            return std::move(m_findings);
        }
        if (sweep::rankSettings(m_plan, m_settings, m_plan.goal.best).empty()) {
            addFinding(GOSSIP_TEXT("No setting keeps to the limits of the goal."));
        } else {
            addGoalFindings();
            addOtherMeasures();
        }
        addFailures();
        return std::move(m_findings);
    }

private:
    void addFinding(std::string sentence, std::vector<TextArgument> arguments = {})
    {
        m_findings.push_back({std::move(sentence), std::move(arguments)});
    }

    [[nodiscard]] TextArgument nameOf(const ArmResult& setting) const
    {
        return translatable(sweep::settingName(m_plan, m_plan.runs[setting.run]));
    }

    void addGoalFindings()
    {
        addBestSetting(m_plan.goal.best);
        if (m_plan.kind == SweepKind::halving) {
            const auto tried =
                std::count_if(m_plan.runs.begin(), m_plan.runs.end(), [](const Trial& run) { return run.round == 0; });
            addFinding(GOSSIP_TEXT("Of %1 settings, the best %2 ran to the end."),
                       {std::to_string(tried), std::to_string(m_settings.size())});
        }
        if (const std::optional<std::size_t> best = bestSetting(m_plan, m_settings)) {
            addConfidence(*best);
            addRangeEdgeWarnings(*best);
        }
    }

    /// Adds the best setting in each of the other measures. Without an accuracy or a target, there is only one.
    void addOtherMeasures()
    {
        if (m_plan.firstScenario.workload != Workload::training ||
            m_plan.firstScenario.effectiveTargetAccuracy() <= 0.0) {
            return;
        }
        for (const SweepMeasure other :
             {SweepMeasure::timeToTarget, SweepMeasure::bytesToTarget, SweepMeasure::accuracy}) {
            if (other != m_plan.goal.best) {
                addBestSetting(other);
            }
        }
    }

    void addBestSetting(SweepMeasure measure)
    {
        const ArmResult& best = m_settings[sweep::rankSettings(m_plan, m_settings, measure).front()];
        const std::string goal = formatCompactPercent(m_plan.firstScenario.effectiveTargetAccuracy());
        const std::optional<SeedStats>& metric = best.*sweep::rankingMetric(m_plan, measure).metric;
        if (!metric) {
            if (measure == SweepMeasure::timeToTarget) {
                addFinding(GOSSIP_TEXT("No setting reached %1."), {goal});
            }
        } else if (m_plan.firstScenario.workload != Workload::training) {
            addFinding(GOSSIP_TEXT("Closest together at the end: %1, at a distance of %2."),
                       {nameOf(best), formatSeedStats(*metric, formatDistance)});
        } else if (measure == SweepMeasure::timeToTarget) {
            addFinding(GOSSIP_TEXT("Soonest at %1: %2, after %3 s."),
                       {goal, nameOf(best), formatSeedStats(*metric, formatSeconds)});
        } else if (measure == SweepMeasure::bytesToTarget) {
            addFinding(GOSSIP_TEXT("Least traffic until %1: %2, with %3."),
                       {goal, nameOf(best), formatSeedStats(*metric, formatBytes)});
        } else {
            addFinding(GOSSIP_TEXT("Most accurate at the end: %1, with %2."),
                       {nameOf(best), formatSeedStats(*metric, formatCompactPercent)});
        }
    }

    /// Reports whether the best setting may have won by chance, judged by the variation over the seeds and by the
    /// winner for each single seed.
    void addConfidence(std::size_t best)
    {
        if (m_settings.size() < 2) {
            return;
        }
        if (m_plan.seeds.size() < 2) {
            addFinding(GOSSIP_TEXT("One seed does not show what is chance: run the best settings with several."));
            return;
        }
        const auto [metric, sign] = sweep::rankingMetric(m_plan, m_plan.goal.best);
        const auto bestEnd = [sign = sign](const SeedStats& stats) {
            return sign > 0.0 ? stats.minimum : -stats.maximum;
        };
        const auto worstEnd = [sign = sign](const SeedStats& stats) {
            return sign > 0.0 ? stats.maximum : -stats.minimum;
        };
        const SeedStats& own = *(m_settings[best].*metric);
        const bool hasAll = own.count == m_settings[best].runs;  // A seed without a value counts as infinitely bad.
        const double worst = hasAll ? worstEnd(own) : std::numeric_limits<double>::infinity();
        int tiedCount = -1;  // The loop also counts the best setting itself.
        for (const std::size_t place : sweep::rankSettings(m_plan, m_settings, m_plan.goal.best)) {
            const std::optional<SeedStats>& other = m_settings[place].*metric;
            tiedCount += other && bestEnd(*other) <= worst ? 1 : 0;
        }
        if (tiedCount == 0) {
            addFinding(GOSSIP_TEXT("That is clear: no other setting comes within the spread of its seeds."));
        } else {
            addFinding(GOSSIP_TEXT("That is not clear. Other settings within the spread of its seeds: %1."),
                       {std::to_string(tiedCount)});
        }
        addSeedAgreement(best);
    }

    void addSeedAgreement(std::size_t best)
    {
        const Trial& winner = m_plan.runs[m_settings[best].run];
        int same = 0;
        int seeds = 0;
        for (const std::uint64_t seed : m_plan.seeds) {
            std::vector<TrialResult> alone;
            std::copy_if(m_rows.begin(), m_rows.end(), std::back_inserter(alone),
                         [&](const TrialResult& row) { return m_plan.runs[row.run].seed == seed; });
            const std::vector<ArmResult> settings = sweepSettings(m_plan, alone);
            if (const std::optional<std::size_t> first = bestSetting(m_plan, settings)) {
                const Trial& run = m_plan.runs[settings[*first].run];
                same += run.protocol == winner.protocol && run.values == winner.values ? 1 : 0;
                ++seeds;
            }
        }
        addFinding(GOSSIP_TEXT("With %1 of %2 seeds alone the same setting comes first."),
                   {std::to_string(same), std::to_string(seeds)});
    }

    void addRangeEdgeWarnings(std::size_t best)
    {
        const Trial& winner = m_plan.runs[m_settings[best].run];
        for (std::size_t i = 0; i < m_plan.keys.size(); ++i) {
            const std::string& key = m_plan.keys[i];
            const std::optional<double> value = sweep::parseJsonNumber(winner.values[i]);
            const FieldInfo allowed = describeKey(key);
            if (!value || allowed.minimum == allowed.maximum || !sweep::keyAppliesTo(m_plan, winner.protocol, key)) {
                continue;
            }
            std::set<double> tried;
            for (const Trial& run : m_plan.runs) {
                const std::optional<double> other = sweep::parseJsonNumber(run.values[i]);
                if (other && run.protocol == winner.protocol) {
                    tried.insert(*other);
                }
            }
            if (tried.size() < 2) {
                continue;
            }
            const TextArgument setTo = translatable(sweep::formatKeyValue(key, winner.values[i]));
            if (*value == *tried.begin() && *value > allowed.minimum) {
                addFinding(GOSSIP_TEXT("%1 is the smallest that was tried: a better one may lie below."), {setTo});
            } else if (*value == *tried.rbegin() && *value < allowed.maximum) {
                addFinding(GOSSIP_TEXT("%1 is the largest that was tried: a better one may lie above."), {setTo});
            }
        }
    }

    void addFailures()
    {
        const auto failed = std::count_if(m_rows.begin(), m_rows.end(),
                                          [](const TrialResult& row) { return row.outcome == RunState::failed; });
        if (failed > 0) {
            addFinding(GOSSIP_TEXT("In %1 of %2 runs the training diverged."),
                       {std::to_string(failed), std::to_string(m_rows.size())});
        }
        if (m_plan.duplicateRuns > 0) {
            addFinding(GOSSIP_TEXT("%1 runs equal others: what differs in them does not count for their protocol."),
                       {std::to_string(m_plan.duplicateRuns)});
        }
    }

    const ExperimentPlan& m_plan;
    const std::vector<TrialResult>& m_rows;
    std::vector<ArmResult> m_settings;
    std::vector<LocalizedText> m_findings;
};

}  // namespace

std::vector<LocalizedText> sweepFindings(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    return FindingsBuilder(plan, rows).build();
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/run_insights.h"

#include "ui/common/format.h"

#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kObservationDelayS = 5.0;           // Time after a fault at which its effect is assessed.
constexpr double kStepRateWindowS = 3.0;             // Window over which steps per second are measured.
constexpr double kCrashMergeWindowS = 1.0;           // Crashes this close together count as one.
constexpr double kSignificantAccuracyChange = 0.02;  // Larger than the usual noise.
constexpr double kNegligibleAccuracyChange = 0.01;
constexpr double kDistanceRoseRatio = 1.25;
constexpr double kDistanceFellRatio = 0.8;
constexpr double kDecayDistanceRatio = 0.6;  // A step decay reduces the distance far more than noise does.
constexpr double kStepRateKeptRatio = 0.85;
constexpr double kStepRateLostRatio = 0.6;
constexpr std::size_t kMaxInsightNames = 4;

std::optional<double> meanOverWorkers(const std::vector<std::optional<double>>& values, const std::vector<int>& which)
{
    double sum = 0.0;
    for (const int i : which) {
        if (i < 0 || std::size_t(i) >= values.size() || !values[std::size_t(i)]) {
            return std::nullopt;
        }
        sum += *values[std::size_t(i)];
    }
    return which.empty() ? std::nullopt : std::optional(sum / double(which.size()));
}

}  // namespace

void InsightDetector::start(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    *this = {};
    m_scenario = scenario;
    m_siteLimit = gossip::singleSiteAccuracyLimit(scenario, dataset);
    m_target = gossip::TargetAccuracyMonitor(scenario);
}

std::vector<Insight> InsightDetector::apply(const gossip::RunUpdate& update)
{
    std::vector<Insight> insights;
    // Interleave events and records by time, so that an event's baseline is the last record before it.
    auto event = update.delta.events.begin();
    for (const gossip::Record& record : update.delta.records) {
        for (; event != update.delta.events.end() && event->timeS <= record.metrics.timeS; ++event) {
            process(*event);
        }
        process(record, insights);
    }
    for (; event != update.delta.events.end(); ++event) {
        process(*event);
    }
    insights.insert(insights.end(), m_eventInsights.begin(), m_eventInsights.end());
    m_eventInsights.clear();
    return insights;
}

void InsightDetector::process(const gossip::Event& event)
{
    if (event.kind == gossip::EventKind::diverged || event.kind == gossip::EventKind::rejected) {
        Insight insight;
        insight.kind = event.kind == gossip::EventKind::diverged ? Insight::Kind::diverged : Insight::Kind::rejected;
        insight.atS = insight.observedS = event.timeS;
        insight.name = m_scenario.workerName(event.worker.value_or(gossip::kServerNode));
        if (event.from) {
            insight.other = m_scenario.workerName(*event.from);
        }
        m_eventInsights.push_back(insight);
        m_pending.reset();
        return;
    }
    if (!event.fault) {
        return;
    }
    const gossip::Fault& fault = *event.fault;
    const bool ends = event.phase == gossip::Event::Phase::ends;
    const bool isSameBurst = m_pending && event.timeS - m_pending->atS < kCrashMergeWindowS;
    if (!ends && fault.kind == gossip::FaultKind::crash && isSameBurst &&
        m_pending->type == PendingChange::Type::crash) {
        m_pending->workers.insert(m_pending->workers.end(), fault.workers.begin(), fault.workers.end());
        return;
    }
    m_pending.reset();  // Any later effect could have two causes.
    if (ends) {
        return fault.kind == gossip::FaultKind::partition
                   ? beginObserving(PendingChange::Type::heal, event.timeS, fault)
                   : void();
    }
    switch (fault.kind) {
    case gossip::FaultKind::partition:
        return beginObserving(PendingChange::Type::partition, event.timeS, fault);
    case gossip::FaultKind::heal:
        return beginObserving(PendingChange::Type::heal, event.timeS, fault);
    case gossip::FaultKind::crash:
        return beginObserving(PendingChange::Type::crash, event.timeS, fault);
    case gossip::FaultKind::network:
        return beginObserving(PendingChange::Type::network, event.timeS, fault);
    case gossip::FaultKind::probability:
        return beginObserving(PendingChange::Type::probability, event.timeS, fault);
    case gossip::FaultKind::slow:
        if (fault.factor > 1.0) {
            beginObserving(PendingChange::Type::slow, event.timeS, fault);
        }
        return;
    case gossip::FaultKind::rejoin:
    case gossip::FaultKind::link:
    case gossip::FaultKind::corrupt:
        return;  // There is no insight about their effect.
    }
}

void InsightDetector::beginObserving(PendingChange::Type type, double atS, const gossip::Fault& fault)
{
    m_pending = PendingChange{type, atS, fault.workers, fault.probability, m_latest, stepRates(atS - kStepRateWindowS)};
}

std::vector<double> InsightDetector::stepRates(double sinceS) const
{
    const auto from = std::find_if(m_recentSteps.begin(), m_recentSteps.end(),
                                   [sinceS](const StepCounts& steps) { return steps.timeS >= sinceS; });
    if (from == m_recentSteps.end()) {
        return {};
    }
    const StepCounts& last = m_recentSteps.back();
    const double seconds = last.timeS - from->timeS;
    if (seconds < 0.5 * kStepRateWindowS || from->workers.size() != last.workers.size()) {
        return {};
    }
    std::vector<double> perSecond;
    for (std::size_t i = 0; i < last.workers.size(); ++i) {
        perSecond.push_back((double(last.workers[i]) - double(from->workers[i])) / seconds);
    }
    return perSecond;
}

void InsightDetector::process(const gossip::Record& record, std::vector<Insight>& insights)
{
    const double epochsBefore = m_latest.epochs;
    updateSample(record);
    detectMilestones(record, insights);
    detectLearningRateDecay(epochsBefore);
    if (m_pending && m_latest.timeS >= m_pending->atS + kObservationDelayS && record.metrics.testAccuracy) {
        conclude(record, insights);
        m_pending.reset();
    }
}

void InsightDetector::updateSample(const gossip::Record& record)
{
    const gossip::MetricsRow& row = record.metrics;
    m_latest.timeS = row.timeS;
    m_latest.epochs = row.epochs;
    m_latest.sent = row.messagesSent;
    m_latest.lost = row.messagesLost;
    const gossip::Metric metric = m_scenario.evaluation.metric;
    if (const std::optional<double> score = gossip::scoreOf(row, metric)) {
        m_latest.accuracy = score;
    }
    if (row.consensusDistance) {
        m_latest.distance = row.consensusDistance;
    }
    for (const gossip::WorkerRow& worker : record.workers) {
        if (worker.worker < 0) {
            continue;
        }
        if (std::size_t(worker.worker) >= m_latest.workers.size()) {
            m_latest.workers.resize(std::size_t(worker.worker) + 1);
        }
        if (const std::optional<double> score = gossip::scoreOf(worker, metric)) {
            m_latest.workers[std::size_t(worker.worker)] = score;
        }
    }
    StepCounts steps{row.timeS, {}};
    for (const gossip::WorkerRow& worker : record.workers) {
        steps.workers.push_back(worker.steps);
    }
    m_recentSteps.push_back(std::move(steps));
    while (m_recentSteps.size() > 2 && m_recentSteps.front().timeS < row.timeS - 2.0 * kStepRateWindowS) {
        m_recentSteps.pop_front();
    }
}

void InsightDetector::detectMilestones(const gossip::Record& record, std::vector<Insight>& insights)
{
    const auto report = [&](Insight::Kind kind, double atS, double level, std::uint64_t bytes) {
        Insight insight;
        insight.kind = kind;
        insight.atS = atS;
        insight.observedS = m_latest.timeS;
        insight.fraction = level;
        insight.bytes = bytes;
        insights.push_back(insight);
    };
    const std::optional<double> accuracy = gossip::scoreOf(record.metrics, m_scenario.evaluation.metric);
    if (m_siteLimit && !m_limitReported && record.averagedModelAttainable && accuracy > m_siteLimit) {
        m_limitReported = true;
        report(Insight::Kind::siteLimitPassed, m_latest.timeS, *m_siteLimit, record.metrics.bytesSent);
    }
    const bool wasReached = m_target.reached().has_value();
    m_target.add(record);
    if (const auto reached = m_target.reached(); reached && !wasReached) {
        report(Insight::Kind::targetReached, reached->timeS, m_target.target(), reached->bytesSent);
    }
}

void InsightDetector::detectLearningRateDecay(double epochsBefore)
{
    const gossip::ScheduleSpec& schedule = m_scenario.training.schedule;
    if (schedule.kind != gossip::Schedule::step || schedule.factor >= 1.0) {
        return;
    }
    for (const double epoch : schedule.atEpochs) {
        if (epochsBefore < epoch && m_latest.epochs >= epoch) {
            beginObserving(PendingChange::Type::learningRate, m_latest.timeS, {});
        }
    }
}

Insight InsightDetector::makeInsight(Insight::Kind kind) const
{
    Insight insight;
    insight.kind = kind;
    insight.atS = m_pending->atS;
    insight.observedS = m_latest.timeS;
    insight.fraction = m_pending->probability;
    insight.name = namesOf(m_pending->workers);
    return insight;
}

void InsightDetector::conclude(const gossip::Record& record, std::vector<Insight>& insights) const
{
    const Sample& before = m_pending->before;
    const auto report = [&](Insight::Kind kind, std::optional<double> was, std::optional<double> is) {
        insights.push_back(makeInsight(kind));
        insights.back().before = was.value_or(0.0);
        insights.back().after = is.value_or(0.0);
    };
    const bool distances = before.distance && m_latest.distance && *before.distance > 0.0;
    const double ratio = distances ? *m_latest.distance / *before.distance : 1.0;
    const bool means = before.accuracy && m_latest.accuracy;
    switch (m_pending->type) {
    case PendingChange::Type::partition:
        return concludePartition(record, insights);
    case PendingChange::Type::heal:
        if (means && *m_latest.accuracy - *before.accuracy >= kSignificantAccuracyChange) {
            report(Insight::Kind::recoveredAfterHeal, before.accuracy, m_latest.accuracy);
        }
        return;
    case PendingChange::Type::crash:
        if (means) {
            report(*m_latest.accuracy > *before.accuracy - kSignificantAccuracyChange
                       ? Insight::Kind::accuracyHeldAfterCrash
                       : Insight::Kind::accuracyFellAfterCrash,
                   before.accuracy, m_latest.accuracy);
        }
        return;
    case PendingChange::Type::slow:
        return concludeSlowdown(insights);
    case PendingChange::Type::learningRate:
        if (distances && ratio <= kDecayDistanceRatio) {
            report(Insight::Kind::learningRateFell, before.distance, m_latest.distance);
        }
        return;
    case PendingChange::Type::network:
        if (means && m_latest.lost > before.lost) {
            report(Insight::Kind::messagesLost, before.accuracy, m_latest.accuracy);
            insights.back().fraction =
                double(m_latest.lost - before.lost) / double(std::max<std::uint64_t>(1, m_latest.sent - before.sent));
        }
        return;
    case PendingChange::Type::probability:
        if (distances && (ratio >= kDistanceRoseRatio || ratio <= kDistanceFellRatio)) {
            report(Insight::Kind::frequencyChanged, before.distance, m_latest.distance);
        }
        return;
    }
}

void InsightDetector::concludePartition(const gossip::Record& record, std::vector<Insight>& insights) const
{
    const Sample& before = m_pending->before;
    if (before.distance && m_latest.distance && *m_latest.distance >= kDistanceRoseRatio * *before.distance) {
        insights.push_back(makeInsight(Insight::Kind::driftApart));
        insights.back().before = *before.distance;
        insights.back().after = *m_latest.distance;
    }
    if (record.groups.size() > kMaxInsightNames) {
        return;
    }
    const std::vector<std::string> names = gossip::islandNames(record.groups, m_scenario);
    for (std::size_t i = 0; i < names.size(); ++i) {
        const gossip::GroupRow& part = record.groups[i];
        const auto was = meanOverWorkers(before.workers, part.workers);
        const auto is = meanOverWorkers(m_latest.workers, part.workers);
        if (!was || !is ||
            (std::abs(*is - *was) > kNegligibleAccuracyChange && std::abs(*is - *was) < kSignificantAccuracyChange)) {
            continue;  // The change cannot be distinguished from noise.
        }
        const bool stood = std::abs(*is - *was) <= kNegligibleAccuracyChange;
        insights.push_back(makeInsight(stood        ? Insight::Kind::islandAccuracyStalled
                                       : *is < *was ? Insight::Kind::islandAccuracyFell
                                                    : Insight::Kind::islandAccuracyRose));
        insights.back().name = names[i];
        insights.back().before = *was;
        insights.back().after = *is;
    }
}

void InsightDetector::concludeSlowdown(std::vector<Insight>& insights) const
{
    const std::vector<double> now = stepRates(m_latest.timeS - kStepRateWindowS);
    const std::vector<double>& was = m_pending->stepRatesBefore;
    if (now.size() != was.size() || now.empty()) {
        return;
    }
    double before = 0.0;
    double after = 0.0;
    for (std::size_t i = 0; i < now.size(); ++i) {
        if (std::find(m_pending->workers.begin(), m_pending->workers.end(), int(i)) != m_pending->workers.end()) {
            continue;
        }
        before += was[i];
        after += now[i];
    }
    const auto others = double(now.size() - m_pending->workers.size());
    if (others < 1.0 || before <= 0.0 || (after > kStepRateLostRatio * before && after < kStepRateKeptRatio * before)) {
        return;
    }
    insights.push_back(makeInsight(after >= kStepRateKeptRatio * before ? Insight::Kind::othersKeptPace
                                                                        : Insight::Kind::othersSlowed));
    insights.back().before = before / others;
    insights.back().after = after / others;
}

std::string InsightDetector::namesOf(const std::vector<int>& workers) const
{
    std::string names;
    for (std::size_t i = 0; i < workers.size() && i < kMaxInsightNames; ++i) {
        names += (i > 0 ? ", " : "") + m_scenario.workerName(workers[i]);
    }
    return workers.size() > kMaxInsightNames ? names + ", …" : names;
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/adaptive_probability.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/network/network.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

constexpr double kRunningMeanWeight = 0.1;  // Weight of the newest sample.

/// A mean of 0 has no samples yet, and takes the first one as it is.
void updateRunningMean(double& mean, double value)
{
    if (mean > 0.0) {
        mean += kRunningMeanWeight * (value - mean);
    } else {
        mean = value;
    }
}

}  // namespace

void AdaptiveProbability::Options::describe(OptionKeys& keys)
{
    const std::vector<const char*> adaptive = {"consensus", "network", "tokens"};
    keys.add(probability, probabilityKey());
    keys.add(kind,
             {.key = "adapt",
              .label = GOSSIP_TEXT("Adaptive p"),
              .help = GOSSIP_TEXT("How the gossip probability p adapts. By consensus distance, it rises when received "
                                  "models are far from the worker's own. By network capacity, it matches what the link "
                                  "carries. By traffic budget, it keeps the traffic within a limit."),
              .choices = {"none", "consensus", "network", "tokens"}});
    keys.add(minimum, {.key = "p_min",
                       .label = GOSSIP_TEXT("Minimum p"),
                       .help = GOSSIP_TEXT("Lower bound of the adaptive gossip probability."),
                       .onlyFor = adaptive});
    keys.add(maximum, {.key = "p_max",
                       .label = GOSSIP_TEXT("Maximum p"),
                       .help = GOSSIP_TEXT("Upper bound of the adaptive gossip probability."),
                       .onlyFor = adaptive});
    keys.add(target, {.key = "target",
                      .minimum = 0.0001,
                      .maximum = 10.0,
                      .label = GOSSIP_TEXT("Target distance"),
                      .help = GOSSIP_TEXT(
                          "The distance between models, relative to their norm, that p is adjusted to maintain."),
                      .onlyFor = {"consensus"}});
    keys.add(budgetMbPerH,
             {.key = "budget_mb_per_h",
              .minimum = 0.001,
              .maximum = 1e9,
              .unit = "MB/h",
              .label = GOSSIP_TEXT("Traffic budget per worker"),
              .help = GOSSIP_TEXT("Upper limit on each worker's outgoing traffic, averaged from the start of the run."),
              .onlyFor = {"tokens"}});
    keys.add(capacity,
             {.key = "tokens",
              .minimum = 1,
              .maximum = 1000,
              .label = GOSSIP_TEXT("Token bucket size"),
              .help = GOSSIP_TEXT("Maximum number of messages that a worker can send in a burst after an idle period."),
              .onlyFor = {"tokens"}});
}

AdaptiveProbability::AdaptiveProbability(const Options& options)
    : m_options(options),
      m_commanded(options.probability),
      m_probability(options.probability)
{
    if (m_options.kind != Kind::none) {
        setClamped(m_probability);
    }
}

void AdaptiveProbability::setProbability(double probability)
{
    if (probability != m_commanded) {
        m_commanded = probability;
        m_probability = probability;
    }
}

void AdaptiveProbability::setClamped(double probability)
{
    if (m_commanded > 0.0) {
        m_probability = std::clamp(probability, m_options.minimum, std::max(m_options.minimum, m_options.maximum));
    } else {
        m_probability = 0.0;
    }
}

double AdaptiveProbability::onStep(Worker& worker)
{
    if (m_options.kind == Kind::network) {
        adaptToNetwork(worker);
    } else if (m_options.kind == Kind::tokens) {
        adaptToTokens(worker);
    }
    return m_probability;
}

void AdaptiveProbability::adaptToNetwork(const Worker& worker)
{
    constexpr double kLinkUtilization = 0.8;
    const double nowS = worker.nowS();
    const bool hasSteppedBefore = m_lastStepS >= 0.0;
    if (hasSteppedBefore) {
        updateRunningMean(m_stepS, nowS - m_lastStepS);
        if (m_pushed) {
            updateRunningMean(m_messageS, lastPushDurationS(worker));
        }
    }
    m_lastStepS = nowS;
    m_pushed = false;
    // The mean stays 0 until a push outlasts a step. Until then, the link sets no limit.
    if (m_messageS > 0.0) {
        setClamped(kLinkUtilization * m_stepS / m_messageS);
    } else {
        setClamped(m_options.maximum);
    }
}

double AdaptiveProbability::lastPushDurationS(const Worker& worker) const
{
    if (worker.uplinkBusyS() > 0.0) {
        // The push was sent at the end of the last step, behind the backlog at that time.
        return worker.uplinkBusyS() + (worker.nowS() - m_lastStepS) - m_queueS;
    }
    return 0.0;
}

void AdaptiveProbability::adaptToTokens(const Worker& worker)
{
    if (hasToken(worker)) {
        const bool isAccountFull = m_tokens == m_options.capacity;
        setClamped(m_hasMixed || isAccountFull ? m_options.maximum : m_commanded);
    } else {
        m_probability = 0.0;
    }
    m_hasMixed = false;
}

bool AdaptiveProbability::hasToken(const Worker& worker)
{
    if (m_options.kind != Kind::tokens) {
        return true;
    }
    const double bytes = messageTrafficBytes(double(worker.run().modelBytes + kWeightBytes));
    // The difference can be negative, because threads read the live clock before they take the lock.
    const double passedS = std::max(0.0, worker.nowS() - m_earnedS);
    m_tokens = std::min(double(m_options.capacity), m_tokens + passedS * m_options.bytesPerS() / bytes);
    m_earnedS += passedS;
    return m_tokens >= 1.0;
}

void AdaptiveProbability::onPush(const Worker& worker)
{
    if (m_options.kind == Kind::network) {
        m_pushed = true;
        // A message reaches the network only after the protocol's hook has returned, so this excludes the push itself.
        m_queueS = worker.uplinkBusyS();
    }
}

void AdaptiveProbability::onMix(std::span<const float> x, std::span<const float> other)
{
    constexpr double kGain = 0.25;
    constexpr double kMaxRatio = 16.0;  // One exchange at most halves or doubles p.
    m_hasMixed = true;
    if (m_options.kind != Kind::consensus) {
        return;
    }
    const double targetSquaredDistance = m_options.target * m_options.target * squaredNorm(x);
    if (targetSquaredDistance > 0.0) {
        const double ratio = squaredDistance(x, other) / (2.0 * targetSquaredDistance);
        setClamped(m_probability * std::pow(std::clamp(ratio, 1.0 / kMaxRatio, kMaxRatio), kGain));
    }
}

void AdaptiveProbability::serialize(Archive& archive)
{
    archive.bounded(m_commanded, 0.0, 1.0);
    archive.bounded(m_probability, 0.0, 1.0);
    archive.bounded(m_lastStepS, -1.0, kMaxTimeS);
    // m_tokens is not a time, but the same bounds suit it.
    archive.seconds(m_stepS, m_messageS, m_queueS, m_tokens, m_earnedS);
    archive(m_pushed, m_hasMixed);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/beat_clock.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

/// A double still resolves a thousandth of a beat here.
constexpr double kMaxClock = 1e12;
/// A worker that is further behind may count as silent [beats].
constexpr double kMinAllowedLead = 3.0;
constexpr double kShortestBeatS = 1e-7;
constexpr double kLongestBeatS = 1e6;

/// Of two middle values, this returns the lower one. There must be at least one value.
double lowerMedian(std::vector<double> values)
{
    const auto middle = values.begin() + std::ptrdiff_t((values.size() - 1) / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

std::uint32_t wrappingMicroseconds(double seconds)
{
    return std::uint32_t(std::llround(1e6 * seconds));
}

}  // namespace

void BeatStamp::serialize(Archive& archive)
{
    archive.bounded(clock, 0.0, kMaxClock);
    archive(beats, paceS, sentUs, echoUs);
    archive.require(beats > 0.0F && double(beats) <= BeatClock::kMaxBeatsPerUpdate);
    archive.require(paceS >= 0.0F && double(paceS) <= kLongestBeatS);
}

void BeatClock::RecentMinimum::add(double sample)
{
    constexpr std::uint32_t kGroup = 8;
    value = count == 0 ? sample : std::min(value, sample);
    ofLatest = count % kGroup == 0 ? sample : std::min(ofLatest, sample);
    if (++count % kGroup == 0) {
        value = ofLatest;
    }
}

void BeatClock::RecentMinimum::serialize(Archive& archive)
{
    archive.seconds(value, ofLatest);
    archive(count);
}

BeatClock::BeatClock(int workers, double fixedBeatS) : m_fixedBeatS(fixedBeatS), m_workers(std::size_t(workers)) {}

template <class Measure>
std::vector<double> BeatClock::ofHeardPeers(Measure measure) const
{
    std::vector<double> values;
    for (const Known& peer : m_workers) {
        if (peer.lag) {
            values.push_back(measure(peer));
        }
    }
    return values;
}

// --- This worker's time ---

bool BeatClock::finishStep(double nowS)
{
    const double stepS = std::max(nowS - m_runsSinceS.value_or(nowS), kShortestBeatS);
    m_runsSinceS = nowS;
    // When a PC has paused, one batch must not count for all that time.
    constexpr double kMaxUsualSteps = 4.0;
    if (m_beatS == 0.0) {
        m_stepS = stepS;
        agreeOnBeat();
    }
    const double countedS = std::min(stepS, kMaxUsualSteps * m_stepS);
    m_stepS += 0.1 * (stepS - m_stepS);
    const double beats = countedS / m_beatS;
    const double unfinished = std::min(m_unfinishedBeats + beats + catchUp(beats), kMaxBeatsPerUpdate);
    m_beats = std::min(m_beats + unfinished - m_unfinishedBeats, kMaxClock);
    m_unfinishedBeats = unfinished;
    // The beat ends with the step that comes closest to its end.
    return m_unfinishedBeats >= 1.0 - 0.5 * m_stepS / m_beatS;
}

double BeatClock::catchUp(double beats)
{
    double behind = 0.0;
    for (const Known& peer : m_workers) {
        behind = std::max(behind, -peer.lag.value_or(0.0));
    }
    const double madeUp = std::min(behind, 0.25 * beats);
    for (Known& peer : m_workers) {
        if (peer.lag) {
            *peer.lag += madeUp;
        }
    }
    return madeUp;
}

float BeatClock::finishBeat(int self)
{
    m_workers[std::size_t(self)].updatedAt = m_beats;
    joinMajority();
    agreeOnBeat();
    m_finishedBeats = std::exchange(m_unfinishedBeats, 0.0);
    return float(m_finishedBeats);
}

BeatStamp BeatClock::stampFor(int peer, double nowS) const
{
    const Known& known = m_workers[std::size_t(peer)];
    const std::uint32_t nowUs = wrappingMicroseconds(nowS);
    return {.clock = m_beats,
            .beats = float(m_finishedBeats),
            .paceS = float(m_paceS),
            .sentUs = nowUs,
            .echoUs = known.lag ? nowUs + known.offsetUs : 0};
}

// --- The peers' time ---

void BeatClock::hear(int peer, const BeatStamp& stamp, double nowS)
{
    Known& known = m_workers[std::size_t(peer)];
    known.heardAt = m_beats;
    if (m_runsSinceS && m_beatS > 0.0) {
        known.heardAt += std::clamp((nowS - *m_runsSinceS) / m_beatS, 0.0, kMaxBeatsPerUpdate);
    }
    known.lag = known.heardAt - stamp.clock;
    known.updatedAt = known.heardAt - std::clamp(*known.lag, -kMaxLead, kMaxLead);
    known.paceS = double(stamp.paceS);
    const std::uint32_t nowUs = wrappingMicroseconds(nowS);
    known.offsetUs = stamp.sentUs - nowUs;
    if (stamp.echoUs != 0) {
        known.delayS.add(std::clamp(0.5e-6 * std::int32_t(nowUs - stamp.echoUs), 0.0, nowS));
    }
}

void BeatClock::hearThrough(int maker, int relay, const BeatStamp& stamp, double nowS)
{
    hear(maker, {.clock = stamp.clock, .paceS = stamp.paceS}, nowS);
    Known& known = m_workers[std::size_t(maker)];
    known.delayS.value = std::max(known.delayS.value, m_workers[std::size_t(relay)].delayS.value);
}

void BeatClock::jumpTo(double beats, int self)
{
    m_beats = beats;
    for (Known& known : m_workers) {
        known.updatedAt = std::min(known.updatedAt, beats);
        known.lag = known.lag.transform([](double) { return 0.0; });
    }
    m_workers[std::size_t(self)].updatedAt = beats - m_unfinishedBeats;
}

double BeatClock::allowedLead(int peer) const
{
    // A prediction gets worse with every beat, so noticing early is best in a dropout. On a slow link, however, the
    // worker would then also wait for every retransmission.
    constexpr double kMaxAllowedLead = 12.0;
    const Known& known = m_workers[std::size_t(peer)];
    return m_beatS > 0.0
               ? std::min(kMinAllowedLead + (known.paceS + 8.0 * known.delayS.value) / m_beatS, kMaxAllowedLead)
               : kMaxAllowedLead;
}

void BeatClock::joinMajority()
{
    std::vector<double> lags = ofHeardPeers([](const Known& peer) { return *peer.lag; });
    lags.push_back(0.0);
    const double ahead = lowerMedian(std::move(lags));  // Of two equal groups, the one that is ahead prevails.
    if (ahead >= -kMinAllowedLead && ahead <= kMaxLead) {
        return;
    }
    const double shift = std::clamp(m_beats - ahead, 0.0, kMaxClock) - m_beats;
    m_beats += shift;
    for (Known& known : m_workers) {
        known.heardAt += shift;
        known.updatedAt += shift;
        if (known.lag) {
            *known.lag += shift;
            known.updatedAt = known.heardAt - std::clamp(*known.lag, -kMaxLead, kMaxLead);
        }
    }
}

void BeatClock::agreeOnBeat()
{
    const std::vector<double> delaysS = ofHeardPeers([](const Known& peer) { return peer.delayS.value; });
    m_paceS = std::min(m_stepS + (delaysS.empty() ? 0.0 : lowerMedian(delaysS)), kLongestBeatS);
    std::vector<double> pacesS = ofHeardPeers([](const Known& peer) { return peer.paceS; });
    pacesS.push_back(m_paceS);
    const double usualS = std::max(lowerMedian(pacesS), kShortestBeatS);
    const double agreedS = std::clamp(0.5 * std::ranges::max(pacesS), usualS, 4.0 * usualS);
    // If the first round trip spans a dropout, one very long beat would put off the measurement that corrects it.
    const double nextS = m_beatS > 0.0 ? std::min(agreedS, 2.0 * m_beatS) : agreedS;
    m_beatS = m_fixedBeatS > 0.0 ? m_fixedBeatS : nextS;
}

void BeatClock::serialize(Archive& archive)
{
    const auto onClock = [&](double& beats) { archive.bounded(beats, -4.0 * kMaxClock, 4.0 * kMaxClock); };
    for (Known& known : m_workers) {
        onClock(known.updatedAt);
        onClock(known.heardAt);
        archive.optional(known.lag, onClock);
        archive(known.delayS, known.offsetUs);
        archive.bounded(known.paceS, 0.0, kLongestBeatS);
    }
    archive.bounded(m_beats, 0.0, kMaxClock);
    archive.bounded(m_unfinishedBeats, 0.0, kMaxBeatsPerUpdate);
    archive.bounded(m_finishedBeats, 0.0, kMaxBeatsPerUpdate);
    archive.optional(m_runsSinceS, [&](double& sinceS) { archive.seconds(sinceS); });
    archive.seconds(m_stepS);
    archive.bounded(m_paceS, 0.0, kLongestBeatS);
    archive.bounded(m_beatS, 0.0, kLongestBeatS);
}

}  // namespace gossip

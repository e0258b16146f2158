// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/replica.h"

#include <gossip/core/state_stream.h>

#include <utility>

namespace gossip {

StepStatistics& StepStatistics::operator+=(const StepStatistics& more)
{
    lossSum += more.lossSum;
    lossCount += more.lossCount;
    stalenessSum += more.stalenessSum;
    stalenessShare += more.stalenessShare;
    return *this;
}

void StepStatistics::save(StateWriter& out) const
{
    out.number(lossSum);
    out.integer(lossCount);
    out.number(stalenessSum);
    out.number(stalenessShare);
}

void StepStatistics::load(StateReader& in)
{
    lossSum = in.number();
    lossCount = in.integer<std::uint64_t>();
    stalenessSum = in.number();
    stalenessShare = in.number();
}

Replica::Replica(int number, const Scenario& scenario, FlatArray start, std::unique_ptr<LocalWork> ownWork,
                 std::unique_ptr<Protocol> ownProtocol, std::atomic<std::uint64_t>& countOfSteps)
    : id(number),
      steps(countOfSteps),
      x(std::move(start)),
      work(std::move(ownWork)),
      protocol(std::move(ownProtocol)),
      aggregator(RobustAggregator::create(scenario.protocol)),
      exchangeRandom(scenario.seed, RandomPurpose::exchange, std::uint32_t(number)),
      rejoinRandom(scenario.seed, RandomPurpose::scheduler, std::uint32_t(number)),
      corruptNoise(scenario.seed, RandomPurpose::noise, std::uint32_t(number) | 0x80000000U)
{}

void Replica::save(StateWriter& out) const
{
    const Lock lock(mutex);
    out.integer(std::uint8_t(state.load()));
    out.integer(incarnation.load());
    out.flag(stepping);
    out.number(stepBeganS);
    out.flag(suspended);
    out.number(suspendedSinceS);
    out.number(waitedS);
    out.flag(pendingRestore.has_value());
    if (pendingRestore) {
        pendingRestore->save(out);
    }
    for (const auto& list : {std::vector<int>(rejectedFrom.begin(), rejectedFrom.end()), askedPeers}) {
        out.integer(std::uint64_t(list.size()));
        for (const int peer : list) {
            out.integer(std::int32_t(peer));
        }
    }
    out.integer(std::uint64_t(unsent.size()));
    for (const auto& [receiver, message] : unsent) {
        message.save(out);
    }
    out.floats(x);
    if (work) {
        work->save(out, stepping);
    }
    protocol->save(out);
    if (aggregator) {
        aggregator->save(out);
    }
    for (const RandomStream* stream : {&exchangeRandom, &rejoinRandom, &corruptNoise}) {
        stream->save(out);
    }
    out.flag(corruption.has_value());
    out.integer(std::uint8_t(corruption.value_or(CorruptMode::nan)));
    out.integer(steps.load());
    out.number(double(newestLoss));
    tally.save(out);
}

void Replica::load(StateReader& in, ArrayPool& arrays, int nodes)
{
    const Lock lock(mutex);
    state = ReplicaState(in.integer<std::uint8_t>(0, std::uint8_t(ReplicaState::diverged)));
    incarnation = in.integer<std::uint64_t>();
    stepping = in.flag();
    stepBeganS = in.number(0.0, kMaxTimeS);
    suspended = in.flag();
    suspendedSinceS = in.number(0.0, kMaxTimeS);
    waitedS = in.number(0.0, kMaxTimeS);
    pendingRestore.reset();
    if (in.flag()) {
        pendingRestore.emplace().load(in, arrays, nodes);
        if (!pendingRestore->parameters) {
            in.fail();
        }
    }
    std::vector<int> lists[2];
    for (std::vector<int>& list : lists) {
        list.resize(in.count(sizeof(std::int32_t)));
        for (int& peer : list) {
            peer = in.integer<std::int32_t>(0, nodes - 1);
        }
    }
    rejectedFrom = std::set<int>(lists[0].begin(), lists[0].end());
    askedPeers = std::move(lists[1]);
    unsent.clear();
    for (std::size_t left = in.count(1); left > 0 && !in.failed(); --left) {
        ModelMessage message;
        message.load(in, arrays, nodes);
        if (!message.parameters) {
            in.fail();
        }
        unsent[unsentKey(message)] = std::move(message);
    }
    in.floats(x);
    if (work) {
        work->load(in, stepping);
    }
    protocol->load(in, arrays);
    if (aggregator) {
        aggregator->load(in, arrays);
    }
    for (RandomStream* stream : {&exchangeRandom, &rejoinRandom, &corruptNoise}) {
        stream->load(in);
    }
    const bool corrupted = in.flag();
    const auto mode = CorruptMode(in.integer<std::uint8_t>(0, std::uint8_t(CorruptMode::labelFlip)));
    corruption = corrupted ? std::optional(mode) : std::nullopt;
    steps = in.integer<std::uint64_t>();
    newestLoss = float(in.number());
    tally.load(in);
}

}  // namespace gossip

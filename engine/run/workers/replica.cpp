// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/replica.h"

#include "engine/core/archive.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

/// Separates the random stream that corrupts a worker's messages from that of its random walk.
constexpr std::uint32_t kCorruptionStreamFlag = 0x80000000U;

}  // namespace

StepStatistics& StepStatistics::operator+=(const StepStatistics& more)
{
    lossSum += more.lossSum;
    lossCount += more.lossCount;
    stalenessSum += more.stalenessSum;
    stalenessShare += more.stalenessShare;
    return *this;
}

void StepStatistics::serialize(Archive& archive)
{
    archive.anyNumber(lossSum);
    archive(lossCount);
    archive.anyNumber(stalenessSum, stalenessShare);
}

Replica::Replica(int number, const Scenario& scenario, FlatArray start, std::unique_ptr<LocalWork> ownWork,
                 std::unique_ptr<Protocol> ownProtocol, std::atomic<std::uint64_t>& countOfSteps)
    : id(number),
      steps(countOfSteps),
      x(std::move(start)),
      work(std::move(ownWork)),
      protocol(std::move(ownProtocol)),
      exchangeRandom(scenario.seed, RandomPurpose::exchange, std::uint32_t(number)),
      rejoinRandom(scenario.seed, RandomPurpose::scheduler, std::uint32_t(number)),
      corruptNoise(scenario.seed, RandomPurpose::noise, std::uint32_t(number) | kCorruptionStreamFlag)
{
    const bool isProxy = x.empty();
    if (scenario.usesRunningAverage() && !isProxy) {
        average.emplace(scenario.workers.count);
    }
}

void Replica::serialize(Archive& archive)
{
    const auto serializeMessage = [&](RoutedMessage& message) {
        message.serialize(archive);
        archive.require(message.parameters != nullptr);
    };
    const Lock lock(mutex);
    ReplicaState plainState = state;
    archive.enumeration(plainState, ReplicaState::diverged);
    if (archive.isLoading()) {
        state = plainState;
    }
    archive(incarnation, stepping);
    archive(suspended, downSinceS);
    archive.seconds(suspendedSinceS, waitedS);
    archive.optional(upToDateUntilS, [&](double& timeS) { archive.seconds(timeS); });
    archive.optional(pendingRestore, serializeMessage);
    archive.boundedSequence(rejectedFrom, 0, archive.replicaCount() - 1);
    archive.boundedSequence(askedPeers, 0, archive.replicaCount() - 1);
    archive.map(unsent, [&](UnsentKey& key, RoutedMessage& message) {
        serializeMessage(message);
        key = unsentKey(message);  // The key is not stored.
    });
    archive.floats(x);
    archive(weightAtCrash, usesSeparatePoint);
    if (usesSeparatePoint) {
        archive.parameters(separatePoint);
        archive.require(!separatePoint.empty());
    }
    if (work) {
        work->serialize(archive, stepping);
    }
    protocol->serialize(archive);
    archive(exchangeRandom, rejoinRandom, corruptNoise);
    archive.optional(corruption, [&](CorruptMode& mode) { archive.enumeration(mode, CorruptMode::labelFlip); });
    archive(steps);
    archive.anyNumber(newestLoss);
    archive(statistics);
    if (average) {
        archive(*average);
    }
    archive(runningTimeout.first);
    archive.anyNumber(runningTimeout.second);
    archive.require(runningTimeout.second >= 0.0);
}

}  // namespace gossip

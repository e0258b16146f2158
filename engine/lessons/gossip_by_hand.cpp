// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/gossip_by_hand.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

double stepsPerUnitFor(const GossipByHand::Values& start)
{
    const bool hasLargeValue = std::ranges::any_of(start, [](double value) { return std::abs(value) >= 1000.0; });
    return hasLargeValue ? 1.0 : 100.0;
}

void mixValue(float& own, float received, double share)
{
    mixInto(std::span(&own, 1), std::span(&received, 1), float(share));
}

}  // namespace

GossipByHand::GossipByHand(Rule rule, const Values& start, std::uint64_t seed)
    : m_rule(rule),
      m_stepsPerUnit(stepsPerUnitFor(start)),
      m_random(seed, RandomPurpose::exchange, 0)
{
    for (std::size_t worker = 0; worker < m_start.size(); ++worker) {
        m_start[worker].value = float(rounded(start[worker]));
    }
}

void GossipByHand::addMove(std::size_t from, std::size_t to, bool isLost)
{
    Move move{.from = from, .to = to, .isLost = isLost, .before = holdings(), .after = holdings()};
    Holding& sender = move.after[from];
    Holding& receiver = move.after[to];
    if (m_rule == Rule::weightedPush) {
        sender.weight = sender.weight.half();
    }
    if (!isLost && m_rule == Rule::weightedPush) {
        mixValue(receiver.value, sender.value, SumWeight::share(sender.weight, receiver.weight));
        receiver.weight += sender.weight;
    } else if (!isLost) {
        mixValue(receiver.value, sender.value, 0.5);
        if (m_rule == Rule::average) {
            sender.value = receiver.value;
        }
    }
    m_moves.push_back(move);
}

std::size_t GossipByHand::randomPeerOf(std::size_t worker)
{
    return (worker + 1 + m_random.below(kWorkers - 1)) % kWorkers;
}

void GossipByHand::move(std::size_t from, std::size_t to, bool isLost)
{
    m_turnStarts.push_back(m_moves.size());
    addMove(from, to, isLost);
}

void GossipByHand::moveAtRandom()
{
    const std::size_t from = m_random.below(kWorkers);
    move(from, randomPeerOf(from));
}

void GossipByHand::tick(double probability)
{
    m_turnStarts.push_back(m_moves.size());
    for (std::size_t from = 0; from < kWorkers; ++from) {
        if (m_random.uniform() < probability) {
            addMove(from, randomPeerOf(from), false);
        }
    }
}

void GossipByHand::undo()
{
    if (!m_turnStarts.empty()) {
        m_moves.resize(m_turnStarts.back());
        m_turnStarts.pop_back();
    }
}

std::span<const GossipByHand::Move> GossipByHand::movesOfLastTurn() const
{
    return moves().subspan(m_turnStarts.empty() ? 0 : m_turnStarts.back());
}

bool GossipByHand::hasLostMessage() const
{
    return std::ranges::any_of(m_moves, &Move::isLost);
}

double GossipByHand::rounded(double value) const
{
    return std::round(value * m_stepsPerUnit) / m_stepsPerUnit + 0.0;  // Adding 0 turns −0 into 0.
}

double GossipByHand::sumOf(const Holdings& holdings) const
{
    double sum = 0.0;
    for (const Holding& each : holdings) {
        sum += each.weighted();
    }
    return rounded(sum);
}

double GossipByHand::totalWeight() const
{
    SumWeight total;
    for (const Holding& each : holdings()) {
        total += each.weight;
    }
    return total.value();
}

std::optional<double> GossipByHand::agreedValue() const
{
    const auto [lowest, highest] = std::ranges::minmax(holdings(), {}, &Holding::value);
    // Values that converge on a point halfway between two steps may never round to the same one.
    const bool areVeryClose = double(highest.value - lowest.value) * m_stepsPerUnit < 0.02;
    if (!areVeryClose && rounded(double(lowest.value)) != rounded(double(highest.value))) {
        return std::nullopt;
    }
    return rounded(double(highest.value));
}

bool GossipByHand::agreesOnTrueMean() const
{
    const std::optional<double> agreed = agreedValue();
    return agreed && std::abs(*agreed - trueMean()) * m_stepsPerUnit < 0.6;
}

}  // namespace gossip

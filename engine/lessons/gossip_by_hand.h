// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"
#include "engine/core/sum_weight.h"

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace gossip {

/// Four workers that each hold a number, and gossip as a student tells them to. A message arrives at once. The numbers
/// are mixed by mixInto() and SumWeight, as the protocols mix models.
///
/// Threading: not thread-safe.
class GossipByHand {
public:
    static constexpr int kWorkers = 4;
    /// Beyond this magnitude, the rounding of a float would show in a sum that should stay the same.
    static constexpr double kMaxValue = 100'000.0;

    enum class Rule {
        average,      ///< Both workers take their average, as in Elastic Gossip.
        push,         ///< Only the receiver does, as in unweighted push gossip.
        weightedPush  ///< The sender gives away half of its weight, and the receiver averages by weight, as in GoSGD.
    };
    using Values = std::array<double, kWorkers>;

    /// What one worker holds. Its weight begins at 1, and changes only under Rule::weightedPush.
    struct Holding {
        float value = 0.0F;
        SumWeight weight{1.0};

        [[nodiscard]] double weighted() const { return weight.value() * double(value); }
    };
    using Holdings = std::array<Holding, kWorkers>;

    struct Move {
        std::size_t from = 0;
        std::size_t to = 0;
        bool isLost = false;
        Holdings before = {};
        Holdings after = {};
    };

    /// \param start  At most kMaxValue in magnitude. They are rounded().
    /// \param seed  Decides the random moves.
    GossipByHand(Rule rule, const Values& start, std::uint64_t seed);

    // Each of these three is one turn.
    /// \param to  Must differ from \p from.
    /// \param isLost  Lets the message vanish on its way.
    void move(std::size_t from, std::size_t to, bool isLost = false);
    void moveAtRandom();
    /// Lets each worker, with \p probability, make a move toward a random other one.
    void tick(double probability);
    void undo();  ///< Takes back the last turn, if there is one.

    [[nodiscard]] Rule rule() const { return m_rule; }
    [[nodiscard]] const Holdings& start() const { return m_start; }
    [[nodiscard]] const Holdings& holdings() const { return m_moves.empty() ? m_start : m_moves.back().after; }
    [[nodiscard]] std::size_t turns() const { return m_turnStarts.size(); }
    [[nodiscard]] std::span<const Move> moves() const { return m_moves; }
    [[nodiscard]] std::span<const Move> movesOfLastTurn() const;
    [[nodiscard]] bool hasLostMessage() const;

    /// Rounds to the precision that is worth showing: hundredths or, if a worker began at 1,000 or more, whole numbers.
    [[nodiscard]] double rounded(double value) const;
    /// Returns the rounded() sum of weight times value, which is the plain sum while all weights are 1.
    [[nodiscard]] double sumOf(const Holdings& holdings) const;
    [[nodiscard]] double totalWeight() const;
    [[nodiscard]] double trueMean() const { return sumOf(m_start) / kWorkers; }
    /// Returns the value that all workers hold, if they hold the same one after rounding.
    [[nodiscard]] std::optional<double> agreedValue() const;
    [[nodiscard]] bool agreesOnTrueMean() const;

private:
    void addMove(std::size_t from, std::size_t to, bool isLost);
    std::size_t randomPeerOf(std::size_t worker);

    Rule m_rule;
    double m_stepsPerUnit;  ///< The reciprocal of the precision.
    Holdings m_start;
    std::vector<Move> m_moves;
    std::vector<std::size_t> m_turnStarts;  ///< For each turn, the number of moves before it.
    RandomStream m_random;
};

}  // namespace gossip

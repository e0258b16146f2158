// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

#include <deque>
#include <map>

namespace gossip {

/// One node's defence against bad models. It alters what has arrived, v, before the protocol mixes it into x by its own
/// rule, and compares v with the newest model of each of the last few senders.
///
/// Clip (He, Karimireddy, Jaggi: "Byzantine-Robust Decentralized Learning via ClippedGossip", arXiv 2202.01545):
/// v ← x + (v − x) min(1, τ/‖v − x‖), so no message moves x by more than its weight times τ. τ is given, or the
/// second largest of these senders' distances.
///
/// Trimmed, median (Yin et al., arXiv 1803.01498): number by number, v ← the mean of x and these models without the
/// largest and smallest, or their median. That asynchronous workers take the last senders for a round's is ours.
class RobustMerge {
public:
    enum class Kind { none, clip, trimmed, median };
    struct Options {
        Kind kind = Kind::clip;
        double radius = 0.0;  ///< τ; 0: the second largest distance
        std::size_t senders = 4;
        std::size_t trim = 1;  ///< left out at each end, as far as one value remains
    };
    explicit RobustMerge(const Options& options) : m_options(options) {}
    /// Null: the protocol has no defence, or none is chosen.
    static std::unique_ptr<RobustMerge> of(const ProtocolSpec& spec);

    /// \param own  as long as the values. Fragments are judged each by itself, a sum of models as their mean.
    void apply(const Offered& offered, std::span<const float> own);

    [[nodiscard]] std::uint64_t altered() const { return m_altered; }  ///< messages
    /// Σ w (altered − sent); empty: no message had a sum-weight.
    [[nodiscard]] std::span<const float> moved() const { return m_moved; }

    void save(StateWriter& out) const;
    void load(StateReader& in, ArrayPool& arrays);

private:
    struct Heard {
        int from = 0;
        double distance = 0.0;  ///< when it came
        FlatArray values;       ///< empty where distances are enough
    };
    using Senders = std::deque<Heard>;  ///< the newest last

    bool alter(const Offered& model, std::span<const float> own);
    const Senders& note(const Offered& model, std::span<const float> own);
    [[nodiscard]] double radiusOf(const Senders& senders) const;
    void trim(std::span<float> values, std::span<const float> own, const Senders& senders) const;

    Options m_options;
    std::map<std::size_t, Senders> m_heard;  ///< by where their values belong
    std::uint64_t m_altered = 0;
    FlatArray m_moved;
};

}  // namespace gossip

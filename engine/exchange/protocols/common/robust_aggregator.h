// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <deque>
#include <map>

namespace gossip {

/// A mutable view of parameters received from another worker, as input to robust aggregation (Worker::robustify()).
struct ReceivedModel {
    int from = 0;
    std::span<float> values;
    std::size_t offset = 0;  ///< Index in the parameter array at which `values` begin.
    SumWeight weight = {};
    std::uint32_t modelCount = 1;  ///< Number of models of which `values` is the sum.
};

/// One worker's defense against Byzantine senders. It modifies a received model v before the protocol mixes it into x,
/// by comparing v with the newest model from each of the last few senders.
///
/// Clipping (He, Karimireddy, Jaggi: "Byzantine-Robust Decentralized Learning via ClippedGossip", arXiv 2202.01545): v
/// ← x + (v − x) min(1, τ/‖v − x‖), so no message moves x by more than its weight times τ. τ is either configured or
/// the second largest of those senders' distances.
///
/// Trimmed mean and median (Yin et al., arXiv 1803.01498): v is replaced by the coordinate-wise trimmed mean or median
/// of x and those models. Using the most recent senders in place of a synchronous round is our own adaptation.
class RobustAggregator {
public:
    enum class Kind { none, clip, trimmed, median };
    struct Options {
        Kind kind = Kind::none;
        double radius = 0.0;      ///< Clipping radius τ; 0 selects the second largest distance.
        std::size_t senders = 4;  ///< Number of recent senders to compare.
        std::size_t trim = 1;     ///< Values dropped at each end, limited so that at least one remains.
        bool clipsOnly = false;   ///< See ProtocolInfo::clipsOnly.

        void describe(OptionKeys& keys);
    };
    explicit RobustAggregator(const Options& options) : m_options(options) {}
    /// Returns null if the protocol supports no defense or none is selected.
    static std::unique_ptr<RobustAggregator> create(const ProtocolSpec& spec);

    /// Modifies the received values in place. Each fragment is treated separately, and a sum of models is treated as
    /// their mean.
    /// \param own  The worker's corresponding values, of the same length. Empty means zeros.
    void apply(const ReceivedModel& received, std::span<const float> own);

    [[nodiscard]] std::uint64_t alteredCount() const { return m_alteredCount; }  ///< Number of modified messages.
    /// Returns Σ w (modified − received), or an empty span if no modified message had a sum-weight.
    [[nodiscard]] std::span<const float> weightedShift() const { return m_weightedShift; }

    void serialize(Archive& archive);

private:
    struct SenderEntry {
        int from = 0;
        double distance = 0.0;  ///< Distance from the worker's own model on arrival.
        FlatArray values;       ///< Empty for clipping, which needs only distances.
    };
    using Senders = std::deque<SenderEntry>;  ///< The newest entry is last.

    bool alter(const ReceivedModel& model, std::span<const float> own);
    const Senders& recordSender(const ReceivedModel& model, std::span<const float> own);
    [[nodiscard]] double radiusOf(const Senders& senders) const;
    void trim(std::span<float> values, std::span<const float> own, const Senders& senders) const;

    Options m_options;
    std::map<std::size_t, Senders> m_recentSenders;  ///< Keyed by fragment offset.
    std::uint64_t m_alteredCount = 0;
    FlatArray m_weightedShift;
};

}  // namespace gossip

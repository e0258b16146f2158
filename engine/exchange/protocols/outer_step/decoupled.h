// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/fragments.h"
#include "engine/exchange/protocols/outer_step/outer_step.h"

#include <utility>
#include <vector>

namespace gossip {

/// Settings of the protocol based on Decoupled DiLoCo (arXiv 2604.21428; the rule follows secondary descriptions and
/// uses plain weighted means). Learners never wait: each sends the F fragments of its parameters to a server in turn,
/// every fragment once per tau steps, and overwrites a fragment when the server's version arrives. The server merges a
/// fragment once a quorum has reported and a grace period has passed, or once all learners have reported. It weights
/// the reports by their number of local steps, passes the mean through an OuterStep and broadcasts the result.
/// Matrix form: that of Diloco for each fragment, over the learners that reported. With a full quorum, one fragment,
/// equal step times and no delay, it is bit-identical to Diloco. Messages: 2F/tau per step, each 1/F of the parameters,
/// while the learners stay in step.
///
/// Our addition: the momentum is scaled by the fraction of reports that included the previous merge. Otherwise it would
/// oscillate without bound when messages take longer than a round.
struct DecoupledOptions {
    std::uint32_t tau;
    std::uint32_t fragments;
    std::size_t quorum;  ///< Number of learners.
    double graceS;
    int workers;
    double deliveryTimeoutS;

    /// See Protocol::isValidMessage().
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const;
};

/// The worker side of Decoupled DiLoCo; see DecoupledOptions.
class DecoupledLearner : public Protocol {
public:
    explicit DecoupledLearner(const DecoupledOptions& options) : m_options(options), m_versions(options.fragments) {}

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override
    {
        return m_options.isValidMessage(message, size);
    }
    void receive(NodeContext& context, ModelMessage message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override { return m_inbox.size(); }
    void serialize(Archive& archive) override;

private:
    struct FragmentVersion {
        std::uint32_t merges = 0;  ///< The server's merge count for the fragment.
        std::uint32_t atStep = 0;  ///< Local step count when that version arrived.
    };
    DecoupledOptions m_options;
    std::uint32_t m_steps = 0;
    std::vector<FragmentVersion> m_versions;  ///< Indexed by fragment.
    FragmentInbox m_inbox;
};

/// The server side of Decoupled DiLoCo; see DecoupledOptions.
class DecoupledServer : public Protocol {
public:
    DecoupledServer(const DecoupledOptions& options, OuterStep outer)
        : m_options(options),
          m_outer(std::move(outer)),
          m_merges(options.fragments)
    {}

    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override
    {
        return m_options.isValidMessage(message, size);
    }
    void receive(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override { return m_reports.size(); }
    void serialize(Archive& archive) override;

private:
    void merge(NodeContext& context, std::uint8_t fragment);
    [[nodiscard]] std::uint32_t tokenOf(std::uint8_t fragment) const { return m_merges[fragment] << 8U | fragment; }

    DecoupledOptions m_options;
    OuterStep m_outer;
    std::vector<std::uint32_t> m_merges;  ///< Merge count per fragment.
    FragmentInbox m_reports;
};

}  // namespace gossip

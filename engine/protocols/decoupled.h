// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/fragments.h"
#include "protocols/outer_step.h"

#include <utility>
#include <vector>

namespace gossip {

/// After Decoupled DiLoCo (arXiv 2604.21428; its rule as others report it, with plain weighted means). Learners never
/// wait: each sends the F fragments of its parameters in turn to a server, every one once in tau steps, and overwrites
/// a fragment when the server's comes. The server merges a fragment when a quorum has reported and a grace time is
/// over, or all have: the mean, weighted by the steps behind each report, goes through an OuterStep and to everybody.
/// Matrix form: Diloco's for each fragment, over those who reported. With all as quorum, one fragment, equal steps and
/// no delay it is Diloco, bit for bit. Messages: 2F/tau a step, of 1/F of the parameters, while learners keep in step.
///
/// Ours: the momentum counts only by the share of reports that knew the last merge. Where messages take longer than a
/// round it would otherwise swing up without end.
struct DecoupledOptions {
    std::uint32_t tau;
    std::uint32_t fragments;
    std::size_t quorum;  ///< learners
    double graceS;
    int workers;
    double patienceS;  ///< of messages that are sent again

    [[nodiscard]] bool admits(const ModelMessage& message, std::size_t size) const;  ///< see Protocol
};

class DecoupledLearner : public Protocol {
public:
    explicit DecoupledLearner(const DecoupledOptions& options) : m_options(options), m_taken(options.fragments) {}

    void mix(Peer& peer) override;
    void afterStep(Peer& peer) override;
    [[nodiscard]] bool admits(const ModelMessage& message, std::size_t size) const override
    {
        return m_options.admits(message, size);
    }
    void receive(Peer& peer, ModelMessage message) override;
    bool welcome(Peer& peer, int rejoiner) override;
    void leave(Peer& peer) override;

    [[nodiscard]] int waitingModels() const override { return m_inbox.size(); }
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

private:
    struct Taken {
        std::uint32_t merges = 0;  ///< that the server had done of the fragment
        std::uint32_t atStep = 0;
    };
    DecoupledOptions m_options;
    std::uint32_t m_steps = 0;
    std::vector<Taken> m_taken;  ///< by fragment
    FragmentInbox m_inbox;
};

class DecoupledServer : public Protocol {
public:
    DecoupledServer(const DecoupledOptions& options, OuterStep outer)
        : m_options(options),
          m_outer(std::move(outer)),
          m_merges(options.fragments)
    {}

    [[nodiscard]] bool admits(const ModelMessage& message, std::size_t size) const override
    {
        return m_options.admits(message, size);
    }
    void receive(Peer& peer, ModelMessage message) override;
    void onTimer(Peer& peer, std::uint64_t token) override;
    bool welcome(Peer& peer, int rejoiner) override;
    void leave(Peer& peer) override;

    [[nodiscard]] int waitingModels() const override { return m_reports.size(); }
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

private:
    void merge(Peer& peer, std::uint8_t fragment);
    [[nodiscard]] std::uint64_t tokenOf(std::uint8_t fragment) const
    {
        return std::uint64_t(m_merges[fragment]) << 8U | fragment;
    }

    DecoupledOptions m_options;
    OuterStep m_outer;
    std::vector<std::uint32_t> m_merges;  ///< by fragment
    FragmentInbox m_reports;
};

}  // namespace gossip

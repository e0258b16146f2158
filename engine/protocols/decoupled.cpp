// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/decoupled.h"

#include "core/vector_ops.h"

#include <algorithm>

namespace gossip {

// Of a fragment's message `kind` is its number, `round` how many of its merges the sender knows, and of a report `mark`
// the steps behind it.

namespace {

/// The weighted mean of the reports. Sums go in the order of RingAverage, each chunk from another learner on, so that
/// equal weights give its very bits.
void meanOfReports(std::span<float> mean, const FragmentInbox::BySender& reports)
{
    std::vector<const FragmentInbox::Fragment*> all;
    float most = 1.0F;
    for (const auto& [from, report] : reports) {
        all.push_back(&report);
        most = std::max(most, float(report.mark));
    }
    std::fill(mean.begin(), mean.end(), 0.0F);
    for (std::size_t first = 0; first < all.size(); ++first) {
        const Stretch chunk = Stretch::of(mean.size(), first, all.size());
        float total = 0.0F;
        for (std::size_t k = 0; k < all.size() && chunk.count > 0; ++k) {
            const FragmentInbox::Fragment& report = *all[(first + k) % all.size()];
            const float weight = std::max(1.0F, float(report.mark)) / most;
            addScaled(chunk.in(mean), chunk.in(std::span(report.values)), weight);
            total += weight;
        }
        for (float& value : chunk.in(mean)) {
            value /= total;
        }
    }
}

}  // namespace

bool DecoupledOptions::admits(const ModelMessage& message, std::size_t size) const
{
    const Stretch stretch = Stretch::of(size, message.kind, fragments);
    return message.content == Content::model ||
           (message.kind < fragments && message.offset == stretch.offset && message.count == stretch.count);
}

void DecoupledLearner::mix(Peer& peer)
{
    for (const auto& [offset, part] : m_inbox.takeAll()) {
        const FlatArray& values = part.begin()->second.values;
        std::copy(values.begin(), values.end(), peer.parameters().subspan(offset).begin());
    }
}

void DecoupledLearner::afterStep(Peer& peer)
{
    mix(peer);
    const std::uint32_t phase = ++m_steps % m_options.tau;
    const int server = peer.workers();
    for (std::uint32_t fragment = 0; fragment < m_options.fragments; ++fragment) {
        const Stretch stretch = Stretch::of(peer.parameters().size(), fragment, m_options.fragments);
        const bool isDue = phase == (fragment + 1) * m_options.tau / m_options.fragments % m_options.tau;
        if (isDue && stretch.count > 0 && peer.reaches(server) && peer.linkIsFree(m_options.fragments)) {
            peer.send({.to = server,
                       .values = stretch.in(peer.parameters()),
                       .content = Content::part,
                       .kind = std::uint8_t(fragment),
                       .round = m_taken[fragment].merges,
                       .mark = m_steps - m_taken[fragment].atStep,
                       .offset = stretch.offset,
                       .patienceS = m_options.patienceS});
        }
    }
}

void DecoupledLearner::receive(Peer& peer, ModelMessage message)
{
    if (message.content != Content::part || message.kind >= m_taken.size() ||
        message.round <= m_taken[message.kind].merges) {
        return;  // for a rejoiner that has gone on already, or overtaken
    }
    m_taken[message.kind] = {message.round, m_steps};
    m_inbox.keep(message);
    if (!peer.isStepping()) {
        mix(peer);
    }
}

bool DecoupledLearner::welcome(Peer& peer, int rejoiner)
{
    peer.send({.to = rejoiner, .values = peer.parameters()});
    return true;
}

void DecoupledLearner::leave(Peer&)
{
    m_inbox.clear();
    for (Taken& each : m_taken) {
        each.atStep = m_steps;
    }
}

void DecoupledLearner::save(StateWriter& out) const
{
    out.integer(m_steps);
    for (const Taken& each : m_taken) {
        out.integer(each.merges);
        out.integer(each.atStep);
    }
    m_inbox.save(out);
}

void DecoupledLearner::load(StateReader& in, ArrayPool& arrays)
{
    m_steps = in.integer<std::uint32_t>();
    for (Taken& each : m_taken) {
        each = {in.integer<std::uint32_t>(), in.integer<std::uint32_t>()};
    }
    m_inbox.load(in, arrays, m_options.workers + 1);
}

void DecoupledServer::receive(Peer& peer, ModelMessage message)
{
    if (message.content != Content::part || message.kind >= m_merges.size()) {
        return;
    }
    peer.vet(message, peer.parameters().subspan(message.offset, message.count));
    const std::size_t reported = m_reports.keep(message);
    if (reported == std::size_t(m_options.workers)) {
        merge(peer, message.kind);
    } else if (reported == m_options.quorum) {
        peer.after(m_options.graceS, tokenOf(message.kind));
    }
}

void DecoupledServer::onTimer(Peer& peer, std::uint64_t token)
{
    if (const auto fragment = std::uint8_t(token); fragment < m_merges.size() && token == tokenOf(fragment)) {
        merge(peer, fragment);
    }
}

void DecoupledServer::merge(Peer& peer, std::uint8_t fragment)
{
    const std::size_t offset = Stretch::of(peer.parameters().size(), fragment, m_options.fragments).offset;
    const FragmentInbox::BySender reports = m_reports.take(offset);
    const std::span<float> x =
        peer.parameters().subspan(offset, reports.empty() ? 0 : reports.begin()->second.values.size());
    m_outer.begin(peer.parameters());
    meanOfReports(x, reports);
    m_outer.scale(x, offset);
    const auto fresh = std::count_if(reports.begin(), reports.end(),
                                     [&](const auto& each) { return each.second.round == m_merges[fragment]; });
    m_outer.carry(x, x, offset, float(fresh) / float(reports.size()));
    ++m_merges[fragment];
    const bool isFree = peer.linkIsFree(std::size_t(m_options.workers) * m_options.fragments);
    for (int learner = 0; isFree && learner < m_options.workers; ++learner) {
        if (peer.reaches(learner)) {
            peer.send({.to = learner,
                       .values = x,
                       .content = Content::part,
                       .kind = fragment,
                       .round = m_merges[fragment],
                       .offset = offset,
                       .patienceS = m_options.patienceS});
        }
    }
}

bool DecoupledServer::welcome(Peer& peer, int rejoiner)
{
    peer.send({.to = rejoiner, .values = peer.parameters()});
    return true;
}

void DecoupledServer::leave(Peer&)
{
    m_reports.clear();
    m_outer.forget();
}

void DecoupledServer::save(StateWriter& out) const
{
    m_outer.save(out);
    for (const std::uint32_t merges : m_merges) {
        out.integer(merges);
    }
    m_reports.save(out);
}

void DecoupledServer::load(StateReader& in, ArrayPool& arrays)
{
    m_outer.load(in, arrays);
    for (std::uint32_t& merges : m_merges) {
        merges = in.integer<std::uint32_t>();
    }
    m_reports.load(in, arrays, m_options.workers);
}

}  // namespace gossip

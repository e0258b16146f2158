// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/outer_step/decoupled.h"

#include "engine/core/vector_ops.h"

#include <algorithm>

namespace gossip {

// Header fields: `kind` is the fragment index, `round` the number of its merges that the sender knows of and, in a
// report, `tag` the number of local steps that it covers.

namespace {

/// Computes the weighted mean of the reports. It sums in the same order as RingAverage (each chunk starting at a
/// different learner), so that equal weights give bit-identical results.
void meanOfReports(std::span<float> mean, const FragmentInbox::BySender& reports)
{
    std::vector<const FragmentInbox::Fragment*> all;
    float maxSteps = 1.0F;
    for (const auto& [from, report] : reports) {
        all.push_back(&report);
        maxSteps = std::max(maxSteps, float(report.tag));
    }
    std::fill(mean.begin(), mean.end(), 0.0F);
    for (std::size_t first = 0; first < all.size(); ++first) {
        const ParameterSlice chunk = ParameterSlice::of(mean.size(), first, all.size());
        float total = 0.0F;
        for (std::size_t k = 0; k < all.size() && chunk.count > 0; ++k) {
            const FragmentInbox::Fragment& report = *all[(first + k) % all.size()];
            const float weight = std::max(1.0F, float(report.tag)) / maxSteps;
            addScaled(chunk.in(mean), chunk.in(std::span(report.values)), weight);
            total += weight;
        }
        for (float& value : chunk.in(mean)) {
            value /= total;
        }
    }
}

}  // namespace

bool DecoupledOptions::isValidMessage(const ModelMessage& message, std::size_t size) const
{
    const ParameterSlice slice = ParameterSlice::of(size, message.kind, fragments);
    return message.content == MessageContent::model ||
           (message.kind < fragments && message.offset == slice.offset && message.count == slice.count);
}

void DecoupledLearner::mix(NodeContext& context)
{
    for (const auto& [offset, part] : m_inbox.takeAll()) {
        const FlatArray& values = part.begin()->second.values;
        std::copy(values.begin(), values.end(), context.parameters().subspan(offset).begin());
    }
}

void DecoupledLearner::afterStep(NodeContext& context)
{
    mix(context);
    const std::uint32_t phase = ++m_steps % m_options.tau;
    const int server = context.workers();
    for (std::uint32_t fragment = 0; fragment < m_options.fragments; ++fragment) {
        const ParameterSlice slice = ParameterSlice::of(context.parameters().size(), fragment, m_options.fragments);
        const bool isDue = phase == (fragment + 1) * m_options.tau / m_options.fragments % m_options.tau;
        if (isDue && slice.count > 0 && context.canReach(server) && context.linkIsFree(m_options.fragments)) {
            context.send({.to = server,
                          .values = slice.in(context.parameters()),
                          .content = MessageContent::part,
                          .kind = std::uint8_t(fragment),
                          .round = m_versions[fragment].merges,
                          .tag = m_steps - m_versions[fragment].atStep,
                          .offset = slice.offset,
                          .deliveryTimeoutS = m_options.deliveryTimeoutS});
        }
    }
}

void DecoupledLearner::receive(NodeContext& context, ModelMessage message)
{
    if (message.content != MessageContent::part || message.kind >= m_versions.size() ||
        message.round <= m_versions[message.kind].merges) {
        return;  // A late reply to a completed rejoin, or an outdated version.
    }
    m_versions[message.kind] = {message.round, m_steps};
    m_inbox.store(message);
    if (!context.isStepping()) {
        mix(context);
    }
}

void DecoupledLearner::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters()});
}

void DecoupledLearner::onCrash(NodeContext&)
{
    m_inbox.clear();
    for (FragmentVersion& each : m_versions) {
        each.atStep = m_steps;
    }
}

void DecoupledLearner::serialize(Archive& archive)
{
    archive(m_steps);
    for (FragmentVersion& each : m_versions) {
        archive(each.merges, each.atStep);
    }
    m_inbox.serialize(archive, m_options.workers + 1);
}

void DecoupledServer::receive(NodeContext& context, ModelMessage message)
{
    if (message.content != MessageContent::part || message.kind >= m_merges.size()) {
        return;
    }
    context.robustify(message, context.parameters().subspan(message.offset, message.count));
    const std::size_t reported = m_reports.store(message);
    if (reported == std::size_t(m_options.workers)) {
        merge(context, message.kind);
    } else if (reported == m_options.quorum) {
        context.startTimer(m_options.graceS, tokenOf(message.kind));
    }
}

void DecoupledServer::onTimer(NodeContext& context, std::uint32_t token)
{
    if (const auto fragment = std::uint8_t(token); fragment < m_merges.size() && token == tokenOf(fragment)) {
        merge(context, fragment);
    }
}

void DecoupledServer::merge(NodeContext& context, std::uint8_t fragment)
{
    const std::size_t offset = ParameterSlice::of(context.parameters().size(), fragment, m_options.fragments).offset;
    const FragmentInbox::BySender reports = m_reports.take(offset);
    const std::span<float> x =
        context.parameters().subspan(offset, reports.empty() ? 0 : reports.begin()->second.values.size());
    m_outer.initializeOnce(context.parameters());
    meanOfReports(x, reports);
    m_outer.applyLearningRate(x, offset);
    const auto fresh = std::count_if(reports.begin(), reports.end(),
                                     [&](const auto& each) { return each.second.round == m_merges[fragment]; });
    m_outer.applyMomentum(x, x, offset, float(fresh) / float(reports.size()));
    ++m_merges[fragment];
    const bool isFree = context.linkIsFree(std::size_t(m_options.workers) * m_options.fragments);
    for (int learner = 0; isFree && learner < m_options.workers; ++learner) {
        if (context.canReach(learner)) {
            context.send({.to = learner,
                          .values = x,
                          .content = MessageContent::part,
                          .kind = fragment,
                          .round = m_merges[fragment],
                          .offset = offset,
                          .deliveryTimeoutS = m_options.deliveryTimeoutS});
        }
    }
}

void DecoupledServer::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters()});
}

void DecoupledServer::onCrash(NodeContext&)
{
    m_reports.clear();
    m_outer.reset();
}

void DecoupledServer::serialize(Archive& archive)
{
    archive(m_outer);
    for (std::uint32_t& merges : m_merges) {
        archive(merges);
    }
    m_reports.serialize(archive, m_options.workers);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/partner_rounds.h"

#include "engine/exchange/protocols/common/checkpoint_helpers.h"
#include "engine/exchange/protocols/common/neighbor_rounds.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

enum PartnerMessage : std::uint8_t { kValues, kCurrentRound, kPartnerRejoinState };

constexpr std::uint8_t kMaxTimeoutDoublings = 6;

}  // namespace

double PartnerRounds::currentTimeoutS() const
{
    return std::ldexp(m_timeoutS, m_doublings);
}

void PartnerRounds::afterStep(NodeContext& context)
{
    if (++m_phase < m_tau) {
        return;
    }
    sendToPartners(context);
    m_waiting = true;
    context.suspend();
    tryFinishRound(context);
    if (m_waiting && m_timeoutS > 0.0) {
        context.startTimer(currentTimeoutS(), m_round);
    }
}

void PartnerRounds::send(NodeContext& context, int to, std::size_t receivers, std::span<const float> values,
                         std::uint32_t tag)
{
    if (context.canReach(to) && (m_timeoutS <= 0.0 || context.linkIsFree(receivers))) {
        context.send({.to = to,
                      .values = values,
                      .content = MessageContent::part,
                      .kind = kValues,
                      .round = m_round,
                      .tag = tag,
                      .deliveryTimeoutS = currentTimeoutS()});
    } else {
        m_skipped.insert(to);
    }
}

void PartnerRounds::sendCurrentRound(NodeContext& context, int to) const
{
    context.send({.to = to,
                  .content = MessageContent::headerOnly,
                  .kind = kCurrentRound,
                  .round = m_round,
                  .deliveryTimeoutS = m_timeoutS});
}

bool PartnerRounds::isValidMessage(const ModelMessage& message, std::size_t) const
{
    return message.kind == kCurrentRound ? !message.parameters : message.isWhole();
}

void PartnerRounds::receive(NodeContext& context, ModelMessage message)
{
    if (message.kind == kCurrentRound && message.round > m_round) {
        if (m_waiting) {
            finishRound(context);
        }
        jumpTo(context, message.round);
    } else if (message.kind == kValues && message.round < m_round) {
        if (std::exchange(m_timedOut, false) && m_doublings < kMaxTimeoutDoublings) {
            ++m_doublings;
        }
        sendCurrentRound(context, message.from);
    } else if (message.kind == kValues) {
        // A sender that no longer waits for this worker may keep sending, so the inbox is bounded per sender.
        const auto isOfSender = [&message](const ModelMessage& kept) { return kept.from == message.from; };
        if (std::count_if(m_inbox.begin(), m_inbox.end(), isOfSender) > maxRoundsAhead(context.topology())) {
            m_inbox.erase(std::find_if(m_inbox.begin(), m_inbox.end(), isOfSender));
        }
        m_inbox.push_back(std::move(message));
        tryFinishRound(context);
    }
}

void PartnerRounds::onRejected(NodeContext& context, ModelMessage message)
{
    message.parameters.reset();
    message.count = 0;
    receive(context, std::move(message));
}

std::vector<ModelMessage>::iterator PartnerRounds::messageFrom(int sender)
{
    return std::find_if(m_inbox.begin(), m_inbox.end(),
                        [&](const ModelMessage& kept) { return kept.from == sender && kept.round == m_round; });
}

void PartnerRounds::tryFinishRound(NodeContext& context)
{
    if (!m_waiting) {
        return;
    }
    const std::vector<int> all = senders(context);
    if (std::all_of(all.begin(), all.end(), [&](int sender) {
            return messageFrom(sender) != m_inbox.end() || m_skipped.contains(sender) || !context.canReach(sender);
        })) {
        finishRound(context);
    }
}

void PartnerRounds::finishRound(NodeContext& context)
{
    std::vector<ModelMessage> received;
    for (const int sender : senders(context)) {
        if (const auto found = messageFrom(sender); found != m_inbox.end()) {
            if (found->values().size() == context.parameters().size()) {
                received.push_back(std::move(*found));
            }
            m_inbox.erase(found);
        }
    }
    combine(context, std::move(received));
    m_waiting = false;
    m_phase = 0;
    context.resume();
    m_timedOut = false;
    advanceToRound(context, m_round + 1);
    for (const int skipped : std::exchange(m_skipped, {})) {
        if (context.canReach(skipped)) {
            sendCurrentRound(context, skipped);
        }
    }
}

void PartnerRounds::advanceToRound(NodeContext& context, std::uint32_t round)
{
    m_round = round;
    for (const ModelMessage& kept : m_inbox) {
        if (kept.round < m_round) {
            sendCurrentRound(context, kept.from);
        }
    }
    std::erase_if(m_inbox, [this](const ModelMessage& kept) { return kept.round < m_round; });
}

void PartnerRounds::onTimer(NodeContext& context, std::uint32_t token)
{
    if (m_waiting && token == m_round) {
        finishRound(context);
        m_timedOut = true;
    }
}

void PartnerRounds::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner,
                  .values = context.parameters(),
                  .kind = kPartnerRejoinState,
                  .round = m_round,
                  .tag = m_waiting ? 0 : m_phase});
}

void PartnerRounds::restoreState(NodeContext& context, const ModelMessage& message)
{
    Protocol::restoreState(context, message);
    m_round = message.round;
    m_phase = message.tag;
    onRestart(context);
}

/// Messages sent to the worker while it was down are lost, so all workers jump to a round that none has started yet.
void PartnerRounds::onRestart(NodeContext& context)
{
    jumpTo(context, m_round + std::uint32_t(m_workers) + 1);
}

void PartnerRounds::jumpTo(NodeContext& context, std::uint32_t round)
{
    if (round == m_round) {
        return;
    }
    advanceToRound(context, round);
    for (const int sender : senders(context)) {
        sendCurrentRound(context, sender);
    }
}

void PartnerRounds::onCrash(NodeContext&)
{
    m_waiting = false;
    m_inbox.clear();
    m_skipped.clear();
}

void PartnerRounds::serialize(Archive& archive)
{
    archive(m_round, m_phase, m_waiting, m_timedOut);
    archive.bounded(m_doublings, 0, kMaxTimeoutDoublings);
    archive.boundedSequence(m_skipped, 0, m_workers - 1);
    serializeMessages(archive, m_inbox, m_workers);
}

}  // namespace gossip

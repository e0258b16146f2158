// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/epidemic.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/random_matching.h"

#include <algorithm>

namespace gossip {

std::vector<int> Epidemic::drawReceivers(NodeContext& context) const
{
    std::vector<int> drawn;
    if (m_draw == Draw::oracle) {
        const RandomMatching matching{context.seed(), round(), m_workers};
        const int own = matching.positionOf(context.id());
        for (int ahead = 1; ahead < m_workers && drawn.size() < m_receivers; ++ahead) {
            drawn.push_back(matching.workerAt((own + ahead) % m_workers));
        }
        return drawn;
    }
    const Neighbors all = context.neighbors();
    for (std::size_t last = all.size() - std::min(m_receivers, all.size()); last < all.size();
         ++last) {  // Floyd's sampling algorithm.
        const int one = all[context.random().below(std::uint32_t(last) + 1)];
        drawn.push_back(std::find(drawn.begin(), drawn.end(), one) == drawn.end() ? one : all[last]);
    }
    return drawn;
}

void Epidemic::afterStep(NodeContext& context)
{
    if (++m_steps % m_tau == 0) {
        share(context);
    }
}

void Epidemic::share(NodeContext& context)
{
    const std::vector<int> receivers = drawReceivers(context);
    for (const int to : context.linkIsFree(receivers.size()) ? receivers : std::vector<int>()) {
        context.send({.to = to, .values = context.parameters(), .round = round()});
    }
}

void Epidemic::receive(NodeContext& context, ModelMessage message)
{
    store(context, message, context.parameters().subspan(message.offset, message.count));
}

void Epidemic::store(NodeContext& context, ModelMessage& message, std::span<const float> own)
{
    context.robustify(message, own);
    m_inbox.store(message);
}

void Epidemic::average(NodeContext& context, std::span<float> x)
{
    for (const auto& [offset, part] : m_inbox.takeAll()) {
        float count = 1.0F;
        for (const auto& [from, fragment] : part) {
            mixInto(x.subspan(offset, fragment.values.size()), fragment.values, 1.0F / ++count);
            context.recordMix(from, fragment.senderStep, 1.0 / double(1 + part.size()));
        }
    }
}

void Epidemic::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters(), .round = round()});
}

void Epidemic::serialize(Archive& archive)
{
    archive(m_steps);
    m_inbox.serialize(archive, m_workers);
}

}  // namespace gossip

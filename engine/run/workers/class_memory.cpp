// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/class_memory.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gossip {

ClassMemory::ClassMemory(const nn::Net& net, double noticeS)
    : m_noticeS(noticeS),
      m_ratios(std::size_t(net.classes()), 1.0F),
      m_pulls(m_ratios.size(), 0.0F)
{
    const auto hasRowPerClass = [&net](const nn::ParameterView& view) { return view.dims.front() == net.classes(); };
    for (const nn::ParameterView& view :
         net.parameters() | std::views::reverse | std::views::take(2) | std::views::take_while(hasRowPerClass)) {
        m_rowLengths.insert(m_rowLengths.begin(), view.count() / m_ratios.size());
        m_size += view.count();
    }
}

template <class Visit>
void ClassMemory::forEachWeightOf(std::size_t label, const Visit& visit) const
{
    std::size_t tensor = 0;
    for (const std::size_t length : m_rowLengths) {
        for (std::size_t i = 0; i < length; ++i) {
            visit(tensor + label * length + i);
        }
        tensor += m_ratios.size() * length;
    }
}

void ClassMemory::note(std::span<const float> model, std::span<const float> ratios, double nowS)
{
    // With these, the steps go about nine tenths of the way for a class that has vanished.
    constexpr float kFirstPull = 0.2F;
    constexpr float kKeptPerStep = 0.9F;
    constexpr float kLeastPull = 0.005F;

    const std::span<const float> layer = model.last(m_size);
    if (m_target.empty()) {
        m_target.assign_range(layer);
        m_copies.fill({nowS, m_target});
    } else if (nowS >= m_copies.front().timeS + m_noticeS / kCopiesPerNotice) {
        std::ranges::rotate(m_copies, m_copies.end() - 1);
        m_copies.front().timeS = nowS;
        std::ranges::copy(layer, m_copies.front().values.begin());
    }
    for (std::size_t label = 0; label < m_ratios.size(); ++label) {
        const float ratio = ratios.empty() ? 1.0F : ratios[label];
        const float lost = 1.0F - ratio / std::exchange(m_ratios[label], ratio);
        // A class that is merely rarer has been learned meanwhile too, so it is pulled much less.
        const float pull = kFirstPull * lost * lost;
        m_pulls[label] = lost < 0.0F || m_pulls[label] < kLeastPull ? 0.0F : kKeptPerStep * m_pulls[label];
        if (lost > 0.0F && pull > m_pulls[label]) {
            m_pulls[label] = pull;
            const auto isFromBefore = [&](const Copy& copy) { return copy.timeS <= nowS - m_noticeS; };
            const Copy& before = *std::find_if(m_copies.begin(), m_copies.end() - 1, isFromBefore);
            forEachWeightOf(label, [&](std::size_t i) { m_target[i] = before.values[i]; });
        }
    }
}

void ClassMemory::addPull(std::span<float> gradient, std::span<const float> x, float rate) const
{
    const std::size_t first = x.size() - m_target.size();
    for (std::size_t label = 0; label < m_pulls.size(); ++label) {
        if (m_pulls[label] > 0.0F && rate > 0.0F) {
            const float factor = m_pulls[label] / rate;
            forEachWeightOf(label,
                            [&](std::size_t i) { gradient[first + i] += factor * (x[first + i] - m_target[i]); });
        }
    }
}

void ClassMemory::serialize(Archive& archive)
{
    if (!archive.flag(!m_target.empty())) {
        return;
    }
    m_target.resize(m_size);
    for (Copy& copy : m_copies) {
        archive.seconds(copy.timeS);
        copy.values.resize(m_size);
        archive.floats(copy.values);
    }
    for (FlatArray* values : {&m_target, &m_ratios, &m_pulls}) {
        archive.floats(*values);
    }
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/robust_aggregator.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <cmath>

namespace gossip {

std::unique_ptr<RobustAggregator> RobustAggregator::create(const ProtocolSpec& spec)
{
    const auto& given = spec.parameters;
    const Kind kind = given.contains("merge") ? Kind(int(given.at("merge"))) : Kind::none;
    if (kind == Kind::none) {
        return nullptr;
    }
    Options options{.kind = kind, .radius = given.at("clip_radius"), .senders = 1};
    if (given.contains("merge_senders")) {
        options.senders = std::size_t(given.at("merge_senders"));
        options.trim = std::size_t(given.at("trim"));
    }
    return std::make_unique<RobustAggregator>(options);
}

const RobustAggregator::Senders& RobustAggregator::recordSender(const ReceivedModel& model, std::span<const float> own)
{
    const std::span<const float> sent = model.values;
    const std::span<const float> kept = sent.first(m_options.kind == Kind::clip ? 0 : sent.size());
    Senders& senders = m_recentSenders[model.offset];
    std::erase_if(
        senders, [&](const SenderEntry& each) { return each.from == model.from || each.values.size() != kept.size(); });
    if (senders.size() >= m_options.senders) {
        senders.pop_front();
    }
    senders.push_back({model.from, std::sqrt(squaredDistance(sent, own)), {kept.begin(), kept.end()}});
    return senders;
}

/// Only the farthest sender exceeds the second largest distance, so the maximum over the other senders suffices.
double RobustAggregator::radiusOf(const Senders& senders) const
{
    if (m_options.radius > 0.0) {
        return m_options.radius;
    }
    return std::max_element(senders.begin(), senders.end() - 1,
                            [](const SenderEntry& a, const SenderEntry& b) { return a.distance < b.distance; })
        ->distance;  // With a single sender, this is its own distance.
}

void RobustAggregator::trim(std::span<float> values, std::span<const float> own, const Senders& senders) const
{
    const std::size_t maxTrim = senders.size() / 2;
    const std::size_t cut = m_options.kind == Kind::median ? maxTrim : std::min(m_options.trim, maxTrim);
    // Insertion sort of all coordinates at once; it is branch-free so that the compiler vectorizes it.
    std::vector<FlatArray> sorted{{own.begin(), own.end()}};
    for (const SenderEntry& each : senders) {
        FlatArray larger = each.values;
        for (FlatArray& smaller : sorted) {
            for (std::size_t i = 0; i < values.size(); ++i) {
                const float a = smaller[i];
                const float b = larger[i];
                smaller[i] = a < b ? a : b;
                larger[i] = a > b ? a : b;
            }
        }
        sorted.push_back(std::move(larger));
    }
    std::fill(values.begin(), values.end(), 0.0F);
    for (std::size_t rank = cut; rank + cut < sorted.size(); ++rank) {
        addScaled(values, sorted[rank], 1.0F / float(sorted.size() - 2 * cut));
    }
}

void RobustAggregator::apply(const ReceivedModel& received, std::span<const float> own)
{
    if (received.modelCount == 1) {
        alter(received, own);
        return;
    }
    const auto count = float(received.modelCount);
    FlatArray mean(received.values.size());  // A separate copy, so that an unmodified sum stays bit-identical.
    addScaled(mean, received.values, 1.0F / count);
    if (alter({received.from, mean, received.offset}, own)) {
        std::transform(mean.begin(), mean.end(), received.values.begin(), [count](float each) { return count * each; });
    }
}

/// \return False if the model was left unchanged.
bool RobustAggregator::alter(const ReceivedModel& model, std::span<const float> own)
{
    const Senders& senders = recordSender(model, own);
    const double radius = radiusOf(senders);
    if (m_options.kind == Kind::clip && senders.back().distance <= radius) {
        return false;
    }
    const std::span<float> values = model.values;
    const auto accumulateShift = [&](double sign) {
        if (!model.weight.isZero()) {
            m_weightedShift.resize(values.size());
            addScaled(m_weightedShift, values, float(sign * model.weight.value()));
        }
    };
    accumulateShift(-1.0);
    if (m_options.kind == Kind::clip) {
        const double share = radius / senders.back().distance;
        std::transform(values.begin(), values.end(), own.begin(), values.begin(),
                       [share](double v, double x) { return float(x + share * (v - x)); });
    } else {
        trim(values, own, senders);
    }
    accumulateShift(1.0);
    ++m_alteredCount;
    return true;
}

void RobustAggregator::serialize(Archive& archive)
{
    archive(m_alteredCount);
    archive.parameters(m_weightedShift);
    const auto serializeEntry = [&](std::size_t& offset, SenderEntry& entry) {
        archive(offset, entry.from);
        archive.anyNumber(entry.distance);
        archive(entry.values);
    };
    // The entries are stored as one flat list with a flag before each, so each direction has its own loop.
    if (archive.isLoading()) {
        while (archive.flag(false)) {
            std::size_t offset = 0;
            SenderEntry entry;
            serializeEntry(offset, entry);
            m_recentSenders[offset].push_back(std::move(entry));
        }
        return;
    }
    for (auto& [key, senders] : m_recentSenders) {
        for (SenderEntry& entry : senders) {
            std::size_t offset = key;
            archive.flag(true);
            serializeEntry(offset, entry);
        }
    }
    archive.flag(false);
}

}  // namespace gossip

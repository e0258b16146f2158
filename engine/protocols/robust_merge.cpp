// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/robust_merge.h"

#include "core/vector_ops.h"
#include "protocols/saving.h"

#include <algorithm>
#include <cmath>

namespace gossip {

std::unique_ptr<RobustMerge> RobustMerge::of(const ProtocolSpec& spec)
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
    return std::make_unique<RobustMerge>(options);
}

const RobustMerge::Senders& RobustMerge::note(const Offered& model, std::span<const float> own)
{
    const std::span<const float> sent = model.values;
    const std::span<const float> kept = sent.first(m_options.kind == Kind::clip ? 0 : sent.size());
    Senders& senders = m_heard[model.offset];
    std::erase_if(senders,
                  [&](const Heard& each) { return each.from == model.from || each.values.size() != kept.size(); });
    if (senders.size() >= m_options.senders) {
        senders.pop_front();
    }
    senders.push_back({model.from, std::sqrt(squaredDistance(sent, own)), {kept.begin(), kept.end()}});
    return senders;
}

/// Only the farthest lies beyond the second largest distance, which is then the largest of the others.
double RobustMerge::radiusOf(const Senders& senders) const
{
    if (m_options.radius > 0.0) {
        return m_options.radius;
    }
    return std::max_element(senders.begin(), senders.end() - 1,
                            [](const Heard& a, const Heard& b) { return a.distance < b.distance; })
        ->distance;  // of one sender its own
}

void RobustMerge::trim(std::span<float> values, std::span<const float> own, const Senders& senders) const
{
    const std::size_t most = senders.size() / 2;
    const std::size_t cut = m_options.kind == Kind::median ? most : std::min(m_options.trim, most);
    // Insertion sort of all numbers side by side: without branches it is vectorised.
    std::vector<FlatArray> sorted{{own.begin(), own.end()}};
    for (const Heard& each : senders) {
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

void RobustMerge::apply(const Offered& offered, std::span<const float> own)
{
    if (offered.summed == 1) {
        alter(offered, own);
        return;
    }
    const auto count = float(offered.summed);
    FlatArray mean(offered.values.size());  // beside the sum, which keeps its bits unless it is altered
    addScaled(mean, offered.values, 1.0F / count);
    if (alter({offered.from, mean, offered.offset}, own)) {
        std::transform(mean.begin(), mean.end(), offered.values.begin(), [count](float each) { return count * each; });
    }
}

/// \return false: it is left as it is
bool RobustMerge::alter(const Offered& model, std::span<const float> own)
{
    const Senders& senders = note(model, own);
    const double radius = radiusOf(senders);
    if (m_options.kind == Kind::clip && senders.back().distance <= radius) {
        return false;
    }
    const std::span<float> values = model.values;
    const auto book = [&](double sign) {
        if (!model.weight.isZero()) {
            m_moved.resize(values.size());
            addScaled(m_moved, values, float(sign * model.weight.value()));
        }
    };
    book(-1.0);
    if (m_options.kind == Kind::clip) {
        const double share = radius / senders.back().distance;
        std::transform(values.begin(), values.end(), own.begin(), values.begin(),
                       [share](double v, double x) { return float(x + share * (v - x)); });
    } else {
        trim(values, own, senders);
    }
    book(1.0);
    ++m_altered;
    return true;
}

void RobustMerge::save(StateWriter& out) const
{
    out.integer(m_altered);
    saveFlat(out, m_moved);
    for (const auto& [offset, senders] : m_heard) {
        for (const Heard& each : senders) {
            out.flag(true);
            out.integer(std::uint64_t(offset));
            out.integer(std::int32_t(each.from));
            out.number(each.distance);
            savePiece(out, each.values);
        }
    }
    out.flag(false);
}

void RobustMerge::load(StateReader& in, ArrayPool& arrays)
{
    m_altered = in.integer<std::uint64_t>();
    loadFlat(in, arrays, m_moved);
    while (in.flag()) {
        Senders& senders = m_heard[in.integer<std::uint64_t>()];
        senders.push_back({in.integer<std::int32_t>(), in.number(), loadPiece(in)});
    }
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/robust_aggregator.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>

namespace gossip {

void RobustAggregator::Options::describe(OptionKeys& keys)
{
    OptionKey kindKey{
        .key = "merge",
        .label = GOSSIP_TEXT("Robust aggregation"),
        .help = GOSSIP_TEXT(
            "Defense against Byzantine workers. none merges incoming models as they are. clip limits their distance "
            "first. trimmed and median compare each parameter across recent senders and discard the extremes."),
        .choices = {"none", "clip", "trimmed", "median"}};
    OptionKey radiusKey{
        .key = "clip_radius",
        .maximum = 1e9,
        .label = GOSSIP_TEXT("Clipping radius"),
        .help = GOSSIP_TEXT(
            "Incoming models are clipped to this distance. 0 uses the second-largest distance among recent senders."),
        .onlyFor = {"clip"}};
    if (clipsOnly) {
        senders = 1;
        kindKey.choices.resize(2);
        kindKey.help = GOSSIP_TEXT("clip limits how far one message can move a model. This may not protect the "
                                   "training, because the other workers' sums pass through the Byzantine worker.");
        radiusKey.help = GOSSIP_TEXT("Incoming values are clipped to this distance. With this protocol, 0 disables "
                                     "clipping, so set a positive value.");
    }
    keys.add(kind, kindKey);
    keys.add(radius, radiusKey);
    if (!clipsOnly) {
        keys.add(senders,
                 {.key = "merge_senders",
                  .minimum = 2,
                  .maximum = 32,
                  .label = GOSSIP_TEXT("Sender window"),
                  .help = GOSSIP_TEXT("Number of senders whose latest model is kept for comparison. A larger window "
                                      "tolerates more Byzantine senders but is staler."),
                  .onlyFor = {"clip", "trimmed", "median"}});
        keys.add(trim,
                 {.key = "trim",
                  .minimum = 1,
                  .maximum = 16,
                  .label = GOSSIP_TEXT("Values trimmed per side"),
                  .help = GOSSIP_TEXT("Number of largest and of smallest values to discard. Set it to the number of "
                                      "Byzantine senders to tolerate."),
                  .onlyFor = {"trimmed"}});
    }
}

std::unique_ptr<RobustAggregator> RobustAggregator::create(const ProtocolSpec& spec)
{
    const Options options = OptionKeys::read(spec, Options{.clipsOnly = findProtocol(spec.id)->clipsOnly});
    return options.kind == Kind::none ? nullptr : std::make_unique<RobustAggregator>(options);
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
    const FlatArray zeros(own.empty() ? received.values.size() : 0);
    own = own.empty() ? zeros : own;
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
    archive.map(m_recentSenders, [&](std::size_t& offset, Senders& senders) {
        archive(offset);
        archive.sequence(senders, [&](SenderEntry& entry) {
            archive(entry.from, entry.values);
            archive.anyNumber(entry.distance);
        });
    });
}

}  // namespace gossip

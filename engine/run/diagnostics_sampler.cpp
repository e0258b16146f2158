// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/diagnostics_sampler.h"

#include "metrics/predicted_contraction.h"
#include "protocols/gossip/gosgd_round_robin.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <cmath>
#include <limits>

namespace gossip {

namespace {

constexpr int kMaxComparedWorkers = 64;
constexpr int kMinComparedWorkers = 8;
constexpr std::size_t kMaxComparedParameters = 8'000'000;  // Total over all compared models.
constexpr int kMaxWorkersForSpectralGap = 256;             // Up to this size, computing the gap takes negligible time.

std::vector<metrics::LayerSpan> layersOf(const nn::Net* net, const WorkFactory& work)
{
    if (net == nullptr) {
        return {{"values", 0, work.flatSize(), work.parameterCount()}};
    }
    std::vector<metrics::LayerSpan> layers;
    for (const nn::ParameterView& view : net->parameters()) {
        const std::string name = view.name.substr(0, view.name.find('.'));
        if (layers.empty() || layers.back().name != name) {
            layers.push_back({name, view.offset, 0, 0});
        }
        // A layer's weight and bias are adjacent.
        layers.back().length = view.offset + view.storage - layers.back().offset;
        layers.back().parameters += view.count();
    }
    return layers;
}

int maxComparedWorkers(std::size_t flatSize)
{
    return std::clamp(int(kMaxComparedParameters / std::max<std::size_t>(1, flatSize)), kMinComparedWorkers,
                      kMaxComparedWorkers);
}

}  // namespace

DiagnosticsSampler::DiagnosticsSampler(const Scenario& scenario, ClusterView& cluster, const nn::Net* net)
    : m_scenario(scenario),
      m_cluster(cluster),
      m_layers(layersOf(net, cluster.work())),
      m_compared(metrics::comparedWorkers(cluster.workers(), maxComparedWorkers(cluster.work().flatSize())))
{
    if (auto topology = Topology::make(scenario.topology, cluster.workers(), scenario.seed);
        topology && scenario.topologyChanges.empty()) {
        m_topology = std::move(*topology);
    }
}

std::shared_ptr<const Diagnostics> DiagnosticsSampler::sample(const ClusterSnapshot& snapshot,
                                                              std::span<const float> mean,
                                                              std::optional<double> distance, bool evaluated)
{
    if (!m_scenario.recordInstruments) {
        return nullptr;
    }
    auto result = std::make_shared<Diagnostics>();
    result->timeS = snapshot.timeS;
    result->workers = m_compared;
    result->layers = metrics::layerDistances(snapshot.parameters, mean, m_layers);
    updateContraction(snapshot, distance, *result);
    std::vector<const FlatArray*> models(m_compared.size(), nullptr);
    std::vector<metrics::Sketch> sketches(m_compared.size());
    for (std::size_t i = 0; i < m_compared.size(); ++i) {
        const auto living = std::lower_bound(snapshot.living.begin(), snapshot.living.end(), m_compared[i]);
        if (living != snapshot.living.end() && *living == m_compared[i]) {
            models[i] = &snapshot.parameters[std::size_t(living - snapshot.living.begin())];
            sketches[i] = metrics::sketchOf(*models[i]);
        } else {
            sketches[i].fill(std::numeric_limits<float>::quiet_NaN());
        }
    }
    m_paths.add(snapshot.timeS, std::move(sketches));
    if (evaluated) {
        comparePairs(models, snapshot, *result);
    }
    return result;
}

void DiagnosticsSampler::comparePairs(const std::vector<const FlatArray*>& models, const ClusterSnapshot& snapshot,
                                      Diagnostics& result)
{
    result.distances = metrics::pairDistances(models);
    result.trajectories = std::make_shared<const TrajectoryProjection>(m_paths.fit());
    compareExchanges(snapshot, result);
}

void DiagnosticsSampler::compareExchanges(const ClusterSnapshot& snapshot, Diagnostics& result) const
{
    const std::size_t count = m_compared.size();
    result.sentPerStep.assign(count * count, 0.0F);
    const auto placeOf = [this](int worker) {
        const auto found = std::lower_bound(m_compared.begin(), m_compared.end(), worker);
        return found != m_compared.end() && *found == worker ? std::optional(std::size_t(found - m_compared.begin()))
                                                             : std::nullopt;
    };
    for (const ExchangeRow& row : m_cluster.network().exchanges()) {
        const auto from = placeOf(row.from);
        const auto to = placeOf(row.to);
        const double steps = from ? double(snapshot.rows[std::size_t(row.from)].steps) : 0.0;
        if (from && to && steps > 0.0) {
            result.sentPerStep[*from * count + *to] = float(double(row.sent) / steps);
        }
    }
    const bool known = std::all_of(snapshot.rows.begin(), snapshot.rows.end(),
                                   [](const WorkerRow& row) { return row.probability.has_value(); });
    const bool isInTurn = findProtocol(m_scenario.protocol.id)->mixing == MixingModel::pushesInTurn;
    const auto expected = isInTurn ? GoSgdRoundRobin::expectedSends : expectedSends;
    for (std::size_t i = 0; i < count && known && m_topology; ++i) {
        for (std::size_t j = 0; j < count; ++j) {
            const double p = *snapshot.rows[std::size_t(m_compared[i])].probability;
            result.expectedPerStep.push_back(float(expected(*m_topology, m_compared[i], m_compared[j], p)));
        }
    }
}

void DiagnosticsSampler::updateContraction(const ClusterSnapshot& snapshot, std::optional<double> distance,
                                           Diagnostics& result)
{
    const double round = double(snapshot.metrics.steps) / double(m_cluster.workers());
    if (m_last && distance && m_last->second > 0.0 && round > m_last->first && *distance > 0.0) {
        result.contraction = std::pow(*distance / m_last->second, 1.0 / (round - m_last->first));
    }
    if (distance) {
        m_last.emplace(round, *distance);
    }
    result.predictedContraction = predictContraction();
}

std::optional<double> DiagnosticsSampler::predictContraction()
{
    if (!m_topology ||
        (m_cluster.workers() > kMaxWorkersForSpectralGap && !m_topology->isComplete() && !m_topology->isCirculant())) {
        return std::nullopt;
    }
    if (!m_gap) {
        m_gap = spectralGap(*m_topology, m_scenario.protocol);
    }
    if (!m_gap) {
        return std::nullopt;
    }
    // Predict for communication alone. The measured contraction also includes the effect of training or the random
    // walk.
    Scenario faultFree = m_scenario;
    faultFree.workload = Workload::averaging;
    faultFree.faults.clear();
    const std::shared_ptr<const ActiveFaults> now = m_cluster.activeFaults();
    faultFree.network.loss = now->network().loss;
    if (initialExchangeProbability(faultFree.protocol)) {
        faultFree.protocol.parameters["probability"] = now->highestProbability();
    }
    return metrics::predictedContraction(faultFree, *m_topology, *m_gap);
}

void DiagnosticsSampler::serialize(Archive& archive)
{
    if (!m_scenario.recordInstruments) {
        return;
    }
    m_paths.serialize(archive, m_compared.size());
    archive.paddedOptional(m_last,
                           [&](std::pair<double, double>& last) { archive.anyNumber(last.first, last.second); });
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/running_average.h"

#include "engine/core/vector_ops.h"

#include <algorithm>

namespace gossip {

namespace {

constexpr double kModelsPerPeer = 2.0;
/// The window covers at most about the last 1/kWindowsPerRun of the steps.
constexpr double kWindowsPerRun = 4.0;
/// Random pushes leave so long a gap by chance with the probability e⁻¹⁶, or e⁻⁸ if half of them are lost.
constexpr double kMaxMissedModels = 16.0;

}  // namespace

RunningAverage::RunningAverage(int workers) : m_peers(std::max(1, workers - 1)) {}

void RunningAverage::addOwnModel(std::span<const float> model, double exchangeRate)
{
    m_missedModels += exchangeRate;
    if (haveModelsStopped(exchangeRate)) {
        clear();
    }
    ++m_steps;
    if (m_model.empty()) {
        m_model.assign(model.begin(), model.end());
        m_ownWeight = 1.0;
        return;
    }
    const double decayOfFullWindow = exchangeRate / (kModelsPerPeer * m_peers);
    const double decayOfYoungRun = kWindowsPerRun / (double(m_steps) + kWindowsPerRun - 1.0);
    const double decay = std::max(decayOfFullWindow, decayOfYoungRun);
    m_peerWeight *= 1.0 - decay;
    m_ownWeight *= 1.0 - decay;
    const double weight = decay * std::max(1.0, m_peerWeight / m_peers);
    m_ownWeight += weight;
    mixInto(m_model, model, float(weight / (m_ownWeight + m_peerWeight)));
}

// With many workers or a low rate, the peers' old models would otherwise hide for a long time what the worker forgets.
bool RunningAverage::haveModelsStopped(double exchangeRate) const
{
    const bool hasPeerModels = m_peerWeight > 0.0;
    return hasPeerModels && (exchangeRate == 0.0 || m_missedModels > kMaxMissedModels);
}

void RunningAverage::addPeerModel(std::span<const float> model, std::span<const float> shift, float factor)
{
    const float share = addFromPeers(model, 1.0);
    if (share > 0.0F && !shift.empty()) {
        addScaled(m_model, shift, share * factor);
    }
}

void RunningAverage::addMeanOfPeers(std::span<const float> mean, int peers)
{
    if (peers > 0) {
        addFromPeers(mean, peers);
    }
}

float RunningAverage::addFromPeers(std::span<const float> model, double weight)
{
    if (m_model.empty()) {
        return 0.0F;  // The first step would shrink its weight to 0.
    }
    m_missedModels = 0.0;
    m_peerWeight += weight;
    const auto share = float(weight / (m_ownWeight + m_peerWeight));
    mixInto(m_model, model, share);
    return share;
}

void RunningAverage::clear()
{
    m_model.clear();
    m_ownWeight = 0.0;
    m_peerWeight = 0.0;
    m_steps = 0;
    m_missedModels = 0.0;
}

void RunningAverage::serialize(Archive& archive)
{
    constexpr double kMaxCount = 1e18;
    archive.parameters(m_model);
    archive(m_steps);
    for (double* count : {&m_ownWeight, &m_peerWeight, &m_missedModels}) {
        archive.bounded(*count, 0.0, kMaxCount);
    }
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/run_status.h"
#include "engine/scenario/scenario_document.h"

#include <optional>
#include <string>
#include <vector>

/// The interventions that the Lab's sliders and fault buttons make in a run. Replicas are numbered as on the map, where
/// the server follows the workers.
namespace gossip::ui {

class RunSession;

// The scenario keys that can change during a run.
inline constexpr auto kProbabilitySliderKey = "protocol.probability";
inline constexpr auto kPacketLossSliderKey = "network.packet_loss";
inline constexpr auto kLossSliderKey = "network.loss";
inline constexpr auto kLatencySliderKey = "network.latency_ms";
inline constexpr auto kBandwidthSliderKey = "network.bandwidth_mbps";
inline constexpr auto kUploadKey = "network.upload_mbps";
inline constexpr auto kDropoutsSliderKey = "network.dropouts";
inline constexpr auto kPcKindKey = "pc.kind";

/// Returns the intervention that gives a run the value that \p scenario has for the key \p path, or nullopt if the key
/// cannot change during a run.
std::optional<Intervention> settingIntervention(const Scenario& scenario, const std::string& path);
/// Returns the interventions that take a run from the settings \p before to those \p after, as far as that is possible.
std::vector<Intervention> settingInterventions(const Scenario& before, const Scenario& after);

enum class LabFault { crash, slowDown, disconnect };

/// Returns true if \p fault affects \p replica now.
bool isAffected(const RunStatus& status, LabFault fault, int replica);
/// Returns true if \p replica counts as down only because its real PC does not answer.
bool isOutOfContact(const Scenario& scenario, const RunStatus& status, int replica);
/// Returns the replicas that a button acts on when the user has not chosen any, or none if all are affected already.
std::vector<int> defaultTargets(const Scenario& scenario, const RunStatus& status, LabFault fault);
void injectFault(RunSession& run, LabFault fault, const std::vector<int>& replicas);
/// Ends \p fault for \p replica. Reconnecting one replica ends the partition for all.
void endFault(RunSession& run, LabFault fault, int replica);

/// Returns true if restoreAll() would change anything.
[[nodiscard]] bool hasFaults(const RunStatus& status);
/// Ends all faults and restarts the workers that are down. Settings stay as they are, and so do the random faults
/// that follow from them.
void restoreAll(RunSession& run);

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

#include "scenario/compound_values.h"
#include "scenario/protocol_overrides.h"

#include <gossip/protocols/catalog.h>
#include <gossip/topology/topology_catalog.h>

#include <algorithm>

namespace gossip::scenario {

namespace {

template <class Info>
std::vector<std::string> idsOf(const std::vector<Info>& infos)
{
    std::vector<std::string> ids;
    std::transform(infos.begin(), infos.end(), std::back_inserter(ids), [](const Info& info) { return info.id; });
    return ids;
}

/// Creates the key for the `protocol` section itself. Everything in it other than `id` and `timeout_s` is a parameter
/// of the protocol.
Key protocolParametersKey()
{
    return compoundKey(
        "protocol",
        [](const Scenario& s) {
            Json json(s.protocol.parameters);  // Keeps unknown parameters, so that the reader rejects them.
            for (const ParameterInfo& info : findProtocol(s.protocol.id)->parameters) {
                if (const auto set = s.protocol.parameters.find(info.key); set != s.protocol.parameters.end()) {
                    json[info.key] = writeParameter(set->second, info);
                }
            }
            return json;
        },
        [](const Json& json, Scenario& s) -> Result<void> {
            GOSSIP_TRY(requireObject(json, "protocol"));
            const Result<std::map<std::string, double>> parameters =
                readParameters(json, "protocol", {"id", "timeout_s"}, findProtocol(s.protocol.id)->parameters);
            GOSSIP_TRY(parameters);
            s.protocol.parameters = *parameters;
            return {};
        });
}

/// Creates the key for the rest of the `topology` section besides `id`: the topology's parameters and its list of
/// edges.
Key topologyParametersKey()
{
    return compoundKey(
        "topology", [](const Scenario& s) { return writeTopology(s.topology); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<TopologySpec> topology = readTopology(json, s.topology.id);
            GOSSIP_TRY(topology);
            s.topology = *topology;
            return {};
        });
}

Key topologyChangesKey()
{
    return compoundKey(
        "topology_changes", [](const Scenario& s) { return writeTopologyChanges(s.topologyChanges); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<std::vector<TopologyChange>> changes = readTopologyChanges(json, "topology_changes");
            GOSSIP_TRY(changes);
            s.topologyChanges = *changes;
            return {};
        });
}

Key bandwidthKey()
{
    Key key = valueKey(
        "network.bandwidth_mbps", {0, 1e6},
        {GOSSIP_TEXT("Bandwidth"), GOSSIP_TEXT("Rate of each worker's line, up and down; 0: unlimited."),
         GOSSIP_TEXT("Mbit/s")},
        [](auto& s) -> auto& { return s.network.bandwidthMbps; });
    key.read = [](const Json& json, Scenario& s) -> Result<void> {
        const Result<double> bandwidth = readBandwidth(json, "network.bandwidth_mbps");
        GOSSIP_TRY(bandwidth);
        s.network.bandwidthMbps = *bandwidth;
        return {};
    };
    return key;
}

/// Creates the key `network.delivery`. A value that equals the protocol's default is stored as
/// Delivery::protocolDefault, so that switching to another protocol selects that protocol's default.
Key deliveryKey()
{
    return stringChoiceKey(
        "network.delivery", {"best-effort", "reliable"},
        {GOSSIP_TEXT("Delivery"),
         GOSSIP_TEXT(
             "What becomes of a lost message: best-effort does not send it again, reliable does until it arrives.")},
        [](const Scenario& s) { return isReliable(s.network.delivery, s.protocol) ? "reliable" : "best-effort"; },
        [](Scenario& s, const std::string& choice) {
            const Delivery wanted = choice == "reliable" ? Delivery::reliable : Delivery::bestEffort;
            const bool isDefault = isReliable(wanted, s.protocol) == isReliable(Delivery::protocolDefault, s.protocol);
            s.network.delivery = isDefault ? Delivery::protocolDefault : wanted;
        });
}

Key timeoutKey()
{
    const std::string path = "protocol.timeout_s";
    Key key = compoundKey(
        path, [](const Scenario& s) { return Json(effectiveTimeout(s.protocol)); },
        [path](const Json& json, Scenario& s) -> Result<void> {
            const Result<double> seconds = readNumber(json, path, 0, 3600);
            GOSSIP_TRY(seconds);
            s.protocol.timeoutS.reset();
            if (*seconds != effectiveTimeout(s.protocol)) {
                s.protocol.timeoutS = *seconds;
            }
            return {};
        });
    key.isScalar = true;
    key.info =
        makeFieldInfo(path, FieldInfo::Type::number, {0, 3600},
                      {GOSSIP_TEXT("Time-out"),
                       GOSSIP_TEXT("How long a worker waits for others before it trains on; 0: for ever."), "s"});
    return key;
}

void addStopKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "stop.epochs", {0, 1e6},
        {GOSSIP_TEXT("Stop after"),
         GOSSIP_TEXT("Ends the run when all workers together have seen the training set so often; 0: not set."),
         GOSSIP_TEXT("epochs")},
        [](auto& s) -> auto& { return s.stop.epochs; }));
    keys.push_back(valueKey(
        "stop.seconds", {0, 1e7},
        {GOSSIP_TEXT("Stop after time"),
         GOSSIP_TEXT("Ends the run after so many seconds, pauses excluded; 0: not set."), "s"},
        [](auto& s) -> auto& { return s.stop.seconds; }));
    keys.push_back(valueKey(
        "stop.steps", {0, 1e12},
        {GOSSIP_TEXT("Stop after steps"),
         GOSSIP_TEXT("Ends the run after so many steps of all workers together; 0: not set."), GOSSIP_TEXT("steps")},
        [](auto& s) -> auto& { return s.stop.steps; }));
    keys.push_back(valueKey(
        "stop.target_accuracy", {0, 1},
        {GOSSIP_TEXT("Stop at accuracy"),
         GOSSIP_TEXT("Ends the run when two evaluations in a row reach this accuracy; 0: not set.")},
        [](auto& s) -> auto& { return s.stop.targetAccuracy; }));
}

void addEvaluationKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "recording.every_s", {0.05, 3600},
        {GOSSIP_TEXT("Record every"), GOSSIP_TEXT("How often a row of figures is recorded."), "s"},
        [](auto& s) -> auto& { return s.recordingEveryS; }));
    keys.push_back(valueKey(
        "recording.instruments", {0, 1},
        {GOSSIP_TEXT("Record how models lie to each other"),
         GOSSIP_TEXT("Distances by layer and by pair, exchanges beside expected ones and the models' paths, in CSV "
                     "files of their own.")},
        [](auto& s) -> auto& { return s.recordInstruments; }));
    keys.push_back(valueKey(
        "recording.timeline", {0, 1},
        {GOSSIP_TEXT("Record who waited for whom"),
         GOSSIP_TEXT("Every step, wait and message with its times, in timeline.csv; the run can then be exported as a "
                     "trace for Perfetto.")},
        [](auto& s) -> auto& { return s.recordTimeline; }));
    keys.push_back(valueKey(
        "evaluation.every_s", {0.1, 3600},
        {GOSSIP_TEXT("Evaluate every"), GOSSIP_TEXT("How often the models are tried on the test set."), "s"},
        [](auto& s) -> auto& { return s.evaluation.everyS; }));
    keys.push_back(valueKey(
        "evaluation.samples", {0, 1e8},
        {GOSSIP_TEXT("Test pictures, mean model"), GOSSIP_TEXT("So many test pictures judge the mean model; 0: all.")},
        [](auto& s) -> auto& { return s.evaluation.samples; }));
    keys.push_back(valueKey(
        "evaluation.worker_samples", {0, 1e8},
        {GOSSIP_TEXT("Test pictures, each worker"),
         GOSSIP_TEXT("So many test pictures judge each single worker's model; 0: all.")},
        [](auto& s) -> auto& { return s.evaluation.workerSamples; }));
    keys.push_back(valueKey(
        "evaluation.goal", {0, 1},
        {GOSSIP_TEXT("Goal"), GOSSIP_TEXT("Accuracy that is drawn as a line and timed, without ending the run.")},
        [](auto& s) -> auto& { return s.evaluation.goal; }));
    keys.push_back(enumKey(
        "evaluation.metric",
        {GOSSIP_TEXT("Evaluation metric"),
         GOSSIP_TEXT("accuracy: the share of all test pictures that are right. balanced_accuracy: the mean of the "
                     "classes' shares, so that a rare class counts as much as a frequent one.")},
        [](auto& s) -> auto& { return s.evaluation.metric; }));
    keys.push_back(valueKey(
        "checkpoint.every_s", {0, 86400},
        {GOSSIP_TEXT("Save state every"),
         GOSSIP_TEXT("How much real time passes between two complete states in the run folder, from which an "
                     "interrupted run goes on; 0: only at its end."),
         "s"},
        [](auto& s) -> auto& { return s.checkpointEveryS; }));
}

}  // namespace

void addCommunicationKeys(Keys& keys)
{
    keys.push_back(stringChoiceKey(
        "protocol.id", idsOf(protocols()),
        {GOSSIP_TEXT("Protocol"), GOSSIP_TEXT("Who sends its parameters to whom, and when.")},
        [](const Scenario& s) { return s.protocol.id; },
        [](Scenario& s, const std::string& id) { s.protocol.id = id; }));
    keys.push_back(timeoutKey());
    keys.push_back(protocolParametersKey());
    keys.push_back(compoundKey(
        "protocol_overrides", [](const Scenario& s) { return writeOverrides(s.protocolOverrides); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<ProtocolOverrides> overrides = readOverrides(json, "protocol_overrides");
            GOSSIP_TRY(overrides);
            s.protocolOverrides = *overrides;
            return {};
        }));
    keys.push_back(stringChoiceKey(
        "topology.id", idsOf(topologies()), {GOSSIP_TEXT("Topology"), GOSSIP_TEXT("Which workers may send to which.")},
        [](const Scenario& s) { return s.topology.id; },
        [](Scenario& s, const std::string& id) { s.topology.id = id; }));
    keys.push_back(topologyParametersKey());
    keys.push_back(topologyChangesKey());
    keys.push_back(valueKey(
        "network.latency_ms", {0, 60000},
        {GOSSIP_TEXT("Latency"), GOSSIP_TEXT("How long every message is on its way at least."), "ms"},
        [](auto& s) -> auto& { return s.network.latencyMs; }));
    keys.push_back(valueKey(
        "network.jitter_ms", {0, 60000},
        {GOSSIP_TEXT("Jitter"),
         GOSSIP_TEXT("How much the latency varies: every message takes a random time longer, on average 0.8 times this "
                     "(half-normal, standard deviation 0.6 times this)."),
         "ms"},
        [](auto& s) -> auto& { return s.network.jitterMs; }));
    keys.push_back(bandwidthKey());
    keys.push_back(valueKey(
        "network.loss", {0, 1}, {GOSSIP_TEXT("Message loss"), GOSSIP_TEXT("Share of the messages that never arrive.")},
        [](auto& s) -> auto& { return s.network.loss; }));
    keys.push_back(deliveryKey());
    keys.push_back(enumKey(
        "network.compression",
        {GOSSIP_TEXT("Compression"),
         GOSSIP_TEXT("How numbers travel: none sends 32 bits each, bf16 sends 16 and int8 about 8. Less traffic, but "
                     "what arrives is rounded. Training with all-reduce is never compressed.")},
        [](auto& s) -> auto& { return s.network.compression; }));
    keys.push_back(valueKey(
        "network.server_ms", {0, 60000},
        {GOSSIP_TEXT("Server time"),
         GOSSIP_TEXT("How long the server of a centralised protocol takes for each message; it handles one at a time."),
         "ms"},
        [](auto& s) -> auto& { return s.network.serverMs; }));
}

void addTimeKeys(Keys& keys)
{
    keys.push_back(compoundKey(
        "faults", [](const Scenario& s) { return writeFaults(s.faults); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<std::vector<Fault>> faults = readFaults(json, "faults", s.workers);
            GOSSIP_TRY(faults);
            s.faults = *faults;
            return {};
        }));
    keys.push_back(compoundKey(
        "scenes", [](const Scenario& s) { return writeScenes(s.scenes); },
        [](const Json& json, Scenario& s) -> Result<void> {
            const Result<std::vector<Scene>> scenes = readScenes(json, "scenes");
            GOSSIP_TRY(scenes);
            s.scenes = *scenes;
            return {};
        }));
    keys.push_back(enumKey(
        "clock",
        {GOSSIP_TEXT("Clock"),
         GOSSIP_TEXT("What the seconds of the run are: live is this computer's real time; simulated is virtual time, "
                     "repeats exactly and shows more machines than there are.")},
        [](auto& s) -> auto& { return s.clock; }));
    addStopKeys(keys);
    addEvaluationKeys(keys);
}

}  // namespace gossip::scenario

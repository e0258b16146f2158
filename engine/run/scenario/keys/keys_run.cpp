// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/catalog.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/protocol_overrides.h"

namespace gossip::scenario {

namespace {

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
    const auto formatFor = [](const Scenario& s) {
        const auto read = [id = s.topology.id](const Json& json, const std::string&) { return readTopology(json, id); };
        return ValueFormat<TopologySpec>{read, writeTopology};
    };
    return dependentKey(
        "topology", formatFor, [](auto& s) -> auto& { return s.topology; });
}

Key bandwidthKey()
{
    const Key key = formatKey<double>(
        "network.bandwidth_mbps", {readBandwidth}, [](auto& s) -> auto& { return s.network.bandwidthMbps; });
    return asScalarKey(key, FieldInfo::Type::number, {0, 1e6},
                       {GOSSIP_TEXT("Bandwidth"),
                        GOSSIP_TEXT("Upload and download bandwidth of each worker. 0 means unlimited."),
                        GOSSIP_TEXT("Mbit/s")});
}

/// Creates the key `network.delivery`. A value that equals the protocol's default is stored as
/// Delivery::protocolDefault, so that switching to another protocol selects that protocol's default.
Key deliveryKey()
{
    return stringChoiceKey(
        "network.delivery", {"best-effort", "reliable"},
        {GOSSIP_TEXT("Delivery"),
         GOSSIP_TEXT(
             "What happens to a lost message: best-effort drops it, and reliable retransmits it until it arrives.")},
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
    return asScalarKey(
        key, FieldInfo::Type::number, {0, 3600},
        {GOSSIP_TEXT("Timeout"),
         GOSSIP_TEXT("How long a worker waits for others before it continues training. 0 waits indefinitely."), "s"});
}

void addStopKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "stop.epochs", {0, 1e6},
        {GOSSIP_TEXT("Epoch limit"),
         GOSSIP_TEXT("Stops the run after this many passes over the training set, counted across all workers. 0 means "
                     "no limit."),
         GOSSIP_TEXT("epochs")},
        [](auto& s) -> auto& { return s.stop.epochs; }));
    keys.push_back(valueKey(
        "stop.seconds", {0, 1e7},
        {GOSSIP_TEXT("Duration"),
         GOSSIP_TEXT("Stops the run after this many seconds, not counting pauses. 0 means no limit."), "s"},
        [](auto& s) -> auto& { return s.stop.seconds; }));
    keys.push_back(valueKey(
        "stop.steps", {0, 1e12},
        {GOSSIP_TEXT("Training steps"),
         GOSSIP_TEXT("Stops the run after this many steps, counted across all workers. 0 means no limit."),
         GOSSIP_TEXT("steps")},
        [](auto& s) -> auto& { return s.stop.steps; }));
    keys.push_back(valueKey(
        "stop.target_accuracy", {0, 1},
        {GOSSIP_TEXT("Stop at accuracy"),
         GOSSIP_TEXT("Stops the run when two consecutive evaluations reach this accuracy. 0 turns this off.")},
        [](auto& s) -> auto& { return s.stop.targetAccuracy; }));
}

void addEvaluationKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "recording.every_s", {0.05, 3600},
        {GOSSIP_TEXT("Recording interval"), GOSSIP_TEXT("Time between two recorded rows of metrics."), "s"},
        [](auto& s) -> auto& { return s.recordingEveryS; }));
    keys.push_back(valueKey(
        "evaluation.every_s", {0, 3600},
        {GOSSIP_TEXT("Evaluation interval"),
         GOSSIP_TEXT("Time between two evaluations of the models on the test set. 0 fits it to the length of the run."),
         "s"},
        [](auto& s) -> auto& { return s.evaluation.everyS; }));
    keys.push_back(valueKey(
        "evaluation.samples", {0, 1e8},
        {GOSSIP_TEXT("Test samples"), GOSSIP_TEXT("Number of test samples on which the models are evaluated during the "
                                                  "run. 0 uses all, as the final evaluation does.")},
        [](auto& s) -> auto& { return s.evaluation.samples; }));
    keys.push_back(valueKey(
        "evaluation.goal", {0, 1},
        {GOSSIP_TEXT("Target accuracy"),
         GOSSIP_TEXT("The accuracy that time to target is measured against. It counts as reached once two consecutive "
                     "evaluations meet it, and does not stop the run.")},
        [](auto& s) -> auto& { return s.evaluation.goal; }));
    keys.push_back(enumKey(
        "evaluation.metric",
        {GOSSIP_TEXT("Evaluation metric"),
         GOSSIP_TEXT("Accuracy is the fraction of test samples classified correctly. Balanced accuracy is the mean "
                     "recall over the classes, so rare classes count as much as frequent ones.")},
        [](auto& s) -> auto& { return s.evaluation.metric; }));
    keys.push_back(valueKey(
        "checkpoint.every_s", {0, 86400},
        {GOSSIP_TEXT("Checkpoint interval"),
         GOSSIP_TEXT("Wall-clock time between checkpoints, from which an interrupted run can be resumed. 0 saves one "
                     "only at the end."),
         "s"},
        [](auto& s) -> auto& { return s.checkpointEveryS; }));
}

}  // namespace

void addCommunicationKeys(Keys& keys)
{
    keys.push_back(stringChoiceKey(
        "protocol.id", idsOf(protocols()),
        {GOSSIP_TEXT("Protocol"), GOSSIP_TEXT("The algorithm by which workers exchange and combine their models.")},
        [](const Scenario& s) { return s.protocol.id; },
        [](Scenario& s, const std::string& id) { s.protocol.id = id; }));
    keys.push_back(timeoutKey());
    keys.push_back(protocolParametersKey());
    keys.push_back(formatKey(
        "protocol_overrides", ValueFormat<ProtocolOverrides>{readOverrides, writeOverrides},
        [](auto& s) -> auto& { return s.protocolOverrides; }));
    keys.push_back(stringChoiceKey(
        "topology.id", idsOf(topologies()),
        {GOSSIP_TEXT("Topology"), GOSSIP_TEXT("The communication graph: which workers can send to which.")},
        [](const Scenario& s) { return s.topology.id; },
        [](Scenario& s, const std::string& id) { s.topology.id = id; }));
    keys.push_back(topologyParametersKey());
    keys.push_back(formatKey(
        "topology_changes", topologyChangesFormat(), [](auto& s) -> auto& { return s.topologyChanges; }));
    keys.push_back(valueKey(
        "network.latency_ms", {0, 60000},
        {GOSSIP_TEXT("Latency"), GOSSIP_TEXT("Minimum one-way delay of each message."), "ms"},
        [](auto& s) -> auto& { return s.network.latencyMs; }));
    keys.push_back(valueKey(
        "network.jitter_ms", {0, 60000},
        {GOSSIP_TEXT("Jitter"),
         GOSSIP_TEXT("Random extra delay of each message. It is half-normal, with a mean of 0.8 and a standard "
                     "deviation of 0.6 times this value."),
         "ms"},
        [](auto& s) -> auto& { return s.network.jitterMs; }));
    keys.push_back(bandwidthKey());
    keys.push_back(valueKey(
        "network.loss", {0, 1},
        {GOSSIP_TEXT("Message loss"), GOSSIP_TEXT("Fraction of messages that are lost in transit.")},
        [](auto& s) -> auto& { return s.network.loss; }));
    keys.push_back(deliveryKey());
    keys.push_back(enumKey(
        "network.compression",
        {GOSSIP_TEXT("Compression"),
         GOSSIP_TEXT("Quantizes messages to reduce traffic: none sends 32 bits per value, bf16 sends 16 and int8 about "
                     "8. Training with All-reduce SGD is never compressed.")},
        [](auto& s) -> auto& { return s.network.compression; }));
    keys.push_back(valueKey(
        "network.server_ms", {0, 60000},
        {GOSSIP_TEXT("Server processing time"),
         GOSSIP_TEXT("Time that the server of a server-based protocol spends on each message. It handles one message "
                     "at a time."),
         "ms"},
        [](auto& s) -> auto& { return s.network.serverMs; }));
}

void addTimeKeys(Keys& keys)
{
    keys.push_back(dependentKey(
        "faults", [](const Scenario& s) { return faultsFormat(s.workers); },
        [](auto& s) -> auto& { return s.faults; }));
    keys.push_back(enumKey(
        "clock",
        {GOSSIP_TEXT("Clock"), GOSSIP_TEXT("live uses this PC's real time, and distributed that of several PCs. "
                                           "simulated uses a computed time, which is "
                                           "exactly reproducible and can model more workers than this PC has cores.")},
        [](auto& s) -> auto& { return s.clock; }));
    addStopKeys(keys);
    addEvaluationKeys(keys);
}

}  // namespace gossip::scenario

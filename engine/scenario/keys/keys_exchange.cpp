// SPDX-License-Identifier: GPL-3.0-or-later
// A part of the key table: the keys of the protocol, the topology and the network.
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/scenario/keys/compound_values.h"
#include "engine/scenario/keys/rows.h"

#include <algorithm>

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxEdges = 200'000;  // More than fit into a document of the maximum size.
constexpr std::size_t kMaxTopologyChanges = 100;
constexpr double kMaxTimeoutS = 3600;
constexpr const char* kScriptKey = "protocol.script";

using ParameterValues = std::map<std::string, double>;

/// Reads the parameters of the protocol or topology \p owner from its section. Missing ones get their defaults.
/// \param allowed  The other keys that the section may contain.
template <class Info>
Result<ParameterValues> readParameters(const Json& json, const std::string& section, const Info& owner,
                                       std::vector<std::string> allowed)
{
    ParameterValues values;
    for (const ParameterInfo& parameter : owner.parameters) {
        allowed.push_back(parameter.key);
        double value = parameter.defaultValue;
        if (json.contains(parameter.key)) {
            const std::string path = pathTo(section, parameter.key);
            GOSSIP_TRY_ASSIGN(value, readScalar(json[parameter.key], path, findKey(path, owner.id)->info));
        }
        values[parameter.key] = value;
    }
    GOSSIP_TRY(requireObject(json, section, allowed));
    return values;
}

Result<void> readProtocolSection(const Json& json, const std::string& path, Scenario& s)
{
    GOSSIP_TRY(requireObject(json, path));
    const ProtocolInfo& protocol = *findProtocol(s.protocol.id);
    for (const auto& item : json.items()) {
        const std::string where = pathTo(path, item.key());
        const Key* other = findKey(where, "");
        if (other != nullptr && findKey(where, protocol.id) == nullptr) {
            return error(GOSSIP_TEXT("%1 has no effect. %2 has no such parameter; it is for protocols such as "
                                     "%3."),
                         {where, translatable(protocol.label), other->owner});
        }
    }
    std::vector<std::string> others{"id", "timeout_s"};
    if (protocol.id == kRuleId) {
        others.emplace_back("script");
        const Json script = json.value("script", Json(ruleExamples().front().text));
        GOSSIP_TRY(findKey(kScriptKey, kRuleId)->read(script, kScriptKey, s));
    }
    return store(readParameters(json, path, protocol, others), s.protocol.parameters);
}

/// Only validates the values, because resolve() has already applied those of the selected protocol.
Result<void> checkOverrides(const Json& json, const std::string& path, Scenario&)
{
    GOSSIP_TRY(requireObject(json, path, idsOf(protocols())));
    for (const auto& [id, section] : json.items()) {
        std::vector<std::string> allowed;
        for (const Key* key : overridableKeys(id)) {
            const std::string name = key->name();
            allowed.push_back(name);
            if (section.contains(name)) {
                Scenario unused;
                GOSSIP_TRY(key->read(section[name], overridePath(id, *key), unused));
            }
        }
        GOSSIP_TRY(requireObject(section, pathTo(path, id), allowed));
    }
    return {};
}

/// Returns true if the timeout can matter. It ends a worker's wait for a message, and protocols also pass it as
/// OutgoingMessage::deliveryTimeoutS, which ends the retransmission of a lost one.
bool usesTimeout(const Scenario& s)
{
    // The protocols that wait are among those that are reliable by default, and they wait with any delivery.
    const bool mayWait = findProtocol(s.protocol.id)->reliable;
    // The catalog does not say which protocols limit their retransmissions, so all of them are assumed to.
    const bool retransmits = isReliable(s.network.delivery, s.protocol);
    // With any protocol, a worker that rejoins waits for the state of a peer. On several PCs, that needs no scheduled
    // crash, because a process can restart or join late.
    const bool hasCrash =
        std::ranges::count(s.interventions, InterventionKind::crash, &Intervention::kind) > 0 || hasRandomFaults(s);
    return mayWait || retransmits || hasCrash || s.clock == Clock::distributed;
}

Requirement exchangesModels()
{
    return protocolUsesIt([](const Scenario& s) { return findProtocol(s.protocol.id)->exchanges; },
                          GOSSIP_TEXT("This protocol sends no messages."));
}

Json writeProtocolSection(const Scenario& s)
{
    Json json = Json::object();
    for (const auto& [name, value] : s.protocol.parameters) {
        const Key* key = findKey("protocol." + name, s);
        json[name] = key != nullptr ? key->write(s) : Json(value);  // The reader rejects an unknown parameter.
    }
    if (s.protocol.id == kRuleId) {
        json["script"] = scriptOf(s.protocol);
    }
    return json;
}

/// A timeout that equals the protocol's default is left unset, so that it does not count as the user's choice.
Result<void> readTimeout(const Json& json, const std::string& path, Scenario& s)
{
    GOSSIP_TRY_ASSIGN(const double seconds, readNumber(json, path, 0, kMaxTimeoutS));
    s.protocol.timeoutS.reset();
    if (seconds != effectiveTimeout(s.protocol)) {
        s.protocol.timeoutS = seconds;
    }
    return {};
}

std::vector<std::string> deliveryNames()
{
    return {"best-effort", "reliable"};
}

/// Like readTimeout(), this stores a value that equals the protocol's default as that default.
Result<void> readDelivery(const Json& json, const std::string& path, Scenario& s)
{
    GOSSIP_TRY(readChoice(json, path, deliveryNames()));
    const Delivery wanted = json == "reliable" ? Delivery::reliable : Delivery::bestEffort;
    const bool isDefault = isReliable(wanted, s.protocol) == isReliable(Delivery::protocolDefault, s.protocol);
    s.network.delivery = isDefault ? Delivery::protocolDefault : wanted;
    return {};
}

Json writeDelivery(const Scenario& s)
{
    return isReliable(s.network.delivery, s.protocol) ? "reliable" : "best-effort";
}

Result<std::pair<int, int>> readEdge(const Json& json, const std::string& path)
{
    if (!json.is_array() || json.size() != 2) {
        return error(GOSSIP_TEXT("%1: %2 is not a link; use [from, to] with two worker indices starting from 0"),
                     {path, formatForError(json)});
    }
    GOSSIP_TRY_ASSIGN(const std::int64_t from, readInteger(json[0], pathTo(path, 0), 0, kMaxWorkers - 1));
    GOSSIP_TRY_ASSIGN(const std::int64_t to, readInteger(json[1], pathTo(path, 1), 0, kMaxWorkers - 1));
    return std::pair(static_cast<int>(from), static_cast<int>(to));
}

ValueFormat<std::vector<std::pair<int, int>>> edgesFormat()
{
    return listOf<std::pair<int, int>>({readEdge}, kMaxEdges);
}

Result<TopologySpec> readTopology(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    TopologySpec topology;
    GOSSIP_TRY_ASSIGN(const std::size_t index,
                      readChoice(json.value("id", Json(topology.id)), pathTo(path, "id"), idsOf(topologies())));
    const TopologyInfo& info = topologies()[index];
    topology.id = info.id;
    std::vector<std::string> allowed{"id"};
    if (info.hasEdgeList) {
        allowed.emplace_back("edges");
    }
    GOSSIP_TRY(store(readParameters(json, path, info, allowed), topology.parameters));
    GOSSIP_TRY(store(edgesFormat().read(json.value("edges", Json::array()), pathTo(path, "edges")), topology.edges));
    return topology;
}

Json writeTopology(const TopologySpec& topology)
{
    Json json{{"id", topology.id}};
    json.update(Json(topology.parameters));
    if (findTopology(topology.id)->hasEdgeList) {
        json["edges"] = topology.edges;
    }
    return json;
}

/// A change is a topology with `at_s` in addition to its own keys.
Result<TopologyChange> readTopologyChange(Json json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    GOSSIP_TRY_ASSIGN(const double atS, readNumber(json["at_s"], pathTo(path, "at_s"), 0.0, kMaxSeconds));
    json.erase("at_s");
    // Unlike the section `topology`, a change must name its id. It is then read under the path of that section, because
    // readParameters() finds the rows of the parameters by their paths.
    GOSSIP_TRY(readChoice(json["id"], pathTo(path, "id"), idsOf(topologies())));
    const Result<TopologySpec> topology = readTopology(json, "topology");
    if (!topology) {
        return error(GOSSIP_TEXT("%1: %2"), {path, topology.error().message});
    }
    return TopologyChange{atS, *topology};
}

Json writeTopologyChange(const TopologyChange& change)
{
    Json json{{"at_s", change.atS}};
    json.update(writeTopology(change.topology));
    return json;
}

Result<void> requireChangesInOrder(const std::vector<TopologyChange>& changes, const std::string& path)
{
    for (std::size_t i = 1; i < changes.size(); ++i) {
        // With the previous time as its minimum, the range check also checks the order and words the error.
        GOSSIP_TRY(readNumber(changes[i].atS, pathTo(pathTo(path, i), "at_s"), changes[i - 1].atS, kMaxSeconds));
    }
    return {};
}

/// Adds a row for each parameter of \p owner, whose values are in the member \p spec.
template <class Info, class Spec>
void addParameterKeys(const Rows& rows, const std::string& section, const Info& owner, Spec Scenario::*spec)
{
    const ValueLabels variantLabels = {{"none", GOSSIP_TEXT("none")},
                                       {"int8", GOSSIP_TEXT("8-bit (int8)")},
                                       {"top-k", GOSSIP_TEXT("top-k sparsification")},
                                       {"consensus", GOSSIP_TEXT("by consensus distance")},
                                       {"network", GOSSIP_TEXT("by network capacity")},
                                       {"tokens", GOSSIP_TEXT("by traffic budget (tokens)")},
                                       {"peers", GOSSIP_TEXT("from the peers’ updates")},
                                       {"own", GOSSIP_TEXT("from own updates")},
                                       {"auto", GOSSIP_TEXT("fastest")},
                                       {"ring", GOSSIP_TEXT("ring")},
                                       {"sharded", GOSSIP_TEXT("sharded exchange")},
                                       {"direct", GOSSIP_TEXT("direct exchange")}};
    std::string choicePath;  // The latest parameter with choices, to which ParameterInfo::onlyFor refers.
    for (const ParameterInfo& parameter : owner.parameters) {
        Key& key = rows.custom(pathTo(section, parameter.key), {}, {})
                       .takes(parameter.integer ? Type::integer : Type::number, parameter.minimum, parameter.maximum)
                       .texts(parameter.label.c_str(), parameter.help.c_str(), parameter.unit.c_str());
        key.owner = owner.id;
        key.isPerProtocol = section == "protocol";
        key.info.isPercent = key.info.path == "protocol.probability";
        if (!parameter.choices.empty()) {
            key.takes(parameter.choices).labels(variantLabels);
        }
        key.read = [&parameter, spec, field = key.info](const Json& json, const std::string& path, Scenario& s) {
            return store(readScalar(json, path, field), (s.*spec).parameters[parameter.key]);
        };
        key.write = [&parameter, spec, field = key.info](const Scenario& s) {
            const ParameterValues& values = (s.*spec).parameters;
            const double value = values.contains(parameter.key) ? values.at(parameter.key) : parameter.defaultValue;
            return writeScalar(value, field);
        };
        if (!parameter.onlyFor.empty()) {
            key.onlyIf(keyIs(choicePath, parameter.onlyFor));
        }
        if (!parameter.replacedBy.empty()) {
            const auto isOff = [spec, other = parameter.replacedBy](const Scenario& s) {
                return !(s.*spec).parameters.contains(other) || (s.*spec).parameters.at(other) == 0.0;
            };
            const std::string otherPath = pathTo(section, parameter.replacedBy);
            key.onlyIf({.holds = isOff,
                        .reason = {GOSSIP_TEXT("It applies only if %1 is %2."), {otherPath, "0"}},
                        .key = otherPath,
                        .values = {"0"}});
        }
        if (!parameter.choices.empty()) {
            choicePath = key.info.path;
        }
    }
}

Requirement followsTopology()
{
    return {[](const Scenario& s) { return findProtocol(s.protocol.id)->followsTopology; },
            {GOSSIP_TEXT("This protocol decides by itself where it sends. GoSGD and D-PSGD, for example, follow a "
                         "topology."),
             {}}};
}

void addTopologyKeys(const Rows& rows)
{
    rows.choice("topology.id", GOSSIP_MEMBER(topology.id), idsOf(topologies()))
        .texts(GOSSIP_TEXT("Topology"), GOSSIP_TEXT("The communication graph: which workers can send to which."))
        .labels({{"complete", GOSSIP_TEXT("fully connected")},
                 {"ring", GOSSIP_TEXT("ring")},
                 {"torus", GOSSIP_TEXT("torus")},
                 {"exponential", GOSSIP_TEXT("exponential graph")},
                 {"one-peer-exponential", GOSSIP_TEXT("one-peer exponential graph")},
                 {"star", GOSSIP_TEXT("star")},
                 {"erdos-renyi", GOSSIP_TEXT("random (Erdős–Rényi)")},
                 {"small-world", GOSSIP_TEXT("small world")},
                 {"edges", GOSSIP_TEXT("custom edge list")}})
        .reported(Reported::always);
    rows.value("topology", GOSSIP_MEMBER(topology), {readTopology, writeTopology});
    const auto changes = listOf<TopologyChange>({readTopologyChange, writeTopologyChange}, kMaxTopologyChanges);
    rows.value("topology_changes", GOSSIP_MEMBER(topologyChanges),
               changes.checkedBy(requireChangesInOrder).omittedIfEmpty())
        .texts(GOSSIP_TEXT("Topology changes"));
}

void addNetworkKeys(const Rows& rows)
{
    rows.number("network.latency_ms", GOSSIP_MEMBER(network.latencyMs), 0, 60000)
        .texts(GOSSIP_TEXT("Latency"),
               GOSSIP_TEXT("Delay in one direction, which is half of the round trip that ping prints."), "ms")
        .reported(Reported::always);
    rows.number("network.jitter_ms", GOSSIP_MEMBER(network.jitterMs), 0, 60000)
        .texts(GOSSIP_TEXT("Jitter"),
               GOSSIP_TEXT("Random extra delay of each message. It is half-normal, with a mean of 0.8 and a standard "
                           "deviation of 0.6 times this value."),
               "ms");
    rows.value("network.bandwidth_mbps", GOSSIP_MEMBER(network.bandwidthMbps), {readBandwidth})
        .takes(Type::number, 0, 1e6)
        .texts(GOSSIP_TEXT("Bandwidth"),
               GOSSIP_TEXT("Upload and download bandwidth of each site, which its workers share. 0 means unlimited."),
               GOSSIP_TEXT("Mbit/s"))
        .labels({{"0", GOSSIP_TEXT("unlimited")}})
        .reported(Reported::always);
    rows.value("network.upload_mbps", GOSSIP_MEMBER(network.uploadMbps), {readBandwidth})
        .takes(Type::number, 0, 1e6)
        .texts(GOSSIP_TEXT("Upload"),
               GOSSIP_TEXT("Upload bandwidth of each site, if it differs from the download. 0 means that it does not."),
               GOSSIP_TEXT("Mbit/s"))
        .labels({{"0", GOSSIP_TEXT("as the bandwidth")}});
    rows.number("network.packet_loss", GOSSIP_MEMBER(network.packetLoss), 0, 1)
        .texts(GOSSIP_TEXT("Packet loss"),
               GOSSIP_TEXT("Fraction of packets that are lost in one direction, which is about half of the loss that "
                           "ping prints. TCP sends them again and slows down, so messages arrive late."))
        .percent()
        .reported(Reported::always);
    rows.number("network.loss", GOSSIP_MEMBER(network.loss), 0, 1)
        .texts(GOSSIP_TEXT("Dropped messages"),
               GOSSIP_TEXT("Fraction of whole messages that are dropped. TCP drops none; this shows how a protocol "
                           "copes without it."))
        .percent();
    addDropoutKeys(rows);
    rows.custom("network.delivery", readDelivery, writeDelivery)
        .takes(deliveryNames())
        .texts(
            GOSSIP_TEXT("Delivery"),
            GOSSIP_TEXT(
                "What happens to a lost message: best-effort drops it, and reliable retransmits it until it arrives."))
        .labels({{"best-effort", GOSSIP_TEXT("best-effort")}, {"reliable", GOSSIP_TEXT("reliable (retransmit)")}})
        .variableDefault();
    rows.choice("network.compression", GOSSIP_MEMBER(network.compression))
        .texts(GOSSIP_TEXT("Compression"),
               GOSSIP_TEXT("Quantizes messages to reduce traffic: none sends 32 bits per value, bf16 sends 16 and int8 "
                           "about 8."))
        .onlyIf(protocolLeaves(GOSSIP_MEMBER(network.compression), Compression::none, Compression::int8,
                               GOSSIP_TEXT("This protocol sends exact values or has an encoding of its own.")))
        .labels({{"none", GOSSIP_TEXT("none")},
                 {"bf16", GOSSIP_TEXT("16-bit (bf16)")},
                 {"int8", GOSSIP_TEXT("8-bit (int8)")}});
    rows.number("network.server_ms", GOSSIP_MEMBER(network.serverMs), 0, 60000)
        .texts(GOSSIP_TEXT("Server processing time"),
               GOSSIP_TEXT("Time that the server of a server-based protocol spends on each message. It handles one "
                           "message at a time."),
               "ms")
        .onlyIf(protocolUsesIt([](const Scenario& s) { return findProtocol(s.protocol.id)->hasServer; },
                               GOSSIP_TEXT("This protocol has no server.")));
    rows.number("network.model_mb", GOSSIP_MEMBER(network.modelMb), 0, 1e6)
        .texts(GOSSIP_TEXT("Model size"),
               GOSSIP_TEXT("Charges every message as if the model had this size, at 4 bytes per parameter. The model "
                           "that is trained stays the same. 0 uses its real size."),
               "MB")
        .labels({{"0", GOSSIP_TEXT("as trained")}});
}

/// The key has no help text, because a rule needs an editor and not a field in a form.
void addScriptKey(const Rows& rows)
{
    Key& key = rows.value(kScriptKey, GOSSIP_MEMBER(protocol.script), textOf(1, kMaxRuleCharacters, LineMode::code))
                   .takes(Type::text, 1, kMaxRuleCharacters)
                   .texts(GOSSIP_TEXT("Rule"))
                   .perProtocol();
    key.owner = kRuleId;
    key.write = [](const Scenario& s) { return Json(scriptOf(s.protocol)); };
    key.labelOf = ruleLabel;
}

}  // namespace

void addExchangeKeys(const Rows& rows)
{
    ValueLabels protocolLabels;
    for (const ProtocolInfo& protocol : protocols()) {
        protocolLabels[protocol.id] = protocol.label.c_str();
    }
    rows.choice("protocol.id", GOSSIP_MEMBER(protocol.id), idsOf(protocols()))
        .texts(GOSSIP_TEXT("Protocol"),
               GOSSIP_TEXT("The algorithm by which workers exchange and combine their models."))
        .labels(protocolLabels);
    rows.custom("protocol.timeout_s", readTimeout, [](const Scenario& s) { return Json(effectiveTimeout(s.protocol)); })
        .takes(Type::number, 0, kMaxTimeoutS)
        .texts(GOSSIP_TEXT("Timeout"),
               GOSSIP_TEXT("How long a worker waits for others before it goes on without them. 0 waits indefinitely. "
                           "The default of 1 s grows with the slowest link and the slowest worker."),
               GOSSIP_TEXT("s"))
        .onlyIf(exchangesModels())
        .onlyIf(protocolUsesIt(usesTimeout,
                               GOSSIP_TEXT("With this protocol, a worker waits only when it rejoins after a crash.")))
        .variableDefault()
        .perProtocol();
    rows.custom("protocol", readProtocolSection, writeProtocolSection);
    rows.custom(kOverridesKey, checkOverrides, [](const Scenario&) { return omitted(); });
    addTopologyKeys(rows.onlyIf(followsTopology()));
    addNetworkKeys(rows.onlyIf(exchangesModels()));
}

const Keys& parameterKeys()
{
    static const Keys table = [] {
        Keys all;
        for (const ProtocolInfo& protocol : protocols()) {
            addParameterKeys(Rows(all), "protocol", protocol, &Scenario::protocol);
        }
        addScriptKey(Rows(all));
        for (const TopologyInfo& topology : topologies()) {
            const Rows rows = Rows(all).onlyIf(followsTopology());
            addParameterKeys(rows, "topology", topology, &Scenario::topology);
            if (topology.hasEdgeList) {
                rows.value("topology.edges", GOSSIP_MEMBER(topology.edges), edgesFormat())
                    .texts(GOSSIP_TEXT("Links"), GOSSIP_TEXT("Directed links between workers, numbered from 0. "
                                                             "Example: [0, 1], [1, 0] links two workers both ways."))
                    .enteredAs(Entry::list)
                    .owner = topology.id;
            }
        }
        return all;
    }();
    return table;
}

}  // namespace gossip::scenario

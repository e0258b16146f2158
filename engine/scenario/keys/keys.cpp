// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/keys/keys.h"

#include "engine/core/text/string_utils.h"
#include "engine/scenario/keys/rows.h"

#include <algorithm>

namespace gossip::scenario {

Requirement keyIs(const std::string& path, const std::vector<std::string>& values)
{
    const auto holds = [path, wanted = Json(values)](const Scenario& s) {
        return std::count(wanted.begin(), wanted.end(), findKey(path, s)->write(s)) > 0;
    };
    const char* reason = values.size() == 1 ? GOSSIP_TEXT("It applies only if %1 is %2.")
                                            : GOSSIP_TEXT("It applies only if %1 is one of these: %2.");
    Requirement requirement{.holds = holds, .reason = {reason, {path, commaSeparated(values)}}, .key = path};
    for (const std::string& value : values) {
        requirement.values.push_back(Json(value).dump());
    }
    return requirement;
}

Key& Key::texts(const char* label, const char* help, const char* unit)
{
    info.label = label;
    info.help = help;
    info.unit = unit;
    return *this;
}

Key& Key::labels(ValueLabels byValue)
{
    labelOf = [all = std::move(byValue)](const std::string& value) -> std::optional<std::string> {
        if (!all.contains(value)) {
            return std::nullopt;
        }
        return all.at(value);
    };
    return *this;
}

Key& Key::takes(Type type, double minimum, double maximum)
{
    info.type = type;
    info.minimum = minimum;
    info.maximum = maximum;
    return *this;
}

Key& Key::takes(std::vector<std::string> choices)
{
    info.type = Type::choice;
    info.choices = std::move(choices);
    return *this;
}

Key& Key::enteredAs(Entry entry)
{
    info.entry = entry;
    return *this;
}

Key& Key::percent()
{
    info.isPercent = true;
    return *this;
}

Key& Key::reported(Reported when)
{
    info.reported = when;
    return *this;
}

Key& Key::onlyIf(Requirement requirement)
{
    requirements.push_back(std::move(requirement));
    return *this;
}

Key& Key::omittedIf(Condition condition)
{
    write = [inner = write, omits = std::move(condition)](const Scenario& s) {
        return omits(s) ? omitted() : inner(s);
    };
    return *this;
}

Key& Key::perProtocol()
{
    isPerProtocol = true;
    return *this;
}

Key& Key::variableDefault()
{
    hasVariableDefault = true;
    return *this;
}

Key& Key::followedBy(Adapter adapter)
{
    adaptOthers = adapter;
    return *this;
}

std::string Key::name() const
{
    return info.path.substr(info.path.rfind('.') + 1);
}

const Requirement* Key::unmetIn(const Scenario& scenario) const
{
    const auto found =
        std::ranges::find_if(requirements, [&](const Requirement& each) { return !each.holds(scenario); });
    return found == requirements.end() ? nullptr : &*found;
}

bool Key::isKeptIn(const Scenario& scenario) const
{
    return std::ranges::all_of(requirements,
                               [&](const Requirement& each) { return each.isKept || each.holds(scenario); });
}

Rows Rows::onlyIf(Requirement requirement) const
{
    Rows narrower = *this;
    narrower.m_requirements.push_back(std::move(requirement));
    return narrower;
}

Key& Rows::custom(const std::string& path, Key::Reader read, Key::Writer write) const
{
    Key& key = m_table.emplace_back();
    key.info.path = path;
    key.read = std::move(read);
    key.write = std::move(write);
    key.requirements = m_requirements;
    return key;
}

Key& Rows::choice(const char* path, Member<std::string> member, const std::vector<std::string>& choices) const
{
    const auto read = [choices](const Json& json, const std::string& where) -> Result<std::string> {
        GOSSIP_TRY(readChoice(json, where, choices));
        return json.get<std::string>();
    };
    return value(path, member, {read}).takes(choices);
}

Key& Rows::flag(const char* path, Member<bool> member) const
{
    return value(path, member, {readBoolean})
        .takes(Type::boolean, 0, 1)
        .labels({{"true", GOSSIP_TEXT("yes")}, {"false", GOSSIP_TEXT("no")}});
}

Key& Rows::text(const char* path, Member<std::string> member, std::size_t minimum, std::size_t maximum) const
{
    return value(path, member, textOf(minimum, maximum)).takes(Type::text, double(minimum), double(maximum));
}

Requirement trainsModel()
{
    return keyIs("workload", {"training"});
}

Requirement hasUserData()
{
    return {[](const Scenario& s) { return !s.dataset.path.empty(); },
            {GOSSIP_TEXT("It applies only to your own data."), {}}};
}

Requirement protocolUsesIt(Condition holds, const char* reason)
{
    return {.holds = std::move(holds), .reason = {reason, {}}, .isKept = true};
}

Requirement dividesData()
{
    // With label noise per worker, the workers and their data still matter to centralized training, because it gets the
    // same wrong labels as the workers would.
    return protocolUsesIt(
        [](const Scenario& s) { return !isCentralized(s.protocol) || !s.dataset.labelNoiseByWorker.empty(); },
        GOSSIP_TEXT("Centralized training has one worker with all the data."));
}

const Keys& keys()
{
    static const Keys table = [] {
        Keys all;
        const Rows rows(all);
        // Keys are read in this order, and some readers use earlier values: the workers need the workload and the seed,
        // the network needs the protocol, and the sites and the faults need the workers.
        addGeneralKeys(rows);
        addDatasetKeys(rows.onlyIf(trainsModel()));
        addModelKeys(rows.onlyIf(trainsModel()));
        addTrainingKeys(rows.onlyIf(trainsModel()));
        addWorkersKeys(rows);
        addExchangeKeys(rows);
        addSiteKeys(rows);
        addRunKeys(rows);
        return all;
    }();
    return table;
}

const Key* findKey(std::string_view path)
{
    const auto found = std::ranges::find_if(keys(), [path](const Key& key) { return key.info.path == path; });
    return found == keys().end() ? nullptr : &*found;
}

const Key* findKey(std::string_view path, const std::string& owner)
{
    for (const Key& key : parameterKeys()) {
        if (key.info.path == path && (owner.empty() || key.owner == owner)) {
            return &key;
        }
    }
    return findKey(path);
}

const Key* findKey(std::string_view path, const Scenario& scenario)
{
    return findKey(path, path.starts_with("topology.") ? scenario.topology.id : scenario.protocol.id);
}

std::vector<const Key*> overridableKeys(const std::string& protocol)
{
    std::vector<const Key*> found;
    for (const Keys* table : {&keys(), &parameterKeys()}) {
        for (const Key& key : *table) {
            if (key.isPerProtocol && (key.owner.empty() || key.owner == protocol)) {
                found.push_back(&key);
            }
        }
    }
    return found;
}

std::string overridePath(const std::string& protocol, const Key& key)
{
    return pathTo(pathTo(kOverridesKey, protocol), key.name());
}

const ProtocolInfo* selectedProtocol(const Json& document)
{
    const Json* id = findValue(document, "protocol.id");
    if (id == nullptr) {
        return findProtocol(ProtocolSpec().id);
    }
    if (!id->is_string()) {
        return nullptr;
    }
    return findProtocol(id->get<std::string>());
}

Result<double> readScalar(const Json& json, const std::string& path, const FieldInfo& field)
{
    const auto asNumber = [](const auto& value) -> Result<double> {
        GOSSIP_TRY(value);
        return double(*value);
    };
    switch (field.type) {
    case Type::choice:
        return asNumber(readChoice(json, path, field.choices));
    case Type::boolean:
        return asNumber(readBoolean(json, path));
    case Type::integer:
        return asNumber(readInteger(json, path, field.minimum, field.maximum));
    default:
        return readNumber(json, path, field.minimum, field.maximum);
    }
}

Json writeScalar(double value, const FieldInfo& field)
{
    if (value >= 0.0 && value < double(field.choices.size())) {
        return field.choices[std::size_t(value)];
    }
    return field.type == Type::boolean ? Json(value != 0.0) : Json(value);
}

}  // namespace gossip::scenario

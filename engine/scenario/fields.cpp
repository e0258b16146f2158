// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/fields.h"

#include "engine/core/json/value_format.h"
#include "engine/scenario/keys/keys.h"

namespace gossip {

namespace {

using scenario::Key;

}  // namespace

const std::vector<FieldInfo>& scenarioFields()
{
    static const std::vector<FieldInfo> fields = [] {
        std::vector<FieldInfo> all;
        for (const Key& key : scenario::keys()) {
            // Having a help text is what marks a key as one that forms and the manual offer; see Key::texts().
            if (!key.info.help.empty() && !key.info.isList()) {
                all.push_back(key.info);
            }
        }
        return all;
    }();
    return fields;
}

std::vector<FieldInfo> editableFields(const Scenario& scenario)
{
    std::vector<FieldInfo> fields;
    for (const Key& key : scenario::keys()) {
        if (!key.info.help.empty() && key.info.path != "schema_version") {
            fields.push_back(key.info);
            if (key.maximumIn != nullptr) {
                fields.back().maximum = key.maximumIn(scenario);
            }
        }
        // The keys `protocol` and `topology` stand for their parameters. Several protocols may have a parameter of the
        // same name, and findKey() returns the row of the selected one.
        const std::string section = key.info.path + ".";
        for (const Key& parameter : scenario::parameterKeys()) {
            if (parameter.info.path.starts_with(section) && !parameter.info.help.empty() &&
                &parameter == scenario::findKey(parameter.info.path, scenario)) {
                fields.push_back(parameter.info);
            }
        }
    }
    return fields;
}

std::string fieldValue(const Scenario& scenario, std::string_view path)
{
    if (const std::optional<scenario::SiteKey> ofSite = scenario::findSiteKey(std::string(path))) {
        const Json own = Json::parse(fieldValue(scenario, "sites")).value(ofSite->site, Json::object());
        const std::string name(path.substr(path.rfind('.') + 1));
        return own.contains(name) ? own[name].dump() : fieldValue(scenario, ofSite->general->info.path);
    }
    const Key* key = scenario::findKey(path, scenario);
    Json value = key != nullptr ? key->write(scenario) : Json("");
    normalizeWholeNumbers(value);
    return value == omitted() ? "\"\"" : value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace gossip

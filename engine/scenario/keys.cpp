// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

#include <algorithm>

namespace gossip::scenario {

FieldInfo makeFieldInfo(std::string path, FieldInfo::Type type, Range range, KeyTexts texts)
{
    FieldInfo info;
    info.path = std::move(path);
    info.type = type;
    info.minimum = range.minimum;
    info.maximum = range.maximum;
    info.unit = std::move(texts.unit);
    info.label = std::move(texts.label);
    info.help = std::move(texts.help);
    return info;
}

Key stringChoiceKey(const std::string& path, std::vector<std::string> choices, KeyTexts texts,
                    std::function<std::string(const Scenario&)> get,
                    std::function<void(Scenario&, const std::string&)> set)
{
    Key key;
    key.info = makeFieldInfo(path, FieldInfo::Type::choice, {0.0, 0.0}, std::move(texts));
    key.info.choices = choices;
    key.write = [get = std::move(get)](const Scenario& scenario) { return Json(get(scenario)); };
    key.read = [path, choices = std::move(choices), set = std::move(set)](const Json& json,
                                                                          Scenario& scenario) -> Result<void> {
        const bool known = json.is_string() && std::find(choices.begin(), choices.end(),
                                                         json.get_ref<const std::string&>()) != choices.end();
        if (!known) {
            return notAllowed(path, json, choices);
        }
        set(scenario, json.get_ref<const std::string&>());
        return {};
    };
    return key;
}

Key compoundKey(const std::string& path, std::function<Json(const Scenario&)> write,
                std::function<Result<void>(const Json&, Scenario&)> read)
{
    Key key;
    key.info.path = path;
    key.isScalar = false;
    key.write = std::move(write);
    key.read = std::move(read);
    return key;
}

Key asNameList(Key list)
{
    list.info.type = FieldInfo::Type::text;
    return list;
}

const Keys& keys()
{
    static const Keys table = [] {
        Keys all;
        addRunKeys(all);
        addDatasetKeys(all);
        addSurfaceKeys(all);
        addModelKeys(all);
        addTrainingKeys(all);
        addWorkersKeys(all);
        addCommunicationKeys(all);
        addTraceKeys(all);
        addTimeKeys(all);
        addNodesKeys(all);
        return all;
    }();
    return table;
}

const Key* findKey(std::string_view path)
{
    const auto found =
        std::find_if(keys().begin(), keys().end(), [path](const Key& key) { return key.info.path == path; });
    return found == keys().end() ? nullptr : &*found;
}

Result<void> readKey(const Key& key, const Json& value, Scenario& scenario)
{
    return key.read(value, scenario);
}

}  // namespace gossip::scenario

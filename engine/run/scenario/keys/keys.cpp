// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/keys.h"

#include <algorithm>

namespace gossip::scenario {

Key asScalarKey(Key key, FieldInfo::Type type, Range range, KeyTexts texts)
{
    key.isScalar = true;
    key.info.type = type;
    key.info.minimum = range.minimum;
    key.info.maximum = range.maximum;
    key.info.unit = std::move(texts.unit);
    key.info.label = std::move(texts.label);
    key.info.help = std::move(texts.help);
    return key;
}

Key stringChoiceKey(const std::string& path, std::vector<std::string> choices, KeyTexts texts,
                    std::function<std::string(const Scenario&)> get,
                    std::function<void(Scenario&, const std::string&)> set)
{
    const auto write = [get = std::move(get)](const Scenario& scenario) { return Json(get(scenario)); };
    const auto read = [path, choices, set = std::move(set)](const Json& json, Scenario& scenario) -> Result<void> {
        GOSSIP_TRY(readChoice(json, path, choices));
        set(scenario, json.get<std::string>());
        return {};
    };
    Key key = asScalarKey(compoundKey(path, write, read), FieldInfo::Type::choice, {0.0, 0.0}, std::move(texts));
    key.info.choices = std::move(choices);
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

Key asOneLineKey(Key key, FieldInfo::Entry entry, KeyTexts texts)
{
    key.info.entry = entry;
    key.info.label = std::move(texts.label);
    key.info.help = std::move(texts.help);
    return key;
}

Key asFilePathKey(Key key)
{
    key.info.entry = FieldInfo::Entry::filePath;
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

}  // namespace gossip::scenario

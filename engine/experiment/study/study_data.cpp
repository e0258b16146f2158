// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/study/study_data.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace gossip::study {

namespace {

using DataJson = nlohmann::ordered_json;

/// Stores the template and its arguments, so that the warning can be shown in any language.
DataJson warningJson(const LocalizedText& warning)
{
    DataJson arguments = DataJson::array();
    for (const TextArgument& argument : warning.arguments) {
        arguments.push_back({{"text", argument.str()}, {"translatable", argument.isTranslatable}});
    }
    return {{"text", warning.text}, {"arguments", arguments}};
}

LocalizedText parseWarning(const DataJson& json)
{
    LocalizedText warning{json.at("text").get<std::string>(), {}};
    for (const DataJson& argument : json.at("arguments")) {
        warning.arguments.emplace_back(argument.at("text").get<std::string>());
        warning.arguments.back().isTranslatable = argument.at("translatable").get<bool>();
    }
    return warning;
}

bool isConsistent(const StudyData& data)
{
    const auto coversClasses = [&data](const std::vector<std::uint64_t>& counts) {
        return counts.size() == data.classes.size();
    };
    return !data.sites.empty() && !data.classes.empty() && data.training.size() == data.sites.size() &&
           std::ranges::all_of(data.training, coversClasses) && coversClasses(data.validation) &&
           coversClasses(data.test) && std::size_t(data.goodClass.value_or(0)) < data.classes.size();
}

}  // namespace

std::string dataJson(const StudyData& data)
{
    DataJson json{{"is_table", data.isTable},
                  {"simulated_sites", data.hasSimulatedSites},
                  {"sites", data.sites},
                  {"classes", data.classes},
                  {"good_class", data.goodClass ? DataJson(*data.goodClass) : DataJson()},
                  {"training", data.training},
                  {"validation", data.validation},
                  {"test", data.test},
                  {"warnings", DataJson::array()}};
    for (const LocalizedText& warning : data.warnings) {
        json["warnings"].push_back(warningJson(warning));
    }
    return json.dump(-1, ' ', false, DataJson::error_handler_t::replace);
}

std::optional<StudyData> parseData(const std::string& json)
try {
    const DataJson document = DataJson::parse(json);
    StudyData data;
    document.at("is_table").get_to(data.isTable);
    document.at("simulated_sites").get_to(data.hasSimulatedSites);
    document.at("sites").get_to(data.sites);
    document.at("classes").get_to(data.classes);
    document.at("training").get_to(data.training);
    document.at("validation").get_to(data.validation);
    document.at("test").get_to(data.test);
    if (const DataJson& good = document.at("good_class"); good.is_number_integer()) {
        data.goodClass = good.get<int>();
    }
    for (const DataJson& warning : document.at("warnings")) {
        data.warnings.push_back(parseWarning(warning));
    }
    return isConsistent(data) ? std::optional(std::move(data)) : std::nullopt;
} catch (const DataJson::exception&) {
    return std::nullopt;
}

}  // namespace gossip::study

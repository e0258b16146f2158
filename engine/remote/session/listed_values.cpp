// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/listed_values.h"

#include "engine/core/text/string_utils.h"
#include "engine/learning/nn/table_data.h"
#include "engine/remote/session/run_start.h"
#include "engine/run/scenario/command_line.h"
#include "engine/run/scenario/fields.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <iterator>

namespace gossip::remote {

namespace {

bool isAmong(const std::vector<std::string>& names, const std::string& name)
{
    return std::ranges::find(names, name) != names.end();
}

/// Returns the categories that \p import lists for a column, or null.
template <class AnyImportSpec>
auto* listedCategories(AnyImportSpec& import, const std::string& column)
{
    const auto found = std::ranges::find_if(import.categories, [&](const auto& each) { return each.first == column; });
    return found == import.categories.end() ? nullptr : &found->second;
}

/// Returns the --set options that turn the lists of \p from into those of \p to, ready for a shell.
std::string listOptions(const DatasetSpec& from, const DatasetSpec& to)
{
    Scenario before;
    Scenario after;
    before.dataset = from;
    after.dataset = to;
    std::vector<std::string> settings;
    for (const std::string key :
         {"dataset.classes", "dataset.import.columns", "dataset.import.categories", "dataset.import.product_column"}) {
        if (const std::string value = fieldValue(after, key); value != fieldValue(before, key)) {
            settings.push_back(key + "=" + value);
        }
    }
    return formatSetOptions(settings);
}

/// Returns the text columns for which \p to lists other categories than \p from.
std::vector<std::string> columnsWithNewCategories(const DatasetSpec& from, const DatasetSpec& to)
{
    std::vector<std::string> columns;
    for (const auto& [column, categories] : to.import.categories) {
        if (const auto* before = listedCategories(from.import, column); !before || *before != categories) {
            columns.push_back(column);
        }
    }
    return columns;
}

DatasetSpec withColumnsOf(DatasetSpec spec, const Dataset& data)
{
    if (spec.import.columns.empty()) {
        std::vector<TableColumn> columns = tableColumnsOf(data);
        if (!std::ranges::all_of(columns, &TableColumn::isPartOfLabel)) {
            std::erase_if(columns, [](const TableColumn& column) { return column.isPartOfLabel; });
        }
        std::ranges::transform(columns, std::back_inserter(spec.import.columns), &TableColumn::name);
        if (!data.train.products.empty()) {
            spec.import.productColumn = nlohmann::json::parse(data.preprocessing).at("product_column");
        }
    }
    return spec;
}

/// Returns the --set option that accepts all other values in one column. It is short, because texts from other PCs are
/// cut off.
std::string optionForOtherValues(const DatasetSpec& spec, const std::string& column)
{
    DatasetSpec wider = spec;
    std::vector<std::string>& categories = *listedCategories(wider.import, column);
    categories.emplace_back(kOtherCategories);
    return column.find_first_of(".=") != std::string::npos  // Such a name cannot be part of a key's path.
               ? listOptions(spec, wider)
               : "--set " +
                     shellQuoted("dataset.import.categories." + column + "=" + nlohmann::json(categories).dump());
}

}  // namespace

std::vector<TableColumn> tableColumnsOf(const Dataset& data)
{
    const auto json = nlohmann::json::parse(data.preprocessing, nullptr, false);
    std::vector<TableColumn> columns;
    for (const auto& each : json.contains("columns") ? json["columns"] : nlohmann::json()) {
        TableColumn& column = columns.emplace_back();
        column.name = each.value("name", "");
        column.fill = each.value("usual", 0.0);
        column.offset = each.value("offset", 0.0);
        column.isPartOfLabel = each.value("part_of_label", false);
        if (each.contains("categories")) {
            each["categories"].get_to(column.categories);
            const auto usual = column.categories.begin() + std::ptrdiff_t(column.fill);
            std::rotate(column.categories.begin(), usual, usual + 1);
            if (each.value("others", false)) {
                column.categories.emplace_back(kOtherCategories);
            }
        }
    }
    return columns;
}

Result<Scenario> withColumnsOfLocalTable(Scenario scenario, const Dataset& data)
{
    DatasetSpec& spec = scenario.dataset;
    const DatasetSpec complete = withValuesOf(spec, data);
    std::vector<std::string> unlisted = columnsWithNewCategories(spec, complete);
    if (complete.classes != spec.classes) {
        unlisted.insert(unlisted.begin(), data.labelColumn);
    }
    if (!unlisted.empty()) {
        return error(GOSSIP_TEXT("On several PCs the scenario must list the classes and categories of a table, because "
                                 "every PC and every user of the model sees them. To list the values of %1 as they are "
                                 "on this PC, add: %2"),
                     {formatNameList(unlisted), listOptions(spec, complete)});
    }
    spec = withColumnsOf(spec, data);
    if (isTable(data)) {
        spec.import.labelColumn = data.labelColumn;
    }
    return scenario;
}

Result<void> checkValuesAreListed(const DatasetSpec& spec, const std::string& pc, const Dataset& data,
                                  const std::function<void(const LocalizedText&)>& notify)
{
    const DatasetSpec complete = withColumnsOf(withValuesOf(spec, data), data);
    const std::string options = listOptions(spec, complete);
    if (options.empty()) {
        return {};
    }
    notify({GOSSIP_TEXT("The scenario does not list the names in this PC's table. If the other PCs may see them, the "
                        "run can be started with: %1"),
            {options}});
    if (complete.classes != spec.classes || complete.import.columns != spec.import.columns) {
        return error(
            GOSSIP_TEXT(
                "%1 has a table, an image list or classes in file names, whose names it does not "
                "send. List them in dataset.classes and, for a table, dataset.import.columns: its node shows the --set "
                "options on that PC. Or let dataset.path name a copy of the data on this PC."),
            {pc});
    }
    return error(GOSSIP_TEXT("At %1 there is text in %2, and dataset.import.categories lists no categories for it. "
                             "Its node shows the --set option with the values on that PC."),
                 {pc, formatNameList(columnsWithNewCategories(spec, complete))});
}

// The importer's errors are recognized by their beginnings. One that is not recognized stays on its PC.
std::optional<Error> describeMisfit(const Error& why, const DatasetSpec& spec, const std::string& pc)
{
    const auto& [text, arguments] = why.message;
    const ImportSpec& import = spec.import;
    if (text.starts_with("dataset.classes:")) {
        DatasetSpec wider = spec;
        wider.classes.emplace_back("NAME");
        return error(GOSSIP_TEXT("%1 has a class that dataset.classes does not list. Its node shows the name on that "
                                 "PC; add it with %2"),
                     {pc, listOptions(spec, wider)});
    }
    if (text.starts_with("dataset.import.categories:") && listedCategories(import, arguments.at(0).text)) {
        return error(GOSSIP_TEXT("At %1 the column \"%2\" has values that dataset.import.categories does not list. Its "
                                 "node shows them on that PC. List them too, or treat all other values alike with %3"),
                     {pc, arguments[0], optionForOtherValues(spec, arguments[0].text)});
    }
    if (text.starts_with("%1: there is no column")) {
        const std::string& column = arguments.at(1).text;
        if (isAmong(import.columns, column) || listedCategories(import, column) || column == import.labelColumn) {
            return error(
                GOSSIP_TEXT("%1 has no column \"%2\". Give the column the same name on all PCs, or change %3."),
                {pc, column, arguments[0]});
        }
    }
    return std::nullopt;
}

}  // namespace gossip::remote

namespace gossip {

DatasetSpec withValuesOf(DatasetSpec spec, const Dataset& data)
{
    using namespace remote;
    if (!data.labelColumn.empty() || isTable(data)) {
        std::ranges::copy_if(data.classNames, std::back_inserter(spec.classes),
                             [&spec](const std::string& name) { return !isAmong(spec.classes, name); });
    }
    for (const auto& [column, categories, fill, offset, isPartOfLabel] : tableColumnsOf(data)) {
        if (!categories.empty() && !listedCategories(spec.import, column)) {
            spec.import.categories.emplace_back(column, std::vector<std::string>());
        }
        std::vector<std::string>* listed = listedCategories(spec.import, column);
        for (const std::string& category : categories) {
            if (!isAmong(*listed, category) && !isAmong(*listed, kOtherCategories)) {
                // A column without text in the training rows has only the empty category, which cannot be listed.
                listed->push_back(listed->size() == kMaxCategories ? kOtherCategories
                                  : category.empty()               ? "-"
                                                                   : category);
            }
        }
    }
    return spec;
}

}  // namespace gossip

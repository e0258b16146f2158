// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/lists/json_list.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <iomanip>
#include <map>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

using ListJson = nlohmann::json;
using JsonRow = std::map<std::string, std::string>;

std::string scalarText(const ListJson& value)
{
    return value.is_string() ? value.get<std::string>() : value.is_number() || value.is_boolean() ? value.dump() : "";
}

/// Returns the member \p key, or null if there is none.
const ListJson& memberOf(const ListJson& object, const char* key)
{
    static const ListJson kNull;
    return object.contains(key) ? object.at(key) : kNull;
}

/// Adds a field to \p row. Several values are joined by semicolons.
void addJsonField(JsonRow& row, const std::string& name, const ListJson& value)
{
    const auto isRegion = [](const ListJson& each) {
        return each.contains("bbox") || each.contains("points") || each.contains("rle") ||
               (each.contains("x") && each.contains("y"));
    };
    if (isRegion(value) || (value.is_array() && std::any_of(value.begin(), value.end(), isRegion))) {
        row["bbox"] = "yes";
        return;
    }
    // Iterating over a scalar yields the scalar itself.
    for (const ListJson& each : value.is_object() ? memberOf(value, "choices") : value) {
        if (const std::string text = scalarText(each); !text.empty() && row[name] != text) {
            row[name] += (row[name].empty() ? "" : ";") + text;
        }
    }
}

JsonRow rowOfJsonRecord(const ListJson& record)
{
    JsonRow row;
    const bool isTask = memberOf(record, "data").is_object();  // Label Studio's full format.
    for (const auto& [name, value] : (isTask ? record.at("data") : record).items()) {
        addJsonField(row, name, value);
    }
    for (const ListJson& annotation : memberOf(record, "annotations")) {
        for (const ListJson& result : memberOf(annotation, "result")) {
            addJsonField(row, scalarText(memberOf(result, "from_name")), memberOf(result, "value"));
        }
    }
    return row;
}

void addRowsOfDocument(const ListJson& document, std::vector<JsonRow>& rows)
{
    if (memberOf(document, "images").is_array() && memberOf(document, "annotations").is_array()) {  // COCO
        JsonRow regions;
        addJsonField(regions, "annotations", document.at("annotations"));
        for (const ListJson& image : document.at("images")) {
            rows.emplace_back()["file_name"] = scalarText(memberOf(image, "file_name"));
            if (regions.contains("bbox")) {
                rows.back()["bbox"] = "yes";
            }
        }
        return;
    }
    // A wrapper such as {"version": 1, "images": [...]} stands for its only array of records.
    const auto isRecords = [](const ListJson& each) { return each.is_array() && !each.empty() && each[0].is_object(); };
    const bool isWrapper = document.is_object() && std::count_if(document.begin(), document.end(), isRecords) == 1;
    const ListJson& records = isWrapper ? *std::find_if(document.begin(), document.end(), isRecords) : document;
    for (const auto& [key, value] : records.items()) {
        JsonRow row;
        if (value.is_object()) {
            row = rowOfJsonRecord(value);
        } else {
            addJsonField(row, "label", value);
        }
        if (records.is_object()) {
            row.emplace("id", key);
        }
        rows.push_back(std::move(row));
    }
}

std::optional<std::vector<JsonRow>> parseJsonRows(std::string_view text)
{
    std::vector<JsonRow> rows;
    if (const ListJson document = ListJson::parse(text, nullptr, false); !document.is_discarded()) {
        addRowsOfDocument(document, rows);
        return rows;
    }
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        if (const ListJson record = ListJson::parse(line, nullptr, false); record.is_object()) {
            rows.push_back(rowOfJsonRecord(record));
        } else if (line.find_first_not_of(" \t\r") != std::string_view::npos) {
            return std::nullopt;
        }
    }
    return rows;
}

}  // namespace

Result<CsvTable> readJsonList(std::span<const std::uint8_t> bytes, const std::string& source)
{
    constexpr std::size_t kMaxJsonBytes = std::size_t{1} << 27U;  // A parsed document is many times larger.
    const auto tooLarge = [&source] {
        return error(GOSSIP_TEXT("%1 is too large for a list in JSON; export it as CSV"), {source});
    };
    if (bytes.size() > kMaxJsonBytes) {
        return tooLarge();
    }
    const auto rows = parseJsonRows({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
    if (!rows) {
        return error(GOSSIP_TEXT("%1 is not valid JSON in UTF-8; export it again"), {source});
    }
    JsonRow names;
    for (const JsonRow& row : *rows) {
        for (const auto& [name, cell] : row) {
            names.emplace(name, name);
        }
    }
    if (names.size() > kMaxCsvColumns || names.size() * rows->size() > kMaxCsvCells) {
        return tooLarge();
    }
    std::ostringstream lines;
    const auto addLine = [&](const JsonRow& row) {
        for (const auto& [name, unused] : names) {
            const auto cell = row.find(name);
            lines << std::quoted(cell == row.end() ? "" : cell->second, '"', '"') << ',';
        }
        lines << '\n';
    };
    addLine(names);
    std::ranges::for_each(*rows, addLine);
    const std::string_view csv = lines.view();
    return readCsv({reinterpret_cast<const std::uint8_t*>(csv.data()), csv.size()}, source,
                   {.encoding = "UTF-8", .separator = ",", .decimal = ".", .header = "yes"});
}

}  // namespace gossip::datasets

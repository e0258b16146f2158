// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

#include "core/files.h"
#include "scenario/tree.h"

#include <gossip/utf8.h>

#include <array>
#include <filesystem>
#include <sstream>

namespace gossip::scenario {

namespace {

constexpr std::size_t kLargestTable = 150'000;  // [bytes] three of them, indented, fit into a scenario
constexpr std::size_t kMostTableLines = 10'000;
constexpr std::size_t kLongestTableLine = 400;

using TableLines = std::vector<std::string>;
constexpr std::array<std::pair<const char*, TableLines MeasuredSpec::*>, 3> kTables = {
    {{"network.matrix", &MeasuredSpec::matrix},
     {"network.trace", &MeasuredSpec::lines},
     {"workers.trace", &MeasuredSpec::speeds}}};

Result<void> readTableLines(const Json& json, const std::string& path, TableLines& lines)
{
    if (Result<void> list = needList(json, path, kMostTableLines); !list) {
        return list;
    }
    lines.clear();
    for (const Json& each : json) {
        const Result<std::string> line = readText(each, pathTo(path, lines.size()), 0, kLongestTableLine);
        if (!line) {
            return line.error();
        }
        lines.push_back(*line);
    }
    return {};
}

/// As spreadsheets write them: perhaps with a byte order mark and carriage returns.
TableLines linesOfTable(const std::string& text)
{
    constexpr std::string_view kMark = "\xEF\xBB\xBF";
    std::istringstream stream(text.substr(text.starts_with(kMark) ? kMark.size() : 0));
    TableLines lines;
    for (std::string line; std::getline(stream, line);) {
        lines.push_back(line.substr(0, line.find_last_not_of('\r') + 1));
    }
    return lines;
}

}  // namespace

void addMeasuredKeys(Keys& keys)
{
    for (const auto& table : kTables) {
        keys.push_back(compoundKey(
            table.first,
            [table](const Scenario& s) {
                const TableLines& lines = s.measured.*table.second;
                return lines.empty() ? Json(Json::value_t::discarded) : Json(lines);
            },
            [table](const Json& json, Scenario& s) {
                return readTableLines(json, table.first, s.measured.*table.second);
            }));
    }
}

Result<void> takeTablesIn(Json& document, const std::string& folder)
{
    for (const auto& [path, member] : kTables) {
        const Json* name = findValue(document, path);
        if (folder.empty() || name == nullptr || !name->is_string()) {
            continue;
        }
        const std::string file = (std::filesystem::path(folder) / name->get<std::string>()).string();
        std::error_code missing;
        const auto text =
            std::filesystem::is_regular_file(file, missing) ? platform::readFile(file, kLargestTable) : std::nullopt;
        if (!text || text->empty() || text->size() > kLargestTable || !decodeUtf8(*text)) {
            return error(GOSSIP_TEXT("%1: %2 cannot be read as a table; allowed: a CSV file in UTF-8 of at most %3 kB"),
                         {path, shortened(file, 200), std::to_string(kLargestTable / 1000)});
        }
        putValue(document, path, linesOfTable(*text));
    }
    return {};
}

}  // namespace gossip::scenario

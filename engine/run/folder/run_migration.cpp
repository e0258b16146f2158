// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/run_migration.h"

#include "engine/core/checksum.h"
#include "engine/core/version.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_tables.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>

namespace gossip {

namespace {

constexpr std::string_view kVersionColumn = "version";
constexpr std::string_view kPayloadColumn = "payload_bytes";

/// Returns the version that added \p column to the end of its table.
int versionThatAdded(const std::string& column)
{
    if (column == kVersionColumn) {
        return 5;
    }
    return column == kPayloadColumn || column.ends_with("detection_rate") || column.ends_with("detection_rate_min") ? 4
                                                                                                                    : 3;
}

std::size_t fieldCount(std::string_view header)
{
    return std::size_t(std::ranges::count(header, ',')) + 1;
}

/// Returns what to append to each row of a table with \p header to give it all of \p columns.
std::string missingFields(std::string_view header, const std::vector<std::string>& columns)
{
    std::string fields;
    for (std::size_t i = fieldCount(header); i < columns.size(); ++i) {
        fields += ',';
        if (columns[i] == kVersionColumn) {
            fields += header.find(kPayloadColumn) == std::string_view::npos ? '3' : '4';
        }
    }
    return fields;
}

/// The fields that a later version has added are numbers, and so hold no commas.
std::string withoutLastFields(std::string line, std::size_t count)
{
    for (std::size_t i = 0; i < count; ++i) {
        line.resize(std::min(line.size(), line.rfind(',')));
    }
    return line;
}

}  // namespace

Result<int> runFolderVersion(const std::string& folder)
{
    CsvReader reader(folder + '/' + metricsTable().fileName);
    if (!reader.next()) {
        return kResultVersion;
    }
    const std::vector<std::string> header = reader.fields();
    const auto column = std::size_t(std::ranges::find(header, kVersionColumn) - header.begin());
    if (column == header.size()) {
        return std::ranges::count(header, kPayloadColumn) > 0 ? 4 : 3;
    }
    // The first rows of a run that was resumed are older than its folder.
    int version = 0;
    if (reader.next() && column < reader.fields().size() && parseCsvField(reader.fields()[column], version) &&
        version > kResultVersion) {
        return newerVersionError(folder);
    }
    return kResultVersion;
}

bool isScenarioOfOtherVersion(const std::string& file)
{
    const std::filesystem::path path = std::filesystem::absolute(file);
    if (path.filename() != "scenario.json") {
        return false;
    }
    const Result<int> version = runFolderVersion(path.parent_path().string());
    return !version || *version != kResultVersion;
}

int versionOfEarlierRow(const MetricsRow& row)
{
    return row.payloadBytes ? 4 : 3;
}

std::optional<double> earlierTimeout(const std::string& protocol, std::optional<double> timeoutS)
{
    if (!findProtocol(protocol)->barrier) {
        return timeoutS == kLeastDefaultTimeoutS ? std::nullopt : timeoutS;
    }
    // These protocols had no timeout by default. One of exactly 1 s would now be the default, which grows.
    if (timeoutS == kLeastDefaultTimeoutS) {
        return std::nextafter(kLeastDefaultTimeoutS, HUGE_VAL);
    }
    return timeoutS.value_or(0.0);
}

Settings earlierTimeoutSettings(const ScenarioDocument& document, const std::vector<std::string>& protocols)
{
    const nlohmann::json stored = nlohmann::json::parse(document.json());
    Settings settings;
    for (const std::string& protocol : protocols) {
        nlohmann::json::json_pointer place("/protocol_overrides/" + protocol + "/timeout_s");
        if (!stored.contains(place) && protocol == document.scenario().protocol.id) {
            place = nlohmann::json::json_pointer("/protocol/timeout_s");
        }
        std::optional<double> given;
        if (stored.contains(place)) {
            given = stored[place].get<double>();
        }
        if (const std::optional<double> kept = earlierTimeout(protocol, given); kept && kept != given) {
            settings.push_back("protocol_overrides." + protocol + ".timeout_s=" + nlohmann::json(*kept).dump());
        }
    }
    return settings;
}

std::optional<std::string> migratedTable(const std::string& path, const std::vector<std::string>& columns,
                                         const platform::FileMark& mark, int version)
{
    const auto storedColumns = std::size_t(std::ranges::count_if(
        columns, [version](const std::string& column) { return versionThatAdded(column) <= version; }));
    std::ifstream file(path, std::ios::binary);
    std::string line;
    if (storedColumns == columns.size() || !std::getline(file, line)) {
        return std::nullopt;
    }
    const std::size_t addedBefore = fieldCount(line) - std::min(fieldCount(line), storedColumns);
    const std::string missing = missingFields(withoutLastFields(line, addedBefore), columns);
    platform::FileMark read;
    std::string text;
    for (bool hasLine = true; hasLine && read.size < mark.size; hasLine = bool(std::getline(file, line))) {
        const std::string stored = withoutLastFields(line, addedBefore);
        read = {read.size + stored.size() + 1, checksum(stored + '\n', read.checksum)};
        text += text.empty() ? csvHeader(columns) : stored + missing + '\n';
    }
    if (read.size != mark.size || read.checksum != mark.checksum) {
        return std::nullopt;
    }
    return text;
}

}  // namespace gossip

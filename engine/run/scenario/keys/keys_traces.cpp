// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/files.h"
#include "engine/core/text/utf8.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/scenario_document.h"

#include <array>
#include <filesystem>
#include <sstream>

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxTraceFileBytes = 150'000;  // Three such files, indented, still fit into a scenario document.
constexpr std::size_t kMaxTraceLines = 10'000;
constexpr std::size_t kMaxTraceLineLength = 400;

using TraceLines = std::vector<std::string>;
constexpr std::array<std::pair<const char*, TraceLines TraceSpec::*>, 3> kTraceKeys = {
    {{"network.matrix", &TraceSpec::matrix},
     {"network.trace", &TraceSpec::networkTrace},
     {"workers.trace", &TraceSpec::workerTrace}}};

/// Splits CSV text into lines. Strips the byte order mark and the carriage returns that spreadsheets may write.
TraceLines splitTraceLines(const std::string& text)
{
    constexpr std::string_view kUtf8Bom = "\xEF\xBB\xBF";
    std::istringstream stream(text.substr(text.starts_with(kUtf8Bom) ? kUtf8Bom.size() : 0));
    TraceLines lines;
    for (std::string line; std::getline(stream, line);) {
        lines.push_back(line.substr(0, line.find_last_not_of('\r') + 1));
    }
    return lines;
}

}  // namespace

void addTraceKeys(Keys& keys)
{
    for (const auto& table : kTraceKeys) {
        keys.push_back(formatKey(
            table.first, listOf(textOf(0, kMaxTraceLineLength), kMaxTraceLines).omittedIfEmpty(),
            [member = table.second](auto& s) -> auto& { return s.traces.*member; }));
    }
}

Result<void> inlineTraceFiles(Json& document, const std::string& folder)
{
    for (const auto& [path, member] : kTraceKeys) {
        const Json* name = findValue(document, path);
        if (folder.empty() || name == nullptr || !name->is_string()) {
            continue;
        }
        const std::string file = (std::filesystem::path(folder) / name->get<std::string>()).string();
        std::error_code missing;
        const auto text = std::filesystem::is_regular_file(file, missing) ? platform::readFile(file, kMaxTraceFileBytes)
                                                                          : std::nullopt;
        if (!text || text->empty() || text->size() > kMaxTraceFileBytes || !decodeUtf8(*text)) {
            return error(GOSSIP_TEXT("%1: %2 cannot be read as a table; it must be a UTF-8 CSV file of at most %3 kB"),
                         {path, truncateForDisplay(file, 200), std::to_string(kMaxTraceFileBytes / 1000)});
        }
        setValueAtPath(document, path, splitTraceLines(*text));
    }
    return {};
}

}  // namespace gossip::scenario

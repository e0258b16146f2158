// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the provenance document in a file of any format. The document always starts with the same characters. It is
// embedded verbatim or, inside a JSON string, with its quotation marks escaped. Only .xlsx files and images store it
// compressed.
#include "engine/report/export/embedded_text.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/scenario/provenance.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <optional>
#include <system_error>

namespace gossip {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxProvenanceBytes = 4 << 20;  // A scenario has at most 1 MiB, plus escapes.
constexpr std::size_t kScanChunkBytes = 1 << 20;
constexpr std::string_view kPlainStart = "{\"gossiplab\":\"";
constexpr std::string_view kQuotedStart = "{\\\"gossiplab\\\":\\\"";

/// Returns the JSON object at the start of \p text, or an empty view if it is not closed.
std::string_view leadingJsonObject(std::string_view text)
{
    int depth = 0;
    bool isQuoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '\\') {
            ++i;
        } else if (text[i] == '"') {
            isQuoted = !isQuoted;
        } else if (!isQuoted && (text[i] == '{' || text[i] == '}')) {
            depth += text[i] == '{' ? 1 : -1;
            if (depth == 0) {
                return text.substr(0, i + 1);
            }
        }
    }
    return {};
}

std::string unescapeJsonString(std::string_view text)
{
    std::string plain;
    for (std::size_t i = 0; i < text.size() && text[i] != '"'; ++i) {
        i += text[i] == '\\' && i + 1 < text.size() ? 1 : 0;
        plain += text[i];
    }
    return plain;
}

/// Returns the provenance document that starts somewhere in \p text. The text must extend kMaxProvenanceBytes beyond
/// that start, or to the end of the file.
std::optional<std::string> findProvenanceInText(std::string_view text)
{
    const std::size_t plain = text.find(kPlainStart);
    const std::size_t quoted = text.find(kQuotedStart);
    if (plain == std::string_view::npos && quoted == std::string_view::npos) {
        return std::nullopt;
    }
    if (plain < quoted) {
        return std::string(leadingJsonObject(text.substr(plain, kMaxProvenanceBytes)));
    }
    return std::string(leadingJsonObject(unescapeJsonString(text.substr(quoted, kMaxProvenanceBytes))));
}

/// Searches a file of any size for the provenance document, using bounded memory.
std::optional<std::string> findProvenanceInFile(std::ifstream& file)
{
    std::string text;
    std::string chunk(kScanChunkBytes, '\0');
    while (file) {
        file.read(chunk.data(), std::streamsize(chunk.size()));
        text.append(chunk, 0, std::size_t(file.gcount()));
        const std::size_t start = std::min(text.find(kPlainStart), text.find(kQuotedStart));
        if (start == std::string::npos) {
            // Keep the tail, because the marker may span two chunks.
            text.erase(0, text.size() - std::min(text.size(), kQuotedStart.size()));
        } else if (text.size() - start >= kMaxProvenanceBytes) {
            break;
        }
    }
    return findProvenanceInText(text);
}

Result<Provenance> provenanceOfFolder(const std::string& folder)
{
    Result<Scenario> scenario = readFolderScenario(folder);
    return scenario ? Result<Provenance>(Provenance{std::move(*scenario), {}}) : scenario.error();
}

}  // namespace

Result<Provenance> provenanceOf(const std::string& path)
{
    std::error_code unknown;  // Ignored: opening the file reports a better error.
    if (fs::is_directory(path, unknown)) {
        return provenanceOfFolder(path);
    }
    std::ifstream file;
    if (!fs::is_other(path, unknown)) {  // Opening a pipe could block forever.
        file.open(path, std::ios::binary);
    }
    if (!file) {
        return error(GOSSIP_TEXT("Cannot read %1"), {path});
    }
    const std::string folder = fs::absolute(path).parent_path().string();
    std::optional<std::string> document = findProvenanceInFile(file);
    if (!document) {
        std::optional<std::string> unpacked = io::readPngText(path, kProvenanceName, kMaxProvenanceBytes);
        if (!unpacked) {
            unpacked = io::readZipMember(path, "docProps/core.xml", kMaxProvenanceBytes);
        }
        document = unpacked ? findProvenanceInText(*unpacked) : std::nullopt;
    }
    if (document) {
        Result<Provenance> found = readProvenance(*document, folder);
        return found ? found : error(GOSSIP_TEXT("%1: %2"), {path, found.error().message});
    }
    if (fs::path(path).extension() == ".csv" && fs::exists(fs::path(folder) / "scenario.json", unknown)) {
        return provenanceOfFolder(folder);  // CSV has no metadata, so use the scenario of its directory.
    }
    return error(GOSSIP_TEXT("%1 has no embedded scenario."), {path});
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/support_report.h"

#include "engine/core/spec/data_path.h"
#include "engine/core/system/files.h"
#include "engine/core/system/system_info.h"
#include "engine/core/text/format.h"
#include "engine/learning/nn/versions.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/parser.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <string_view>

namespace gossip {

namespace {

constexpr std::size_t kMaxLogBytes = 4'000'000;  // Larger than any single log file.
constexpr int kLogTailLines = 30;

/// Replaces every occurrence of \p path in \p text with its last component.
void redactPath(std::string& text, const std::string& path)
{
    const std::string name = std::filesystem::path(path).filename().string();
    if (name.empty() || name == path) {
        return;
    }
    for (std::size_t at = text.find(path); at != std::string::npos; at = text.find(path, at + name.size())) {
        text.replace(at, path.size(), name);
    }
}

/// Reduces every absolute path in \p text to what follows its last slash. The end of a path within a sentence is
/// ambiguous, so this prefers dropping words to revealing directories.
std::string stripDirectories(const std::string& text)
{
    constexpr std::string_view kPathOpeners = " \t\n\"'(=:[,;";
    constexpr std::string_view kPathTerminators = "\n\":,;";
    std::string redacted;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool mayBegin = i == 0 || kPathOpeners.find(text[i - 1]) != std::string_view::npos;
        const std::string_view rest = std::string_view(text).substr(i);
        if (mayBegin && (rest.starts_with('/') || rest.starts_with("~/"))) {
            i = text.rfind('/', std::min(text.find_first_of(kPathTerminators, i), text.size()) - 1);
        } else {
            redacted += text[i];
        }
    }
    return redacted;
}

std::string logTail(const std::string& folder)
{
    const auto log = platform::readFile((std::filesystem::path(folder) / "log.jsonl").string(), kMaxLogBytes);
    if (!log) {
        return {};
    }
    std::string_view lines(*log);
    lines.remove_suffix(lines.ends_with('\n') ? 1 : 0);
    std::size_t from = lines.size();
    for (int line = 0; line < kLogTailLines && from != std::string::npos; ++line) {
        from = from == 0 ? std::string::npos : lines.rfind('\n', from - 1);
    }
    lines.remove_prefix(from == std::string::npos ? 0 : from + 1);
    return lines.empty() ? std::string() : "\n" + std::string(lines);
}

std::string memoryText()
{
    const platform::SystemMemory memory = platform::systemMemory();
    return formatFixed(memory.total * 1e-9, 1) + " GB, " + formatFixed(memory.available * 1e-9, 1) + " GB free";
}

}  // namespace

std::string supportReportText(const SupportReportContext& context)
{
    std::string text;
    const auto addField = [&text](const char* what, const std::string& value) {
        text += value.empty() ? "" : std::string(what) + ": " + value + "\n";
    };
    addField("Program", versions());
    addField("System", platform::systemName());
    addField("Processor", platform::cpuDescription());
    addField("Instructions", platform::instructionSets());
    addField("Memory", memoryText());
    addField("Log", context.folder.empty() ? "" : logTail(context.folder));
    redactPath(text, context.folder);
    if (context.scenario) {
        Scenario redacted = *context.scenario;
        for (const auto& [key, path] : pathsOf(redacted)) {
            redactPath(text, *path);
        }
        redacted = withoutFolders(redacted);
        redacted.dataset.import.exclude.clear();  // These are image file names.
        redacted.dataset.import.list = std::filesystem::path(redacted.dataset.import.list).filename().string();
        redacted.description.clear();
        addField("Scenario", nlohmann::ordered_json::parse(toEffectiveJson(redacted)).dump());
    }
    return stripDirectories(text);
}

}  // namespace gossip

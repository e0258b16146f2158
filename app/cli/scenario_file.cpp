// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/scenario_file.h"

#include "cli/commands.h"
#include "cli/signals.h"
#include "cli/status_line.h"
#include "cli/text.h"
#include "datasets/catalogue.h"
#include "datasets/own/frozen_test.h"

#include <gossip/data_path.h>
#include <gossip/process.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <system_error>

namespace gossip::cli {
namespace {

// Paths are what the system knows, bytes on Linux, from the command line to the run folder.
namespace fs = std::filesystem;

constexpr std::size_t kLargestText = 1 << 20;  // [bytes], as the limit of parseScenario and readSweep
constexpr const char* kUnreadable = GOSSIP_TEXT("Cannot read the scenario %1: %2");

fs::path shippedFolder()
{
    return fs::path(sharedFolder()) / "scenarios";
}

/// The shipped scenario of that name; empty when there is none.
fs::path shippedFile(const std::string& name)
{
    const fs::path file = shippedFolder() / (name + ".json");
    std::error_code unreadable;
    return name.find('/') == std::string::npos && fs::is_regular_file(file, unreadable) ? file : fs::path();
}

}  // namespace

Result<std::string> readTextFile(const std::string& path, const std::string& refusal)
{
    std::ifstream file(path, std::ios::binary);
    std::string text(kLargestText + 1, '\0');
    if (file) {
        file.read(text.data(), std::streamsize(text.size()));
    }
    if (!file.is_open() || file.bad()) {
        return error(refusal, {path, std::generic_category().message(errno)});
    }
    text.resize(std::size_t(file.gcount()));
    return text;
}

std::string shippedScenarios()
{
    std::vector<std::string> names;
    std::error_code missing;
    for (const fs::directory_entry& entry : fs::directory_iterator(shippedFolder(), missing)) {
        if (entry.path().extension() == ".json") {
            names.push_back(entry.path().stem().string());
        }
    }
    std::sort(names.begin(), names.end());
    std::string text;
    for (const std::string& name : names) {
        text += (text.empty() ? "" : ", ") + name;
    }
    return text;
}

Result<std::string> readScenarioText(const std::string& nameOrPath)
{
    std::error_code unreadable;
    const fs::file_status status = fs::status(nameOrPath, unreadable);
    if (fs::exists(status) && !fs::is_directory(status)) {
        return readTextFile(nameOrPath, kUnreadable);
    }
    if (const fs::path shipped = shippedFile(nameOrPath); !shipped.empty()) {
        return readTextFile(shipped.string(), kUnreadable);
    }
    if (fs::is_directory(status)) {
        return error(GOSSIP_TEXT("%1 is a folder; give a scenario file (JSON), for a run folder its scenario.json"),
                     {nameOrPath});
    }
    if (status.type() == fs::file_type::none) {
        return error(kUnreadable, {nameOrPath, unreadable.message()});
    }
    return error(GOSSIP_TEXT("There is no scenario file %1, and no shipped scenario of that name; shipped are: %2"),
                 {nameOrPath, shippedScenarios()});
}

Result<Scenario> readScenario(const std::string& nameOrPath, const std::vector<std::string>& settings)
{
    const Result<std::string> text = readScenarioText(nameOrPath);
    if (!text) {
        return text.error();
    }
    Result<Scenario> scenario = parseScenario(*text, settings, scenarioFolder(nameOrPath));
    if (scenario) {
        // What a person types is relative to where they are; what stands in a file, to the file.
        const bool typed = std::any_of(settings.begin(), settings.end(),
                                       [](const std::string& each) { return each.starts_with("dataset.path="); });
        makePathAbsolute(scenario->dataset, typed ? "." : scenarioFolder(nameOrPath));
    }
    return scenario;
}

Result<DatasetPtr> loadData(const Scenario& scenario, bool quiet)
{
    if (scenario.workload != Workload::training) {
        return DatasetPtr{};
    }
    StatusLine status(progressOnTerminal());
    Result<DatasetPtr> data = datasets::load(scenario.dataset, [&](double share) {
        if (!quiet && status.onTerminal()) {
            status.show("Loading the data set: " + percent(share));
        }
        return !stopRequested();
    });
    status.clear();
    if (data) {
        if (const Result<void> kept = datasets::rememberTestSet(scenario.dataset, **data); !kept) {
            complain(kept.error().str(), kExitDone);
        }
    }
    return data;
}

std::string scenarioFolder(const std::string& nameOrPath)
{
    std::error_code unreadable;
    return fs::exists(nameOrPath, unreadable) ? fs::absolute(nameOrPath).parent_path().string()
                                              : shippedFolder().string();
}

}  // namespace gossip::cli

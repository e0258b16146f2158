// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/user_data.h"

#include "cli/common/signals.h"
#include "cli/status_line.h"
#include "datasets/catalog/inspect.h"

#include <gossip/core/format.h>
#include <gossip/scenario/data_path.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <chrono>

namespace gossip::cli {
namespace {

/// A split that the user has set explicitly takes precedence over the proposed one.
datasets::ValidationPolicy splitModeFor(const std::vector<std::string>& settings)
{
    const bool isExplicit = std::any_of(settings.begin(), settings.end(),
                                        [](const std::string& each) { return each.starts_with("dataset.split"); });
    return isExplicit ? datasets::ValidationPolicy::fromScenario : datasets::ValidationPolicy::proposed;
}

/// Shows the progress of a dataset inspection and, once it can be estimated, the remaining time.
class ImportProgressPrinter {
public:
    explicit ImportProgressPrinter(bool quiet) : m_status(isStderrTerminal()), m_quiet(quiet) {}

    bool operator()(double share)
    {
        constexpr double kMinShareForEstimate = 0.05;
        const std::chrono::duration<double> took = std::chrono::steady_clock::now() - m_began;
        std::string line = "Checking the data";
        if (share > 0.0) {
            line += ": " + formatPercent(share);
        }
        if (share > kMinShareForEstimate && share < 1.0) {
            line += ", about " + formatDuration(took.count() / share * (1.0 - share)) + " left";
        }
        if (!m_quiet) {
            m_status.show(line);
        }
        return !stopRequested();
    }
    void clear() { m_status.clear(); }

private:
    StatusLine m_status;
    bool m_quiet;
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
};

}  // namespace

Result<datasets::ImportResult> inspectUserData(const std::string& path, const std::vector<std::string>& settings,
                                               bool quiet)
{
    Result<Scenario> scenario = parseScenario(R"({"schema_version": 1})", settings);
    GOSSIP_TRY(scenario);
    scenario->dataset.path = path;
    makePathAbsolute(scenario->dataset, ".");
    ImportProgressPrinter progress(quiet);
    Result<datasets::ImportResult> import = datasets::inspectDataset(
        *scenario, [&progress](double share) { return progress(share); }, splitModeFor(settings));
    progress.clear();
    return import;
}

}  // namespace gossip::cli

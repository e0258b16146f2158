// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/site_study_command.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "datasets/catalog/catalog.h"
#include "engine/core/text/string_utils.h"

#include <memory>
#include <utility>

namespace gossip::cli {

Result<void> runSiteStudy(const NodeAgentOptions& cluster, const std::string& folder,
                          std::optional<NewSiteStudy> newStudy, bool quiet)
{
    installSignalHandlers();
    const auto isWanted = [] { return !stopRequested(); };
    const auto say = [quiet](const std::string& line) {
        if (!quiet) {
            printDiagnostic(line, kExitDone);
        }
    };
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(cluster);
    GOSSIP_TRY(agent);
    GOSSIP_TRY((*agent)->waitForNodes(isWanted));
    say("Connected to " + formatNameList((*agent)->status().connectedNodes()) + "; writing to " + folder);
    std::size_t reported = 0;  // The folder is also updated after each seed, without a new run.
    return (*agent)->runStudy(
        {.folder = folder,
         .newStudy = std::move(newStudy),
         .load = [](const DatasetSpec& spec) { return datasets::load(spec, [](double) { return !stopRequested(); }); },
         .onProgress =
             [&say, &reported](std::size_t finished, std::size_t total) {
                 if (std::exchange(reported, finished) != finished) {
                     say("Finished runs: " + std::to_string(finished) + " of at least " + std::to_string(total));
                 }
             },
         .shouldContinue = isWanted});
}

}  // namespace gossip::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/several_pcs.h"
#include "cli/shared_options.h"
#include "cli/study_progress.h"
#include "cli/study_text.h"
#include "engine/core/text/format.h"
#include "engine/run/folder/summary_writer.h"

#include <CLI/CLI.hpp>

#include <filesystem>

namespace gossip::cli {
namespace {

/// Arguments of the `join` command.
struct JoinArguments {
    std::string code;
    std::string leaderAddress;
    NodeOptions node;
    std::string data;
    Settings settings;
    std::string folder = "runs";
    bool yes = false;
    bool quiet = false;
};

/// Reads this PC's data, and returns their scenario with the consent to \p offer. An error says why there is none.
Result<std::pair<Scenario, Consent>> answerOffer(WatchedNode& node, const StudyOffer& offer,
                                                 const JoinArguments& arguments)
{
    if (arguments.data.empty()) {
        return error("This PC has no data; join with --data PATH");
    }
    if (!arguments.yes && !canAskUser()) {
        return error("Nobody can be asked without a terminal; see --yes in gossiplab-cli help join");
    }
    Settings settings = arguments.settings;
    if (offer.recipe == StudyRecipe::fromScratch) {
        settings.emplace_back("model.id=compact-cnn");
    }
    const Result<UserData> data =
        inspectSiteData(arguments.data, settings, arguments.quiet, [&node](double share) { node->setProgress(share); });
    node->setProgress(std::nullopt);
    GOSSIP_TRY(data);
    std::string counts;
    for (const datasets::ClassReport& each : data->import.report.classes) {
        counts += (counts.empty() ? "" : ", ") + each.name + " " + formatCount(each.total());
    }
    printNews("The data in " + arguments.data + ": " + counts);
    const std::optional<Consent> consent = obtainConsent(offer, node->status().self, !arguments.yes);
    if (!consent) {
        return error("The answer was no");
    }
    return std::pair(data->document.scenario(), *consent);
}

/// Takes part in the study that \p status offers, and prints the result.
Result<void> serveStudy(WatchedNode& node, const NodeStatus& status, const JoinArguments& arguments)
{
    StudyOptions options{.folder = status.approvedFolder};
    std::optional<Consent> consent;
    FolderReservation reservation;
    if (options.folder.empty()) {
        GOSSIP_TRY_ASSIGN(const auto answer, answerOffer(node, *status.offer, arguments));
        std::tie(options.scenario, consent) = answer;
        const std::filesystem::path name = std::filesystem::path(defaultStudyFolder(*options.scenario)).filename();
        options.folder = reservation.reserve((arguments.folder / name).string());
    }
    printNews("Study began: " + options.folder);
    const Result<Study> study = withStudyProgress(options, arguments.quiet, [&](const StudyOptions& complete) {
        return consent ? node->takePart(*consent, complete) : node->resumeStudy(complete);
    });
    GOSSIP_TRY(study);
    printOutput(studyText(*study, options.folder));
    printNews("Study ended: " + options.folder);
    return {};
}

Result<int> joinCommand(const JoinArguments& arguments)
{
    GOSSIP_TRY(checkSiteSettings(arguments.settings, false));
    installSignalHandlers();
    GOSSIP_TRY_ASSIGN(std::unique_ptr<Node> joined,
                      Node::join(arguments.node, arguments.code, arguments.leaderAddress));
    WatchedNode node(std::move(joined));
    std::string begunRun;
    std::string endedRun;
    for (; !stopRequested(); std::this_thread::sleep_for(kNodePollInterval)) {
        const NodeStatus status = node.report();
        if (status.needsCode) {
            return printDiagnostic(status.problem.str(), kExitFailed);
        }
        if (const Result<void> served = status.offer ? serveStudy(node, status, arguments) : Result<void>(); !served) {
            // The other sites must not wait for a PC that has not consented.
            const NodeStatus now = node->status();
            const bool declines = !stopRequested() && now.offer == status.offer && now.approvedFolder.empty();
            if (declines) {
                node->decline();
            }
            printDiagnostic((declines ? "Declined the study. " : "") + served.error().str(), kExitFailed);
        }
        if (const std::optional<JoinedRun> run = node->joinedRun()) {
            if (std::exchange(begunRun, run->folder) != run->folder) {
                printNews("Run began: " + run->folder);
            }
            if (run->run->hasEnded() && std::exchange(endedRun, run->folder) != run->folder) {
                printNews("Run ended: " + run->folder);
            }
        }
    }
    return kExitDone;
}

constexpr const char* kJoinExamples = R"(
Exit status: 0 stopped, 1 this PC needs a new code, 2 invalid usage or input.

Examples:
  gossiplab-cli join K7QM-3XWP-9TDA-42HF --data our-images
  gossiplab-cli join K7QM-3XWP-9TDA-42HF --leader 192.0.2.10 --name Nagoya
  gossiplab-cli join)";

}  // namespace

void addJoinCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<JoinArguments>();
    CLI::App* join = app.add_subcommand("join", "Take part in the runs and studies of another PC, until Ctrl-C");
    join->add_option("CODE", arguments->code, "The code that the leader shows (default: return to the last leader)");
    join->add_option("--data", arguments->data, "This PC's images or table, for studies")
        ->type_name("PATH")
        ->check(CLI::ExistingPath.description(""));
    addSetOption(*join, arguments->settings, "dataset.import.good_class=OK");
    join->add_option("--leader", arguments->leaderAddress, "The leader's address (default: find it by broadcast)")
        ->type_name("HOST:PORT");
    addNodeOptions(*join, arguments->node);
    join->add_flag("-y,--yes", arguments->yes,
                   "Consent to every study without asking. This trusts the leader's choice of members");
    addOutOption(*join, arguments->folder, "The folder in which each study gets its own (default: runs)");
    addThreadsOption(*join, arguments->node.threads, "Number of training threads");
    addQuietFlag(*join, arguments->quiet);
    join->footer(std::string("This PC joins runs on built-in data by itself. It uses its own data only in a study to "
                             "which you consent; without a terminal and without --yes, it declines. ") +
                 kRemainingRisk + "\n" + kJoinExamples);
    join->callback([arguments, &exitCode] { exitCode = exitCodeOf(joinCommand(*arguments)); });
}

}  // namespace gossip::cli

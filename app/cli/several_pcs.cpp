// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/several_pcs.h"

#include "cli/commands/models.h"
#include "cli/common/output.h"
#include "cli/common/prompt.h"
#include "cli/common/signals.h"
#include "engine/remote/transport/address.h"

namespace gossip::cli {

WatchedNode::WatchedNode(std::unique_ptr<Node> node)
    : m_node(std::move(node)),
      m_watcher([this](const std::stop_token& stop) {
          for (; !stop.stop_requested(); std::this_thread::sleep_for(kNodePollInterval)) {
              report();
          }
      })
{}

NodeStatus WatchedNode::report()
{
    const Lock lock(m_mutex);
    NodeStatus status = m_node->status();
    if (status.isLeader) {
        const Result<std::string> address = transport::normalizeAddress(
            status.addresses.empty() ? "127.0.0.1:" + std::to_string(status.port) : status.addresses.front());
        printIfNew("address", "Address: ", address ? *address : "");
        printIfNew("code", "Code: ", status.code);
    } else {
        printIfNew("leader", "Joined ", status.isConnected ? status.pcs.front().name + " as " + status.self : "");
        printIfNew("problem", "", status.needsCode ? "" : status.problem.str());
        printIfNew("remedy", "", status.needsAddress ? "To give the leader's address, add --leader HOST:PORT" : "");
    }
    const bool hasHeardLeader = status.isConnected && status.pcs.front().isConnected();
    for (const PcStatus& pc : hasHeardLeader ? status.pcs : std::vector<PcStatus>()) {
        // The other states change with every fold of a study, and a leader is never asked.
        const bool isAwaited = !pc.isConnected() || pc.metrics.state == PcState::downloading ||
                               (pc.metrics.state == PcState::asked && pc.name != status.pcs.front().name);
        if (pc.name != status.self) {
            printIfNew("state of " + pc.name, pc.name + ": ", isAwaited ? pc.stateText().str() : "Connected");
        }
        printIfNew("problem of " + pc.name, "", pc.metrics.problem.str());
        // The missing links of a class change with every PC that joins, so they are mentioned only once.
        if (!pc.unreachable.empty()) {
            printIfNew("links", "", "Some PCs have no direct link to each other. Gossip uses the links that work.");
        }
    }
    return status;
}

void WatchedNode::printIfNew(const std::string& topic, const std::string& prefix, const std::string& text)
{
    if (std::exchange(m_printed[topic], text) != text && !text.empty()) {
        printNews(prefix + text);
    }
}

Result<std::vector<std::string>> WatchedNode::waitForPcs(std::size_t count)
{
    // Each code allows some guesses, so a leader that nobody watches must not make new ones forever.
    constexpr int kMaxCodes = 10;
    printNews("Waiting for " + std::to_string(count) +
              " PCs, including this one. On the others, click Other PCs and Join, or run: gossiplab-cli join CODE");
    for (int codes = 0; !stopRequested(); std::this_thread::sleep_for(kNodePollInterval)) {
        const NodeStatus status = report();
        if (status.code.empty()) {
            if (codes++ == kMaxCodes) {
                return Error{status.whyCodeEnded};
            }
            if (codes > 1) {
                printNews(status.whyCodeEnded.str());
            }
            m_node->invite();
        } else if (status.connectedNames().size() >= count) {
            return status.connectedNames();
        }
    }
    return error("Stopped while waiting for the other PCs");
}

Result<UserData> inspectSiteData(const std::string& path, Settings& settings, bool quiet,
                                 const std::function<void(double share)>& onDownload)
{
    Result<UserData> data = inspectAfterQuestions(path, settings, quiet);
    if (data && data->decision.offersBackbone && canAskUser() && offerBackboneDownload(onDownload)) {
        *data = {};  // Two copies may not fit into memory.
        return inspectAfterQuestions(path, settings, quiet);
    }
    return data;
}

Result<void> checkSiteSettings(const Settings& settings, bool isLeader)
{
    constexpr std::array kArrangedKeys{"dataset.split.test_share", "dataset.split.validation_share"};
    for (const std::string& setting : settings) {
        const std::string key = keyOfSetting(setting);
        const bool isAboutReading = isImportSetting(setting) && std::ranges::count(kArrangedKeys, key) == 0;
        if (!isAboutReading && !(isLeader && key == "model.id")) {
            return error("%1 has no effect. A study on several PCs trains by a fixed recipe: each site sets how its "
                         "data are read, and the leader may set model.id to mlp or compact-cnn.",
                         {key});
        }
    }
    return {};
}

std::optional<Consent> obtainConsent(const StudyOffer& offer, const std::string& self, bool asks)
{
    const ConsentText text = describeConsent(offer, self);
    printNews(text.title.str());
    for (const auto& [heading, paragraph] : text.sections) {
        printNews("  " + heading.str() + ": " + paragraph.str());
    }
    const std::optional<std::size_t> answer =
        asks ? askOnTerminal("Do you take part?", {"Yes. " + text.secondTest.str(), "Yes, without that test", "No"})
             : 0;
    if (!answer || *answer == 2) {
        return std::nullopt;
    }
    return Consent{.offer = offer, .sharesLoneModel = *answer == 0};
}

}  // namespace gossip::cli

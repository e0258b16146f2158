// SPDX-License-Identifier: GPL-3.0-or-later
// Fetches the result of a finished run from the nodes.
#include <gossip/distributed/node_agent.h>

#include "core/file_handle.h"
#include "core/files.h"
#include "distributed/node/node_agent_impl.h"
#include "model_io/model_export.h"
#include "model_io/onnx_reader.h"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <tuple>

namespace gossip {

using namespace distributed;

namespace {

/// A result that one node has offered.
struct OfferedResult {
    ProcessId node = 0;
    ResultExchange::Offer offer;
    ClusterResult result;

    /// The newest run comes first, then the most complete model, then the most complete test.
    [[nodiscard]] auto rank() const
    {
        return std::tuple(offer.reply.serial, std::ranges::count(result.sites, true, &SiteResult::contributed),
                          std::ranges::count_if(result.sites, [](const auto& site) { return !site.counts.empty(); }));
    }
};

/// Returns the valid offers, the best first.
/// \param run  The newest run, if this process knows it. The result of an older run must not pass for its result.
std::vector<OfferedResult> rankOffers(const std::map<ProcessId, ResultExchange::Offer>& offers,
                                      const std::optional<SharedRun>& run)
{
    std::vector<OfferedResult> ranked;
    for (const auto& [node, offer] : offers) {
        if (const Result<ClusterResult> result = parseClusterResult(offer.reply.sites);
            result && (!run || run->id == offer.run)) {
            ranked.push_back({node, offer, *result});
        }
    }
    std::ranges::sort(ranked, std::greater<>(), &OfferedResult::rank);
    return ranked;
}

/// Returns the files of the offered model. They are made here from the checked model, because one of them is a script
/// and must not come from another PC.
Result<std::vector<io::ExportedFile>> downloadModel(ResultExchange& exchange, const OfferedResult& offered,
                                                    const ContinuePredicate& shouldContinue)
{
    exchange.request(offered.node, offered.offer.reply.modelBytes);
    GOSSIP_TRY(
        waitUntil([&] { return exchange.isAnswered(); }, shouldContinue, std::numeric_limits<double>::infinity()));
    const ResultExchange::Offer answer = exchange.offers()[offered.node];
    if (!answer.model || answer.run != offered.offer.run) {
        return error(GOSSIP_TEXT("The PC with the model stopped answering while it was sending it. Try again."));
    }
    const Result<io::TrainedModel> model = io::fromOnnx(*answer.model, "model.onnx");
    return model ? io::onnxFiles(*model, "model.onnx") : model.error();
}

Result<ClusterResult> fetchInto(const std::string& folder, NodeAgent::Impl& agent,
                                const ContinuePredicate& shouldContinue)
{
    ResultExchange& exchange = agent.results();
    exchange.request();
    GOSSIP_TRY(waitUntil([&] { return exchange.isAnswered(); }, shouldContinue));
    const std::vector<OfferedResult> ranked = rankOffers(exchange.offers(), agent.status().run);
    if (ranked.empty()) {
        return error(GOSSIP_TEXT("No PC that answers has a trained model from the last run. Start the nodes that took "
                                 "part in it, with the same --out folder as then."));
    }
    const OfferedResult& best = ranked.front();
    Result<std::vector<io::ExportedFile>> files = std::vector<io::ExportedFile>();
    if (best.offer.reply.modelBytes > 0) {
        files = downloadModel(exchange, best, shouldContinue);
        GOSSIP_TRY(files);
    }
    for (auto& [name, contents] : clusterResultFiles(best.result)) {
        files->push_back({std::move(name), std::move(contents)});
    }
    if (std::error_code failure; !std::filesystem::create_directories(folder, failure) && failure) {
        return platform::fileError(folder, failure);
    }
    for (const io::ExportedFile& file : *files) {
        GOSSIP_TRY(platform::writeFileAtomically(folder + "/" + file.path, file.bytes));
    }
    return best.result;
}

}  // namespace

Result<ClusterResult> NodeAgent::fetchResult(const std::string& folder, const ContinuePredicate& shouldContinue)
{
    if (const ClusterStatus now = status(); !now.roles.observer) {
        return missingRoleError(now.self, "observer");
    }
    if (std::error_code ignored;
        std::filesystem::exists(folder, ignored) && !std::filesystem::is_empty(folder, ignored)) {
        return error(GOSSIP_TEXT("%1 exists already, and is left as it is. Move it away, or choose another name."),
                     {folder});
    }
    GOSSIP_TRY(
        waitUntil([this] { return !status().isRunning; }, shouldContinue, std::numeric_limits<double>::infinity()));
    Result<ClusterResult> result = fetchInto(folder, *m_impl, shouldContinue);
    m_impl->results().stopRequesting();
    return result;
}

}  // namespace gossip

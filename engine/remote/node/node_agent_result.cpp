// SPDX-License-Identifier: GPL-3.0-or-later
// Fetches the result of a finished run from the nodes.
#include "engine/core/system/file_handle.h"
#include "engine/core/system/files.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/remote/node/node_agent.h"
#include "engine/remote/node/node_agent_impl.h"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <tuple>

namespace gossip {

using namespace remote;

namespace {

/// A result that one node has offered.
struct OfferedResult {
    ProcessId node = 0;
    ResultExchange::Offer offer;
    ClusterResult result;
};

/// Returns the valid offers of the best result. That is the one of the newest run on which most nodes agree, so that a
/// single member cannot substitute its own; then the one with the most complete model and test.
/// \param run  The newest run, if this process knows it. The result of an older run must not pass for its result.
std::vector<OfferedResult> bestOffers(const std::map<ProcessId, ResultExchange::Offer>& offers,
                                      const std::optional<SharedRun>& run)
{
    std::vector<OfferedResult> valid;
    for (const auto& [node, offer] : offers) {
        if (const Result<ClusterResult> result = parseClusterResult(offer.reply.sites);
            result && (!run || run->id == offer.run)) {
            valid.push_back({node, offer, *result});
        }
    }
    const auto modelOf = [](const OfferedResult& each) {
        return std::pair(each.offer.run, each.offer.reply.modelHash);
    };
    const auto rankOf = [&](const OfferedResult& each) {
        const std::vector<SiteResult>& sites = each.result.sites;
        return std::tuple(run ? 0 : each.offer.reply.serial, std::ranges::count(valid, modelOf(each), modelOf),
                          std::ranges::count(sites, true, &SiteResult::contributed),
                          std::ranges::count(valid, each.result, &OfferedResult::result),
                          std::ranges::count_if(sites, [](const SiteResult& site) { return !site.counts.empty(); }));
    };
    if (!valid.empty()) {
        std::iter_swap(valid.begin(), std::ranges::max_element(valid, {}, rankOf));
        std::erase_if(valid, [&, best = modelOf(valid.front())](const auto& each) { return modelOf(each) != best; });
    }
    return valid;
}

/// Returns the files of the offered model. They are made here from the checked model, because one of them is a script
/// and must not come from another PC.
Result<std::vector<io::ExportedFile>> downloadModel(ResultExchange& exchange, const std::vector<OfferedResult>& holders,
                                                    const ContinuePredicate& shouldContinue)
{
    constexpr double kPatienceS = 30.0;
    constexpr double kLeastBytesPerSecond = 5e4;
    for (const OfferedResult& holder : holders) {
        const ResultReply& offered = holder.offer.reply;
        exchange.request(holder.node, offered.modelBytes);
        GOSSIP_TRY(waitUntil([&] { return exchange.isAnswered(); }, shouldContinue,
                             kPatienceS + double(offered.modelBytes) / kLeastBytesPerSecond));
        if (const MessageBody onnx = exchange.offers()[holder.node].model;
            onnx && hashOfModel(*onnx) == offered.modelHash) {
            Result<io::TrainedModel> model = io::fromOnnx(*onnx, "model.onnx");
            GOSSIP_TRY(model);
            if (!model->backboneSource.empty() && !findPretrainedBackbone(model->backboneSource)) {
                continue;  // A path from another PC is never opened.
            }
            GOSSIP_TRY(io::embedBackbone(*model, "model.onnx"));
            return io::onnxFiles(*model, "model.onnx");
        }
    }
    return error(GOSSIP_TEXT("No PC has sent the model. Its model.onnx may have been moved or changed there, or the "
                             "connection was lost. Try again when all PCs are connected."));
}

Result<ClusterResult> fetchInto(const std::string& folder, NodeAgent::Impl& agent,
                                const ContinuePredicate& shouldContinue)
{
    ResultExchange& exchange = agent.results();
    exchange.request();
    GOSSIP_TRY(waitUntil([&] { return exchange.isAnswered(); }, shouldContinue));
    const std::vector<OfferedResult> best = bestOffers(exchange.offers(), agent.status().run);
    if (best.empty()) {
        return error(GOSSIP_TEXT("No responding PC has a trained model from the last run. Start the nodes that took "
                                 "part in it, with the same --out folder as before."));
    }
    Result<std::vector<io::ExportedFile>> files = std::vector<io::ExportedFile>();
    if (!best.front().offer.reply.modelHash.empty()) {
        files = downloadModel(exchange, best, shouldContinue);
        GOSSIP_TRY(files);
    }
    for (auto& [name, contents] : clusterResultFiles(best.front().result)) {
        files->push_back({std::move(name), std::move(contents)});
    }
    if (std::error_code failure; !std::filesystem::create_directories(folder, failure) && failure) {
        return platform::fileError(folder, failure);
    }
    for (const io::ExportedFile& file : *files) {
        GOSSIP_TRY(platform::writeFileAtomically(folder + "/" + file.path, file.bytes));
    }
    return best.front().result;
}

}  // namespace

Result<ClusterResult> NodeAgent::fetchResult(const std::string& folder, const ContinuePredicate& shouldContinue)
{
    if (const ClusterStatus now = status(); !now.roles.observer) {
        return missingRoleError(now.self, "observer");
    }
    if (std::error_code ignored;
        std::filesystem::exists(folder, ignored) && !std::filesystem::is_empty(folder, ignored)) {
        return error(GOSSIP_TEXT("%1 already exists and was not changed. Move it away, or choose another name."),
                     {folder});
    }
    GOSSIP_TRY(
        waitUntil([this] { return !status().isRunning; }, shouldContinue, std::numeric_limits<double>::infinity()));
    Result<ClusterResult> result = fetchInto(folder, *m_impl, shouldContinue);
    m_impl->results().stopRequesting();
    return result;
}

}  // namespace gossip

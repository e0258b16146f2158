// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/cluster_result_text.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

namespace gossip {

std::optional<LocalizedText> partialModelWarning(const std::vector<std::string>& missingSites)
{
    if (missingSites.empty()) {
        return std::nullopt;
    }
    return LocalizedText{GOSSIP_TEXT("Partial model: its final averaging did not include %1, and it is untested there. "
                                     "Before you use it there, train again with all PCs connected."),
                         {formatNameList(missingSites)}};
}

std::optional<LocalizedText> partialModelWarning(const ClusterResult& result)
{
    const std::vector<std::string> missing = result.missingSites();
    const auto hasOnlyTested = [](const SiteResult& site) { return !site.contributed && !site.counts.empty(); };
    if (!missing.empty() && std::ranges::any_of(result.sites, hasOnlyTested)) {
        return LocalizedText{GOSSIP_TEXT("Partial model: its final averaging did not include %1."),
                             {formatNameList(missing)}};
    }
    return partialModelWarning(missing);
}

std::vector<LocalizedText> describeNodeModel(const std::string& folder)
{
    const std::string model = (std::filesystem::path(folder) / "model.onnx").string();
    if (std::error_code unreadable; !std::filesystem::exists(model, unreadable)) {
        return {};
    }
    const std::optional<ClusterResult> result = readClusterResult(folder);
    if (!result || result->isOfSeparateModels) {
        return {{GOSSIP_TEXT("This PC's local model is in %1. It is not the averaged model of all sites."), {model}}};
    }
    if (const std::optional<LocalizedText> warning = partialModelWarning(*result)) {
        return {
            {GOSSIP_TEXT("The partial model is in %1, and the results per site are in sites.csv beside it."), {model}},
            *warning};
    }
    return {
        {GOSSIP_TEXT("The averaged model is in %1, and the results per site are in sites.csv beside it."), {model}}};
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/model_decision.h"

#include "datasets/images/image_source.h"
#include "datasets/images/image_store.h"
#include "datasets/import/proposal.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>

namespace gossip {
namespace {

bool holdsUserImages(const datasets::ImportReport& report)
{
    return report.layout.kind != datasets::SourceKind::table && report.layout.kind != datasets::SourceKind::known;
}

}  // namespace

ImportSpec suggestedImageSize(const datasets::ImportReport& report, const std::string& backbone)
{
    if (backbone.empty() || !holdsUserImages(report)) {
        return {};
    }
    Scenario open = report.proposal;
    *open.dataset.import = {};
    return *datasets::proposeWithBackbone(std::move(open), report).dataset.import;
}

Scenario requestModel(Scenario asked, const datasets::ImportReport& report, const std::string& backbone)
{
    ImportSpec& import = *asked.dataset.import;
    // The scenario does not record which values the user has chosen. One that equals the suggestion for the old
    // backbone counts as not chosen, and follows the new backbone.
    const ImportSpec before = suggestedImageSize(report, asked.model.backbone);
    const ImportSpec after = suggestedImageSize(report, backbone);
    if (import.fit == before.fit) {
        import.fit = after.fit;
    }
    const bool hasSuggestedSize = import.height == before.height && import.width == before.width;
    if (import.height == 0 || hasSuggestedSize) {
        import.height = after.height;
        import.width = after.width;
    }
    asked.model.backbone = backbone;
    return asked;
}

Scenario withLikelyImageSize(Scenario asked, const std::string& backbone, const datasets::LoadProgress& progress)
{
    // A source that cannot be read is left to the inspection, which says why.
    const Result<datasets::Source> source = datasets::openSource(asked.dataset.path, progress);
    if (!source || !source->holdsImages) {
        return asked;
    }
    const Result<datasets::ImageScan> scan = datasets::scanImages(*source, asked.dataset);
    const auto sizes = scan ? datasets::readSomeImageSizes(*scan->files, asked.dataset.import->crop) : scan.error();
    if (!sizes || sizes->empty()) {
        return asked;
    }
    datasets::ImportReport likely;
    likely.samples.resize(scan->files->files().size());
    for (const auto [height, width] : *sizes) {
        likely.sizes.push_back({.height = height, .width = width, .count = 1});
    }
    asked.dataset = requestModel(asked, likely, backbone).dataset;
    return asked;
}

ModelDecision decideModel(const datasets::ImportReport& report, const std::string& backbone)
{
    if (!holdsUserImages(report)) {
        return {};
    }
    if (isBackboneInstalled(backbone)) {
        return {.backbone = backbone};
    }
    return {.reason = {GOSSIP_TEXT("The pretrained model usually misses far fewer defects, and shows where it looked."),
                       {}},
            .offersBackbone = true};
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/trained_model.h"

#include "engine/core/text/string_utils.h"
#include "engine/learning/nn/shapes.h"

#include <algorithm>
#include <cassert>
#include <iterator>

namespace gossip {

namespace {

/// Returns true if the whitening matrices, one per tapped block, fit the features and the head of \p network.
bool fitsNetwork(const data::PatchGaussian& gaussian, std::size_t blocks, const TrainedNetwork& network)
{
    if (network.layers.back().goodUnit == 0) {
        return false;
    }
    const auto features = std::size_t(network.input.channels);
    return features % blocks == 0 && gaussian.whitening.size() == features * features / blocks;
}

bool fitsNetwork(const PatchInput& input, const TrainedNetwork& network)
{
    if (!input.backbone->spec.isValid()) {
        return false;
    }
    const auto* gaussian = std::get_if<data::PatchGaussian>(&input.features);
    if (gaussian != nullptr && !fitsNetwork(*gaussian, input.backbone->taps().size(), network)) {
        return false;
    }
    if (!checkBackboneImages(input.shape)) {
        return false;
    }
    if (!input.backboneSource.empty()) {
        return true;  // The backbone's weights are not loaded, so its shape is unknown.
    }
    return input.backbone->isConsistent() && input.backbone->featureShape(input.shape) == network.input;
}

bool fitsNetwork(const TableInput& input, const TrainedNetwork& network)
{
    const std::size_t copies = input.nominal ? 2 : 1;
    const ImageShape& read = network.input;
    return read.height == 1 && read.width == 1 && read.size() == copies * std::size_t(input.columns);
}

bool fitsNetwork(const PixelInput& input, const TrainedNetwork& network)
{
    const ImageShape& crop = network.input;
    return input.shape.channels == crop.channels && input.shape.height >= crop.height &&
           input.shape.width >= crop.width;
}

data::PatchGaussian* gaussianOf(TrainedModel& model)
{
    PatchInput* patches = model.patches();
    return patches == nullptr ? nullptr : std::get_if<data::PatchGaussian>(&patches->features);
}

/// Returns the statistics that differ between the sites, or null if the model has none.
data::Standardization* siteScalingOf(TrainedModel& model)
{
    if (model.repeatsRows()) {
        return &*std::get<TableInput>(model.input).nominal;
    }
    data::PatchGaussian* gaussian = gaussianOf(model);
    return gaussian == nullptr ? nullptr : &gaussian->scaling;
}

void swapPrototypes(data::PatchGaussian& gaussian, Calibration& calibration, const std::string& site)
{
    const auto entry = std::ranges::find(calibration.sites, site, &SiteCalibration::name);
    if (entry != calibration.sites.end()) {
        std::swap(gaussian.prototypes, entry->prototypes);
    }
}

}  // namespace

bool TrainedNetwork::hasParameters(const std::vector<nn::ParameterShape>& expected) const
{
    return std::ranges::equal(dims, expected, {}, {}, &nn::ParameterShape::dims) &&
           parameters.size() == nn::totalCount(expected);
}

const data::PatchGaussian* TrainedModel::gaussian() const
{
    return patches() == nullptr ? nullptr : std::get_if<data::PatchGaussian>(&patches()->features);
}

ImageShape TrainedModel::sampleShape() const
{
    if (table() != nullptr) {
        return {table()->columns, 1, 1};
    }
    return patches() != nullptr ? patches()->shape : std::get<PixelInput>(input).shape;
}

ImagePreprocessing TrainedModel::imagePreprocessing() const
{
    const ImagePreprocessing* stored = preprocessing.images();
    return stored != nullptr ? *stored : defaultPreprocessing(sampleShape());
}

const data::Standardization& TrainedModel::sampleStatistics() const
{
    if (table() != nullptr) {
        return table()->nominal ? *table()->nominal : table()->overall;
    }
    return patches() != nullptr ? patches()->pixelStatistics : std::get<PixelInput>(input).scaling;
}

data::Standardization TrainedModel::networkScaling() const
{
    if (gaussian() != nullptr) {
        return gaussian()->scaling;
    }
    if (patches() != nullptr) {
        return std::get<data::Standardization>(patches()->features);
    }
    if (!repeatsRows()) {
        return sampleStatistics();
    }
    data::Standardization both = table()->overall;
    std::ranges::copy(table()->nominal->mean, std::back_inserter(both.mean));
    std::ranges::copy(table()->nominal->deviation, std::back_inserter(both.deviation));
    return both;
}

void TrainedModel::setNetworkScaling(const data::Standardization& scaling)
{
    assert(scaling.mean.size() == scaling.deviation.size());
    if (data::PatchGaussian* own = gaussianOf(*this)) {
        own->scaling = scaling;
    } else if (patches() != nullptr) {
        patches()->features = scaling;
    } else if (auto* rows = std::get_if<TableInput>(&input)) {
        rows->overall = scaling;
        if (rows->nominal) {
            rows->nominal = {{scaling.mean.begin() + rows->columns, scaling.mean.end()},
                             {scaling.deviation.begin() + rows->columns, scaling.deviation.end()}};
            rows->overall.mean.resize(std::size_t(rows->columns));
            rows->overall.deviation.resize(std::size_t(rows->columns));
        }
    } else {
        std::get<PixelInput>(input).scaling = scaling;
    }
}

void TrainedModel::addSite(SiteCalibration site, const data::PatchGaussian& ofSite)
{
    site.scaling = ofSite.scaling;
    site.heatScale = ofSite.heatScale;
    if (site.name != calibration->site) {
        site.prototypes = ofSite.prototypes;
    }
    calibration->sites.push_back(std::move(site));
}

InspectionRule TrainedModel::inspection() const
{
    if (!calibration) {
        return {goodClass};
    }
    return {goodClass, calibration->threshold};
}

std::span<const SiteCalibration> TrainedModel::sites() const
{
    if (!calibration) {
        return {};
    }
    return calibration->sites;
}

bool TrainedModel::hasProducts() const
{
    return std::ranges::any_of(sites(), [](const SiteCalibration& each) { return !each.scaling.byProduct.empty(); });
}

bool TrainedModel::hasConsistentInput() const
{
    const ImageShape full = sampleShape();
    if (full.height < 1 || full.width < 1 || std::size_t(full.height) > nn::kMaxActivations / std::size_t(full.width)) {
        return false;
    }
    const bool hasPatchHead = std::ranges::count(network.layers, LayerKind::patchHead, &LayerSpec::kind) > 0;
    if (hasPatchHead != (patches() != nullptr)) {
        return false;
    }
    return std::visit([this](const auto& kind) { return fitsNetwork(kind, network); }, input);
}

Result<void> selectSite(TrainedModel& model, const std::string& site)
{
    data::Standardization* scaling = siteScalingOf(model);
    const std::size_t size = scaling == nullptr ? 0 : scaling->mean.size();
    std::vector<std::string> names;
    for (const SiteCalibration& each : model.sites()) {
        const bool scalingFits = each.scaling.mean.size() == size && each.scaling.deviation.size() == size;
        if (each.name != site || !scalingFits) {
            names.push_back(each.name);
            continue;
        }
        if (scaling != nullptr) {
            scaling->mean = each.scaling.mean;
            scaling->deviation = each.scaling.deviation;
        }
        if (data::PatchGaussian* gaussian = gaussianOf(model)) {
            gaussian->heatScale = each.heatScale;
            // The prototypes return to the entry of the earlier site, and those of the new one take their place.
            for (const std::string& name : {model.calibration->site, site}) {
                swapPrototypes(*gaussian, *model.calibration, name);
            }
        }
        model.calibration->threshold = each.threshold;
        model.calibration->site = site;
        return {};
    }
    if (names.size() == 1 && !names.front().empty() && model.gaussian() != nullptr) {
        return error(GOSSIP_TEXT("This model knows only the good parts of %1. Export it for the other site instead."),
                     {names.front()});
    }
    if (names.size() < 2) {
        return error(GOSSIP_TEXT("--site has no effect, because this model has no settings for other sites."));
    }
    return error(GOSSIP_TEXT("Each site has its own settings for this model. Choose one of %1 with --site."),
                 {formatNameList(names)});
}

}  // namespace gossip

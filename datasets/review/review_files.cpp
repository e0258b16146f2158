// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/review/review_files.h"

#include "datasets/images/image_sample.h"
#include "datasets/inference/predictor.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/backbone/feature_cache.h"

#include <algorithm>
#include <filesystem>
#include <memory>

namespace gossip {

namespace {

/// Decodes an image in its own shape, with at most \p side pixels a side, if its hash still is \p content.
/// \param preprocessing  Gives the value range of images of more than 8 bits.
ReviewImages::Original decodeOriginal(std::span<const std::uint8_t> file, std::uint64_t content,
                                      ImagePreprocessing preprocessing, int side)
{
    const auto header = datasets::ImageDecoder::open(file);
    // This size stays only if the header is unreadable. Decoding then fails too, and the file counts as changed.
    datasets::ImageSize size{1, 1};
    if (header) {
        size = (*header)->size();
    }
    if (std::max(size.height, size.width) > side) {
        size = placementFor(size, {side, side}, ImportFit::pad).size;
    }
    const Result<datasets::ProcessedImage> image = processImage(file, size, ImportFit::stretch);
    if (!image || image->metadata.contentHash != content) {
        return {ReviewImages::Original::State::changed};
    }
    preprocessing.shape = {image->scaled.channels, size.height, size.width};
    std::vector<std::uint8_t> pixels(preprocessing.shape.size());
    writeSample(image->scaled, preprocessing, pixels);
    return {ReviewImages::Original::State::present, preprocessing.shape, std::move(pixels)};
}

/// Returns a sample with only the members that \p prediction gives.
PredictedSample sampleWithAnswer(const datasets::SamplePrediction& prediction, const ModelFile& model)
{
    const auto label = std::size_t(prediction.answer.label);
    PredictedSample sample{.name = {},
                           .label = prediction.trueClass,
                           .answer = model.classNames()[label],
                           .heat = prediction.answer.heat,
                           .values = prediction.values,
                           .warning = prediction.warning};
    if (prediction.verdict == datasets::Verdict::none) {
        sample.score = double(prediction.answer.probabilities[label]);
    } else {
        sample.score = prediction.defectScore;
        sample.threshold = prediction.threshold.value_or(0.0);
    }
    return sample;
}

/// Returns the path of a file within the folder or archive \p source, or nothing if the file itself is the source.
std::string nameWithinSource(const std::string& path, const std::string& source)
{
    const std::string name = std::filesystem::path(path).lexically_relative(source).generic_string();
    return name == "." ? "" : name;
}

/// Returns the entries of a folder, and none for a file.
std::vector<std::filesystem::path> entriesOfFolder(const std::filesystem::path& path)
{
    namespace fs = std::filesystem;
    std::vector<fs::path> entries;
    std::error_code failure;
    for (fs::directory_iterator next(path, failure); next != fs::directory_iterator(); next.increment(failure)) {
        entries.push_back(next->path());
    }
    return entries;
}

/// Returns the models that \p batch needs. A row may name another site than its batch, and so another local model.
std::vector<StudyModel> modelsForBatch(const Study& study, const std::string& folder, const NewFiles& batch)
{
    if (!study.data.isTable || batch.model.arm != StudyArm::local) {
        return {batch.model};
    }
    std::vector<StudyModel> models;
    for (const StudyModel& each : studyModels(study, folder)) {
        if (each.arm == StudyArm::local) {
            models.push_back({.arm = each.arm, .site = each.site, .point = batch.model.point});
        }
    }
    return models;
}

/// Appends to \p result the answers for those samples of \p batch to which \p model applies.
/// \param models  The result of modelsForBatch(), of which \p model is one.
Result<void> predictBatch(const Study& study, const std::string& folder, const NewFiles& batch, const StudyModel& model,
                          const std::vector<StudyModel>& models, const datasets::LoadProgress& progress,
                          PredictedFiles& result)
{
    GOSSIP_TRY_ASSIGN(TrainedModel loaded, loadStudyModel(study, folder, model));
    GOSSIP_TRY_ASSIGN(const ModelFilePtr compiled, ModelFile::compile(std::move(loaded)));
    // The images may join a repeated study, which then finds their features in the cache.
    std::unique_ptr<FeatureCache> features;
    if (const PatchInput* patches = compiled->description().patches()) {
        features = std::make_unique<FeatureCache>(patches->backbone, compiled->shape());
    }
    datasets::Predictor predictor(compiled, compiled->inspection(), features.get());
    std::vector<std::string> sources;  // For each file, the one of the batch's paths that holds it.
    // Only finished files count as progress, so this only asks whether to go on.
    const datasets::LoadProgress shouldContinue = [&progress](double) { return progress(0.0); };
    for (const std::string& path : batch.paths) {
        predictor.add(path, shouldContinue);
        sources.resize(predictor.fileCount(), path);
    }
    const std::vector<datasets::View> views = predictor.views();
    result.predictions.preprocessing = compiled->description().preprocessing;
    const auto collect = [&](const datasets::SamplePrediction& each) {
        const auto isNamed = [&](const StudyModel& other) { return study.data.sites[other.site].name == each.site; };
        const auto named = std::ranges::find_if(models, isNamed);
        const std::size_t site = named == models.end() ? batch.model.site : named->site;
        if (site != model.site) {
            return;
        }
        const std::string& path = predictor.fileName(each.file);
        std::ranges::copy(each.fileNotes, std::back_inserter(result.problems));
        if (!each.rejection.text.empty()) {
            result.problems.push_back(each.row > 0 ? LocalizedText{GOSSIP_TEXT("%1, row %2: %3"),
                                                                   {path, std::to_string(each.row), each.rejection}}
                                                   : LocalizedText{GOSSIP_TEXT("%1: %2"), {path, each.rejection}});
            return;
        }
        PredictedSample sample = sampleWithAnswer(each, *compiled);
        const bool isTableRow = each.row > 0;
        sample.site = each.site.empty() ? study.data.sites[site].name : each.site;
        if (!isTableRow || std::ranges::count(study.data.sites, each.site, &SiteCounts::name) == 0) {
            result.usesSiteOfBatch = true;
        }
        if (isTableRow) {
            sample.name = "row " + std::to_string(each.row);
            sample.source = path;
            // The review tells samples apart by `content`. A new row cannot join a study, so its file and number
            // suffice in place of a hash of its values.
            sample.content = std::hash<std::string>()(path) + each.row;
        } else {
            sample.name = nameWithinSource(path, sources[each.file]);
            sample.source = sources[each.file];
            sample.content = each.contentHash;
        }
        const std::string& part = views[each.file].part;
        sample.part = part.empty() ? sample.content : std::hash<std::string>()(part);
        result.predictions.samples.push_back(std::move(sample));
    };
    predictor.runPerFile(
        [&](const std::vector<datasets::SamplePrediction>& newest, std::size_t done) {
            std::ranges::for_each(newest, collect);
            return progress(double(done) / double(predictor.fileCount()));
        },
        shouldContinue);
    if (features) {
        // The new images must not push those of a large study out of the cache.
        if (const Result<PredictedSamples> studied = study::readPredictedSamples(folder + study::kPredictionsFile)) {
            features->trim(studied->samples.size() + result.predictions.samples.size());
        }
    }
    return {};
}

}  // namespace

std::map<std::string, std::vector<std::string>> sortBySite(const std::vector<std::string>& paths,
                                                           const std::vector<std::string>& sites)
{
    namespace fs = std::filesystem;
    const auto isSite = [&sites](const fs::path& path) {
        return std::ranges::find(sites, path.filename().string()) != sites.end();
    };
    std::map<std::string, std::vector<std::string>> sorted;
    for (const fs::path path : paths) {
        std::vector<fs::path> entries = entriesOfFolder(path);
        const bool holdsOnlySites = !entries.empty() && std::ranges::all_of(entries, isSite);
        if (!holdsOnlySites) {
            entries = {path};
        }
        for (const fs::path& entry : entries) {
            const std::array levels{entry, entry.parent_path(), entry.parent_path().parent_path()};
            const auto site = std::ranges::find_if(levels, isSite);
            const std::string siteName = site == levels.end() ? "" : site->filename().string();
            sorted[siteName].push_back(entry.generic_string());
        }
    }
    return sorted;
}

Result<PredictedFiles> predictFiles(const Study& study, const std::string& folder, const std::vector<NewFiles>& batches,
                                    const datasets::LoadProgress& progress)
{
    PredictedFiles result;
    for (std::size_t i = 0; i < batches.size(); ++i) {
        const std::vector<StudyModel> models = modelsForBatch(study, folder, batches[i]);
        for (std::size_t pass = 0; pass < models.size(); ++pass) {
            const auto ofPass = [&](double share) {
                const double ofBatch = (double(pass) + share) / double(models.size());
                return progress((double(i) + ofBatch) / double(batches.size()));
            };
            // Once the caller has canceled, the remaining work is skipped.
            if (ofPass(0.0)) {
                GOSSIP_TRY(predictBatch(study, folder, batches[i], models[pass], models, ofPass, result));
            }
        }
    }
    // An empty result is no error if the caller has canceled, which progress() tells by returning false.
    if (result.predictions.samples.empty() && result.problems.empty() && progress(1.0)) {
        return error(GOSSIP_TEXT("No files were found that this model can classify."));
    }
    return result;
}

ReviewImages::ReviewImages(const Review& review) : m_preprocessing(review.predictions().preprocessing)
{
    std::vector<datasets::FileLocation> locations;
    for (std::size_t i = 0; i < review.predictions().samples.size(); ++i) {
        locations.push_back(review.locationOf(i));
        m_contents.push_back(review.sample(i).content);
    }
    m_files = std::async(std::launch::deferred, [locations] { return datasets::locateFiles(locations); });
}

void ReviewImages::read(std::vector<std::size_t> indices, int side,
                        const std::function<bool(std::size_t, Original)>& receive) const
{
    const ImagePreprocessing* stored = m_preprocessing.images();
    const ImagePreprocessing preprocessing = stored != nullptr ? *stored : ImagePreprocessing();
    const auto decode = [&](std::size_t i, const Result<std::vector<std::uint8_t>>& file) {
        if (!file) {
            return receive(i, {.state = Original::State::missing});
        }
        return receive(i, decodeOriginal(*file, m_contents[i], preprocessing, side));
    };
    std::ranges::sort(indices);
    static_cast<void>(m_files.get()->visit(indices, decode));
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/review/review_files.h"

#include "datasets/images/image_sample.h"
#include "datasets/inference/predictor.h"

#include <algorithm>
#include <filesystem>

namespace gossip {

namespace {

/// \param preprocessing  Gives the value range of images of more than 8 bits.
ReviewImages::Original decodeOriginal(std::span<const std::uint8_t> file, std::uint64_t content,
                                      datasets::ImagePreprocessing preprocessing, int side)
{
    const auto header = datasets::ImageDecoder::open(file);
    datasets::ImageSize size = header ? (*header)->size() : datasets::ImageSize{1, 1};
    size = std::max(size.height, size.width) > side ? placementFor(size, {side, side}, ImportFit::pad).size : size;
    const Result<datasets::ProcessedImage> image = processImage(file, size, ImportFit::stretch);
    if (!image || image->metadata.contentHash != content) {
        return {ReviewImages::Original::State::changed};
    }
    preprocessing.shape = {image->scaled.channels, size.height, size.width};
    std::vector<std::uint8_t> pixels(preprocessing.shape.size());
    writeSample(image->scaled, preprocessing, pixels);
    return {ReviewImages::Original::State::present, preprocessing.shape, std::move(pixels)};
}

/// Appends the answers to \p result.
Result<void> judgeBatch(const Study& study, const std::string& folder, const NewFiles& batch,
                        const datasets::LoadProgress& progress, JudgedFiles& result)
{
    Result<TrainedModel> loaded = loadStudyModel(study, folder, batch.model);
    GOSSIP_TRY_ASSIGN(const ModelFilePtr compiled, loaded ? ModelFile::compile(std::move(*loaded)) : loaded.error());
    datasets::Predictor predictor(compiled, compiled->inspection());
    std::vector<std::string> sources;
    for (const std::string& path : batch.paths) {
        predictor.add(path, [&progress](double) { return progress(0.0); });
        sources.resize(predictor.fileCount(), path);
    }
    const std::vector<datasets::View> views = predictor.views();
    result.judged.preprocessing = compiled->preprocessing();
    const auto collect = [&](const datasets::SamplePrediction& each) {
        const std::string& path = predictor.fileName(each.file);
        std::ranges::copy(each.fileNotes, std::back_inserter(result.problems));
        if (!each.rejection.text.empty()) {
            return result.problems.push_back({GOSSIP_TEXT("%1: %2"), {path, each.rejection}});
        }
        const auto label = std::size_t(each.answer.label);
        const bool isScored = each.verdict != datasets::Verdict::none;
        const std::string name = std::filesystem::path(path).lexically_relative(sources[each.file]).generic_string();
        const std::uint64_t content = each.row > 0 ? std::hash<std::string>()(path) + each.row : each.contentHash;
        const std::string& part = views[each.file].part;
        result.judged.samples.push_back(
            {.name = each.row > 0  ? "row " + std::to_string(each.row)
                     : name == "." ? ""
                                   : name,
             .source = each.row > 0 ? path : sources[each.file],
             .content = content,
             .site = each.row > 0 ? "" : study.data.sites[batch.model.site].name,  // A row may name another site.
             .part = part.empty() ? content : std::hash<std::string>()(part),
             .answer = compiled->classNames()[label],
             .score = isScored ? each.defectScore : double(each.answer.probabilities[label]),
             .threshold = isScored ? each.threshold.value_or(0.0) : 0.0,
             .heat = each.answer.heat,
             .warning = each.warning});
    };
    predictor.runPerFile([&](const std::vector<datasets::SamplePrediction>& newest, std::size_t done) {
        std::ranges::for_each(newest, collect);
        return progress(double(done) / double(predictor.fileCount()));
    });
    return {};
}

}  // namespace

std::map<std::string, std::vector<std::string>> sortBySite(const std::vector<std::string>& paths,
                                                           const std::vector<std::string>& sites)
{
    namespace fs = std::filesystem;
    const auto isSite = [&sites](const fs::path& path) {
        return std::ranges::count(sites, path.filename().string()) > 0;
    };
    std::map<std::string, std::vector<std::string>> sorted;
    for (const fs::path path : paths) {
        std::vector<fs::path> entries;
        std::error_code failure;
        for (fs::directory_iterator next(path, failure); next != fs::directory_iterator(); next.increment(failure)) {
            entries.push_back(next->path());
        }
        if (entries.empty() || !std::ranges::all_of(entries, isSite)) {
            entries = {path};
        }
        for (const fs::path& entry : entries) {
            const std::array levels{entry, entry.parent_path(), entry.parent_path().parent_path()};
            const auto site = std::ranges::find_if(levels, isSite);
            sorted[site == levels.end() ? "" : site->filename().string()].push_back(entry.generic_string());
        }
    }
    return sorted;
}

Result<JudgedFiles> judgeFiles(const Study& study, const std::string& folder, const std::vector<NewFiles>& batches,
                               const datasets::LoadProgress& progress)
{
    JudgedFiles result;
    for (std::size_t i = 0; i < batches.size(); ++i) {
        const auto ofBatch = [&](double share) { return progress((double(i) + share) / double(batches.size())); };
        GOSSIP_TRY(ofBatch(0.0) ? judgeBatch(study, folder, batches[i], ofBatch, result) : Result<void>());
    }
    if (result.judged.samples.empty() && result.problems.empty() && progress(1.0)) {
        return error(GOSSIP_TEXT("No files were found that this model can classify."));
    }
    return result;
}

ReviewImages::ReviewImages(const Review& review) : m_preprocessing(review.judged().preprocessing)
{
    std::vector<datasets::FileLocation> locations;
    for (const JudgedSample& each : review.judged().samples) {
        locations.push_back(review.locationOf(locations.size()));
        m_contents.push_back(each.content);
    }
    m_files = std::async(std::launch::deferred, [locations] { return datasets::locateFiles(locations); });
}

void ReviewImages::read(std::vector<std::size_t> indices, int side,
                        const std::function<bool(std::size_t, Original)>& receive) const
{
    const Result<datasets::ImagePreprocessing> preprocessing = datasets::parseImagePreprocessing(m_preprocessing);
    std::ranges::sort(indices);
    static_cast<void>(m_files.get()->visit(indices, [&](std::size_t i, const Result<std::vector<std::uint8_t>>& file) {
        return receive(i, file ? decodeOriginal(*file, m_contents[i],
                                                preprocessing ? *preprocessing : datasets::ImagePreprocessing(), side)
                               : Original());
    }));
}

}  // namespace gossip

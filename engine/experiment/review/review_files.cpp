// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/review/review_files.h"

#include "datasets/images/image_sample.h"
#include "datasets/inference/predictor.h"

#include <algorithm>
#include <filesystem>

namespace gossip {

namespace {

/// \param preprocessing  Gives the value range of images of more than 8 bits.
ReviewImages::Picture decodePicture(std::span<const std::uint8_t> file, std::uint64_t content,
                                    datasets::ImagePreprocessing preprocessing, int side)
{
    const auto header = datasets::ImageDecoder::open(file);
    datasets::ImageSize size = header ? (*header)->size() : datasets::ImageSize{1, 1};
    size = std::max(size.height, size.width) > side ? placementFor(size, {side, side}, ImportFit::pad).size : size;
    const Result<datasets::ProcessedImage> image = processImage(file, size, ImportFit::stretch);
    if (!image || image->metadata.contentHash != content) {
        return {ReviewImages::Picture::State::changed};
    }
    preprocessing.shape = {image->scaled.channels, size.height, size.width};
    std::vector<std::uint8_t> pixels(preprocessing.shape.size());
    writeSample(image->scaled, preprocessing, pixels);
    return {ReviewImages::Picture::State::present, preprocessing.shape, std::move(pixels)};
}

}  // namespace

Result<JudgedFiles> judgeFiles(const Study& study, const std::string& folder, const StudyModel& model,
                               const std::vector<std::string>& paths, const datasets::LoadProgress& progress)
{
    Result<io::TrainedModel> loaded = loadStudyModel(study, folder, model);
    const Result<ModelFilePtr> compiled = loaded ? ModelFile::compile(std::move(*loaded)) : loaded.error();
    GOSSIP_TRY(compiled);
    datasets::Predictor predictor(*compiled, (*compiled)->inspection());
    std::vector<std::string> sources;
    for (const std::string& path : paths) {
        predictor.add(path, [&progress](double) { return progress(0.0); });
        sources.resize(predictor.fileCount(), path);
    }
    JudgedFiles result{{(*compiled)->preprocessing(), {}}, {}};
    const auto collect = [&](const datasets::SamplePrediction& each) {
        const std::string& path = predictor.fileName(each.file);
        std::ranges::copy(each.fileNotes, std::back_inserter(result.problems));
        if (!each.rejection.text.empty()) {
            return result.problems.push_back({GOSSIP_TEXT("%1: %2"), {path, each.rejection}});
        }
        const auto label = std::size_t(each.answer.label);
        const bool isScored = each.verdict != datasets::Verdict::none;
        const std::string name = std::filesystem::path(path).lexically_relative(sources[each.file]).generic_string();
        result.judged.samples.push_back(
            {.name = each.row > 0  ? "row " + std::to_string(each.row)
                     : name == "." ? ""
                                   : name,
             .source = each.row > 0 ? path : sources[each.file],
             .content = each.row > 0 ? std::hash<std::string>()(path) + each.row : each.contentHash,
             .site = each.row > 0 ? "" : study.data.sites[model.site].name,  // A row may name another site.
             .answer = (*compiled)->classNames()[label],
             .score = isScored ? each.defectScore : double(each.answer.probabilities[label]),
             .threshold = isScored ? each.threshold.value_or(0.0) : 0.0,
             .heat = each.answer.heat,
             .warning = each.warning});
    };
    predictor.runPerFile([&](const std::vector<datasets::SamplePrediction>& newest, std::size_t done) {
        std::ranges::for_each(newest, collect);
        return progress(double(done) / double(predictor.fileCount()));
    });
    if (predictor.fileCount() == 0) {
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
                        const std::function<bool(std::size_t, Picture)>& receive) const
{
    const Result<datasets::ImagePreprocessing> preprocessing = datasets::parseImagePreprocessing(m_preprocessing);
    std::ranges::sort(indices);
    static_cast<void>(m_files.get()->visit(indices, [&](std::size_t i, const Result<std::vector<std::uint8_t>>& file) {
        return receive(i, file ? decodePicture(*file, m_contents[i],
                                               preprocessing ? *preprocessing : datasets::ImagePreprocessing(), side)
                               : Picture());
    }));
}

}  // namespace gossip

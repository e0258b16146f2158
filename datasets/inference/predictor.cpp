// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/inference/predictor.h"

#include "datasets/images/decode_pool.h"
#include "datasets/images/preprocessing.h"
#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"
#include "datasets/io/file_tree.h"
#include "engine/core/mutex.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/backbone/heat_map.h"
#include "engine/learning/data/batches.h"

#include <png.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <filesystem>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <span>
#include <system_error>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

using Bytes = std::vector<std::uint8_t>;

namespace {

/// Reads a file that was added individually.
Result<Bytes> readSingleFile(const std::string& path)
{
    std::error_code unknown;
    if (fs::is_other(path, unknown)) {  // Opening a pipe could block forever.
        return error(GOSSIP_TEXT("it is not a file"));
    }
    return readSourceFile(path);
}

/// Returns true if a path should be opened as a folder or an archive.
bool isContainer(const std::string& path)
{
    std::error_code unreadable;
    if (fs::is_directory(path, unreadable)) {
        return true;
    }
    if (looksLikeImage(path) || !fs::is_regular_file(path, unreadable)) {
        return false;
    }
    const Result<FileKind> kind = kindOfFile(path);
    return !kind || *kind != FileKind::table;  // openFileTree() names the reason for a format that is not read.
}

/// Returns true if the samples have the model's input size. A model file's preprocessing may contradict its shape.
bool matchesModelInput(const LabeledSamples& samples, const ModelFile& model)
{
    const std::size_t size = model.isTabular() ? samples.values.size() : samples.pixels.size();
    return size == samples.count() * model.shape().size();
}

/// Returns a warning for an image that is far darker or brighter than the training images, as when the lamp is off.
LocalizedText checkBrightness(const Bytes& pixels, const ModelFile& model)
{
    const auto average = [](const auto& values) {
        return std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
    };
    // An all-black or all-white image gets a tighter limit. It is not always reported, because black images are normal
    // in dark-field inspection.
    const bool isAllBlack = std::ranges::max(pixels) < 16;
    const bool isAllWhite = std::ranges::min(pixels) >= 240;
    const double maxDeviations = isAllBlack || isAllWhite ? 1.0 : 6.0;
    if (std::abs(average(pixels) - average(model.mean())) > maxDeviations * average(model.deviation())) {
        return {GOSSIP_TEXT("The image is far darker or brighter than the training images; check the lighting"), {}};
    }
    return {};
}

/// Returns a warning for an empty frame. It shows no defect, but it shows no part either.
LocalizedText checkNotBlank(const Bytes& pixels, const ModelFile& model)
{
    // Nearly all training images exceed `leastContrast`, and halving it leaves a margin for those that do not.
    // An image of the wrong size cannot be measured. Predictor::preprocess() rejects it afterward.
    if (pixels.size() != model.shape().size() ||
        data::contrastOf(pixels, model.shape()) > double(model.description().sampleStatistics().leastContrast) / 2.0) {
        return {};
    }
    return {GOSSIP_TEXT("The image is blank: it has far less contrast than the training images; check the camera"), {}};
}

Result<PreparedRows> prepareImage(const Bytes& content, const ModelFile& model)
{
    const ImagePreprocessing preprocessing = model.description().imagePreprocessing();
    LocalizedText warning;
    std::uint64_t hash = 0;
    GOSSIP_TRY_ASSIGN(Bytes pixels,
                      applyPreprocessing(preprocessing, content, &warning, {model.mean(), model.deviation()}, &hash));
    if (warning.text.empty()) {
        warning = checkBrightness(pixels, model);
    }
    if (warning.text.empty()) {
        warning = checkNotBlank(pixels, model);
    }
    return PreparedRows{.samples = {.pixels = std::move(pixels), .labels = {0}, .origins = {{.content = hash}}},
                        .rowNumbers = {0},
                        .rejections = {LocalizedText()},
                        .warnings = {warning}};
}

Result<PreparedRows> prepareImageOrTable(const Bytes& content, const std::string& name, const ModelFile& model,
                                         const LoadProgress& progress)
{
    if (!model.isTabular()) {
        return prepareImage(content, model);
    }
    const TrainedModel& description = model.description();
    const TablePreprocessing* columns = description.preprocessing.table();
    if (columns == nullptr) {
        return error(GOSSIP_TEXT(
            "The model has no valid column information; it was not trained on a table, or has been modified"));
    }
    InputStatistics training{.mean = model.mean(), .deviation = model.deviation(), .sites = description.sites()};
    if (description.calibration) {
        training.site = description.calibration->site;
    }
    return applyTablePreprocessing(*columns, content, name, training, progress);
}

/// Buffers predictions from several threads and releases them in file order.
class PredictionReorderBuffer {
public:
    void add(std::size_t file, std::vector<SamplePrediction> predictions)
    {
        const Lock lock(m_mutex);
        m_pending.emplace(file, std::move(predictions));
    }
    /// Removes and returns the predictions of the next consecutive files that are finished.
    std::vector<SamplePrediction> takeReady()
    {
        const Lock lock(m_mutex);
        std::vector<SamplePrediction> next;
        while (!m_pending.empty() && m_pending.begin()->first == m_taken) {
            std::vector<SamplePrediction>& first = m_pending.begin()->second;
            std::move(first.begin(), first.end(), std::back_inserter(next));
            m_pending.erase(m_pending.begin());
            ++m_taken;
        }
        return next;
    }
    /// Returns the number of files taken so far. Only the thread that takes them may call this.
    [[nodiscard]] std::size_t takenCount() const { return m_taken; }

private:
    Mutex m_mutex;
    std::map<std::size_t, std::vector<SamplePrediction>> m_pending GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_taken = 0;
};

/// Holds back the predictions for the views of each part, and releases the worst of them.
class PartCollector {
public:
    explicit PartCollector(const Predictor& predictor) : m_predictor(predictor), m_views(predictor.views())
    {
        for (const View& view : m_views) {
            ++m_parts[view.part].remaining;
        }
    }

    /// Appends \p image to \p ready at once if it was rejected. After the last view of a part, appends its worst view.
    void add(const SamplePrediction& image, std::vector<SamplePrediction>& ready)
    {
        const View& view = m_views[image.file];
        Part& part = m_parts[view.part];
        if (image.rejection.text.empty()) {
            part.predicted.push_back(image);
        } else {
            ready.push_back(image);
        }
        --part.remaining;
        // An image that belongs to no part has no other views to wait for.
        const bool isComplete = part.remaining == 0 || view.part.empty();
        if (isComplete && !part.predicted.empty()) {
            const auto nameOf = [this](std::size_t file) { return m_predictor.fileName(file); };
            ready.push_back(worstOfViews(m_predictor.model(), part.predicted, m_views, nameOf));
            part.predicted = std::vector<SamplePrediction>();  // Unlike clear(), this frees the memory.
        }
    }

private:
    struct Part {
        std::size_t remaining = 0;  ///< The number of views that have not been added yet.
        std::vector<SamplePrediction> predicted;
    };

    const Predictor& m_predictor;
    std::vector<View> m_views;  ///< One entry per file.
    std::map<std::string, Part> m_parts;
};

/// Returns the shortest text that parses back to the same value.
std::string formatShortestFloat(float value)
{
    std::array<char, 32> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr};
}

int indexOfLargestProbability(const std::vector<float>& probabilities)
{
    return int(std::ranges::max_element(probabilities) - probabilities.begin());
}

int mostProbableDefectClass(std::vector<float> probabilities, int goodClass)
{
    probabilities[std::size_t(goodClass)] = -1.0F;
    return indexOfLargestProbability(probabilities);
}

/// Returns one line with the columns of predictionCsvHeader(), without a line end.
std::string predictionCsvLine(const Predictor& predictor, const SamplePrediction& prediction)
{
    const std::vector<std::string>& names = predictor.model().classNames();
    std::string line = csvField(predictor.fileName(prediction.file)) + ',';
    if (prediction.row != 0) {
        line += std::to_string(prediction.row);
    }
    line += ',';
    if (!prediction.rejection.text.empty()) {
        // The class, its probability and the verdict stay empty, and so do all columns after the error.
        const std::size_t columnsAfterError = names.size() + 3;
        return line + ",,," + csvField(prediction.rejection.str()) + std::string(columnsAfterError, ',');
    }
    const auto label = std::size_t(prediction.answer.label);
    line += csvField(names[label]) + ',' + formatShortestFloat(prediction.answer.probabilities[label]) + ',';
    line += verdictText(prediction) + ',';  // The error column stays empty.
    for (const float probability : prediction.answer.probabilities) {
        line += ',' + formatShortestFloat(probability);
    }
    line += ',' + csvField(prediction.warning.str()) + ',';
    if (prediction.verdict == Verdict::none) {
        return line + ',';
    }
    line += formatShortest(prediction.defectScore) + ',';
    if (prediction.threshold) {
        line += formatShortest(*prediction.threshold);
    }
    return line;
}

}  // namespace

void decideVerdict(SamplePrediction& prediction, int goodClass, std::optional<double> threshold)
{
    const std::vector<float>& probabilities = prediction.answer.probabilities;
    prediction.defectScore = defectScore(prediction.answer.logits, goodClass);
    prediction.threshold = threshold;
    bool isDefect = false;
    if (threshold) {
        isDefect = prediction.defectScore >= *threshold;
    } else {
        isDefect = indexOfLargestProbability(probabilities) != goodClass;
    }
    if (isDefect) {
        prediction.verdict = Verdict::defect;
        prediction.answer.label = mostProbableDefectClass(probabilities, goodClass);
    } else {
        prediction.verdict = Verdict::good;
        prediction.answer.label = goodClass;
    }
}

std::string verdictText(const SamplePrediction& prediction)
{
    if (prediction.verdict == Verdict::none) {
        return {};
    }
    std::string text = prediction.verdict == Verdict::good ? "OK" : "NG";
    if (!prediction.warning.text.empty()) {
        text += '?';
    }
    return text;
}

std::vector<View> viewsOf(const ModelFile& model, ImagePaths paths)
{
    const ViewRule& rule = model.description().views;
    // findViews() refuses an empty pattern, so a model without views also takes the early return below.
    const std::string pattern = rule.count > 1 ? rule.pattern : "";
    const auto found = findViews(paths, pattern, model.classNames());
    if (!found) {  // If a list gave the views in training, there is no pattern to find them with.
        return std::vector<View>(paths.size());
    }
    return *found;
}

SamplePrediction worstOfViews(const ModelFile& model, const std::vector<SamplePrediction>& predicted,
                              const std::vector<View>& views, const std::function<std::string(std::size_t)>& nameOf)
{
    SamplePrediction worst = std::ranges::max(predicted, {}, &SamplePrediction::defectScore);
    std::set<std::string_view> names;
    for (const SamplePrediction& each : predicted) {
        names.insert(views[each.file].name);
        if (worst.warning.text.empty() && !each.warning.text.empty()) {
            worst.warning = {GOSSIP_TEXT("%1: %2"), {nameOf(each.file), each.warning}};
        }
    }
    const int expected = model.description().views.count;
    if (worst.warning.text.empty() && std::ssize(names) < expected) {
        worst.warning = {GOSSIP_TEXT("A view is missing: the verdict rests on only %1 of the part's %2 views"),
                         {std::to_string(names.size()), std::to_string(expected)}};
    }
    return worst;
}

/// A folder, an archive or a single file.
struct Predictor::Source {
    std::string path;
    std::unique_ptr<FileTree> tree;          ///< Null for a single file or a source that could not be opened.
    std::optional<LocalizedText> openError;  ///< Why the source could not be opened.
    std::vector<std::size_t> wanted = {0};   ///< Ascending indices into `tree`.

    [[nodiscard]] Result<void> visit(std::span<const std::size_t> numbers, const ImageFiles::Visitor& visitor) const
    {
        if (tree) {
            return tree->visit(numbers, visitor);
        }
        if (openError) {
            visitor(0, Error{*openError});
        } else {
            visitor(0, readSingleFile(path));
        }
        return {};
    }
};

Predictor::Predictor(ModelFilePtr model, const InspectionRule& rule, const FeatureCache* features)
    : m_model(std::move(model)),
      m_rule(rule),
      m_features(features)
{
    const std::vector<std::string>& names = m_model->classNames();
    m_goodClass = findGoodClass(names, rule.goodClass);
    m_rule.goodClass = m_goodClass ? names[std::size_t(*m_goodClass)] : std::string();
}

Predictor::~Predictor() = default;

void Predictor::add(const std::string& path, const LoadProgress& progress)
{
    auto source = std::make_unique<Source>();
    source->path = path;
    if (isContainer(path)) {
        if (auto opened = openFileTree(path, progress)) {
            source->tree = std::move(*opened);
        } else {
            source->openError = opened.error().message;
        }
    }
    if (source->tree) {
        const std::vector<TreeFile>& files = source->tree->listing().files;
        source->wanted.clear();
        for (std::size_t number = 0; number < files.size(); ++number) {
            const std::string& name = files[number].name;
            const bool suitsModel = m_model->isTabular() ? looksLikeTable(name) : looksLikeImage(name);
            if (suitsModel) {
                source->wanted.push_back(number);
                m_files.push_back(
                    {.source = m_sources.size(), .number = number, .name = (fs::path(path) / name).string()});
            }
        }
    } else {
        m_files.push_back({.source = m_sources.size(), .number = 0, .name = path});
    }
    m_sources.push_back(std::move(source));
}

const std::string& Predictor::fileName(std::size_t file) const
{
    return m_files[file].name;
}

Result<PreparedRows> Predictor::preprocess(const Bytes& content, const std::string& name,
                                           const LoadProgress& progress) const
{
    Result<PreparedRows> rows = prepareImageOrTable(content, name, *m_model, progress);
    if (rows && !matchesModelInput(rows->samples, *m_model)) {
        return error(GOSSIP_TEXT("the model's stored preprocessing does not match its input"));
    }
    return rows;
}

SamplePrediction Predictor::predictSample(std::size_t file, const PreparedRows& prepared, std::size_t number) const
{
    SamplePrediction prediction{.file = file, .row = prepared.rowNumbers[number]};
    const bool isImage = prediction.row == 0;
    if (isImage) {
        prediction.contentHash = prepared.samples.origins.front().content;
    }
    if (!prepared.siteNames.empty()) {
        prediction.site = prepared.siteNames[number];
    }
    if (!prepared.classNames.empty()) {
        prediction.trueClass = prepared.classNames[number];
    }
    if (number == 0) {
        prediction.fileNotes = prepared.notes;
    }
    if (!prepared.rejections[number].text.empty()) {
        prediction.rejection = prepared.rejections[number];
        return prediction;
    }
    const SiteCalibration* site = prepared.sites.empty() ? nullptr : prepared.sites[number];
    Prediction answer = m_model->predict(prepared.samples, number, site ? &site->scaling : nullptr);
    if (!std::ranges::all_of(answer.probabilities, [](float each) { return std::isfinite(each); })) {
        prediction.rejection = {GOSSIP_TEXT("the model's output is not a number; its training may have diverged"), {}};
        return prediction;
    }
    prediction.answer = std::move(answer);
    if (!isImage) {
        const std::size_t inputs = m_model->shape().size();
        const auto values = std::span(prepared.samples.values).subspan(number * inputs, inputs);
        prediction.values.assign(values.begin(), values.end());
    }
    if (!prediction.answer.heat.empty()) {
        prediction.heatMap = withHeatMap(prepared.samples.pixels, m_model->shape(), prediction.answer.heat);
    }
    prediction.warning = prepared.warnings[number];
    if (m_goodClass) {
        // Each site has its own threshold, unless the user has replaced the model's.
        const bool usesSiteThreshold = site && m_rule.threshold == m_model->inspection().threshold;
        decideVerdict(prediction, *m_goodClass, usesSiteThreshold ? site->threshold : m_rule.threshold);
    }
    return prediction;
}

std::vector<SamplePrediction> Predictor::predict(std::size_t file, Result<PreparedRows> prepared,
                                                 const LoadProgress& progress) const
{
    constexpr std::size_t kRowsPerReport = 4096;
    if (!prepared) {
        return {{.file = file, .rejection = prepared.error().message}};
    }
    if (m_features != nullptr) {
        prepared->samples.patches = {m_features->featuresOf(prepared->samples.pixels)};
    }
    std::vector<SamplePrediction> predictions;
    predictions.reserve(prepared->samples.count());
    for (std::size_t number = 0; number < prepared->samples.count(); ++number) {
        if ((number + 1) % kRowsPerReport == 0 && !reportProgress(progress, 1.0)) {
            return {{.file = file, .rejection = loadCancelled().message}};
        }
        predictions.push_back(predictSample(file, *prepared, number));
    }
    return predictions;
}

void Predictor::runPerFile(const Visitor& visitor, const LoadProgress& withinTable) const
{
    PredictionReorderBuffer finished;
    const auto reject = [&](std::size_t file, const Error& why) {
        finished.add(file, {{.file = file, .rejection = why.message}});
    };
    const auto deliverReady = [&] {
        const std::vector<SamplePrediction> newest = finished.takeReady();
        return newest.empty() || visitor(newest, finished.takenCount());
    };
    DecodePool pool([&](std::size_t file, const Bytes& content) {
        finished.add(file, predict(file, preprocess(content, fileName(file), withinTable), withinTable));
    });
    std::size_t first = 0;  // Index of the current source's first file.
    for (const std::unique_ptr<Source>& source : m_sources) {
        const std::vector<std::size_t>& wanted = source->wanted;
        std::vector<bool> isRead(wanted.size());
        bool shouldContinue = true;
        const Result<void> visited = source->visit(wanted, [&](std::size_t number, Result<Bytes> content) {
            const auto place = std::size_t(std::lower_bound(wanted.begin(), wanted.end(), number) - wanted.begin());
            isRead[place] = true;
            if (content) {
                pool.add(first + place, std::move(*content));
            } else {
                reject(first + place, content.error());
            }
            shouldContinue = deliverReady();
            return shouldContinue;
        });
        if (!shouldContinue) {
            return;
        }
        if (!visited) {  // The source failed partway, so its remaining files share that error.
            for (std::size_t place = 0; place < wanted.size(); ++place) {
                if (!isRead[place]) {
                    reject(first + place, visited.error());
                }
            }
        }
        first += wanted.size();
    }
    pool.finish();
    deliverReady();
}

std::vector<View> Predictor::views() const
{
    std::vector<std::string_view> paths(m_files.size());
    std::ranges::transform(m_files, paths.begin(), [](const File& file) { return std::string_view(file.name); });
    return viewsOf(*m_model, paths);
}

void Predictor::run(const Visitor& visitor) const
{
    if (m_model->isTabular() || m_model->description().views.count < 2) {
        runPerFile(visitor);
        return;
    }
    PartCollector parts(*this);
    runPerFile([&](const std::vector<SamplePrediction>& newest, std::size_t done) {
        std::vector<SamplePrediction> ready;
        for (const SamplePrediction& image : newest) {
            parts.add(image, ready);
        }
        return visitor(ready, done);
    });
}

SamplePrediction Predictor::predictImage(const Bytes& content) const
{
    const Result<PreparedRows> prepared = preprocess(content, {});
    SamplePrediction prediction = std::move(predict(0, prepared).front());
    if (prediction.rejection.text.empty() && prediction.heatMap.empty()) {
        const Bytes& planes = prepared->samples.pixels;
        const int copies = m_model->shape().channels == 1 ? 3 : 1;
        for (int copy = 0; copy < copies; ++copy) {
            prediction.heatMap.insert(prediction.heatMap.end(), planes.begin(), planes.end());
        }
    }
    return prediction;
}

Result<LabeledSamples> Predictor::samplesOf(std::size_t file) const
{
    const File& wanted = m_files[file];
    const Source& source = *m_sources[wanted.source];
    Result<Bytes> content = error(GOSSIP_TEXT("it no longer exists"));
    const Result<void> visited = source.visit(std::array{wanted.number}, [&](std::size_t, Result<Bytes> bytes) {
        content = std::move(bytes);
        return false;
    });
    GOSSIP_TRY(visited);
    GOSSIP_TRY(content);
    GOSSIP_TRY_ASSIGN(PreparedRows prepared, preprocess(*content, wanted.name));
    return std::move(prepared.samples);
}

std::string predictionCsvHeader(const Predictor& predictor)
{
    std::vector<std::string> columns{"file", "row", "class", "probability", "verdict", "error"};
    for (const std::string& name : predictor.model().classNames()) {
        columns.push_back("p(" + name + ")");
    }
    columns.insert(columns.end(), {"warning", "score", "threshold"});
    return csvHeader(columns);
}

std::string predictionCsvLines(const Predictor& predictor, const std::vector<SamplePrediction>& predictions)
{
    std::string text;
    for (const SamplePrediction& prediction : predictions) {
        text += predictionCsvLine(predictor, prediction) + '\n';
    }
    return text;
}

Result<void> writeHeatMap(const SamplePrediction& prediction, const ImageShape& shape, const std::string& path)
{
    // The heat map has one plane per color, while PNG keeps the colors of each pixel together.
    constexpr std::size_t kChannels = 3;
    const std::size_t pixels = prediction.heatMap.size() / kChannels;
    Bytes interleaved(prediction.heatMap.size());
    for (std::size_t pixel = 0; pixel < pixels; ++pixel) {
        for (std::size_t channel = 0; channel < kChannels; ++channel) {
            interleaved[pixel * kChannels + channel] = prediction.heatMap[channel * pixels + pixel];
        }
    }
    png_image image{};
    image.version = PNG_IMAGE_VERSION;
    image.width = png_uint_32(shape.width);
    image.height = png_uint_32(shape.height);
    image.format = PNG_FORMAT_RGB;
    png_alloc_size_t size = PNG_IMAGE_PNG_SIZE_MAX(image);
    std::string bytes(size, '\0');
    if (png_image_write_to_memory(&image, bytes.data(), &size, 0, interleaved.data(), 0, nullptr) == 0) {
        return error(GOSSIP_TEXT("%1: %2"), {path, std::string(image.message)});
    }
    return platform::writeFileAtomically(path, bytes.substr(0, size));
}

}  // namespace gossip::datasets

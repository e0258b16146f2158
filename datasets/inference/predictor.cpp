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

/// Whether a path is a folder or an archive with files to try.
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
    const std::size_t values = samples.count() * model.shape().size();
    return (model.isTabular() ? samples.values.size() : samples.pixels.size()) == values;
}

/// Returns a warning for an image that is far darker or brighter than the training images, as when the lamp is off.
LocalizedText checkBrightness(const Bytes& pixels, const ModelFile& model)
{
    const auto average = [](const auto& values) {
        return std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
    };
    // In dark-field inspection, a black image is usual. Elsewhere, it takes little further evidence.
    const bool isBlank = std::ranges::max(pixels) < 16 || std::ranges::min(pixels) >= 240;
    if (std::abs(average(pixels) - average(model.mean())) > (isBlank ? 1.0 : 6.0) * average(model.deviation())) {
        return {GOSSIP_TEXT("The image is far darker or brighter than the training images; check the lighting"), {}};
    }
    return {};
}

/// Returns a warning for an empty frame. It shows no defect, but it shows no part either.
LocalizedText checkNotBlank(const Bytes& pixels, const ModelFile& model)
{
    if (pixels.size() != model.shape().size() ||
        data::contrastOf(pixels, model.shape()) > double(model.description().leastContrast) / 2.0) {
        return {};
    }
    return {GOSSIP_TEXT("The image is blank: it has far less contrast than the training images; check the camera"), {}};
}

Result<PreparedRows> prepareImage(const Bytes& content, const ModelFile& model)
{
    const std::string& known = model.preprocessing();
    LocalizedText warning;
    std::uint64_t hash = 0;
    GOSSIP_TRY_ASSIGN(Bytes pixels, applyPreprocessing(known.empty() ? defaultPreprocessing(model.shape()) : known,
                                                       content, &warning, {model.mean(), model.deviation()}, &hash));
    if (warning.text.empty()) {
        warning = checkBrightness(pixels, model);
    }
    if (warning.text.empty()) {
        warning = checkNotBlank(pixels, model);
    }
    return PreparedRows{
        {.pixels = std::move(pixels), .labels = {0}, .contents = {hash}}, {0}, {LocalizedText()}, {warning}};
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
    /// Number of files; for the consuming thread only.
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

    /// Appends to \p ready a file that has no prediction, and a part that is complete.
    void add(const SamplePrediction& image, std::vector<SamplePrediction>& ready)
    {
        const View& view = m_views[image.file];
        Part& part = m_parts[view.part];
        (image.rejection.text.empty() ? part.judged : ready).push_back(image);
        if (--part.remaining > 0 && !view.part.empty()) {
            return;
        }
        if (const std::vector<SamplePrediction> judged = std::exchange(part.judged, {}); !judged.empty()) {
            ready.push_back(worstOf(judged));
        }
    }

private:
    struct Part {
        std::size_t remaining = 0;
        std::vector<SamplePrediction> judged;
    };

    [[nodiscard]] SamplePrediction worstOf(const std::vector<SamplePrediction>& judged) const
    {
        SamplePrediction worst = std::ranges::max(judged, {}, &SamplePrediction::defectScore);
        std::set<std::string_view> names;
        for (const SamplePrediction& each : judged) {
            names.insert(m_views[each.file].name);
            if (worst.warning.text.empty() && !each.warning.text.empty()) {
                worst.warning = {GOSSIP_TEXT("%1: %2"), {m_predictor.fileName(each.file), each.warning}};
            }
        }
        const int expected = m_predictor.model().description().views.count;
        if (worst.warning.text.empty() && std::ssize(names) < expected) {
            worst.warning = {GOSSIP_TEXT("A view is missing: the verdict rests on only %1 of the part's %2 views"),
                             {std::to_string(names.size()), std::to_string(expected)}};
        }
        return worst;
    }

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

}  // namespace

void decideVerdict(SamplePrediction& prediction, int goodClass, std::optional<double> threshold)
{
    std::vector<float> candidates = prediction.answer.probabilities;
    prediction.defectScore = defectScore(prediction.answer.logits, goodClass);
    const bool isDefect = threshold ? prediction.defectScore >= *threshold
                                    : std::ranges::max_element(candidates) - candidates.begin() != goodClass;
    prediction.threshold = threshold;
    prediction.verdict = isDefect ? Verdict::defect : Verdict::good;
    candidates[std::size_t(goodClass)] = -1.0F;
    prediction.answer.label = isDefect ? int(std::ranges::max_element(candidates) - candidates.begin()) : goodClass;
}

std::string verdictText(const SamplePrediction& prediction)
{
    if (prediction.verdict == Verdict::none) {
        return {};
    }
    return std::string(prediction.verdict == Verdict::good ? "OK" : "NG") +
           (prediction.warning.text.empty() ? "" : "?");
}

/// A folder, an archive or a single file.
struct Predictor::Source {
    std::string path;
    std::unique_ptr<FileTree> tree;         ///< Null for a single file or a source that could not be opened.
    LocalizedText openError;                ///< Why the source could not be opened.
    std::vector<std::size_t> wanted = {0};  ///< Ascending indices into `tree`.

    [[nodiscard]] Result<void> visit(std::span<const std::size_t> numbers, const ImageFiles::Visitor& visitor) const
    {
        if (tree) {
            return tree->visit(numbers, visitor);
        }
        visitor(0, openError.text.empty() ? readSingleFile(path) : Result<Bytes>(Error{openError}));
        return {};
    }
};

Predictor::Predictor(ModelFilePtr model, const InspectionRule& rule) : m_model(std::move(model)), m_rule(rule)
{
    const std::vector<std::string>& names = m_model->classNames();
    m_goodClass = findGoodClass(names, rule.goodClass).value_or(-1);
    m_rule.goodClass = m_goodClass < 0 ? std::string() : names[std::size_t(m_goodClass)];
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
            if (m_model->isTabular() ? looksLikeTable(name) : looksLikeImage(name)) {
                source->wanted.push_back(number);
                m_files.push_back({m_sources.size(), number, (fs::path(path) / name).string()});
            }
        }
    } else {
        m_files.push_back({m_sources.size(), 0, path});
    }
    m_sources.push_back(std::move(source));
}

const std::string& Predictor::fileName(std::size_t file) const
{
    return m_files[file].name;
}

Result<PreparedRows> Predictor::preprocess(const Bytes& content, const std::string& name) const
{
    const TrainedModel& about = m_model->description();
    const InputStatistics training{m_model->mean(), m_model->deviation(), about.sites, about.site};
    Result<PreparedRows> rows = m_model->isTabular()
                                    ? applyTablePreprocessing(about.preprocessing, content, name, training)
                                    : prepareImage(content, *m_model);
    if (rows && !matchesModelInput(rows->samples, *m_model)) {
        return error(GOSSIP_TEXT("the model's stored preprocessing does not match its input"));
    }
    return rows;
}

std::vector<SamplePrediction> Predictor::predict(std::size_t file, const Result<PreparedRows>& prepared) const
{
    if (!prepared) {
        return {{.file = file, .rejection = prepared.error().message}};
    }
    std::vector<SamplePrediction> predictions(prepared->samples.count());
    for (std::size_t number = 0; number < predictions.size(); ++number) {
        SamplePrediction& prediction = predictions[number];
        prediction.file = file;
        prediction.row = prepared->rowNumbers[number];
        prediction.contentHash = prediction.row == 0 ? prepared->samples.contents.front() : 0;
        if (number == 0) {
            prediction.fileNotes = prepared->notes;
        }
        if (!prepared->rejections[number].text.empty()) {
            prediction.rejection = prepared->rejections[number];
            continue;
        }
        const SiteCalibration* site = prepared->sites.empty() ? nullptr : prepared->sites[number];
        Prediction answer = m_model->predict(prepared->samples, number, site ? &site->scaling : nullptr);
        if (!std::ranges::all_of(answer.probabilities, [](float each) { return std::isfinite(each); })) {
            prediction.rejection = {GOSSIP_TEXT("the model's output is not a number; its training may have diverged"),
                                    {}};
            continue;
        }
        prediction.answer = std::move(answer);
        if (!prediction.answer.heat.empty()) {
            prediction.heatMap = withHeatMap(prepared->samples.pixels, m_model->shape(), prediction.answer.heat);
        }
        prediction.warning = prepared->warnings[number];
        if (m_goodClass >= 0) {
            const bool followsSite = site && m_rule.threshold == m_model->inspection().threshold;
            decideVerdict(prediction, m_goodClass, followsSite ? site->threshold : m_rule.threshold);
        }
    }
    return predictions;
}

void Predictor::runPerFile(const Visitor& visitor) const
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
        finished.add(file, predict(file, preprocess(content, fileName(file))));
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
        for (std::size_t place = 0; place < wanted.size() && !visited; ++place) {
            if (!isRead[place]) {
                reject(first + place, visited.error());
            }
        }
        first += wanted.size();
    }
    pool.finish();
    deliverReady();
}

std::vector<View> Predictor::views() const
{
    const ViewRule& rule = m_model->description().views;
    std::vector<std::string_view> paths(m_files.size());
    std::ranges::transform(m_files, paths.begin(), [](const File& file) { return std::string_view(file.name); });
    const auto found = findViews(paths, rule.count > 1 ? rule.pattern : "", m_model->classNames());
    return found ? *found : std::vector<View>(paths.size());  // If a list gave the views, there is no pattern.
}

void Predictor::run(const Visitor& visitor) const
{
    if (m_model->isTabular() || m_model->description().views.count < 2) {
        return runPerFile(visitor);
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

Result<LabeledSamples> Predictor::samplesOf(std::size_t file) const
{
    const File& wanted = m_files[file];
    const Source& source = *m_sources[wanted.source];
    Result<Bytes> content = error(GOSSIP_TEXT("it no longer exists"));
    const Result<void> visited = source.visit(std::array{wanted.number}, [&](std::size_t, Result<Bytes> bytes) {
        content = std::move(bytes);
        return false;
    });
    if (!visited || !content) {
        return visited ? content.error() : visited.error();
    }
    Result<PreparedRows> prepared = preprocess(*content, wanted.name);
    return prepared ? Result<LabeledSamples>(std::move(prepared->samples)) : prepared.error();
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
    const std::vector<std::string>& names = predictor.model().classNames();
    std::string text;
    for (const SamplePrediction& prediction : predictions) {
        const auto label = std::size_t(prediction.answer.label);
        text += csvField(predictor.fileName(prediction.file)) + ',' +
                (prediction.row == 0 ? "" : std::to_string(prediction.row)) + ',';
        if (!prediction.rejection.text.empty()) {
            text += ",,," + csvField(prediction.rejection.str()) + std::string(names.size() + 3, ',') + '\n';
            continue;
        }
        text += csvField(names[label]) + ',' + formatShortestFloat(prediction.answer.probabilities[label]) + ',';
        text += verdictText(prediction) + ',';
        for (const float probability : prediction.answer.probabilities) {
            text += ',' + formatShortestFloat(probability);
        }
        text += ',' + csvField(prediction.warning.str()) + ',';
        if (prediction.verdict == Verdict::none) {
            text += ",\n";
        } else {
            text += formatShortest(prediction.defectScore) + ',' +
                    (prediction.threshold ? formatShortest(*prediction.threshold) : "") + '\n';
        }
    }
    return text;
}

Result<void> writeHeatMap(const SamplePrediction& prediction, const ImageShape& shape, const std::string& path)
{
    Bytes interleaved(prediction.heatMap.size());
    for (std::size_t i = 0; i < interleaved.size(); ++i) {
        interleaved[i] = prediction.heatMap[i % 3 * (interleaved.size() / 3) + i / 3];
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

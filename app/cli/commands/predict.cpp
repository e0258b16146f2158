// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/json.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "datasets/inference/folder_watcher.h"
#include "datasets/inference/predictor.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/run/folder/cluster_result_text.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

using datasets::Predictor;
using datasets::SamplePrediction;
using datasets::Verdict;

enum class PredictionFormat { text, json, csv };

/// Arguments of the `predict` command.
struct PredictArguments {
    std::string model;               ///< An ONNX file written by a run or exported from the GUI.
    std::vector<std::string> files;  ///< Images, folders or tables.
    std::optional<double> threshold;
    std::string site;
    std::string heatMaps;  ///< The folder for them; empty if none are wanted.
    std::string output;    ///< The file for the predictions; empty for standard output.
    std::string log;       ///< The CSV file of --watch.
    PredictionFormat format = PredictionFormat::text;
    bool watch = false;
    bool quiet = false;
};

/// Throws CLI::ValidationError for anything but a number.
double parseThresholdOption(const std::string& text)
{
    const Result<double> number = readNumber(text, {.minimum = -1000.0, .maximum = 1000.0, .isInteger = false});
    if (!number) {
        throw CLI::ValidationError("--threshold", text + " is not allowed; expected a score, such as 1.5 or -2");
    }
    return *number;
}

/// Formats predictions in one output format as they arrive.
class PredictionFormatter {
public:
    explicit PredictionFormatter(const Predictor& source) : m_predictor(source) {}
    virtual ~PredictionFormatter() = default;
    [[nodiscard]] virtual std::string header() const { return {}; }
    [[nodiscard]] virtual std::string formatRows(const std::vector<SamplePrediction>& answers) = 0;
    [[nodiscard]] virtual std::string footer() const { return {}; }

protected:
    [[nodiscard]] const Predictor& predictor() const { return m_predictor; }
    [[nodiscard]] const std::string& classNameOf(const Prediction& answer) const
    {
        return m_predictor.model().classNames()[std::size_t(answer.label)];
    }

private:
    const Predictor& m_predictor;
};

/// Names the file of a sample and, for a table, its row.
std::string sampleLocation(const Predictor& predictor, const SamplePrediction& sample)
{
    const std::string& file = predictor.fileName(sample.file);
    if (sample.row == 0) {
        return file;
    }
    return file + ", row " + std::to_string(sample.row);
}

int classColumnWidth(const ModelFile& model)
{
    constexpr int kMinWidth = 16;
    int width = kMinWidth;
    for (const std::string& name : model.classNames()) {
        width = std::max(width, std::min(displayWidth(name), kMaxNameWidth));
    }
    return width;
}

/// As in the window, a verdict comes with the defect score, and a class alone with its probability.
std::string predictionScoreText(const SamplePrediction& sample)
{
    constexpr int kProbabilityWidth = 7;
    constexpr int kScoreWidth = 5;
    if (sample.verdict == Verdict::none) {
        const float probability = sample.answer.probabilities[std::size_t(sample.answer.label)];
        return padded(formatPercent(double(probability)), kProbabilityWidth, /*alignRight=*/true);
    }
    return "score " + padded(formatScore(sample.defectScore), kScoreWidth, /*alignRight=*/true);
}

/// Returns a line such as "NG  scratch  score 3.6  parts/0012.png". An unreliable verdict gets a question mark and its
/// reason.
std::string predictionLine(const ModelFile& model, const SamplePrediction& sample, const std::string& location)
{
    constexpr int kVerdictWidth = 4;
    std::string text;
    if (sample.verdict != Verdict::none) {
        text = padded(verdictText(sample), kVerdictWidth);
    }
    const std::string& className = model.classNames()[std::size_t(sample.answer.label)];
    text += padded(elided(className), classColumnWidth(model)) + "  " + predictionScoreText(sample);
    if (sample.threshold) {
        text += ", threshold " + formatScore(*sample.threshold);
    }
    text += "  " + location;
    if (!sample.warning.text.empty()) {
        text += "  warning: " + sample.warning.str();
    }
    return text + "\n";
}

/// Formats predictionLine()s. Unreadable files and rows are reported on stderr only.
class TextPredictionFormatter : public PredictionFormatter {
public:
    using PredictionFormatter::PredictionFormatter;
    [[nodiscard]] std::string formatRows(const std::vector<SamplePrediction>& answers) override
    {
        std::string text;
        for (const SamplePrediction& sample : answers) {
            if (sample.rejection.text.empty()) {
                text += predictionLine(predictor().model(), sample, sampleLocation(predictor(), sample));
            }
        }
        return text;
    }
};

class CsvPredictionFormatter : public PredictionFormatter {
public:
    using PredictionFormatter::PredictionFormatter;
    [[nodiscard]] std::string header() const override { return predictionCsvHeader(predictor()); }
    [[nodiscard]] std::string formatRows(const std::vector<SamplePrediction>& answers) override
    {
        return predictionCsvLines(predictor(), answers);
    }
};

/// Produces one JSON document with one line per prediction.
class JsonPredictionFormatter : public PredictionFormatter {
public:
    using PredictionFormatter::PredictionFormatter;
    [[nodiscard]] std::string header() const override
    {
        Json head{{"class_names", predictor().model().classNames()}};
        if (!predictor().rule().goodClass.empty()) {
            head["good_class"] = predictor().rule().goodClass;
            head["threshold"] = predictor().rule().threshold ? Json(*predictor().rule().threshold) : Json();
        }
        if (!predictor().model().missingSites().empty()) {
            head["missing_sites"] = predictor().model().missingSites();
        }
        std::string text = textOf(head);
        text.pop_back();  // Removing the closing brace leaves the object open for the answers.
        return text + ", \"answers\": [";
    }
    [[nodiscard]] std::string formatRows(const std::vector<SamplePrediction>& answers) override
    {
        std::string text;
        for (const SamplePrediction& sample : answers) {
            text += m_separator + textOf(objectOf(sample));
            m_separator = ",\n";
        }
        return text;
    }
    [[nodiscard]] std::string footer() const override { return "\n]}\n"; }

private:
    static std::string textOf(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace); }

    [[nodiscard]] Json objectOf(const SamplePrediction& sample) const
    {
        Json object{{"file", predictor().fileName(sample.file)}};
        if (sample.row != 0) {
            object["row"] = sample.row;
        }
        for (const LocalizedText& note : sample.fileNotes) {
            object["file_notes"].push_back(note.str());
        }
        if (!sample.rejection.text.empty()) {
            object["error"] = sample.rejection.str();
            return object;
        }
        object["class"] = classNameOf(sample.answer);
        object["probability"] = sample.answer.probabilities[std::size_t(sample.answer.label)];
        if (sample.verdict != Verdict::none) {
            object["verdict"] = verdictText(sample);
            object["defect_score"] = sample.defectScore;
        }
        if (sample.threshold) {
            object["threshold"] = *sample.threshold;
        }
        object["probabilities"] = sample.answer.probabilities;
        const std::vector<float>& heat = sample.answer.heat;
        const int columns = predictor().model().description().network.input.width;
        // The heat map has one value for each patch, row by row. It is empty if the model has none.
        for (auto row = heat.begin(); row != heat.end(); row += columns) {
            object["heat_map"].push_back(std::vector(row, row + columns));
        }
        if (!sample.warning.text.empty()) {
            object["warning"] = sample.warning.str();
        }
        return object;
    }

    const char* m_separator = "\n";
};

std::unique_ptr<PredictionFormatter> makePredictionFormatter(PredictionFormat format, const Predictor& predictor)
{
    switch (format) {
    case PredictionFormat::csv:
        return std::make_unique<CsvPredictionFormatter>(predictor);
    case PredictionFormat::json:
        return std::make_unique<JsonPredictionFormatter>(predictor);
    case PredictionFormat::text:
        break;
    }
    return std::make_unique<TextPredictionFormatter>(predictor);
}

/// Shows the progress of a prediction on stderr, with what is unreadable or skipped.
class PredictionProgressPrinter {
public:
    PredictionProgressPrinter(const Predictor& predictor, bool quiet) : m_predictor(predictor), m_status(quiet) {}

    void update(const std::vector<SamplePrediction>& newest, std::size_t done)
    {
        for (const SamplePrediction& sample : newest) {
            for (const LocalizedText& note : sample.fileNotes) {
                m_status.clear();
                printDiagnostic(m_predictor.fileName(sample.file) + ": " + note.str(), kExitDone);
            }
            count(sample);
            if (!sample.rejection.text.empty()) {
                m_status.clear();
                printDiagnostic(sampleLocation(m_predictor, sample) + ": " + sample.rejection.str(), kExitFailed);
            }
        }
        if (const std::size_t files = m_predictor.fileCount(); done < files) {
            const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - m_began;
            m_status.show(formatCount(done) + " of " + formatCount(files) + " files, " +
                          formatDuration(passed.count() * double(files - done) / double(done)) + " left");
        }
    }
    void clear() { m_status.clear(); }

    /// Prints how many predictions are unreliable or missing. Returns true if none is missing.
    [[nodiscard]] bool printTotals() const
    {
        if (m_warningCount > 0) {
            printDiagnostic("Predictions with a warning, which may be unreliable: " + formatCount(m_warningCount),
                            kExitDone);
        }
        if (m_failedRows > 0) {
            printDiagnostic(formatCount(m_failedRows) + " of " + formatCount(m_rowCount) +
                                " rows could not be classified",
                            kExitFailed);
        }
        if (m_failedFiles > 0) {
            printDiagnostic(formatCount(m_failedFiles) + " of " + formatCount(m_predictor.fileCount()) +
                                " files could not be read",
                            kExitFailed);
        }
        return m_failedRows + m_failedFiles == 0;
    }

private:
    void count(const SamplePrediction& sample)
    {
        const bool isTableRow = sample.row != 0;
        const bool hasFailed = !sample.rejection.text.empty();
        if (isTableRow) {
            ++m_rowCount;
        }
        if (!sample.warning.text.empty()) {
            ++m_warningCount;
        }
        if (hasFailed && isTableRow) {
            ++m_failedRows;
        } else if (hasFailed) {
            ++m_failedFiles;
        }
    }

    const Predictor& m_predictor;
    StatusLine m_status;
    std::size_t m_rowCount = 0;
    std::size_t m_warningCount = 0;
    std::size_t m_failedRows = 0;
    std::size_t m_failedFiles = 0;
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
};

Result<void> prepareHeatMapFolder(const PredictArguments& arguments, const ModelFile& model)
{
    // Only the patch head on the pretrained backbone sets goodUnit, and only if there is a good class.
    if (model.description().network.layers.front().goodUnit == 0) {
        return error("--heat-maps needs the pretrained model and a good class");
    }
    if (arguments.watch) {  // A restart goes on in the same folder, and FolderWatcher creates it.
        return {};
    }
    std::error_code failure;
    std::filesystem::create_directories(arguments.heatMaps, failure);
    if (failure || !std::filesystem::is_empty(arguments.heatMaps, failure)) {
        return error("--heat-maps needs a new or empty folder that can be written");
    }
    return {};
}

/// Writes the heat map of each defect into \p folder, unless that is empty. The files are numbered, because images from
/// different folders may have the same name. Returns the exit code.
int writeHeatMaps(const Predictor& predictor, const std::vector<SamplePrediction>& answers, const std::string& folder)
{
    if (folder.empty()) {
        return kExitDone;
    }
    for (const SamplePrediction& sample : answers) {
        if (sample.verdict != Verdict::defect) {
            continue;
        }
        const std::string stem = std::filesystem::path(predictor.fileName(sample.file)).stem().string();
        const std::string file = folder + "/" + std::to_string(sample.file + 1) + "-" + stem + ".png";
        const Result<void> written = writeHeatMap(sample, predictor.model().shape(), file);
        if (!written) {
            return printDiagnostic(written.error().str(), kExitFailed);
        }
    }
    return kExitDone;
}

/// Says which site the model is set for, if the user has not chosen one, and warns if sites are missing from it.
void printModelNotes(const ModelFile& model, const PredictArguments& arguments)
{
    const TrainedModel& description = model.description();
    if (description.sites().size() > 1 && arguments.site.empty() && !arguments.quiet) {
        const char* const exception = model.isTabular() ? ", unless a row names its own" : "";
        printDiagnostic("The model is set for the site " + description.calibration->site + exception +
                            ". For another, add --site.",
                        kExitDone);
    }
    if (const std::optional<LocalizedText> warning = partialModelWarning(model.missingSites())) {
        printDiagnostic(warning->str(), kExitDone);
    }
}

/// Runs \p predictor on its files and prints the predictions as they arrive. Returns the exit code.
int printPredictions(Predictor& predictor, const PredictArguments& arguments)
{
    const std::unique_ptr<PredictionFormatter> formatter = makePredictionFormatter(arguments.format, predictor);
    PredictionProgressPrinter progress(predictor, arguments.quiet);
    std::string saved;
    const auto print = [&](const std::string& text) {
        if (arguments.output.empty()) {
            return printOutput(text);
        }
        saved += text;
        return kExitDone;
    };
    int exitCode = print(formatter->header());
    predictor.run([&](const std::vector<SamplePrediction>& newest, std::size_t done) {
        progress.clear();
        exitCode = std::max(exitCode, print(formatter->formatRows(newest)));
        exitCode = std::max(exitCode, writeHeatMaps(predictor, newest, arguments.heatMaps));
        progress.update(newest, done);
        return exitCode == kExitDone && !stopRequested();
    });
    progress.clear();
    exitCode = std::max(exitCode, print(formatter->footer()));
    if (!arguments.output.empty() && !stopRequested()) {
        if (const Result<void> written = platform::writeFileAtomically(arguments.output, saved); !written) {
            exitCode = printDiagnostic(written.error().str(), kExitFailed);
        }
    }
    const bool isComplete = progress.printTotals();
    if (!isComplete || stopRequested()) {
        return kExitFailed;
    }
    return exitCode;
}

std::string watchedImageLine(const ModelFile& model, const datasets::WatchedImage& image)
{
    const LocalizedText& rejection = image.prediction.rejection;
    if (rejection.text.empty()) {
        return predictionLine(model, image.prediction, image.name);
    }
    return std::string(datasets::kUnreadable) + "  " + image.name + ": " + rejection.str() + "\n";
}

/// Prints \p problem unless it is the one that was \p printed last.
void printIfNew(const LocalizedText& problem, std::string& printed)
{
    const std::string text = problem.str();
    if (!text.empty() && text != printed) {
        printDiagnostic(text, kExitDone);
    }
    printed = text;
}

/// Judges the images of a folder as they arrive, until the user or the system stops it. Returns the exit code.
Result<int> watchFolder(const ModelFilePtr& model, const InspectionRule& rule, const PredictArguments& arguments)
{
    if (arguments.files.size() != 1) {
        return error("--watch takes one folder, and watches its subfolders too");
    }
    const datasets::WatchOptions options{
        .folder = arguments.files.front(), .log = arguments.log, .heatMaps = arguments.heatMaps};
    GOSSIP_TRY_ASSIGN(const auto watcher, datasets::FolderWatcher::open(model, rule, options));
    if (!arguments.quiet) {
        printDiagnostic("Watching " + options.folder + ". The log is " + options.log + ". Ctrl-C stops.", kExitDone);
    }
    std::string delay;
    std::string warning;
    int exitCode = kExitDone;
    while (exitCode == kExitDone && !stopRequested()) {
        const datasets::WatchUpdate update = watcher->poll();
        std::string lines;
        for (const datasets::WatchedImage& image : update.images) {
            lines += watchedImageLine(*model, image);
        }
        exitCode = printOutput(lines);
        printIfNew(update.delay, delay);
        printIfNew(update.warning, warning);
        std::this_thread::sleep_for(update.pause);
    }
    return exitCode;
}

/// Fails if the output file has no known format, or would replace an input.
Result<PredictionFormat> formatOfOutput(const PredictArguments& arguments)
{
    const std::string extension = lowercaseExtension(arguments.output);
    if (extension != "csv" && extension != "json") {
        return error("--out: \"%1\" must end in .csv or .json", {arguments.output});
    }
    GOSSIP_TRY(platform::checkKeepsInput(arguments.output, arguments.model + ".json"));
    for (const std::string& input : arguments.files) {
        GOSSIP_TRY(platform::checkKeepsInput(arguments.output, input));
    }
    return extension == "csv" ? PredictionFormat::csv : PredictionFormat::json;
}

/// Prints a trained model's prediction for every file, one line each.
/// \return The exit code: kExitFailed if a file or row could not be read or the user pressed Ctrl-C.
Result<int> predictCommand(PredictArguments arguments)
{
    if (!arguments.output.empty()) {
        GOSSIP_TRY_ASSIGN(arguments.format, formatOfOutput(arguments));
    }
    GOSSIP_TRY_ASSIGN(const ModelFilePtr model, ModelFile::read(arguments.model, arguments.site));
    if (!arguments.heatMaps.empty()) {
        GOSSIP_TRY(prepareHeatMapFolder(arguments, *model));
    }
    printModelNotes(*model, arguments);
    InspectionRule rule = model->inspection();
    if (arguments.threshold) {
        rule.threshold = arguments.threshold;
    }
    Predictor predictor(model, rule);
    if (arguments.threshold && predictor.rule().goodClass.empty()) {
        return printDiagnostic("--threshold needs a model with a good class, and this model has none", kExitBadInput);
    }
    if (!model->isTabular()) {  // A table is judged in one piece, so there Ctrl-C must simply end the program.
        installSignalHandlers();
    }
    if (arguments.watch) {
        return watchFolder(model, rule, arguments);
    }
    for (const std::string& path : arguments.files) {
        predictor.add(path, [](double) { return !stopRequested(); });
    }
    if (predictor.fileCount() == 0) {
        return printDiagnostic(arguments.files.front() + " contains no files that this model can read", kExitBadInput);
    }
    return printPredictions(predictor, arguments);
}

}  // namespace

void addPredictCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<PredictArguments>();
    CLI::App* predict = app.add_subcommand("predict", "Classify images or table rows with a trained model");
    predict->add_option("MODEL", arguments->model, "The model.onnx in a run folder, or an exported model")->required();
    predict->add_option("FILES", arguments->files, "Images, folders of images, or tables (CSV or .xlsx)")->required();
    predict
        ->add_option_function<std::string>(
            "--threshold", [arguments](const std::string& text) { arguments->threshold = parseThresholdOption(text); },
            "The score (log-odds of a defect) from which a part is NG, e.g. 1.5 (default: the model's own; a model "
            "without one answers with the most probable class)")
        ->type_name("T");
    predict->add_option("--site", arguments->site, "The site that the files come from (default: as exported)")
        ->type_name("NAME");
    predict->add_option("--heat-maps", arguments->heatMaps, "Write the heat map of each NG image into this new folder")
        ->type_name("FOLDER");
    CLI::Option* json = predict->add_flag_callback(
        "--json", [arguments] { arguments->format = PredictionFormat::json; },
        "Print JSON with the probability of every class");
    CLI::Option* csv = predict
                           ->add_flag_callback(
                               "--csv", [arguments] { arguments->format = PredictionFormat::csv; },
                               "Print CSV with the probability of every class")
                           ->excludes(json);
    CLI::Option* output =
        predict->add_option("-o,--out", arguments->output, "Write the predictions to this .csv or .json file");
    output->type_name("FILE")->excludes(json)->excludes(csv);
    CLI::Option* watch =
        predict->add_flag("--watch", arguments->watch, "Judge each image that is saved in the folder, until Ctrl-C");
    CLI::Option* log =
        predict->add_option("--log", arguments->log, "The CSV file to which --watch appends a row for each image");
    log->type_name("FILE")->needs(watch);
    watch->needs(log)->excludes(json)->excludes(csv)->excludes(output);
    addQuietFlag(*predict, arguments->quiet);
    predict->footer(
        "Files are preprocessed exactly like the training data. Unreadable or skipped files and rows are "
        "reported on standard error, and the rest are still classified. An unreliable verdict is printed "
        "as OK? or NG?, with the reason.\n"
        "--watch begins with the images that its log lacks, so a restart skips and repeats none. It waits for "
        "half-written files, for a drive that is gone, and for a log that is open in Excel.\n"
        "Exit status: 0 success, 1 some files or rows could not be read, 2 invalid usage or input.\n"
        "\n"
        "Examples:\n"
        "  gossiplab-cli predict results/p002/model.onnx new-images\n"
        "  gossiplab-cli predict model.onnx part-17.jpg --threshold 1.5 -o out.csv\n"
        "  gossiplab-cli predict model.onnx camera-images --watch --log line1.csv");
    predict->callback([arguments, &exitCode] { exitCode = exitCodeOf(predictCommand(*arguments)); });
}

}  // namespace gossip::cli

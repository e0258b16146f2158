// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/json.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "datasets/inference/predictor.h"
#include "engine/core/text/format.h"
#include "engine/run/folder/cluster_result_text.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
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
    PredictionFormat format = PredictionFormat::text;
    bool quiet = false;
};

/// Throws CLI::ValidationError for anything but a number.
double parseThresholdOption(const std::string& text)
{
    const Result<double> number = readNumber(text, {-1000.0, 1000.0, false});
    if (!number) {
        throw CLI::ValidationError("--threshold", text + " is not allowed; expected a score, such as 1.5 or -2");
    }
    return *number;
}

/// Formats predictions in one output format as they arrive.
class PredictionFormatter {
public:
    explicit PredictionFormatter(const Predictor& sharedPredictor) : m_predictor(sharedPredictor) {}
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

std::string sampleLocation(const Predictor& predictor, const SamplePrediction& sample)
{
    const std::string& file = predictor.fileName(sample.file);
    return sample.row == 0 ? file : file + ", row " + std::to_string(sample.row);
}

/// Formats lines such as "NG  scratch  score 3.6  parts/0012.png". A doubtful verdict gets a question mark and its
/// reason. Unreadable files and rows are reported on stderr only.
class TextPredictionFormatter : public PredictionFormatter {
public:
    using PredictionFormatter::PredictionFormatter;
    [[nodiscard]] std::string formatRows(const std::vector<SamplePrediction>& answers) override
    {
        std::string text;
        for (const SamplePrediction& sample : answers) {
            if (sample.rejection.text.empty()) {
                text += line(sample);
            }
        }
        return text;
    }

private:
    [[nodiscard]] std::string line(const SamplePrediction& sample) const
    {
        int nameWidth = 16;
        for (const std::string& name : predictor().model().classNames()) {
            nameWidth = std::max(nameWidth, std::min(displayWidth(name), kMaxNameWidth));
        }
        const bool isDoubtful = !sample.warning.text.empty();
        const std::string verdict = sample.verdict == Verdict::none ? "" : padded(verdictText(sample), 4);
        const float probability = sample.answer.probabilities[std::size_t(sample.answer.label)];
        // As in the window, a verdict comes with the defect score.
        std::string number = verdict.empty() ? padded(formatPercent(double(probability)), 7, true)
                                             : "score " + padded(formatScore(sample.defectScore), 5, true);
        number += sample.threshold ? ", rejects from " + formatScore(*sample.threshold) : "";
        const std::string text = verdict + padded(elided(classNameOf(sample.answer)), nameWidth) + "  " + number +
                                 "  " + sampleLocation(predictor(), sample);
        return text + (isDoubtful ? "  warning: " + sample.warning.str() : "") + "\n";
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
        text.pop_back();
        return text + ", \"answers\": [";
    }
    [[nodiscard]] std::string formatRows(const std::vector<SamplePrediction>& answers) override
    {
        std::string text;
        for (const SamplePrediction& sample : answers) {
            text += std::exchange(m_separator, ",\n") + textOf(objectOf(sample));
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
        const int columns = predictor().model().description().input.width;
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

std::unique_ptr<PredictionFormatter> makePredictionFormatter(PredictionFormat form, const Predictor& predictor)
{
    switch (form) {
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
            m_rowCount += sample.row == 0 ? 0 : 1;
            m_warningCount += sample.warning.text.empty() ? 0 : 1;
            if (!sample.rejection.text.empty()) {
                ++(sample.row == 0 ? m_failedFiles : m_failedRows);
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

    /// Prints how many answers are doubtful or missing. Returns true if none is missing.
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
    const Predictor& m_predictor;
    StatusLine m_status;
    std::size_t m_rowCount = 0;
    std::size_t m_warningCount = 0;
    std::size_t m_failedRows = 0;
    std::size_t m_failedFiles = 0;
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
};

Result<void> prepareHeatMapFolder(const std::string& folder, const ModelFile& model)
{
    if (model.description().layers.front().goodUnit == 0) {
        return error("--heat-maps needs the pretrained model and a good class");
    }
    std::error_code failure;
    std::filesystem::create_directories(folder, failure);
    return !failure && std::filesystem::is_empty(folder, failure)
               ? Result<void>()
               : error("--heat-maps needs a new or empty folder that can be written");
}

/// The files are numbered, because images from different folders may have the same name. Returns the exit code.
int writeHeatMaps(const Predictor& predictor, const std::vector<SamplePrediction>& answers, const std::string& folder)
{
    for (const SamplePrediction& sample : answers) {
        if (sample.verdict == Verdict::defect && !folder.empty()) {
            const std::string name = std::to_string(sample.file + 1) + "-" +
                                     std::filesystem::path(predictor.fileName(sample.file)).stem().string();
            if (const Result<void> written =
                    writeHeatMap(sample, predictor.model().shape(), folder + "/" + name + ".png");
                !written) {
                return printDiagnostic(written.error().str(), kExitFailed);
            }
        }
    }
    return kExitDone;
}

/// Prints a trained model's prediction for every file, one line each.
/// \return The exit code: kExitFailed if a file or row could not be read or the user pressed Ctrl-C.
Result<int> predictCommand(const PredictArguments& arguments)
{
    GOSSIP_TRY_ASSIGN(const ModelFilePtr model, ModelFile::read(arguments.model, arguments.site));
    GOSSIP_TRY(arguments.heatMaps.empty() ? Result<void>() : prepareHeatMapFolder(arguments.heatMaps, *model));
    if (const TrainedModel& about = model->description();
        about.sites.size() > 1 && arguments.site.empty() && !arguments.quiet) {
        printDiagnostic("The model is set for the site " + about.site +
                            (about.isTable ? ", unless a row names its own" : "") + ". For another, add --site.",
                        kExitDone);
    }
    if (const std::optional<LocalizedText> warning = partialModelWarning(model->missingSites())) {
        printDiagnostic(warning->str(), kExitDone);
    }
    InspectionRule rule = model->inspection();
    rule.threshold = arguments.threshold ? arguments.threshold : rule.threshold;
    Predictor predictor(model, rule);
    if (arguments.threshold && predictor.rule().goodClass.empty()) {
        return printDiagnostic("--threshold needs a model with a good class, and this model has none", kExitBadInput);
    }
    installSignalHandlers();
    for (const std::string& path : arguments.files) {
        predictor.add(path, [](double) { return !stopRequested(); });
    }
    if (predictor.fileCount() == 0) {
        return printDiagnostic(arguments.files.front() + " contains no files that this model can read", kExitBadInput);
    }
    const std::unique_ptr<PredictionFormatter> formatter = makePredictionFormatter(arguments.format, predictor);
    PredictionProgressPrinter progress(predictor, arguments.quiet);
    int printed = printOutput(formatter->header());
    predictor.run([&](const std::vector<SamplePrediction>& newest, std::size_t done) {
        progress.clear();
        printed = std::max({printed, printOutput(formatter->formatRows(newest)),
                            writeHeatMaps(predictor, newest, arguments.heatMaps)});
        progress.update(newest, done);
        return printed == kExitDone && !stopRequested();
    });
    progress.clear();
    printed = std::max(printed, printOutput(formatter->footer()));
    return !progress.printTotals() || stopRequested() ? kExitFailed : printed;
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
            "The score (log-odds of a defect) from which a part is NG, e.g. 1.5 (default: that of a study's model; a "
            "run's model "
            "answers with the most probable class)")
        ->type_name("T");
    predict->add_option("--site", arguments->site, "The site that the files come from (default: as exported)")
        ->type_name("NAME");
    predict->add_option("--heat-maps", arguments->heatMaps, "Write the heat map of each NG image into this new folder")
        ->type_name("FOLDER");
    CLI::Option* json = predict->add_flag_callback(
        "--json", [arguments] { arguments->format = PredictionFormat::json; },
        "Print JSON with the probability of every class");
    predict
        ->add_flag_callback(
            "--csv", [arguments] { arguments->format = PredictionFormat::csv; },
            "Print CSV with the probability of every class")
        ->excludes(json);
    addQuietFlag(*predict, arguments->quiet);
    predict->footer("Files are preprocessed exactly like the training data. Unreadable or skipped files and rows are "
                    "reported on standard error, and the rest are still classified. An unreliable verdict is printed "
                    "as OK? or NG?, with the reason.\n"
                    "Exit status: 0 success, 1 some files or rows could not be read, 2 invalid usage or input.\n"
                    "\n"
                    "Examples:\n"
                    "  gossiplab-cli predict results/p002/model.onnx new-images\n"
                    "  gossiplab-cli predict model.onnx part-17.jpg --threshold 1.5 --csv > out.csv");
    predict->callback([arguments, &exitCode] { exitCode = exitCodeOf(predictCommand(*arguments)); });
}

}  // namespace gossip::cli

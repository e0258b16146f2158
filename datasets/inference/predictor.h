// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/folders/name_rules.h"
#include "datasets/tables/table_values.h"
#include "engine/core/result.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/scores/inspection.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Applies a trained model to new files, which are preprocessed exactly like its training data.
namespace gossip::datasets {

enum class Verdict { none, good, defect };

/// The model's output for one image or table row.
struct SamplePrediction {
    std::size_t file = 0;             ///< Index of the file in the Predictor.
    std::size_t row = 0;              ///< Spreadsheet row number for a table; 0 for an image.
    LocalizedText rejection = {};     ///< Why there is no prediction; empty if there is one.
    LocalizedText warning = {};       ///< Why the prediction may be unreliable; empty if there is no reason.
    Prediction answer = {};           ///< Its label is the most probable of the classes that agree with the verdict.
    Verdict verdict = Verdict::none;  ///< `none` if no good class is known.
    double defectScore = 0.0;         ///< The log-odds of a defect; valid only with a verdict.
    std::optional<double> threshold = {};  ///< The threshold that was applied, which may be a site's own.
    /// Notes about the whole file, such as which sheet is read. Only its first prediction has them.
    std::vector<LocalizedText> fileNotes = {};
    std::vector<std::uint8_t> heatMap = {};  ///< The result of withHeatMap(); empty if the model gives none.
    std::uint64_t contentHash = 0;           ///< See Sample::contentHash. It is 0 for a row.
    std::string site = {};                   ///< The site that a row names, if it has a cell for that.
    std::string trueClass = {};              ///< The class that a row names, likewise.
    std::vector<float> values = {};          ///< A row as the model receives it.
};

/// Sets the defect score, the threshold, the verdict and the label of \p prediction from its answer.
/// \param threshold  See InspectionRule::threshold.
void decideVerdict(SamplePrediction& prediction, int goodClass, std::optional<double> threshold);

/// Returns "OK" or "NG", or an empty string if there is no verdict. A warning adds a question mark.
std::string verdictText(const SamplePrediction& prediction);

/// Returns one entry for each of \p paths. An entry is empty if its file is not a view of a part.
std::vector<View> viewsOf(const ModelFile& model, ImagePaths paths);

/// Returns the prediction for a part: that of its worst view, with the warning of any view or of a missing one.
/// \param predicted  At least one, and none that is rejected. SamplePrediction::file indexes \p views and \p nameOf.
SamplePrediction worstOfViews(const ModelFile& model, const std::vector<SamplePrediction>& predicted,
                              const std::vector<View>& views, const std::function<std::string(std::size_t)>& nameOf);

/// Runs a model on a list of files and applies an inspection rule to its predictions.
/// Threading: add all files from one thread first; after that, any thread may use the object.
class Predictor {
public:
    /// \param rule  If it names no good class, findGoodClass() detects one from the class names. A threshold other than
    /// the model's own applies to the rows of all sites.
    /// \param features  If not null, it supplies and keeps the features of the images. It must be made for the model's
    /// backbone and shape, and outlive this object.
    Predictor(ModelFilePtr model, const InspectionRule& rule, const FeatureCache* features = nullptr);
    ~Predictor();

    /// Adds a file, or all files of the model's input type in a folder or archive, skipping junk files. A path that is
    /// missing or cannot be opened is added too, and run() reports it as rejected.
    /// \param progress  Polled for cancellation.
    void add(const std::string& path, const LoadProgress& progress = {});

    [[nodiscard]] const ModelFile& model() const { return *m_model; }
    /// Returns the rule with the good class resolved. If its name is empty, no verdicts are given.
    [[nodiscard]] const InspectionRule& rule() const { return m_rule; }
    [[nodiscard]] std::size_t fileCount() const { return m_files.size(); }
    [[nodiscard]] const std::string& fileName(std::size_t file) const;  ///< Includes the path.
    /// Returns one entry for each file. An entry is empty if its file is not a view of a part.
    [[nodiscard]] std::vector<View> views() const;

    /// Receives the new predictions and the number of finished files. It returns false to stop.
    using Visitor = std::function<bool(const std::vector<SamplePrediction>& newest, std::size_t done)>;
    /// Predicts all files on all cores and reports the results in the order in which the files were added. Memory use
    /// is bounded.
    /// It blocks, and calls \p visitor on the calling thread.
    /// \param withinTable  Polled for cancellation on any thread, because a large table takes seconds.
    void runPerFile(const Visitor& visitor, const LoadProgress& withinTable = {}) const;
    /// Like runPerFile(), but a part with several views gets one prediction: that of its worst view, with the warning
    /// of any view or of a missing one. It is held back until its last view is done.
    void run(const Visitor& visitor) const;
    /// Predicts an image file that the caller has read, and that need not be added. The model must take images.
    /// If it gives no heat map, SamplePrediction::heatMap holds its input without an outline.
    [[nodiscard]] SamplePrediction predictImage(const std::vector<std::uint8_t>& content) const;
    /// Returns the model's input for a file: one image, or all rows of a table.
    [[nodiscard]] Result<LabeledSamples> samplesOf(std::size_t file) const;

private:
    struct Source;
    struct File {
        std::size_t source = 0;
        std::size_t number = 0;  ///< Index within the source.
        std::string name;
    };
    using Bytes = std::vector<std::uint8_t>;
    /// An image is returned as one row with the number 0.
    [[nodiscard]] Result<PreparedRows> preprocess(const Bytes& content, const std::string& name,
                                                  const LoadProgress& progress = {}) const;
    [[nodiscard]] std::vector<SamplePrediction> predict(std::size_t file, Result<PreparedRows> prepared,
                                                        const LoadProgress& progress = {}) const;
    [[nodiscard]] SamplePrediction predictSample(std::size_t file, const PreparedRows& prepared,
                                                 std::size_t number) const;

    ModelFilePtr m_model;
    InspectionRule m_rule;
    const FeatureCache* m_features;
    std::optional<int> m_goodClass;
    std::vector<std::unique_ptr<Source>> m_sources;
    std::vector<File> m_files;
};

/// Format predictions as CSV, one line each: file, table row, class, probability, verdictText(), rejection reason,
/// the probability of every class, the warning, the score and its threshold. The header starts with kByteOrderMark.
std::string predictionCsvHeader(const Predictor& predictor);
std::string predictionCsvLines(const Predictor& predictor, const std::vector<SamplePrediction>& predictions);

/// Writes SamplePrediction::heatMap as a PNG file. \p shape is that of the model.
Result<void> writeHeatMap(const SamplePrediction& prediction, const ImageShape& shape, const std::string& path);

}  // namespace gossip::datasets

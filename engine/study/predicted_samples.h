// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/study/study.h"

#include <cmath>
#include <span>

/// The answers of a study's model for single samples, which Review shows and a repeated study is compared with.
namespace gossip {

/// One image or table row with a model's answer. For a study's own samples, that is the out-of-fold answer of
/// Study::mainArm().
struct PredictedSample {
    std::string name;           ///< Relative to the source.
    std::string source = {};    ///< Empty for the study's data.
    std::uint64_t content = 0;  ///< See SampleOrigin::content.
    std::string site = {};
    std::uint64_t part = 0;   ///< Equal for the views of one part, and otherwise unique.
    int fold = -1;            ///< The fold that has tested it, or -1 without cross-validation.
    std::string label = {};   ///< A new sample has one only if its folder or its row states it.
    std::string answer = {};  ///< The class that the model says. It is empty if the sample was not tested.
    /// The log-odds of a defect or, without a good class, the probability of the answer.
    double score = 0.0;
    double threshold = 0.0;          ///< The site's, in the unit of the score. It is 0 without a good class.
    std::vector<float> heat = {};    ///< See Prediction::heat.
    std::vector<float> values = {};  ///< For a table: the row as the model receives it.
    LocalizedText warning = {};      ///< Why the answer may be unreliable.

    void serialize(Archive& archive);
};

struct PredictedSamples {
    Preprocessing preprocessing;
    std::vector<PredictedSample> samples;

    void serialize(Archive& archive);
};

/// What became of a part. Without a good class, it is found if its class is right, and otherwise missed.
struct PartOutcome {
    enum class Kind { missed, falseAlarm, found, passed, unknown };
    Kind kind = Kind::unknown;
    double wrongness = -HUGE_VAL;  ///< How far the score lies on the wrong side of the threshold.
};

std::string goodClassOf(const StudyData& data);  ///< Returns its name, or an empty string if there is none.

/// Returns for each sample the outcome of its part. A part is defective if any view is, and its worst view decides.
/// \param goodClass  Empty if there is none.
std::vector<PartOutcome> outcomesOf(std::span<const PredictedSample> samples, const std::string& goodClass);
/// Counts the parts by their outcomesOf().
RepeatComparison::Counts countMistakes(std::span<const PredictedSample> samples, const std::string& goodClass);
/// Counts on the samples that both lists have tested, with the labels of \p after. Returns nullopt if there are none.
std::optional<RepeatComparison> comparePredictions(std::span<const PredictedSample> before,
                                                   std::span<const PredictedSample> after,
                                                   const std::string& goodClass);

/// Says what has been corrected, or nothing if all counts are 0.
LocalizedText correctionsText(const CorrectionCounts& counts);

/// Returns \p scenario with the corrections of \p study, which is in \p folder. A study of the result keeps each
/// part's fold, and is compared with \p study.
Scenario withCorrectionsOf(Scenario scenario, const Study& study, const std::string& folder);

namespace study {

inline constexpr const char* kCorrectionsFile = "/corrections.csv";
inline constexpr const char* kPredictionsFile = "/judged.bin";
inline constexpr const char* kNewImagesFile = "/judged-new.bin";
inline constexpr const char* kEarlierPredictionsFile = "/judged-before.bin";

/// Returns none if the untrusted file is missing. Blocks.
Result<PredictedSamples> readPredictedSamples(const std::string& path);
/// Copies the corrections that \p scenario names into the new study's \p folder, and lets it name the copy. If they
/// belong to an earlier study, its answers are copied too, so the new study never depends on that folder. Blocks.
Result<void> takeOverCorrections(Scenario& scenario, const std::string& folder);

}  // namespace study

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/model_file.h"
#include "engine/study/bootstrap.h"
#include "engine/study/folds.h"
#include "engine/study/predicted_samples.h"
#include "engine/study/study_folder.h"

#include <map>

namespace gossip::study {

/// Tests the models in a study's folder on the samples of one site, each model on the fold that it has not seen.
/// Threading: use from one thread at a time. The arguments must outlive the object.
class SiteEvaluation {
public:
    /// \param site  Its index in the study. On several PCs, \p folds have only that site.
    SiteEvaluation(const Study& study, std::size_t site, const Folds& folds, std::string folder);

    /// Tests all models. It blocks, and the other members require that it has succeeded.
    /// \param shouldContinue  Is called on several threads.
    Result<SiteStatistics> run(const std::function<bool()>& shouldContinue);
    [[nodiscard]] std::string csvLines() const;  ///< One line of kScoresFile per part, named after its worst view.
    /// Returns a few images of each outcome, in an order that does not depend on how well they came out. Without
    /// defects, it returns the most unusual images.
    [[nodiscard]] StudyImages examples() const;
    /// Appends all samples of the site, which must be of a user dataset, with the answers of Study::mainArm().
    void appendPredictions(std::vector<PredictedSample>& predictions) const;

private:
    /// The whole answers of the models that one arm gives this site.
    struct ArmPredictions {
        std::vector<Prediction> bySample;                     ///< One entry for each of m_tested.
        std::vector<std::vector<std::string>> classesByFold;  ///< A local model may know fewer than the study.
    };

    /// Loads a model, and sets it up for this site.
    /// \param owner  The site that has trained it. It matters only for StudyArm::local.
    [[nodiscard]] Result<ModelFilePtr> load(Training training, std::size_t owner) const;
    [[nodiscard]] Prediction predict(const ModelFile& model, StudyArm arm, const Folds::Member& sample) const;
    /// Returns for each part the index in m_tested of its view with the highest of \p outputs.
    [[nodiscard]] std::vector<std::size_t> worstViews(const Outputs& outputs) const;
    /// Returns m_outputs with one row per part, which has the score of its worst view.
    [[nodiscard]] SiteOutputs outputsByPart() const;
    [[nodiscard]] const Outputs& mainOutputs() const;  ///< Those of Study::mainArm().
    [[nodiscard]] double mainThreshold() const;        ///< At the study's rate, as SiteCurve::mistakes uses it.
    /// Fills \p outputs with the out-of-fold answers of one arm, and m_predictions too if \p owner is this site.
    /// Fails if an answer is not finite.
    Result<void> computeOutputs(StudyArm arm, std::size_t owner, Outputs& outputs);
    Result<void> computeAllOutputs();
    /// \param tested  An index into m_tested.
    [[nodiscard]] StudyImage exampleImage(std::size_t tested, StudyImage::Outcome outcome) const;

    const Study& m_study;
    std::size_t m_site;
    const Folds& m_folds;
    std::size_t m_siteInFolds;
    std::string m_folder;
    std::vector<Folds::Member> m_tested;  ///< The site's samples that a fold tests, with every view of a part.
    SiteOutputs m_outputs;                ///< One entry for each of m_tested.
    /// Every arm is kept, because Study::mainArm() is known only after all sites have been tested.
    std::map<StudyArm, ArmPredictions> m_predictions;
};

/// Returns the first line of kScoresFile.
std::string scoresCsvHeader(const Study& study);

/// Returns the images of the page, taking the sites and their classes in turn.
StudyImages chooseExamples(const StudyData& data, std::span<const SiteEvaluation> sites);

}  // namespace gossip::study

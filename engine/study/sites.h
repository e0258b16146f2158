// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/site_evaluation.h"
#include "engine/study/study_driver.h"
#include "engine/study/study_training.h"

namespace gossip::study {

/// The sites of one dataset on this PC, with a simulated network between them. A study on several PCs derives from it,
/// and has only one of its sites here. drive() calls the members in their order.
class Sites {
public:
    /// \param options  Must outlive this object.
    explicit Sites(const StudyOptions& options) : m_options(options) {}
    virtual ~Sites() = default;

    /// Loads the data, and turns \p scenario into the one that the study trains. A resumed study passes that one again.
    virtual Result<StudyData> open(Scenario& scenario);
    /// Does the work that the trainings share. It may mark finished ones as unfinished, by resetting their entries in
    /// Study::bytesSent.
    virtual Result<void> prepare(Study& study);
    /// Returns how many calls of train() may run at once.
    [[nodiscard]] virtual int concurrentTrainings() const;
    /// Trains, and stores the models where they will be tested. Returns the traffic in bytes.
    virtual Result<double> train(const Study& study, Training training);
    /// Passes on what train() has made, as far as other PCs have to test it.
    virtual Result<void> share(const Study&, Training) { return {}; }
    /// Returns Study::ownCurves from the first fold alone, whose models must have been trained on this PC.
    [[nodiscard]] Result<std::vector<SiteCurve>> testFirstFold(Study study) const;
    /// Tests the models. Returns the statistics of the sites on this PC, and writes their scores.
    Result<std::vector<SiteStatistics>> test(const Study& study);
    /// Returns the statistics of all sites, given those of test().
    virtual Result<std::vector<SiteStatistics>> gatherStatistics(const std::vector<SiteStatistics>& own) { return own; }
    /// Returns Study::measured so far. It is valid after prepare().
    [[nodiscard]] virtual std::optional<MeasuredTraffic> measured() const { return std::nullopt; }
    /// Is called when the study has its verdict. It stores what Review shows, and sets Study::repeat.
    Result<void> keepForReview(Study& study);
    [[nodiscard]] StudyImages examples(const Study& study) const { return chooseExamples(study.data, m_tests); }

protected:
    /// Loads the data of \p scenario, and divides them into m_folds.
    Result<void> loadFolds(Scenario& scenario, ColumnStatistics statistics);
    /// Returns the scenario of one run.
    /// \param site  Matters only for StudyArm::local, here and in the next function.
    [[nodiscard]] static Scenario trainingScenario(const Study& study, Training training, std::size_t site);
    /// Computes the heat maps of a training, if the study has any.
    Result<void> prepareGaussians(Training training) const;
    /// Trains one model on the simulated clock, and stores it.
    Result<TrainedArm> trainHere(const Study& study, Training training, std::size_t site) const;

    const StudyOptions& m_options;
    Folds m_folds;

private:
    PredictedSamples m_before;  ///< The answers of the study that this one repeats.
    std::vector<SiteEvaluation> m_tests;
};

}  // namespace gossip::study

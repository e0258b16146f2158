// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/bootstrap.h"
#include "engine/experiment/study/folds.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/learning/model_files/model_file.h"

namespace gossip::study {

/// Tests the models in a study's folder on the samples of one site, each model on the fold that it has not seen.
/// Threading: use from one thread at a time. The arguments must outlive the object.
class SiteTest {
public:
    /// \param site  Its index in the study. On a node, \p folds have only that site.
    SiteTest(const Study& study, std::size_t site, const Folds& folds, std::string folder);

    /// Blocks. The other members require that it has succeeded.
    Result<SiteTally> run();
    [[nodiscard]] std::string csvLines() const;  ///< One line of kScoresFile per sample.
    /// Returns a few images of each outcome, in an order that does not depend on how well they came out.
    [[nodiscard]] StudyImages examples() const;

private:
    [[nodiscard]] Result<ModelFilePtr> load(Training training, std::size_t owner) const;
    Result<void> answer(StudyArm arm, std::size_t owner, Outputs& outputs) const;

    const Study& m_study;
    std::size_t m_site;
    const Folds& m_folds;
    std::size_t m_siteInFolds;
    std::string m_folder;
    std::vector<Folds::Member> m_tested;
    SiteOutputs m_outputs;
};

std::string scoresCsvHeader(const Study& study);

/// Returns the images of the page, taking the sites and their classes in turn.
StudyImages chooseExamples(std::span<const SiteTest> sites);

}  // namespace gossip::study

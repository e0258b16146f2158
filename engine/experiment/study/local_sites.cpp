// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/atomic_file.h"
#include "engine/core/system/process.h"
#include "engine/experiment/study/site_test.h"
#include "engine/experiment/study/study_driver.h"
#include "engine/experiment/study/study_training.h"

#include <algorithm>
#include <optional>

namespace gossip {

namespace {

/// The sites of one dataset on this PC, with a simulated network between them.
class LocalSites : public study::Sites {
public:
    explicit LocalSites(const StudyOptions& options) : m_options(options) {}

    Result<StudyData> open(Scenario& scenario) override
    {
        scenario = studyScenario(scenario);
        const Result<DatasetPtr> data = m_options.load(scenario);
        Result<study::Folds> folds = data ? study::Folds::make(scenario, *data) : data.error();
        GOSSIP_TRY(folds);
        m_folds = std::move(*folds);
        return m_folds.description();
    }

    /// Each training has its own copy of the samples, so large data take turns.
    [[nodiscard]] int concurrentTrainings() const override
    {
        constexpr std::size_t kMaxBytes = 1'000'000'000;
        const LabeledSamples& samples = m_folds.data().train;
        return int(
            std::clamp<std::size_t>(kMaxBytes / (samples.pixels.size() + 3 * sizeof(float) * samples.values.size()), 1,
                                    std::size_t(threadBudget())));
    }

    Result<double> train(const Study& study, study::Training training) override
    {
        const bool isAlone = training.arm == StudyArm::local;
        Scenario scenario = study.scenario;
        scenario.seed += std::uint64_t(training.fold);
        double bytes = 0.0;
        for (std::size_t site = 0; site < (isAlone ? study.data.sites.size() : 1); ++site) {
            const DatasetPtr data = m_folds.trainingSet(training.fold, isAlone ? std::optional(site) : std::nullopt);
            const Result<study::TrainedArm> trained =
                study::train(study::armScenario(scenario, training.arm, study.hasSites()), data,
                             threadBudget() / concurrentTrainings(), m_options.shouldContinue);
            GOSSIP_TRY(trained);
            GOSSIP_TRY(study::writeFoldModel(trained->model, scenario, modelPath(m_options.folder, training, site)));
            bytes += trained->bytesSent;
        }
        return bytes;
    }

    Result<std::vector<study::SiteTally>> test(const Study& study) override
    {
        std::vector<study::SiteTally> tallies;
        std::string scores = study::scoresCsvHeader(study);
        for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
            study::SiteTest& tested = m_tests.emplace_back(study, site, m_folds, m_options.folder);
            Result<study::SiteTally> tally = m_options.shouldContinue() ? tested.run() : study::stoppedError();
            GOSSIP_TRY(tally);
            tallies.push_back(std::move(*tally));
            scores += tested.csvLines();
        }
        GOSSIP_TRY(platform::writeFileAtomically(m_options.folder + study::kScoresFile, scores));
        return tallies;
    }

    StudyImages examples() override { return study::chooseExamples(m_tests); }

private:
    const StudyOptions& m_options;
    study::Folds m_folds;
    std::vector<study::SiteTest> m_tests;
};

}  // namespace

Result<Study> runStudy(const StudyOptions& options)
{
    LocalSites sites(options);
    return drive(sites, options);
}

}  // namespace gossip

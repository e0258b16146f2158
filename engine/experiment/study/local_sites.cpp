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
        GOSSIP_TRY(data);
        if (m_options.scenario && !scenario.dataset.import.corrections.empty()) {
            GOSSIP_TRY(study::takeOverCorrections(scenario, m_options.folder));
        }
        m_before = study::readJudgedSamples(m_options.folder + study::kJudgedBeforeFile).samples;
        study::Folds::KeptFolds kept;
        for (const JudgedSample& each : m_before) {
            if (each.fold >= 0 && !(*data)->train.contents.empty()) {
                kept.emplace(each.content, each.fold);
            }
        }
        Result<study::Folds> folds = study::Folds::make(scenario, *data, study::exactStatistics, kept);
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
        if (const auto& gaussians = m_folds.gaussians()) {
            if (!gaussians->prepare(training.arm, training.fold, m_options.shouldContinue)) {
                return study::stoppedError();
            }
            bytes = study::poolingBytes(CovarianceSum::bytes(m_folds.data().features->shape.channels),
                                        isAlone ? 1 : study.data.sites.size());
        }
        for (std::size_t site = 0; site < (isAlone ? study.data.sites.size() : 1); ++site) {
            const DatasetPtr data = m_folds.trainingSet(training.fold, isAlone ? std::optional(site) : std::nullopt);
            Scenario ofArm = study::armScenario(scenario, training.arm, study.hasSites());
            if (!study::hasSomethingToLearn(study, training.arm, site)) {
                ofArm.stop = {.steps = std::uint64_t(ofArm.workers.count)};  // It only has to describe the model.
            }
            const Result<study::TrainedArm> trained =
                study::train(ofArm, data, threadBudget() / concurrentTrainings(), m_options.shouldContinue);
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

    StudyImages examples() override { return study::chooseExamples(m_folds.description(), m_tests); }

    Result<void> keepForReview(Study& study) override
    {
        if (m_folds.data().train.contents.empty()) {
            return {};  // Built-in data have no files to show or to correct.
        }
        JudgedSamples judged{m_folds.data().preprocessing, {}};
        for (const study::SiteTest& site : m_tests) {
            GOSSIP_TRY(site.appendJudged(judged.samples));
        }
        study.repeat = compareJudgments(m_before, judged.samples, goodClassOf(study.data));
        return platform::writeFileAtomically(m_options.folder + study::kJudgedFile, toBytes(judged));
    }

private:
    const StudyOptions& m_options;
    std::vector<JudgedSample> m_before;  ///< The answers of the study that this one repeats.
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

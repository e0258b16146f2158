// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/sites.h"

#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/process.h"

#include <algorithm>

namespace gossip::study {

Result<StudyData> Sites::open(Scenario& scenario)
{
    scenario = studyScenario(scenario);
    GOSSIP_TRY(loadFolds(scenario, exactStatistics));
    return m_folds.description();
}

Result<void> Sites::loadFolds(Scenario& scenario, ColumnStatistics statistics)
{
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_options.load(scenario));
    if (m_options.scenario && !scenario.dataset.import.corrections.empty()) {
        GOSSIP_TRY(takeOverCorrections(scenario, m_options.folder));
    }
    m_before = readJudgedSamples(m_options.folder + kJudgedBeforeFile).samples;
    Folds::KeptFolds kept;
    for (const JudgedSample& each : m_before) {
        if (each.fold >= 0 && !data->train.contents.empty()) {
            kept.emplace(each.content, each.fold);
        }
    }
    GOSSIP_TRY_ASSIGN(Folds folds, Folds::make(scenario, data, statistics, kept));
    m_folds = std::move(folds);
    return {};
}

/// Each training has its own copy of the samples, so large data take turns.
int Sites::concurrentTrainings() const
{
    constexpr std::size_t kMaxBytes = 1'000'000'000;
    const LabeledSamples& samples = m_folds.data().train;
    return int(std::clamp<std::size_t>(kMaxBytes / (samples.pixels.size() + 3 * sizeof(float) * samples.values.size()),
                                       1, std::size_t(threadBudget())));
}

Result<double> Sites::train(const Study& study, Training training)
{
    const bool isAlone = training.arm == StudyArm::local;
    double bytes = 0.0;
    if (m_folds.gaussians()) {
        bytes = poolingBytes(CovarianceSum::bytes(m_folds.data().features->shape.channels),
                             isAlone ? 1 : study.data.sites.size());
    }
    for (std::size_t site = 0; site < (isAlone ? study.data.sites.size() : 1); ++site) {
        GOSSIP_TRY_ASSIGN(const TrainedArm trained, trainHere(study, training, site));
        bytes += trained.bytesSent;
    }
    return bytes;
}

Scenario Sites::trainingScenario(const Study& study, Training training, std::size_t site)
{
    Scenario scenario = armScenario(study.scenario, training.arm, study.hasSites());
    scenario.seed += std::uint64_t(training.fold);
    if (!hasSomethingToLearn(study, training.arm, site)) {
        scenario.stop = {.steps = std::uint64_t(scenario.workers.count)};  // It only has to describe the model.
    }
    return scenario;
}

Result<TrainedArm> Sites::trainHere(const Study& study, Training training, std::size_t site) const
{
    if (m_folds.gaussians() && !m_folds.gaussians()->prepare(training.arm, training.fold, m_options.shouldContinue)) {
        return stoppedError();
    }
    const std::size_t siteInFolds = study.data.isOnSeveralPcs() ? 0 : site;
    const DatasetPtr data =
        m_folds.trainingSet(training.fold, training.arm == StudyArm::local ? std::optional(siteInFolds) : std::nullopt);
    Result<TrainedArm> trained = study::train(trainingScenario(study, training, site), data,
                                              threadBudget() / concurrentTrainings(), m_options.shouldContinue);
    GOSSIP_TRY(trained);
    GOSSIP_TRY(writeFoldModel(trained->model, study.scenario, modelPath(m_options.folder, training, site)));
    return trained;
}

Result<std::vector<SiteTally>> Sites::test(const Study& study)
{
    std::vector<SiteTally> tallies;
    std::string scores = scoresCsvHeader(study);
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        if (study.data.isOnThisPc(site)) {
            SiteEvaluation& tested = m_tests.emplace_back(study, site, m_folds, m_options.folder);
            GOSSIP_TRY_ASSIGN(SiteTally tally, m_options.shouldContinue() ? tested.run() : stoppedError());
            tallies.push_back(std::move(tally));
            scores += tested.csvLines();
        }
    }
    GOSSIP_TRY(platform::writeFileAtomically(m_options.folder + kScoresFile, scores));
    return tallies;
}

Result<void> Sites::keepForReview(Study& study)
{
    if (m_folds.data().train.contents.empty()) {
        return {};  // Built-in data have no files to show or to correct.
    }
    JudgedSamples judged{m_folds.data().preprocessing, {}};
    for (const SiteEvaluation& site : m_tests) {
        GOSSIP_TRY(site.appendJudged(judged.samples));
    }
    study.repeat = compareJudgments(m_before, judged.samples, goodClassOf(study.data));
    return platform::writeFileAtomically(m_options.folder + kJudgedFile, toBytes(judged));
}

}  // namespace gossip::study

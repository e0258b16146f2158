// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/sites.h"

#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/process.h"
#include "engine/core/spec/import_spec.h"
#include "engine/study/study_fold.h"

#include <algorithm>
#include <cassert>

namespace gossip::study {

namespace {

/// Lets a shared \p model, which has the Gaussian of the first site, hold those of the others for their exports.
void addSiteGaussians(TrainedModel& model, const StudyData& data, const Gaussians& gaussians, Training training)
{
    model.calibration = {.site = data.sites.front().name};
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        model.addSite({.name = data.sites[site].name}, *gaussians.of(site, training.arm, training.fold));
    }
}

}  // namespace

Result<StudyData> Sites::open(Scenario& scenario)
{
    scenario = studyScenario(scenario);
    GOSSIP_TRY(loadFolds(scenario, exactStatistics));
    return m_folds.description();
}

Result<void> Sites::loadFolds(Scenario& scenario, ColumnStatistics statistics)
{
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_options.load(scenario));
    // Only a new study has StudyOptions::scenario. A resumed one has the copy in its folder already.
    if (m_options.scenario && !scenario.dataset.import->corrections.empty()) {
        GOSSIP_TRY(takeOverCorrections(scenario, m_options.folder));
    }
    GOSSIP_TRY_ASSIGN(m_before, readPredictedSamples(m_options.folder + kEarlierPredictionsFile));
    GOSSIP_TRY_ASSIGN(m_folds, Folds::make(scenario, data, statistics, keptFolds(m_before.samples, *data)));
    return {};
}

Result<void> Sites::prepare(Study& study)
{
    std::vector<int> folds;
    std::ranges::transform(trainingsOf(study), std::back_inserter(folds), &Training::fold);
    if (m_folds.gaussians() && !m_folds.gaussians()->findPrototypes(folds, m_options.shouldContinue)) {
        return stoppedError();
    }
    return {};
}

Result<void> Sites::prepareGaussians(Training training) const
{
    const int threads = threadBudget() / concurrentTrainings();
    if (m_folds.gaussians() &&
        !m_folds.gaussians()->prepare(training.arm, training.fold, threads, m_options.shouldContinue)) {
        return stoppedError();
    }
    return {};
}

/// Each training has its own copy of the samples, so fewer run at once on large data.
int Sites::concurrentTrainings() const
{
    constexpr std::size_t kMaxBytes = 1'000'000'000;
    constexpr std::size_t kCopiesOfRow = 3;  // A table's row is held once as a sample and twice as the model's input.
    const LabeledSamples& samples = m_folds.data().train;
    const std::size_t bytesPerTraining = samples.pixels.size() + kCopiesOfRow * sizeof(float) * samples.values.size();
    return int(std::clamp<std::size_t>(kMaxBytes / bytesPerTraining, 1, std::size_t(threadBudget())));
}

Result<double> Sites::train(const Study& study, Training training)
{
    const bool isLocal = training.arm == StudyArm::local;
    const std::size_t sites = study.data.sites.size();
    double bytes = 0.0;
    const std::size_t models = isLocal ? sites : 1;
    for (std::size_t site = 0; site < models; ++site) {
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
    assert(training.fold >= 0);
    GOSSIP_TRY(prepareGaussians(training));
    std::optional<std::size_t> onlySite;
    if (training.arm == StudyArm::local) {
        onlySite = study.data.isOnSeveralNodes() ? 0 : site;  // On several nodes, m_folds has only this node's site.
    }
    const DatasetPtr data = m_folds.trainingSet(training.fold, training.arm, onlySite);
    Result<TrainedArm> trained = study::train(trainingScenario(study, training, site), data,
                                              threadBudget() / concurrentTrainings(), m_options.shouldContinue);
    GOSSIP_TRY(trained);
    if (m_folds.gaussians() && !onlySite && training.fold == study.exportedFold()) {
        addSiteGaussians(trained->model, study.data, *m_folds.gaussians(), training);
    }
    GOSSIP_TRY(writeFoldModel(trained->model, study.scenario, modelPath(m_options.folder, training, site)));
    return trained;
}

Result<std::vector<SiteCurve>> Sites::testFirstFold(Study study) const
{
    const auto setsThreshold = [good = study.data.goodClass](const Folds::Member& member) {
        return member.fold == 0 && (!good || member.partLabel == *good);
    };
    if (std::ranges::none_of(m_folds.site(0).members, setsThreshold)) {
        return std::vector<SiteCurve>();
    }
    study.data.folds = 1;
    study.data.sharesLocalModels = false;
    SiteEvaluation tested(study, std::size_t(*study.data.ownSite), m_folds, m_options.folder);
    GOSSIP_TRY_ASSIGN(const SiteStatistics own, tested.run(m_options.shouldContinue));
    return std::vector(own.arms.begin(), own.arms.end());
}

Result<std::vector<SiteStatistics>> Sites::test(const Study& study)
{
    std::vector<SiteStatistics> statistics;
    std::string scores = scoresCsvHeader(study);
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        if (study.data.isOnThisNode(site)) {
            if (!m_options.shouldContinue()) {
                return stoppedError();
            }
            SiteEvaluation& tested = m_tests.emplace_back(study, site, m_folds, m_options.folder);
            GOSSIP_TRY_ASSIGN(SiteStatistics ofSite, tested.run(m_options.shouldContinue));
            statistics.push_back(std::move(ofSite));
            scores += tested.csvLines();
        }
    }
    GOSSIP_TRY(platform::writeFileAtomically(m_options.folder + kScoresFile, scores));
    return statistics;
}

Result<void> Sites::keepForReview(Study& study)
{
    if (!m_folds.data().isFromUser()) {
        return {};  // Built-in data have no files to show or to correct.
    }
    PredictedSamples predictions{m_folds.data().import.preprocessing, {}};
    for (const SiteEvaluation& site : m_tests) {
        site.appendPredictions(predictions.samples);
    }
    study.repeat = comparePredictions(m_before.samples, predictions.samples, goodClassOf(study.data));
    return platform::writeFileAtomically(m_options.folder + kPredictionsFile, toBytes(predictions));
}

}  // namespace gossip::study

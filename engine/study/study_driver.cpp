// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_driver.h"

#include "engine/core/elapsed.h"
#include "engine/core/mutex.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/folder_lock.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/run_engine.h"
#include "engine/study/sites.h"
#include "engine/study/study_migrations.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <future>
#include <set>

namespace gossip::study {

namespace {

Result<void> checkIsFitForStudy(const Scenario& scenario)
{
    if (scenario.workload != Workload::training) {
        return error(GOSSIP_TEXT("A study compares trained models; choose data or a scenario that trains one."));
    }
    if (!scenario.model.init.empty()) {
        return error(GOSSIP_TEXT("A study cannot use model.init, whose model may have seen the test samples. To train "
                                 "again, repeat the study on all data."));
    }
    if (!isGossip(scenario.protocol.id) || !communicates(scenario.protocol)) {
        return error(GOSSIP_TEXT("protocol.id: a study compares gossip with training alone and centrally, so it needs "
                                 "a gossip protocol that exchanges models, such as gosgd-rr."));
    }
    if (!scenario.interventions.empty()) {
        return error(GOSSIP_TEXT("faults: a study trains without faults. Remove them, or use a run or a comparison."));
    }
    if (hasRandomFaults(scenario) || hasPcOfKind(scenario, PcKind::slow) || !scenario.sites.empty()) {
        return error(GOSSIP_TEXT("A study trains without faults, on equal links and PCs. Remove network.dropouts, pc "
                                 "and sites, or use a run or a comparison."));
    }
    if (scenario.network.modelMb > 0.0) {
        return error(GOSSIP_TEXT("network.model_mb: a study reports on the model that it trains. Set it to 0, or use a "
                                 "comparison."));
    }
    const StopSpec stop = studyScenario(scenario).stop;
    if (stop.epochs <= 0.0 && stop.steps == 0) {
        return error(GOSSIP_TEXT("A study needs a training budget; set stop.steps or stop.epochs."));
    }
    return {};
}

Result<Study> newStudy(const StudyOptions& options)
{
    GOSSIP_TRY(checkStudyPrices(options.prices));
    std::error_code failure;
    std::filesystem::create_directories(options.folder, failure);
    if (failure) {
        return platform::fileError(options.folder, failure);
    }
    if (!std::filesystem::is_empty(options.folder, failure)) {
        return error(GOSSIP_TEXT("%1 already exists and was not changed. Move it away, or choose another name."),
                     {options.folder});
    }
    Study study;
    study.scenario = *options.scenario;
    study.falseAlarmRate = options.falseAlarmRate;
    study.prices = options.prices;
    return study;
}

/// Only the model with heat maps can learn from good samples alone.
Result<void> checkSomeSiteIsTested(const Study& study)
{
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        const bool isTested = study.hasHeatMaps() ? study.data.hasThreshold(site) : study.data.isScored(site);
        if (isTested) {
            return {};
        }
    }
    if (study.data.isTable) {
        return error(
            GOSSIP_TEXT("A study needs a site that can test at least five good parts and one defect, and a lot "
                        "counts as one part. Add other parts or lots. If the lots do not differ, set "
                        "dataset.import.part_column to (none)."));
    }
    if (study.hasHeatMaps()) {
        return error(GOSSIP_TEXT("A study needs a site that can test at least five good parts. Add images of others."));
    }
    return error(GOSSIP_TEXT("A study needs a site that can test at least five good parts and one defect. Add "
                             "samples of other parts. Images need no defect if the pretrained model is used."));
}

/// Runs the trainings that a study has not finished, several at once, and records each in the study. After the first
/// failure, no further one begins.
class RemainingTrainings {
public:
    /// The arguments must outlive the object.
    /// \param save  Writes \p study to its folder. It is called after each training.
    RemainingTrainings(Sites& sites, Study& study, const StudyOptions& options,
                       const std::function<Result<void>()>& save)
        : m_sites(sites),
          m_study(study),
          m_options(options),
          m_save(save),
          m_before(study),
          m_trainings(trainingsOf(study))
    {}

    /// Blocks, and returns the first failure.
    Result<void> run()
    {
        m_outcome = saveProgress();
        // A training waits for executors of its own, and on a thread of TBB it could keep them from getting one.
        std::vector<std::future<void>> threads;
        for (int i = 0; i < m_sites.concurrentTrainings(); ++i) {
            threads.push_back(std::async(std::launch::async, [this] { runTrainingsInOrder(); }));
        }
        for (std::future<void>& thread : threads) {
            thread.get();
        }
        return m_outcome;
    }

private:
    /// Several nodes must train in the same order, so each thread takes the next index.
    void runTrainingsInOrder()
    {
        platform::lowerThreadPriority();
        for (std::size_t index = m_next++; index < m_trainings.size(); index = m_next++) {
            runTraining(index);
        }
    }

    void runTraining(std::size_t index)
    {
        const bool isFinished = m_before.bytesSent[index].has_value();
        if (isFinished || hasFailed()) {
            return;
        }
        if (m_options.shouldContinue()) {
            record(index, train(m_trainings[index]));
        } else {
            record(index, stoppedError());
        }
    }

    Result<double> train(Training training)
    {
        GOSSIP_TRY_ASSIGN(const double bytesSent, m_sites.train(m_before, training));
        // A site that holds its final models gets their thresholds at once, since the others may never answer again.
        const bool completesFold = training.arm == StudyArm::local && m_before.data.isOnSeveralNodes();
        if (completesFold && training.fold == 0 && m_before.exportedFold() == 0) {
            GOSSIP_TRY_ASSIGN(const std::vector<SiteCurve> curves, m_sites.testFirstFold(m_before));
            const Lock lock(m_mutex);
            m_study.ownCurves = curves;
            GOSSIP_TRY(m_save());
        }
        GOSSIP_TRY(m_sites.share(m_before, training));
        return bytesSent;
    }

    bool hasFailed()
    {
        const Lock lock(m_mutex);
        return !m_outcome;
    }

    void record(std::size_t index, const Result<double>& bytesSent)
    {
        const Lock lock(m_mutex);
        if (!m_outcome) {
            return;
        }
        if (!bytesSent) {
            m_outcome = bytesSent.error();
            return;
        }
        m_study.bytesSent[index] = *bytesSent;
        m_study.measured = m_sites.measured();
        m_outcome = saveProgress();
    }

    Result<void> saveProgress()
    {
        GOSSIP_TRY(m_save());
        const auto unfinished = std::ranges::count(m_study.bytesSent, std::optional<double>());
        m_options.onProgress(1.0 - double(unfinished) / double(m_trainings.size()));
        return {};
    }

    Sites& m_sites;
    Study& m_study;
    const StudyOptions& m_options;
    const std::function<Result<void>()>& m_save;
    const Study m_before;  ///< A copy that the trainings can read without the lock.
    const std::vector<Training> m_trainings;
    std::atomic<std::size_t> m_next = 0;
    Mutex m_mutex;  ///< Guards m_study and m_outcome while the trainings run.
    Result<void> m_outcome;
};

/// A new study records its \p data, and a resumed one must find the same again. On several PCs, the data differ only if
/// a site was left out or has consented again. The study then begins anew, because its scores, thresholds and models
/// must all come from the same samples.
Result<void> adoptData(Study& study, const StudyData& data, const StudyOptions& options)
{
    const StudyData& earlier = study.data;
    const bool isSame =
        data.sites == earlier.sites && data.classes == earlier.classes && data.ownSite == earlier.ownSite;
    const bool isCurrent = study.version == kStudyVersion;
    // A consent of version 3 does not list its samples, so nothing else has checked them.
    const bool mayDiffer = options.scenario || (data.isOnSeveralNodes() && study.version > 3);
    if (!isSame && !mayDiffer) {
        return changedDataError();
    }
    if (!isCurrent) {
        GOSSIP_TRY(restartUnderCurrentRules(study, options.folder));
    }
    if (isCurrent && data.missingSites != earlier.missingSites && isStudyFolder(options.folder)) {
        // The models that the missing sites have helped to train cannot be made again.
        const std::string sites = std::to_string(earlier.sites.size());
        GOSSIP_TRY(keepUnfinishedStudy(options.folder, "with-" + sites + "-sites"));
    }
    if (!isSame || !isCurrent) {
        study.data = data;
        study.bytesSent.clear();
        study.ownCurves.clear();
    }
    return {};
}

Result<void> trainRemaining(Sites& sites, Study& study, const StudyOptions& options,
                            const std::function<Result<void>()>& save)
{
    study.bytesSent.resize(trainingsOf(study).size());
    GOSSIP_TRY(save());
    GOSSIP_TRY(sites.prepare(study));
    const std::vector<Training> trainings = trainingsOf(study);
    for (std::size_t i = 0; i < trainings.size(); ++i) {
        if (!study.bytesSent[i] && trainings[i].fold == study.exportedFold()) {
            study.ownCurves.clear();  // They belong to models that are about to be replaced.
        }
    }
    return RemainingTrainings(sites, study, options, save).run();
}

Result<void> testAndConclude(Sites& sites, Study& study, const std::function<Result<void>()>& save)
{
    GOSSIP_TRY_ASSIGN(const std::vector<SiteStatistics> own, sites.test(study));
    if (study.data.isOnSeveralNodes()) {
        study.ownCurves.assign(own.front().arms.begin(), own.front().arms.end());
        GOSSIP_TRY(save());
        study.ownCurves.clear();
    }
    GOSSIP_TRY_ASSIGN(const std::vector<SiteStatistics> all, sites.gatherStatistics(own));
    study.measured = sites.measured();
    if (!conclude(study, all)) {
        return changedDataError();
    }
    return {};
}

Result<void> storeResult(Sites& sites, Study& study, const std::string& folder,
                         const std::function<Result<void>()>& save)
{
    GOSSIP_TRY(sites.keepForReview(study));
    if (const StudyImages images = sites.examples(study); !images.empty()) {
        GOSSIP_TRY(platform::writeFileAtomically(folder + kImagesFile, toBytes(images)));
    }
    return save();
}

/// Removes the models that are never exported, including those from before a site was left out. With their Gaussians,
/// they would take most of the folder.
void removeTestedModels(const Study& study, const std::string& folder)
{
    const std::size_t askedSites = study.data.sites.size() + study.data.missingSites.size();
    std::set<std::string> unused;
    for (const StudyArm arm : kStudyArms) {
        for (std::size_t site = 0; site < askedSites; ++site) {
            for (int fold = 0; fold <= kAllData; ++fold) {
                unused.insert(modelPath(folder, {arm, fold}, site));
            }
        }
        for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
            if (study.hasArm(arm) && study.data.isOnThisNode(site)) {
                unused.erase(modelPath(folder, {arm, study.exportedFold()}, site));
            }
        }
    }
    for (const std::string& path : unused) {
        std::error_code ignored;
        std::filesystem::remove(path, ignored);
    }
}

}  // namespace

Result<Study> drive(Sites& sites, const StudyOptions& options)
try {
    Result<Study> study = options.scenario ? newStudy(options) : readStudy(options.folder);
    if (!study || study->isComplete()) {
        return study;
    }
    GOSSIP_TRY_ASSIGN(const auto lock, platform::FolderLock::acquire(options.folder));
    const double earlierS = study->version == kStudyVersion ? study->seconds : 0.0;
    const auto began = std::chrono::steady_clock::now();
    const auto save = [&] {
        // The folder stores tenths, and the page must be the same when it is opened again.
        study->seconds = std::round(10.0 * (earlierS + secondsSince(began))) / 10.0;
        return writeStudy(*study, options.folder);
    };
    GOSSIP_TRY_ASSIGN(const StudyData data, sites.open(study->scenario));
    GOSSIP_TRY(adoptData(*study, data, options));
    GOSSIP_TRY(checkSomeSiteIsTested(*study));
    GOSSIP_TRY(trainRemaining(sites, *study, options, save));
    GOSSIP_TRY(testAndConclude(sites, *study, save));
    Result<void> stored = storeResult(sites, *study, options.folder, save);
    while (!stored && options.shouldStoreAgain(stored.error())) {
        stored = storeResult(sites, *study, options.folder, save);
    }
    GOSSIP_TRY(stored);
    removeTestedModels(*study, options.folder);
    return study;
} catch (const std::exception&) {
    return errorOfCurrentException();
}

Error changedDataError()
{
    return error(GOSSIP_TEXT(
        "The data of the sites do not fit what the study has seen so far. If they have changed, start a new study."));
}

}  // namespace gossip::study

namespace gossip {

Result<Study> runStudy(const StudyOptions& options)
{
    if (options.scenario) {
        GOSSIP_TRY(study::checkIsFitForStudy(*options.scenario));
    }
    study::Sites sites(options);
    return drive(sites, options);
}

}  // namespace gossip

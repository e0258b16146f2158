// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_driver.h"

#include "engine/core/executor.h"
#include "engine/core/mutex.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/folder_lock.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/run_engine.h"
#include "engine/study/sites.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>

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
    if (const ProtocolSpec& protocol = scenario.protocol; !isGossip(protocol.id) || !communicates(protocol)) {
        return error(GOSSIP_TEXT("protocol.id: a study compares gossip with training alone and centrally, so it needs "
                                 "a gossip protocol that exchanges models, such as gosgd-rr."));
    }
    if (!scenario.faults.empty()) {
        return error(GOSSIP_TEXT("faults: a study trains without faults. Remove them, or use a run or a comparison."));
    }
    if (const StopSpec stop = studyScenario(scenario).stop; stop.epochs <= 0.0 && stop.steps == 0) {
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
        if (study.hasHeatMaps() ? study.data.hasThreshold(site) : study.data.isScored(site)) {
            return {};
        }
    }
    if (study.data.isTable) {
        return error(
            GOSSIP_TEXT("A study needs a site that can test at least five good parts and one defect, and a lot "
                        "counts as one part. Add other parts or lots. If the lots do not differ, set "
                        "dataset.import.part_column to (none)."));
    }
    return error(study.hasHeatMaps()
                     ? GOSSIP_TEXT("A study needs a site that can test at least five good parts. Add images of others.")
                     : GOSSIP_TEXT("A study needs a site that can test at least five good parts and one defect. Add "
                                   "samples of other parts. Images need no defect if the pretrained model is used."));
}

/// \param save  Is called after each training.
Result<void> trainRemaining(Sites& sites, Study& study, const StudyOptions& options,
                            const std::function<Result<void>()>& save)
{
    const std::vector<Training> trainings = trainingsOf(study);
    study.bytesSent.resize(trainings.size());
    GOSSIP_TRY(save());
    GOSSIP_TRY(sites.prepare(study));
    const Study before = study;
    const auto record = [&]() -> Result<void> {
        GOSSIP_TRY(save());
        options.onProgress(1.0 - double(std::ranges::count(study.bytesSent, std::optional<double>())) /
                                     double(trainings.size()));
        return {};
    };
    Mutex mutex;
    Result<void> outcome = record();
    Executor executor(sites.concurrentTrainings());
    std::atomic<std::size_t> next = 0;  // Several PCs must train in the same order, which the executor does not keep.
    for (std::size_t task = 0; task < trainings.size(); ++task) {
        executor.enqueue([&] {
            const std::size_t i = next++;
            if (const Lock lock(mutex); !outcome || before.bytesSent[i]) {
                return;
            }
            const Result<double> bytes = options.shouldContinue() ? sites.train(before, trainings[i]) : stoppedError();
            const Lock lock(mutex);
            study.bytesSent[i] = bytes ? std::optional(*bytes) : std::nullopt;
            outcome = !outcome ? outcome : bytes ? record() : bytes.error();
        });
    }
    executor.wait();
    return outcome;
}

/// With their Gaussians, the models that are never exported would take most of the folder.
void removeTestedModels(const Study& study, const std::string& folder)
{
    for (const Training training : trainingsOf(study)) {
        for (std::size_t site = 0; training.fold != study.exportedFold() && site < study.data.sites.size(); ++site) {
            std::error_code ignored;
            std::filesystem::remove(modelPath(folder, training, site), ignored);
        }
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
    const auto save = [&, earlierS = study->seconds, began = std::chrono::steady_clock::now()] {
        study->seconds = earlierS + std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
        return writeStudy(*study, options.folder);
    };
    GOSSIP_TRY_ASSIGN(const StudyData data, sites.open(study->scenario));
    if (options.scenario) {
        study->data = data;
    }
    if (data.sites != study->data.sites || data.classes != study->data.classes || data.ownSite != study->data.ownSite) {
        return changedDataError();
    }
    GOSSIP_TRY(checkSomeSiteIsTested(*study));
    GOSSIP_TRY(trainRemaining(sites, *study, options, save));
    GOSSIP_TRY_ASSIGN(const std::vector<SiteTally> tallies, sites.test(*study));
    if (!conclude(*study, tallies)) {
        return changedDataError();
    }
    GOSSIP_TRY(sites.keepForReview(*study));
    if (const StudyImages images = sites.examples(*study); !images.empty()) {
        GOSSIP_TRY(platform::writeFileAtomically(options.folder + kImagesFile, toBytes(images)));
    }
    GOSSIP_TRY(save());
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
    GOSSIP_TRY(options.scenario ? study::checkIsFitForStudy(*options.scenario) : Result<void>());
    study::Sites sites(options);
    return drive(sites, options);
}

}  // namespace gossip

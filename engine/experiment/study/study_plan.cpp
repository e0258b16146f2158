// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/planning.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/learning/data/partition.h"
#include "engine/learning/nn/table_data.h"
#include "engine/run/metrics/derived_metrics.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <set>
#include <utility>

namespace gossip {

namespace {

constexpr int kStudySimulatedSites = 3;
constexpr int kMaxCentralizedBatch = 256;
constexpr double kStudyStepMs = 10.0;
constexpr double kStudyEvaluations = 10.0;

/// Replaces each group of workers by one worker, so that training alone gives one model per site.
void mergeWorkersOfEachSite(Scenario& scenario)
{
    const std::vector<int> siteOfWorker = scenario.groupOfWorker();
    WorkersSpec& workers = scenario.workers;
    if (workers.groups.size() < 2 || std::ranges::count(siteOfWorker, -1) > 0) {
        return;
    }
    if (int(workers.groups.size()) < workers.count) {
        // These settings are about single workers and have no meaning for the merged ones.
        scenario.dataset.labelNoiseByWorker.clear();
        scenario.topology = {};
        scenario.topologyChanges.clear();
        workers.speed.clear();
        workers.count = int(workers.groups.size());
        for (int site = 0; site < workers.count; ++site) {
            workers.groups[std::size_t(site)].second = {site};
        }
    }
    workers.names.assign(std::size_t(workers.count), {});
    for (const auto& [name, members] : workers.groups) {
        workers.names[std::size_t(members.front())] = name;
    }
}

/// Every arm must see equally many samples. A time limit would give the one centralized machine fewer.
StopSpec equalBudget(const Scenario& scenario)
{
    StopSpec stop{.epochs = scenario.stop.epochs, .steps = scenario.stop.steps};
    if (stop.epochs <= 0.0 && stop.steps == 0) {
        const double stepsPerWorker = std::ceil(scenario.stop.seconds * 1000.0 / scenario.workers.stepMs);
        stop.steps = std::uint64_t(stepsPerWorker) * std::uint64_t(scenario.workers.count);
    }
    return stop;
}

/// Only the final models count, so frequent evaluations would just take time.
void limitEvaluations(Scenario& scenario, std::size_t trainingSamples)
{
    const StopSpec& stop = scenario.stop;
    const double steps =
        stop.steps > 0 ? double(stop.steps) : stop.epochs * double(trainingSamples) / scenario.training.batch;
    const double seconds = steps / scenario.workers.count * scenario.workers.stepMs / 1000.0;
    constexpr double kMaxIntervalS = 3600.0;  // The limit of the key.
    scenario.evaluation.everyS = std::clamp(seconds / kStudyEvaluations, scenario.evaluation.everyS, kMaxIntervalS);
}

/// Returns true if the workers stand for sites that the data name.
bool hasRealSites(const Scenario& scenario, const Dataset& data)
{
    const auto isSite = [&data](const std::string& name) { return std::ranges::count(data.groupNames, name) > 0; };
    const PartitionKind kind = scenario.dataset.partition.kind;
    return kind == PartitionKind::sites ||
           (kind == PartitionKind::groups && std::ranges::all_of(scenario.workers.names, isSite));
}

Result<study::StudyFolder> describeStudyData(const Scenario& scenario, const Dataset& data)
{
    const Result<ClassMatrix> shares = classCounts(scenario, data);
    GOSSIP_TRY(shares);
    StudyData described;
    described.isTable = isTable(data);
    described.hasSimulatedSites = !hasRealSites(scenario, data);
    described.classes = data.classNames;
    described.goodClass = findGoodClass(data.classNames, scenario.dataset.import.goodClass);
    for (std::size_t site = 0; site < shares->size(); ++site) {
        described.sites.push_back(scenario.workerName(int(site)));
        described.training.emplace_back((*shares)[site].begin(), (*shares)[site].end());
    }
    study::StudySamples samples =
        study::samplesOf(data, described.hasSimulatedSites ? std::vector<std::string>() : described.sites);
    described.validation = study::countByClass(samples.validation, data.classNames.size());
    described.test = study::countByClass(samples.test, data.classNames.size());
    described.testParts = std::set(samples.test.parts.begin(), samples.test.parts.end()).size();
    described.hasUnsitedTestSamples =
        !described.hasSimulatedSites &&
        !std::ranges::all_of(samples.test.sites, [](study::Owner site) { return site.has_value(); });
    if (!study::Scorer(described, samples).canTest(study::Parts::own)) {
        return error(GOSSIP_TEXT("A study needs test samples of the classes that the sites train on, with both good "
                                 "parts and defects among them. Add such samples to the test set."));
    }
    return study::StudyFolder{{}, std::move(described), std::move(samples)};
}

}  // namespace

Scenario studyScenario(Scenario scenario)
{
    scenario.clock = Clock::simulated;
    scenario.nodes = {};
    scenario.faults.clear();
    if (scenario.workers.stepMs <= 0.0 || scenario.workers.measureStep) {
        scenario.workers.stepMs = kStudyStepMs;
        scenario.workers.measureStep = false;
    }
    scenario.stop = equalBudget(scenario);
    mergeWorkersOfEachSite(scenario);
    if (scenario.workers.count < 2) {
        scenario.workers = {
            .count = kStudySimulatedSites, .speed = {}, .stepMs = scenario.workers.stepMs, .names = {}, .groups = {}};
        scenario.dataset.partition = {};
    }
    for (int site = int(scenario.workers.names.size()); site < scenario.workers.count; ++site) {
        scenario.workers.names.push_back(std::to_string(site + 1));
    }
    if (!isGossip(scenario.protocol.id) || !communicates(scenario.protocol)) {
        scenario.protocol = {};
        scenario.protocol.id = "gosgd-rr";
    }
    // With the batches of all sites in one, the same learning rates suit centralized training as suit gossip.
    const int batches = std::clamp(kMaxCentralizedBatch / scenario.training.batch, 1, scenario.workers.count);
    scenario.protocolOverrides["pooled"].try_emplace("batch_multiple", batches);
    if (scenario.dataset.split.validationShare <= 0.0) {
        scenario.dataset.split.validationShare = experiment::kDefaultValidationShare;
    }
    scenario.evaluation.goal = 0.0;
    return scenario;
}

Result<ExperimentPlan> planStudy(const Scenario& scenario, const DatasetPtr& data, const DataDoubts& doubts,
                                 std::vector<std::uint64_t> seeds)
{
    if (scenario.workload != Workload::training || !data) {
        return error(GOSSIP_TEXT("A study compares trained models; choose data or a scenario that trains one."));
    }
    if (scenario.stop.epochs <= 0.0 && scenario.stop.steps == 0) {
        return error(GOSSIP_TEXT("A study needs a training budget; set stop.steps or stop.epochs."));
    }
    Scenario first = scenario;  // Simulated sites are drawn anew for each seed; the counts are those of the first.
    first.seed = seeds.empty() ? scenario.seed : seeds.front();
    Result<study::StudyFolder> described = describeStudyData(first, *data);
    GOSSIP_TRY(described);
    described->data.doubts = doubts;
    limitEvaluations(first, data->train.count());
    static_assert(kStudySeeds == kDefaultSeedCount);
    Result<ExperimentPlan> plan =
        planComparison({.experiment = ExperimentKind::study,
                        .scenario = first,
                        .protocols = {"isolated", scenario.protocol.id, "pooled"},  // In the order of StudyArm.
                        .seeds = std::move(seeds),
                        .tunes = data->validation.count() > 0,
                        .description = study::dataJson(described->data)});
    GOSSIP_TRY(plan);
    auto files = std::make_shared<ExperimentPlan::Files>();
    (*files)[study::kSamplesFile] = study::samplesCsv(described->samples, *data);
    if (const auto copied = study::samplesToCopy(described->data, described->samples.test); !copied.empty()) {
        (*files)[study::kImagesFile] = study::imagesFile(*data, copied);
    }
    plan->attachments = std::move(files);
    return plan;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
// A part of the key table: the keys of the workers, faults, clock, limits, evaluation and nodes.
#include "engine/core/philox.h"
#include "engine/scenario/keys/compound_values.h"
#include "engine/scenario/keys/rows.h"
#include "engine/scenario/scenario_validation.h"
#include "engine/scenario/site_names.h"
#include "engine/scenario/worker_count.h"

#include <algorithm>
#include <cmath>

namespace gossip::scenario {

namespace {

constexpr double kMinSpeed = 0.01;
constexpr double kMaxSpeed = 100.0;
constexpr double kMaxStepMs = 60000;

double maxWorkerCount(const Scenario& s)
{
    return s.workload == Workload::training ? kMaxTrainingWorkers : kMaxWorkers;
}

Result<void> readWorkerCount(const Json& json, const std::string& path, Scenario& s)
{
    return store(numberIn<int>(1, maxWorkerCount(s)).read(json, path), s.workers.count);
}

Result<void> drawLognormalSpeeds(const Json& json, const std::string& path, Scenario& s)
{
    GOSSIP_TRY(requireObject(json, path, {"kind", "sigma"}));
    if (json.value("kind", Json()) != Json("lognormal")) {
        return notAllowed(pathTo(path, "kind"), json.value("kind", Json()), {"lognormal"});
    }
    GOSSIP_TRY_ASSIGN(const double sigma, readNumber(json.value("sigma", Json()), pathTo(path, "sigma"), 0.0, 2.0));
    for (int worker = 0; worker < s.workers.count; ++worker) {
        RandomStream random(s.seed, RandomPurpose::speed, static_cast<std::uint32_t>(worker));
        s.workers.speed.push_back(std::clamp(std::exp(sigma * random.normal()), kMinSpeed, kMaxSpeed));
    }
    return {};
}

/// Speeds are one number for all workers, a list with one number per worker, or {"kind": "lognormal", "sigma": …},
/// which draws them from the seed with median 1.
Result<void> readSpeeds(const Json& json, const std::string& path, Scenario& s)
{
    const auto workers = std::size_t(s.workers.count);
    s.workers.speed.clear();
    if (json.is_object()) {
        return drawLognormalSpeeds(json, path, s);
    }
    if (!json.is_array()) {
        GOSSIP_TRY_ASSIGN(const double all, readNumber(json, path, kMinSpeed, kMaxSpeed));
        if (all != 1.0) {  // An empty list stands for normal speed.
            s.workers.speed.assign(workers, all);
        }
        return {};
    }
    if (json.size() != workers) {
        return error(
            GOSSIP_TEXT(
                "%1: the list has %2 entries for %3 workers; specify one per worker, or a single number for all"),
            {path, std::to_string(json.size()), std::to_string(workers)});
    }
    return store(listOf(numberIn<double>(kMinSpeed, kMaxSpeed), kMaxWorkers).read(json, path), s.workers.speed);
}

Result<void> readStepTime(const Json& json, const std::string& path, Scenario& s)
{
    s.workers.measureStep = json == "measure";
    if (s.workers.measureStep) {
        return {};
    }
    return store(readNumber(json, path, 0, kMaxStepMs), s.workers.stepMs);
}

Result<void> readSites(const Json& json, const std::string& path, Scenario& s)
{
    return store(groupsFormat(indicesFormat(s.workers.count - 1)).read(json, path), s.workers.groups);
}

Result<void> readInterventionSchedule(const Json& json, const std::string& path, Scenario& s)
{
    return store(interventionsFormat(s.workers).read(json, path), s.interventions);
}

/// Replaces a step time that the new clock does not allow by that clock's default.
void adaptStepTimeToClock(Scenario& s, const Scenario& before)
{
    if (s.clock != before.clock && (s.workers.measureStep || s.workers.stepMs == 0.0)) {
        s.workers.measureStep = false;
        s.workers.stepMs = defaultStepMs(s.clock);
    }
}

/// Gives each site the classes that it had, or else those that its first worker had. Without this, the sites and their
/// classes could only be changed together.
void adaptClassesToSites(Scenario& scenario, const Scenario& before)
{
    const Groups& earlier = before.dataset.partition.classes;
    const auto classesOf = [&](const std::string& site) {
        return std::ranges::find(earlier, site, &Groups::value_type::first);
    };
    Groups& classes = scenario.dataset.partition.classes;
    classes.clear();
    for (const auto& [site, members] : scenario.workers.groups) {
        auto held = classesOf(site);
        for (const auto& [earlierSite, earlierMembers] : before.workers.groups) {
            if (held != earlier.end()) {
                break;
            }
            const bool hadFirstWorker = std::ranges::count(earlierMembers, members.front()) > 0;
            if (hadFirstWorker) {
                held = classesOf(earlierSite);
            }
        }
        if (held != earlier.end()) {
            classes.emplace_back(site, held->second);
        }
    }
}

/// A scenario may keep the values for another clock, because a comparison or a start on several PCs changes the clock.
Requirement clockIs(const std::string& name)
{
    Requirement requirement = keyIs("clock", {name});
    requirement.isKept = true;
    return requirement;
}

void addStopKeys(const Rows& rows)
{
    rows.number("stop.epochs", GOSSIP_MEMBER(stop.epochs), 0, 1e6)
        .texts(GOSSIP_TEXT("Epoch limit"),
               GOSSIP_TEXT("Stops the run after this many passes over the training set, counted across all workers. 0 "
                           "means no limit."),
               GOSSIP_TEXT("epochs"))
        .onlyIf(trainsModel())
        .reported(Reported::always);
    rows.number("stop.seconds", GOSSIP_MEMBER(stop.seconds), 0, 1e7)
        .texts(GOSSIP_TEXT("Duration"),
               GOSSIP_TEXT("Stops the run after this many seconds, not counting pauses. 0 means no limit."),
               GOSSIP_TEXT("s"));
    rows.number("stop.steps", GOSSIP_MEMBER(stop.steps), 0, 1e12)
        .texts(GOSSIP_TEXT("Training steps"),
               GOSSIP_TEXT("Stops the run after this many steps, counted across all workers. 0 means no limit."),
               GOSSIP_TEXT("steps"));
    rows.number("stop.target_accuracy", GOSSIP_MEMBER(stop.targetAccuracy), 0, 1)
        .texts(GOSSIP_TEXT("Stop at accuracy"),
               GOSSIP_TEXT("Stops the run once this accuracy has held through an exchange. 0 turns this off."))
        .percent()
        .onlyIf(trainsModel());
}

void addEvaluationKeys(const Rows& rows)
{
    rows.number("recording.every_s", GOSSIP_MEMBER(recordingEveryS), 0.05, 3600)
        .texts(GOSSIP_TEXT("Recording interval"), GOSSIP_TEXT("Time between two recorded rows of metrics."),
               GOSSIP_TEXT("s"))
        .reported(Reported::never);
    rows.number("evaluation.every_s", GOSSIP_MEMBER(evaluation.everyS), 0, 3600)
        .texts(GOSSIP_TEXT("Evaluation interval"),
               GOSSIP_TEXT(
                   "Time between two evaluations of the models on the test set. 0 fits it to the length of the run, "
                   "and on the live clock keeps the evaluations within 8 % of the processor time. "
                   "Real PCs skip up to three in a row if fetching their models would cost more traffic than the "
                   "training."),
               GOSSIP_TEXT("s"));
    rows.number("evaluation.samples", GOSSIP_MEMBER(evaluation.samples), 0, 1e8)
        .texts(GOSSIP_TEXT("Test samples"),
               GOSSIP_TEXT("Number of test samples from which the scores are estimated "
                           "during the run. 0 uses all. The target and the final scores are always measured on all."))
        .onlyIf(trainsModel());
    rows.number("evaluation.goal", GOSSIP_MEMBER(evaluation.goal), 0, 1)
        .texts(GOSSIP_TEXT("Target accuracy"),
               GOSSIP_TEXT("The accuracy that time to target is measured against. It counts as reached once it has "
                           "held through an exchange, and does not stop the run."))
        .percent()
        .onlyIf(trainsModel());
    rows.choice("evaluation.metric", GOSSIP_MEMBER(evaluation.metric))
        .texts(
            GOSSIP_TEXT("Evaluation metric"),
            GOSSIP_TEXT("Accuracy is the fraction of test samples classified correctly. Balanced accuracy is the "
                        "mean recall over the classes, so rare classes count as much as frequent ones. The detection "
                        "rate is the share of the defects that are found at a given rate of false alarms."))
        .labels({{"accuracy", GOSSIP_TEXT("accuracy")},
                 {"balanced_accuracy", GOSSIP_TEXT("balanced accuracy")},
                 {"detection_rate", GOSSIP_TEXT("detection rate")}})
        .onlyIf(trainsModel());
    rows.number("evaluation.false_alarm_rate", GOSSIP_MEMBER(evaluation.falseAlarmRate), 0.001, 0.5)
        .texts(GOSSIP_TEXT("False alarms"), GOSSIP_TEXT("The share of good parts that a model may reject. Its "
                                                        "threshold is set to that on the good test samples."))
        .percent()
        .onlyIf(trainsModel())
        .onlyIf(keyIs("evaluation.metric", {"detection_rate"}))
        .reported(Reported::always);
    rows.number("checkpoint.every_s", GOSSIP_MEMBER(checkpointEveryS), 0, 86400)
        .texts(GOSSIP_TEXT("Checkpoint interval"),
               GOSSIP_TEXT("Wall-clock time between checkpoints, from which an interrupted run can be resumed. 0 saves "
                           "one only at the end."),
               GOSSIP_TEXT("s"))
        .reported(Reported::never);
}

void addNodesKeys(const Rows& rows)
{
    // A scenario for one PC leaves out the whole section, unless it holds values for a later start on several PCs.
    const Condition isUnused = [](const Scenario& s) {
        return s.clock != Clock::distributed && s.nodes == NodesSpec();
    };
    rows.value("nodes.hosts", GOSSIP_MEMBER(nodes.hosts), groupsFormat(replicasFormat(kMaxWorkers - 1)))
        .omittedIf(isUnused);
    rows.number("nodes.min_peers", GOSSIP_MEMBER(nodes.minPeers), 0, kMaxMembers).omittedIf(isUnused);
    rows.number("nodes.heartbeat_ms", GOSSIP_MEMBER(nodes.heartbeatMs), 20, 10000).omittedIf(isUnused);
    rows.number("nodes.silent_s", GOSSIP_MEMBER(nodes.silentS), 2, 600).omittedIf(isUnused);
    rows.number("nodes.dead_after_s", GOSSIP_MEMBER(nodes.deadAfterS), 2, 86400).omittedIf(isUnused);
    rows.number("nodes.inbox_models", GOSSIP_MEMBER(nodes.inboxModels), 1, kMaxMembers).omittedIf(isUnused);
    rows.choice("nodes.evaluation", GOSSIP_MEMBER(nodes.evaluation)).omittedIf(isUnused);
}

}  // namespace

void addWorkersKeys(const Rows& rows)
{
    rows.custom("workers.count", readWorkerCount, [](const Scenario& s) { return Json(s.workers.count); })
        .takes(Type::integer, 1, kMaxWorkers)
        .texts(GOSSIP_TEXT("Workers"),
               GOSSIP_TEXT("Number of workers. Each trains its own copy of the model on its own share of the data."))
        .followedBy([](Scenario& s, const Scenario& before) { adaptToWorkerCount(s, before.workers.count); })
        .onlyIf(dividesData())
        .reported(Reported::always)
        .maximumIn = maxWorkerCount;
    rows.custom("workers.speed", readSpeeds,
                [](const Scenario& s) { return s.workers.speed.empty() ? Json(1.0) : Json(s.workers.speed); })
        .texts(GOSSIP_TEXT("Worker speeds"))
        .onlyIf(dividesData());
    rows.custom("workers.step_ms", readStepTime,
                [](const Scenario& s) { return s.workers.measureStep ? Json("measure") : Json(s.workers.stepMs); })
        .takes(Type::number, 0, kMaxStepMs)
        .texts(GOSSIP_TEXT("Step time"),
               GOSSIP_TEXT("The duration of one training step, without waiting. In real time, it is a minimum, and 0 "
                           "runs at full speed."),
               "ms")
        .variableDefault()
        .reported(Reported::always);
    rows.number("workers.step_jitter", GOSSIP_MEMBER(workers.stepJitter), 0, 2)
        .texts(GOSSIP_TEXT("Step time jitter"), GOSSIP_TEXT("In simulated time, the random variation of the step time "
                                                            "(standard deviation of its logarithm). 0 turns this off."))
        .onlyIf(clockIs("simulated"));
    rows.names("workers.names", GOSSIP_MEMBER(workers.names), namesFormat(kMaxWorkers, kMaxNameLength))
        .texts(GOSSIP_TEXT("Worker names"),
               GOSSIP_TEXT("One name per worker, separated by commas. Empty: workers are numbered."))
        .followedBy([](Scenario& s, const Scenario& before) { adaptToSiteNames(s, before.workers); });
    rows.custom("workers.groups", readSites,
                [](const Scenario& s) { return groupsFormat(indicesFormat(kMaxWorkers)).write(s.workers.groups); })
        .texts(GOSSIP_TEXT("Workers per site"),
               GOSSIP_TEXT("The workers at each site, numbered from 0. Example: A: 0-3; B: 4-7. A worker that is "
                           "listed at several sites holds the data of all of them."))
        .enteredAs(Entry::groups)
        .followedBy([](Scenario& s, const Scenario& before) {
            adaptClassesToSites(s, before);
            adaptToSiteNames(s, before.workers);
        });
}

void addRunKeys(const Rows& rows)
{
    rows.custom("faults", readInterventionSchedule,
                [](const Scenario& s) { return interventionsFormat(s.workers).write(s.interventions); })
        .texts(GOSSIP_TEXT("Scheduled faults"));
    rows.choice("clock", GOSSIP_MEMBER(clock))
        .texts(GOSSIP_TEXT("Clock"),
               GOSSIP_TEXT("Real time is that of this PC or of several PCs. Simulated time is computed, so it is "
                           "exactly reproducible and can model more workers than this PC has cores."))
        .labels({{"live", GOSSIP_TEXT("real time (this PC)")},
                 {"simulated", GOSSIP_TEXT("simulated time")},
                 {"distributed", GOSSIP_TEXT("real time (multiple PCs)")}})
        .followedBy(adaptStepTimeToClock)
        .reported(Reported::never);
    addStopKeys(rows);
    addEvaluationKeys(rows);
    addNodesKeys(rows.onlyIf(clockIs("distributed")));
}

}  // namespace gossip::scenario

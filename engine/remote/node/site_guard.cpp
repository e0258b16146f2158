// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/site_guard.h"

#include "engine/core/system/system_info.h"
#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"
#include "engine/remote/node/memory_estimate.h"
#include "engine/remote/node/site_rules.h"
#include "engine/remote/session/agreement.h"
#include "engine/run/scenario/command_line.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::remote {

namespace {

constexpr RejectReason kSitePolicy = "site-policy";
constexpr RejectReason kMemoryLimit = "memory-limit";
constexpr double kBytesPerMb = 1e6;
/// What any run adds to an idle node: the code of the libraries, the stacks of threads and the records.
constexpr double kAnyRunBytes = 50e6;

double residentBytesNow()
{
    return double(platform::processUsage().residentBytes);
}

std::string wholeMegabytes(double bytes)
{
    return formatFixed(std::ceil(bytes / kBytesPerMb), 0);
}

bool trainsOnOwnData(const CommandLog& runLog)
{
    return runLog.run.usesUserDataset && runLog.run.scenario.workload == Workload::training;
}

/// Returns the scenario that the controller would send with these additional --set options.
Result<Scenario> scenarioWithSettings(const CommandLog& runLog, std::vector<std::string> settings)
{
    settings.emplace_back("clock=live");
    const Result<Scenario> scenario = parseScenario(runLog.manifest.scenario, settings);
    return scenario ? makeDistributedScenario(*scenario, {}) : scenario;
}

}  // namespace

SiteGuard::SiteGuard(NodeAgent::Impl& agent, const NodeOptions& options, std::function<void()> releaseEndedRun)
    : m_agent(agent),
      m_options(options),
      m_policy(options.policy),
      m_releaseEndedRun(std::move(releaseEndedRun)),
      m_name(agent.status().self),
      m_limitBytes(kBytesPerMb * double(options.policy.memoryMb)),
      m_idleBytes(residentBytesNow() + kAnyRunBytes)
{}

Result<void> SiteGuard::begin()
{
    const LocalizedText policy = describePolicy(m_policy);
    GOSSIP_TRY(m_agent.auditLog().open(m_options.folder + "/audit.jsonl"));
    GOSSIP_TRY(m_agent.auditLog().write({m_name, {}, "node-start", "accepted", {{"policy", policy.str()}}}));
    m_options.notify(policy);
    return {};
}

Result<DataOutline> SiteGuard::outline(const CommandLog& runLog, DatasetSpec spec) const
{
    if (!m_options.outline || runLog.run.scenario.workload != Workload::training) {
        return DataOutline();
    }
    spec.path = runLog.run.usesUserDataset ? m_options.dataPath : "";
    spec.import.corrections = m_options.corrections;
    return m_options.outline(spec);
}

Result<void> SiteGuard::checkOwnDataSettings(const CommandLog& runLog) const
{
    GOSSIP_TRY(checkBatches(m_name, m_policy, runLog.run.scenario));
    return checkRunLength(m_name, m_policy.minSteps, runLog.run.scenario, 0);
}

Result<void> SiteGuard::checkBeforeLoading(const CommandLog& runLog)
{
    const DatasetSpec& spec = runLog.run.scenario.dataset;
    GOSSIP_TRY(counted(kSitePolicy, checkIssuer(m_name, m_policy, runLog.manifest.issuer)));
    GOSSIP_TRY(trainsOnOwnData(runLog) ? counted(kSitePolicy, checkOwnDataSettings(runLog)) : Result<void>());
    const Result<DataOutline> wanted = outline(runLog, spec);
    if (!wanted) {
        return {};  // Loading fails at the same point, and its error is reported in a way that reveals nothing.
    }
    if (trainsOnOwnData(runLog)) {
        const Result<DataOutline> detected = outline(runLog, {});
        GOSSIP_TRY(
            counted(kSitePolicy, checkColumns(m_name, m_policy, spec, *wanted, detected ? *detected : DataOutline())));
    }
    const double loadBytes = estimateLoadBytes(runLog.run.scenario, *wanted);
    if (!fits(loadBytes)) {
        const auto estimate = [&](const Scenario& other) -> Result<double> {
            const Result<DataOutline> smaller = outline(runLog, other.dataset);
            return smaller ? Result<double>(estimateLoadBytes(other, *smaller)) : smaller.error();
        };
        // The size is stated, because an automatic one may be raised to that of another site.
        const std::vector<std::vector<std::string>> smallerImages{{"dataset.import.size=[64,64]"},
                                                                  {"dataset.import.size=[32,32]"}};
        const std::vector<std::vector<std::string>> fewerImages{{"dataset.surface.count=3000"}};
        return counted(kMemoryLimit, memoryRefusal(runLog, loadBytes, estimate,
                                                   runLog.run.usesUserDataset ? smallerImages : fewerImages));
    }
    makeRoomFor(loadBytes);
    return {};
}

Result<void> SiteGuard::checkLoaded(const CommandLog& runLog, const DatasetPtr& dataset)
{
    const Scenario& scenario = runLog.run.scenario;
    const Result<RunSetup> layout = layOutRun(scenario, m_name, runLog.run.usesUserDataset, dataset);
    if (!layout) {
        const Error why = error(GOSSIP_TEXT("%1: %2"), {m_name, layout.error().message});
        return layout.error().kind == FailureKind::memory ? counted(kMemoryLimit, why) : why;
    }
    if (trainsOnOwnData(runLog)) {
        GOSSIP_TRY(counted(kSitePolicy, checkSamples(m_name, m_policy, *layout)));
        // A proposal does not say how many samples all PCs have. The controller checks the length for the node then.
        const std::uint64_t samples = std::max<std::uint64_t>(runLog.manifest.data.samples, dataset->train.count());
        GOSSIP_TRY(runLog.manifest.initialNodes.empty()
                       ? Result<void>()
                       : counted(kSitePolicy, checkRunLength(m_name, m_policy.minSteps, scenario, samples)));
    }
    // A study holds all samples, those of the fold, and those of the lone training.
    const double loadedBytes = datasetBytes(dataset) * (runLog.manifest.studyFold ? 3.0 : 1.0);
    const double runBytes = estimateRunBytes(scenario, *layout, m_name, m_options.threads);
    if (!fits(loadedBytes + runBytes)) {
        const auto estimate = [&](const Scenario& other) -> Result<double> {
            const Result<RunSetup> smaller = layOutRun(other, m_name, runLog.run.usesUserDataset, dataset);
            GOSSIP_TRY(smaller);
            return loadedBytes + estimateRunBytes(other, *smaller, m_name, m_options.threads);
        };
        const int batch = std::max(SitePolicy().minBatch, m_policy.minBatch);
        const char* smallModel = !dataset            ? "workload_options.dimension=1000"
                                 : dataset->backbone ? "model.id=softmax"
                                                     : R"(model={"id":"softmax"})";
        return counted(kMemoryLimit,
                       memoryRefusal(runLog, loadedBytes + runBytes, estimate,
                                     {{"training.batch=" + std::to_string(std::min(batch, scenario.training.batch))},
                                      oneWorkerPerPc(scenario),
                                      {smallModel}}));
    }
    m_datasetBytes = loadedBytes;
    m_mappedBytes = dataset && dataset->backbone
                        ? sizeof(std::int16_t) *
                              double(dataset->features->shape.size() *
                                     (dataset->train.count() + dataset->validation.count() + dataset->test.count()))
                        : 0.0;
    m_runBytes = runBytes;
    makeRoomFor(runBytes);
    return {};
}

/// \param remedies  Groups of settings. The error names the first group that is enough, or else all of them if that is.
Error SiteGuard::memoryRefusal(const CommandLog& runLog, double bytes, const MemoryEstimator& estimate,
                               const std::vector<std::vector<std::string>>& remedies) const
{
    std::vector<std::vector<std::string>> trials = remedies;
    trials.emplace_back();
    for (const std::vector<std::string>& remedy : remedies) {
        trials.back().insert(trials.back().end(), remedy.begin(), remedy.end());
    }
    const std::string needed = wholeMegabytes(m_idleBytes + bytes);
    const std::string limit = std::to_string(m_policy.memoryMb);
    for (const std::vector<std::string>& settings : trials) {
        const Result<Scenario> other = scenarioWithSettings(runLog, settings);
        if (const Result<double> less = other ? estimate(*other) : other.error(); less && fits(*less)) {
            return error(GOSSIP_TEXT("%1 may need %2 MB of memory for this run, but allows only %3 MB "
                                     "(policy.memory_mb). Use %4, or ask that site to raise the limit."),
                         {m_name, needed, limit, formatSetOptions(settings)});
        }
    }
    return error(GOSSIP_TEXT("%1 may need %2 MB of memory for this run, but allows only %3 MB (policy.memory_mb). Use "
                             "smaller images or fewer samples, or ask that site to raise the limit."),
                 {m_name, needed, limit});
}

void SiteGuard::makeRoomFor(double bytes)
{
    if (residentBytesNow() + kAnyRunBytes + bytes > m_limitBytes) {
        m_releaseEndedRun();
    }
    platform::releaseFreedMemory();  // Otherwise what earlier runs have freed would count against this one.
}

Result<void> SiteGuard::checkRunning(const CommandLog& runLog)
{
    constexpr double kWithCheckpoint = 3.0;  // Leaving a run writes a checkpoint, which needs room too.
    const double fixed = m_idleBytes + m_datasetBytes;
    if (residentBytesNow() - m_mappedBytes <= fixed + std::max(m_runBytes, (m_limitBytes - fixed) / kWithCheckpoint)) {
        return {};
    }
    const Error why = error(GOSSIP_TEXT("%1 has left the run, which was growing beyond its limit of %2 MB "
                                        "(policy.memory_mb). Delay fewer messages, or communicate less often."),
                            {m_name, std::to_string(m_policy.memoryMb)});
    (void)m_agent.auditLog().write(
        {m_name, {}, "leave", "accepted", {{"run", std::to_string(runLog.run.id)}, {"reason", why.str()}}});
    return counted(kMemoryLimit, why);
}

std::uint64_t SiteGuard::privateSteps(const CommandLog& runLog) const
{
    return trainsOnOwnData(runLog) ? m_policy.minSteps : 0;
}

Result<void> SiteGuard::counted(RejectReason why, Result<void> outcome)
{
    if (!outcome) {
        m_agent.countRefusedRun(why);
    }
    return outcome;
}

Result<void> SiteGuard::recordDecision(const CommandLog& runLog, const Result<void>& decision)
{
    constexpr std::size_t kMaxReasonLength = 500;
    AuditRecord line{runLog.manifest.issuer,
                     {},
                     requestKindOf(runLog.manifest),
                     decision ? "accepted" : "refused",
                     auditDetailsOf(runLog)};
    if (decision) {
        line.details["estimated_mb"] = std::llround((m_idleBytes + m_datasetBytes + m_runBytes) / kBytesPerMb);
    } else {
        line.details["reason"] = truncateForDisplay(decision.error().str(), kMaxReasonLength);
    }
    if (!decision || runLog.manifest.initialNodes.empty()) {
        m_agent.auditLog().record(line, transport::steadyS());
        return decision;
    }
    // No flood of requests may hide a run that takes place.
    if (const Result<void> written = m_agent.auditLog().write(line); !written) {
        m_options.notify(written.error().message);
        return error(GOSSIP_TEXT("%1 cannot write its audit log. See the node's output on that PC."), {m_name});
    }
    return {};
}

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/experiment/study/study_training.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/remote/node/node_agent_impl.h"
#include "engine/remote/node/study_exchange.h"
#include "engine/remote/session/run_start.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <optional>
#include <utility>

namespace gossip {

namespace {

using namespace remote;

/// A run may go without a step for this multiple of `nodes.dead_after_s`. It covers slow links and the end of a run.
constexpr double kStudyStallFactor = 10.0;
constexpr std::size_t kMaxSitesTitleLength = 40;

/// Returns \p given as a study trains it on the PCs \p sites: each gets one worker, with the steps of a worker so far.
Scenario scenarioForSites(const Scenario& given, const std::vector<std::string>& sites)
{
    Scenario scenario = studyScenario(given);
    scenario.stop.steps = scenario.stop.steps * sites.size() / std::uint64_t(scenario.workers.count);
    scenario.workers = {
        .count = int(sites.size()), .speed = {}, .stepMs = scenario.workers.stepMs, .names = sites, .groups = {}};
    scenario.dataset.partition = {};
    scenario.topology = {};
    scenario.topologyChanges.clear();
    scenario.name = "study-" + std::to_string(transport::randomId());  // The nodes know the study by it.
    scenario.nodes = given.nodes;
    scenario.nodes.minPeers = 0;
    scenario.nodes.hosts.clear();
    std::string names;
    for (const std::string& site : sites) {
        scenario.nodes.hosts.emplace_back(site, std::vector{int(scenario.nodes.hosts.size())});
        names += (names.empty() ? "" : ", ") + site;
    }
    scenario.title = {{"en", truncateForDisplay(names, kMaxSitesTitleLength)}};  // The name is of this PC's data only.
    return scenario;
}

/// The sites of a study on several PCs. Gossip and all-reduce are ordinary runs, after which the nodes are asked to
/// keep the model, to train alone on the same fold, and finally to test. All replies are untrusted.
class StudyLeader : public study::Sites {
public:
    StudyLeader(NodeAgent& agent, NodeAgent::Impl& impl, const StudyOptions& options)
        : m_agent(agent),
          m_impl(impl),
          m_options(options)
    {}
    ~StudyLeader() override { stopOwnRun(); }

    Result<StudyData> open(Scenario& scenario) override;
    Result<double> train(const Study& study, study::Training training) override;
    Result<std::vector<study::SiteTally>> test(const Study& study) override;

private:
    using Call = StudyExchange::Call;

    Result<void> chooseSites(Scenario& scenario) const;
    Result<StudyData> runTogether(study::Training training, const DatasetPtr& localData = {});
    Result<void> poolCovariances(const StudyData& data);
    Result<void> trainAlone(const Study& study, int fold);
    Result<void> keepForExport(study::Training training, std::size_t site, const std::string& onnx) const;
    void stopOwnRun();
    /// Sends every site the request that \p fill completes for it, and returns the bodies of the replies by site.
    /// Fails if a site leaves, or if the nodes are in a run that makes no progress.
    Result<std::vector<std::string>> askAll(StudyQuestion question,
                                            const std::function<void(std::size_t site, Call&)>& fill = {});

    [[nodiscard]] const std::string& siteName(std::size_t site) const { return m_scenario.nodes.hosts[site].first; }
    [[nodiscard]] std::size_t siteCount() const { return m_scenario.nodes.hosts.size(); }

    NodeAgent& m_agent;
    NodeAgent::Impl& m_impl;
    const StudyOptions& m_options;
    Scenario m_scenario;
    NodeAgent::Impl::CommandLogPtr m_run;  ///< The run that this object has started last. The rest describe it.
    study::Training m_training;
    std::vector<RunDescription> m_descriptions;
    double m_poolingBytes = 0.0;  ///< For one fold.
};

void StudyLeader::stopOwnRun()
{
    m_impl.studies().ask({});
    if (const ClusterStatus status = m_agent.status();
        siteCount() > 0 && status.run && status.run->scenario.name == m_scenario.name) {
        (void)m_agent.stop([] { return true; });  // It fails if the run is over.
    }
}

Result<void> StudyLeader::chooseSites(Scenario& scenario) const
{
    const ClusterStatus status = m_agent.status();
    if (const std::vector<std::string> absent = absentPcs(scenario, status); !absent.empty()) {
        return error(
            GOSSIP_TEXT(
                "Invited, but not connected: %1. Start their nodes, or name the PCs of the study in nodes.hosts."),
            {formatNameList(absent)});
    }
    std::vector<std::string> sites =
        scenario.nodes.hosts.empty() ? status.connectedNodes() : std::vector<std::string>();
    for (const auto& [name, workers] : scenario.nodes.hosts) {
        sites.push_back(name);
    }
    if (sites.size() < 2 || scenario.dataset.path.empty()) {
        return error(GOSSIP_TEXT("A study on several PCs needs at least two nodes with their own data, and a scenario "
                                 "that trains on a dataset.path."));
    }
    scenario = scenarioForSites(scenario, sites);
    return {};
}

/// The nodes describe their data only after a run that their policies have accepted, so this is the first training.
Result<StudyData> StudyLeader::open(Scenario& scenario)
{
    Result<DatasetPtr> localData = DatasetPtr();
    if (std::error_code unreadable; m_options.scenario) {
        GOSSIP_TRY(chooseSites(scenario));
        Scenario withoutFeatures;
        withoutFeatures.dataset = scenario.dataset;
        localData =
            std::filesystem::exists(scenario.dataset.path, unreadable) ? m_options.load(withoutFeatures) : localData;
        GOSSIP_TRY(localData);
    }
    m_scenario = scenario;
    stopOwnRun();  // A process that was killed may have left one.
    Result<StudyData> data =
        siteCount() < 2 ? study::changedDataError() : runTogether({StudyArm::gossip, 0}, *localData);
    GOSSIP_TRY(data);
    m_scenario.dataset = m_run->run.scenario.dataset;  // The run has settled the classes and the preprocessing.
    m_scenario.dataset.path = scenario.dataset.path;
    scenario = m_scenario;
    if (data->goodClass && !scenario.model.backbone.empty()) {
        GOSSIP_TRY(poolCovariances(*data));
        return runTogether({StudyArm::gossip, 0});  // In the first run, each site had only its own covariance.
    }
    return data;
}

Result<void> StudyLeader::poolCovariances(const StudyData& data)
{
    for (int fold = 0; fold < (data.folds > 1 ? kAllData + 1 : 1); ++fold) {
        const Result<std::vector<std::string>> sums =
            askAll(StudyQuestion::sum, [fold](std::size_t, Call& call) { call.request.fold = std::uint32_t(fold); });
        GOSSIP_TRY(sums);
        CovarianceSum pooled;
        for (const std::string& bytes : *sums) {
            if (const auto sum = fromBytes<CovarianceSum>(bytes); !sum || !pooled.add(*sum)) {
                return study::changedDataError();
            }
        }
        const auto body = std::make_shared<const std::string>(toBytes(pooled));
        GOSSIP_TRY(askAll(StudyQuestion::pool, [&body, fold](std::size_t, Call& call) {
            call.request.fold = std::uint32_t(fold);
            call.body = body;
        }));
        m_poolingBytes = study::poolingBytes(pooled.triangles.size() * sizeof(float), siteCount());
    }
    return {};
}

Result<StudyData> StudyLeader::runTogether(study::Training training, const DatasetPtr& localData)
{
    Scenario scenario = study::armScenario(m_scenario, training.arm);
    scenario.seed += std::uint64_t(training.fold);
    GOSSIP_TRY(m_agent.start(scenario, m_options.shouldContinue, {.localData = localData, .studyFold = training.fold}));
    m_run = m_impl.commandLog();
    m_training = training;
    if (m_run->run.scenario.name != m_scenario.name || m_run->manifest.issuer != m_agent.status().self) {
        return error(GOSSIP_TEXT("Another run has been started on these PCs. Resume the study when it has ended."));
    }
    const Result<std::vector<std::string>> bodies = askAll(StudyQuestion::describe);
    GOSSIP_TRY(bodies);
    m_descriptions.clear();
    const std::vector<std::string>& classes = m_run->manifest.data.classes;
    StudyData all{.isOnSeveralPcs = true,
                  .classes = classes,
                  .goodClass = findGoodClass(classes, scenario.dataset.import.goodClass),
                  .sites = {},
                  .doubts = {}};
    for (std::size_t site = 0; site < siteCount(); ++site) {
        const RunDescription& told =
            m_descriptions.emplace_back(fromBytes<RunDescription>((*bodies)[site]).value_or(RunDescription()));
        const Result<Study> own = parseStudyJson(told.study);
        if (!own || own->data.classes != classes || own->data.sites.front().name != siteName(site)) {
            return study::changedDataError();
        }
        if (std::exchange(all.folds, own->data.folds) != own->data.folds && site > 0) {
            return error(
                GOSSIP_TEXT("Only one of %1 and %2 has a test set of its own. Give one to every site or to none."),
                {siteName(site - 1), siteName(site)});
        }
        all.isTable = own->data.isTable;
        all.sharesLoneModels = all.sharesLoneModels && own->data.sharesLoneModels;
        all.sourceBytes += own->data.sourceBytes;
        all.doubts.corrections.changed += own->data.doubts.corrections.changed;
        all.doubts.corrections.leftOut += own->data.doubts.corrections.leftOut;
        all.doubts.corrections.added += own->data.doubts.corrections.added;
        all.sites.push_back(own->data.sites.front());
        if (told.losesMessages) {
            all.doubts.warnings.push_back(lostMessagesWarning(siteName(site)));
        }
        if (!own->data.doubts.shortcut.text.empty()) {
            all.doubts.shortcut = {GOSSIP_TEXT("The result may look better than it is, because the data of %1 give the "
                                               "class away. See the node's output on that PC."),
                                   {siteName(site)}};
        }
        if (told.hasWarnings) {
            all.doubts.warnings.push_back(
                {GOSSIP_TEXT("%1 has warnings about its data; see the node's output on that PC."), {siteName(site)}});
        }
    }
    GOSSIP_TRY(keepForExport(training, 0, m_descriptions.front().model));
    return all;
}

Result<double> StudyLeader::train(const Study& study, study::Training training)
{
    const bool isAlone = training.arm == StudyArm::local;
    if (m_training.fold != training.fold || (!isAlone && m_training.arm != training.arm)) {
        const Result<StudyData> data = runTogether({isAlone ? StudyArm::gossip : training.arm, training.fold});
        GOSSIP_TRY(data);
        GOSSIP_TRY(data->sites == study.data.sites ? Result<void>() : study::changedDataError());
    }
    GOSSIP_TRY(isAlone ? trainAlone(study, training.fold) : Result<void>());
    double bytes = isAlone ? 0.0 : m_poolingBytes;
    for (const RunDescription& site : m_descriptions) {
        bytes += isAlone ? 0.0 : double(site.bytesSent);
    }
    return bytes;
}

Result<void> StudyLeader::trainAlone(const Study& study, int fold)
{
    const Result<std::vector<std::string>> models = askAll(StudyQuestion::trainAlone);
    GOSSIP_TRY(models);
    for (std::size_t site = 0; site < siteCount(); ++site) {
        GOSSIP_TRY(keepForExport({StudyArm::local, fold}, site, (*models)[site]));
    }
    for (std::size_t round = 1; round < siteCount() && study.data.sharesLoneModels && fold != kAllData; ++round) {
        GOSSIP_TRY(askAll(StudyQuestion::keep, [&](std::size_t site, Call& call) {
            call.request.host = std::uint32_t((site + round) % siteCount());
            call.body = std::make_shared<const std::string>((*models)[call.request.host]);
        }));
    }
    return {};
}

/// The model gets the backbone of this PC's scenario, so that a path from another PC is never opened.
Result<void> StudyLeader::keepForExport(study::Training training, std::size_t site, const std::string& onnx) const
{
    if (onnx.empty()) {
        return {};
    }
    const Result<io::TrainedModel> model = io::fromOnnx(onnx, "model.onnx");
    return model ? study::writeFoldModel(*model, m_scenario, modelPath(m_options.folder, training, site))
                 : model.error();
}

Result<std::vector<study::SiteTally>> StudyLeader::test(const Study& study)
{
    Study told;  // The nodes learn neither the prices nor the names of this PC's files.
    told.data = study.data;
    told.falseAlarmRate = study.falseAlarmRate;
    const auto body = std::make_shared<const std::string>(studyJson(told));
    const Result<std::vector<std::string>> bodies =
        askAll(StudyQuestion::test, [&body](std::size_t, Call& call) { call.body = body; });
    GOSSIP_TRY(bodies);
    std::vector<study::SiteTally> tallies;
    for (const std::string& reply : *bodies) {
        tallies.push_back(fromBytes<study::SiteTally>(reply).value_or(study::SiteTally()));
    }
    return tallies;
}

Result<std::vector<std::string>> StudyLeader::askAll(StudyQuestion question,
                                                     const std::function<void(std::size_t site, Call&)>& fill)
{
    std::vector<Call> calls;
    for (std::size_t site = 0; site < siteCount(); ++site) {
        calls.push_back({{m_impl.nodeProcess(siteName(site))}, m_run->run.id, {.question = question}});
        if (fill) {
            fill(site, calls.back());
        }
    }
    m_impl.studies().ask(std::move(calls));
    std::vector<std::string> bodies;
    Result<void> outcome;
    const double stallLimitS = kStudyStallFactor * m_scenario.nodes.deadAfterS;
    std::optional<std::uint64_t> steps;
    double progressS = transport::steadyS();
    const auto isSettled = [&] {
        if (const auto before = std::exchange(steps, m_impl.runningSteps());
            steps != before || question == StudyQuestion::trainAlone) {
            progressS = transport::steadyS();
        } else if (transport::steadyS() - progressS > stallLimitS) {
            outcome = error(GOSSIP_TEXT("A run of the study has made no progress for %1 s. Check the output of the "
                                        "nodes and the connections between them, and resume the study."),
                            {std::to_string(std::llround(stallLimitS))});
        }
        const std::vector<StudyExchange::Progress> all = m_impl.studies().progress();
        for (std::size_t site = 0; site < all.size(); ++site) {
            const auto& [answer, heardS] = all[site];
            if (answer && !answer->problem.text.empty()) {
                outcome = Error{answer->problem};
            } else if (!answer && transport::steadyS() - heardS > m_scenario.nodes.deadAfterS) {
                outcome = error(GOSSIP_TEXT("%1 has left the study. Start its node, and resume the study."),
                                {siteName(site)});
            }
        }
        return !outcome || std::ranges::all_of(all, [](const auto& each) { return each.answer.has_value(); });
    };
    GOSSIP_TRY(waitUntil(isSettled, m_options.shouldContinue, std::numeric_limits<double>::infinity()));
    GOSSIP_TRY(outcome);
    for (const StudyExchange::Progress& each : m_impl.studies().progress()) {
        bodies.push_back(each.answer->body ? *each.answer->body : std::string());
    }
    return bodies;
}

}  // namespace

Result<Study> NodeAgent::runStudy(const StudyOptions& options)
{
    if (const ClusterStatus now = status(); !now.roles.controller || !now.roles.observer) {
        return missingRoleError(now.self, now.roles.controller ? "observer" : "controller");
    }
    StudyLeader sites(*this, *m_impl, options);
    return drive(sites, options);
}

}  // namespace gossip

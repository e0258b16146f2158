// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/site_tester.h"

#include "engine/core/system/atomic_file.h"
#include "engine/core/system/files.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/study/site_test.h"
#include "engine/experiment/study/study_training.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/remote/node/site_rules.h"
#include "engine/remote/session/shared_columns.h"

#include <array>

namespace gossip::remote {

namespace {

constexpr std::size_t kMaxStudyBytes = 1'000'000;  // Of a study.json without results, and of a CovarianceSum.

std::string covariancePath(const std::string& folder, int fold)
{
    return folder + "/models/covariance" + std::to_string(fold + 1) + ".bin";
}

}  // namespace

SiteTester::SiteTester(NodeAgent::Impl& agent, const NodeOptions& options)
    : m_agent(agent),
      m_options(options),
      m_name(agent.status().self)
{}

void SiteTester::answer(const StudyExchange::Call& question)
{
    constexpr std::array kNames{"study-describe", "study-sum", "study-pool", "study-train", "study-keep", "study-test"};
    Result<std::string> reply = replyTo(question);
    AuditRecord line{question.peer.name, question.peer.host, kNames[std::size_t(question.request.question)],
                     reply ? "accepted" : "refused"};
    line.details["run"] = std::to_string(question.run);
    m_agent.auditLog().record(line, transport::steadyS());
    if (reply) {
        m_agent.studies().answer(question, {{}, std::make_shared<const std::string>(std::move(*reply))});
    } else {
        m_agent.studies().answer(question, {reply.error().message});
    }
}

Result<study::Folds> SiteTester::divide(const CommandLog& log, const DatasetPtr& data) const
{
    if (!data->doubts.toFix.empty()) {
        // A question that has arguments names folders or columns, which stay here.
        const TextArgument& question = data->doubts.toFix.front().arguments.front();
        m_options.notify(data->doubts.toFix.front());
        return error(
            GOSSIP_TEXT(
                "%1 has an open question about its data. The node's output on that PC says how to answer it. %2"),
            {m_name, question.arguments.empty() ? question : TextArgument("")});
    }
    Scenario scenario = log.run.scenario;
    scenario.dataset.partition = {};
    Result<study::Folds> folds = local(study::Folds::make(scenario, data, [](std::vector<double> numbers) {
        const ColumnSummary told = summarizeColumn(std::move(numbers));
        return std::array{told.mean, told.deviation};
    }));
    // The first run of a study precedes the pooling, and is repeated after it.
    for (int fold = 0; folds && folds->gaussians() && fold <= kAllData; ++fold) {
        if (const auto bytes = platform::readFile(covariancePath(studyFolder(log, *folds), fold), kMaxStudyBytes)) {
            if (!folds->gaussians()->setPooled(fold, fromBytes<CovarianceSum>(*bytes).value_or(CovarianceSum()))) {
                return study::changedDataError();
            }
        }
    }
    return folds;
}

Result<std::string> SiteTester::replyTo(const StudyExchange::Call& question)
{
    GOSSIP_TRY(checkIssuer(m_name, m_options.policy, question.peer.name));
    const bool isLast =
        m_last && m_last->log->run.id == question.run && m_last->log->manifest.issuer == question.peer.name;
    if (isLast && m_last->hasDiverged) {
        return study::divergedError();
    }
    if (isLast && !m_last->isFinished && m_last->losesMessages) {
        return Error{lostMessagesWarning(m_name)};  // An overloaded link also keeps a site from the final averaging.
    }
    if (!isLast || !m_last->isFinished) {
        return error(GOSSIP_TEXT("%1 has not finished a run of the study with all other PCs. See the node's output on "
                                 "that PC, and resume the study."),
                     {m_name});
    }
    const StudyQuestion kind = question.request.question;
    const std::string body = question.body ? *question.body : "";
    const auto fold = int(std::min<std::uint32_t>(question.request.fold, kAllData));
    return kind == StudyQuestion::describe     ? describe()
           : kind == StudyQuestion::sum        ? sum(fold)
           : kind == StudyQuestion::pool       ? pool(fold, body)
           : kind == StudyQuestion::trainAlone ? trainAlone()
           : kind == StudyQuestion::keep       ? keep(question.request.host, body)
                                               : test(body);
}

Study SiteTester::ownStudy() const
{
    Study own;
    own.scenario = m_last->log->run.scenario;
    own.data = m_last->folds->description();
    own.data.isOnSeveralPcs = true;
    own.data.sharesLoneModels = m_options.policy.sharesLoneModel;
    own.data.sites.front().name = m_name;
    // The doubts name files and columns, which stay here. Only a shortcut and the counts of corrections are told.
    own.data.doubts = {.shortcut = {own.data.doubts.shortcut.text.empty() ? "" : "shortcut", {}},
                       .corrections = own.data.doubts.corrections};
    return own;
}

Result<std::string> SiteTester::describe()
{
    const Scenario& scenario = m_last->log->run.scenario;
    const std::string path = modelPath(isGossip(scenario.protocol.id) ? StudyArm::gossip : StudyArm::centralized, 0);
    const Result<io::TrainedModel> model = local(io::readModel(m_last->folder + "/model.onnx"));
    GOSSIP_TRY(model);
    GOSSIP_TRY(local(study::writeFoldModel(*model, scenario, path)));
    const Result<std::string> onnx = local(io::readModelBytes(path));
    GOSSIP_TRY(onnx);
    m_agent.studies().allowBodyBytes(onnx->size() + kMaxStudyBytes);
    return toBytes(RunDescription{studyJson(ownStudy()), !m_last->folds->description().doubts.warnings.empty(),
                                  m_last->losesMessages, m_last->bytesSent, m_last->sharesFinalModel ? *onnx : ""});
}

Result<std::string> SiteTester::sum(int fold) const
{
    const auto& gaussians = m_last->folds->gaussians();
    return toBytes(gaussians ? gaussians->sum(fold) : CovarianceSum());
}

/// divide() checks the sum when it reads it.
Result<std::string> SiteTester::pool(int fold, const std::string& sum) const
{
    GOSSIP_TRY(local(platform::writeFileAtomically(covariancePath(studyFolder(), fold), sum)));
    return std::string();
}

Result<std::string> SiteTester::trainAlone()
{
    const std::string path = modelPath(StudyArm::local, ownHost());
    if (!m_last->hasTrainedAlone) {
        const DatasetPtr data = m_last->folds->trainingSet(*m_last->log->manifest.studyFold, 0);
        const Scenario scenario = study::armScenario(m_last->log->run.scenario, StudyArm::local);
        GOSSIP_TRY(checkRunLength(m_name, m_options.policy.minSteps, scenario, data->train.count()));
        const Result<study::TrainedArm> trained = local(study::train(
            scenario, data, 1, [this] { return m_options.shouldContinue() && !m_agent.proposals().pending(); }));
        GOSSIP_TRY(trained);
        GOSSIP_TRY(local(study::writeFoldModel(trained->model, scenario, path)));
        m_last->hasTrainedAlone = true;
    }
    return m_options.policy.sharesLoneModel ? local(io::readModelBytes(path)) : std::string();
}

/// Apart from its classes, the model must have the layers that the policy has accepted.
Result<std::string> SiteTester::keep(std::uint32_t owner, const std::string& onnx) const
{
    const Scenario& scenario = m_last->log->run.scenario;
    if (!m_options.policy.sharesLoneModel || owner >= scenario.nodes.hosts.size() || owner == ownHost()) {
        return policyRefusal();
    }
    const Result<io::TrainedModel> own = io::readModel(m_last->folder + "/model.onnx");
    const Result<io::TrainedModel> foreign = io::fromOnnx(onnx, "model.onnx");
    if (!own || !foreign || foreign->input != own->input ||
        !std::equal(own->layers.begin(), own->layers.end() - 1, foreign->layers.begin(), foreign->layers.end() - 1)) {
        return policyRefusal();
    }
    GOSSIP_TRY(local(study::writeFoldModel(*foreign, scenario, modelPath(StudyArm::local, owner))));
    return std::string();
}

Result<std::string> SiteTester::test(const std::string& json) const
{
    const Result<Study> asked = parseStudyJson(json);
    const Result<Study> earlier = readStudy(studyFolder());
    Study own = ownStudy();
    if (!asked || asked->data.sites.size() != own.scenario.nodes.hosts.size() ||
        asked->data.sites[ownHost()] != own.data.sites.front() || asked->data.classes != own.data.classes ||
        (isStudyFolder(studyFolder()) && (!earlier || earlier->falseAlarmRate != asked->falseAlarmRate))) {
        return study::changedDataError();
    }
    own.falseAlarmRate = asked->falseAlarmRate;
    own.data.sharesLoneModels = own.data.sharesLoneModels && asked->data.sharesLoneModels;
    own.data.sites = asked->data.sites;
    study::SiteTest tested(own, ownHost(), *m_last->folds, studyFolder());
    const Result<study::SiteTally> tally = local(tested.run());
    GOSSIP_TRY(tally);
    GOSSIP_TRY(local(platform::writeFileAtomically(studyFolder() + study::kScoresFile,
                                                   study::scoresCsvHeader(own) + tested.csvLines())));
    // The folder becomes a study in which only this site has tested, so that it can export the models that stay here.
    std::vector<study::SiteTally> tallies(own.data.sites.size());
    tallies[ownHost()] = *tally;
    for (SiteCounts& site : own.data.sites) {
        site.testSamples = site.name == m_name ? site.testSamples : std::vector<std::uint32_t>(own.data.classes.size());
        site.testParts = site.name == m_name ? site.testParts : site.testSamples;
    }
    conclude(own, tallies);  // With too few good parts here, there is no result.
    GOSSIP_TRY(local(platform::writeFileAtomically(studyFolder() + study::kImagesFile,
                                                   toBytes(study::chooseExamples(own.data, {&tested, 1})))));
    GOSSIP_TRY(local(study::writeStudy(own, studyFolder())));
    m_options.notify({GOSSIP_TEXT("This site's result, scores and models are in %1."), {studyFolder()}});
    return toBytes(*tally);
}

/// Other data, and another member's study of the same name, get another folder.
std::string SiteTester::studyFolder(const CommandLog& log, const study::Folds& folds) const
{
    const std::vector identity{log.manifest.issuer, log.run.scenario.name,
                               folds.description().sites.front().fingerprint};
    return m_options.folder + "/studies/" + weightsChecksum(toBytes(identity)).substr(0, 16);
}

std::string SiteTester::modelPath(StudyArm arm, std::size_t site) const
{
    return study::modelPath(studyFolder(), {arm, *m_last->log->manifest.studyFold}, site);
}

/// Shows an error on this PC only, because it may name a file, and returns one that can be sent.
Error SiteTester::localError(const Error& why) const
{
    m_options.notify(why.message);
    return error(GOSSIP_TEXT("%1 cannot read its data or write its files. See the node's output on that PC."),
                 {m_name});
}

Error SiteTester::policyRefusal() const
{
    return error(GOSSIP_TEXT("%1 does not send or test this model (policy.share_lone_model in its node.json)."),
                 {m_name});
}

}  // namespace gossip::remote

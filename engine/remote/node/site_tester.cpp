// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/site_tester.h"

#include "engine/core/system/files.h"
#include "engine/core/vector_ops.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/remote/node/site_rules.h"
#include "engine/run/evaluation_job.h"
#include "engine/run/scored_model.h"

#include <array>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

namespace gossip::remote {

namespace {

/// How the models of one run have answered the site's test samples.
struct StoredTest {
    std::string issuer;
    std::string proof;  ///< The proofOfTestSamples().
    std::vector<std::uint16_t> labels;
    std::vector<std::uint32_t> parts;
    std::map<std::uint32_t, study::Answers> answersByHost = {};

    void serialize(Archive& archive) { archive(issuer, proof, labels, parts, answersByHost); }
};

std::optional<StoredTest> readStoredTest(const std::string& path)
{
    constexpr std::size_t kMaxBytes = 100'000'000;
    return fromBytes<StoredTest>(platform::readFile(path, kMaxBytes).value_or(""));
}

std::vector<std::uint64_t> samplesByClass(const LabeledSamples& split, const Dataset& data)
{
    return study::countByClass({split.labels, {}, {}}, data.classNames.size());
}

}  // namespace

SiteTester::SiteTester(NodeAgent::Impl& agent, const NodeOptions& options)
    : m_agent(agent),
      m_options(options),
      m_name(agent.status().self)
{}

void SiteTester::answer(const StudyExchange::Call& question)
{
    constexpr std::array kNames{"study-describe", "study-model", "study-test", "study-count"};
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

Result<std::string> SiteTester::replyTo(const StudyExchange::Call& question)
{
    GOSSIP_TRY(checkIssuer(m_name, m_options.policy, question.peer.name));
    const StudyQuestion kind = question.request.question;
    if (kind == StudyQuestion::count) {
        return count(question);
    }
    const bool isLast =
        m_last && m_last->log->run.id == question.run && m_last->log->manifest.issuer == question.peer.name;
    if (isLast && !m_last->hasDiverged && !m_last->isFinished && m_last->losesMessages) {
        return Error{lostMessagesWarning(m_name)};  // An overloaded link also keeps a site from the final averaging.
    }
    if (!isLast || !(m_last->hasDiverged ? kind == StudyQuestion::describe : m_last->isFinished)) {
        return error(GOSSIP_TEXT("%1 has not finished a run of the study with all other PCs. See the node's output on "
                                 "that PC, and resume the study."),
                     {m_name});
    }
    return kind == StudyQuestion::describe ? describe()
           : kind == StudyQuestion::model  ? releaseModel()
                                           : test(question.request, question.body);
}

Result<std::string> SiteTester::describe()
{
    const Dataset& dataset = *m_last->dataset;
    const std::vector<std::uint32_t>& parts = dataset.test.parts;
    const std::size_t partCount = parts.empty() ? dataset.test.count() : std::set(parts.begin(), parts.end()).size();
    RunDescription description{.isTable = dataset.train.pixels.empty(),
                               .hasDiverged = m_last->hasDiverged,
                               .releasesModel = releasesModel(),
                               .losesMessages = m_last->losesMessages,
                               .bytesSent = m_last->bytesSent,
                               .training = samplesByClass(dataset.train, dataset),
                               .validation = samplesByClass(dataset.validation, dataset),
                               .test = samplesByClass(dataset.test, dataset),
                               .testParts = std::uint32_t(partCount),
                               .validationCounts = {}};
    if (!description.hasDiverged) {
        const Result<io::TrainedModel> model = ownModel();
        GOSSIP_TRY(model);
        const Result<ModelPredictions> predictions = evaluate(model->parameters);
        GOSSIP_TRY(predictions);
        description.validationCounts =
            study::tally(dataset.validation.labels, {}, {study::answersOf(predictions->validation)}).table;
        if (m_last->isAlone && releasesModel()) {
            m_agent.studies().allowBodyBytes(toBytes(model->parameters).size());
        }
    }
    return toBytes(description);
}

bool SiteTester::releasesModel() const
{
    return m_last->isAlone ? m_options.policy.sharesLoneModel : m_last->sharesFinalModel;
}

Result<std::string> SiteTester::releaseModel() const
{
    Result<io::TrainedModel> model = releasesModel() ? ownModel() : policyRefusal();
    GOSSIP_TRY(model);
    if (model->backbone) {  // Only the head is sent.
        model->backboneSource = model->backbone->name;
    }
    const Result<std::string> onnx = io::toOnnx(*model);
    return onnx ? onnx : localError(onnx.error());
}

Result<std::string> SiteTester::test(const StudyRequest& request, const MessageBody& body) const
{
    const CommandLog& runLog = *m_last->log;
    const Dataset& dataset = *m_last->dataset;
    const std::string path = testFile(runLog.run.id);
    StoredTest stored{runLog.manifest.issuer, proofOfTestSamples(m_name, dataset), dataset.test.labels,
                      dataset.test.parts};
    // A hostile member could use the id of a long forgotten run again, with other samples.
    if (auto earlier = readStoredTest(path);
        earlier && earlier->proof == stored.proof && earlier->issuer == stored.issuer) {
        stored = std::move(*earlier);
    }
    if (stored.answersByHost.contains(request.host)) {
        return std::string();
    }
    Result<io::TrainedModel> model = ownModel();
    GOSSIP_TRY(model);
    if (request.host != std::uint32_t(*runLog.findHost(m_name))) {
        // Only the parameters come from the other site. The layers are those that the policy has accepted.
        auto foreign = body ? fromBytes<std::vector<float>>(*body) : std::nullopt;
        if (!m_last->isAlone || !releasesModel() || request.host >= runLog.run.scenario.nodes.hosts.size() ||
            !foreign || foreign->size() != model->parameters.size() || !allFinite(*foreign)) {
            return policyRefusal();
        }
        model->parameters = std::move(*foreign);
    }
    const Result<ModelPredictions> predictions = evaluate(model->parameters);
    GOSSIP_TRY(predictions);
    stored.answersByHost[request.host] = study::answersOf(predictions->test, request.threshold);
    std::error_code ignored;
    std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
    const Result<void> written = platform::writeFileAtomically(path, toBytes(stored));
    return written ? Result<std::string>(std::string()) : localError(written.error());
}

Result<std::string> SiteTester::count(const StudyExchange::Call& question) const
{
    const Error lost =
        error(GOSSIP_TEXT("%1 no longer has the tests of this study, or its data have changed. Start its "
                          "node with the same data and --out folder as before, or start a new study."),
              {m_name});
    std::optional<StoredTest> samples;
    std::vector<study::Answers> models;
    std::set<std::pair<std::uint64_t, std::uint32_t>>
        listed;  // Repeats would let a request claim any amount of memory.
    for (const auto& [run, host] : question.request.models) {
        std::optional<StoredTest> stored = readStoredTest(testFile(run));
        if (!stored || stored->issuer != question.peer.name || !stored->answersByHost.contains(host) ||
            (samples && samples->proof != stored->proof) || !listed.emplace(run, host).second) {
            return lost;
        }
        models.push_back(std::move(stored->answersByHost[host]));
        samples = std::move(stored);
    }
    if (!samples) {
        return lost;
    }
    study::Tally counted = study::tally(samples->labels, samples->parts, models);
    if (question.request.proof != samples->proof) {
        counted.order.clear();
    }
    return toBytes(TestCounts{std::move(counted.table), std::move(counted.order)});
}

Result<io::TrainedModel> SiteTester::ownModel() const
{
    const std::string path = m_last->folder + "/model.onnx";
    const Result<std::string> bytes = io::readModelBytes(path);
    Result<io::TrainedModel> model = bytes ? io::fromOnnx(*bytes, path) : bytes.error();
    if (!model) {
        return localError(model.error());
    }
    return model;
}

/// \param parameters  As in io::TrainedModel, for the layers of the last run.
Result<ModelPredictions> SiteTester::evaluate(const std::vector<float>& parameters) const
{
    const CommandLog& runLog = *m_last->log;
    const Dataset& dataset = *m_last->dataset;
    const Result<RunSetup> setup =
        prepareRun(m_last->scenario, m_last->dataset, 1, runLog.shareOf(*runLog.findHost(m_name)));
    if (!setup) {
        return localError(setup.error());
    }
    FlatArray flat(setup->net->flatSize());
    setup->net->importPlain(parameters, flat);
    nn::ExecutionSlot slot(setup->net);
    const auto evaluationOn = [&](const LabeledSamples& split) {
        if (split.count() == 0) {
            return Evaluation();
        }
        EvaluationJob job(setup->net, setup->data);
        const std::size_t model = job.add(flat, {.onValidation = &split == &dataset.validation, .probabilities = true});
        while (job.runChunk(slot)) {}
        return job.result(model);
    };
    const FinalModels scored{{}, ScoredModel{-1, evaluationOn(dataset.test), evaluationOn(dataset.validation)}};
    const std::optional<int> goodClass = findGoodClass(dataset.classNames, m_last->scenario.dataset.import.goodClass);
    return predictionsOf(scored, dataset, goodClass).front();
}

std::string SiteTester::testFile(std::uint64_t run) const
{
    return m_options.folder + "/tests/" + std::to_string(run);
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

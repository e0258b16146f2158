// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/node_site.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/network/link_traffic.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/shapes.h"
#include "engine/learning/nn/table_data.h"
#include "engine/remote/session/distributed_run.h"
#include "engine/scenario/parser.h"
#include "engine/study/study_network.h"

#include <algorithm>

namespace gossip::remote {
namespace {

/// What a site shares about its folds.
struct SiteDescription {
    std::string study;  ///< The study.json of a study that has only this site, and no results or warnings.
    bool hasWarnings = false;
    /// True if something in the site's data gives the class away, so that the result may look better than it is.
    bool hasShortcut = false;

    void serialize(Archive& archive) { archive(study, hasWarnings, hasShortcut); }
};

/// What another site needs of a local model. A model's file would also tell of the site's images and of its Gaussian.
struct LocalModel {
    std::vector<std::uint16_t> classes;  ///< Indices into those of the study.
    std::vector<float> parameters;
    data::Standardization scaling;  ///< Empty with a Gaussian.

    void serialize(Archive& archive) { archive(classes, parameters, scaling.mean, scaling.deviation); }
};

/// Returns \p own with the classes and parameters of \p shared, or nullopt if those do not fit the study.
std::optional<TrainedModel> withLocalModel(TrainedModel own, const LocalModel& shared, const Study& study)
{
    own.classNames.clear();
    std::optional<int> good;
    for (const std::uint16_t label : shared.classes) {
        if (label >= study.data.classes.size()) {
            return std::nullopt;
        }
        if (label == study.data.goodClass) {
            good = int(own.classNames.size());
        }
        own.classNames.push_back(study.data.classes[label]);
    }
    const bool hasValidClassCount = own.classNames.size() >= 2 && own.classNames.size() <= study.data.classes.size();
    if (!hasValidClassCount || good.has_value() != study.data.goodClass.has_value()) {
        return std::nullopt;
    }
    // The scaling of a model with a Gaussian belongs to that Gaussian, which is never sent. Instead,
    // the other site's parameters are combined with this site's Gaussian.
    if (own.gaussian() == nullptr) {
        const auto inputs = std::size_t(own.network.input.channels);
        if (shared.scaling.mean.size() != inputs || shared.scaling.deviation.size() != inputs) {
            return std::nullopt;
        }
        own.setNetworkScaling(shared.scaling);
    }
    const auto layers = resolveModel(study.scenario.model, own.network.input, int(own.classNames.size()), good);
    if (!layers) {
        return std::nullopt;
    }
    const auto shapes = nn::layerShapes(*layers, own.network.input);
    if (!shapes) {
        return std::nullopt;
    }
    own.network.layers = *layers;
    own.network.dims.clear();
    std::ranges::transform(nn::parameterShapes(*shapes), std::back_inserter(own.network.dims),
                           &nn::ParameterShape::dims);
    own.network.parameters = shared.parameters;
    if (!own.network.hasParameters(nn::parameterShapes(*shapes))) {
        return std::nullopt;
    }
    return own;
}

/// Returns true if another site's description is that of the site \p name in the same study as \p own.
bool describesSameStudy(const StudyData& theirs, const StudyData& own, const std::string& name)
{
    return theirs.classes.size() == own.classes.size() && theirs.goodClass == own.goodClass &&
           theirs.folds == own.folds && theirs.sites.front().name == name;
}

/// Adds the totals and the warnings of another site to \p all.
void addOtherSite(StudyData& all, const StudyData& theirs, const SiteDescription& described)
{
    const std::string& name = theirs.sites.front().name;
    all.sharesLocalModels = all.sharesLocalModels && theirs.sharesLocalModels;
    all.sourceBytes += theirs.sourceBytes;
    all.warnings.corrections.changed += theirs.warnings.corrections.changed;
    all.warnings.corrections.leftOut += theirs.warnings.corrections.leftOut;
    all.warnings.corrections.added += theirs.warnings.corrections.added;
    if (described.hasShortcut && all.warnings.shortcut.text.empty()) {
        all.warnings.shortcut = {GOSSIP_TEXT("The result may look better than it is, because the data of %1 give the "
                                             "class away. Its own result says how."),
                                 {name}};
    }
    if (described.hasWarnings) {
        all.warnings.general.push_back(
            {GOSSIP_TEXT("%1 has warnings about its data, which its own result shows."), {name}});
    }
}

/// Returns the mean and the deviation of \p numbers, rounded as they may be shared.
std::array<double, 2> sharedStatistics(std::vector<double> numbers)
{
    const ColumnSummary shared = summarizeColumn(std::move(numbers));
    return {shared.mean, shared.deviation};
}

/// How far a site has got in earlier attempts.
struct SiteProgress {
    std::uint32_t trainings = 0;
    MeasuredTraffic measured;

    void serialize(Archive& archive)
    {
        constexpr double kMaxBytes = 1e15;
        archive(trainings);
        archive.bounded(measured.bytes, 0.0, kMaxBytes);
        archive.bounded(measured.heartbeatBytes, 0.0, kMaxBytes);
    }
};

/// What a site has at the end of a gossip training.
struct GossipShare {
    std::vector<float> parameters;
    std::uint64_t bytesSent = 0;
    std::uint64_t heartbeatBytes = 0;  ///< Since the end of the previous gossip training.

    void serialize(Archive& archive) { archive(parameters, bytesSent, heartbeatBytes); }
};

/// Returns the mean of the sites' parameters, or nullopt unless each has \p count finite ones.
std::optional<std::vector<float>> meanOfShares(const std::vector<GossipShare>& shares, std::size_t count)
{
    std::vector<float> mean(count);
    for (const GossipShare& share : shares) {
        if (share.parameters.size() != count || !allFinite(share.parameters)) {
            return std::nullopt;
        }
        for (std::size_t i = 0; i < count; ++i) {
            mean[i] += share.parameters[i] / float(shares.size());
        }
    }
    return mean;
}

}  // namespace

struct NodeSite::GossipRun {
    std::shared_ptr<DistributedSession> session;
    std::unique_ptr<Run> run;

    /// Without this, the destructor of the run would wait for the other sites.
    ~GossipRun() { session->abandon(); }
};

NodeSite::NodeSite(NodeNetwork& network, AuditLog& audit, const Consent& consent, const Scenario& own,
                   const LeaderHeartbeat& announced, const StudyOptions& options)
    : Sites(options),
      m_network(network),
      m_audit(audit),
      m_consent(consent),
      m_own(own),
      m_sites(consent.offer.sitesWithout(announced.leftOut)),
      m_share{announced.attempt, transport::randomId()}
{}

Error NodeSite::shareFailure(Error failure)
{
    m_sharedFailure = failure.message;
    return failure;
}

Result<std::vector<std::string>> NodeSite::exchange(const char* what, std::string own, bool isSum)
{
    // Nothing is sent that is not in the log.
    GOSSIP_TRY(m_audit.write(
        {.sender = m_name,
         .request = "send",
         .outcome = "accepted",
         .details = {{"study", std::to_string(m_consent.offer.id)}, {"what", what}, {"bytes", own.size()}}}));
    StudyExchange& exchange = m_network.studyExchange();
    m_share.isSum = isSum;
    exchange.startAllGather(m_share, std::make_shared<const std::string>(std::move(own)));
    ++m_share.step;
    m_network.setStudyState(m_consent.offer, NodeState::prepared);
    waitUntil([&] { return exchange.answer() || !m_options.shouldContinue(); });
    const MessageBody answer = exchange.answer();
    exchange.startAllGather(std::nullopt);
    if (!answer) {
        return study::stoppedError();
    }
    m_network.setStudyState(m_consent.offer, NodeState::running);
    const auto shares = fromBytes<std::vector<std::string>>(*answer);
    const std::size_t expectedCount = isSum ? 1 : m_sites.size();
    if (!shares || shares->size() != expectedCount) {
        return study::changedDataError();
    }
    // Each site but the leader has sent its share and received the answer. A sum is as large as each of its terms.
    for (std::size_t site = 1; site < m_sites.size(); ++site) {
        const std::string& share = (*shares)[isSum ? 0 : site];
        m_measured.bytes += messageTrafficBytes(double(share.size())) + messageTrafficBytes(double(answer->size()));
    }
    return *shares;
}

template <class Share>
Result<std::vector<Share>> NodeSite::gather(const char* what, const Share& own)
{
    GOSSIP_TRY_ASSIGN(const std::vector<std::string> shares, exchange(what, toBytes(own), /*isSum=*/false));
    std::vector<Share> all;
    for (std::size_t site = 0; site < shares.size(); ++site) {
        if (site == m_self) {
            all.push_back(own);  // The leader's copy of it is untrusted.
            continue;
        }
        const std::optional<Share> share = fromBytes<Share>(shares[site]);
        if (!share) {
            return study::changedDataError();
        }
        all.push_back(*share);
    }
    return all;
}

Result<StudyData> NodeSite::open(Scenario& scenario)
{
    const StudyOffer& offer = m_consent.offer;
    Scenario own = m_own;
    GOSSIP_TRY_ASSIGN(const std::vector<SiteOutline> outlines, gatherOutlines(own));
    StudyOffer ofRemaining = offer;
    ofRemaining.members = m_sites;
    const Result<Scenario> agreed = agreeOnScenario(ofRemaining, m_self, own, outlines);
    if (!agreed) {
        return shareFailure(agreed.error());
    }
    scenario = *agreed;
    m_network.setStudyState(offer, NodeState::preparing);
    GOSSIP_TRY(loadFolds(scenario, sharedStatistics));
    return describeAllSites();
}

Result<std::vector<SiteOutline>> NodeSite::gatherOutlines(Scenario& own)
{
    const auto gatherWith = [&](const Dataset& data) {
        return gather("classes and columns", outlineSite(data, own, m_consent.offer.recipe));
    };
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_options.load(own));
    GOSSIP_TRY(checkOwnData(own, data));
    GOSSIP_TRY_ASSIGN(const std::vector<SiteOutline> outlines, gatherWith(*data));
    if (!isTable(*data)) {
        return outlines;
    }
    // Only now does a site know which of its constant columns the others use, so the outlines are gathered again.
    return gatherWith(*withConstantColumns(data, own, outlines, m_options.load));
}

Result<void> NodeSite::checkOwnData(const Scenario& own, const DatasetPtr& data)
{
    if (isTable(*data) && !m_consent.offer.isOfTables()) {
        return shareFailure(error(GOSSIP_TEXT("%1 has a table, and this study is on images."), {m_name}));
    }
    if (!isTable(*data) && m_consent.offer.isOfTables()) {
        return shareFailure(error(GOSSIP_TEXT("%1 has images, and this study is on tables."), {m_name}));
    }
    if (!data->import.warnings.toFix.empty()) {
        m_sharedFailure = {GOSSIP_TEXT("%1 has an open question about its data. Answer it there, and ask again."),
                           {m_name}};
        return Error{data->import.warnings.toFix.front()};
    }
    return checkHasEnoughParts(own, data, m_name);
}

/// A site's warnings name its files and columns, so the others learn only that it has some.
Result<StudyData> NodeSite::describeAllSites()
{
    StudyData all = m_folds.description();
    all.sites.front().name = m_name;
    all.sharesLocalModels = m_consent.sharesLocalModel;
    Study own;
    own.data = all;
    own.data.warnings = {.corrections = all.warnings.corrections};
    const SiteDescription description{.study = studyJson(own),
                                      .hasWarnings = !all.warnings.general.empty(),
                                      .hasShortcut = !all.warnings.shortcut.text.empty()};
    GOSSIP_TRY_ASSIGN(const std::vector<SiteDescription> described, gather("counts", description));

    all.ownSite = int(m_self);
    for (const transport::Member& member : m_consent.offer.members) {
        if (std::ranges::count(m_sites, member) == 0) {
            all.missingSites.push_back(member.name);
        }
    }
    all.sites.clear();
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        const Result<Study> theirs = parseStudyJson(described[site].study);
        if (!theirs || !describesSameStudy(theirs->data, all, m_sites[site].name)) {
            return study::changedDataError();
        }
        all.sites.push_back(theirs->data.sites.front());
        if (site != m_self) {
            addOtherSite(all, theirs->data, described[site]);
        }
    }
    return all;
}

Result<void> NodeSite::prepare(Study& study)
{
    // A training counts as finished once it has its entry in bytesSent. A site may have been stopped before it had
    // recorded a training that the others have, so all go back to the first one that any site lacks.
    const auto unfinished = std::ranges::find(study.bytesSent, std::optional<double>());
    const SiteProgress own{std::uint32_t(unfinished - study.bytesSent.begin()),
                           study.measured.value_or(MeasuredTraffic())};
    GOSSIP_TRY_ASSIGN(const std::vector<SiteProgress> all, gather("progress", own));
    const std::uint32_t finished = std::ranges::min(all, {}, &SiteProgress::trainings).trainings;
    std::fill(study.bytesSent.begin() + finished, study.bytesSent.end(), std::nullopt);
    const auto bytesOf = [](const SiteProgress& site) { return site.measured.bytes; };
    const MeasuredTraffic earlier = std::ranges::max(all, {}, bytesOf).measured;
    m_measured.bytes += earlier.bytes;
    m_measured.heartbeatBytes += earlier.heartbeatBytes;

    GOSSIP_TRY(Sites::prepare(study));
    const std::shared_ptr<study::Gaussians>& gaussians = m_folds.gaussians();
    if (!gaussians) {
        return {};
    }
    // After the folds comes kAllData, if the exported model is trained on all data.
    for (int fold = 0; fold < study.data.folds || fold == study.exportedFold(); ++fold) {
        const double bytesBefore = m_measured.bytes;
        GOSSIP_TRY_ASSIGN(const std::vector<std::string> total,
                          exchange("covariance", toBytes(gaussians->sum(fold)), /*isSum=*/true));
        m_poolingBytes = m_measured.bytes - bytesBefore;
        const std::optional<CovarianceSum> pooled = fromBytes<CovarianceSum>(total.front());
        if (!pooled || !gaussians->setPooled(fold, *pooled)) {
            return study::changedDataError();
        }
    }
    return {};
}

Result<double> NodeSite::train(const Study& study, study::Training training)
{
    if (training.arm == StudyArm::gossip) {
        return trainByGossip(study, training.fold);
    }
    GOSSIP_TRY_ASSIGN(const study::TrainedArm local, trainHere(study, training, m_self));
    m_loneModel = local.model;
    // Training alone causes no traffic.
    return 0.0;
}

Result<void> NodeSite::share(const Study& study, study::Training training)
{
    if (training.arm == StudyArm::local && study.data.sharesLocalModels && training.fold != kAllData) {
        return exchangeLocalModels(study, training.fold, m_loneModel);
    }
    return {};
}

Result<double> NodeSite::trainByGossip(const Study& study, int fold)
{
    GOSSIP_TRY(prepareGaussians({StudyArm::gossip, fold}));
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<GossipRun> started, startGossipRun(study, fold));
    const int sites = int(m_sites.size());
    const double beganS = transport::steadyS();
    const double idleBytes = (beganS - m_trainedS) * heartbeatBytesPerS({}, sites, sites);
    GOSSIP_TRY_ASSIGN(TrainedModel model, awaitOwnModel(*started->run));
    RunUpdate end;
    started->run->drain(end);
    m_trainedS = transport::steadyS();
    const double busyBytes = (m_trainedS - beganS) * heartbeatBytesPerS(started->run->scenario().nodes, sites, sites);
    const GossipShare own{model.network.parameters, end.status.bytesSent,
                          std::uint64_t((idleBytes + busyBytes) / sites)};
    // The run lives until all have got here, because a site that is behind still needs its reports.
    const double bytesBefore = m_measured.bytes;
    GOSSIP_TRY_ASSIGN(const std::vector<GossipShare> all, gather("model after gossip", own));
    const std::optional<std::vector<float>> mean = meanOfShares(all, own.parameters.size());
    if (!mean) {
        return study::changedDataError();
    }
    model.network.parameters = *mean;
    GOSSIP_TRY(
        study::writeFoldModel(model, study.scenario, study::modelPath(m_options.folder, {StudyArm::gossip, fold}, 0)));
    m_network.forgetDropouts();
    for (const GossipShare& site : all) {
        m_measured.bytes += double(site.bytesSent);
        m_measured.heartbeatBytes += double(site.heartbeatBytes);
    }
    return m_measured.bytes - bytesBefore + m_poolingBytes;
}

Result<std::unique_ptr<NodeSite::GossipRun>> NodeSite::startGossipRun(const Study& study, int fold)
{
    const DatasetPtr data = m_folds.trainingSet(fold);
    FoldProfile profile = profileFold(*data);
    profile.process = m_network.process();
    GOSSIP_TRY_ASSIGN(const std::vector<FoldProfile> profiles, gather("means and deviations", profile));
    const std::optional<DatasetProfile> pooled = poolProfiles(*data, profiles);
    if (!pooled) {
        return study::changedDataError();
    }
    Scenario scenario = trainingScenario(study, {StudyArm::gossip, fold}, m_self);
    scenario.dataset.partition = {};
    scenario.nodes.heartbeatMs = kStudyReportEveryMs;
    // A run of a study has no observer, so each site evaluates its own model.
    scenario.nodes.evaluation = Evaluator::local;
    GOSSIP_TRY_ASSIGN(Scenario distributed, makeDistributedScenario(scenario, scenario.workers.names));
    RunManifest manifest{.scenario = toJson(distributed), .data = *pooled, .usesOwnData = true};
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        manifest.initialNodes[m_sites[site].name] = profiles[site].process;
    }
    const std::uint64_t runId = m_share.attempt + m_share.step;  // It is the same at all sites.
    GOSSIP_TRY_ASSIGN(const NodeNetwork::CommandLogPtr log, CommandLog::create(runId, manifest));
    const auto session = m_network.createSession(SessionKind::study, log, m_sites);
    auto started = std::make_unique<GossipRun>();
    started->session = session;
    // The shared scenario has no local paths. They are restored only now, so that they stay out of the manifest.
    distributed.dataset = scenario.dataset;
    GOSSIP_TRY_ASSIGN(started->run, startDistributedRun(session, distributed, data, {}));
    return started;
}

Result<TrainedModel> NodeSite::awaitOwnModel(Run& run)
{
    RunUpdate update;
    WorkerStatus own;
    waitUntil([&] {
        run.drain(update);
        own = update.status.workers[m_self];
        const bool isDone = own.steps >= stepsPerSite(run.scenario()) || own.state == WorkerState::diverged;
        return isDone || run.hasEnded() || !m_options.shouldContinue();
    });
    if (!m_options.shouldContinue()) {
        return study::stoppedError();
    }
    if (own.state == WorkerState::diverged) {
        return shareFailure({study::divergedError().message, FailureKind::diverged});
    }
    if (run.hasEnded() && run.wait().stoppedBy == StoppedBy::error) {
        return Error{run.wait().reason, run.wait().failure};
    }
    return run.trainedModel({int(m_self)});
}

/// Only the model of a site that lacks a kind of defect is tested elsewhere, so the other sites send an empty one.
Result<void> NodeSite::exchangeLocalModels(const Study& study, int fold, const TrainedModel& own)
{
    LocalModel shared;
    if (!study.data.lackedKinds(m_self).empty()) {
        for (const std::string& name : own.classNames) {
            shared.classes.push_back(
                std::uint16_t(std::ranges::find(study.data.classes, name) - study.data.classes.begin()));
        }
        shared.parameters = own.network.parameters;
        if (own.gaussian() == nullptr) {
            shared.scaling = own.networkScaling();
        }
    }
    GOSSIP_TRY_ASSIGN(const std::vector<LocalModel> all, gather("lone model", shared));
    for (std::size_t owner = 0; owner < m_sites.size(); ++owner) {
        if (owner != m_self && !study.data.lackedKinds(owner).empty()) {
            const std::optional<TrainedModel> model = withLocalModel(own, all[owner], study);
            if (!model) {
                return study::changedDataError();
            }
            GOSSIP_TRY(study::writeFoldModel(*model, study.scenario,
                                             study::modelPath(m_options.folder, {StudyArm::local, fold}, owner)));
        }
    }
    return {};
}

Result<std::vector<study::SiteStatistics>> NodeSite::gatherStatistics(const std::vector<study::SiteStatistics>& own)
{
    // A threshold is the score of one sample. Like the scaling, it is needed only for this site's own export.
    study::SiteStatistics shared = own.front();
    for (SiteCurve& arm : shared.arms) {
        arm = {.curve = arm.curve, .scaling = {}, .mistakes = arm.mistakes};
        for (OperatingPoint& point : arm.curve) {
            point.threshold = 0.0;
        }
    }
    Result<std::vector<study::SiteStatistics>> all = gather("sums of mistakes", shared);
    GOSSIP_TRY(all);
    (*all)[m_self] = own.front();
    return all;
}

}  // namespace gossip::remote

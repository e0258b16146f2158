// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/pc_site.h"

#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/shapes.h"
#include "engine/learning/nn/table_data.h"
#include "engine/remote/session/distributed_run.h"
#include "engine/scenario/parser.h"

#include <algorithm>

namespace gossip::remote {
namespace {

struct SiteDescription {
    std::string study;  ///< The study.json of a study that has only this site, and no results or warnings.
    bool hasWarnings = false;
    bool hasShortcut = false;

    void serialize(Archive& archive) { archive(study, hasWarnings, hasShortcut); }
};

/// What another site needs of a lone model. A model's file would also tell of the site's images and of its Gaussian.
struct LoneModel {
    std::vector<std::uint16_t> classes;  ///< Indices into those of the study.
    std::vector<float> parameters;
    data::Standardization scaling;  ///< Empty with a Gaussian.

    void serialize(Archive& archive) { archive(classes, parameters, scaling.mean, scaling.deviation); }
};

/// Returns \p own with the classes and parameters of \p told, or nullopt if those do not fit the study.
std::optional<TrainedModel> withLoneModel(TrainedModel own, const LoneModel& told, const Study& study)
{
    own.classNames.clear();
    std::optional<int> good;
    for (const std::uint16_t label : told.classes) {
        if (label >= study.data.classes.size()) {
            return std::nullopt;
        }
        good = label == study.data.goodClass ? int(own.classNames.size()) : good;
        own.classNames.push_back(study.data.classes[label]);
    }
    const bool hasScaling = own.whitening.empty();
    if (own.classNames.size() < 2 || own.classNames.size() > study.data.classes.size() ||
        good.has_value() != study.data.goodClass.has_value() ||
        (hasScaling &&
         (told.scaling.mean.size() != own.mean.size() || told.scaling.deviation.size() != own.mean.size()))) {
        return std::nullopt;
    }
    const auto layers = resolveModel(study.scenario.model, own.input, int(own.classNames.size()), good);
    const auto shapes = layers ? nn::layerShapes(*layers, own.input) : layers.error();
    if (!shapes) {
        return std::nullopt;
    }
    own.layers = *layers;
    own.dims.clear();
    std::ranges::transform(nn::parameterShapes(*shapes), std::back_inserter(own.dims), &nn::ParameterShape::dims);
    own.parameters = told.parameters;
    own.mean = hasScaling ? told.scaling.mean : own.mean;
    own.deviation = hasScaling ? told.scaling.deviation : own.deviation;
    return hasParameters(own, nn::parameterShapes(*shapes)) ? std::optional(own) : std::nullopt;
}

std::array<double, 2> toldStatistics(std::vector<double> numbers)
{
    const ColumnSummary told = summarizeColumn(std::move(numbers));
    return {told.mean, told.deviation};
}

}  // namespace

struct PcSite::RunOutcome {
    bool isComplete = false;  ///< True if the run has ended with the average of all sites, and none had dropped out.
    bool hasDiverged = false;
    std::uint64_t bytesSent = 0;

    void serialize(Archive& archive) { archive(isComplete, hasDiverged, bytesSent); }
};

Scenario withDataOnly(const Scenario& scenario)
{
    Scenario own;
    own.name = scenario.name;
    own.dataset = scenario.dataset;
    own.dataset.partition = {};
    return own;
}

PcSite::PcSite(PcNetwork& network, AuditLog& audit, const Consent& consent, std::uint64_t attempt,
               const StudyOptions& options)
    : Sites(options),
      m_network(network),
      m_audit(audit),
      m_consent(consent),
      m_share{attempt, transport::randomId()}
{}

Error PcSite::tell(Error failure)
{
    m_toldFailure = failure.message;
    return failure;
}

Result<std::vector<std::string>> PcSite::exchange(const char* what, std::string own, bool isSum)
{
    // Nothing is sent that is not in the log.
    GOSSIP_TRY(m_audit.write({m_name,
                              {},
                              "send",
                              "accepted",
                              {{"study", std::to_string(m_consent.offer.id)}, {"what", what}, {"bytes", own.size()}}}));
    StudyExchange& exchange = m_network.studyExchange();
    m_share.isSum = isSum;
    exchange.handIn(m_share, std::make_shared<const std::string>(std::move(own)));
    ++m_share.step;
    m_network.setStudyState(m_consent.offer, PcState::prepared);
    waitUntil([&] { return exchange.answer() || !m_options.shouldContinue(); });
    const MessageBody answer = exchange.answer();
    exchange.handIn(std::nullopt);
    if (!answer) {
        return study::stoppedError();
    }
    m_network.setStudyState(m_consent.offer, PcState::running);
    const auto shares = fromBytes<std::vector<std::string>>(*answer);
    if (!shares || shares->size() != (isSum ? 1 : m_sites.size())) {
        return study::changedDataError();
    }
    return *shares;
}

template <class Share>
Result<std::vector<Share>> PcSite::gather(const char* what, const Share& own)
{
    GOSSIP_TRY_ASSIGN(const std::vector<std::string> shares, exchange(what, toBytes(own), false));
    std::vector<Share> all;
    for (const std::string& bytes : shares) {
        const std::optional<Share> share = all.size() == m_self ? own : fromBytes<Share>(bytes);
        if (!share) {
            return study::changedDataError();
        }
        all.push_back(*share);
    }
    return all;
}

Result<StudyData> PcSite::open(Scenario& scenario)
{
    const StudyOffer& offer = m_consent.offer;
    m_network.setStudyState(offer, PcState::preparing);
    Scenario own = withDataOnly(studyScenario(scenario));
    GOSSIP_TRY_ASSIGN(const std::vector<SiteOutline> outlines, gatherOutlines(own));
    const Result<Scenario> agreed = agreeOnScenario(offer, m_self, own, outlines);
    if (!agreed) {
        return tell(agreed.error());
    }
    scenario = *agreed;
    m_network.setStudyState(offer, PcState::preparing);
    GOSSIP_TRY(loadFolds(scenario, toldStatistics));
    return describeAllSites();
}

Result<std::vector<SiteOutline>> PcSite::gatherOutlines(Scenario& own)
{
    const auto gatherWith = [&](const Dataset& data) {
        return gather("classes and columns", outlineSite(data, own, m_consent.offer.recipe));
    };
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_options.load(own));
    GOSSIP_TRY(checkOwnData(own, data));
    const Result<std::vector<SiteOutline>> first = gatherWith(*data);
    return first && isTable(*data) ? gatherWith(*withConstantColumns(data, own, *first, m_options.load)) : first;
}

/// Sums over only a few parts would show those parts.
Result<void> PcSite::checkOwnData(const Scenario& own, const DatasetPtr& data)
{
    constexpr std::size_t kMinParts = 5;
    if (isTable(*data) != m_consent.offer.isOfTables()) {
        return tell(error(isTable(*data) ? GOSSIP_TEXT("%1 has a table, and this study is on images.")
                                         : GOSSIP_TEXT("%1 has images, and this study is on tables."),
                          {m_name}));
    }
    if (!data->doubts.toFix.empty()) {
        m_toldFailure = {GOSSIP_TEXT("%1 has an open question about its data. Answer it there, and ask again."),
                         {m_name}};
        return Error{data->doubts.toFix.front()};
    }
    GOSSIP_TRY_ASSIGN(const study::Folds folds, study::Folds::make(own, data));
    const StudyData& description = folds.description();
    for (int fold = 0; fold < description.folds; ++fold) {
        std::set<std::uint64_t> parts;
        for (const study::Folds::Member& member : folds.site(0).members) {
            if (member.fold != fold && member.partLabel == description.goodClass.value_or(member.partLabel)) {
                parts.insert(member.part);
            }
        }
        if (parts.size() < kMinParts) {
            return tell(
                error(GOSSIP_TEXT("%1 has too few good parts to take part without showing them. Have at least ten "
                                  "different ones there, and ask again."),
                      {m_name}));
        }
    }
    return {};
}

/// A site's doubts name its files and columns, so the others learn only that it has some.
Result<StudyData> PcSite::describeAllSites()
{
    StudyData all = m_folds.description();
    all.sites.front().name = m_name;
    all.sharesLoneModels = m_consent.sharesLoneModel;
    Study own;
    own.data = all;
    own.data.doubts = {.corrections = all.doubts.corrections};
    GOSSIP_TRY_ASSIGN(const std::vector<SiteDescription> described,
                      gather("counts", SiteDescription{studyJson(own), !all.doubts.warnings.empty(),
                                                       !all.doubts.shortcut.text.empty()}));

    all.ownSite = int(m_self);
    all.sites.clear();
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        const SiteDescription& told = described[site];
        const std::string& name = m_sites[site].name;
        const Result<Study> theirs = parseStudyJson(told.study);
        if (!theirs || theirs->data.classes.size() != all.classes.size() || theirs->data.goodClass != all.goodClass ||
            theirs->data.folds != all.folds || theirs->data.sites.front().name != name) {
            return study::changedDataError();
        }
        all.sites.push_back(theirs->data.sites.front());
        if (site == m_self) {
            continue;
        }
        all.sharesLoneModels = all.sharesLoneModels && theirs->data.sharesLoneModels;
        all.sourceBytes += theirs->data.sourceBytes;
        all.doubts.corrections.changed += theirs->data.doubts.corrections.changed;
        all.doubts.corrections.leftOut += theirs->data.doubts.corrections.leftOut;
        all.doubts.corrections.added += theirs->data.doubts.corrections.added;
        if (told.hasShortcut && all.doubts.shortcut.text.empty()) {
            all.doubts.shortcut = {GOSSIP_TEXT("The result may look better than it is, because the data of %1 give the "
                                               "class away. Its own result says how."),
                                   {name}};
        }
        if (told.hasWarnings) {
            all.doubts.warnings.push_back(
                {GOSSIP_TEXT("%1 has warnings about its data, which its own result shows."), {name}});
        }
    }
    return all;
}

Result<void> PcSite::prepare(Study& study)
{
    // A site may have been stopped before it had recorded a training that the others have.
    const auto unfinished = std::ranges::find(study.bytesSent, std::optional<double>());
    GOSSIP_TRY_ASSIGN(const std::vector<std::uint32_t> finished,
                      gather("progress", std::uint32_t(unfinished - study.bytesSent.begin())));
    std::fill(study.bytesSent.begin() + std::ranges::min(finished), study.bytesSent.end(), std::nullopt);

    const std::shared_ptr<study::Gaussians>& gaussians = m_folds.gaussians();
    for (int fold = 0; gaussians && (fold < study.data.folds || fold == study.exportedFold()); ++fold) {
        GOSSIP_TRY_ASSIGN(const std::vector<std::string> total,
                          exchange("covariance", toBytes(gaussians->sum(fold)), true));
        const std::optional<CovarianceSum> pooled = fromBytes<CovarianceSum>(total.front());
        if (!pooled || !gaussians->setPooled(fold, *pooled)) {
            return study::changedDataError();
        }
    }
    return {};
}

Result<double> PcSite::train(const Study& study, study::Training training)
{
    if (training.arm == StudyArm::gossip) {
        return trainByGossip(study, training.fold);
    }
    GOSSIP_TRY_ASSIGN(const study::TrainedArm alone, trainHere(study, training, m_self));
    if (study.data.sharesLoneModels && training.fold != kAllData) {
        GOSSIP_TRY(exchangeLoneModels(study, training.fold, alone.model));
    }
    return 0.0;
}

Result<double> PcSite::trainByGossip(const Study& study, int fold)
{
    if (m_folds.gaussians() && !m_folds.gaussians()->prepare(StudyArm::gossip, fold, m_options.shouldContinue)) {
        return study::stoppedError();
    }
    while (true) {
        GOSSIP_TRY_ASSIGN(const RunOutcome own, runOnce(study, fold));
        GOSSIP_TRY_ASSIGN(const std::vector<RunOutcome> all, gather("end of a run", own));
        if (std::ranges::any_of(all, &RunOutcome::hasDiverged)) {
            return tell(study::divergedError());
        }
        if (std::ranges::all_of(all, &RunOutcome::isComplete)) {
            const std::size_t sumBytes =
                m_folds.gaussians() ? CovarianceSum::bytes(m_folds.data().features->shape.channels) : 0;
            double bytes = study::poolingBytes(sumBytes, m_sites.size());
            for (const RunOutcome& site : all) {
                bytes += double(site.bytesSent);
            }
            return bytes;
        }
    }
}

Result<PcSite::RunOutcome> PcSite::runOnce(const Study& study, int fold)
{
    // The run is short, and a site learns from the reports how far all are with their common budget of steps.
    constexpr double kReportEveryMs = 100.0;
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
    scenario.nodes.heartbeatMs = kReportEveryMs;
    scenario.nodes.evaluation = Evaluator::local;
    Result<Scenario> shared = makeDistributedScenario(scenario, scenario.workers.names);
    GOSSIP_TRY(shared);
    // All sites must arrive at the same scenario, although each sees the links at another moment.
    GOSSIP_TRY_ASSIGN(const auto missing, gather("missing links", pcNamed(m_network.status().pcs, m_name).unreachable));
    std::vector<PcStatus> pcs;
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        pcs.push_back({.name = m_sites[site].name, .unreachable = missing[site]});
    }
    shared = withBalancedPushes(*shared, pcs);
    RunManifest manifest{toJson(*shared), *pooled, {}, true};
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        manifest.initialNodes[m_sites[site].name] = profiles[site].process;
    }
    GOSSIP_TRY_ASSIGN(const PcNetwork::CommandLogPtr log, CommandLog::create(m_share.attempt + m_share.step, manifest));
    const auto session = m_network.createSession(PcNetwork::SessionKind::study, log, m_sites);
    shared->dataset = scenario.dataset;
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Run> run, startDistributedRun(session, *shared, data, {}));

    RunOutcome outcome{.isComplete = true};
    RunUpdate update;
    waitUntil([&] {
        const bool hasEnded = run->hasEnded();
        run->drain(update);
        // Only the leader has a link to every site.
        if (m_self == 0 && std::ranges::count(update.delta.events, EventKind::pcSilent, &Event::kind) > 0) {
            outcome.isComplete = false;
        }
        outcome.hasDiverged = update.status.workers[m_self].state == WorkerState::diverged;
        return hasEnded || outcome.hasDiverged || !m_options.shouldContinue();
    });
    if (!run->hasEnded()) {
        session->abandon();
        return outcome.hasDiverged ? Result<RunOutcome>(outcome) : study::stoppedError();
    }
    const Summary& summary = run->wait();
    if (summary.stoppedBy == "error") {
        return Error{summary.reason};
    }
    const Result<TrainedModel> model = run->trainedModel({});
    outcome.isComplete =
        outcome.isComplete && summary.outcome == RunState::finished && model && model->missingSites.empty();
    if (outcome.isComplete) {
        GOSSIP_TRY(study::writeFoldModel(*model, study.scenario,
                                         study::modelPath(m_options.folder, {StudyArm::gossip, fold}, 0)));
    }
    PcMetrics counts;
    session->fillByteCounts(counts);
    outcome.bytesSent = counts.exchangeBytes;
    return outcome;
}

/// Only the model of a site that lacks a kind of defect is tested elsewhere, so the others stay at home.
Result<void> PcSite::exchangeLoneModels(const Study& study, int fold, const TrainedModel& own)
{
    LoneModel told;
    if (!study.data.lackedKinds(m_self).empty()) {
        for (const std::string& name : own.classNames) {
            told.classes.push_back(
                std::uint16_t(std::ranges::find(study.data.classes, name) - study.data.classes.begin()));
        }
        told.parameters = own.parameters;
        if (own.whitening.empty()) {
            told.scaling = {own.mean, own.deviation};
        }
    }
    GOSSIP_TRY_ASSIGN(const std::vector<LoneModel> all, gather("lone model", told));
    for (std::size_t owner = 0; owner < m_sites.size(); ++owner) {
        if (owner != m_self && !study.data.lackedKinds(owner).empty()) {
            const std::optional<TrainedModel> model = withLoneModel(own, all[owner], study);
            if (!model) {
                return study::changedDataError();
            }
            GOSSIP_TRY(study::writeFoldModel(*model, study.scenario,
                                             study::modelPath(m_options.folder, {StudyArm::local, fold}, owner)));
        }
    }
    return {};
}

Result<std::vector<study::SiteTally>> PcSite::test(const Study& study)
{
    GOSSIP_TRY_ASSIGN(const std::vector<study::SiteTally> own, Sites::test(study));
    // A threshold is the score of one sample. Like the scaling, it is needed only for this site's own export.
    study::SiteTally told = own.front();
    for (SiteCurve& arm : told.arms) {
        arm = {.curve = arm.curve, .scaling = {}, .mistakes = arm.mistakes};
        std::ranges::for_each(arm.curve, [](OperatingPoint& point) { point.threshold = 0.0; });
    }
    Result<std::vector<study::SiteTally>> all = gather("sums of mistakes", told);
    GOSSIP_TRY(all);
    (*all)[m_self] = own.front();
    return all;
}

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/study_leader.h"

#include "engine/core/system/files.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/onnx_reader.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::remote {

namespace {

/// A run may go without a step for this multiple of `nodes.dead_after_s`. It covers slow links and the end of a run.
constexpr double kStudyStallFactor = 10.0;

Error implausibleReplyError()
{
    return error(GOSSIP_TEXT("The replies of the PCs do not fit together. If the data of a site have changed, start a "
                             "new study."));
}

/// Adds a site's numbers of samples to \p sums. Returns false if they are not possible.
bool addSamplesByClass(std::vector<std::uint64_t>& sums, const std::vector<std::uint64_t>& counts)
{
    std::uint64_t total = 0;
    for (std::size_t label = 0; label < std::min(sums.size(), counts.size()); ++label) {
        sums[label] += std::min<std::uint64_t>(counts[label], study::kMaxCountedSamples);
        total += sums[label];
    }
    return counts.size() == sums.size() && total < study::kMaxCountedSamples;
}

/// Returns test samples of no site, with the class sizes of \p data. That is all that a threshold depends on.
study::SplitSamples unsitedTestSamples(const StudyData& data)
{
    study::SplitSamples test;
    for (std::size_t label = 0; label < data.test.size(); ++label) {
        test.labels.insert(test.labels.end(), data.test[label], std::uint16_t(label));
    }
    test.sites.resize(test.labels.size());
    return test;
}

}  // namespace

StudyLeader::StudyLeader(NodeAgent& agent, NodeAgent::Impl& impl, const SiteStudyOptions& options,
                         study::SiteStudy sites)
    : m_agent(agent),
      m_impl(impl),
      m_options(options),
      m_sites(std::move(sites))
{}

Result<void> StudyLeader::run()
{
    stopOwnRun();  // A process that was killed may have left one.
    const Result<void> outcome = runSeeds();
    m_impl.studies().ask({});
    if (!outcome) {
        stopOwnRun();
    }
    return outcome;
}

void StudyLeader::stopOwnRun()
{
    if (const ClusterStatus status = m_agent.status(); status.run && status.run->scenario.name == m_sites.runName) {
        (void)m_agent.stop([] { return true; });  // It fails if the run is over.
    }
}

Result<void> StudyLeader::runSeeds()
{
    while (m_sites.countedSeeds < m_sites.seeds.size()) {
        const Result<ExperimentPlan> plan =
            planComparison({.experiment = ExperimentKind::study,
                            .scenario = m_sites.scenario,
                            .protocols = {"isolated", m_sites.scenario.protocol.id, "allreduce"},  // As in StudyArm.
                            .seeds = m_sites.seeds,
                            .tunes = true});
        GOSSIP_TRY(plan);
        m_fewestRuns = plan->totalRuns;
        const std::uint64_t seed = m_sites.seeds[m_sites.countedSeeds];
        for (const StudyArm arm : kStudyArms) {
            std::vector<double> rates = m_sites.countedSeeds == 0 ? plan->learningRates : std::vector<double>();
            for (std::size_t site = 0; m_sites.countedSeeds > 0 && site < siteCount(); ++site) {
                rates.push_back(m_sites.tunedRate(arm, site));
            }
            for (const double rate : rates) {
                if (m_sites.findRun(arm, seed, rate) == nullptr) {
                    const auto index = std::size_t(arm);
                    GOSSIP_TRY(train(*plan, {{}, plan->arms[index].protocol, seed, index, rate}));
                }
            }
        }
        GOSSIP_TRY(collectCounts());
    }
    return {};
}

Result<void> StudyLeader::start(const ExperimentPlan& plan, const Trial& trial)
{
    Result<Scenario> scenario = trialScenario(plan, trial);
    GOSSIP_TRY(scenario);
    scenario->name = m_sites.runName;
    scenario->dataset = m_sites.scenario.dataset;  // The first run has settled the classes and the preprocessing.
    if (StudyArm(trial.arm) == StudyArm::local) {
        scenario->nodes.evaluation = Evaluator::local;  // No observer gets a lone model.
    }
    const bool isFirst = m_sites.runs.empty() && m_options.newStudy;
    GOSSIP_TRY(m_agent.start(*scenario, m_options.shouldContinue,
                             {.localData = isFirst ? m_options.newStudy->localData : nullptr, .unitesClasses = true}));
    m_run = m_impl.commandLog();
    const Scenario& agreed = m_run->run.scenario;
    if (agreed.name != m_sites.runName || m_run->manifest.issuer != m_agent.status().self) {
        return error(GOSSIP_TEXT("Another run has been started on these PCs. Resume the study when it has ended."));
    }
    if (isFirst) {
        m_sites.scenario.dataset = agreed.dataset;
        m_sites.scenario.dataset.path = scenario->dataset.path;
    }
    return {};
}

Result<void> StudyLeader::train(const ExperimentPlan& plan, const Trial& trial)
{
    GOSSIP_TRY(start(plan, trial));
    const Result<std::vector<RunDescription>> descriptions = describeRun();
    GOSSIP_TRY(descriptions);
    GOSSIP_TRY(learnAboutData(*descriptions));
    study::SiteRun run{.id = m_run->run.id,
                       .arm = StudyArm(trial.arm),
                       .seed = trial.seed,
                       .learningRate = *trial.learningRate,
                       .hasDiverged = std::ranges::any_of(*descriptions, &RunDescription::hasDiverged),
                       .thresholds = std::vector(siteCount(), InspectionRule().threshold),
                       .validationErrors = std::vector(siteCount(), 1.0)};
    if (run.hasDiverged) {
        stopOwnRun();  // The other workers may be waiting for the one that has diverged.
    } else {
        GOSSIP_TRY(chooseThresholds(*descriptions, run));
        GOSSIP_TRY(testModels(run, std::ranges::all_of(*descriptions, &RunDescription::releasesModel)));
    }
    std::vector<LocalizedText>& warnings = m_sites.data.doubts.warnings;
    for (std::size_t site = 0; site < siteCount() && !run.hasDiverged; ++site) {
        run.bytesSent += double((*descriptions)[site].bytesSent);
        const LocalizedText warning = lostMessagesWarning(siteName(site));
        if (run.arm == StudyArm::gossip && (*descriptions)[site].losesMessages &&
            std::ranges::count(warnings, warning.str(), &LocalizedText::str) == 0) {
            warnings.insert(warnings.begin(), warning);
        }
    }
    m_sites.runs.push_back(std::move(run));
    return save();
}

/// The nodes reply when the run has ended.
Result<std::vector<RunDescription>> StudyLeader::describeRun()
{
    const Result<std::vector<std::string>> bodies = askAll(StudyQuestion::describe);
    GOSSIP_TRY(bodies);
    std::vector<RunDescription> descriptions;
    for (const std::string& body : *bodies) {
        std::optional<RunDescription> description = fromBytes<RunDescription>(body);
        if (!description) {
            return implausibleReplyError();
        }
        descriptions.push_back(std::move(*description));
    }
    return descriptions;
}

/// Describes the data after the first run, and fails if they differ after a later one.
Result<void> StudyLeader::learnAboutData(const std::vector<RunDescription>& descriptions)
{
    StudyData seen{.isTable = descriptions.front().isTable,
                   .isOnSeveralPcs = true,
                   .sites = m_sites.data.sites,
                   .classes = m_run->manifest.data.classes,
                   .goodClass = findGoodClass(m_run->manifest.data.classes, m_sites.scenario.dataset.import.goodClass),
                   .training = {},
                   .validation = std::vector<std::uint64_t>(m_run->manifest.data.classes.size()),
                   .test = std::vector<std::uint64_t>(m_run->manifest.data.classes.size()),
                   .doubts = m_sites.data.doubts};
    for (const RunDescription& site : descriptions) {
        if (site.training.size() != seen.classes.size() || !addSamplesByClass(seen.validation, site.validation) ||
            !addSamplesByClass(seen.test, site.test)) {
            return implausibleReplyError();
        }
        seen.training.push_back(site.training);
        seen.testParts += site.testParts;
    }
    if (!m_sites.runs.empty()) {
        const StudyData& known = m_sites.data;
        const bool isSame = seen.classes == known.classes && seen.training == known.training && seen.test == known.test;
        return isSame ? Result<void>() : implausibleReplyError();
    }
    if (const study::StudySamples samples{unsitedTestSamples(seen), {}};
        !study::Scorer(seen, samples).canTest(study::Parts::own)) {
        return error(GOSSIP_TEXT("A study needs test samples of the classes that the sites train on, with both good "
                                 "parts and defects among them. Add such samples to the test set."));
    }
    m_sites.data = std::move(seen);
    return {};
}

Result<void> StudyLeader::chooseThresholds(const std::vector<RunDescription>& descriptions, study::SiteRun& run) const
{
    study::CountedSamples counted{{}, std::vector<study::Answers>(1)};
    for (std::size_t site = 0; site < siteCount(); ++site) {
        if (!study::addCounts(counted, descriptions[site].validationCounts, site, m_sites.data.classes.size())) {
            return implausibleReplyError();
        }
    }
    const SplitPredictions validation = study::predictionsFrom(counted.samples.labels, counted.models.front());
    const study::StudySamples samples{unsitedTestSamples(m_sites.data), std::move(counted.samples)};
    const study::Scorer atPrices(m_sites.data, samples, m_sites.thresholdPrices);
    const study::Scorer withoutPrices(m_sites.data, samples);  // As on one PC, prices do not choose learning rates.
    for (std::size_t site = 0; site < siteCount(); ++site) {
        const study::Owner owner = study::ownerOf(run.arm, site);
        const std::optional<double> tuned = atPrices.chooseThreshold(validation, owner);
        run.hasTunedThresholds = run.hasTunedThresholds && tuned.has_value();
        run.thresholds[site] = tuned.value_or(run.thresholds[site]);
        run.validationErrors[site] = withoutPrices.validationError(validation, owner);
    }
    return {};
}

/// Returns the parameters of each site's model, and keeps the models of the first seed for the export.
Result<std::vector<MessageBody>> StudyLeader::fetchModels(const study::SiteRun& run)
{
    const Result<std::vector<std::string>> files = askAll(StudyQuestion::model);
    GOSSIP_TRY(files);
    const bool isAlone = run.arm == StudyArm::local;
    std::vector<MessageBody> parameters;
    for (std::size_t site = 0; site < siteCount(); ++site) {
        const Result<io::TrainedModel> model = io::fromOnnx((*files)[site], "model.onnx");
        // A path from another PC is never opened.
        if (!model || model->classNames != m_sites.data.classes ||
            (!model->backboneSource.empty() && !findPretrainedBackbone(model->backboneSource))) {
            return implausibleReplyError();
        }
        parameters.push_back(std::make_shared<const std::string>(toBytes(model->parameters)));
        if (!isAlone && *parameters.back() != *parameters.front()) {
            return implausibleReplyError();
        }
        if (run.seed == m_sites.seeds.front() && (isAlone || site == 0)) {
            GOSSIP_TRY(platform::writeFileAtomically(
                study::siteModelPath(m_options.folder, std::to_string(run.id), study::ownerOf(run.arm, site)),
                (*files)[site]));
        }
    }
    return parameters;
}

/// \param areReleased  True if every site hands out its model of this run.
Result<void> StudyLeader::testModels(study::SiteRun& run, bool areReleased)
{
    run.isCrossTested = areReleased && run.arm == StudyArm::local;
    const bool needsModels = run.isCrossTested || (areReleased && run.seed == m_sites.seeds.front());
    const Result<std::vector<MessageBody>> models = needsModels ? fetchModels(run) : std::vector<MessageBody>();
    GOSSIP_TRY(models);
    // In the first round every site tests its own model, and in each further round that of another site.
    for (std::size_t round = 0; round < (run.isCrossTested ? siteCount() : 1); ++round) {
        GOSSIP_TRY(askAll(StudyQuestion::test, [&](std::size_t site, Call& call) {
            const std::size_t owner = (site + round) % siteCount();
            call.request.host = std::uint32_t(owner);
            call.request.threshold = run.thresholds[owner];
            call.body = round > 0 ? (*models)[owner] : nullptr;
        }));
    }
    return {};
}

/// Replaces the counts by ones that cover one more seed.
Result<void> StudyLeader::collectCounts()
{
    ++m_sites.countedSeeds;
    const std::vector<study::CountedModel> models = m_sites.countedModels();
    if (models.empty()) {
        return error(GOSSIP_TEXT("All runs of the study have diverged. Lower training.learning_rate."));
    }
    const Result<DatasetPtr> loaded = m_sites.data.isTable ? DatasetPtr() : m_options.load(m_sites.scenario.dataset);
    const DatasetPtr images = loaded ? *loaded : nullptr;
    const Result<std::vector<std::string>> bodies = askAll(StudyQuestion::count, [&](std::size_t site, Call& call) {
        for (const study::CountedModel& model : models) {
            const std::size_t owner = model.owner.value_or(site);
            call.request.models.push_back({m_sites.tunedRun(model.arm, model.seed, owner)->id, std::uint32_t(owner)});
        }
        call.request.proof = images ? proofOfTestSamples(siteName(site), *images) : std::string();
    });
    GOSSIP_TRY(bodies);
    m_sites.counts.clear();
    m_sites.ownSite.reset();
    m_sites.ownOrder.clear();
    for (std::size_t site = 0; site < siteCount(); ++site) {
        std::optional<TestCounts> counts = fromBytes<TestCounts>((*bodies)[site]);
        if (!counts) {
            return implausibleReplyError();
        }
        m_sites.counts.push_back(std::move(counts->table));
        if (images && counts->order.size() == images->test.count()) {
            m_sites.ownSite = site;
            m_sites.ownOrder = std::move(counts->order);
            m_sites.copied = study::samplesToCopy(m_sites.data, {images->test.labels, {}, {}});
            GOSSIP_TRY(platform::writeFileAtomically(m_options.folder + "/" + study::kImagesFile,
                                                     study::imagesFile(*images, m_sites.copied)));
        }
    }
    return save();
}

Result<void> StudyLeader::save()
{
    if (!study::studyOf(m_sites, m_sites.thresholdPrices)) {
        return implausibleReplyError();
    }
    const bool isNew = !isStudyOnPcs(m_options.folder);
    GOSSIP_TRY(study::writeSiteStudy(m_sites, m_options.folder));
    // The user may have entered other prices since the start.
    const Result<Study> stored =
        isNew ? setStudyPrices(m_options.folder, m_sites.thresholdPrices) : readStudy(m_options.folder);
    GOSSIP_TRY(stored);
    GOSSIP_TRY(platform::writeFileAtomically(m_options.folder + "/study.json", studyJson(*stored)));
    m_options.onProgress(m_sites.runs.size(), std::max(m_fewestRuns, m_sites.runs.size()));
    return {};
}

Result<std::vector<std::string>> StudyLeader::askAll(StudyQuestion question,
                                                     const std::function<void(std::size_t site, Call&)>& fill)
{
    std::vector<Call> calls;
    for (std::size_t site = 0; site < siteCount(); ++site) {
        calls.push_back({{m_impl.nodeProcess(siteName(site))}, m_run ? m_run->run.id : 0, {.question = question}});
        if (fill) {
            fill(site, calls.back());
        }
    }
    m_impl.studies().ask(std::move(calls));
    std::vector<std::string> bodies;
    Result<void> outcome;
    const double stallLimitS = kStudyStallFactor * m_sites.scenario.nodes.deadAfterS;
    std::optional<std::uint64_t> steps;
    double progressS = transport::steadyS();
    const auto isSettled = [&] {
        if (const auto before = std::exchange(steps, m_impl.runningSteps()); steps != before) {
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
            } else if (!answer && transport::steadyS() - heardS > m_sites.scenario.nodes.deadAfterS) {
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

}  // namespace gossip::remote

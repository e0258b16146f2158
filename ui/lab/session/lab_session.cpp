// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_session.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/lesson_chart.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "ui/common/cluster/pc_session.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_faults.h"
#include "ui/lab/session/run_texts.h"

#include <QSettings>

#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kExperimentKey = "lab/experiment";
constexpr auto kWorkerCountKey = "workers.count";
constexpr auto kRivalKey = "lab/rival";
constexpr auto kLabSettingsKey = "lab/settings";

Result<ScenarioDocument> storedDocument(const char* key)
{
    return ScenarioDocument::parse(QSettings().value(QLatin1String(key)).toString().toStdString());
}

/// The user's own data can take minutes to load, so only built-in data is loaded before it is needed.
bool hasPreview(const Scenario& scenario)
{
    return scenario.workload == Workload::training && scenario.dataset.path.empty();
}

std::string settingOf(const Scenario& scenario, const std::string& key)
{
    return key + "=" + fieldValue(scenario, key);
}

/// Fewer workers can lose a site or a fault for good. Unless the user has edited those, another number of workers
/// therefore starts from the experiment's again.
ScenarioDocument beforeResizing(const ScenarioDocument& document, const ScenarioDocument& experiment)
{
    const Scenario& current = document.scenario();
    const Result<ScenarioDocument> resized = experiment.with({settingOf(current, kWorkerCountKey)});
    Settings restoring;
    for (const char* key : {kWorkerCountKey, "workers.names", "workers.groups", "workers.speed", "faults",
                            "dataset.partition.classes", "dataset.label_noise", "workload_options.start"}) {
        if (!resized || fieldValue(resized->scenario(), key) != fieldValue(current, key)) {
            return document;
        }
        if (fieldValue(experiment.scenario(), key) != fieldValue(current, key)) {
            restoring.push_back(settingOf(experiment.scenario(), key));
        }
    }
    const Result<ScenarioDocument> restored = document.with(restoring);
    return restored ? *restored : document;
}

/// Returns the keys that the user has changed, without those that merely follow from the protocol or the worker count.
std::vector<std::string> keysChangedByUser(const Scenario& settings, const ScenarioDocument& experiment)
{
    const Result<ScenarioDocument> alike = experiment.with(
        {settingOf(settings, "protocol.id"), settingOf(settings, "clock"), settingOf(settings, kWorkerCountKey)});
    std::vector<std::string> keys = differingKeys(settings, (alike ? *alike : experiment).scenario());
    if (alike && settings.workers.count != experiment.scenario().workers.count &&
        hasEffect(settings, kWorkerCountKey)) {
        keys.insert(keys.begin(), kWorkerCountKey);
    }
    return keys;
}

}  // namespace

LabSession::LabSession(DatasetLoader& loader, QObject* parent) : QObject(parent), m_loader(loader), m_control(loader)
{
    connect(&m_control, &RunSession::started, this, &LabSession::onStarted);
    connect(&m_control, &RunSession::ended, this, &LabSession::onEnded);
    connect(&m_control, &RunSession::updated, this, [this](const RunUpdate& update) {
        if (m_active) {
            m_active->add(update);
            m_mixes.insert(m_mixes.end(), update.delta.mixes.begin(), update.delta.mixes.end());
            if (m_activeRival) {
                m_activeRival->add(m_control.rival().latest);
            }
            Q_EMIT updated(update);
        }
    });
    const auto continueIfIdle = [this] {
        if (m_nextAction && !m_control.isActive()) {
            std::exchange(m_nextAction, {})();
        }
    };
    // The connection is queued so that the run that ends emits all its signals first.
    connect(&m_control, &RunSession::phaseChanged, this, continueIfIdle, Qt::QueuedConnection);
}

void LabSession::load(const ScenarioDocument& experiment)
{
    m_nextAction = {};
    m_control.leave();
    m_control.clearFailure();
    m_active.reset();
    m_activeRival.reset();
    m_rivalProtocol = exampleRival(experiment);
    m_control.setSingleStepping(false);
    m_mixes.clear();
    m_changedKeys.clear();
    m_isReplaying = false;
    m_runs.clear();
    m_lessonStep = 0;
    m_place = m_place == LabPlace::following ? LabPlace::thisPc : m_place;
    m_experiment = experiment;
    setDocument(experiment);
}

void LabSession::loadLessonStep(int step, const std::vector<LessonStep>& steps)
{
    m_steps = steps;
    const ScenarioDocument& document = steps[std::size_t(step - 1)].document;
    restore({document, document, snapshot().runs});
    m_lessonStep = step;
    Q_EMIT runsChanged();
}

void LabSession::openFolder(const QString& folder)
{
    keepRunFolder(folder);
    returnToThisPc();
    whenIdle([this, folder] { m_control.open(folder); });
}

LabSession::Snapshot LabSession::snapshot() const
{
    Snapshot taken{m_experiment, m_document, m_runs, m_rivalProtocol};
    std::erase_if(taken.runs, [](const LabRunPtr& run) { return !run->summary; });
    return taken;
}

void LabSession::restore(const Snapshot& snapshot)
{
    load(snapshot.experiment);
    m_runs = snapshot.runs;
    m_rivalProtocol = snapshot.rival;
    setDocument(snapshot.document);
}

void LabSession::restoreSettings()
{
    const Result<ScenarioDocument> experiment = storedDocument(kExperimentKey);
    const Result<ScenarioDocument> edited = storedDocument(kLabSettingsKey);
    if (experiment && edited) {
        const std::string rival = QSettings().value(QLatin1String(kRivalKey)).toString().toStdString();
        restore({*experiment, *edited, {}, findProtocol(rival) != nullptr ? rival : ""});
    } else {
        load(labExamples().front());
    }
}

void LabSession::saveSettings() const
{
    QSettings stored;
    stored.setValue(QLatin1String(kExperimentKey), QString::fromStdString(m_experiment.json()));
    stored.setValue(QLatin1String(kLabSettingsKey), QString::fromStdString(m_document.json()));
    stored.setValue(QLatin1String(kRivalKey), QString::fromStdString(m_rivalProtocol));
}

void LabSession::setDocument(const ScenarioDocument& document)
{
    m_document = document;
    m_hasNewSettings = true;
    if (!m_active) {
        m_selected.reset();
    }
    loadPreview();
    Q_EMIT settingsChanged();
    Q_EMIT runsChanged();
}

QString LabSession::whyNoEffect(const std::string& path) const
{
    const std::optional<LocalizedText> reason = gossip::whyNoEffect(settings(), path);
    if (reason && !rivalProtocol().empty() && !path.starts_with("protocol.")) {
        const Result<ScenarioDocument> rival = m_document.with({"protocol.id=" + m_rivalProtocol});
        if (rival && hasEffect(rival->scenario(), path)) {
            return {};
        }
    }
    return reason ? engineText(*reason) : QString();
}

QString LabSession::setField(const std::string& path, const std::string& json)
{
    if (const QString reason = whyNoEffect(path); !reason.isEmpty()) {
        return reason;
    }
    const Result<ScenarioDocument> edited =
        withField(path == kWorkerCountKey ? beforeResizing(m_document, m_experiment) : m_document, path, json);
    if (!edited) {
        return engineText(edited.error());
    }
    const std::optional<Fault> command = settingCommand(edited->scenario(), path);
    if (!command) {
        setDocument(*edited);
        return {};
    }
    m_control.post(*command);
    m_document = *edited;
    m_hasNewSettings = m_hasNewSettings || !m_control.isInProgress();  // Otherwise the change is a part of the run.
    Q_EMIT settingsChanged();
    return {};
}

void LabSession::adjustDocument(const ScenarioDocument& document)
{
    m_document = document;
    m_hasNewSettings = true;
    Q_EMIT settingsChanged();
}

void LabSession::setPcs(const PcSession& pcs)
{
    m_pcs = &pcs;
    connect(m_pcs, &PcSession::changed, this, &LabSession::onPcsChanged);
}

const NodeStatus& LabSession::pcs() const
{
    return m_pcs->status();
}

void LabSession::setPlace(LabPlace place)
{
    m_nextAction = {};
    m_control.leave();
    m_control.setSingleStepping(false);
    if (m_place != place && (m_place == LabPlace::following || place == LabPlace::following)) {
        m_active.reset();  // The leader's runs and this PC's own belong to different experiments.
        m_activeRival.reset();
        m_runs.clear();
        m_selected.reset();
    }
    m_place = place;
    Q_EMIT settingsChanged();
    Q_EMIT runsChanged();
}

void LabSession::startOnPcs()
{
    if (pcs().isLeader) {
        setPlace(LabPlace::leading);
        start();
    }
}

void LabSession::returnToThisPc()
{
    setPlace(LabPlace::thisPc);
}

void LabSession::onPcsChanged()
{
    const std::shared_ptr<Node>& node = m_pcs->node();
    if (m_place != LabPlace::thisPc && (!node || pcs().isLeader != (m_place == LabPlace::leading))) {
        returnToThisPc();  // The user has left the other PCs.
    }
    const std::optional<JoinedRun> joined = node && !pcs().isLeader ? node->joinedRun() : std::nullopt;
    if (joined && std::exchange(m_followedRun, joined->id) != joined->id) {
        Q_EMIT leaderRunBegan();
        setPlace(LabPlace::following);
        whenIdle([this, run = *joined] {
            std::erase_if(m_runs,
                          [&run](const LabRunPtr& old) { return old->scenario.name != run.run->scenario().name; });
            m_changedKeys.clear();
            m_isReplaying = false;
            m_control.follow(run, m_pcs->node());
        });
    }
    if (m_place != LabPlace::thisPc) {
        Q_EMIT pcsChanged();
    }
}

void LabSession::start()
{
    if (m_place == LabPlace::following) {
        returnToThisPc();
    }
    if (m_control.releaseEndingRuns()) {
        m_mixes.clear();
        awaitEnd(m_control.engineRun(), std::exchange(m_active, {}));
        if (m_control.rival().run) {
            awaitEnd(m_control.rival().run, std::exchange(m_activeRival, {}));
        }
    }
    const bool isUnderWay = m_control.phase() == RunSession::Phase::loading || (m_active && m_control.isInProgress());
    if (!isUnderWay) {
        whenIdle([this] {
            m_changedKeys = keysChangedByUser(settings(), m_experiment);
            m_isReplaying = false;
            if (place() == LabPlace::leading) {
                return m_control.startOnPcs(m_document, m_pcs->node());
            }
            if (rivalStep() > 0) {
                const std::array both = {settings(), m_steps[std::size_t(rivalStep() - 1)].scenario()};
                return m_control.startRace(m_document, [both](const DatasetPtr&) { return both; });
            }
            rivalProtocol().empty()
                ? m_control.start(m_document)
                : m_control.startRace(m_document, std::bind_front(raceScenarios, m_document, m_rivalProtocol));
        });
    }
}

int LabSession::rivalStep() const
{
    for (int step = 1; step < m_lessonStep; ++step) {
        if (m_steps[std::size_t(step - 1)].id == m_steps[std::size_t(m_lessonStep - 1)].rival) {
            return step;
        }
    }
    return 0;
}

void LabSession::startOrPause()
{
    m_control.setSingleStepping(false);
    m_mixes.clear();
    if (!m_control.isInProgress()) {
        return start();
    }
    m_control.phase() == RunSession::Phase::paused ? m_control.resume() : m_control.pause();
}

void LabSession::restart()
{
    if (m_place != LabPlace::following) {
        m_control.stop();
        startOrPause();
    }
}

void LabSession::nextExchange()
{
    if (shownMix() != nullptr) {
        m_mixes.pop_front();
    }
    m_control.setSingleStepping(true);
    if (m_mixes.empty()) {
        m_control.isInProgress() ? m_control.resume() : start();
    }
}

const Mix* LabSession::shownMix() const
{
    return m_control.phase() == RunSession::Phase::paused && !m_mixes.empty() ? &m_mixes.front() : nullptr;
}

void LabSession::setRivalProtocol(const std::string& id)
{
    m_rivalProtocol = id;
    m_hasNewSettings = true;
    Q_EMIT settingsChanged();
}

bool LabSession::canReplay() const
{
    return !m_control.isActive() && place() == LabPlace::thisPc && m_selected && m_selected->hasStarted() &&
           m_selected->scenario.clock != Clock::distributed;
}

void LabSession::replay()
{
    const std::vector<LabRunPtr> shown = shownRuns();
    const Result<ScenarioDocument> document = shown.front()->repeatedDocument();
    if (!document) {
        Q_EMIT m_control.failed(engineText(document.error()));
        return;
    }
    m_changedKeys = shown.front()->changedKeys;
    m_isReplaying = true;
    if (shown.size() == 2) {
        const std::array both = {shown.front()->repeatedScenario(), shown.back()->repeatedScenario()};
        m_control.startRace(*document, [both](const DatasetPtr&) { return both; });
        return;
    }
    // The opponent of this run may have left the list, and the document may be the opponent's.
    const Result<ScenarioDocument> own = document->withValuesOf(shown.front()->repeatedScenario());
    m_control.start(own ? *own : *document);
}

LabSession::Setup LabSession::shownSetup() const
{
    const std::vector<LabRunPtr> shown = shownRuns();
    // The workers and the faults of a run on several PCs belong to those PCs.
    if (shown.empty() || m_hasNewSettings || m_selected->scenario.clock == Clock::distributed) {
        return {m_document, rivalProtocol(), nullptr};
    }
    const std::string& ownProtocol = m_selected->document.scenario().protocol.id;
    const std::string& lastProtocol = shown.back()->scenario.protocol.id;
    const bool isFromFolder = m_selected->engine == nullptr;  // A folder does not know the rival of its run.
    std::string rival = isFromFolder ? rivalProtocol() : lastProtocol;
    if (rival == ownProtocol) {
        rival.clear();
    }
    return {shown.front()->repeatedDocument(), rival, shown.front()};
}

std::vector<LabRunPtr> LabSession::shownRuns() const
{
    std::vector<LabRunPtr> shown = m_runs;
    std::erase_if(shown, [this](const LabRunPtr& run) {
        return !m_selected || (run != m_selected && run != m_selected->opponent.lock());
    });
    return shown;
}

void LabSession::whenIdle(std::function<void()> action)
{
    if (m_control.isActive()) {
        m_nextAction = std::move(action);
    } else {
        m_nextAction = {};
        action();
    }
}

void LabSession::onStarted()
{
    const bool isFromFolder = m_control.engineRun() == nullptr;
    if (isFromFolder) {
        m_runs.clear();
        m_lessonStep = 0;
        m_experiment = m_document = m_control.document();
        m_changedKeys.clear();
        m_isReplaying = false;
        Q_EMIT settingsChanged();
    }
    forgetSupersededRuns();
    m_active = addRun(m_lessonStep, m_control.scenario(), m_control.folder(), m_control.engineRun());
    if (const RunSession::Rival& rival = m_control.rival(); rival.run) {
        m_activeRival = addRun(rivalStep(), rival.run->scenario(), rival.folder, rival.run);
        m_active->raceNotes = m_activeRival->raceNotes = raceNotes({m_active->scenario, m_activeRival->scenario});
        m_activeRival->opponent = m_active;
        m_active->opponent = m_activeRival;
        if (!isInLesson()) {  // Gossip is blue, as in reports.
            const bool isRivalBlue =
                isGossip(m_activeRival->scenario.protocol.id) && !isGossip(m_active->scenario.protocol.id);
            (isRivalBlue ? m_active : m_activeRival)->color = report::ColorRole::allReduce;
        }
    }
    select(m_active);
}

/// The list is short, and should hold the versions of a rule rather than its failures and its unchanging rival.
void LabSession::forgetSupersededRuns()
{
    const Scenario& own = m_control.scenario();
    const Scenario* rival = m_control.rival().run ? &m_control.rival().run->scenario() : nullptr;
    const bool racesRule = rival != nullptr && (own.protocol.id == kRuleId || rival->protocol.id == kRuleId);
    std::erase_if(m_runs, [&](const LabRunPtr& run) {
        const std::string settings = toJson(run->scenario);
        const bool isRepeated =
            racesRule && (settings == toJson(own) || settings == toJson(*rival)) && !run->wasChangedByHand();
        return !isInLesson() && (isRepeated || (run->summary && run->summary->failure == FailureKind::rule));
    });
}

std::shared_ptr<LabRun> LabSession::addRun(int step, const Scenario& scenario, const QString& folder,
                                           std::shared_ptr<Run> engine)
{
    const auto run = std::make_shared<LabRun>();
    run->number = m_runs.empty() ? 1 : m_runs.back()->number + 1;
    run->document = m_control.document();
    run->scenario = scenario;
    run->folder = folder;
    run->dataset = m_control.dataset();
    run->engine = std::move(engine);
    run->changedKeys = m_changedKeys;
    run->isReplay = m_isReplaying;
    if (scenario.protocol.id == kRuleId) {
        run->rule = m_rules.versionOf(scenario.protocol.script);
    }
    const std::vector<std::string> own = activeParameterKeys(scenario.protocol);
    std::erase_if(run->changedKeys, [&own](const std::string& key) {
        return key.starts_with("protocol.") && std::ranges::count(own, key) == 0;
    });
    if (isInLesson()) {
        run->number = step;
        run->color = report::lessonStepColor(m_steps, std::size_t(step - 1));
        run->stepName = m_steps[std::size_t(step - 1)].name;
        std::erase_if(m_runs, [step](const LabRunPtr& earlier) { return earlier->number == step; });
    } else if (m_runs.size() == kMaxRuns) {
        m_runs.erase(m_runs.begin());
    }
    m_runs.push_back(run);
    return run;
}

void LabSession::onEnded()
{
    m_mixes.clear();
    if (const std::shared_ptr<LabRun> run = std::exchange(m_active, {})) {
        run->summary = *m_control.summary();
        if (const auto& last = run->latest().measured; last && m_place == LabPlace::following) {
            run->summary->final = *last;  // A member's own summary covers only its workers, unlike the view.
        }
        if (const std::shared_ptr<LabRun> rival = std::exchange(m_activeRival, {})) {
            rival->summary = rival->engine->wait();  // It has ended, so this does not block.
        }
        Q_EMIT runsChanged();
        Q_EMIT runEnded(run);
    }
}

/// \param shown  Gets the last update and the summary, unless the Lab has forgotten it by then.
void LabSession::awaitEnd(const std::shared_ptr<Run>& engine, const std::weak_ptr<LabRun>& shown)
{
    m_endings.start([this, engine, shown] {
        return [this, shown, summary = engine->wait()] {
            if (const std::shared_ptr<LabRun> run = shown.lock()) {
                RunUpdate last;
                run->engine->drain(last);
                run->add(last);
                run->summary = summary;
                Q_EMIT runsChanged();
            }
            if (summary.outcome == RunState::failed && summary.failure != FailureKind::rule) {
                Q_EMIT m_control.failed(engineText(summary.reason));
            }
        };
    });
}

void LabSession::select(const LabRunPtr& run)
{
    m_selected = run;
    m_hasNewSettings = false;
    Q_EMIT runsChanged();
}

LabRunPtr LabSession::runInProgress() const
{
    const bool isActive = m_selected && (m_selected == m_active || m_selected == m_activeRival);
    return isActive && m_selected->hasStarted() && m_control.isInProgress() ? m_selected : nullptr;
}

DatasetPtr LabSession::shownDataset() const
{
    return m_selected ? m_selected->dataset : m_preview;
}

bool LabSession::isLoadingPreview() const
{
    return !m_selected && hasPreview(settings()) && m_previewJob.isBusy();
}

void LabSession::loadPreview()
{
    const bool isWanted = hasPreview(settings());
    if (isWanted && (m_preview || m_previewJob.isBusy()) && loadsSameData(m_previewSpec, settings().dataset)) {
        return;
    }
    m_preview.reset();
    m_previewSpec = settings().dataset;
    m_previewJob.startCancelable([this, isWanted, spec = m_previewSpec](const std::stop_token& stop) {
        DatasetPtr preview;
        if (isWanted) {
            const auto loaded = m_loader.load(spec, [&stop](double) { return !stop.stop_requested(); });
            preview = loaded ? *loaded : nullptr;  // Starting a run reports the error.
        }
        return [this, preview] {
            m_preview = preview;
            Q_EMIT runsChanged();
        };
    });
}

}  // namespace gossip::ui

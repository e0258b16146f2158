// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_session.h"

#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/parser.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_faults.h"

#include <QSettings>

#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kExperimentKey = "lab/experiment";
constexpr auto kWorkerCountKey = "workers.count";
constexpr auto kLabSettingsKey = "lab/settings";

Result<Scenario> storedScenario(const char* key)
{
    return parseScenario(QSettings().value(QLatin1String(key)).toString().toStdString());
}

/// Returns \p scenario with everything that depends on the number of workers taken from \p source.
Scenario withWorkersOf(Scenario scenario, const Scenario& source)
{
    scenario.workers.count = source.workers.count;
    scenario.workers.names = source.workers.names;
    scenario.workers.groups = source.workers.groups;
    scenario.workers.speed = source.workers.speed;
    scenario.dataset.partition = source.dataset.partition;
    scenario.startValues = source.startValues;
    scenario.topology = source.topology;
    scenario.faults = source.faults;
    return scenario;
}

/// Fewer workers can lose a site or a fault for good. Unless the user has edited those, another number of workers
/// therefore starts from the experiment's again.
Scenario beforeResizing(const Scenario& settings, const Scenario& experiment)
{
    Scenario resized = experiment;
    const bool isOnlyResized = setFieldValue(resized, kWorkerCountKey, std::to_string(settings.workers.count)) &&
                               toJson(withWorkersOf(settings, resized)) == toJson(settings);
    return isOnlyResized ? withWorkersOf(settings, experiment) : settings;
}

}  // namespace

LabSession::LabSession(DatasetLoader& loader, QObject* parent) : QObject(parent), m_loader(loader), m_control(loader)
{
    connect(&m_control, &RunSession::started, this, &LabSession::onStarted);
    connect(&m_control, &RunSession::ended, this, &LabSession::onEnded);
    connect(&m_control, &RunSession::updated, this, [this](const RunUpdate& update) {
        if (m_active) {
            m_active->add(update);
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

void LabSession::load(const Scenario& scenario)
{
    m_nextAction = {};
    m_control.leave();
    m_control.clearFailure();
    m_active.reset();
    m_runs.clear();
    m_lessonStep = 0;
    m_experiment = scenario;
    m_chosenParameters.clear();
    setSettings(scenario);
}

void LabSession::loadLessonStep(int step, const Scenario& scenario)
{
    restore({scenario, scenario, snapshot().runs});
    m_lessonStep = step;
    Q_EMIT runsChanged();
}

void LabSession::openFolder(const QString& folder)
{
    m_control.leave();
    whenIdle([this, folder] { m_control.open(folder); });
}

LabSession::Snapshot LabSession::snapshot() const
{
    Snapshot taken{m_experiment, m_settings, m_runs};
    std::erase_if(taken.runs, [](const LabRunPtr& run) { return !run->summary; });
    return taken;
}

void LabSession::restore(const Snapshot& snapshot)
{
    load(snapshot.experiment);
    m_runs = snapshot.runs;
    setSettings(snapshot.settings);
}

void LabSession::restoreSettings()
{
    const Result<Scenario> experiment = storedScenario(kExperimentKey);
    const Result<Scenario> settings = storedScenario(kLabSettingsKey);
    if (experiment && settings) {
        restore({*experiment, *settings, {}});
    } else {
        load(labExamples().front().scenario);
    }
}

void LabSession::saveSettings() const
{
    QSettings stored;
    stored.setValue(QLatin1String(kExperimentKey), QString::fromStdString(toJson(m_experiment)));
    stored.setValue(QLatin1String(kLabSettingsKey), QString::fromStdString(toJson(m_settings)));
}

Scenario LabSession::nextScenario() const
{
    if (m_settings.protocol.id == m_experiment.protocol.id) {
        return m_settings;
    }
    const Result<Scenario> tuned = scenarioForSingleRun(m_settings, {"protocol.id=" + m_settings.protocol.id});
    return tuned ? *tuned : m_settings;
}

void LabSession::setSettings(const Scenario& scenario)
{
    m_settings = scenario;
    if (!m_active) {
        m_selected.reset();
    }
    loadPreview();
    Q_EMIT settingsChanged();
    Q_EMIT runsChanged();
}

QString LabSession::setField(const std::string& path, const std::string& json)
{
    Scenario changed = path == kWorkerCountKey ? beforeResizing(m_settings, m_experiment) : m_settings;
    // The user sees the value that is tuned for the chosen protocol, so the change starts from that value.
    if (const std::string shown = fieldValue(nextScenario(), path); shown != fieldValue(m_settings, path)) {
        static_cast<void>(setFieldValue(changed, path, shown));
    }
    const Result<Scenario> edited =
        path == "protocol.id" ? withProtocol(changed, parseJsonValue(json).toString().toStdString(), m_chosenParameters)
                              : withField(changed, path, json);
    if (!edited) {
        return engineText(edited.error());
    }
    const std::optional<Fault> command = settingCommand(*edited, path);
    if (!command) {
        setSettings(*edited);
        return {};
    }
    // The map does not depend on these settings, so the selected run stays on it.
    m_settings = *edited;
    m_control.post(*command);
    Q_EMIT settingsChanged();
    return {};
}

void LabSession::start()
{
    const bool isUnderWay = m_control.phase() == RunSession::Phase::loading || (m_active && m_control.isInProgress());
    if (!isUnderWay) {
        whenIdle([this] { m_control.start(nextScenario()); });
    }
}

void LabSession::whenIdle(std::function<void()> action)
{
    if (m_control.isActive()) {
        m_nextAction = std::move(action);
    } else {
        action();
    }
}

void LabSession::onStarted()
{
    const bool isFromFolder = m_control.engineRun() == nullptr;
    if (isFromFolder) {
        m_runs.clear();
        m_lessonStep = 0;
        m_experiment = m_settings = m_control.scenario();
        m_chosenParameters.clear();
        Q_EMIT settingsChanged();
    }
    m_active = std::make_shared<LabRun>();
    m_active->number = m_runs.empty() ? 1 : m_runs.back()->number + 1;
    m_active->scenario = m_control.scenario();
    m_active->folder = m_control.folder();
    m_active->dataset = m_control.dataset();
    m_active->engine = m_control.engineRun();
    if (isInLesson()) {
        m_active->number = m_lessonStep;
        std::erase_if(m_runs, [this](const LabRunPtr& run) { return run->number == m_lessonStep; });
    } else if (m_runs.size() == kMaxRuns) {
        m_runs.erase(m_runs.begin());
    }
    m_runs.push_back(m_active);
    select(m_active);
}

void LabSession::onEnded()
{
    if (const std::shared_ptr<LabRun> run = std::exchange(m_active, {})) {
        run->summary = *m_control.summary();
        Q_EMIT runsChanged();
        Q_EMIT runEnded(run);
    }
}

void LabSession::select(const LabRunPtr& run)
{
    m_selected = run;
    Q_EMIT runsChanged();
}

LabRunPtr LabSession::runInProgress() const
{
    return m_selected && m_selected == m_active && m_active->hasStarted() && m_control.isInProgress() ? m_selected
                                                                                                      : nullptr;
}

DatasetPtr LabSession::shownDataset() const
{
    return m_selected ? m_selected->dataset : m_preview;
}

/// The user's own data can take minutes to load, so only built-in data is loaded before it is needed.
void LabSession::loadPreview()
{
    const bool isWanted = m_settings.workload == Workload::training && m_settings.dataset.path.empty();
    if (isWanted && (m_preview || m_previewJob.isBusy()) && loadsSameData(m_previewSpec, m_settings.dataset)) {
        return;
    }
    m_preview.reset();
    m_previewSpec = m_settings.dataset;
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

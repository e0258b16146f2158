// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_settings.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/lab/session/lab_faults.h"
#include "ui/lab/session/lab_pcs.h"
#include "ui/lab/session/run_texts.h"

#include <QSettings>

namespace gossip::ui {

namespace {

constexpr auto kWorkerCountKey = "workers.count";

// The keys in the application settings.
constexpr auto kExperimentKey = "lab/experiment";
constexpr auto kLabSettingsKey = "lab/settings";
constexpr auto kRivalKey = "lab/rival";

std::string storedText(const char* key)
{
    return QSettings().value(QLatin1String(key)).toString().toStdString();
}

/// Returns "key=value", as ScenarioDocument::with() takes it.
std::string settingOf(const Scenario& scenario, const std::string& key)
{
    return key + "=" + fieldValue(scenario, key);
}

/// Returns the document to apply another number of workers to. Reducing the workers can drop a site or a fault, which
/// raising them again would not bring back. So unless the user has edited the keys that depend on the number, they are
/// first set back to the experiment's values.
ScenarioDocument beforeResizing(const ScenarioDocument& document, const ScenarioDocument& experiment)
{
    const Scenario& current = document.scenario();
    const Result<ScenarioDocument> resized = experiment.with({settingOf(current, kWorkerCountKey)});
    if (!resized) {
        return document;
    }
    Settings originalValues;
    for (const char* key : {kWorkerCountKey, "workers.names", "workers.groups", "workers.speed", "faults",
                            "dataset.partition.classes", "dataset.label_noise", "workload_options.start"}) {
        const bool isEditedByUser = fieldValue(resized->scenario(), key) != fieldValue(current, key);
        if (isEditedByUser) {
            return document;
        }
        if (fieldValue(experiment.scenario(), key) != fieldValue(current, key)) {
            originalValues.push_back(settingOf(experiment.scenario(), key));
        }
    }
    const Result<ScenarioDocument> restored = document.with(originalValues);
    return restored ? *restored : document;
}

}  // namespace

std::vector<std::string> LabSettings::changedKeys() const
{
    const Scenario& edited = scenario();
    // The baseline has the same protocol, clock and number of workers, so what follows from those is no difference.
    const Result<ScenarioDocument> baseline = m_experiment.with(
        {settingOf(edited, "protocol.id"), settingOf(edited, "clock"), settingOf(edited, kWorkerCountKey)});
    if (!baseline) {
        return differingKeys(edited, m_experiment.scenario());
    }
    std::vector<std::string> keys = differingKeys(edited, baseline->scenario());
    const bool isResized = edited.workers.count != m_experiment.scenario().workers.count;
    if (isResized && hasEffect(edited, kWorkerCountKey)) {
        keys.insert(keys.begin(), kWorkerCountKey);
    }
    return keys;
}

QString LabSettings::whyNoEffect(const std::string& path) const
{
    const std::optional<LocalizedText> reason = gossip::whyNoEffect(scenario(), path);
    if (!reason || canRivalUse(path)) {
        return {};
    }
    return engineText(*reason);
}

bool LabSettings::canRivalUse(const std::string& path) const
{
    // The keys below "protocol." are the parameters of the run's own protocol.
    if (rivalProtocol().empty() || path.starts_with("protocol.")) {
        return false;
    }
    const Result<ScenarioDocument> rival = m_document.with({"protocol.id=" + m_chosenRival});
    return rival && hasEffect(rival->scenario(), path);
}

void LabSettings::setDocument(const ScenarioDocument& document)
{
    m_document = document;
    Q_EMIT replaced();
}

void LabSettings::adjustDocument(const ScenarioDocument& document)
{
    m_document = document;
    Q_EMIT adjusted();
}

QString LabSettings::setField(const std::string& path, const std::string& json)
{
    if (const QString reason = whyNoEffect(path); !reason.isEmpty()) {
        return reason;
    }
    const ScenarioDocument base = path == kWorkerCountKey ? beforeResizing(m_document, m_experiment) : m_document;
    const Result<ScenarioDocument> edited = withField(base, path, json);
    if (!edited) {
        return engineText(edited.error());
    }
    m_document = *edited;
    if (const std::optional<Fault> command = settingCommand(scenario(), path)) {
        Q_EMIT liveKeyChanged(*command);
    } else {
        Q_EMIT replaced();
    }
    return {};
}

QString LabSettings::setNetwork(const MeasuredNetwork& network)
{
    const Scenario before = scenario();
    const bool isResized = network.workers != before.workers.count;
    const ScenarioDocument base = isResized ? beforeResizing(m_document, m_experiment) : m_document;
    const Result<ScenarioDocument> edited = base.with(settingsFor(network, before));
    if (!edited) {
        return engineText(edited.error());
    }
    m_document = *edited;
    for (const std::string& key : differingKeys(edited->scenario(), before)) {
        if (const std::optional<Fault> command = settingCommand(scenario(), key)) {
            Q_EMIT liveKeyChanged(*command);
        }
    }
    Q_EMIT replaced();
    return {};
}

std::string LabSettings::rivalProtocol() const
{
    if (m_chosenRival.empty() || m_chosenRival == scenario().protocol.id ||
        !m_pcs.checkCanRun(m_document, m_chosenRival)) {
        return {};
    }
    return m_chosenRival;
}

void LabSettings::setRivalProtocol(const std::string& id)
{
    m_chosenRival = id;
    Q_EMIT adjusted();
}

void LabSettings::setState(const State& state)
{
    m_experiment = state.experiment;
    m_chosenRival = state.rival;
    setDocument(state.document);
}

void LabSettings::adoptExperiment(const ScenarioDocument& experiment)
{
    m_experiment = experiment;
    adjustDocument(experiment);
}

void LabSettings::save() const
{
    QSettings stored;
    stored.setValue(QLatin1String(kExperimentKey), QString::fromStdString(m_experiment.json()));
    stored.setValue(QLatin1String(kLabSettingsKey), QString::fromStdString(m_document.json()));
    stored.setValue(QLatin1String(kRivalKey), QString::fromStdString(m_chosenRival));
}

std::optional<LabSettings::State> LabSettings::savedState()
{
    const Result<ScenarioDocument> loaded = ScenarioDocument::parse(storedText(kExperimentKey));
    const Result<ScenarioDocument> edited = ScenarioDocument::parse(storedText(kLabSettingsKey));
    if (!loaded || !edited) {
        return std::nullopt;
    }
    State saved{.experiment = *loaded, .document = *edited, .rival = storedText(kRivalKey)};
    if (findProtocol(saved.rival) == nullptr) {
        saved.rival.clear();
    }
    return saved;
}

}  // namespace gossip::ui

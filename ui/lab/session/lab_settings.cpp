// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_settings.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/site_change.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/scenario_validation.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/common/stored_settings.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_data.h"
#include "ui/lab/session/lab_interventions.h"
#include "ui/lab/session/lab_pcs.h"

#include <QSettings>
#include <QThread>
#include <cassert>
#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kWorkerCountKey = "workers.count";

// The keys in the application settings.
constexpr auto kExperimentKey = "lab/experiment";
constexpr auto kLabSettingsKey = "lab/settings";
constexpr auto kRivalKey = "lab/rival";
constexpr auto kUnresizedKey = "lab/unresized";
constexpr auto kStepTimeKey = "lab/step time";

std::string storedText(const char* key)
{
    return QSettings().value(QLatin1String(key)).toString().toStdString();
}

/// Returns "key=value", as ScenarioDocument::with() takes it.
std::string settingOf(const Scenario& scenario, const std::string& key)
{
    return key + "=" + fieldValue(scenario, key);
}

/// Returns the settings that give \p site the values that are set in \p values; see LabSettings::setConditions().
Settings conditionSettings(Scenario scenario, const std::string& site, const SiteSpec& values)
{
    Settings settings;
    const auto take = [&](auto member, auto& ofAllSites, const std::string& key) {
        const auto& value = values.*member;
        if (value && site.empty()) {
            ofAllSites = *value;
            settings.push_back(settingOf(scenario, key));
        } else if (value) {
            scenario.sites[site].*member = value;
            if (value == ofAllSites) {
                (scenario.sites[site].*member).reset();
            }
            settings = {settingOf(scenario, "sites")};
        }
    };
    for (const LinkField& field : linkFields()) {
        take(field.change, scenario.network.*field.value, field.keyOfAllSites());
    }
    take(&SiteSpec::pc, scenario.pc.kind, kPcKindKey);
    return settings;
}

}  // namespace

/// Returns the document to apply another number of workers to. Reducing the workers can drop a straggler or a fault,
/// which raising them again would not bring back. So unless the user has edited the keys that depend on the number,
/// they are first set back to the values from before any resizing.
ScenarioDocument LabSettings::unresized() const
{
    const ScenarioDocument& original = m_state.unresized ? *m_state.unresized : experiment();
    const Result<ScenarioDocument> resized = original.with({settingOf(scenario(), kWorkerCountKey)});
    if (!resized) {
        return document();
    }
    Settings originalValues;
    for (const char* key : {kWorkerCountKey, "workers.names", "workers.groups", "workers.speed", "faults", "sites",
                            "dataset.partition.classes", "dataset.label_noise", "workload_options.start"}) {
        const bool isEditedByUser = fieldValue(resized->scenario(), key) != fieldValue(scenario(), key);
        if (isEditedByUser) {
            return document();
        }
        if (fieldValue(original.scenario(), key) != fieldValue(scenario(), key)) {
            originalValues.push_back(settingOf(original.scenario(), key));
        }
    }
    const Result<ScenarioDocument> restored = document().with(originalValues);
    return restored ? *restored : document();
}

/// Returns the state whose document is \p base with \p count workers.
Result<LabSettings::State> LabSettings::resizedFrom(const Result<ScenarioDocument>& base, int count) const
{
    GOSSIP_TRY(base);
    State next = m_state;
    next.unresized = *base;
    GOSSIP_TRY_ASSIGN(next.document, base->with({std::string(kWorkerCountKey) + "=" + std::to_string(count)}));
    return next;
}

std::vector<ScenarioDocument> LabSettings::dataChoices() const
{
    std::vector<ScenarioDocument> choices = dataRecipes();
    const auto own = std::ranges::find(choices, dataIdOf(experiment().scenario()),
                                       [](const ScenarioDocument& each) { return dataIdOf(each.scenario()); });
    if (own == choices.end()) {
        choices.push_back(experiment());
    } else {
        *own = experiment();
    }
    return choices;
}

Result<LabSettings::State> LabSettings::withData(const std::string& id) const
{
    if (id == dataIdOf(scenario())) {
        return m_state;
    }
    for (const ScenarioDocument& recipe : dataChoices()) {
        if (dataIdOf(recipe.scenario()) == id) {
            return resizedFrom(withExperimentOf(recipe, unresized().scenario()), scenario().workers.count);
        }
    }
    return error(QT_TRANSLATE_NOOP("engine", "The data %1 are not on this PC."), {id});
}

Result<LabSettings::State> LabSettings::withSplit(PartitionKind kind) const
{
    const ScenarioDocument base = unresized();
    Settings settings = {"dataset.partition.kind=" + nameOf(kind)};
    if (kind == PartitionKind::groups || kind == PartitionKind::sites) {
        GOSSIP_TRY_ASSIGN(settings, siteSettings(base.scenario()));
    } else if (kind == PartitionKind::labels && scenario().dataset.isPoints()) {
        settings.emplace_back("dataset.partition.labels_per_worker=1");  // The points have only two classes.
    }
    return resizedFrom(base.with(settings), scenario().workers.count);
}

/// Returns the settings that split the data of \p base by site.
Result<Settings> LabSettings::siteSettings(const Scenario& base) const
{
    // The folder of a run with another split does not keep the classes of the sites, but the recipe has them.
    std::vector<Scenario> sources = {base, experiment().scenario()};
    for (const ScenarioDocument& recipe : dataRecipes()) {
        sources.push_back(recipe.scenario());
    }
    for (const Scenario& source : sources) {
        if (dataIdOf(source) != dataIdOf(base) || base.workers.groups.empty()) {
            continue;
        }
        if (source.dataset.partition.kind == PartitionKind::sites) {
            return Settings{"dataset.partition.kind=sites"};
        }
        if (!source.dataset.partition.classes.empty()) {
            return Settings{"dataset.partition.kind=groups", settingOf(source, "dataset.partition.classes")};
        }
    }
    return error(QT_TRANSLATE_NOOP("engine", "These data have no sites."));
}

Result<LabSettings::State> LabSettings::withPace(RunPace pace) const
{
    if (pace == paceOf(scenario())) {
        return m_state;
    }
    State next = m_state;
    if (scenario().workers.stepMs > 0.0) {
        next.stepMs = scenario().workers.stepMs;
    } else if (next.stepMs <= 0.0) {
        next.stepMs = ScenarioDocument().with({"clock=simulated"})->scenario().workers.stepMs;
    }
    Scenario wanted;
    wanted.clock = pace == RunPace::simulated ? Clock::simulated : Clock::live;
    wanted.workers.stepMs = pace == RunPace::fullSpeed ? 0.0 : next.stepMs;
    GOSSIP_TRY_ASSIGN(next.document,
                      document().with({settingOf(wanted, "clock"), settingOf(wanted, "workers.step_ms")}));
    return next;
}

Result<LabSettings::State> LabSettings::withWorkers(int count) const
{
    return resizedFrom(unresized(), count);
}

Result<LabSettings::State> LabSettings::withProtocol(const std::string& id) const
{
    State next = m_state;
    GOSSIP_TRY_ASSIGN(next.document, document().with({"protocol.id=" + id}));
    return next;
}

Result<LabSettings::State> LabSettings::withKey(const std::string& path, const std::string& json) const
{
    if (path == "dataset.id") {  // Wherever data are chosen, they bring their recipe.
        return withData(QString::fromStdString(json).remove(u'"').toStdString());
    }
    State next = m_state;
    GOSSIP_TRY_ASSIGN(next.document, withField(document(), path, json));
    if (path == kWorkerCountKey) {
        return withWorkers(next.document.scenario().workers.count);
    }
    return next;
}

Result<LabSettings::State> LabSettings::withNetwork(const MeasuredNetwork& network) const
{
    GOSSIP_TRY_ASSIGN(State next, withWorkers(network.workers));
    // At its real speed, a slowed example would be over before the first messages have arrived.
    constexpr double kShortestShareOfRun = 0.25;
    const double shortestStepMs = kShortestShareOfRun * experiment().scenario().workers.stepMs;
    const Settings settings = settingsFor(network, next.document.scenario(), shortestStepMs);
    GOSSIP_TRY_ASSIGN(next.document, next.document.with(settings));
    return next;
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
    const Result<ScenarioDocument> rival = m_state.document.with({"protocol.id=" + m_state.rival});
    return rival && hasEffect(rival->scenario(), path);
}

void LabSettings::setDocument(const ScenarioDocument& document)
{
    assert(QThread::currentThread() == thread());
    m_state.document = document;
    Q_EMIT replaced();
}

void LabSettings::adjustDocument(const ScenarioDocument& document)
{
    m_state.document = document;
    Q_EMIT adjusted();
}

QString LabSettings::setField(const std::string& path, const std::string& json)
{
    if (const QString reason = whyNoEffect(path); !reason.isEmpty()) {
        return reason;
    }
    const Result<State> next = withKey(path, json);
    if (!next) {
        return engineText(next.error());
    }
    m_state = *next;
    if (const std::optional<Intervention> intervention = settingIntervention(scenario(), path)) {
        Q_EMIT liveKeyChanged(*intervention);
    } else {
        Q_EMIT replaced();
    }
    return {};
}

QString LabSettings::setNetwork(const MeasuredNetwork& network)
{
    const Result<State> next = withNetwork(network);
    if (!next) {
        return engineText(next.error());
    }
    replaceAlsoInRun(*next);
    return {};
}

QString LabSettings::setConditions(const std::string& site, const SiteSpec& values, bool isDuringRun)
{
    const Result<ScenarioDocument> next = document().with(conditionSettings(scenario(), site, values));
    if (!next) {
        return engineText(next.error());
    }
    m_state.document = *next;
    if (isDuringRun) {
        Q_EMIT liveKeyChanged(changeOfSite(site, values));
    } else {
        Q_EMIT replaced();
    }
    return {};
}

void LabSettings::reset()
{
    State next = m_state;
    next.document = experiment();
    replaceAlsoInRun(next);
}

void LabSettings::replaceAlsoInRun(const State& next)
{
    const State before = std::exchange(m_state, next);
    for (const Intervention& change : settingInterventions(before.document.scenario(), scenario())) {
        Q_EMIT liveKeyChanged(change);
    }
    Q_EMIT replaced();
}

Scenario LabSettings::withUsersNetwork(const Scenario& next) const
{
    if (dataIdOf(next) != dataIdOf(scenario()) ||
        measuredNetworkOf(next) != measuredNetworkOf(experiment().scenario())) {
        return next;
    }
    MeasuredNetwork network = measuredNetworkOf(scenario());
    network.workers = next.workers.count;
    if (network == measuredNetworkOf(next)) {
        return next;
    }
    const Result<ScenarioDocument> kept = ScenarioDocument(next).with(settingsFor(network, next));
    return kept ? kept->scenario() : next;
}

bool LabSettings::hasAssumedStepTime() const
{
    const Scenario& loaded = experiment().scenario();
    const bool isDefault = loaded.workers.stepMs == gossip::scenario::defaultStepMs(Clock::simulated);
    const bool isOurs = loaded.clock == Clock::live || isLabExample(loaded) || isDefault;
    const double stepMs = scenario().workers.stepMs;
    return scenario().workload == Workload::training && (stepMs == 0.0 || (isOurs && stepMs == loaded.workers.stepMs));
}

std::string LabSettings::rivalProtocol() const
{
    if (m_state.rival.empty() || m_state.rival == scenario().protocol.id ||
        !m_pcs.checkCanRun(m_state.document, m_state.rival)) {
        return {};
    }
    return m_state.rival;
}

void LabSettings::setRivalProtocol(const std::string& id)
{
    m_state.rival = id;
    m_state.isRivalChosen = true;
    Q_EMIT adjusted();
}

void LabSettings::setState(const State& state)
{
    m_state = state;
    Q_EMIT replaced();
}

void LabSettings::adoptExperiment(const ScenarioDocument& experiment)
{
    m_state = {.experiment = experiment, .document = experiment, .rival = m_state.rival};
    Q_EMIT adjusted();
}

void LabSettings::save() const
{
    StoredSettings stored;
    stored.setValue(QLatin1String(kExperimentKey), QString::fromStdString(m_state.experiment.json()));
    stored.setValue(QLatin1String(kLabSettingsKey), QString::fromStdString(m_state.document.json()));
    stored.setValue(QLatin1String(kRivalKey), QString::fromStdString(m_state.rival));
    stored.setValue(QLatin1String(kUnresizedKey),
                    QString::fromStdString(m_state.unresized.value_or(experiment()).json()));
    stored.setValue(QLatin1String(kStepTimeKey), m_state.stepMs);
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
    if (const Result<ScenarioDocument> unresized = ScenarioDocument::parse(storedText(kUnresizedKey))) {
        saved.unresized = *unresized;
    }
    saved.stepMs = QSettings().value(QLatin1String(kStepTimeKey)).toDouble();
    return saved;
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/scenario_form.h"

#include "datasets/catalog/catalog.h"
#include "datasets/import/import.h"
#include "ui/common/forms/groups_text.h"

#include <gossip/backbone/pretrained.h>
#include <gossip/nn/table_data.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/effective_settings.h>
#include <gossip/scenario/key_labels.h>
#include <gossip/scenario/parser.h>
#include <gossip/topology/topology_catalog.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonValue>
#include <QStringList>

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

namespace gossip::ui {

namespace {

using FormFieldType = gossip::FieldInfo::Type;
using ScenarioResult = gossip::Result<gossip::Scenario>;

constexpr int kMaxSites = 12;
constexpr double kMaxFieldTextLength = 4000;
constexpr auto kEdgesPath = "topology.edges";
constexpr auto kEpochsPath = "training.schedule.at_epochs";
constexpr auto kStartPath = "workload_options.start";
/// The default point of a step schedule's learning rate drop, as a fraction of the run.
constexpr double kDefaultStepDecayFraction = 0.8;

bool startsWith(const std::string& path, std::string_view prefix)
{
    return path.compare(0, prefix.size(), prefix) == 0;
}

FormSection sectionOf(const std::string& path)
{
    static const std::array<std::pair<std::string_view, FormSection>, 12> kSections = {
        {{"dataset.", FormSection::data},
         {"model.", FormSection::model},
         {"training.", FormSection::model},
         {"workers.", FormSection::workers},
         {"form.plants", FormSection::workers},
         {"topology.", FormSection::workers},
         {"protocol.", FormSection::protocol},
         {"network.", FormSection::network},
         {"stop.", FormSection::stop},
         {"evaluation.", FormSection::evaluation},
         {"recording.", FormSection::evaluation},
         {"checkpoint.", FormSection::evaluation}}};
    for (const auto& [prefix, section] : kSections) {
        if (startsWith(path, prefix)) {
            return section;
        }
    }
    return FormSection::general;
}

FormField makeFormField(gossip::FieldInfo info)
{
    FormField made;
    made.section = sectionOf(info.path);
    if (info.path == "dataset.id") {
        info.type = FormFieldType::choice;
        for (const auto& set : gossip::datasets::catalog()) {
            info.choices.push_back(set.id);
        }
    }
    if (info.path == kBackbonePath) {
        info.type = FormFieldType::choice;
        info.choices = {""};
        for (const gossip::PretrainedBackbone& backbone : gossip::pretrainedBackbones()) {
            info.choices.push_back(backbone.id);
        }
    }
    made.isPath = info.path == "dataset.path" || info.path == "model.init";
    made.percent = gossip::isPercent(info.path);
    made.info = std::move(info);
    return made;
}

FormField textField(const char* path, const char* help)
{
    gossip::FieldInfo info = gossip::describeKey(path);
    info.type = FormFieldType::text;
    info.maximum = kMaxFieldTextLength;
    info.help = help;
    FormField made = makeFormField(std::move(info));
    made.isComposite = true;
    return made;
}

FormField sitesField()
{
    gossip::FieldInfo info;
    info.path = kSitesPath;
    info.type = FormFieldType::integer;
    info.maximum = kMaxSites;
    info.label = QT_TRANSLATE_NOOP("engine", "Sites");
    info.help = QT_TRANSLATE_NOOP(
        "engine", "Divides the workers evenly among this many sites and names them A-1, A-2, … 0: no sites.");
    FormField made = makeFormField(std::move(info));
    made.isComposite = true;
    return made;
}

/// Returns the field for explicit initial values, which replace the predefined pattern.
FormField numbersField()
{
    gossip::FieldInfo info;
    info.path = kNumbersPath;
    info.type = FormFieldType::text;
    info.maximum = kMaxFieldTextLength;
    info.label = QT_TRANSLATE_NOOP("engine", "Custom initial values");
    info.help = QT_TRANSLATE_NOOP("engine", "One value per worker, separated by commas. Empty: use the pattern above.");
    FormField made = makeFormField(std::move(info));
    made.isComposite = true;
    return made;
}

void appendCompositeFields(std::vector<FormField>& fields)
{
    fields.push_back(numbersField());
    fields.push_back(sitesField());
    fields.push_back(
        textField(kGroupsPath,
                  QT_TRANSLATE_NOOP("engine", "The workers at each site, numbered from 0. Example: A: 0-3; B: 4-7.")));
    fields.push_back(textField(
        kNamesPath,
        QT_TRANSLATE_NOOP("engine", "One name per worker, separated by commas. Empty: workers are numbered.")));
    fields.push_back(
        textField(kClassesPath,
                  QT_TRANSLATE_NOOP("engine", "The classes at each site, numbered from 0. Example: A: 0-4; B: 5-9.")));
    fields.push_back(textField(
        kEpochsPath, QT_TRANSLATE_NOOP("engine", "Epochs in ascending order, separated by commas. Example: 11, 13.")));
    fields.push_back(textField(
        kEdgesPath,
        QT_TRANSLATE_NOOP(
            "engine",
            "Directed links between workers, numbered from 0. Example: [0, 1], [1, 0] links two workers both ways.")));
}

void appendParameters(const std::string& section, const std::vector<gossip::ParameterInfo>& parameters,
                      std::vector<FormField>& fields)
{
    for (const gossip::ParameterInfo& parameter : parameters) {
        gossip::FieldInfo info;
        info.path = section + parameter.key;
        info.type = !parameter.choices.empty() ? FormFieldType::choice
                    : parameter.integer        ? FormFieldType::integer
                                               : FormFieldType::number;
        info.choices = parameter.choices;
        info.minimum = parameter.minimum;
        info.maximum = parameter.maximum;
        info.unit = parameter.unit;
        info.label = parameter.label;
        info.help = parameter.help;
        fields.push_back(makeFormField(std::move(info)));
    }
}

/// Appends the parameters of the scenario's protocol and of all topologies. fieldApplies() determines which are
/// relevant.
void appendParameterFields(const gossip::Scenario& scenario, std::vector<FormField>& fields)
{
    if (const gossip::ProtocolInfo* protocol = gossip::findProtocol(scenario.protocol.id)) {
        appendParameters("protocol.", protocol->parameters, fields);
    }
    for (const gossip::TopologyInfo& topology : gossip::topologies()) {
        appendParameters("topology.", topology.parameters, fields);
    }
}

bool isTopologyField(const gossip::Scenario& scenario, const std::string& path)
{
    if (path == kEdgesPath) {
        return gossip::findTopology(scenario.topology.id)->hasEdgeList;
    }
    const auto& own = gossip::findTopology(scenario.topology.id)->parameters;
    return path == "topology.id" ||
           std::any_of(own.begin(), own.end(), [&path](const auto& each) { return "topology." + each.key == path; });
}

/// Returns the default value of a parameter that belongs to a topology other than the scenario's.
std::string defaultTopologyValue(const std::string& path)
{
    for (const gossip::TopologyInfo& topology : gossip::topologies()) {
        for (const gossip::ParameterInfo& parameter : topology.parameters) {
            if ("topology." + parameter.key == path) {
                return QString::number(parameter.defaultValue, 'g', QLocale::FloatingPointShortest).toStdString();
            }
        }
    }
    return {};
}

QString stringFromJson(const std::string& json)
{
    return parseJsonValue(json).toString();
}

std::vector<std::string> workerNamesBySite(const gossip::Groups& groups, int workers)
{
    std::vector<std::string> names;
    names.resize(std::size_t(workers));
    for (const auto& [group, members] : groups) {
        for (std::size_t i = 0; i < members.size(); ++i) {
            names[std::size_t(members[i])] = group + "-" + std::to_string(i + 1);
        }
    }
    return names;
}

int catalogClassCount(const gossip::Scenario& scenario)
{
    for (const auto& info : gossip::datasets::catalog()) {
        if (info.id == scenario.dataset.id) {
            return int(info.classNames.size());
        }
    }
    return 10;
}

/// Redistributes the workers over the given number of sites and regenerates their names. If the data is partitioned by
/// site, the classes are redistributed too.
void assignSites(gossip::Scenario& scenario, int sites)
{
    sites = std::min(sites, scenario.workers.count);
    scenario.workers.groups = sites > 0 ? evenGroups(sites, scenario.workers.count) : gossip::Groups{};
    scenario.workers.names =
        sites > 0 ? workerNamesBySite(scenario.workers.groups, scenario.workers.count) : std::vector<std::string>{};
    scenario.dataset.partition.holders.clear();  // These refer to worker indices that may have changed meaning.
    const auto kind = scenario.dataset.partition.kind;
    const bool bySite = kind == gossip::PartitionKind::groups;
    scenario.dataset.partition.classes =
        bySite && sites > 0 ? evenGroups(sites, catalogClassCount(scenario)) : gossip::Groups{};
    if ((bySite || kind == gossip::PartitionKind::sites) && sites == 0) {
        scenario.dataset.partition.kind = gossip::PartitionKind::iid;
    }
}

ScenarioResult withGroupsText(gossip::Scenario scenario, const std::string& path, const QString& text)
{
    QString why;
    auto groups = groupsFromText(text, &why);
    if (!groups) {
        return gossip::error("%1", {why.toStdString()});
    }
    (path == kGroupsPath ? scenario.workers.groups : scenario.dataset.partition.classes) = std::move(*groups);
    return gossip::checkScenario(scenario);
}

/// Splits text at commas, including Japanese and full-width ones.
QStringList splitAtCommas(QString text)
{
    text.replace(QChar(0x3001), QLatin1Char(','));  // 、
    text.replace(QChar(0xFF0C), QLatin1Char(','));  // ，
    return text.split(QLatin1Char(','), Qt::SkipEmptyParts);
}

ScenarioResult withStartValues(gossip::Scenario scenario, const QString& text)
{
    const QString plain = splitAtCommas(text.normalized(QString::NormalizationForm_KC)).join(QLatin1Char(','));
    if (plain.isEmpty()) {
        scenario.startValues.clear();
    } else if (const auto set = gossip::setFieldValue(scenario, kStartPath, "[" + plain.toStdString() + "]"); !set) {
        return set.error();
    }
    return scenario;
}

ScenarioResult withWorkerNames(gossip::Scenario scenario, const QString& text)
{
    scenario.workers.names.clear();
    for (const QString& name : splitAtCommas(text)) {
        scenario.workers.names.push_back(name.trimmed().toStdString());
    }
    return gossip::checkScenario(scenario);
}

ScenarioResult withPartition(gossip::Scenario scenario, const std::string& json)
{
    scenario.dataset.partition.holders.clear();
    if (stringFromJson(json) != QLatin1String("groups")) {
        scenario.dataset.partition.classes.clear();
        GOSSIP_TRY(gossip::setFieldValue(scenario, "dataset.partition.kind", json));
        return scenario;
    }
    scenario.dataset.partition.kind = gossip::PartitionKind::groups;
    auto& classes = scenario.dataset.partition.classes;
    const auto& groups = scenario.workers.groups;
    if (groups.empty()) {
        assignSites(scenario, 2);
    } else {
        classes = evenGroups(int(groups.size()), catalogClassCount(scenario));
    }
    for (std::size_t i = 0; i < classes.size(); ++i) {
        classes[i].first = groups[i].first;
    }
    return gossip::checkScenario(scenario);
}

ScenarioResult withSchedule(gossip::Scenario scenario, const std::string& json)
{
    auto& epochs = scenario.training.schedule.atEpochs;
    const bool steps = stringFromJson(json) == QLatin1String("step");
    if (steps && epochs.empty()) {
        epochs.push_back(std::max(1.0, kDefaultStepDecayFraction * scenario.stop.epochs));
    }
    if (!steps) {
        epochs.clear();
    }
    GOSSIP_TRY(gossip::setFieldValue(scenario, "training.schedule.kind", json));
    return scenario;
}

ScenarioResult withTopology(gossip::Scenario scenario, const std::string& id)
{
    scenario.topology = {};
    scenario.topology.id = id;
    for (int i = 0, n = scenario.workers.count; id == "edges" && i < n && n > 1; ++i) {
        scenario.topology.edges.emplace_back(i, (i + 1) % n);  // A custom edge list starts as a directed ring.
    }
    return gossip::checkScenario(scenario);
}

ScenarioResult withProtocol(gossip::Scenario scenario, const std::string& json)
{
    scenario.protocol.id = stringFromJson(json).toStdString();
    scenario.protocol.parameters.clear();
    return gossip::checkScenario(scenario);
}

/// Also removes what cannot be combined with a backbone: augmentation, and a model that reads pixels.
ScenarioResult withBackbone(gossip::Scenario scenario, const std::string& json)
{
    scenario.model.backbone = stringFromJson(json).toStdString();
    if (!scenario.model.backbone.empty()) {
        scenario.training.augment = {};
    }
    if (!gossip::checkHeadCompatibility(scenario)) {
        scenario.model = {gossip::kDefaultHead, {}, scenario.model.backbone};
    }
    return gossip::checkScenario(scenario);
}

QString joinNumbers(const std::vector<double>& numbers)
{
    QStringList texts;
    for (double number : numbers) {
        texts << QString::number(number);
    }
    return texts.join(QStringLiteral(", "));
}

QString edgesText(const gossip::TopologySpec& topology)
{
    QStringList texts;
    for (const auto& [from, to] : topology.edges) {
        texts << QStringLiteral("[%1, %2]").arg(from).arg(to);
    }
    return texts.join(QStringLiteral(", "));
}

QString joinWorkerNames(const std::vector<std::string>& names)
{
    QStringList texts;
    for (const std::string& name : names) {
        texts << QString::fromStdString(name);
    }
    return texts.join(QStringLiteral(", "));
}

}  // namespace

std::string FormField::keyInFile() const
{
    return info.path == kSitesPath ? kGroupsPath : info.path == kNumbersPath ? kStartPath : info.path;
}

std::vector<FormField> formFields(const gossip::Scenario& scenario)
{
    std::vector<FormField> fields;
    for (const gossip::FieldInfo& info : gossip::scenarioFields()) {
        if (info.path != "schema_version") {
            fields.push_back(makeFormField(info));
        }
    }
    appendParameterFields(scenario, fields);
    appendCompositeFields(fields);
    std::stable_sort(fields.begin(), fields.end(), [](const auto& a, const auto& b) { return a.section < b.section; });
    return fields;
}

std::string durationPath(const gossip::Scenario& scenario)
{
    return scenario.stop.epochs > 0.0 ? "stop.epochs" : scenario.stop.steps > 0 ? "stop.steps" : "stop.seconds";
}

std::vector<FormField> simpleFormFields(const gossip::Scenario& scenario)
{
    const std::vector<FormField> all = formFields(scenario);
    const std::vector<std::string> paths = {scenario.dataset.path.empty() ? "dataset.id" : "dataset.path",
                                            "workers.count",
                                            "protocol.id",
                                            "protocol.probability",
                                            "network.latency_ms",
                                            "network.bandwidth_mbps",
                                            "network.loss",
                                            durationPath(scenario)};
    std::vector<FormField> fields;
    for (const std::string& path : paths) {
        const auto found =
            std::find_if(all.begin(), all.end(), [&path](const auto& one) { return one.info.path == path; });
        if (found == all.end()) {
            continue;  // Only some protocols have a gossip probability.
        }
        gossip::FieldInfo& info = fields.emplace_back(*found).info;
        if (path == "protocol.id") {
            info.choices = {"gosgd", "allreduce", "local-sgd", "d-psgd", "isolated"};
            if (std::count(info.choices.begin(), info.choices.end(), scenario.protocol.id) == 0) {
                info.choices.insert(info.choices.begin(), scenario.protocol.id);
            }
        } else if (path == "dataset.path") {
            info.help = QT_TRANSLATE_NOOP("engine", "The folder, archive or table that holds your data.");
        } else if (path == paths.back()) {
            info.help = QT_TRANSLATE_NOOP("engine", "How long the workers train.");
        }
    }
    return fields;
}

bool fieldApplies(const gossip::Scenario& scenario, const std::string& path)
{
    if (!gossip::hasEffect(scenario, path == kNumbersPath ? kStartPath : path)) {
        return false;
    }
    if (scenario.workload != gossip::Workload::training &&
        (startsWith(path, "training.") || startsWith(path, "evaluation."))) {
        return false;
    }
    if (startsWith(path, "training.augment.") && !scenario.model.backbone.empty()) {
        return false;
    }
    if (startsWith(path, "dataset.import.") || startsWith(path, "dataset.split.")) {
        // These are edited on the import page, where their effect is visible. A built-in dataset has no such page.
        return scenario.dataset.path.empty() && startsWith(path, "dataset.split.");
    }
    return !startsWith(path, "topology.") || isTopologyField(scenario, path);
}

std::string formValue(const gossip::Scenario& scenario, const std::string& path)
{
    if (path == kSitesPath) {
        return std::to_string(scenario.workers.groups.size());
    }
    if (path == kGroupsPath) {
        return toJsonString(groupsToText(scenario.workers.groups));
    }
    if (path == kClassesPath) {
        return toJsonString(groupsToText(scenario.dataset.partition.classes));
    }
    if (path == kNamesPath) {
        return toJsonString(joinWorkerNames(scenario.workers.names));
    }
    if (path == kNumbersPath) {
        return toJsonString(joinNumbers(scenario.startValues));
    }
    if (path == kEpochsPath) {
        return toJsonString(joinNumbers(scenario.training.schedule.atEpochs));
    }
    if (path == kEdgesPath) {
        return toJsonString(edgesText(scenario.topology));
    }
    if (startsWith(path, "topology.") && !isTopologyField(scenario, path)) {
        return defaultTopologyValue(path);
    }
    return gossip::fieldValue(scenario, path);
}

QJsonValue parseJsonValue(const std::string& json)
{
    return QJsonDocument::fromJson("[" + QByteArray::fromStdString(json) + "]").array().at(0);
}

std::string toJsonString(const QString& word)
{
    const QByteArray list = QJsonDocument(QJsonArray{word}).toJson(QJsonDocument::Compact);
    return list.mid(1, list.size() - 2).toStdString();
}

ScenarioResult withField(const gossip::Scenario& scenario, const std::string& path, const std::string& json)
{
    gossip::Scenario changed = scenario;
    if (path == "dataset.partition.kind") {
        return withPartition(changed, json);
    }
    if (path == "training.schedule.kind") {
        return withSchedule(changed, json);
    }
    if (path == "protocol.id") {
        return withProtocol(changed, json);
    }
    if (path == kBackbonePath) {
        return withBackbone(changed, json);
    }
    if (path == "topology.id") {
        return withTopology(changed, stringFromJson(json).toStdString());
    }
    if (path == kGroupsPath || path == kClassesPath) {
        return withGroupsText(changed, path, stringFromJson(json));
    }
    if (path == kNamesPath) {
        return withWorkerNames(changed, stringFromJson(json));
    }
    if (path == kNumbersPath) {
        return withStartValues(changed, stringFromJson(json));
    }
    if (path == kSitesPath) {
        assignSites(changed, QString::fromStdString(json).toInt());
        return gossip::checkScenario(changed);
    }
    if (path == kEdgesPath && stringFromJson(json).isEmpty()) {
        return withTopology(changed, "edges");
    }
    if (path == kEpochsPath || path == kEdgesPath) {
        return gossip::parseScenario(gossip::toJson(scenario),
                                     {path + "=[" + stringFromJson(json).toStdString() + "]"});
    }
    GOSSIP_TRY(gossip::setFieldValue(changed, path, json));
    return changed;
}

ScenarioResult withSimpleField(const gossip::Scenario& scenario, const std::string& path, const std::string& json)
{
    gossip::Scenario changed = scenario;
    if (path == durationPath(scenario)) {
        const double before = parseJsonValue(formValue(scenario, path)).toDouble();
        const double after = parseJsonValue(json).toDouble();
        if (after <= 0.0) {
            return gossip::error(QT_TRANSLATE_NOOP("engine", "Enter a duration greater than 0."));
        }
        const double factor = before > 0.0 ? after / before : 1.0;
        changed.stop.seconds *= factor;
        changed.stop.steps = std::uint64_t(std::ceil(double(changed.stop.steps) * factor));
    }
    const gossip::PartitionKind kind = scenario.dataset.partition.kind;
    if (path == "dataset.id" && json != formValue(scenario, path)) {
        changed.dataset.partition.holders.clear();
        // These partitions name the sites or the classes of the previous dataset.
        if (kind == gossip::PartitionKind::sites || kind == gossip::PartitionKind::groups) {
            changed.dataset.partition = {};
            GOSSIP_TRY(gossip::setFieldValue(changed, path, json));
            return withPartition(changed, toJsonString(QStringLiteral("groups")));
        }
    }
    return withField(changed, path, json);
}

}  // namespace gossip::ui

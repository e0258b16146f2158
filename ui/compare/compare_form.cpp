// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_form.h"

#include "engine/compare/plan/larger_model.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/keys/keys.h"
#include "ui/common/forms/value_text.h"
#include "ui/lab/session/lab_interventions.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

constexpr auto kSimulatedClockSetting = "clock=simulated";

/// Returns the factor from a value in the scenario to the one that the user types.
double typedScaleOf(const FieldInfo& field)
{
    return field.isPercent ? 100.0 : 1.0;
}

/// Reads a list of at least one number. It accepts the full-width characters that Japanese input methods produce.
Result<std::vector<double>> readNumberList(const QString& text, const LocalizedText& name, double minimum,
                                           double maximum)
{
    static const QRegularExpression separator(QStringLiteral("[,、%\\s]"));
    const QStringList parts = text.normalized(QString::NormalizationForm_KC).split(separator, Qt::SkipEmptyParts);
    std::vector<double> numbers;
    for (const QString& part : parts) {
        bool isNumber = false;
        const double number = part.toDouble(&isNumber);
        // A leading zero is what remains of a decimal comma, as in 0,005.
        const bool hasLeadingZero = part.size() > 1 && part[0] == u'0' && part[1].isDigit();
        if (isNumber && !hasLeadingZero && number >= minimum && number <= maximum) {
            numbers.push_back(number);
        }
    }
    if (numbers.empty() || std::ssize(numbers) != parts.size()) {
        const auto plain = [](double limit) { return QString::number(limit, 'g', 12).toStdString(); };
        return error(QT_TRANSLATE_NOOP("engine", "%1: enter numbers from %2 to %3, separated by commas."),
                     {name, plain(minimum), plain(maximum)});
    }
    return numbers;
}

/// Returns the key with which \p site has its own value of \p key, such as "sites.C.latency_ms".
std::string keyAtSite(const std::string& key, const std::string& site)
{
    return "sites." + site + key.substr(key.rfind('.'));
}

Result<VariedKey> readVariedSetting(const CompareForm& form)
{
    VariedSetting setting = form.setting;
    if (!form.site.empty() && isSettingOfSites(setting.key)) {
        setting.key = keyAtSite(setting.key, form.site);
    }
    const FieldInfo field = describeKey(setting.key);
    const double scale = typedScaleOf(field);
    GOSSIP_TRY_ASSIGN(const auto numbers, readNumberList(setting.values, keyLabel(setting.key), field.minimum * scale,
                                                         field.maximum * scale));
    VariedKey varied{setting.key, {}};
    for (const double number : numbers) {
        varied.values.push_back(QString::number(number / scale, 'g', 12).toStdString());
    }
    return varied;
}

void addComparedProtocols(const CompareForm& form, ComparisonRequest& request)
{
    std::vector<RuleVersion> rules;
    for (const ListedProtocol& protocol : form.comparedProtocols(request.scenario.scenario())) {
        const RuleVersion rule = protocol.rule.value_or(form.labRule);
        if (protocol.id != kRuleId) {
            request.protocols.push_back(protocol.id);
        } else if (std::ranges::find(rules, rule) == rules.end()) {  // The Lab's rule may be listed as a version too.
            rules.push_back(rule);
            request.rules.push_back({rule.name().toStdString(), rule.text});
        }
    }
}

Result<std::string> modelStepSetting(const QString& typed)
{
    const std::optional<double> stepMs = parseTypedNumber(typed);
    if (!stepMs || *stepMs <= 0.0) {
        return error(QT_TRANSLATE_NOOP("engine", "Enter how many milliseconds one training step of that model takes."));
    }
    return "workers.step_ms=" + toJsonString(*stepMs);
}

/// Returns true for the numbers that describe the workers, their training and their network. The other keys say how
/// results are measured or which data they refer to, so that their variants could not be compared.
bool canBeVaried(const FieldInfo& field)
{
    const bool isNumber = field.type == FieldInfo::Type::number || field.type == FieldInfo::Type::integer;
    const auto holdsField = [&field](const char* section) { return field.path.starts_with(section); };
    const std::array sections = {"network.", "pc.",       "protocol.",         "topology.",
                                 "workers.", "training.", "dataset.partition."};
    return isNumber && !field.isList() && std::ranges::any_of(sections, holdsField);
}

/// A sweep goes on to the scenario's end if there is one, so that its chart can also show the final quality.
bool shouldEndAtTarget(const CompareForm& form, const Scenario& lab)
{
    const bool hasEnd = lab.stop.seconds > 0.0 || lab.stop.epochs > 0.0 || lab.stop.steps > 0;
    const bool variesConditions =
        form.question == CompareForm::Question::whatIf || form.question == CompareForm::Question::troubles;
    const bool runsOn = !lab.interventions.empty() || (hasEnd && (variesConditions || hasRandomFaults(lab)));
    return lab.workload == Workload::training && lab.stop.targetAccuracy == 0.0 && !runsOn;
}

bool listsSetting(const std::vector<VariedSetting>& settings, const std::string& key)
{
    return std::ranges::find(settings, key, &VariedSetting::key) != settings.end();
}

/// Appends the settings that \p scenario can use and that \p settings lacks, with their present values.
void addVariableSettings(std::vector<VariedSetting>& settings, const Scenario& scenario)
{
    for (const FieldInfo& field : editableFields(scenario)) {
        if (canBeVaried(field) && hasEffect(scenario, field.path) && !listsSetting(settings, field.path)) {
            const double value = parseJsonValue(fieldValue(scenario, field.path)).toDouble();
            settings.push_back({field.path, QString::number(value * typedScaleOf(field), 'g', 12)});
        }
    }
}

}  // namespace

const std::vector<VariedSetting>& commonVariedSettings()
{
    static const std::vector<VariedSetting> settings = {{"network.dropouts", QStringLiteral("0, 10, 25, 50")},
                                                        {"network.latency_ms", QStringLiteral("1, 30, 150")},
                                                        {"network.packet_loss", QStringLiteral("0, 1, 3")},
                                                        {"network.bandwidth_mbps", QStringLiteral("0.1, 1, 10, 100")},
                                                        {compare::kModelSizeKey, QStringLiteral("10, 100, 1000")},
                                                        {"pc.busy_share", QStringLiteral("10, 30, 60")},
                                                        {"pc.off_share", QStringLiteral("5, 20, 50")},
                                                        {"workers.count", QStringLiteral("2, 4, 8")},
                                                        {"protocol.probability", QStringLiteral("2, 10, 50")},
                                                        {"protocol.tau", QStringLiteral("2, 10, 50")}};
    return settings;
}

bool isSettingOfSites(const std::string& key)
{
    return scenario::siteValueNames().contains(key);
}

std::vector<std::string> variableSites(const Scenario& scenario)
{
    std::vector<std::string> names;
    for (const auto& [name, workers] : allSites(scenario.workers)) {
        // A setting is divided at its points and at its equals sign, so it cannot spell these names.
        if (!name.starts_with('.') && !name.ends_with('.') && name.find('=') == std::string::npos) {
            names.push_back(name);
        }
    }
    return names;
}

std::vector<ListedProtocol> CompareForm::comparedProtocols(const Scenario& scenario) const
{
    if (question == Question::luck) {
        return {{scenario.protocol.id}, {rival}};
    }
    std::vector<ListedProtocol> compared = {{scenario.protocol.id}};
    for (const ListedProtocol& protocol : protocols) {
        if (protocol.isChecked && !protocol.isUsedBy(scenario)) {
            compared.push_back(protocol);
        }
    }
    const auto hasServer = [](const ListedProtocol& protocol) { return findProtocol(protocol.id)->hasServer; };
    if (question == Question::troubles && std::ranges::none_of(compared, hasServer)) {
        compared.insert(compared.end(), {{"easgd"}, {"downpour"}});
    }
    return compared;
}

bool CompareForm::usesLabRule(const Scenario& scenario) const
{
    const auto isLabRule = [](const ListedProtocol& protocol) { return protocol.id == kRuleId && !protocol.rule; };
    return std::ranges::any_of(comparedProtocols(scenario), isLabRule);
}

std::vector<VariedSetting> variableSettings(const CompareForm& form, const ScenarioDocument& scenario)
{
    std::vector<VariedSetting> usable;
    for (const ListedProtocol& protocol : form.comparedProtocols(scenario.scenario())) {
        if (const Result<ScenarioDocument> own =
                scenario.with({"protocol.id=" + protocol.id, kSimulatedClockSetting})) {
            addVariableSettings(usable, own->scenario());
        }
    }
    std::vector<VariedSetting> settings = commonVariedSettings();
    std::erase_if(settings, [&usable](const VariedSetting& common) { return !listsSetting(usable, common.key); });
    for (const VariedSetting& other : usable) {
        if (!listsSetting(settings, other.key)) {
            settings.push_back(other);
        }
    }
    return settings;
}

Result<ComparisonRequest> comparisonRequest(const CompareForm& form, const ScenarioDocument& scenario)
{
    using Question = CompareForm::Question;
    const Scenario& lab = scenario.scenario();
    ComparisonRequest request{.scenario = scenario,
                              .tunes = form.question == Question::recommendation,
                              .hasTroubles = form.question == Question::troubles};
    for (int i = 0; i < form.seeds; ++i) {
        request.seeds.push_back(lab.seed + std::uint64_t(i));
    }
    addComparedProtocols(form, request);
    if (form.question == Question::whatIf) {
        GOSSIP_TRY_ASSIGN(const VariedKey varied, readVariedSetting(form));
        request.vary.push_back(varied);
    }
    Settings settings{kSimulatedClockSetting};
    if (form.question == Question::whatIf && form.setting.key == compare::kModelSizeKey) {
        GOSSIP_TRY_ASSIGN(const std::string stepTime, modelStepSetting(form.modelStepMs));
        settings.push_back(stepTime);
    } else if (shouldEndAtTarget(form, lab)) {
        // The Lab only times `evaluation.goal`. As `stop.target_accuracy`, the same value also ends each run.
        settings.push_back("stop.target_accuracy=" + fieldValue(lab, "evaluation.goal"));
    }
    // At full speed the Lab has no step time, and advice must not rest on the simulation's default.
    if (request.tunes && lab.workload == Workload::training && lab.workers.stepMs == 0.0 && request.rules.empty()) {
        settings.emplace_back("workers.step_ms=measure");
    }
    GOSSIP_TRY_ASSIGN(request.scenario, scenario.with(settings));
    return request;
}

}  // namespace gossip::ui

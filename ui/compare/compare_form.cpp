// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_form.h"

#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"

#include <QRegularExpression>

#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kBytesPerMb = 1e6;
constexpr double kMinTrafficMb = 0.001;
constexpr double kMaxTrafficMb = 1e6;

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

Result<VariedKey> readVariedSetting(const VariedSetting& setting)
{
    const FieldInfo field = describeKey(setting.key);
    const double scale = field.isPercent ? 100.0 : 1.0;
    GOSSIP_TRY_ASSIGN(const auto numbers, readNumberList(setting.values, keyLabel(setting.key), field.minimum * scale,
                                                         field.maximum * scale));
    VariedKey varied{setting.key, {}};
    for (const double number : numbers) {
        varied.values.push_back(QString::number(number / scale, 'g', 12).toStdString());
    }
    return varied;
}

Result<void> addVariedProtocols(const CompareForm& form, ComparisonRequest& request)
{
    if (form.protocols.empty() && form.rules.empty()) {
        return error(QT_TRANSLATE_NOOP("engine", "Select the protocols to compare."));
    }
    request.protocols = form.protocols;
    std::vector<RuleVersion> rules = form.rules;
    std::erase(request.protocols, kRuleId);  // The Lab's rule is compared like any other, under its name.
    const bool isLabRuleListed = std::ranges::find(rules, form.labRule) != rules.end();
    if (form.isSelected(kRuleId) && !isLabRuleListed) {
        rules.insert(rules.begin(), form.labRule);
    }
    for (const RuleVersion& rule : rules) {
        request.rules.push_back({rule.name().toStdString(), rule.text});
    }
    if (form.vary == CompareForm::Vary::protocolAndLatency) {
        request.vary.push_back({"network.latency_ms", {"1", "30", "150"}});
    } else if (form.vary == CompareForm::Vary::protocolAndLoss) {
        request.vary.push_back({"network.loss", {"0", "0.1", "0.3"}});
    } else if (form.hasEqualTraffic && !form.hasRule()) {
        GOSSIP_TRY_ASSIGN(const auto budgets,
                          readNumberList(form.trafficMb, {QT_TRANSLATE_NOOP("engine", "Equal traffic"), {}},
                                         kMinTrafficMb, kMaxTrafficMb));
        for (const double megabytes : budgets) {
            request.trafficBudgets.push_back(std::round(megabytes * kBytesPerMb));
        }
    }
    return {};
}

Result<void> addVariedSettings(const CompareForm& form, ComparisonRequest& request)
{
    if (form.settingCount() == 2 && form.settings[0].key == form.settings[1].key) {
        return error(QT_TRANSLATE_NOOP("engine", "Choose two different settings."));
    }
    for (std::size_t i = 0; i < form.settingCount(); ++i) {
        GOSSIP_TRY_ASSIGN(const VariedKey varied, readVariedSetting(form.settings[i]));
        request.vary.push_back(varied);
    }
    return {};
}

}  // namespace

const std::vector<VariedSetting>& variableSettings()
{
    static const std::vector<VariedSetting> settings = {{"protocol.probability", QStringLiteral("2, 10, 50")},
                                                        {"network.loss", QStringLiteral("0, 50, 90")},
                                                        {"network.latency_ms", QStringLiteral("20, 200, 2000")},
                                                        {"network.bandwidth_mbps", QStringLiteral("0.1, 1, 100")},
                                                        {"protocol.tau", QStringLiteral("2, 10, 50")},
                                                        {"workers.count", QStringLiteral("2, 4, 8")},
                                                        {"training.learning_rate", QStringLiteral("0.003, 0.01, 0.03")},
                                                        {"training.batch", QStringLiteral("8, 16, 32")}};
    return settings;
}

bool CompareForm::repeatsRace() const
{
    const bool hasLabProtocols = std::ranges::is_permutation(protocols, labProtocols) && rules.empty();
    return vary == Vary::protocol && hasLabProtocols && !hasEqualTraffic && !tunes && seeds > 1;
}

bool CompareForm::isSelected(const std::string& protocolId) const
{
    return std::ranges::find(protocols, protocolId) != protocols.end();
}

std::size_t CompareForm::settingCount() const
{
    switch (vary) {
    case Vary::oneSetting:
        return 1;
    case Vary::twoSettings:
        return 2;
    case Vary::protocol:
    case Vary::protocolAndLatency:
    case Vary::protocolAndLoss:
        break;
    }
    return 0;
}

Result<ComparisonRequest> comparisonRequest(const CompareForm& form, const ScenarioDocument& scenario)
{
    const Scenario& lab = scenario.scenario();
    const bool isTraining = lab.workload == Workload::training;
    ComparisonRequest request{.scenario = scenario, .tunes = form.tunes && isTraining};
    for (int i = 0; i < form.seeds; ++i) {
        request.seeds.push_back(lab.seed + std::uint64_t(i));
    }
    if (form.settingCount() == 0) {
        GOSSIP_TRY(addVariedProtocols(form, request));
    } else {
        GOSSIP_TRY(addVariedSettings(form, request));
    }
    Settings settings = {"clock=simulated"};
    const bool canEndAtTarget = isTraining && request.trafficBudgets.empty() && lab.faults.empty();
    // The Lab only times `evaluation.goal`. As `stop.target_accuracy`, the same value also ends each run.
    if (canEndAtTarget && lab.stop.targetAccuracy == 0.0) {
        settings.push_back("stop.target_accuracy=" + fieldValue(lab, "evaluation.goal"));
    }
    GOSSIP_TRY_ASSIGN(request.scenario, scenario.with(settings));
    return request;
}

}  // namespace gossip::ui

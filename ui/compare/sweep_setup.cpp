// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/sweep_setup.h"

#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/compare/comparison_limits.h"
#include "ui/forms/scenario_form.h"
#include "ui/session/workspace.h"

#include <gossip/experiment/race_conditions.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/parser.h>

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>
#include <initializer_list>
#include <utility>

namespace gossip::ui {

namespace {

struct SweepKeyProposal {
    const char* path;
    const char* values;  ///< As the user would type them.
};
/// Keys that are worth sweeping. The first two that apply to the scenario's protocol are proposed.
constexpr std::array kProposals = {SweepKeyProposal{"protocol.probability", "1, 10, 100"},
                                   SweepKeyProposal{"protocol.tau", "5, 20, 80"},
                                   SweepKeyProposal{"network.loss", "0, 20, 40"},
                                   SweepKeyProposal{"training.learning_rate", "0.02, 0.05, 0.1"},
                                   SweepKeyProposal{"network.latency_ms", "0, 20, 100"},
                                   SweepKeyProposal{"network.bandwidth_mbps", "10, 100, 1000"},
                                   SweepKeyProposal{"training.momentum", "0, 0.5, 0.9"},
                                   SweepKeyProposal{"training.batch", "16, 32, 64"},
                                   SweepKeyProposal{"workers.count", "2, 4, 8"}};
constexpr std::size_t kMaxRows = 4;
constexpr int kRangeValues = 5;
// The kind "list", whose keys change together, is available in files only.
constexpr std::array kSweepKindNames = {"grid", "random", "halving"};
constexpr int kDefaultRunBudget = 20;
constexpr double kWideRange = 20.0;  // Ranges with a larger ratio of end to start are spaced logarithmically.
enum Limit { noLimit, trafficLimit, timeLimit };
constexpr double kMegabyte = 1e6;

/// Returns true if any of the protocols has the key. Keys that are not protocol parameters apply to all protocols.
bool appliesToAnyProtocol(const std::vector<std::string>& protocols, const std::string& path)
{
    return !path.starts_with("protocol.") || std::any_of(protocols.begin(), protocols.end(), [&](const auto& id) {
        const std::vector<gossip::ParameterInfo>& own = gossip::findProtocol(id)->parameters;
        return std::any_of(own.begin(), own.end(), [&](const auto& each) { return "protocol." + each.key == path; });
    });
}

/// Removes the widget at once but defers its deletion, as one of its signals may still be executing.
void discard(QWidget* widget)
{
    widget->setParent(nullptr);
    widget->deleteLater();
}

std::optional<double> parseTypedNumber(const QString& text)
{
    bool isNumber = false;
    double value = QLocale::c().toDouble(text.trimmed(), &isNumber);
    if (!isNumber) {
        value = QLocale().toDouble(text.trimmed(), &isNumber);
    }
    return isNumber ? std::optional(value) : std::nullopt;
}

std::string jsonNumber(double value)
{
    // 12 digits hide the rounding error of converting percentages.
    return QString::number(value, 'g', 12).toStdString();
}

}  // namespace

std::optional<std::string> sweepValuesJson(const QString& text, const SweepKey& key, int defaultCount)
{
    const double scale = key.percent ? 100.0 : 1.0;
    static const QRegularExpression range(
        QStringLiteral(R"(^\s*([^\s/]+?)\s*(?:\.\.+|…|～|〜|–)\s*([^\s/]+)\s*(?:/\s*(\d+)\s*)?$)"));
    if (const auto found = range.match(text); found.hasMatch()) {
        const std::optional<double> from = parseTypedNumber(found.captured(1));
        const std::optional<double> to = parseTypedNumber(found.captured(2));
        const int count = found.captured(3).isEmpty() ? defaultCount : found.captured(3).toInt();
        if (!from || !to) {
            return std::nullopt;
        }
        const bool isWide = *from > 0.0 && *to > kWideRange * *from;
        return "{\"from\": " + jsonNumber(*from / scale) + ", \"to\": " + jsonNumber(*to / scale) +
               (count > 0 ? ", \"count\": " + std::to_string(count) : std::string()) +
               (isWide ? ", \"scale\": \"log\"}" : "}");
    }
    static const QRegularExpression between(QStringLiteral("[,;、，；]"));
    std::string json;
    for (const QString& part : text.split(between, Qt::SkipEmptyParts)) {
        const QString word = part.trimmed();
        if (word.isEmpty()) {
            continue;
        }
        const std::optional<double> number = parseTypedNumber(word.endsWith(QLatin1Char('%')) ? word.chopped(1) : word);
        const bool isTruth = word == QLatin1String("true") || word == QLatin1String("false");
        json += (json.empty() ? "" : ", ") + (number    ? jsonNumber(*number / scale)
                                              : isTruth ? word.toStdString()
                                                        : toJsonString(word));
    }
    return json.empty() ? std::nullopt : std::optional("[" + json + "]");
}

SweepSetup::SweepSetup(Workspace* workspace, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_rowsLayout(new QVBoxLayout),
      m_heading(new QLabel(this)),
      m_add(new QPushButton(this)),
      m_kind(new QComboBox(this)),
      m_budget(new QSpinBox(this)),
      m_objectiveLabel(new QLabel(this)),
      m_objective(new QComboBox(this)),
      m_limit(new QComboBox(this)),
      m_limitValue(new QDoubleSpinBox(this)),
      m_protocolsLabel(new QLabel(this)),
      m_protocols(new QPushButton(this)),
      m_protocolMenu(new ProtocolMenu(this)),
      m_runLengthLabel(new QLabel(this)),
      m_runLength(new BudgetBox(this)),
      m_seedsLabel(new QLabel(this)),
      m_seeds(new QSpinBox(this))
{
    m_objective->setObjectName(QStringLiteral("searchGoal"));
    m_limit->setObjectName(QStringLiteral("searchLimit"));
    m_limitValue->setObjectName(QStringLiteral("searchMost"));
    m_protocols->setObjectName(QStringLiteral("searchProtocols"));
    m_runLength->setObjectName(QStringLiteral("searchEpochs"));
    m_seeds->setObjectName(QStringLiteral("searchSeeds"));
    m_add->setObjectName(QStringLiteral("searchAddKey"));
    m_kind->setObjectName(QStringLiteral("searchKind"));
    m_budget->setObjectName(QStringLiteral("searchBudget"));
    m_kind->addItems({QString(), QString(), QString()});
    m_budget->setRange(1, int(gossip::kMaxSweepRuns));
    m_budget->setValue(kDefaultRunBudget);
    m_objective->addItems({QString(), QString(), QString()});
    m_limit->addItems({QString(), QString(), QString()});
    m_limitValue->setRange(0.1, 1e9);
    m_limitValue->setDecimals(1);
    m_limitValue->setValue(100.0);
    m_seeds->setRange(1, kMaxSeeds);
    m_seeds->setValue(int(gossip::kDefaultSeedCount));
    for (QAbstractSpinBox* box : std::initializer_list<QAbstractSpinBox*>{m_limitValue, m_seeds, m_budget}) {
        // Clamp instead of reverting to the previous value.
        box->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);
    }
    m_protocols->setMenu(m_protocolMenu);
    setRole(m_protocols, "menu");
    setRole(m_add, "quiet");
    connect(m_protocolMenu, &ProtocolMenu::selectionChanged, this, &SweepSetup::updatePlan);
    layOut();
    connect(m_add, &QPushButton::clicked, this, [this] {
        const std::vector<std::string> protocols = m_protocolMenu->checkedIds();
        const auto isNew = [&](const SweepKeyProposal& proposal) {
            return appliesToAnyProtocol(protocols, proposal.path) &&
                   std::none_of(m_rows.begin(), m_rows.end(),
                                [&](const Row& row) { return pathIn(row) == proposal.path; });
        };
        // A match always exists: more than kMaxRows proposals apply to every protocol.
        const auto next = std::find_if(kProposals.begin(), kProposals.end(), isNew);
        addRow(next->path, QLatin1String(next->values));
        m_rows.back().key->setFocus();
        updatePlan();
    });
    for (QComboBox* box : {m_kind, m_objective, m_limit}) {
        connect(box, &QComboBox::currentIndexChanged, this, &SweepSetup::updatePlan);
    }
    connect(m_limitValue, &QDoubleSpinBox::valueChanged, this, &SweepSetup::updatePlan);
    connect(m_runLength, &QDoubleSpinBox::valueChanged, this, &SweepSetup::updatePlan);
    connect(m_seeds, &QSpinBox::valueChanged, this, &SweepSetup::updatePlan);
    connect(m_budget, &QSpinBox::valueChanged, this, &SweepSetup::updatePlan);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, &SweepSetup::onScenarioChanged);
    onScenarioChanged();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void SweepSetup::layOut()
{
    auto* rest = new QGridLayout;
    rest->setHorizontalSpacing(8);
    int line = 0;
    for (const auto& [left, right] :
         std::initializer_list<std::pair<QWidget*, QWidget*>>{{m_kind, m_budget},
                                                              {m_objectiveLabel, m_objective},
                                                              {m_limit, m_limitValue},
                                                              {m_protocolsLabel, m_protocols},
                                                              {m_runLengthLabel, m_runLength},
                                                              {m_seedsLabel, m_seeds}}) {
        rest->addWidget(left, line, 0);
        rest->addWidget(right, line++, 1);
    }
    rest->setColumnStretch(1, 1);
    m_objectiveLabel->setBuddy(m_objective);
    m_protocolsLabel->setBuddy(m_protocols);
    m_runLengthLabel->setBuddy(m_runLength);
    m_seedsLabel->setBuddy(m_seeds);
    setRole(m_heading, "title");
    m_rowsLayout->setSpacing(6);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(m_heading);
    column->addLayout(m_rowsLayout);
    column->addWidget(m_add, 0, Qt::AlignLeft);
    column->addLayout(rest);
}

void SweepSetup::addRow(const std::string& path, const QString& values)
{
    auto* container = new QWidget(this);
    Row row{container, new QComboBox(container), new QLineEdit(values, container), new QLabel(container),
            new QPushButton(container)};
    row.key->setObjectName(QStringLiteral("searchKey"));
    row.values->setObjectName(QStringLiteral("searchValues"));
    row.key->setEditable(true);
    row.key->setInsertPolicy(QComboBox::NoInsert);
    row.key->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    row.key->setMinimumContentsLength(12);
    for (const SweepKeyProposal& proposal : kProposals) {
        row.key->addItem(sweepKey(proposal.path).name, QLatin1String(proposal.path));
    }
    row.key->setCurrentIndex(row.key->findData(QString::fromStdString(path)));
    row.key->lineEdit()->setCursorPosition(0);
    setRole(row.remove, "quiet");
    auto* grid = new QGridLayout(container);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(4);
    grid->addWidget(row.key, 0, 0, 1, 2);
    grid->addWidget(row.remove, 0, 2);
    grid->addWidget(row.values, 1, 0);
    grid->addWidget(row.unit, 1, 1, 1, 2);
    grid->setColumnStretch(0, 1);
    m_rowsLayout->addWidget(container);
    connect(row.key, &QComboBox::activated, this, [this, container](int index) {
        const auto changed = std::find_if(m_rows.begin(), m_rows.end(),
                                          [container](const Row& each) { return each.container == container; });
        changed->values->setText(QLatin1String(kProposals[std::size_t(index)].values));
        updatePlan();
    });
    connect(row.key->lineEdit(), &QLineEdit::editingFinished, this, &SweepSetup::updatePlan);
    connect(row.values, &QLineEdit::textEdited, this, &SweepSetup::updatePlan);
    connect(row.remove, &QPushButton::clicked, this, [this, container] { removeRow(container); });
    m_rows.push_back(row);
    updateHelpTexts();
}

void SweepSetup::removeRow(const QWidget* which)
{
    const auto row =
        std::find_if(m_rows.begin(), m_rows.end(), [which](const Row& each) { return each.container == which; });
    m_add->setFocus();
    discard(row->container);
    m_rows.erase(row);
    updatePlan();
}

/// Proposes keys to sweep when another scenario is opened. Edits to the same scenario keep the current rows.
void SweepSetup::onScenarioChanged()
{
    const gossip::Scenario& scenario = m_workspace->document()->scenario();
    const bool isAnother = m_rows.empty() || scenario.name != m_proposedFor;
    m_isUpdatingFields = true;
    if (isAnother) {
        m_proposedFor = scenario.name;
        while (!m_rows.empty()) {
            discard(m_rows.back().container);
            m_rows.pop_back();
        }
        for (const SweepKeyProposal& proposal : kProposals) {
            if (m_rows.size() < 2 && appliesToAnyProtocol({scenario.protocol.id}, proposal.path)) {
                addRow(proposal.path, QLatin1String(proposal.values));
            }
        }
        m_protocolMenu->setCheckedIds({scenario.protocol.id});
    }
    if (isAnother || !m_runLength->wasProposedFor(scenario.stop)) {
        m_runLength->propose(scenario.stop);
    }
    offerTargetChoices(scenario.effectiveTargetAccuracy() > 0.0);
    m_isUpdatingFields = false;
    updatePlan();
}

/// Without a target accuracy, settings can only be ranked by final accuracy, and there is no time to target to limit.
void SweepSetup::offerTargetChoices(bool hasTarget)
{
    if (hasTarget == (m_limit->count() > Limit::timeLimit)) {
        return;
    }
    m_objective->setEnabled(hasTarget);
    m_objective->setCurrentIndex(int(hasTarget ? gossip::SweepMeasure::timeToTarget : gossip::SweepMeasure::accuracy));
    if (hasTarget) {
        m_limit->addItem(tr("time limit"));
        return;
    }
    if (m_limit->currentIndex() == Limit::timeLimit) {
        m_limit->setCurrentIndex(Limit::noLimit);
    }
    m_limit->removeItem(Limit::timeLimit);
}

std::string SweepSetup::pathIn(const Row& row) const
{
    const int known = row.key->findText(row.key->currentText());
    return (known >= 0 ? row.key->itemData(known).toString() : row.key->currentText().trimmed()).toStdString();
}

/// Returns the swept keys as JSON, in row order, which charts and tables follow. On failure, sets the error text and
/// returns nullopt.
std::optional<std::string> SweepSetup::keysJson()
{
    std::string json;
    for (const Row& row : m_rows) {
        const SweepKey key = sweepKey(pathIn(row));
        const std::optional<std::string> values =
            sweepValuesJson(row.values->text(), key, m_kind->currentIndex() == 0 ? kRangeValues : 0);
        if (!values) {
            m_errorText = tr("%1: enter values separated by commas, or a range such as 0 .. 40.").arg(key.name);
            return std::nullopt;
        }
        json += (json.empty() ? "" : ", ") + toJsonString(QString::fromStdString(key.path)) + ": " + *values;
    }
    return "{" + json + "}";
}

std::string SweepSetup::specification(const std::string& keys) const
{
    gossip::Scenario scenario = gossip::withClock(m_workspace->document()->scenario(), gossip::Clock::simulated);
    if (scenario.workload == gossip::Workload::training) {
        m_runLength->applyTo(scenario.stop);
    }
    QStringList protocols;
    for (const std::string& id : m_protocolMenu->checkedIds()) {
        protocols << QStringLiteral("\"%1\"").arg(QString::fromStdString(id));
    }
    QStringList seeds;
    for (int i = 0; i < m_seeds->value(); ++i) {
        seeds << QString::number(scenario.seed + std::uint64_t(i));
    }
    constexpr std::array kGoals = {"time_to_target", "bytes_to_target", "accuracy"};
    std::string limit;
    if (m_limit->currentIndex() == Limit::trafficLimit) {
        limit = "\"bytes_sent\": " + jsonNumber(kMegabyte * m_limitValue->value());
    } else if (m_limit->currentIndex() == Limit::timeLimit) {
        limit = "\"time_to_target_s\": " + jsonNumber(m_limitValue->value());
    }
    const std::string budget =
        m_kind->currentIndex() == 0 ? std::string() : ", \"budget_runs\": " + std::to_string(m_budget->value());
    return "{\"schema_version\": 1, \"kind\": \"" + std::string(kSweepKindNames[std::size_t(m_kind->currentIndex())]) +
           "\"" + budget + ", \"scenario\": " + gossip::toJson(scenario) + ", \"protocols\": [" +
           protocols.join(QLatin1Char(',')).toStdString() + "], \"seeds\": [" +
           seeds.join(QLatin1Char(',')).toStdString() + "], \"keys\": " + keys + ", \"goal\": {\"best\": \"" +
           kGoals[std::size_t(m_objective->currentIndex())] + "\", \"at_most\": {" + limit + "}}}";
}

void SweepSetup::updatePlan()
{
    if (m_isUpdatingFields) {
        return;
    }
    refreshControls();
    m_plan.reset();
    m_errorText.clear();
    if (!isVisible()) {
        return;  // Planning validates every setting, which must not slow down edits on other pages.
    }
    if (m_protocolMenu->checkedIds().empty()) {
        m_errorText = tr("Choose at least one protocol.");
    } else if (const std::optional<std::string> keys = keysJson()) {
        gossip::Result<gossip::ExperimentPlan> plan = gossip::readSweep(specification(*keys), "/", {});
        if (plan) {
            m_plan = std::move(*plan);
        } else {
            m_errorText = engineText(plan.error());
        }
    }
    Q_EMIT changed();
}

void SweepSetup::refreshControls()
{
    m_protocols->setText(tr("%n protocols", nullptr, int(m_protocolMenu->checkedIds().size())));
    for (const Row& row : m_rows) {
        row.unit->setText(sweepKey(pathIn(row)).unit);
        row.remove->setEnabled(m_rows.size() > 1);
    }
    m_add->setEnabled(m_rows.size() < kMaxRows);
    m_budget->setEnabled(m_kind->currentIndex() != 0);
    m_limitValue->setEnabled(m_limit->currentIndex() != Limit::noLimit);
    m_limitValue->setSuffix(m_limit->currentIndex() == Limit::timeLimit ? tr(" s") : tr(" MB"));
}

void SweepSetup::showEvent(QShowEvent* event)
{
    if (!m_plan && m_errorText.isEmpty()) {
        updatePlan();
    }
    QWidget::showEvent(event);
}

}  // namespace gossip::ui

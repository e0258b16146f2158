// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/search_setup.h"

#include "ui/bridge/lab.h"
#include "ui/bridge/messages.h"
#include "ui/look/role.h"
#include "ui/panels/scenario_form.h"

#include <gossip/catalogue.h>
#include <gossip/race_conditions.h>

#include <QEvent>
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

struct Proposal {
    const char* path;
    const char* values;  ///< as typed
};
/// Keys worth a search. The first two that the scenario's protocol has are proposed.
constexpr std::array kProposals = {Proposal{"protocol.probability", "1, 10, 100"},
                                   Proposal{"protocol.tau", "5, 20, 80"},
                                   Proposal{"network.loss", "0, 20, 40"},
                                   Proposal{"training.learning_rate", "0.02, 0.05, 0.1"},
                                   Proposal{"network.latency_ms", "0, 20, 100"},
                                   Proposal{"network.bandwidth_mbps", "10, 100, 1000"},
                                   Proposal{"training.momentum", "0, 0.5, 0.9"},
                                   Proposal{"training.batch", "16, 32, 64"},
                                   Proposal{"workers.count", "2, 4, 8"}};
constexpr std::size_t kMostRows = 4;
constexpr int kMostSeeds = 10;
constexpr double kFewestEpochs = 0.1;
constexpr double kMostEpochs = 1000.0;
constexpr double kPictures = 90'000.0;   // of one run: some seconds on an ordinary PC
constexpr double kUsualSize = 60'000.0;  // of data that are not read yet
constexpr int kRangeValues = 5;
constexpr std::array kKinds = {"grid", "random", "halving"};  // a list has keys that change together: for files
constexpr int kUsualBudget = 20;
constexpr double kWideRange = 20.0;  // from which on its values are apart by factors
enum Limit { noLimit, traffic, seconds };
constexpr double kMegabyte = 1e6;

/// Whether one of these protocols has the key; what is no parameter is there for all.
bool isHeeded(const std::vector<std::string>& protocols, const std::string& path)
{
    return !path.starts_with("protocol.") || std::any_of(protocols.begin(), protocols.end(), [&](const auto& id) {
        const std::vector<gossip::ParameterInfo>& own = gossip::findProtocol(id)->parameters;
        return std::any_of(own.begin(), own.end(), [&](const auto& each) { return "protocol." + each.key == path; });
    });
}

/// Gone at once for who looks, though its own signal may still be under way.
void discard(QWidget* widget)
{
    widget->setParent(nullptr);
    widget->deleteLater();
}

std::optional<double> numberIn(const QString& text)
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
    return QString::number(value, 'g', 12).toStdString();  // what percents come to without their last bits
}

}  // namespace

std::optional<std::string> sweepValuesJson(const QString& text, const SweepKey& key, int usualCount)
{
    const double scale = key.percent ? 100.0 : 1.0;
    static const QRegularExpression range(
        QStringLiteral(R"(^\s*([^\s/]+?)\s*(?:\.\.+|…|～|〜|–)\s*([^\s/]+)\s*(?:/\s*(\d+)\s*)?$)"));
    if (const auto found = range.match(text); found.hasMatch()) {
        const std::optional<double> from = numberIn(found.captured(1));
        const std::optional<double> to = numberIn(found.captured(2));
        const int count = found.captured(3).isEmpty() ? usualCount : found.captured(3).toInt();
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
        const std::optional<double> number = numberIn(word.endsWith(QLatin1Char('%')) ? word.chopped(1) : word);
        const bool isTruth = word == QLatin1String("true") || word == QLatin1String("false");
        json += (json.empty() ? "" : ", ") + (number    ? jsonNumber(*number / scale)
                                              : isTruth ? word.toStdString()
                                                        : jsonOf(word));
    }
    return json.empty() ? std::nullopt : std::optional("[" + json + "]");
}

SearchSetup::SearchSetup(Lab* lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_rowsLayout(new QVBoxLayout),
      m_heading(new QLabel(this)),
      m_add(new QPushButton(this)),
      m_kind(new QComboBox(this)),
      m_budget(new QSpinBox(this)),
      m_goalLabel(new QLabel(this)),
      m_goal(new QComboBox(this)),
      m_limit(new QComboBox(this)),
      m_most(new QDoubleSpinBox(this)),
      m_protocolsLabel(new QLabel(this)),
      m_protocols(new QPushButton(this)),
      m_protocolMenu(new ProtocolMenu(this)),
      m_epochsLabel(new QLabel(this)),
      m_epochs(new QDoubleSpinBox(this)),
      m_seedsLabel(new QLabel(this)),
      m_seeds(new QSpinBox(this))
{
    m_goal->setObjectName(QStringLiteral("searchGoal"));
    m_limit->setObjectName(QStringLiteral("searchLimit"));
    m_most->setObjectName(QStringLiteral("searchMost"));
    m_protocols->setObjectName(QStringLiteral("searchProtocols"));
    m_epochs->setObjectName(QStringLiteral("searchEpochs"));
    m_seeds->setObjectName(QStringLiteral("searchSeeds"));
    m_add->setObjectName(QStringLiteral("searchAddKey"));
    m_kind->setObjectName(QStringLiteral("searchKind"));
    m_budget->setObjectName(QStringLiteral("searchBudget"));
    m_kind->addItems({QString(), QString(), QString()});
    m_budget->setRange(1, int(gossip::kMostSweepRuns));
    m_budget->setValue(kUsualBudget);
    m_goal->addItems({QString(), QString(), QString()});
    m_limit->addItems({QString(), QString(), QString()});
    m_most->setRange(0.1, 1e9);
    m_most->setDecimals(1);
    m_most->setValue(100.0);
    m_seeds->setRange(1, kMostSeeds);
    m_epochs->setRange(kFewestEpochs, kMostEpochs);
    m_epochs->setDecimals(1);
    for (QAbstractSpinBox* box : std::initializer_list<QAbstractSpinBox*>{m_most, m_seeds, m_epochs, m_budget}) {
        box->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);  // not to what was there before
    }
    m_protocols->setMenu(m_protocolMenu);
    setRole(m_protocols, "menu");
    setRole(m_add, "quiet");
    connect(m_protocolMenu, &ProtocolMenu::pickChanged, this, &SearchSetup::read);
    layOut();
    connect(m_add, &QPushButton::clicked, this, [this] {
        const std::vector<std::string> protocols = m_protocolMenu->picked();
        const auto isNew = [&](const Proposal& proposal) {
            return isHeeded(protocols, proposal.path) &&
                   std::none_of(m_rows.begin(), m_rows.end(),
                                [&](const Row& row) { return pathIn(row) == proposal.path; });
        };
        // There is one: more than kMostRows of them are for all protocols.
        const auto next = std::find_if(kProposals.begin(), kProposals.end(), isNew);
        addRow(next->path, QLatin1String(next->values));
        m_rows.back().key->setFocus();
        read();
    });
    for (QComboBox* box : {m_kind, m_goal, m_limit}) {
        connect(box, &QComboBox::currentIndexChanged, this, &SearchSetup::read);
    }
    connect(m_most, &QDoubleSpinBox::valueChanged, this, &SearchSetup::read);
    connect(m_epochs, &QDoubleSpinBox::valueChanged, this, &SearchSetup::read);
    connect(m_seeds, &QSpinBox::valueChanged, this, &SearchSetup::read);
    connect(m_budget, &QSpinBox::valueChanged, this, &SearchSetup::read);
    connect(m_lab->document(), &ScenarioDocument::changed, this, &SearchSetup::proposeAgain);
    proposeAgain();
    retranslate();
}

void SearchSetup::layOut()
{
    auto* rest = new QGridLayout;
    rest->setHorizontalSpacing(8);
    int line = 0;
    for (const auto& [left, right] :
         std::initializer_list<std::pair<QWidget*, QWidget*>>{{m_kind, m_budget},
                                                              {m_goalLabel, m_goal},
                                                              {m_limit, m_most},
                                                              {m_protocolsLabel, m_protocols},
                                                              {m_epochsLabel, m_epochs},
                                                              {m_seedsLabel, m_seeds}}) {
        rest->addWidget(left, line, 0);
        rest->addWidget(right, line++, 1);
    }
    rest->setColumnStretch(1, 1);
    m_goalLabel->setBuddy(m_goal);
    m_protocolsLabel->setBuddy(m_protocols);
    m_epochsLabel->setBuddy(m_epochs);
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

void SearchSetup::addRow(const std::string& path, const QString& values)
{
    auto* all = new QWidget(this);
    Row row{all, new QComboBox(all), new QLineEdit(values, all), new QLabel(all), new QPushButton(all)};
    row.key->setObjectName(QStringLiteral("searchKey"));
    row.values->setObjectName(QStringLiteral("searchValues"));
    row.key->setEditable(true);
    row.key->setInsertPolicy(QComboBox::NoInsert);
    row.key->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    row.key->setMinimumContentsLength(12);
    for (const Proposal& proposal : kProposals) {
        row.key->addItem(sweepKey(proposal.path).name, QLatin1String(proposal.path));
    }
    row.key->setCurrentIndex(row.key->findData(QString::fromStdString(path)));
    row.key->lineEdit()->setCursorPosition(0);
    setRole(row.remove, "quiet");
    auto* grid = new QGridLayout(all);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(4);
    grid->addWidget(row.key, 0, 0, 1, 2);
    grid->addWidget(row.remove, 0, 2);
    grid->addWidget(row.values, 1, 0);
    grid->addWidget(row.unit, 1, 1, 1, 2);
    grid->setColumnStretch(0, 1);
    m_rowsLayout->addWidget(all);
    connect(row.key, &QComboBox::activated, this, [this, all](int index) {
        const auto changed =
            std::find_if(m_rows.begin(), m_rows.end(), [all](const Row& each) { return each.all == all; });
        changed->values->setText(QLatin1String(kProposals[std::size_t(index)].values));
        read();
    });
    connect(row.key->lineEdit(), &QLineEdit::editingFinished, this, &SearchSetup::read);
    connect(row.values, &QLineEdit::textEdited, this, &SearchSetup::read);
    connect(row.remove, &QPushButton::clicked, this, [this, all] { removeRow(all); });
    m_rows.push_back(row);
    explain();
}

void SearchSetup::removeRow(const QWidget* which)
{
    const auto row = std::find_if(m_rows.begin(), m_rows.end(), [which](const Row& each) { return each.all == which; });
    m_add->setFocus();
    discard(row->all);
    m_rows.erase(row);
    read();
}

/// Another scenario: what is worth a search there. Edits of the same leave the choice alone.
void SearchSetup::proposeAgain()
{
    const gossip::Scenario& scenario = m_lab->document()->scenario();
    if (m_rows.empty() || scenario.name != m_proposedFor) {
        m_isReading = true;
        m_proposedFor = scenario.name;
        while (!m_rows.empty()) {
            discard(m_rows.back().all);
            m_rows.pop_back();
        }
        for (const Proposal& proposal : kProposals) {
            if (m_rows.size() < 2 && isHeeded({scenario.protocol.id}, proposal.path)) {
                addRow(proposal.path, QLatin1String(proposal.values));
            }
        }
        m_protocolMenu->pick({scenario.protocol.id});
        m_epochs->setValue(usualEpochs());
        m_isReading = false;
    }
    read();
}

/// Few enough that all is over in a minute or two.
double SearchSetup::usualEpochs() const
{
    const gossip::Scenario& scenario = m_lab->document()->scenario();
    const gossip::DatasetPtr held = m_lab->data().held(scenario.dataset);
    const double most = kPictures / (held != nullptr ? double(held->train.count()) : kUsualSize);
    return scenario.stop.epochs > 0.0 ? std::min(scenario.stop.epochs, most) : most;
}

std::string SearchSetup::pathIn(const Row& row) const
{
    const int known = row.key->findText(row.key->currentText());
    return (known >= 0 ? row.key->itemData(known).toString() : row.key->currentText().trimmed()).toStdString();
}

/// In the order of the rows: pictures and table follow it. Empty: refusal() is set.
std::optional<std::string> SearchSetup::keysJson()
{
    std::string json;
    for (const Row& row : m_rows) {
        const SweepKey key = sweepKey(pathIn(row));
        const std::optional<std::string> values =
            sweepValuesJson(row.values->text(), key, m_kind->currentIndex() == 0 ? kRangeValues : 0);
        if (!values) {
            m_refusal =
                tr("%1: write the values to try with commas between, or a range such as 0 .. 40.").arg(key.name);
            return std::nullopt;
        }
        json += (json.empty() ? "" : ", ") + jsonOf(QString::fromStdString(key.path)) + ": " + *values;
    }
    return "{" + json + "}";
}

std::string SearchSetup::specification(const std::string& keys) const
{
    gossip::Scenario scenario = gossip::onClock(m_lab->document()->scenario(), gossip::Clock::simulated);
    if (scenario.workload == gossip::Workload::training) {
        scenario.stop.epochs = m_epochs->value();
    }
    QStringList protocols;
    for (const std::string& id : m_protocolMenu->picked()) {
        protocols << QStringLiteral("\"%1\"").arg(QString::fromStdString(id));
    }
    QStringList seeds;
    for (int i = 0; i < m_seeds->value(); ++i) {
        seeds << QString::number(scenario.seed + std::uint64_t(i));
    }
    constexpr std::array kGoals = {"time_to_target", "bytes_to_target", "accuracy"};
    std::string limit;
    if (m_limit->currentIndex() == Limit::traffic) {
        limit = "\"bytes_sent\": " + jsonNumber(kMegabyte * m_most->value());
    } else if (m_limit->currentIndex() == Limit::seconds) {
        limit = "\"time_to_target_s\": " + jsonNumber(m_most->value());
    }
    const std::string budget =
        m_kind->currentIndex() == 0 ? std::string() : ", \"budget_runs\": " + std::to_string(m_budget->value());
    return "{\"schema_version\": 1, \"kind\": \"" + std::string(kKinds[std::size_t(m_kind->currentIndex())]) + "\"" +
           budget + ", \"scenario\": " + gossip::toJson(scenario) + ", \"protocols\": [" +
           protocols.join(QLatin1Char(',')).toStdString() + "], \"seeds\": [" +
           seeds.join(QLatin1Char(',')).toStdString() + "], \"keys\": " + keys + ", \"goal\": {\"best\": \"" +
           kGoals[std::size_t(m_goal->currentIndex())] + "\", \"at_most\": {" + limit + "}}}";
}

void SearchSetup::read()
{
    if (m_isReading) {
        return;
    }
    showUnits();
    m_plan.reset();
    m_refusal.clear();
    if (!isVisible()) {
        return;  // every setting is checked: edits elsewhere in the window must not wait for that
    }
    if (m_protocolMenu->picked().empty()) {
        m_refusal = tr("Choose at least one protocol.");
    } else if (const std::optional<std::string> keys = keysJson()) {
        gossip::Result<gossip::SweepPlan> plan = gossip::readSweep(specification(*keys), "/", {});
        if (plan) {
            m_plan = std::move(*plan);
        } else {
            m_refusal = engineText(plan.error());
        }
    }
    Q_EMIT changed();
}

void SearchSetup::showUnits()
{
    m_protocols->setText(tr("%n protocols", nullptr, int(m_protocolMenu->picked().size())));
    for (const Row& row : m_rows) {
        row.unit->setText(sweepKey(pathIn(row)).unit);
        row.remove->setEnabled(m_rows.size() > 1);
    }
    m_add->setEnabled(m_rows.size() < kMostRows);
    m_budget->setEnabled(m_kind->currentIndex() != 0);
    m_most->setEnabled(m_limit->currentIndex() != Limit::noLimit);
    m_most->setSuffix(m_limit->currentIndex() == Limit::seconds ? tr(" s") : tr(" MB"));
}

void SearchSetup::showEvent(QShowEvent* event)
{
    if (!m_plan && m_refusal.isEmpty()) {
        read();
    }
    QWidget::showEvent(event);
}

void SearchSetup::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
    QWidget::changeEvent(event);
}

}  // namespace gossip::ui

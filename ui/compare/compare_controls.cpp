// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_controls.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/key_labels.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/role.h"
#include "ui/lab/session/common_protocols.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QStandardItemModel>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

QWidget* makeFormGroup(QBoxLayout::Direction direction, const QList<QWidget*>& parts)
{
    auto* group = new QWidget;
    auto* box = new QBoxLayout(direction, group);
    box->setContentsMargins({});
    box->setSpacing(5);
    for (QWidget* part : parts) {
        box->addWidget(part);
    }
    return group;
}

QLabel* makeFormLabel(const QString& text)
{
    auto* label = new QLabel(text);
    setRole(label, "muted");
    return label;
}

QWidget* makeFormField(const QString& name, QWidget* editor, QBoxLayout::Direction direction)
{
    editor->setAccessibleName(name);
    return makeFormGroup(direction, {makeFormLabel(name), editor});
}

bool isCommonProtocol(const std::string& id)
{
    return std::ranges::find(kCommonProtocols, id) != kCommonProtocols.end();
}

}  // namespace

CompareControls::CompareControls(CompareForm& form, QWidget* origin, QWidget* parent) : QFrame(parent), m_form(form)
{
    setRole(this, "sidebar");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 12, 16, 8);
    column->setSpacing(14);
    column->addWidget(origin);

    column->addWidget(makeFormField(tr("What to vary"), makeVaryChoice(), QBoxLayout::TopToBottom));

    m_protocols = makeProtocols();
    m_traffic = makeTraffic();
    m_settings = {makeSetting(form.settings[0], tr("Setting"), tr("Values")),
                  makeSetting(form.settings[1], tr("Second setting"), tr("Values of the second setting"))};
    m_tuning = makeTuning();
    for (QWidget* group : {m_protocols, m_traffic, m_settings[0], m_settings[1], m_tuning}) {
        column->addWidget(group);
    }

    column->addWidget(makeFormField(tr("Number of seeds"), makeSeedCount(), QBoxLayout::LeftToRight));
    column->addStretch();
    refresh();
}

QWidget* CompareControls::makeVaryChoice()
{
    auto* vary = new QComboBox;
    vary->addItem(tr("Protocol"), int(CompareForm::Vary::protocol));
    vary->addItem(tr("One setting"), int(CompareForm::Vary::oneSetting));
    vary->addItem(tr("Two settings"), int(CompareForm::Vary::twoSettings));
    vary->addItem(tr("Protocol and latency"), int(CompareForm::Vary::protocolAndLatency));
    vary->addItem(tr("Protocol and message loss"), int(CompareForm::Vary::protocolAndLoss));
    vary->setCurrentIndex(vary->findData(int(m_form.vary)));
    connect(vary, &QComboBox::activated, this, [this, vary](int index) {
        m_form.vary = CompareForm::Vary(vary->itemData(index).toInt());
        refresh();
    });
    return vary;
}

QWidget* CompareControls::makeTuning()
{
    auto* tuning = new QCheckBox(tr("Tune each variant first"));
    tuning->setChecked(m_form.tunes);
    tuning->setToolTip(
        tr("Searches for each variant's best learning rate and exchange rate with the first seed. This takes longer."));
    connect(tuning, &QCheckBox::toggled, this, [this](bool isChecked) { m_form.tunes = isChecked; });
    connect(tuning, &QCheckBox::toggled, this, &CompareControls::edited);
    return tuning;
}

QWidget* CompareControls::makeSeedCount()
{
    auto* seeds = new QSpinBox;
    seeds->setRange(1, int(kMaxSeeds));
    seeds->setValue(m_form.seeds);
    seeds->setToolTip(tr("Each variant runs once per seed. A winner needs at least three seeds."));
    connect(seeds, &QSpinBox::valueChanged, this, [this](int count) { m_form.seeds = count; });
    connect(seeds, &QSpinBox::valueChanged, this, &CompareControls::edited);
    return seeds;
}

QWidget* CompareControls::makeProtocols()
{
    QList<QWidget*> parts;
    for (const std::string id : kCommonProtocols) {
        auto* box = new QCheckBox(protocolText(id));
        box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);  // A long name must not widen the column.
        box->setToolTip(QStringLiteral("<p>%1</p>").arg(engineText(findProtocol(id)->help)));
        box->setObjectName(id.c_str());
        connect(box, &QCheckBox::toggled, this, [this, id](bool isChecked) { selectProtocol(id, isChecked); });
        parts << box;
    }
    m_more = new QPushButton;
    setRole(m_more, "menu");
    m_more->setMenu(new QMenu(m_more));
    for (const ProtocolInfo& protocol : protocols()) {
        if (!isCommonProtocol(protocol.id)) {
            QAction* action = m_more->menu()->addAction(protocolText(protocol.id));
            action->setCheckable(true);
            action->setObjectName(protocol.id.c_str());
            connect(action, &QAction::toggled, this,
                    [this, id = protocol.id](bool isChecked) { selectProtocol(id, isChecked); });
        }
    }
    m_rules = new QPushButton;
    setRole(m_rules, "menu");
    m_rules->setMenu(new QMenu(m_rules));
    m_rules->setToolTip(
        tr("Adds earlier versions of your rule, or rules from files. Of a scenario file, only the rule is taken."));
    connect(m_rules->menu(), &QMenu::aboutToShow, this, &CompareControls::fillRules);
    parts << m_rules << m_more;
    return makeFormGroup(QBoxLayout::TopToBottom, parts);
}

void CompareControls::fillRules()
{
    QMenu* menu = m_rules->menu();
    menu->clear();
    menu->addAction(tr("Add files…"), this, &CompareControls::addRuleFiles);
    menu->addSeparator();
    for (const RuleVersion& rule : RuleSession::versions()) {
        QAction* action = menu->addAction(rule.name().replace(u'&', QStringLiteral("&&")));
        action->setCheckable(true);
        action->setChecked(std::ranges::count(m_form.rules, rule) > 0);
        connect(action, &QAction::toggled, this, [this, rule](bool isChecked) { selectRule(rule, isChecked); });
    }
}

void CompareControls::addRuleFiles()
{
    for (const QString& path : QFileDialog::getOpenFileNames(this, tr("Add rules"), {}, tr("Rules (*.lua *.json)"))) {
        const Result<RuleVersion> rule = RuleSession::read(path);
        if (rule) {
            selectRule(*rule, true);
        } else {
            Q_EMIT failed(engineText(rule.error()));
        }
    }
}

void CompareControls::selectRule(const RuleVersion& rule, bool isSelected)
{
    std::erase(m_form.rules, rule);
    if (isSelected) {
        m_form.rules.push_back(rule);
    }
    refresh();
}

QWidget* CompareControls::makeTraffic()
{
    auto* isEqual = new QCheckBox(tr("Equal traffic"));
    isEqual->setChecked(m_form.hasEqualTraffic);
    auto* amounts = new QLineEdit(m_form.trafficMb);
    amounts->setAccessibleName(tr("Traffic per run"));
    amounts->setEnabled(m_form.hasEqualTraffic);
    connect(isEqual, &QCheckBox::toggled, this, [this, amounts](bool isChecked) {
        m_form.hasEqualTraffic = isChecked;
        amounts->setEnabled(isChecked);
        refresh();
    });
    connect(amounts, &QLineEdit::textChanged, this, [this](const QString& text) { m_form.trafficMb = text; });
    QWidget* row = makeFormGroup(QBoxLayout::LeftToRight, {amounts, makeFormLabel(QStringLiteral("MB"))});
    QLabel* reason = makeFormLabel(tr("A rule decides for itself how much it sends."));
    reason->setWordWrap(true);
    m_whyNoTraffic = reason;
    QWidget* group = makeFormGroup(QBoxLayout::TopToBottom, {isEqual, row, reason});
    group->setToolTip(tr("Sets how often each protocol exchanges models, so that a run sends these amounts."));
    return group;
}

QWidget* CompareControls::makeSetting(VariedSetting& setting, const QString& name, const QString& valuesName)
{
    auto* keys = new QComboBox;
    keys->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const VariedSetting& offered : variableSettings()) {
        keys->addItem(engineText(keyLabel(offered.key)), QString::fromStdString(offered.key));
    }
    keys->setCurrentIndex(keys->findData(QString::fromStdString(setting.key)));
    auto* values = new QLineEdit;
    values->setAccessibleName(valuesName);
    values->setToolTip(tr("The values to try, separated by commas."));
    QLabel* unit = makeFormLabel({});
    const auto showSetting = [&setting, values, unit] {
        values->setText(setting.values);
        const FieldInfo field = describeKey(setting.key);
        unit->setText(field.isPercent ? QStringLiteral("%") : engineText(field.unit));
    };
    showSetting();
    connect(keys, &QComboBox::currentIndexChanged, this, [&setting, showSetting](int index) {
        setting = variableSettings()[std::size_t(index)];
        showSetting();
    });
    connect(values, &QLineEdit::textChanged, this, [&setting](const QString& text) { setting.values = text; });
    return makeFormGroup(QBoxLayout::TopToBottom, {makeFormField(name, keys, QBoxLayout::TopToBottom),
                                                   makeFormGroup(QBoxLayout::LeftToRight, {values, unit})});
}

void CompareControls::disableUnusedSettings(const Scenario& scenario)
{
    m_tuning->setEnabled(scenario.workload == Workload::training);
    for (const QWidget* group : m_settings) {
        const auto* keys = static_cast<QStandardItemModel*>(group->findChild<QComboBox*>()->model());
        for (int row = 0; row < keys->rowCount(); ++row) {
            const std::optional<LocalizedText> reason = whyNoEffect(scenario, variableSettings()[std::size_t(row)].key);
            keys->item(row)->setEnabled(!reason);
            keys->item(row)->setToolTip(reason ? engineText(*reason) : QString());
        }
    }
}

void CompareControls::followLab(const std::vector<std::string>& protocols)
{
    const bool isSelectionUntouched = std::ranges::is_permutation(m_form.labProtocols, m_form.protocols);
    m_form.labProtocols = protocols;
    if (isSelectionUntouched) {
        m_form.protocols = protocols;
    }
    refresh();
}

void CompareControls::selectProtocol(const std::string& id, bool isSelected)
{
    std::erase(m_form.protocols, id);
    if (isSelected) {
        m_form.protocols.push_back(id);
    }
    refresh();
}

void CompareControls::refresh()
{
    // The check box or menu item of a protocol has that protocol's id as its object name.
    for (QObject* choice : m_protocols->findChildren<QObject*>()) {
        const std::string id = choice->objectName().toStdString();
        if (findProtocol(id) != nullptr) {
            const QSignalBlocker blocker(choice);
            choice->setProperty("checked", m_form.isSelected(id));
        }
    }
    m_protocols->setVisible(m_form.settingCount() == 0);
    m_traffic->setVisible(m_form.vary == CompareForm::Vary::protocol);
    m_traffic->setEnabled(!m_form.hasRule());
    m_whyNoTraffic->setVisible(m_form.hasRule());
    for (std::size_t i = 0; i < m_settings.size(); ++i) {
        m_settings[i]->setVisible(i < m_form.settingCount());
    }
    const auto others = std::ssize(m_form.protocols) - std::ranges::count_if(m_form.protocols, isCommonProtocol);
    m_rules->setText(m_form.rules.empty() ? tr("Other rules")
                                          : tr("Other rules (%1 selected)").arg(m_form.rules.size()));
    m_more->setText(others > 0 ? tr("More (%1 selected)").arg(others) : tr("More"));
    Q_EMIT edited();
}

}  // namespace gossip::ui

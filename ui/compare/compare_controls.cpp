// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_controls.h"

#include "engine/compare/plan/larger_model.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/key_labels.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/forms/network_dialog.h"
#include "ui/common/intervention_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/lab/session/common_protocols.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRadioButton>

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
        const bool isLink = part->property("role") == QLatin1String("link");
        box->addWidget(part, 0, isLink ? Qt::AlignLeft : Qt::Alignment());
    }
    return group;
}

QLabel* makeFormLabel(const QString& text)
{
    auto* label = new QLabel(text);
    setRole(label, "muted");
    return label;
}

/// A synchronous protocol is compared with gossip, and any other with all-reduce.
std::string defaultRivalOf(const std::string& protocolId)
{
    return findProtocol(protocolId)->barrier ? "gosgd" : "allreduce";
}

/// Returns the name for a button or a menu, where a single ampersand would mark a shortcut.
QString listedName(const ListedProtocol& protocol)
{
    if (protocol.rule) {
        return protocol.rule->name().replace(u'&', QStringLiteral("&&"));
    }
    return protocolText(protocol.id);
}

/// Returns a few words on the dropouts and the PCs of all sites, and on the sites that differ from them.
QStringList siteConditionLines(const Scenario& scenario)
{
    constexpr qsizetype kMaxLines = 3;
    const SiteConditions all = gossip::conditionsOf(scenario);
    QStringList lines = {engineText(conditionsLabel({{.dropouts = all.dropouts}, all.pc}))};
    for (const auto& [site, own] : scenario.sites) {
        if (const LocalizedText label = conditionsLabel(gossip::conditionsOf(scenario, site), all);
            !label.text.empty()) {
            lines << engineText(LocalizedText{QT_TRANSLATE_NOOP("engine", "%1: %2"),
                                              {titleOfSite(scenario, site).toStdString(), label}});
        }
    }
    lines.removeAll(QString());
    return lines.size() > kMaxLines ? lines.first(kMaxLines) << QStringLiteral("…") : lines;
}

}  // namespace

CompareControls::CompareControls(CompareForm& form, LabSession& lab, QWidget* parent)
    : QFrame(parent),
      m_form(form),
      m_lab(lab),
      m_origin(makePlainLabel({}, "muted")),
      m_networkLink(
          NetworkDialog::makeLink([&lab] { return lab.networkTarget(); }, this, NetworkDialog::AssumedStep::ask)),
      m_race(makePlainLabel({}, "muted"))
{
    setRole(this, "sidebar");
    m_origin->setToolTip(tr("Comparisons repeat the Lab's selected run with its faults and slider changes, or use the "
                            "settings that you have changed since. They run in simulated time."));
    m_protocols = makeProtocols();
    m_setting = makeSetting();
    m_modelStepTime = makeModelStepTime();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 12, 16, 8);
    column->setSpacing(18);
    column->addWidget(makeFormGroup(QBoxLayout::TopToBottom, {m_origin, m_networkLink}));
    column->addWidget(makeQuestions());
    for (QWidget* group : QList<QWidget*>{m_race, m_setting, m_modelStepTime, m_protocols}) {
        column->addWidget(group);
    }
    column->addStretch();
    connect(&lab, &LabSession::settingsChanged, this, &CompareControls::refresh);
    connect(&lab, &LabSession::runsChanged, this, &CompareControls::refresh);
    showSetting();
    refresh();
}

void CompareControls::showEvent(QShowEvent*)
{
    refresh();  // The run in progress may have received further faults.
}

void CompareControls::setQuestion(CompareForm::Question question)
{
    m_form.question = question;
    m_questions.at(question)->setChecked(true);
    refresh();
}

void CompareControls::askAboutLargerModel()
{
    m_form.setting = *std::ranges::find(commonVariedSettings(), compare::kModelSizeKey, &VariedSetting::key);
    showSetting();
    setQuestion(CompareForm::Question::whatIf);
    m_modelStepTime->findChild<QLineEdit*>()->setFocus();
}

QWidget* CompareControls::makeQuestions()
{
    using Question = CompareForm::Question;
    QList<QWidget*> parts = {makeFormLabel(tr("Question"))};
    for (const auto& [question, text] :
         {std::pair(Question::luck, tr("Was it luck?")), std::pair(Question::recommendation, tr("What should we use?")),
          std::pair(Question::whatIf, tr("What if … changes?")),
          std::pair(Question::troubles, tr("What if things go wrong?"))}) {
        auto* button = new QRadioButton(text);
        button->setChecked(question == m_form.question);
        connect(button, &QRadioButton::clicked, this, [this, chosen = question] { setQuestion(chosen); });
        m_questions[question] = button;
        parts << button;
    }
    return makeFormGroup(QBoxLayout::TopToBottom, parts);
}

QWidget* CompareControls::makeProtocols()
{
    m_labProtocol = new QCheckBox;
    m_labProtocol->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_labProtocol->setToolTip(tr("The Lab's protocol is always compared."));
    m_labProtocol->setChecked(true);
    m_labProtocol->setEnabled(false);
    m_list = makeFormGroup(QBoxLayout::TopToBottom, {m_labProtocol});
    for (std::size_t i = 0; i < m_form.protocols.size(); ++i) {
        addCheckBox(i);
    }
    auto* add = new QPushButton(tr("Add a protocol or rule…"));
    setRole(add, "link");
    auto* menu = new QMenu(add);
    add->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillAdditions(*menu); });
    return makeFormGroup(QBoxLayout::TopToBottom, {makeFormLabel(tr("Protocols")), m_list, add});
}

void CompareControls::addCheckBox(std::size_t index)
{
    const ListedProtocol& protocol = m_form.protocols[index];
    auto* box = new QCheckBox(listedName(protocol));
    box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);  // A long name must not widen the column.
    box->setToolTip(engineText(findProtocol(protocol.id)->help));
    box->setChecked(protocol.isChecked);
    connect(box, &QCheckBox::toggled, this, [this, index](bool isChecked) {
        m_form.protocols[index].isChecked = isChecked;
        refresh();
    });
    m_list->layout()->addWidget(box);
    m_checkBoxes.push_back(box);
}

/// Offers what the list lacks: the common protocols, and in submenus the other protocols and the rules.
void CompareControls::fillAdditions(QMenu& menu)
{
    const auto offer = [this](QMenu& into, const ListedProtocol& protocol) {
        if (!isListed(protocol)) {
            into.addAction(listedName(protocol), this, [this, protocol] { addProtocol(protocol); });
        }
    };
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.clear();
    for (const char* id : kCommonProtocols) {
        offer(menu, {id});
    }
    menu.addSeparator();
    QMenu* more = menu.addMenu(tr("More"));
    for (const ProtocolInfo& protocol : protocols()) {
        if (std::ranges::find(kCommonProtocols, protocol.id) == kCommonProtocols.end()) {
            offer(*more, {protocol.id});
        }
    }
    QMenu* rules = menu.addMenu(tr("Other rules"));
    rules->addAction(tr("Add files…"), this, &CompareControls::addRuleFiles);
    rules->addSeparator();
    for (const RuleVersion& rule : RuleSession::versions()) {
        offer(*rules, {kRuleId, rule});
    }
}

void CompareControls::addRuleFiles()
{
    for (const QString& path : QFileDialog::getOpenFileNames(this, tr("Add rules"), {}, tr("Rules (*.lua *.json)"))) {
        const Result<RuleVersion> rule = RuleSession::read(path);
        if (!rule) {
            Q_EMIT failed(engineText(rule.error()));
        } else if (!isListed({kRuleId, *rule})) {
            addProtocol({kRuleId, *rule});
        }
    }
}

bool CompareControls::isListed(const ListedProtocol& protocol) const
{
    return std::ranges::any_of(m_form.protocols, [&protocol](const ListedProtocol& listed) {
        return listed.id == protocol.id && listed.rule == protocol.rule;
    });
}

void CompareControls::addProtocol(const ListedProtocol& protocol)
{
    m_form.protocols.push_back(protocol);
    addCheckBox(m_form.protocols.size() - 1);
    refresh();
}

QWidget* CompareControls::makeSetting()
{
    m_keys = new ChoiceBox(nullptr);
    m_keys->setAccessibleName(tr("Setting"));
    m_sites = new ChoiceBox(nullptr);
    m_sites->setAccessibleName(tr("For"));
    m_values = new QLineEdit;
    m_values->setAccessibleName(tr("Values"));
    m_values->setToolTip(tr("The values to try, separated by commas."));
    m_unit = makeFormLabel({});
    connect(m_keys, &QComboBox::activated, this, &CompareControls::chooseSetting);
    connect(m_sites, &QComboBox::activated, this,
            [this] { m_form.site = m_sites->currentData().toString().toStdString(); });
    connect(m_values, &QLineEdit::textChanged, this, [this](const QString& text) { m_form.setting.values = text; });
    return makeFormGroup(QBoxLayout::TopToBottom, {makeFormLabel(tr("Setting")), m_keys, m_sites,
                                                   makeFormGroup(QBoxLayout::LeftToRight, {m_values, m_unit})});
}

QWidget* CompareControls::makeModelStepTime()
{
    const QString name = tr("Step time of that model");
    auto* stepTime = new QLineEdit(m_form.modelStepMs);
    stepTime->setAccessibleName(name);
    stepTime->setPlaceholderText(tr("such as 500"));
    stepTime->setToolTip(tr("How long one training step of the larger model takes on your PCs."));
    connect(stepTime, &QLineEdit::textChanged, this, [this](const QString& text) { m_form.modelStepMs = text; });
    QWidget* row = makeFormGroup(QBoxLayout::LeftToRight, {stepTime, makeFormLabel(engineText("ms"))});
    return makeFormGroup(QBoxLayout::TopToBottom, {makeFormLabel(name), row});
}

void CompareControls::chooseSetting(int index)
{
    const VariedSetting& chosen = m_offered[std::size_t(index)];
    if (chosen.key != m_form.setting.key) {
        m_form.setting = chosen;
        showSetting();
        refresh();
    }
}

void CompareControls::showSetting()
{
    const FieldInfo field = describeKey(m_form.setting.key);
    m_values->setText(m_form.setting.values);
    m_unit->setText(field.isPercent ? QStringLiteral("%") : engineText(field.unit));
    m_keys->setToolTip(engineText(field.help));
}

/// The chosen setting stays even if no protocol can use it any more. Starting the comparison then says why.
void CompareControls::offerSettings(const ScenarioDocument& document)
{
    m_offered = variableSettings(m_form, document);
    if (std::ranges::find(m_offered, m_form.setting.key, &VariedSetting::key) == m_offered.end()) {
        m_offered.push_back(m_form.setting);
    }
    m_keys->clear();
    for (const VariedSetting& offered : m_offered) {
        m_keys->addItem(engineText(keyLabel(offered.key)), QString::fromStdString(offered.key));
    }
    m_keys->setCurrentIndex(m_keys->findData(QString::fromStdString(m_form.setting.key)));
}

void CompareControls::offerSites(const Scenario& scenario)
{
    const WorkersSpec& workers = scenario.workers;
    m_sites->clear();
    m_sites->addItem(workers.groups.empty() ? tr("All workers") : tr("All sites"), QString());
    for (const std::string& site : variableSites(scenario)) {
        m_sites->addItem(titleOfSite(scenario, site), QString::fromStdString(site));
    }
    // A site that the Lab no longer has gives way to all sites.
    m_sites->setCurrentIndex(std::max(0, m_sites->findData(QString::fromStdString(m_form.site))));
    m_form.site = m_sites->currentData().toString().toStdString();
    m_sites->setVisible(isSettingOfSites(m_form.setting.key));
}

void CompareControls::refresh()
{
    using Question = CompareForm::Question;
    const LabSession::Setup setup = m_lab.shownSetup();
    const ScenarioDocument& document = setup.document ? *setup.document : m_lab.settings().document();
    const Scenario& scenario = document.scenario();
    QStringList origin = {tr("From the Lab: %1").arg(scenarioTitle(scenario)), RunTexts::network(scenario)};
    origin << siteConditionLines(scenario);
    if (!scenario.interventions.empty()) {
        origin << tr("Faults and changes: %1").arg(scenario.interventions.size());
    }
    m_origin->setText(origin.join(u'\n'));
    m_networkLink->setVisible(!m_lab.lesson().isActive());  // A lesson decides its own network.

    m_form.rival = setup.rival.empty() ? defaultRivalOf(scenario.protocol.id) : setup.rival;
    m_race->setText(tr("%1 against %2").arg(protocolText(scenario.protocol.id), protocolText(m_form.rival)));
    m_race->setVisible(m_form.question == Question::luck);
    m_protocols->setVisible(m_form.question != Question::luck);
    m_labProtocol->setText(protocolText(scenario.protocol.id));
    for (std::size_t i = 0; i < m_checkBoxes.size(); ++i) {
        m_checkBoxes[i]->setVisible(!m_form.protocols[i].isUsedBy(scenario));
    }

    const bool variesSetting = m_form.question == Question::whatIf;
    m_setting->setVisible(variesSetting);
    m_modelStepTime->setVisible(variesSetting && m_form.setting.key == compare::kModelSizeKey);
    if (variesSetting && isVisible()) {  // Finding the settings would slow down the Lab's sliders.
        offerSettings(document);
        offerSites(scenario);
    }
    Q_EMIT edited();
}

}  // namespace gossip::ui

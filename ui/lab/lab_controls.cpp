// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/lab_controls.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "ui/common/cluster/pc_session.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/common_protocols.h"
#include "ui/lab/session/lab_faults.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"
#include "ui/lab/value_slider.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <QStandardItemModel>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kMaxLabWorkers = 1000;

std::string jsonString(const QString& text)
{
    return '"' + text.toStdString() + '"';
}

QFrame* makeRule()
{
    auto* rule = new QFrame;
    setRole(rule, "rule");
    rule->setFixedHeight(1);
    return rule;
}

}  // namespace

LabControls::LabControls(LabSession& lab, QWidget* parent)
    : QFrame(parent),
      m_lab(lab),
      m_examples(labExamples()),
      m_column(new QVBoxLayout(this)),
      m_example(new QComboBox),
      m_protocol(new QComboBox),
      m_rival(new QComboBox),
      m_workers(new QSpinBox),
      m_clock(new QComboBox)
{
    setRole(this, "sidebar");
    m_column->setContentsMargins(16, 12, 16, 8);
    m_column->setSpacing(7);
    addChoices();
    addSliders();
    addFaultButtons();
    auto* allSettings = new QPushButton(tr("All settings…"));
    setRole(allSettings, "link");
    connect(allSettings, &QPushButton::clicked, this, &LabControls::allSettingsRequested);
    m_rows[LabControl::allSettings] = allSettings;
    m_column->addSpacing(2);
    m_column->addWidget(allSettings, 0, Qt::AlignLeft);
    m_column->addStretch();
    connect(&lab, &LabSession::settingsChanged, this, &LabControls::refresh);
    connect(&lab.control(), &RunSession::phaseChanged, this, &LabControls::refresh);
    refresh();
}

void LabControls::addRow(LabControl control, const QString& name, QWidget* editor, Qt::Orientation orientation)
{
    auto* row = new QWidget;
    auto* label = new QLabel(name);
    setRole(label, "muted");
    editor->setAccessibleName(name);
    auto* box = new QBoxLayout(orientation == Qt::Vertical ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight, row);
    box->setContentsMargins({});
    box->setSpacing(2);
    box->addWidget(label, 2);
    box->addWidget(editor, 3);
    row->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_column->addWidget(row);
    m_rows[control] = row;
}

void LabControls::addChoices()
{
    for (QComboBox* box : {m_example, m_protocol, m_rival, m_clock}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMaxVisibleItems(30);
    }
    for (const ScenarioDocument& example : m_examples) {
        m_example->addItem(scenarioTitle(example.scenario()), QString::fromStdString(example.scenario().name));
        m_example->setItemData(m_example->count() - 1, scenarioDescription(example.scenario()), Qt::ToolTipRole);
    }
    connect(m_example, &QComboBox::activated, this, [this](int index) {
        const ScenarioDocument& example = m_examples[std::size_t(index)];
        // Choosing the current example again restores its settings, and keeps the runs.
        example.json() == m_lab.experiment().json()
            ? m_lab.restore({example, example, m_lab.snapshot().runs, exampleRival(example)})
            : m_lab.load(example);
    });
    addRow(LabControl::example, tr("Example"), m_example, Qt::Vertical);

    fillProtocols(m_protocol);
    connect(m_protocol, &QComboBox::activated, this, [this] {
        const std::string earlier = m_lab.settings().protocol.id;
        const bool isRace = !m_lab.rivalProtocol().empty();
        set("protocol.id", jsonString(m_protocol->currentData().toString()));
        if (isRace && earlier != kRuleId && m_lab.settings().protocol.id == kRuleId) {
            m_lab.setRivalProtocol(
                earlier);  // A new rule has to show what it gains over the protocol that it replaces.
        }
    });
    addRow(LabControl::protocol, tr("Protocol"), m_protocol, Qt::Vertical);

    m_rival->addItem(tr("None"), QString());
    fillProtocols(m_rival);
    m_rival->setToolTip(tr("Runs a second protocol with the same data, sliders and faults. A race uses the simulated "
                           "clock, so that neither can take the processor from the other."));
    connect(m_rival, &QComboBox::activated, this,
            [this] { m_lab.setRivalProtocol(m_rival->currentData().toString().toStdString()); });
    addRow(LabControl::rival, tr("Race against"), m_rival, Qt::Vertical);

    m_workers->setKeyboardTracking(false);
    connect(m_workers, &QSpinBox::valueChanged, this,
            [this](int count) { set("workers.count", std::to_string(count)); });
    addRow(LabControl::workers, tr("Workers"), m_workers, Qt::Horizontal);

    m_clock->addItem(tr("Real time"), QString::fromStdString(clockName(Clock::live)));
    m_clock->addItem(tr("Simulated"), QString::fromStdString(clockName(Clock::simulated)));
    m_clock->setPlaceholderText(tr("Several PCs"));
    m_clock->setToolTip(
        tr("In real time, the workers run side by side on this PC. Simulated time gives the same result "
           "every time, and runs as fast as possible except in a race or the playground."));
    connect(m_clock, &QComboBox::activated, this,
            [this] { set("clock", jsonString(m_clock->currentData().toString())); });
    addRow(LabControl::clock, tr("Clock"), m_clock, Qt::Vertical);
}

void LabControls::fillProtocols(QComboBox* box)
{
    const auto add = [box](const ProtocolInfo& protocol) {
        box->addItem(RunTexts::protocolName(protocol.id), QString::fromStdString(protocol.id));
        box->setItemData(box->count() - 1, QStringLiteral("<p>%1</p>").arg(engineText(protocol.help)), Qt::ToolTipRole);
    };
    for (const char* id : kCommonProtocols) {
        add(*findProtocol(id));
    }
    box->insertSeparator(box->count());
    box->addItem(tr("More"));
    static_cast<QStandardItemModel*>(box->model())->item(box->count() - 1)->setEnabled(false);
    for (const ProtocolInfo& protocol : protocols()) {
        if (std::ranges::find(kCommonProtocols, protocol.id) == kCommonProtocols.end()) {
            add(protocol);
        }
    }
}

QWidget* LabControls::addHeading(const QString& text)
{
    auto* heading = new QWidget;
    auto* title = new QLabel(text);
    setRole(title, "title");
    auto* box = new QVBoxLayout(heading);
    box->setContentsMargins(0, 5, 0, 0);
    box->setSpacing(9);
    box->addWidget(makeRule());
    box->addWidget(title);
    m_column->addWidget(heading);
    return heading;
}

ValueSlider* LabControls::addSlider(const QString& name, const std::string& key, std::vector<double> values,
                                    std::function<QString(double)> format)
{
    auto* slider = new ValueSlider(name, std::move(values), std::move(format));
    connect(slider, &ValueSlider::valuePicked, this,
            [this, key](double value) { set(key, QString::number(value).toStdString()); });
    m_column->addWidget(slider);
    m_sliders[key] = slider;
    return slider;
}

void LabControls::addSliders()
{
    // Workers that count rounds together cannot agree on another length of a round while they run.
    addSlider(tr("Steps between rounds"), "protocol.tau", {1, 2, 3, 5, 10, 20, 50, 100, 200, 500},
              [](double steps) { return fixedText(steps, 0); });
    m_sliderHeading = addHeading(tr("Change while it runs"));
    std::vector<double> probabilities = {0.0, 0.005};
    for (int percent = 1; percent <= 100; ++percent) {
        probabilities.push_back(percent / 100.0);
    }
    addSlider(tr("Gossip probability"), "protocol.probability", probabilities, compactPercentText);
    m_rows[LabControl::loss] =
        addSlider(tr("Message loss"), "network.loss",
                  {0.0, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 1.0}, compactPercentText);
    m_rows[LabControl::latency] =
        addSlider(tr("Latency"), "network.latency_ms", {0, 1, 5, 10, 15, 20, 30, 50, 100, 200, 500, 1000, 2000},
                  RunTexts::latency);
    m_rows[LabControl::bandwidth] = addSlider(tr("Bandwidth"), "network.bandwidth_mbps",
                                              {0.1, 0.3, 1, 3, 10, 30, 100, 300, 1000, 0}, RunTexts::bandwidth);
}

void LabControls::addFaultButtons()
{
    m_faultHeading = addHeading(tr("Faults"));
    auto* buttons = new QWidget;
    buttons->setToolTip(tr("These buttons act on a run in progress. To choose the worker, click it on the map."));
    auto* grid = new QGridLayout(buttons);
    grid->setContentsMargins({});
    for (const auto& [kind, text] :
         {std::pair(LabFault::crash, tr("Crash")), std::pair(LabFault::slowDown, tr("Slow down")),
          std::pair(LabFault::disconnect, tr("Disconnect"))}) {
        auto* button = new QPushButton(text);
        connect(button, &QPushButton::clicked, this,
                [this, fault = kind] { injectFault(m_lab.control(), fault, targetsOf(fault)); });
        grid->addWidget(button, int(kind) / 2, int(kind) % 2);
        m_faultButtons[kind] = button;
    }
    m_restore = new QPushButton(tr("Restore all"));
    connect(m_restore, &QPushButton::clicked, this, [this] { restoreAll(m_lab.control()); });
    grid->addWidget(m_restore, 1, 1);
    m_column->addWidget(buttons);
    m_rows[LabControl::faults] = buttons;
}

std::vector<int> LabControls::targetsOf(LabFault fault) const
{
    const LabRunPtr run = m_lab.runInProgress();
    if (!run || (m_faultTarget && isAffected(run->latest().status, fault, *m_faultTarget))) {
        return {};
    }
    return m_faultTarget ? std::vector{*m_faultTarget} : defaultTargets(run->scenario, run->latest().status, fault);
}

void LabControls::set(const std::string& key, const std::string& json)
{
    if (const QString error = m_lab.setField(key, json); !error.isEmpty()) {
        refresh();
        Q_EMIT failed(error);
    }
}

void LabControls::showOnly(std::optional<std::set<LabControl>> controls)
{
    m_only = std::move(controls);
    refresh();
}

bool LabControls::isShown(LabControl control) const
{
    using enum LabControl;
    const bool isSimulated = std::set{rival, clock, loss, latency, bandwidth}.contains(control);
    return m_only ? m_only->contains(control) : !isSimulated || m_lab.place() != LabPlace::leading;
}

QString LabControls::advice() const
{
    const int index = m_only ? -1 : m_example->currentIndex();
    return index >= 0 ? scenarioDescription(m_examples[std::size_t(index)].scenario()) : QString();
}

void LabControls::refresh()
{
    const Scenario& next = m_lab.settings();
    m_example->setPlaceholderText(scenarioTitle(next));
    m_example->setCurrentIndex(m_example->findData(QString::fromStdString(next.name)));
    m_protocol->setCurrentIndex(m_protocol->findData(QString::fromStdString(next.protocol.id)));
    const bool isRace = !m_lab.rivalProtocol().empty();
    m_rival->setCurrentIndex(isRace ? m_rival->findData(QString::fromStdString(m_lab.rivalProtocol())) : 0);
    m_clock->setCurrentIndex(
        m_clock->findData(QString::fromStdString(clockName(isRace ? Clock::simulated : next.clock))));

    for (const auto& [control, row] : m_rows) {
        row->setVisible(isShown(control));
    }
    for (const std::string parameter : {"probability", "tau"}) {
        m_sliders.at("protocol." + parameter)
            ->setVisible(isShown(LabControl::exchangeRate) && next.protocol.parameters.contains(parameter));
    }
    bool hasLiveSlider = false;
    for (const auto& [key, slider] : m_sliders) {
        if (!slider->isHidden()) {
            const QString reason = m_lab.whyNoEffect(key);
            slider->showValue(QString::fromStdString(fieldValue(next, key)).toDouble());
            slider->setEnabled(reason.isEmpty());
            slider->setToolTip(
                QStringLiteral("<p>%1</p>").arg(reason.isEmpty() ? engineText(describeKey(key).help) : reason));
            hasLiveSlider |= key != "protocol.tau";
        }
    }
    m_sliderHeading->setVisible(hasLiveSlider);
    m_faultHeading->setVisible(isShown(LabControl::faults));

    const bool isFixed = m_lab.control().isInProgress() || m_lab.control().phase() == RunSession::Phase::loading;
    for (QWidget* fixed : std::initializer_list<QWidget*>{m_example, m_protocol, m_rival, m_workers, m_clock,
                                                          m_sliders.at("protocol.tau")}) {
        fixed->setEnabled(!isFixed && !(isRace && fixed == m_clock));
    }
    for (const LabControl control :
         {LabControl::example, LabControl::protocol, LabControl::rival, LabControl::workers, LabControl::clock}) {
        m_rows.at(control)->setToolTip(isFixed ? tr("Stop the run to change this.") : QString());
    }
    if (const QString reason = m_lab.whyNoEffect("workers.count"); !reason.isEmpty()) {
        m_workers->setEnabled(false);
        m_rows.at(LabControl::workers)->setToolTip(reason);
    }
    refreshFromRun();
}

void LabControls::refreshFromRun()
{
    const int workers = m_lab.settings().workers.count;
    const int fewest = m_lab.place() == LabPlace::leading ? int(m_lab.pcs().connectedNames().size()) : 1;
    if (const QSignalBlocker blocker(m_workers);
        m_workers->minimum() != fewest || m_workers->value() != std::max(fewest, workers)) {
        m_workers->setRange(fewest, std::max(kMaxLabWorkers, workers));
        m_workers->setValue(workers);
    }
    const LabRunPtr run = m_lab.runInProgress();
    for (const auto& [fault, button] : m_faultButtons) {
        button->setEnabled(!targetsOf(fault).empty());
    }
    m_restore->setEnabled(run && hasFaults(run->latest().status));
    // A replay or a schedule changes the settings by itself. The sliders follow it, and return when the run ends.
    const LabRunPtr own = run ? m_lab.shownRuns().front() : nullptr;
    const auto setsAllWorkers = [](const Fault& fault) { return isSetting(fault) && fault.workers.empty(); };
    if (own && own->hasStarted() && (own->isReplay || std::ranges::any_of(own->scenario.faults, setsAllWorkers))) {
        const RunStatus& status = own->latest().status;
        m_sliders.at("protocol.probability")->showValue(status.probability);
        m_sliders.at("network.loss")->showValue(status.network.loss);
        m_sliders.at("network.latency_ms")->showValue(status.network.latencyMs);
        m_sliders.at("network.bandwidth_mbps")->showValue(status.network.bandwidthMbps);
    }
}

}  // namespace gossip::ui

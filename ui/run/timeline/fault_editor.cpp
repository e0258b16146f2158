// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/timeline/fault_editor.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"

#include <gossip/protocols/catalog.h>
#include <gossip/scenario/fields.h>
#include <gossip/scenario/parser.h>
#include <gossip/spec/fault_kinds.h>

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

using gossip::Fault;
using gossip::FaultKind;

constexpr double kSpinBoxLimit = 1e9;  // The real ranges are checked and reported by validate().
constexpr const char* kLossPath = "network.loss";
constexpr int kNodesHeight = 132;  // px; the list scrolls

bool targetsNodes(const FaultKindInfo& info)
{
    return info.takes(FaultField::workers) || info.takes(FaultField::groups);
}

}  // namespace

FaultEditor::FaultEditor(const gossip::Scenario& scenario, const Fault& fault, QWidget* parent)
    : QDialog(parent),
      m_scenario(scenario),
      m_original(fault),
      m_form(new QFormLayout),
      m_errorLabel(new QLabel(this))
{
    setObjectName(QStringLiteral("faultEditor"));
    setWindowTitle(tr("Scheduled fault"));
    m_errorLabel->setObjectName(QStringLiteral("why"));
    m_errorLabel->setWordWrap(true);
    auto* column = new QVBoxLayout(this);
    column->addLayout(m_form);
    column->addWidget(m_errorLabel);
    makeKindAndTimeFields();
    makeStrengthFields();
    makeNetworkFields();
    makeNodeList();
    makeButtons();
    fillFields();
    m_ready = true;
    updateVisibleRows();
}

void FaultEditor::makeButtons()
{
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_apply = buttons->addButton(tr("Apply"), QDialogButtonBox::AcceptRole);
    m_apply->setObjectName(QStringLiteral("apply"));
    buttons->button(QDialogButtonBox::Cancel)->setText(tr("Cancel"));
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout()->addWidget(buttons);
}

QDoubleSpinBox* FaultEditor::makeSpinBox(const char* name, double minimum, double maximum, int decimals,
                                         const QString& unit)
{
    auto* made = new QDoubleSpinBox(this);
    made->setObjectName(QLatin1String(name));
    made->setRange(-kSpinBoxLimit, kSpinBoxLimit);
    m_ranges.push_back({made, minimum, maximum});
    made->setDecimals(decimals);
    made->setSuffix(unit);
    connect(made, &QDoubleSpinBox::valueChanged, this, &FaultEditor::validate);
    return made;
}

double FaultEditor::maximumOf(const char* path) const
{
    return gossip::effectiveFieldInfo(m_scenario, path)->maximum;
}

void FaultEditor::addRow(const char* name, const QString& label, QWidget* field, const QString& help)
{
    field->setObjectName(QLatin1String(name));
    field->setAccessibleName(label);
    field->setToolTip(help);
    field->setWhatsThis(help);
    m_form->addRow(label, field);
}

FaultEditor::OptionalField FaultEditor::addOptionalRow(const char* name, const QString& label, const char* path,
                                                       const QString& unit, const QString& help)
{
    const double displayFactor = path == kLossPath ? 100.0 : 1.0;  // The loss rate is shown as a percentage.
    OptionalField made{new QCheckBox(label, this), makeSpinBox(name, 0.0, displayFactor * maximumOf(path), 1, unit)};
    made.checkBox->setObjectName(QLatin1String(name) + QLatin1String("Changes"));
    made.checkBox->setWhatsThis(help);
    made.value->setAccessibleName(label);
    made.value->setToolTip(help);
    made.value->setWhatsThis(help);
    connect(made.checkBox, &QCheckBox::toggled, made.value, &QWidget::setEnabled);
    connect(made.checkBox, &QCheckBox::toggled, this, &FaultEditor::validate);
    m_form->addRow(made.checkBox, made.value);
    return made;
}

void FaultEditor::makeKindAndTimeFields()
{
    m_kind = new QComboBox(this);
    for (const FaultKind kind : faultKindsByTarget()) {
        m_kind->addItem(engineText(faultKindInfo(kind).texts.label), int(kind));
    }
    connect(m_kind, &QComboBox::currentIndexChanged, this, &FaultEditor::updateVisibleRows);
    addRow("kind", tr("Fault type"), m_kind, tr("The type of fault to inject. The fields below depend on it."));
    m_at = makeSpinBox("at", 0.0, maximumOf("stop.seconds"), 3, tr(" s"));
    addRow("at", tr("Start time"), m_at, tr("When the fault starts, in seconds of run time. Pauses are not counted."));
    m_ends = new QCheckBox(tr("Ends after"), this);
    m_ends->setObjectName(QStringLiteral("ends"));
    m_duration = makeSpinBox("duration", 0.1, maximumOf("stop.seconds"), 3, tr(" s"));
    m_duration->setAccessibleName(m_ends->text());
    for (QWidget* each : std::initializer_list<QWidget*>{m_ends, m_duration}) {
        each->setWhatsThis(tr("How long the fault lasts. If unchecked, it lasts until another entry ends it."));
    }
    connect(m_ends, &QCheckBox::toggled, m_duration, &QWidget::setEnabled);
    connect(m_ends, &QCheckBox::toggled, this, &FaultEditor::validate);
    m_form->addRow(m_ends, m_duration);
}

void FaultEditor::makeStrengthFields()
{
    m_factor = makeSpinBox("factor", 1.0, 1000.0, 1, tr(" times"));
    addRow("factor", tr("Slowdown"), m_factor, tr("How many times longer each step takes. 1 is normal speed."));
    m_mode = new QComboBox(this);
    m_mode->addItem(tr("Invalid data (receivers reject it)"), int(gossip::CorruptMode::nan));
    m_mode->addItem(tr("Noise (not detected)"), int(gossip::CorruptMode::noise));
    m_mode->addItem(tr("Sign-flipped model"), int(gossip::CorruptMode::signFlip));
    m_mode->addItem(tr("Model scaled by 10"), int(gossip::CorruptMode::scale));
    m_mode->addItem(tr("Model trained on flipped labels"), int(gossip::CorruptMode::labelFlip));
    connect(m_mode, &QComboBox::currentIndexChanged, this, &FaultEditor::validate);
    addRow("mode", tr("Data sent"), m_mode,
           tr("What the Byzantine workers send instead of their models. Noise spreads, whereas invalid data is "
              "rejected."));
    m_probability = makeSpinBox("probability", 0.0, 100.0, 1, tr(" %"));
    addRow("probability", tr("Gossip probability"), m_probability,
           tr("Probability that a worker sends its model after a step. 0 % stops all gossip."));
}

void FaultEditor::makeNetworkFields()
{
    m_latency = addOptionalRow("latency", tr("Latency"), "network.latency_ms", tr(" ms"),
                               tr("One-way delay of each message. Leave it unchecked to keep the current value."));
    m_jitter = addOptionalRow("jitter", tr("Jitter"), "network.jitter_ms", tr(" ms"),
                              tr("Random variation of the latency. Leave it unchecked to keep the current value."));
    m_bandwidth =
        addOptionalRow("bandwidth", tr("Bandwidth"), "network.bandwidth_mbps", tr(" Mbit/s"),
                       tr("Capacity of a link; 0 is unlimited. Leave it unchecked to keep the current value."));
    m_loss =
        addOptionalRow("loss", tr("Message loss"), kLossPath, tr(" %"),
                       tr("Fraction of messages that never arrive. Leave it unchecked to keep the current value."));
}

void FaultEditor::makeNodeList()
{
    m_nodes = new QListWidget(this);
    m_nodes->setFixedHeight(kNodesHeight);
    connect(m_nodes, &QListWidget::itemChanged, this, &FaultEditor::validate);
    addRow("nodes", tr("Workers"), m_nodes,
           tr("The workers that the fault affects. In a partition, they are separated from all others."));
}

void FaultEditor::fillFields()
{
    m_kind->setCurrentIndex(m_kind->findData(int(m_original.kind)));
    m_at->setValue(m_original.atS);
    m_ends->setChecked(m_original.forS.has_value());
    m_duration->setEnabled(m_ends->isChecked());
    m_duration->setValue(m_original.forS.value_or(10.0));
    m_factor->setValue(faultKindInfo(m_original.kind).takes(FaultField::factor) ? m_original.factor : 4.0);
    m_mode->setCurrentIndex(m_mode->findData(int(m_original.mode)));
    m_probability->setValue(100.0 * m_original.probability);
    const auto fill = [](const OptionalField& field, const std::optional<double>& value, double usual) {
        field.checkBox->setChecked(value.has_value());
        field.value->setEnabled(value.has_value());
        field.value->setValue(value.value_or(usual));
    };
    fill(m_latency, m_original.latencyMs, m_scenario.network.latencyMs);
    fill(m_jitter, m_original.jitterMs, m_scenario.network.jitterMs);
    fill(m_bandwidth, m_original.bandwidthMbps, m_scenario.network.bandwidthMbps);
    fill(m_loss, m_original.loss ? std::optional(100.0 * *m_original.loss) : std::nullopt,
         100.0 * m_scenario.network.loss);
    fillNodes();
}

void FaultEditor::fillNodes()
{
    const FaultKindInfo& info = faultKindInfo(m_original.kind);
    std::vector<int> chosen = m_original.workers;
    if (info.takes(FaultField::groups) && !m_original.groups.empty()) {
        chosen = m_original.groups.front();
    } else if (info.takes(FaultField::direction) && chosen.empty()) {
        chosen = {m_original.from, m_original.to};
    }
    const auto add = [&](int node) {
        auto* item = new QListWidgetItem(workerText(m_scenario, node), m_nodes);
        item->setData(Qt::UserRole, node);
        item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable);
        item->setCheckState(std::find(chosen.begin(), chosen.end(), node) != chosen.end() ? Qt::Checked
                                                                                          : Qt::Unchecked);
    };
    for (int worker = 0; worker < m_scenario.workers.count; ++worker) {
        add(worker);
    }
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(m_scenario.protocol.id);
    if (protocol != nullptr && protocol->hasServer) {
        add(gossip::kServerNode);
    }
    m_originalNodes = checkedNodes();
}

FaultKind FaultEditor::kind() const
{
    return FaultKind(m_kind->currentData().toInt());
}

std::vector<int> FaultEditor::checkedNodes() const
{
    std::vector<int> nodes;
    for (int row = 0; row < m_nodes->count(); ++row) {
        if (m_nodes->item(row)->checkState() == Qt::Checked) {
            nodes.push_back(m_nodes->item(row)->data(Qt::UserRole).toInt());
        }
    }
    return nodes;
}

void FaultEditor::updateVisibleRows()
{
    if (!m_ready) {
        return;
    }
    const FaultKindInfo& info = faultKindInfo(kind());
    const auto show = [this](QWidget* field, bool shown) { m_form->setRowVisible(field, shown); };
    show(m_duration, info.takes(FaultField::duration));
    show(m_factor, info.takes(FaultField::factor));
    show(m_mode, info.takes(FaultField::mode));
    show(m_probability, info.takes(FaultField::probability));
    for (const OptionalField& each : {m_latency, m_jitter, m_bandwidth, m_loss}) {
        show(each.value, info.takes(FaultField::linkSettings));
    }
    show(m_nodes, targetsNodes(info));
    validate();
    adjustSize();
}

Fault FaultEditor::fault() const
{
    const FaultKindInfo& info = faultKindInfo(kind());
    Fault edited;
    edited.kind = kind();
    edited.atS = m_at->value();
    if (info.takes(FaultField::duration) && m_ends->isChecked()) {
        edited.forS = m_duration->value();
    }
    if (info.takes(FaultField::factor)) {
        edited.factor = m_factor->value();
    }
    if (info.takes(FaultField::mode)) {
        edited.mode = gossip::CorruptMode(m_mode->currentData().toInt());
    }
    if (info.takes(FaultField::probability)) {
        edited.probability = m_probability->value() / 100.0;
    }
    if (info.takes(FaultField::linkSettings)) {
        readNetwork(edited);
    }
    if (targetsNodes(info)) {
        readNodes(edited);
    }
    return edited;
}

void FaultEditor::readNetwork(Fault& fault) const
{
    const auto read = [](const OptionalField& field) {
        return field.checkBox->isChecked() ? std::optional(field.value->value()) : std::nullopt;
    };
    fault.latencyMs = read(m_latency);
    fault.jitterMs = read(m_jitter);
    fault.bandwidthMbps = read(m_bandwidth);
    fault.loss = read(m_loss);
    if (fault.loss) {
        *fault.loss /= 100.0;
    }
}

/// Reads the affected nodes. A single-link fault or a partition into more than two parts is preserved as long as the
/// checked nodes are unchanged.
void FaultEditor::readNodes(Fault& fault) const
{
    const std::vector<int> nodes = checkedNodes();
    const bool same = fault.kind == m_original.kind && nodes == m_originalNodes;
    if (faultKindInfo(fault.kind).takes(FaultField::groups)) {
        fault.groups = same ? m_original.groups : std::vector<std::vector<int>>{nodes};
    } else if (same && m_original.workers.empty()) {
        fault.from = m_original.from;
        fault.to = m_original.to;
    } else {
        fault.workers = nodes;
    }
}

/// Returns the error text for the first value that is out of range, or an empty string.
QString FaultEditor::rangeError() const
{
    const QLocale locale;
    for (const FieldRange& range : m_ranges) {
        const double value = range.field->value();
        const bool counts = range.field->isEnabled() && range.field->isVisibleTo(this);
        if (counts && (value < range.minimum || value > range.maximum)) {
            return tr("%1 must be in the range %2–%3%4 (entered: %5).")
                .arg(range.field->accessibleName(), locale.toString(range.minimum),
                     locale.toString(range.maximum, 'g', 8), range.field->suffix(), locale.toString(value, 'g', 8));
        }
    }
    return {};
}

void FaultEditor::validate()
{
    if (!m_ready) {
        return;
    }
    if (const QString rangeProblem = rangeError(); !rangeProblem.isEmpty()) {
        m_errorLabel->setText(rangeProblem);
        return m_apply->setEnabled(false);
    }
    gossip::Scenario candidate = m_scenario;
    candidate.faults = {fault()};
    const auto checked = gossip::checkScenario(candidate);
    m_errorLabel->setText(checked ? QString() : engineText(checked.error()));
    m_apply->setEnabled(bool(checked));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/network_dialog.h"

#include "engine/run/run.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/measured_network.h"
#include "engine/scenario/ping_output.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QEvent>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kNetworkDialogWidth(680);
constexpr double kMaxRoundTripMs = 10000.0;  // More is a typing error, such as the decimal comma in 61,204.
constexpr double kMinEnteredStepMs = 0.001;
constexpr int kShownNetworkDigits = 5;  // With more, the ping loss would show how its conversion was rounded.

/// Returns the description of \p key, with other texts.
FieldInfo rewordedKey(const char* key, const char* label, const char* help)
{
    FieldInfo field = describeKey(key);
    field.label = label;
    field.help = help;
    return field;
}

FieldInfo roundTripField()
{
    FieldInfo field = rewordedKey("network.latency_ms", QT_TRANSLATE_NOOP("engine", "Round trip"),
                                  QT_TRANSLATE_NOOP("engine", "The average time that ping prints."));
    field.maximum = kMaxRoundTripMs;
    return field;
}

FieldInfo pingLossField()
{
    return rewordedKey(
        "network.packet_loss", QT_TRANSLATE_NOOP("engine", "Ping loss"),
        QT_TRANSLATE_NOOP("engine",
                          "The lost pings of those sent, such as 1/157. Windows rounds its percentage down."));
}

FieldInfo siteCountField()
{
    return rewordedKey("workers.count", QT_TRANSLATE_NOOP("engine", "Workers"),
                       QT_TRANSLATE_NOOP("engine", "The PCs that train, usually one at each site."));
}

FieldInfo stepTimeField()
{
    FieldInfo field = rewordedKey(
        "workers.step_ms", QT_TRANSLATE_NOOP("engine", "Step time"),
        QT_TRANSLATE_NOOP("engine", "The time of one training step on your PCs. The length of the run follows it."));
    field.minimum = kMinEnteredStepMs;
    return field;
}

double numberOfField(const FieldEditor& editor)
{
    return parseJsonValue(editor.value()).toDouble();
}

void showNumberInField(FieldEditor& editor, double value)
{
    const int digits = editor.field().isPercent ? kShownNetworkDigits : QLocale::FloatingPointShortest;
    editor.setValue(QString::number(value, 'g', digits).toStdString());
}

QLineEdit* lineEditOf(const FieldEditor& field)
{
    return static_cast<QLineEdit*>(field.editor());
}

}  // namespace

NetworkDialog::NetworkDialog(Target target, QWidget* parent)
    : QDialog(parent),
      m_target(std::move(target)),
      m_pingStatus(makePlainLabel({}, "muted")),
      m_stepStatus(makePlainLabel({}, "muted")),
      m_refusal(makePlainLabel({}, "error"))
{
    setWindowTitle(tr("My network"));
    setMinimumWidth(kNetworkDialogWidth.rounded());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    MeasuredNetwork network = measuredNetworkOf(m_target.scenario);
    QString advice = tr(
        "Send a few hundred pings over your slowest link, and paste the output; it serves all links. Ping covers both "
        "directions, so the Lab will show about half of its time and loss.");
    if (const std::optional<double> measuredMs = m_target.roundTripMs) {
        network.roundTripMs = std::round(10.0 * *measuredMs) / 10.0;
        advice = tr("The round trip was measured on the slowest link between the connected PCs. Add the loss that ping "
                    "prints there, and the bandwidth; these values serve all links.");
    }
    column->addWidget(makePlainLabel(advice, "muted"));
    addPingOutput();
    m_roundTrip = addField(roundTripField(), network.roundTripMs);
    m_pingLoss = addField(pingLossField(), network.pingLoss);
    m_bandwidth = addField(describeKey("network.bandwidth_mbps"), network.bandwidthMbps);
    m_workers = addField(siteCountField(), network.workers);
    m_workers->setHidden(m_target.hasFixedWorkers);
    m_stepTime = addField(stepTimeField(), network.stepMs);
    column->addWidget(m_stepStatus);
    column->addWidget(m_refusal);
    column->addStretch();
    addButtons();
    for (FieldEditor* field : {m_roundTrip, m_pingLoss}) {
        acceptPingOutputIn(*field);
    }
    measureStepTime();
    m_roundTrip->editor()->setFocus(Qt::TabFocusReason);  // This reason selects the text, so that typing replaces it.
}

QPushButton* NetworkDialog::makeLink(std::function<Target()> target, QWidget* page)
{
    auto* link = new QPushButton(tr("My network…"));
    setRole(link, "link");
    link->setToolTip(tr("Paste what ping prints between your sites, and enter their bandwidth."));
    connect(link, &QPushButton::clicked, page, [target = std::move(target), page] {
        auto* dialog = new NetworkDialog(target(), page);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    return link;
}

FieldEditor* NetworkDialog::addField(const FieldInfo& field, double value)
{
    auto* editor = new FieldEditor(field, FieldLayout::wide, this);
    showNumberInField(*editor, value);
    connect(editor, &FieldEditor::edited, this, [editor](const std::string&, const std::string& json) {
        if (parseJsonValue(json).isDouble()) {
            editor->setValue(json);
        } else {
            editor->showError(tr("Enter %1.").arg(FieldEditor::rangeText(editor->field())));
        }
    });
    layout()->addWidget(editor);
    return editor;
}

void NetworkDialog::addPingOutput()
{
    auto* paste = new QPushButton(tr("Paste ping’s output"));
    paste->setAutoDefault(false);
    connect(paste, &QPushButton::clicked, this, [this] { takePingOutput(QGuiApplication::clipboard()->text()); });
    auto* row = new QWidget;
    auto* box = new QHBoxLayout(row);
    box->setContentsMargins(0, 6, 0, 6);
    box->setSpacing(12);
    box->addWidget(paste);
    box->addWidget(m_pingStatus, 1);
    layout()->addWidget(row);
}

/// A text that is too long for a number is taken for the output of ping.
void NetworkDialog::acceptPingOutputIn(FieldEditor& field)
{
    constexpr qsizetype kLongestNumber = 25;
    lineEditOf(field)->setMaxLength(std::numeric_limits<int>::max());  // What counts is at the end of the output.
    connect(lineEditOf(field), &QLineEdit::textChanged, this, [this, &field](const QString& text) {
        if (text.size() > kLongestNumber) {
            showNumberInField(field, numberOfField(field));
            takePingOutput(text);
        }
    });
}

void NetworkDialog::takePingOutput(const QString& text)
{
    const Result<PingSummary> ping = readPingOutput(text.normalized(QString::NormalizationForm_KC).toStdString());
    setRole(m_pingStatus, ping ? "muted" : "error");
    if (!ping) {
        m_pingStatus->setText(engineText(ping.error()));
        return;
    }
    showNumberInField(*m_roundTrip, ping->roundTripMs);
    if (!ping->counts) {
        m_pingStatus->setText(
            tr("Read the round trip. The line with the packets is missing, so the loss is as before."));
        return;
    }
    const auto [sent, lost] = *ping->counts;
    showNumberInField(*m_pingLoss, double(lost) / sent);
    m_pingStatus->setText(tr("Read the round trip, and that %1 of %2 pings were lost.").arg(lost).arg(sent));
}

/// The measured time replaces only one that the user has not given.
void NetworkDialog::measureStepTime()
{
    const Scenario& scenario = m_target.scenario;
    m_stepStatus->setVisible(scenario.workload == Workload::training);
    if (scenario.workload != Workload::training) {
        return;
    }
    m_awaitsStepTime = m_target.hasAssumedStepTime;
    m_stepStatus->setText(tr("Measuring a step on this PC…"));
    connect(lineEditOf(*m_stepTime), &QLineEdit::textChanged, this, [this] { m_awaitsStepTime = false; });
    const auto measure = [scenario, &loader = *m_target.loader](const std::stop_token& stop) -> Result<double> {
        GOSSIP_TRY_ASSIGN(DatasetPtr dataset,
                          loader.load(scenario, [&stop](double) { return !stop.stop_requested(); }));
        return measureStepMs(scenario, std::move(dataset));
    };
    const QString refusal = m_measuring.startCancelable([this, measure](const std::stop_token& stop) {
        return [this, stepMs = measure(stop)] { showStepTime(stepMs); };
    });
    if (!refusal.isEmpty()) {
        showStepTime(Error{literalText(refusal)});
    }
}

void NetworkDialog::showStepTime(const Result<double>& stepMs)
{
    const bool wasAwaited = std::exchange(m_awaitsStepTime, false);
    const bool isApplyPending = std::exchange(m_isApplyPending, false);
    if (!stepMs) {
        m_stepStatus->setText(tr("The step time could not be measured. %1").arg(engineText(stepMs.error())));
        return;
    }
    const QString rounded = QString::number(*stepMs, 'g', *stepMs < 100.0 ? 2 : 6);
    m_stepStatus->setText(tr("A step takes %1 ms on this PC.").arg(rounded));
    if (wasAwaited) {
        showNumberInField(*m_stepTime, rounded.toDouble());
    }
    if (isApplyPending && isVisible()) {
        accept();
    }
}

void NetworkDialog::addButtons()
{
    auto* buttons = new QDialogButtonBox;
    setRole(buttons->addButton(tr("Apply"), QDialogButtonBox::AcceptRole), "primary");
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::accepted, this, &NetworkDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout()->addWidget(buttons);
}

/// Qt does not enlarge a window for wrapped text, so the second line of an error would be cut off.
bool NetworkDialog::event(QEvent* event)
{
    if (event->type() == QEvent::LayoutRequest) {
        resize(width(), std::max(height(), heightForWidth(width())));
    }
    return QDialog::event(event);
}

void NetworkDialog::accept()
{
    for (FieldEditor* field : findChildren<FieldEditor*>()) {
        field->commit();
        if (field->hasRejectedText()) {
            field->editor()->setFocus();
            return;
        }
    }
    m_isApplyPending = m_awaitsStepTime;
    if (m_isApplyPending) {
        return;
    }
    const QString refusal = m_target.apply({.roundTripMs = numberOfField(*m_roundTrip),
                                            .pingLoss = numberOfField(*m_pingLoss),
                                            .bandwidthMbps = numberOfField(*m_bandwidth),
                                            .workers = int(numberOfField(*m_workers)),
                                            .stepMs = numberOfField(*m_stepTime)});
    m_refusal->setText(refusal);
    if (refusal.isEmpty()) {
        QDialog::accept();
    }
}

}  // namespace gossip::ui

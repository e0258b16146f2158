// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/network_dialog.h"

#include "engine/core/spec/worker_sites.h"
#include "engine/run/run.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/measured_network.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/intervention_text.h"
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
#include <QMessageBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>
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

FieldInfo dropoutsField()
{
    return rewordedKey("network.dropouts", QT_TRANSLATE_NOOP("engine", "Dropouts"),
                       QT_TRANSLATE_NOOP("engine", "The share of the time for which a site’s link is down."));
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

NetworkDialog::NetworkDialog(Target target, QWidget* parent, AssumedStep assumedStep)
    : QDialog(parent),
      m_target(std::move(target)),
      m_assumedStep(m_target.hasAssumedStepTime ? assumedStep : AssumedStep::keep),
      m_network(measuredNetworkOf(m_target.scenario)),
      m_pingStatus(makePlainLabel({}, "muted")),
      m_stepStatus(makePlainLabel({}, "muted")),
      m_refusal(makePlainLabel({}, "error")),
      m_useMeasuredStep(new QPushButton(tr("Use this step time")))
{
    setWindowTitle(tr("My network"));
    setMinimumWidth(kNetworkDialogWidth.rounded());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    QString advice = tr("Send a few hundred pings to each site, and paste the whole output. Ping covers both "
                        "directions, so the Lab will show about half of its time and loss.");
    if (const std::optional<double> measuredMs = m_target.roundTripMs) {
        m_network.bothWays.latencyMs = std::round(10.0 * *measuredMs) / 10.0;
        advice = tr("The round trip was measured on the slowest link between the connected PCs. Add the loss that ping "
                    "prints there, and the bandwidth; these values serve all links.");
    }
    column->addWidget(makePlainLabel(advice, "muted"));
    addPingOutput();
    m_roundTrip = addField(roundTripField(), m_network.bothWays.latencyMs);
    m_pingLoss = addField(pingLossField(), m_network.bothWays.packetLoss);
    m_bandwidth = addField(describeKey("network.bandwidth_mbps"), m_network.bothWays.bandwidthMbps);
    m_dropouts = addField(dropoutsField(), m_network.bothWays.dropouts);
    column->addWidget(makeSeparatorLine());
    m_workers = addField(siteCountField(), m_network.workers);
    m_workers->setHidden(m_target.hasFixedWorkers);
    m_stepTime = addField(stepTimeField(), m_network.stepMs);
    addStepStatus();
    column->addWidget(m_refusal);
    column->addStretch();
    addButtons();
    for (FieldEditor* field : {m_roundTrip, m_pingLoss}) {
        acceptPingOutputIn(*field);
    }
    measureStepTime();
    m_roundTrip->editor()->setFocus(Qt::TabFocusReason);  // This reason selects the text, so that typing replaces it.
}

QPushButton* NetworkDialog::makeLink(std::function<Target()> target, QWidget* page, AssumedStep assumedStep)
{
    auto* link = new QPushButton(tr("My network…"));
    setRole(link, "link");
    link->setToolTip(tr("Paste what ping prints between your sites, and enter their bandwidth."));
    const auto step = std::make_shared<AssumedStep>(assumedStep);
    connect(link, &QPushButton::clicked, page, [target = std::move(target), page, step] {
        auto* dialog = new NetworkDialog(target(), page, *step);
        connect(dialog, &NetworkDialog::stepTimeAnswered, page, [step] { *step = AssumedStep::keep; });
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

QWidget* NetworkDialog::makeSiteChoice()
{
    auto* box = new ChoiceBox(this);
    box->setAccessibleName(tr("For"));
    box->addItem(tr("All sites"), QString());
    for (const auto& [site, workers] : allSites(m_target.scenario.workers)) {
        box->addItem(titleOfSite(m_target.scenario, site), QString::fromStdString(site));
    }
    connect(box, &ChoiceBox::chosen, this, [this, box](const QVariant& site) {
        if (!commitFields()) {
            box->setCurrentIndex(std::max(0, box->findData(QString::fromStdString(m_site))));
            return;
        }
        m_site = site.toString().toStdString();
        m_pingStatus->clear();
        showLink();
    });
    return box;
}

void NetworkDialog::showLink()
{
    const auto found = std::ranges::find(m_network.sites, m_site, &MeasuredSite::name);
    const MeasuredSite own = found == m_network.sites.end() ? MeasuredSite() : *found;
    showNumberInField(*m_roundTrip, own.bothWays.latencyMs.value_or(m_network.bothWays.latencyMs));
    showNumberInField(*m_pingLoss, own.bothWays.packetLoss.value_or(m_network.bothWays.packetLoss));
    showNumberInField(*m_bandwidth, own.bothWays.bandwidthMbps.value_or(m_network.bothWays.bandwidthMbps));
    showNumberInField(*m_dropouts, own.bothWays.dropouts.value_or(m_network.bothWays.dropouts));
}

/// A site keeps only the values that differ from those of all sites, so that the others go on following these.
void NetworkDialog::storeLink()
{
    if (m_site.empty()) {
        m_network.bothWays.latencyMs = numberOfField(*m_roundTrip);
        m_network.bothWays.packetLoss = numberOfField(*m_pingLoss);
        m_network.bothWays.bandwidthMbps = numberOfField(*m_bandwidth);
        m_network.bothWays.dropouts = numberOfField(*m_dropouts);
        return;
    }
    const auto own = [](const FieldEditor* field, double usual) {
        const double value = numberOfField(*field);
        return value == usual ? std::nullopt : std::optional(value);
    };
    MeasuredSite site{m_site};
    if (const auto found = std::ranges::find(m_network.sites, m_site, &MeasuredSite::name);
        found != m_network.sites.end()) {
        site = *found;
        m_network.sites.erase(found);
    }
    const Link& usual = m_network.bothWays;
    site.bothWays.latencyMs = own(m_roundTrip, usual.latencyMs);
    site.bothWays.packetLoss = own(m_pingLoss, usual.packetLoss);
    site.bothWays.bandwidthMbps = own(m_bandwidth, usual.bandwidthMbps);
    site.bothWays.dropouts = own(m_dropouts, usual.dropouts);
    if (site != MeasuredSite{m_site}) {
        m_network.sites.push_back(site);
    }
}

/// Takes what has been typed into m_network. Returns false if a field has refused its text.
bool NetworkDialog::commitFields()
{
    for (FieldEditor* field : findChildren<FieldEditor*>()) {
        field->commit();
        if (field->hasRejectedText()) {
            field->editor()->setFocus();
            return false;
        }
    }
    storeLink();
    m_network.workers = int(numberOfField(*m_workers));
    m_network.stepMs = numberOfField(*m_stepTime);
    return true;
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
    box->addWidget(makeSiteChoice());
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
    if (ping->dropouts) {
        takeDropouts(*ping->dropouts);
        return;
    }
    const auto [sent, lost] = *ping->counts;
    showNumberInField(*m_pingLoss, double(lost) / sent);
    showNumberInField(*m_dropouts, 0.0);
    m_pingStatus->setText(tr("Read the round trip, and that %1 of %2 pings were lost.").arg(lost).arg(sent));
}

void NetworkDialog::takeDropouts(const PingSummary::Dropouts& dropouts)
{
    // If all sites drop out, a ping meets the dropouts of two of them.
    const double share = m_site.empty() ? shareOfEachOfTwo(dropouts.share) : dropouts.share;
    showNumberInField(*m_dropouts, std::min(share, kMaxFaultShare));
    showNumberInField(*m_pingLoss, dropouts.otherLoss);
    // A scenario has one mean length for all sites.
    m_pingedDropouts[m_site] = dropouts;
    double seconds = 0.0;
    int count = 0;
    for (const auto& [site, pinged] : m_pingedDropouts) {
        seconds += pinged.seconds;
        count += pinged.count;
    }
    const FieldInfo length = describeKey("network.dropout_s");
    m_network.dropoutS = std::clamp(seconds / count, length.minimum, length.maximum);
    m_pingStatus->setText(tr("Read the round trip and the loss. Dropouts: %1, for %2 in all.")
                              .arg(QString::number(dropouts.count), secondsText(dropouts.seconds, 1.0)));
}

void NetworkDialog::addStepStatus()
{
    setRole(m_useMeasuredStep, "link");
    m_useMeasuredStep->setAutoDefault(false);
    connect(m_useMeasuredStep, &QPushButton::clicked, this,
            [this] { showNumberInField(*m_stepTime, *m_measuredStepMs); });
    auto* row = new QWidget;
    auto* box = new QHBoxLayout(row);
    box->setContentsMargins({});
    box->addWidget(m_stepStatus, 1);
    box->addWidget(m_useMeasuredStep);
    layout()->addWidget(row);
    m_useMeasuredStep->setEnabled(false);
    row->setVisible(m_target.scenario.workload == Workload::training);
}

void NetworkDialog::measureStepTime()
{
    const Scenario& scenario = m_target.scenario;
    if (scenario.workload != Workload::training) {
        m_assumedStep = AssumedStep::keep;
        return;
    }
    m_stepStatus->setText(tr("Measuring a step on this PC…"));
    connect(lineEditOf(*m_stepTime), &QLineEdit::textChanged, this, [this] { m_assumedStep = AssumedStep::keep; });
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
    const bool isApplyPending = std::exchange(m_isApplyPending, false);
    if (!stepMs) {
        m_assumedStep = AssumedStep::keep;
        m_stepStatus->setText(tr("The step time could not be measured. %1").arg(engineText(stepMs.error())));
        return;
    }
    const QString rounded = QString::number(*stepMs, 'g', *stepMs < 100.0 ? 2 : 6);
    m_measuredStepMs = rounded.toDouble();
    m_stepStatus->setText(tr("A step takes %1 ms on this PC.").arg(rounded));
    m_useMeasuredStep->setEnabled(true);
    if (m_assumedStep == AssumedStep::measure) {
        showNumberInField(*m_stepTime, *m_measuredStepMs);
        m_assumedStep = AssumedStep::keep;
    }
    if (isApplyPending && isVisible()) {
        accept();
    }
}

void NetworkDialog::askForStepTime()
{
    const QString measured = numberText(*m_measuredStepMs, 6);
    const QString assumed = numberText(m_network.stepMs, 6);
    auto* question = new QMessageBox(QMessageBox::NoIcon, windowTitle(),
                                     tr("Which protocol is fastest depends on the step time. A step takes %1 ms on "
                                        "this PC, but %2 ms are assumed. Use the measured time, also in the Lab?")
                                         .arg(measured, assumed),
                                     QMessageBox::NoButton, this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton* use = question->addButton(tr("Use %1 ms").arg(measured), QMessageBox::AcceptRole);
    question->addButton(tr("Keep %1 ms").arg(assumed), QMessageBox::RejectRole);
    question->setDefaultButton(use);
    connect(question, &QDialog::finished, this, [this, question, use] {
        if (question->clickedButton() == use) {
            showNumberInField(*m_stepTime, *m_measuredStepMs);
        }
        m_assumedStep = AssumedStep::keep;
        Q_EMIT stepTimeAnswered();
        accept();
    });
    question->open();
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
    if (!commitFields()) {
        return;
    }
    if (m_assumedStep != AssumedStep::keep) {
        m_isApplyPending = !m_measuredStepMs;
        if (m_measuredStepMs) {
            askForStepTime();
        }
        return;
    }
    const QString refusal = m_target.apply(m_network);
    m_refusal->setText(refusal);
    if (refusal.isEmpty()) {
        QDialog::accept();
    }
}

}  // namespace gossip::ui

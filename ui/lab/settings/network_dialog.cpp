// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/settings/network_dialog.h"

#include "engine/scenario/key_labels.h"
#include "engine/scenario/measured_network.h"
#include "ui/common/forms/field_editor.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_pcs.h"
#include "ui/lab/session/lab_settings.h"

#include <QDialogButtonBox>
#include <QEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr Px kNetworkDialogWidth(680);
constexpr double kMaxRoundTripMs = 10000.0;  // More is a typing error, such as the decimal comma in 61,204.
constexpr double kMinEnteredStepMs = 0.1;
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
    return rewordedKey("network.packet_loss", QT_TRANSLATE_NOOP("engine", "Ping loss"),
                       QT_TRANSLATE_NOOP("engine", "The packet loss that ping prints. Send a few hundred pings."));
}

FieldInfo siteCountField()
{
    return rewordedKey("workers.count", QT_TRANSLATE_NOOP("engine", "Workers"),
                       QT_TRANSLATE_NOOP("engine", "The PCs that train, usually one at each site."));
}

FieldInfo assumedStepTimeField()
{
    FieldInfo field =
        rewordedKey("workers.step_ms", QT_TRANSLATE_NOOP("engine", "Step time"),
                    QT_TRANSLATE_NOOP("engine", "The assumed time of one training step. Keep it if you do not know."));
    field.minimum = kMinEnteredStepMs;
    return field;
}

double numberOfField(const FieldEditor& editor)
{
    return parseJsonValue(editor.value()).toDouble();
}

}  // namespace

NetworkDialog::NetworkDialog(LabSettings& settings, QWidget* parent)
    : QDialog(parent),
      m_settings(settings),
      m_refusal(makePlainLabel({}, "error"))
{
    setWindowTitle(tr("My network"));
    setMinimumWidth(kNetworkDialogWidth.rounded());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 16);
    MeasuredNetwork network = measuredNetworkOf(settings.scenario());
    QString advice =
        tr("Run ping between your sites, and enter the slowest link; these values serve all links. Ping covers both "
           "directions, so the Lab will show about half of its time and loss.");
    if (const std::optional<double> measuredMs = settings.pcs().slowestRoundTripMs()) {
        network.roundTripMs = std::round(10.0 * *measuredMs) / 10.0;
        advice = tr("The round trip was measured on the slowest link between the connected PCs. Add the loss that ping "
                    "prints there, and the bandwidth; these values serve all links.");
    }
    column->addWidget(makePlainLabel(advice, "muted"));
    m_roundTrip = addField(roundTripField(), network.roundTripMs);
    m_pingLoss = addField(pingLossField(), network.pingLoss);
    m_bandwidth = addField(describeKey("network.bandwidth_mbps"), network.bandwidthMbps);
    m_workers = addField(siteCountField(), network.workers);
    m_stepTime = addField(assumedStepTimeField(), network.stepMs);
    column->addWidget(m_refusal);
    column->addStretch();
    addButtons();
    m_roundTrip->editor()->setFocus(Qt::TabFocusReason);  // This reason selects the text, so that typing replaces it.
}

QPushButton* NetworkDialog::makeLink(LabSettings& settings, QWidget* page)
{
    auto* link = new QPushButton(tr("My network…"));
    setRole(link, "link");
    link->setToolTip(tr("Enter what ping prints between your sites, and their bandwidth."));
    connect(link, &QPushButton::clicked, page, [&settings, page] {
        auto* dialog = new NetworkDialog(settings, page);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    return link;
}

FieldEditor* NetworkDialog::addField(const FieldInfo& field, double value)
{
    auto* editor = new FieldEditor(field, FieldLayout::wide, this);
    const int digits = field.isPercent ? kShownNetworkDigits : QLocale::FloatingPointShortest;
    editor->setValue(QString::number(value, 'g', digits).toStdString());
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
    const QString refusal = m_settings.setNetwork({.roundTripMs = numberOfField(*m_roundTrip),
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

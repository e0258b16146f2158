// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_model_choice.h"

#include "ui/common/engine_text.h"
#include "ui/common/forms/backbone_dialog.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"
#include "ui/data/import/import_fields.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

namespace gossip::ui {

ImportModelChoice::ImportModelChoice(ImportSession* session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_backbone(new ImportFields({kBackbonePath}, QBoxLayout::TopToBottom, this)),
      m_note(makeRoleLabel(QStringLiteral("muted"), this)),
      m_progress(new QProgressBar(this)),
      m_skip(namedButton("importSkipComparison", this)),
      m_download(namedButton("importGetBackbone", this))
{
    m_note->setObjectName(QStringLiteral("importModelNote"));
    m_note->setTextFormat(Qt::PlainText);
    m_progress->setTextVisible(false);
    auto* comparing = new QHBoxLayout;
    comparing->addWidget(m_progress, 1);
    comparing->addWidget(m_skip);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 4);
    column->setSpacing(4);
    column->addWidget(m_backbone);
    column->addWidget(m_note);
    column->addLayout(comparing);
    column->addWidget(m_download, 0, Qt::AlignLeft);

    connect(m_backbone, &ImportFields::edited, this,
            [this](const std::string&, const std::string&, const gossip::Scenario& changed) {
                m_session->setBackbone(changed.model.backbone);
            });
    connect(m_skip, &QPushButton::clicked, m_session, &ImportSession::skipComparison);
    connect(m_download, &QPushButton::clicked, this, &ImportModelChoice::offerDownload);
    connect(m_session, &ImportSession::comparisonProgressed, m_progress, &QProgressBar::setValue);
    connect(m_session, &ImportSession::changed, this, &ImportModelChoice::refresh);
    refresh();
}

void ImportModelChoice::offerDownload()
{
    auto* dialog = new BackboneDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, m_session, &ImportSession::proposeModelAgain);
    dialog->open();
}

void ImportModelChoice::refresh()
{
    m_progress->setAccessibleName(tr("Progress of the model comparison"));
    m_skip->setText(tr("Skip"));
    m_download->setText(tr("Get the pretrained model…"));
    if (m_session->found() == nullptr) {
        return;
    }
    gossip::Scenario asked = m_session->found()->report.proposal;
    asked.model.backbone = m_session->requested().model.backbone;
    m_backbone->setScenario(asked, asked);
    const bool isComparing = m_session->isComparing();
    const gossip::datasets::ModelDecision& decision = m_session->decision();
    const bool isOfferTaken = decision.offersBackbone && !asked.model.backbone.empty();
    m_note->setText(isComparing    ? tr("Checking whether the pretrained model does better…")
                    : isOfferTaken ? QString()
                                   : engineText(decision.reason));
    m_note->setVisible(!m_note->text().isEmpty());
    m_progress->setVisible(isComparing);
    m_skip->setVisible(isComparing);
    m_download->setVisible(decision.offersBackbone && !isOfferTaken);
}

}  // namespace gossip::ui

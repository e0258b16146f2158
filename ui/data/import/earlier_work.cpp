// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/earlier_work.h"

#include "engine/study/predicted_samples.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/recent_files.h"
#include "ui/common/theme/role.h"
#include "ui/data/import/import_session.h"

#include <QGridLayout>
#include <QPushButton>

namespace gossip::ui {

EarlierWork::EarlierWork(ImportSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_settings(makePlainLabel(tr("Your earlier settings for these data are in use."), "muted")),
      m_useProposed(new QPushButton(tr("Use the proposed settings"))),
      m_corrections(makePlainLabel({})),
      m_toggleCorrections(new QPushButton)
{
    setRole(m_useProposed, "link");
    setRole(m_toggleCorrections, "link");
    m_corrections->setMinimumWidth(1);  // A name that is too long to wrap must not widen the page.
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(0, 1);
    grid->addWidget(m_settings, 0, 0);
    grid->addWidget(m_useProposed, 0, 1, Qt::AlignRight);
    grid->addWidget(m_corrections, 1, 0);
    grid->addWidget(m_toggleCorrections, 1, 1, Qt::AlignRight);

    connect(m_useProposed, &QPushButton::clicked, &session, &ImportSession::useProposedSettings);
    connect(m_toggleCorrections, &QPushButton::clicked, this,
            [this] { m_session.setAppliesCorrections(!m_session.appliesCorrections()); });
    connect(&session, &ImportSession::changed, this, &EarlierWork::refresh);
    hide();
}

void EarlierWork::refresh()
{
    const bool hasSettings = !m_session.isEmpty() && m_session.hasEarlierSettings();
    const bool hasCorrections = m_session.correctedStudy().has_value();
    m_settings->setVisible(hasSettings);
    m_useProposed->setVisible(hasSettings);
    m_corrections->setText(hasCorrections ? correctionsNotice() : QString());
    m_corrections->setVisible(hasCorrections);
    m_toggleCorrections->setText(m_session.appliesCorrections() ? tr("Ignore the corrections")
                                                                : tr("Apply the corrections"));
    m_toggleCorrections->setVisible(hasCorrections);
    setVisible(hasSettings || hasCorrections);
}

QString EarlierWork::correctionsNotice() const
{
    const QString study = recentFileLabel(m_session.correctedStudy()->folder);
    if (!m_session.appliesCorrections()) {
        return tr("Your corrections from “%1” are ignored.").arg(study);
    }
    const CorrectionCounts counts =
        m_session.isReady() ? m_session.found()->data->import.warnings.corrections : CorrectionCounts();
    return tr("Your corrections from “%1” are applied. %2").arg(study, engineText(correctionsText(counts)));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_progress.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/study/study_session.h"

#include <gossip/experiment/study_page.h>

#include <QHBoxLayout>
#include <QProgressBar>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kStudyProgressSteps = 1000;
constexpr Px kStudyProgressWidth(180);

}  // namespace

StudyProgress::StudyProgress(StudySession* session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_activity(makeRoleLabel(QString(), this)),
      m_timeLeft(new QLabel(this)),
      m_bar(new QProgressBar(this)),
      m_cancel(namedButton("studyCancel", this)),
      m_resume(namedButton("studyResume", this))
{
    setRole(this, "panel");
    setRole(m_timeLeft, "muted");
    setRole(m_resume, "primary");
    m_activity->setObjectName(QStringLiteral("studyActivity"));
    m_activity->setTextFormat(Qt::PlainText);
    m_bar->setRange(0, kStudyProgressSteps);
    m_bar->setTextVisible(false);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 5, 6, 5);
    row->setSpacing(12);
    row->addWidget(m_activity, 1);
    for (QWidget* part : std::initializer_list<QWidget*>{m_timeLeft, m_bar, m_cancel, m_resume}) {
        row->addWidget(part);
    }
    connect(m_cancel, &QPushButton::clicked, m_session, &StudySession::cancel);
    connect(m_resume, &QPushButton::clicked, this, &StudyProgress::resumeRequested);
    connect(m_session, &StudySession::changed, this, &StudyProgress::refresh);
    connect(&m_session->experiment(), &ExperimentController::loadProgress, this,
            [this](double share) { m_bar->setValue(int(share * kStudyProgressSteps)); });
    connect(&m_session->experiment(), &ExperimentController::updated, this, &StudyProgress::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &StudyProgress::refresh);
    refresh();
}

QString StudyProgress::trainingText() const
{
    const ExperimentController& experiment = m_session->experiment();
    const gossip::ExperimentPlan& plan = *experiment.plan();
    const gossip::ExperimentProgress& progress = experiment.progress();
    QStringList arms;
    if (m_session->study()) {
        const gossip::StudyPage page = gossip::studyPage(*m_session->study());
        for (const gossip::TrialResult& trial : progress.active) {
            // A study's protocols are in the order of its arms.
            const auto arm = std::size_t(std::find(plan.protocols.begin(), plan.protocols.end(), trial.protocol) -
                                         plan.protocols.begin());
            if (arm < page.columns.size()) {
                arms << engineText(page.columns[arm]);
            }
        }
    }
    arms.removeDuplicates();
    const QString count = tr("%1 of %2 runs finished.").arg(progress.ended).arg(progress.total);
    return arms.isEmpty() ? count : tr("%1 Now training: %2").arg(count, arms.join(tr(", ")));
}

/// Whole minutes keep the text from fluctuating with the estimate.
QString StudyProgress::timeLeftText() const
{
    const std::optional<double> seconds = m_session->experiment().progress().secondsLeft;
    return !seconds          ? QString()
           : *seconds < 60.0 ? tr("Less than a minute left")
                             : tr("About %1 min left").arg(std::lround(*seconds / 60.0));
}

void StudyProgress::refresh()
{
    using Phase = ExperimentController::Phase;
    const Phase phase = m_session->experiment().phase();
    const bool isActive = m_session->isActive();
    const bool isTraining = phase == Phase::running;
    setVisible(isActive || m_session->canResume());
    m_activity->setText(isTraining                 ? trainingText()
                        : phase == Phase::stopping ? tr("Saving what has been trained so far…")
                        : isActive                 ? tr("Reading the data…")
                        : m_session->hasResults()  ? tr("The study is unfinished, so these results are preliminary.")
                                                   : tr("The study stopped before its first result."));
    m_timeLeft->setText(isTraining ? timeLeftText() : QString());
    if (phase != Phase::stopping) {
        m_bar->setValue(isTraining ? int(m_session->experiment().progress().fraction * kStudyProgressSteps) : 0);
    }
    m_bar->setFixedWidth(kStudyProgressWidth.rounded());
    m_bar->setAccessibleName(tr("Progress of the study"));
    m_bar->setVisible(isActive);
    m_cancel->setText(tr("Cancel"));
    m_cancel->setToolTip(tr("Stops the study. What has been trained is kept, and you can resume later."));
    m_cancel->setVisible(isActive);
    m_cancel->setEnabled(phase != Phase::stopping);
    m_resume->setText(tr("Resume"));
    m_resume->setToolTip(tr("Continues the study where it stopped. The data must still be in the same place."));
    m_resume->setVisible(!isActive);
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/study_screen.h"

#include "ui/common/model/plain_label.h"
#include "ui/common/prices/price_dialog.h"
#include "ui/common/report_dialog.h"
#include "ui/common/study/study_view.h"
#include "ui/data/data_session.h"
#include "ui/data/study/step_layout.h"
#include "ui/data/study/study_progress.h"

#include <QDir>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

StudyScreen::StudyScreen(DataSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_failure(makePlainLabel({}, "error")),
      m_view(new StudyView),
      m_watch(new QPushButton(tr("Watch it train"))),
      m_repeat(new QPushButton(tr("Repeat with training from scratch"))),
      m_use(new QPushButton(tr("Use the model"))),
      m_report(new QPushButton(tr("Make a report")))
{
    setRole(m_repeat, "link");
    setRole(m_report, "primary");
    m_watch->setToolTip(
        tr("Repeats the gossip training in the Lab with the study's settings. The study's results do not change."));
    m_repeat->setToolTip(tr("Starts another study without the pretrained model. It takes longer, and is better on some "
                            "data. This study stays in File ▸ Recent."));
    m_report->setToolTip(tr("Writes a report for management or an Excel workbook. Its first page is this page."));
    const StepLayout parts = layOutStep(this);
    parts.body->addWidget(m_failure);
    parts.body->addWidget(m_view);
    parts.body->addStretch(1);
    parts.footer->addWidget(m_watch);
    parts.footer->addWidget(m_repeat);
    parts.footer->addWidget(new StudyProgress(session.study()), 1);
    parts.footer->addWidget(m_use);
    parts.footer->addWidget(m_report);

    connect(m_view, &StudyView::pricesRequested, this, &StudyScreen::askForPrices);
    connect(m_watch, &QPushButton::clicked, this, &StudyScreen::trainingRequested);
    connect(m_repeat, &QPushButton::clicked, &session, &DataSession::repeatFromScratch);
    connect(m_use, &QPushButton::clicked, this, [this] { m_session.setStep(DataSession::Step::use); });
    connect(m_report, &QPushButton::clicked, this, &StudyScreen::askForReport);
    connect(&session.study(), &StudySession::changed, this, &StudyScreen::refresh);
    refresh();
}

void StudyScreen::refresh()
{
    const StudySession& shown = m_session.study();
    const bool hasResults = shown.hasResults();
    const bool isOnPcs = shown.study() ? shown.study()->data.isOnSeveralPcs : shown.isActiveOnPcs();
    if (hasResults) {
        m_view->setPage(studyPage(*shown.study()), shown.images());
    } else if (shown.isActive() || shown.study()) {
        const Proportion done = shown.runsDoneOnPcs();
        m_view->setQuestion(
            shown.isActiveOnPcs() && done.count > 0
                ? tr("The PCs have finished %1 of at least %2 training runs.").arg(done.count).arg(done.total)
                : tr("Is gossip worth it on your data?"),
            isOnPcs ? tr("A first result appears once the PCs have trained alone, by gossip and by all-reduce.")
                    : tr("The study trains each site alone, all sites together, and one centralized model. A "
                         "first result appears once each has been trained."));
    } else {
        m_view->setQuestion(shown.failure().isEmpty() ? tr("Reading the study…") : QString(), {});
    }
    // Several PCs test at one threshold only, so later prices would judge thresholds that do not fit them.
    m_view->setOffersPrices(hasResults && !isOnPcs && shown.study()->data.goodClass);
    m_failure->setText(shown.failure());
    m_failure->setVisible(!shown.failure().isEmpty());
    m_watch->setVisible(!isOnPcs);  // The Lab has the data of one site only.
    m_watch->setEnabled(hasResults && !shown.isActive());
    m_repeat->setVisible(m_session.canRepeatFromScratch());
    m_use->setEnabled(m_session.lastStep() == DataSession::Step::use);
    m_report->setEnabled(hasResults);
}

void StudyScreen::askForPrices()
{
    auto* dialog = new PriceDialog(m_session.study().study()->prices, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &PriceDialog::entered, &m_session.study(), &StudySession::setPrices);
    dialog->open();
}

void StudyScreen::askForReport()
{
    const std::string folder = QDir::toNativeSeparators(m_session.study().folder()).toStdString();
    (new ReportDialog(folder, !m_session.study().study()->data.isTable, this))->open();
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/site_scores_panel.h"

#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/session/run_session.h"

#include <gossip/metrics/derived_metrics.h>

#include <QHBoxLayout>
#include <QLocale>

namespace gossip::ui {

SiteScoresPanel::SiteScoresPanel(RunSession* run, QWidget* parent)
    : QWidget(parent),
      m_run(run),
      m_scores(makeRoleLabel(QString(), this)),
      m_study(new QPushButton(this))
{
    m_scores->setObjectName(QStringLiteral("plantScores"));
    m_scores->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_study->setObjectName(QStringLiteral("resultsStudy"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_scores, 1);
    row->addWidget(m_study);
    connect(m_study, &QPushButton::clicked, this, [this] { Q_EMIT studyRequested(m_run->scenario()); });
    connect(m_run, &RunSession::phaseChanged, this, &SiteScoresPanel::refresh);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
}

void SiteScoresPanel::setEvaluation(const gossip::Evaluation& evaluation)
{
    // Compute the scores now, because the next run may use another dataset.
    const auto dataset = m_run->dataset();
    m_metric = m_run->scenario().evaluation.metric;
    const bool isKnown = dataset && !evaluation.probabilities.empty();
    m_sites = isKnown ? gossip::siteScores(evaluation, *dataset, m_metric) : std::vector<gossip::SiteScore>();
    refresh();
}

void SiteScoresPanel::setModelName(const QString& model)
{
    m_model = model;
    refresh();
}

void SiteScoresPanel::refresh()
{
    QStringList sites;
    for (const gossip::SiteScore& score : m_sites) {
        //: a site's name, its score, the number of images
        sites << tr("%1 %2 (of %3)")
                     .arg(siteText(score.site), percentText(score.value),
                          QLocale().toString(qulonglong(score.samples)));
    }
    const bool hasScores = !sites.isEmpty() && !m_model.isEmpty();
    m_scores->setText(!hasScores ? QString()
                                 : tr("%1, %2 on each site's own test images: %3")
                                       .arg(m_model, metricNameText(m_metric), sites.join(tr(", "))));
    m_study->setText(tr("Is gossip worth it? Run the study"));
    const gossip::Scenario& scenario = m_run->scenario();
    const bool hasSites = scenario.workload == gossip::Workload::training && scenario.workers.groups.size() > 1;
    const bool canCompare =
        m_run->hasRun() && !m_run->isActive() && hasSites && gossip::communicates(scenario.protocol);
    m_study->setVisible(canCompare);
    setVisible(canCompare || hasScores);
}

}  // namespace gossip::ui

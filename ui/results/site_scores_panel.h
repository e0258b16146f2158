// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/inspection.h>
#include <gossip/spec/scenario.h>

#include <QLabel>
#include <QPushButton>
#include <QWidget>

#include <vector>

namespace gossip::ui {

class RunSession;

/// Shows a model's accuracy on each site's test images and offers a comparison with local-only training. The panel is
/// hidden if there are no sites.
class SiteScoresPanel : public QWidget {
    Q_OBJECT
public:
    explicit SiteScoresPanel(RunSession* run, QWidget* parent = nullptr);

    /// \param evaluation An evaluation with probabilities, or an empty one to clear the scores.
    void setEvaluation(const gossip::Evaluation& evaluation);
    /// Sets the translated name of the evaluated model.
    void setModelName(const QString& model);  ///< Without a name, the scores are not shown.

Q_SIGNALS:
    /// The user asked for a study of the run's scenario.
    void studyRequested(const gossip::Scenario& run);

private:
    void refresh();

    RunSession* m_run;
    std::vector<gossip::SiteScore> m_sites;
    gossip::Metric m_metric = gossip::Metric::accuracy;  ///< The metric of m_sites.
    QString m_model;
    QLabel* m_scores;
    QPushButton* m_study;
};

}  // namespace gossip::ui

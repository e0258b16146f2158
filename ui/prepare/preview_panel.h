// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/data/partition.h>
#include <gossip/spec/scenario.h>

#include <QWidget>

class QLabel;
class QPushButton;
class QSlider;

namespace gossip::ui {

class DataDistributionView;

/// Previews the consequences of the form's settings: data distribution, model size and communication cost. The data
/// distribution can be edited in place.
class PreviewPanel : public QWidget {
    Q_OBJECT
public:
    explicit PreviewPanel(QWidget* parent = nullptr);

    /// Updates the preview.
    /// \param dataset  The scenario's dataset, or null if it is not loaded. In that case the preview assumes equally
    /// large classes and says so.
    void setScenario(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);

Q_SIGNALS:
    /// \param field  Consecutive edits of the same field merge into one undo step. If empty, the edit is never merged.
    void edited(const gossip::Scenario& scenario, const QString& description, const std::string& field);

private:
    void connectDistribution();
    void applyAssignment(const gossip::Scenario& changed);
    [[nodiscard]] gossip::Result<gossip::ClassMatrix> countsOf(const gossip::Scenario& scenario) const;
    void applySkew(int position);
    void showDistribution(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void showAssignmentControls(const gossip::Scenario& scenario);
    void showCosts(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void showSpectralGap(const gossip::Scenario& scenario);

    QLabel* m_distributionTitle;
    QLabel* m_distributionNote;
    DataDistributionView* m_distribution;
    QLabel* m_skewText;  ///< Shown only for the Dirichlet partition.
    QSlider* m_skew;
    QLabel* m_assignmentNote;         ///< Explains how to edit the grid, or why an edit was rejected.
    QPushButton* m_resetAssignments;  ///< Removes all manual assignments.
    QLabel* m_unused;                 ///< Warns about images that no worker receives.
    QLabel* m_costTitle;
    QLabel* m_costs;
    QLabel* m_spectralGap;  ///< How fast information mixes on the topology.
    QLabel* m_spectralGapNote;
    gossip::Scenario m_scenario;
    gossip::DatasetPtr m_dataset;
    gossip::ClassMatrix m_counts;  ///< The counts that the grid shows.
};

}  // namespace gossip::ui

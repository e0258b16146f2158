// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/run_status.h>

#include <QPointer>
#include <QWidget>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace gossip::ui {

class HeatMapView;
class LayerBars;
class TrajectoryView;
class RunHistory;

/// Shows how the workers' models relate to each other: pairwise distances, observed and expected exchange rates,
/// consensus distance per layer, measured and predicted contraction per round, and the models' trajectories on a plane.
class DiagnosticsPanel : public QWidget {
    Q_OBJECT
public:
    /// \param columns 1 in the drawer, 2 in a separate window.
    DiagnosticsPanel(RunHistory* history, int columns, QWidget* parent);
    ~DiagnosticsPanel() override;

    void setSelectedWorker(int worker);
    void showLarge();  ///< Opens a larger copy of the panel in a separate window.

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeContent(int columns);
    QWidget* makeExchanges();
    void reset();
    void apply(const gossip::RunUpdate& update);
    void refresh();
    [[nodiscard]] QString emptyText() const;  ///< Says why there is nothing to show.
    void showPairwiseDistances(const gossip::Diagnostics& diagnostics);
    void showExchanges(const gossip::Diagnostics& diagnostics);
    void showContraction(const gossip::Diagnostics& diagnostics);
    void retranslate();
    [[nodiscard]] QStringList namesOf(const std::vector<int>& workers) const;

    RunHistory* m_history;
    int m_selected = -1;
    QStackedWidget* m_pages;
    QLabel* m_empty;
    QLabel* m_note;
    QPushButton* m_largeButton = nullptr;
    QLabel* m_titles[5];
    HeatMapView* m_distances;
    HeatMapView* m_sent;
    HeatMapView* m_expected;
    QLabel* m_sentTitle;
    QLabel* m_expectedTitle;
    LayerBars* m_layers;
    QLabel* m_contraction;
    TrajectoryView* m_paths;
    QPointer<QWidget> m_window;  ///< The separate window that holds m_largePanel.
    QPointer<DiagnosticsPanel> m_largePanel;
};

}  // namespace gossip::ui

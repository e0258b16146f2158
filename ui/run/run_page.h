// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"
#include "ui/session/run_history.h"
#include "ui/session/workspace.h"

#include <QFrame>
#include <QLabel>
#include <QTimer>
#include <QWidget>

#include <optional>
#include <vector>

class QPushButton;
class QStackedWidget;
class QVBoxLayout;

namespace gossip::ui {

class AccuracyChart;
class ClusterMap;
class DetailDrawer;
class DivergenceChart;
class FaultControls;
class LossChart;
class MetricCards;
class RunEditor;
class InitialValueBars;
class TimeAxis;
class ValueChart;

/// The Run page (実行): metric cards, the map with the status text, the charts, the details drawer and the fault strip.
/// Requests from the fault strip and the map are forwarded to RunEditor.
class RunPage : public QWidget {
    Q_OBJECT
public:
    RunPage(Workspace* workspace, RunHistory* history, QWidget* parent = nullptr);
    ~RunPage() override;

    [[nodiscard]] ClusterMap* map() const { return m_map; }
    [[nodiscard]] FaultControls* strip() const { return m_strip; }
    [[nodiscard]] AccuracyChart* accuracyChart() const { return m_accuracy; }
    [[nodiscard]] TimeAxis* timeAxis() const { return m_axis; }
    /// Returns the main chart area: the accuracy chart for training, or the workers' values for other workloads.
    [[nodiscard]] QStackedWidget* mainView() const { return m_mainView; }
    void setMainScale(double text, double lines);  ///< Scales the main view; see TimeChart::setScale().
    [[nodiscard]] const MetricCards& metricCards() const { return *m_metricCards; }
    [[nodiscard]] RunHistory* history() const { return m_history; }
    /// Inserts \p bar above the metric cards. It takes up space only while it is visible.
    void setTopBar(QWidget* bar);
    [[nodiscard]] QWidget* topBar() const { return m_topBar; }  ///< May be null.
    /// Puts the top bar, the map and the main view back into this page after another page has borrowed them.
    void reclaimViews();
    [[nodiscard]] QString statusText() const { return m_statusLabel->text(); }
    [[nodiscard]] RunEditor* editor() const { return m_editor; }
    /// Advanced mode adds the details drawer, the network sliders and the fault timeline.
    void setAdvanced(bool advanced);

Q_SIGNALS:
    void failed(const QString& message);  ///< A chart could not be saved.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeMapPanel();
    QWidget* makeCharts();
    QFrame* makePanel(QWidget* chart);
    void makeMainView();
    void showMainView();
    void highlightWorker(int worker);
    void connectWorkspace();
    void resetViews();
    void loadSampleImages();
    void apply(const gossip::RunUpdate& update);
    void showMoment(const gossip::RunUpdate& moment);
    void showNextScenario();
    void showRecordedFaults();
    [[nodiscard]] bool mapMatchesNextScenario() const;
    void updateLinksEditable();
    void showHint(const QString& hint);
    void refreshStatusText();
    void applyTheme();
    void updateLayout();

    Workspace* m_workspace;
    RunHistory* m_history;
    /// The faults planned when the displayed run ended; nullopt until it has ended.
    std::optional<std::vector<gossip::Fault>> m_faultsAtRunEnd;
    std::string m_sampleImageSource;  ///< ID or path of the dataset whose sample images the map shows.
    RunEditor* m_editor;
    MetricCards* m_metricCards;
    ClusterMap* m_map;
    QFrame* m_mapPanel = nullptr;
    QFrame* m_accuracyPanel = nullptr;
    QFrame* m_divergencePanel = nullptr;
    QWidget* m_topBar = nullptr;  ///< The widget passed to setTopBar(), or null.
    QVBoxLayout* m_chartRows = nullptr;
    QFrame* m_lossPanel = nullptr;
    bool m_advanced = false;
    QLabel* m_statusLabel;
    TimeAxis* m_axis;
    QStackedWidget* m_mainView;
    AccuracyChart* m_accuracy;
    ValueChart* m_values;
    InitialValueBars* m_initialValues;
    QPushButton* m_newValuesButton;  ///< Shown below the value chart after an averaging run has ended.
    LossChart* m_loss;
    DivergenceChart* m_divergence;
    DetailDrawer* m_drawer;
    FaultControls* m_strip;
    QTimer m_hintTimer;           ///< While this timer is active, the status label shows a hint.
    BackgroundJob m_imageLoader;  ///< Loads the sample images.
};

}  // namespace gossip::ui

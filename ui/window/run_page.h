// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/lab.h"
#include "ui/models/run_history.h"

#include <QFrame>
#include <QLabel>
#include <QTimer>
#include <QWidget>

#include <optional>
#include <thread>
#include <vector>

class QGridLayout;
class QPushButton;
class QStackedWidget;

namespace gossip::ui {

class AccuracyChart;
class ClusterMap;
class DetailDrawer;
class DivergenceChart;
class FaultStrip;
class Figures;
class RunEdits;
class StartBars;
class TimeAxis;
class ValueChart;

/// 実験: figures, map with the sentence of now, charts, drawer, fault strip. RunEdits carries out what the strip and
/// the map ask for.
class RunPage : public QWidget {
    Q_OBJECT
public:
    RunPage(Lab* lab, RunHistory* history, QWidget* parent = nullptr);
    ~RunPage() override;

    [[nodiscard]] ClusterMap* map() const { return m_map; }
    [[nodiscard]] FaultStrip* strip() const { return m_strip; }
    [[nodiscard]] AccuracyChart* accuracyChart() const { return m_accuracy; }
    [[nodiscard]] TimeAxis* timeAxis() const { return m_axis; }
    /// The accuracy or, without pictures, the workers' numbers.
    [[nodiscard]] QStackedWidget* mainView() const { return m_main; }
    void setMainScale(double text, double lines);  ///< as TimeChart::setScale()
    [[nodiscard]] const Figures& figures() const { return *m_figures; }
    [[nodiscard]] RunHistory* history() const { return m_history; }
    /// Gives \p bar the room above the figures while it is shown.
    void showAbove(QWidget* bar);
    /// Puts map and main view back to their places after somebody else showed them.
    void takeBackViews();
    [[nodiscard]] QString sentence() const { return m_now->text(); }
    [[nodiscard]] RunEdits* edits() const { return m_edits; }
    void setDetailed(bool detailed);

Q_SIGNALS:
    void detailedChanged(bool detailed);  ///< the drawer was opened or closed by its handle

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeMapPanel();
    QWidget* makeCharts();
    QFrame* makePanel(QWidget* chart);
    void makeMainView();
    void showMainView();
    void placeCharts();
    void connectLab();
    void begin();
    void fetchPictures();
    void apply(const gossip::RunUpdate& update);
    void present(const gossip::RunUpdate& moment);
    void showNext();
    void showRecordedFaults();
    [[nodiscard]] bool hasNextMachines() const;
    void refreshLinks();
    void showHint(const QString& sentence);
    void refreshSentence();
    void dress();
    void arrange();

    Lab* m_lab;
    RunHistory* m_history;
    std::optional<std::vector<gossip::Fault>> m_ranWith;  ///< planned when the run shown ended; empty: it has not yet
    std::string m_pictured;                               ///< data set whose pictures the map has
    RunEdits* m_edits;
    Figures* m_figures;
    ClusterMap* m_map;
    QFrame* m_mapPanel = nullptr;
    QFrame* m_accuracyPanel = nullptr;
    QFrame* m_divergencePanel = nullptr;
    QWidget* m_above = nullptr;  ///< somebody else's, above the figures
    QGridLayout* m_chartGrid = nullptr;
    QFrame* m_lossPanel = nullptr;
    QFrame* m_trafficPanel = nullptr;
    bool m_fourCharts = false;  ///< loss and traffic beside accuracy and divergence
    QLabel* m_now;
    TimeAxis* m_axis;
    QStackedWidget* m_main;
    AccuracyChart* m_accuracy;
    ValueChart* m_values;
    StartBars* m_start;
    QPushButton* m_newNumbers;  ///< below the numbers of a run that has ended
    DivergenceChart* m_divergence;
    DetailDrawer* m_drawer;
    FaultStrip* m_strip;
    QTimer m_hint;          ///< while it runs, the sentence is a hint
    std::jthread m_reader;  ///< of pictures; last: joined before what it reports to is gone
};

}  // namespace gossip::ui

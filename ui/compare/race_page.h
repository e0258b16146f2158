// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/budget_box.h"
#include "ui/compare/curves_panel.h"
#include "ui/compare/export_button.h"
#include "ui/compare/protocol_menu.h"
#include "ui/session/experiment_controller.h"

#include <gossip/experiment/race_result.h>

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTabWidget>
#include <QWidget>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

class Workspace;

/// The race tab of the Compare page (比較). Runs several protocols under the same conditions and shows, in a chart and
/// a summary, which one reaches the target accuracy first and at what cost or, without a target, ends most accurate.
class RacePage : public QWidget {
    Q_OBJECT
public:
    explicit RacePage(Workspace* workspace, QWidget* parent = nullptr);
    ~RacePage() override;

    [[nodiscard]] ExperimentController& race() { return *m_race; }
    /// Returns the result of the displayed race, or nullopt while it runs and before the first race.
    [[nodiscard]] const std::optional<gossip::RaceResult>& result() const { return m_result; }
    [[nodiscard]] std::vector<std::string> selectedProtocols() const { return m_protocolMenu->checkedIds(); }
    /// Returns the scenario that a race started now would use.
    [[nodiscard]] gossip::Scenario scenario() const;
    [[nodiscard]] gossip::Scenario shownScenario() const;
    /// Returns the shell command that repeats the displayed race or, before the first race, runs the one configured.
    [[nodiscard]] QString command() const;

public Q_SLOTS:
    void start();
    void open(const QString& folder);  ///< Displays an earlier race, which can then be continued.
    void setAdvanced(bool advanced);   ///< Simple mode hides the clock, the number of seeds and the tuning.

Q_SIGNALS:
    void failed(const QString& sentence);

private:
    QWidget* makeControls();
    QWidget* makeSummaryPanel();
    void makeExports();
    void connectRace();
    void askForFolder();
    void readRace();
    void refresh();
    void refreshControls();
    void refreshProgress();
    void showRace();
    void showVerdict();
    void onOptionsChanged();
    void suggestOptions();
    [[nodiscard]] bool hasRace() const;  ///< True if a running or finished race is displayed.
    [[nodiscard]] std::vector<std::uint64_t> seedsFrom(std::uint64_t first) const;
    [[nodiscard]] Slide slide() const;
    void retranslate();
    void updateHelpTexts();
    void makeReport();
    [[nodiscard]] QString conditionsText() const;

    Workspace* m_workspace;
    ExperimentController* m_race;
    std::optional<gossip::Scenario> m_raced;  ///< The scenario of the displayed race.
    std::vector<gossip::TrialResult> m_runs;  ///< Its runs that count, as far as they have got.
    std::optional<gossip::RaceResult> m_result;
    QPushButton* m_protocols;
    ProtocolMenu* m_protocolMenu;
    QLabel* m_clockLabel;
    QComboBox* m_clock;  ///< Simulated or live.
    QLabel* m_seedsLabel;
    QSpinBox* m_seeds;
    QLabel* m_runLengthLabel;
    BudgetBox* m_runLength;
    QCheckBox* m_tune;
    /// The scenario changed during a race; the epochs and protocols are suggested anew when the race ends.
    bool m_suggestionsPending = false;
    std::vector<std::string> m_suggestedProtocols;
    QPushButton* m_start;
    QPushButton* m_cancel;
    QPushButton* m_resume;
    QPushButton* m_open;
    ExportButton* m_export;
    QPushButton* m_report;
    QAction* m_copyCommand;
    QProgressBar* m_progress;
    QLabel* m_progressLabel;
    QLabel* m_headline;
    QLabel* m_reasons;
    QLabel* m_warnings;
    QLabel* m_conditionsNote;
    QTabWidget* m_tabs;
    PlotView* m_bars;
    CurvesPanel* m_curves;
    QLabel* m_details;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <memory>

class QButtonGroup;
class QLabel;
class QProgressBar;
class QPushButton;
class QScrollArea;

namespace gossip {
struct ComparisonResult;
class ScenarioDocument;
}  // namespace gossip

namespace gossip::ui {

class BlockView;
class CompareControls;
class CompareSession;
class LabSession;

/// The Compare page: three questions, one chart and one table. Errors are reported by CompareSession::failed().
class ComparePage : public QWidget {
    Q_OBJECT
public:
    /// Both sessions must outlive the page. Comparisons start from the settings of \p lab.
    ComparePage(CompareSession& session, LabSession& lab, QWidget* parent = nullptr);

    /// Asks for a file and saves the result there; see CompareSession::exportTo().
    void exportResult();
    /// Asks "Was it luck?" of the Lab's run. It fails while another comparison is under way.
    void repeatLabRun();

Q_SIGNALS:
    /// Asks that the Lab begin \p experiment, because the one that it has cannot show the selected setting.
    void experimentRequested(const gossip::ScenarioDocument& experiment);
    void labRequested();  ///< The Lab is ready to try the selected setting.

private:
    void start();
    void tryInLab();
    QLayout* makeBar();
    QLayout* makeAnswer();
    [[nodiscard]] QString hintText() const;
    [[nodiscard]] bool hasLabMovedOn() const;
    [[nodiscard]] QString activityText() const;
    [[nodiscard]] QString conditionsOf(const ComparisonResult& result) const;
    void offerMeasures(const ComparisonResult& result);
    void showResult(const ComparisonResult& result);
    void refreshBar();
    void refresh();

    CompareSession& m_session;
    LabSession& m_lab;
    CompareControls* m_controls;
    QScrollArea* m_sidebar;
    QPushButton* m_start;
    QPushButton* m_stop;
    QPushButton* m_resume;
    QProgressBar* m_progress;
    QLabel* m_activity;
    QPushButton* m_try;
    QPushButton* m_export;
    QLabel* m_hint;
    BlockView* m_headline;
    QLabel* m_assumptions;
    QPushButton* m_largerModel;
    QButtonGroup* m_measures;  ///< Chooses the chart of a sweep. Its IDs are the values of report::SweepMeasure.
    BlockView* m_view;
    std::shared_ptr<const ComparisonResult> m_shown;
    QString m_shownFolder;
};

}  // namespace gossip::ui

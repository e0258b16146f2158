// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <memory>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip {
struct ComparisonResult;
}

namespace gossip::ui {

class BlockView;
class CompareControls;
class CompareSession;
class LabSession;

/// The Compare page: one form, one chart and one table. Errors are reported by CompareSession::failed().
class ComparePage : public QWidget {
    Q_OBJECT
public:
    /// Both sessions must outlive the page. Comparisons start from the settings of \p lab.
    ComparePage(CompareSession& session, const LabSession& lab, QWidget* parent = nullptr);

    /// Asks for a file and saves the result there; see CompareSession::exportTo().
    void exportResult();

protected:
    void showEvent(QShowEvent* event) override;

private:
    void start();
    QLayout* makeBar();
    [[nodiscard]] QString activityText() const;
    void showOrigin();
    void showResult(const ComparisonResult& result);
    void refresh();

    CompareSession& m_session;
    const LabSession& m_lab;
    QLabel* m_origin;
    CompareControls* m_controls;
    QWidget* m_sidebar;
    QPushButton* m_start;
    QPushButton* m_stop;
    QProgressBar* m_progress;
    QLabel* m_activity;
    QPushButton* m_export;
    QLabel* m_hint;
    BlockView* m_view;
    std::shared_ptr<const ComparisonResult> m_shown;
};

}  // namespace gossip::ui

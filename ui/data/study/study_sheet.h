// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/study_page.h>

#include <QWidget>

#include <array>
#include <vector>

class QFrame;
class QGridLayout;
class QHBoxLayout;
class QLabel;

namespace gossip::ui {

/// Shows a StudyPage: the headline, the table, the recommendation with its warnings, and the small print. The study
/// screen and presenter mode each have one.
class StudySheet : public QWidget {
    Q_OBJECT
public:
    explicit StudySheet(QWidget* parent);

    /// Updates the labels in place, so that the scroll position and a selection in an unchanged text are kept.
    void setPage(const gossip::StudyPage& page);
    /// Sets the size of the table's text in pixels. All other texts and distances follow it.
    void setTextSize(int px);
    /// Keeps \p button beside the label of the costs, and hides it while the page has none.
    void setCostButton(QWidget* button);

private:
    struct RowWidgets {
        QFrame* rule;  ///< The line above the row.
        QHBoxLayout* heading;
        QLabel* label;
        std::array<QLabel*, gossip::kStudyArms.size()> cells;
    };

    void addRow();
    void refresh();
    void refreshHeader();
    void refreshRow(std::size_t index);
    void placeCostButton();

    gossip::StudyPage m_page;
    int m_textPx = 14;
    QLabel* m_headline;
    QFrame* m_table;
    QGridLayout* m_grid;
    QFrame* m_emphasis;  ///< Lies behind the recommended column.
    std::array<QLabel*, gossip::kStudyArms.size()> m_columns{};
    std::vector<RowWidgets> m_rows;  ///< Those beyond the page's rows are hidden.
    QWidget* m_costButton = nullptr;
    QFrame* m_advice;
    QLabel* m_recommendation;
    QLabel* m_warnings;
    QLabel* m_notes;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/study/study_page.h"
#include "engine/study/study_folder.h"

#include <QWidget>

#include <array>

class QGridLayout;
class QLabel;
class QPushButton;

namespace gossip::ui {

/// Shows a StudyPage with its images.
class StudyView : public QWidget {
    Q_OBJECT
public:
    StudyView();

    void setPage(const StudyPage& page, const StudyImages& images);
    /// Shows only two sentences and some of the data, for the time before the result.
    void setQuestion(const QString& headline, const QString& explanation, const StudyImages& images = {});

private:
    struct ChartColumn {
        QLabel* title;
        QLabel* caption;
        QWidget* bars;
    };

    ChartColumn makeChartColumn(std::size_t index);
    void refresh();
    void refreshCharts();
    void refreshEvidence();

    StudyPage m_page;
    StudyImages m_images;
    bool m_showsEvidence = false;
    QLabel* m_headline;
    QLabel* m_explanation;
    QLabel* m_warning;
    QGridLayout* m_grid;
    std::array<ChartColumn, 2> m_charts{};
    QLabel* m_factsTitle;
    QLabel* m_facts;
    QLabel* m_kinds;
    QWidget* m_imageRow;
    QLabel* m_nextStep;
    QPushButton* m_evidenceToggle;
    QLabel* m_evidence;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study_page.h"

#include <QWidget>

#include <array>

class QBoxLayout;
class QGridLayout;
class QLabel;
class QPushButton;

namespace gossip::ui {

/// Shows a StudyPage with its images. The page "Your data" and the guided demo each have one. It is updated in place,
/// so that the focus and the unfolded evidence outlast the results of a running study.
class StudyView : public QWidget {
    Q_OBJECT
public:
    StudyView();

    void setPage(const StudyPage& page, const StudyImages& images);
    /// Shows only two sentences, for the time before the first result.
    void setQuestion(const QString& headline, const QString& explanation);
    /// Shows the link "Prices…" with the chart of the costs, or in its place.
    void setOffersPrices(bool offers);

Q_SIGNALS:
    void pricesRequested();

private:
    /// A title above an image or a table.
    struct Block {
        QLabel* title;
        QWidget* content;
    };
    struct ChartColumn {
        QLabel* title;
        QLabel* caption;
        QBoxLayout* captionRow;
        QWidget* bars;
    };

    ChartColumn makeChartColumn(std::size_t index);
    void refresh();
    void refreshCharts();
    void refreshBlocks();
    void refreshEvidence();

    StudyPage m_page;
    StudyImages m_images;
    bool m_offersPrices = false;
    bool m_showsEvidence = false;
    QLabel* m_headline;
    QLabel* m_explanation;
    QLabel* m_status;
    QGridLayout* m_grid;
    std::array<ChartColumn, 3> m_charts{};
    QPushButton* m_prices;
    QLabel* m_sites;
    std::array<Block, 3> m_blocks{};  ///< What is found, what is missed, and who gains.
    QLabel* m_nextStep;
    QLabel* m_license;
    QPushButton* m_fold;
    QLabel* m_evidence;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/inspection.h>

#include <QWidget>

#include <string>
#include <vector>

class QLabel;
class QListWidget;
class QPushButton;

namespace gossip::ui {

class RunSession;
class ScenarioDocument;

/// Shows the misclassified test images page by page, the most confident first. Often the label is what is wrong, so an
/// image from a user dataset can be excluded in the scenario, starting with the next run.
class MistakesPanel : public QWidget {
    Q_OBJECT
public:
    /// \param document Receives the names of the excluded images.
    MistakesPanel(RunSession* run, ScenarioDocument* document, QWidget* parent);

    /// Shows the mistakes of an evaluation. Nothing is shown if it has no probabilities, as for an opened run folder.
    /// \param dataset The evaluated dataset. May be null if the evaluation is empty.
    void setEvaluation(const gossip::Evaluation& evaluation, const gossip::DatasetPtr& dataset);
    [[nodiscard]] std::size_t count() const { return m_mistakes.size(); }

Q_SIGNALS:
    void explanationRequested(std::size_t image);  ///< The user asked for the saliency map of this test image.

private:
    void showPage(int page);
    [[nodiscard]] QString textOf(const gossip::ConfidentMistake& entry) const;
    void refresh();
    void toggleExclusion();
    void requestExplanation();
    [[nodiscard]] std::vector<std::string> selectedNames() const;  ///< The names of the selected images.
    [[nodiscard]] bool areExcluded(const std::vector<std::string>& names) const;
    [[nodiscard]] QString note() const;
    void retranslate();

    RunSession* m_run;
    ScenarioDocument* m_document;
    gossip::DatasetPtr m_data;
    bool m_isEvaluated = false;  ///< True if the test images of m_data have been evaluated.
    std::vector<gossip::ConfidentMistake> m_mistakes;
    int m_page = 0;
    QLabel* m_note;
    QListWidget* m_images;
    QPushButton* m_previous;
    QLabel* m_rangeLabel;
    QPushButton* m_next;
    QPushButton* m_explainButton;
    QPushButton* m_excludeButton;
};

}  // namespace gossip::ui

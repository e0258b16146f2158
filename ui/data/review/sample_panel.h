// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/review/review_files.h"

#include <QWidget>

class QCheckBox;
class QGridLayout;
class QLabel;
class QPushButton;

namespace gossip::ui {

class LargeView;

/// The current sample of a review: its large view, the model's answer, and a button and a key for each class.
class SamplePanel : public QWidget {
    Q_OBJECT
public:
    SamplePanel();

    /// \param images  Null for a table.
    void showSample(const Study& study, const Review& review, const std::shared_ptr<const ReviewImages>& images,
                    std::size_t sample, const QString& name);
    /// Offers \p classes, and marks \p label as the current one. Without classes, there are no buttons.
    void setLabels(const Review& review, const std::vector<std::string>& classes, const std::string& label);

Q_SIGNALS:
    void labelChosen(const std::string& label);  ///< As for Review::correct().

private:
    static QString scoreText(const PredictedSample& sample);
    static QString answerHtml(const PredictedSample& sample, const StudyData& studied);
    void rebuildButtons(const Review& review);
    void addLabelButton(const QString& text, const std::string& label, const QKeySequence& key);
    QPushButton* addButton(const QString& text, const QKeySequence& key);
    void askForKind();

    QLabel* m_name;
    QCheckBox* m_heatMap;
    LargeView* m_view;
    QLabel* m_answer;
    QLabel* m_warning;
    QWidget* m_labels;
    QGridLayout* m_grid;
    std::vector<std::string> m_classes;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <array>

class QLabel;
class QPushButton;
class QSlider;

namespace gossip {
struct Study;
struct StudyModel;
}  // namespace gossip

namespace gossip::ui {

class ModelChoice;
class StudySession;

/// The errors of the chosen model on its test samples and, if it has a good class, the slider for its threshold.
class ThresholdPanel : public QWidget {
    Q_OBJECT
public:
    /// Both arguments must outlive the panel.
    ThresholdPanel(const StudySession& session, ModelChoice& choice);

private:
    struct Number {
        QLabel* title;
        QLabel* value;
    };
    static QString errorText(const Study& study, const StudyModel& model);
    void refresh();
    void refreshSlider();

    const StudySession& m_session;
    ModelChoice& m_choice;
    QWidget* m_controls;
    QLabel* m_threshold;
    QSlider* m_slider;
    QLabel* m_cheapest;
    QPushButton* m_reset;
    std::array<Number, 3> m_numbers{};
};

}  // namespace gossip::ui

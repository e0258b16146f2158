// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace gossip::ui {

class LabSession;

/// The row above the map and the charts: start, pause and stop, one sentence on the run, its pace and its time.
/// Below the sentence stand the notes without which it would mislead.
class RunBar : public QWidget {
    Q_OBJECT
public:
    explicit RunBar(LabSession& lab, QWidget* parent = nullptr);

    /// \param advice  Shown while there is nothing to say about the run.
    void refresh(const QString& advice);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fillSpeeds();
    void refreshSpeed();
    void fitHeightToSentence();
    void startOrPause();
    void refreshButtons();
    [[nodiscard]] bool offersSingleExchanges() const;
    [[nodiscard]] QString sentence(const QString& advice) const;
    [[nodiscard]] QString withRunNumber(const QString& text) const;
    [[nodiscard]] QStringList notes() const;
    [[nodiscard]] QString paceText() const;
    [[nodiscard]] QString timeHtml() const;

    LabSession& m_lab;
    double m_loadedShare = 0.0;
    QPushButton* m_start;
    QPushButton* m_stop;
    QPushButton* m_replay;
    QPushButton* m_exchange;
    QLabel* m_sentence;
    QLabel* m_notes;
    QComboBox* m_speed;
    QLabel* m_synthetic;
    QLabel* m_pace;
    QLabel* m_time;
};

}  // namespace gossip::ui

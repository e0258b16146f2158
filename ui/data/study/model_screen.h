// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QPushButton;

namespace gossip {
struct StudyModel;
}

namespace gossip::ui {

class ModelChoice;
class PredictionPanel;
class StudySession;

/// The step "Use the model": its threshold, a trial on new samples, and the export.
class ModelScreen : public QWidget {
    Q_OBJECT
public:
    /// \p session and \p choice must outlive the screen.
    ModelScreen(const StudySession& session, ModelChoice& choice, QWidget* parent = nullptr);

    [[nodiscard]] QPushButton* exportButton() const { return m_export; }

Q_SIGNALS:
    void clusterRequested();
    void exported(const QString& path);
    void failed(const QString& message);

private:
    void refresh();
    void refreshPicker();
    void refreshTrial();
    void askForPathAndExport();
    [[nodiscard]] QString modelName(const StudyModel& model) const;

    const StudySession& m_session;
    ModelChoice& m_choice;
    QLabel* m_headline;
    QLabel* m_explanation;
    QComboBox* m_picker;
    PredictionPanel* m_trial;
    QString m_triedModel;  ///< The name of the model that m_trial has.
    QPushButton* m_cluster;
    QCheckBox* m_heatMap;
    QPushButton* m_export;
    BackgroundJob m_exporting;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/study/model_exporter.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class ModelChoice;
class StudySession;

/// The step "Export": the choice of the model, its threshold, the prices, and the file.
class ModelScreen : public QWidget {
    Q_OBJECT
public:
    /// \p session and \p choice must outlive the screen.
    ModelScreen(StudySession& session, ModelChoice& choice, QWidget* parent = nullptr);

    [[nodiscard]] QPushButton* exportButton() const { return m_export; }

Q_SIGNALS:
    void exported(const QString& path);
    void failed(const QString& message);

private:
    void refresh();
    void refreshPicker();
    void askForPrices();
    void askForPathAndExport();
    [[nodiscard]] QString modelName(const StudyModel& model) const;

    StudySession& m_session;
    ModelChoice& m_choice;
    QLabel* m_warning;
    QLabel* m_headline;
    QLabel* m_explanation;
    QComboBox* m_picker;
    QPushButton* m_prices;
    QLabel* m_failure;
    QProgressBar* m_progress;
    QCheckBox* m_fixedSize;
    QCheckBox* m_heatMap;
    QPushButton* m_export;
    ModelExporter m_exporting;
};

}  // namespace gossip::ui

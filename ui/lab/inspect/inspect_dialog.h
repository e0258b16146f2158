// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <QDialog>

#include <memory>

class QGridLayout;
class QProgressBar;

namespace gossip {
struct Evaluation;
}

namespace gossip::ui {

class LabRun;

/// Shows one run and its output model in detail. A run in progress is shown as it was when the dialog opened. Files
/// are read and the model is evaluated in the background; closing the dialog cancels that.
class InspectDialog : public QDialog {
    Q_OBJECT
public:
    InspectDialog(std::shared_ptr<const LabRun> run, QWidget* parent);

private:
    struct Findings;
    void startInspecting();
    void showFindings(const Findings& findings);
    void showEvaluation(const Evaluation& evaluation);
    [[nodiscard]] QString headlineOf(const Findings& findings) const;
    [[nodiscard]] QString modelName() const;

    std::shared_ptr<const LabRun> m_run;
    bool m_wasInProgress;
    QGridLayout* m_grid;
    QProgressBar* m_progress;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui

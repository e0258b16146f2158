// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/scenario/fields.h"
#include "ui/common/background_job.h"

#include <QDialog>

class QLabel;
class QPushButton;

namespace gossip::ui {

class FieldEditor;
class LabSession;

/// "My network…": takes what `ping` prints and the bandwidth, measures the step time, and gives the Lab all that.
class NetworkDialog : public QDialog {
    Q_OBJECT
public:
    /// \param lab  Must outlive the dialog.
    NetworkDialog(LabSession& lab, QWidget* parent);

    /// Returns a link that opens the dialog over \p page.
    static QPushButton* makeLink(LabSession& lab, QWidget* page);

    /// Keeps the dialog open, and says why, if a value is impossible. It takes effect once there is a step time.
    void accept() override;

protected:
    bool event(QEvent* event) override;

private:
    FieldEditor* addField(const FieldInfo& field, double value);
    void addPingOutput();
    void acceptPingOutputIn(FieldEditor& field);
    void takePingOutput(const QString& text);
    void addButtons();
    void measureStepTime();
    void showStepTime(const Result<double>& stepMs);

    LabSession& m_lab;
    FieldEditor* m_roundTrip = nullptr;
    FieldEditor* m_pingLoss = nullptr;
    FieldEditor* m_bandwidth = nullptr;
    FieldEditor* m_workers = nullptr;
    FieldEditor* m_stepTime = nullptr;
    QLabel* m_pingStatus;
    QLabel* m_stepStatus;
    QLabel* m_refusal;
    bool m_awaitsStepTime = false;  ///< True until the measured step time has arrived, or the user has given one.
    bool m_isApplyPending = false;  ///< True if Apply was clicked in that time.
    BackgroundJob m_measuring;
};

}  // namespace gossip::ui

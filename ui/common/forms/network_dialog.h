// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/measured_network.h"
#include "ui/common/background_job.h"

#include <QDialog>
#include <functional>
#include <optional>

class QLabel;
class QPushButton;

namespace gossip::ui {

class FieldEditor;
class DatasetLoader;

/// "My network…": takes what `ping` prints and the bandwidth, measures the step time, and hands all that on.
class NetworkDialog : public QDialog {
    Q_OBJECT
public:
    /// What the dialog is opened for.
    struct Target {
        Scenario scenario;      ///< Gives the initial values, and the model whose step is measured.
        DatasetLoader* loader;  ///< Must outlive the dialog.
        std::function<QString(const MeasuredNetwork&)> apply;  ///< Returns a translated error, or an empty string.
        bool hasAssumedStepTime = true;                        ///< If true, the measured time replaces it.
        bool hasFixedWorkers = false;
        std::optional<double> roundTripMs = {};  ///< As measured between connected PCs.
    };

    NetworkDialog(Target target, QWidget* parent);

    /// Returns a link that opens the dialog over \p page, for what \p target then returns.
    static QPushButton* makeLink(std::function<Target()> target, QWidget* page);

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

    Target m_target;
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

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/measured_network.h"
#include "engine/scenario/ping_output.h"
#include "ui/common/background_job.h"

#include <QDialog>
#include <functional>
#include <map>
#include <optional>

class QLabel;
class QPushButton;

namespace gossip::ui {

class FieldEditor;
class DatasetLoader;

/// "My network…": takes what `ping` prints and the bandwidth, for all sites or for each, and hands that on. It also
/// measures the step time, and offers it.
class NetworkDialog : public QDialog {
    Q_OBJECT
public:
    /// What the dialog is opened for.
    struct Target {
        Scenario scenario;      ///< Gives the initial values, and the model whose step is measured.
        DatasetLoader* loader;  ///< Must outlive the dialog.
        std::function<QString(const MeasuredNetwork&)> apply;  ///< Returns a translated error, or an empty string.
        bool hasAssumedStepTime = true;                        ///< False if the user has given it.
        bool hasFixedWorkers = false;
        std::optional<double> roundTripMs = {};  ///< As measured between connected PCs.
    };

    /// What Apply does with an assumed step time that the user has left as it is.
    enum class AssumedStep { keep, ask, measure };

    NetworkDialog(Target target, QWidget* parent, AssumedStep assumedStep = AssumedStep::keep);

    /// Returns a link that opens the dialog over \p page, for what \p target then returns. It asks about the step time
    /// only once.
    static QPushButton* makeLink(std::function<Target()> target, QWidget* page,
                                 AssumedStep assumedStep = AssumedStep::keep);

    /// Keeps the dialog open, and says why, if a value is impossible. It takes effect once there is a step time.
    void accept() override;

Q_SIGNALS:
    void stepTimeAnswered();

protected:
    bool event(QEvent* event) override;

private:
    FieldEditor* addField(const FieldInfo& field, double value);
    QWidget* makeSiteChoice();
    void showLink();
    void storeLink();
    bool commitFields();
    void addPingOutput();
    void acceptPingOutputIn(FieldEditor& field);
    void takePingOutput(const QString& text);
    void takeDropouts(const PingSummary::Dropouts& dropouts);
    void addStepStatus();
    void askForStepTime();
    void addButtons();
    void measureStepTime();
    void showStepTime(const Result<double>& stepMs);

    Target m_target;
    AssumedStep m_assumedStep;  ///< It becomes `keep` once the step time is settled.
    MeasuredNetwork m_network;  ///< The fields of the link are stored here before they show another site.
    std::string m_site;         ///< The site that the fields show. It is empty for all sites.
    std::map<std::string, PingSummary::Dropouts> m_pingedDropouts;  ///< By site.
    std::optional<double> m_measuredStepMs;
    FieldEditor* m_roundTrip = nullptr;
    FieldEditor* m_pingLoss = nullptr;
    FieldEditor* m_bandwidth = nullptr;
    FieldEditor* m_dropouts = nullptr;
    FieldEditor* m_workers = nullptr;
    FieldEditor* m_stepTime = nullptr;
    QLabel* m_pingStatus;
    QLabel* m_stepStatus;
    QLabel* m_refusal;
    QPushButton* m_useMeasuredStep;
    bool m_isApplyPending = false;  ///< True if Apply was clicked, and needs the step time that is being measured.
    BackgroundJob m_measuring;
};

}  // namespace gossip::ui

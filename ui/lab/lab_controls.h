// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_settings.h"

#include <QFrame>

#include <functional>
#include <map>
#include <set>
#include <string>

class QPushButton;
class QSpinBox;
class QVBoxLayout;

namespace gossip::ui {

class ChoiceBox;
class ConditionControls;
class LabSession;
class ValueSlider;
enum class LabFault;

/// The parts of the Lab's left column. `exchangeRate` is the gossip probability or the steps between rounds,
/// `conditions` are the links and the PCs of the sites, and `loss` is the share of dropped messages.
enum class LabControl {
    example,
    data,
    split,
    protocol,
    rival,
    workers,
    pace,
    exchangeRate,
    myNetwork,
    conditions,
    loss,
    faults,
    allSettings
};

/// The Lab's left column, with everything that most people change.
class LabControls : public QFrame {
    Q_OBJECT
public:
    explicit LabControls(LabSession& lab, QWidget* parent = nullptr);

    /// Hides all controls but \p controls. With nullopt, it shows all again.
    void showOnly(std::optional<std::set<LabControl>> controls);
    /// Returns the question that the current example asks, or an empty string.
    [[nodiscard]] QString advice() const;
    void refreshFromRun();  ///< Updates the controls that follow the run in progress.
    /// Makes the fault buttons act on \p worker. With nullopt, they act on defaultTargets().
    void setFaultTarget(std::optional<int> worker) { m_faultTarget = worker; }

Q_SIGNALS:
    void allSettingsRequested();
    void failed(const QString& message);

private:
    void addChoices();
    void addSliders();
    void addFaultButtons();
    void addRow(LabControl control, const QString& name, QWidget* editor);
    /// Returns the settings that follow from the value of an item, or why the item is not offered.
    using Choice = std::function<Result<LabSettings::State>(const QVariant& value)>;
    void connectChoice(ChoiceBox* box, const Choice& choice);
    [[nodiscard]] QString whyNotOffered(const Result<LabSettings::State>& next) const;
    void choose(const Result<LabSettings::State>& next);
    ValueSlider* addSlider(const QString& name, const std::string& key, std::vector<double> values,
                           std::function<QString(double)> format);
    void addNetworkHeading();
    QPushButton* makeFaultButton(LabFault fault, const QString& text);
    static void fillProtocols(ChoiceBox* box);

    [[nodiscard]] Result<LabSettings::State> withProtocol(const std::string& id) const;
    void set(const std::string& key, const std::string& json);

    void refresh();
    void refreshChoices();
    void refreshData();
    void refreshSplits();
    void refreshRivals();
    void refreshSliders();
    void refreshWorkerCount();
    void disableFixedSettings();
    [[nodiscard]] bool dropsMessages() const;
    [[nodiscard]] bool isRace() const;
    [[nodiscard]] std::vector<int> targetsOf(LabFault fault) const;  ///< Empty if the fault cannot be injected now.
    [[nodiscard]] bool isShown(LabControl control) const;

    LabSession& m_lab;
    std::vector<ScenarioDocument> m_examples;
    std::optional<std::set<LabControl>> m_shownControls;  ///< Set while a lesson hides all others.
    std::optional<int> m_faultTarget;
    QVBoxLayout* m_column;
    std::map<LabControl, QWidget*> m_rows;
    std::map<std::string, ValueSlider*> m_sliders;  ///< By scenario key.
    std::map<LabFault, QPushButton*> m_faultButtons;
    ChoiceBox* m_example;
    ChoiceBox* m_data;
    ChoiceBox* m_split;
    ChoiceBox* m_protocol;
    ChoiceBox* m_rival;
    QSpinBox* m_workers;
    ChoiceBox* m_pace;
    QWidget* m_networkHeading = nullptr;
    ConditionControls* m_conditions = nullptr;
    QPushButton* m_restore = nullptr;
};

}  // namespace gossip::ui

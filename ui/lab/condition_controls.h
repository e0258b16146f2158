// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/interventions/active_interventions.h"

#include <QWidget>

#include <functional>
#include <string>
#include <vector>

namespace gossip::ui {

class ChoiceBox;
class LabSession;
class ValueSlider;

/// The controls for the link and the PC of all sites, or of one. That one is the site of the Lab's picked worker.
class ConditionControls : public QWidget {
    Q_OBJECT
public:
    explicit ConditionControls(LabSession& lab, QWidget* parent = nullptr);

    void refresh();  ///< Shows the settings.
    /// Shows what the selection has at this moment of a run.
    void showValuesOf(const ActiveInterventions& run);

Q_SIGNALS:
    void failed(const QString& message);

private:
    struct Slider {
        ValueSlider* widget;
        const char* key;  ///< That of all sites.
        double SiteConditions::*value;
    };

    void addChoice(const QString& name, ChoiceBox* box, const std::function<void(const QVariant&)>& choose);
    void addSlider(const Slider& slider, std::optional<double> SiteSpec::*own);
    void chooseSite(const std::string& site);
    void followPickedWorker();
    void refreshSites();
    void showValues(const SiteConditions& conditions);
    void set(const SiteSpec& values);
    void report(const QString& error);

    LabSession& m_lab;
    Groups m_sites;      ///< Those that m_for lists.
    std::string m_site;  ///< Empty for all sites.
    ChoiceBox* m_for;
    ChoiceBox* m_link;
    ChoiceBox* m_pc;
    std::vector<Slider> m_sliders;
};

}  // namespace gossip::ui

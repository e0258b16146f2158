// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/compare_form.h"

#include <QFrame>

#include <array>

class QPushButton;

namespace gossip::ui {

/// The left column of the Compare page. It edits a form, which must outlive it.
class CompareControls : public QFrame {
    Q_OBJECT
public:
    /// \param origin  A label that names the scenario. It is placed above the form.
    CompareControls(CompareForm& form, QWidget* origin, QWidget* parent = nullptr);

    /// Offers only those settings for varying that have an effect on \p scenario.
    void disableUnusedSettings(const Scenario& scenario);
    /// Selects the \p protocols of the Lab's race, unless the user has selected others than those of the last call.
    void followLab(const std::vector<std::string>& protocols);

Q_SIGNALS:
    void edited();
    void failed(const QString& message);

private:
    QWidget* makeVaryChoice();
    QWidget* makeTuning();
    QWidget* makeSeedCount();
    QWidget* makeProtocols();
    void fillRules();
    void addRuleFiles();
    void selectRule(const RuleVersion& rule, bool isSelected);
    QWidget* makeTraffic();
    QWidget* makeSetting(VariedSetting& setting, const QString& name, const QString& valuesName);
    void selectProtocol(const std::string& id, bool isSelected);
    void refresh();

    CompareForm& m_form;
    QWidget* m_protocols = nullptr;
    QPushButton* m_more = nullptr;
    QPushButton* m_rules = nullptr;
    QWidget* m_traffic = nullptr;
    QWidget* m_whyNoTraffic = nullptr;
    QWidget* m_tuning = nullptr;
    std::array<QWidget*, 2> m_settings = {};
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/compare_form.h"

#include <QFrame>

#include <map>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QMenu;
class QRadioButton;

namespace gossip::ui {

class LabSession;

/// The left column of the Compare page. It says what the Lab has set up, and edits a form.
class CompareControls : public QFrame {
    Q_OBJECT
public:
    /// \p form and \p lab must outlive the controls.
    CompareControls(CompareForm& form, LabSession& lab, QWidget* parent = nullptr);

    void setQuestion(CompareForm::Question question);
    void askAboutLargerModel();  ///< Fills in the form as far as it can, and leaves the rest to the user.

Q_SIGNALS:
    void edited();
    void failed(const QString& message);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeQuestions();
    QWidget* makeProtocols();
    QWidget* makeSetting();
    QWidget* makeModelStepTime();
    void addCheckBox(std::size_t index);
    void fillAdditions(QMenu& menu);
    void addRuleFiles();
    [[nodiscard]] bool isListed(const ListedProtocol& protocol) const;
    void addProtocol(const ListedProtocol& protocol);
    void chooseSetting(int index);
    void offerSettings(const ScenarioDocument& document);
    void offerSites(const Scenario& scenario);
    void showSetting();
    void refresh();

    CompareForm& m_form;
    LabSession& m_lab;
    QLabel* m_origin;
    QWidget* m_networkLink;
    QLabel* m_race;
    std::map<CompareForm::Question, QRadioButton*> m_questions;
    QWidget* m_protocols = nullptr;
    QWidget* m_list = nullptr;
    QCheckBox* m_labProtocol = nullptr;
    std::vector<QCheckBox*> m_checkBoxes;  ///< One for each of CompareForm::protocols.
    QWidget* m_setting = nullptr;
    QComboBox* m_keys = nullptr;
    std::vector<VariedSetting> m_offered;  ///< The items of m_keys.
    QComboBox* m_sites = nullptr;
    QLineEdit* m_values = nullptr;
    QLabel* m_unit = nullptr;
    QWidget* m_modelStepTime = nullptr;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <QWidget>

#include <string>

class QButtonGroup;
class QLabel;
class QMenu;
class QPlainTextEdit;
class QStackedWidget;

namespace gossip::ui {

class CodeEditor;
class LabSession;

/// Shows the map of the workers and, while the Lab uses the user's rule, a second tab in which to write it.
class RuleTabs : public QWidget {
    Q_OBJECT
public:
    /// \param map  The first tab, of which this takes ownership.
    RuleTabs(LabSession& lab, QWidget* map, QWidget* parent = nullptr);

Q_SIGNALS:
    void restartRequested();  ///< The user has pressed Ctrl+Enter.
    void saved(const QString& path);

private:
    enum Tab { workersTab, ruleTab };

    QWidget* makeHeader();
    void addLinks();
    QWidget* makeRuleTab();
    QWidget* makeReference();
    void showTab(Tab tab);
    void showSettings();
    void showText();
    void showFailure();
    void showProblem(const Result<void>& outcome);
    void showPrinted();
    void storeText();
    void fillExamples(QMenu* menu);
    void fillVersions(QMenu* menu);
    void openFile();
    void saveFile();

    LabSession& m_lab;
    QButtonGroup* m_tabs;
    QStackedWidget* m_pages;
    CodeEditor* m_editor;
    QLabel* m_problem;
    QPlainTextEdit* m_printed;
    QWidget* m_header = nullptr;
    QWidget* m_links = nullptr;
    bool m_isShowingText = false;  ///< True while the program, not the user, changes the editor's text.
    QString m_storedText;          ///< What the editor held when it last agreed with the Lab.
    /// The JSON of the experiment for which a tab was last chosen. It is empty while the rule is not used.
    std::string m_experiment;
};

}  // namespace gossip::ui

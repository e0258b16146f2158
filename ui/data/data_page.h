// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QList>
#include <QWidget>

class QPushButton;
class QStackedWidget;
class QTabBar;

namespace gossip::ui {

class DataSession;
class StudyScreen;

/// The page "Your data". It shows the check of the data and, once there is a study, its result.
class DataPage : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit DataPage(DataSession& session, QWidget* parent = nullptr);

    /// Returns the buttons that export what is shown, for a menu to repeat. There are none without a result.
    [[nodiscard]] QList<QPushButton*> exportButtons() const;

Q_SIGNALS:
    void labRequested(const gossip::Scenario& scenario);       ///< Asks to show the scenario in the Lab.
    void trainingRequested(const gossip::Scenario& scenario);  ///< Asks to show it there and to start it.
    void failed(const QString& message);

private:
    void refresh();

    DataSession& m_session;
    QTabBar* m_steps;
    QStackedWidget* m_screens;
    StudyScreen* m_study;
};

}  // namespace gossip::ui

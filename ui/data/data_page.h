// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <QFrame>
#include <QList>

class QAction;
class QButtonGroup;
class QLabel;
class QPushButton;
class QStackedWidget;

namespace gossip::ui {

class DataSession;
class ImportPage;
class ModelScreen;
class ReviewScreen;
class StudyScreen;
class WatchScreen;

/// The page "Your data". Below a row of steps, it shows the check of the data, the result of their study, its
/// review, or the export.
class DataPage : public QFrame {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit DataPage(DataSession& session, QWidget* parent = nullptr);

    /// Returns the buttons that export what is shown, for a menu to repeat. There are none without a result.
    [[nodiscard]] QList<QPushButton*> exportButtons() const;

Q_SIGNALS:
    void trainingRequested(const gossip::Scenario& scenario);  ///< Asks to start the scenario in the Lab.
    void folderChosen(const QString& folder);                  ///< See ImportPage::folderChosen().
    void exported(const QString& path);
    void failed(const QString& message);

private:
    QLayout* makeStepRow();
    void startStudyOrAskConsent();
    void refreshStepButtons();
    void refresh();
    [[nodiscard]] QString sourcePath() const;
    [[nodiscard]] QString sourceText() const;

    DataSession& m_session;
    QButtonGroup* m_steps;
    QLabel* m_source;
    QPushButton* m_otherData;
    QAction* m_rescan = nullptr;
    QStackedWidget* m_screens;
    ImportPage* m_check;
    StudyScreen* m_study;
    ReviewScreen* m_review;
    WatchScreen* m_watch;
    ModelScreen* m_model;
};

}  // namespace gossip::ui

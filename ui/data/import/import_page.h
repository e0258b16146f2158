// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QWidget>

class QLabel;
class QMenu;
class QProgressBar;
class QPushButton;
class QStackedWidget;

namespace gossip::ui {

class ImportClasses;
class ImportColumns;
class ImportWarnings;
class ImportImages;
class ImportLevels;
class ImportAssignments;
class ImportProposal;
class ImportSplit;

/// The page for inspecting a user dataset before training: its content, its warnings and the proposed training
/// settings.
class ImportPage : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit ImportPage(ImportSession* session, QWidget* parent = nullptr);

    /// Returns why training cannot start yet, or an empty string if it can.
    [[nodiscard]] QString blockingReason() const;

Q_SIGNALS:
    // These three are emitted only if ImportSession::scenario() is what the page shows.
    void studyRequested();
    void trainingRequested();  ///< Requests a single run.
    void labRequested();       ///< Requests the scenario in the Lab, without starting it.
    void failed(const QString& message);

private:
    QWidget* makeNotice();
    QWidget* makeContent();
    QWidget* makeHeader();
    QWidget* makeOverview();
    void connectSignals();
    void refresh();
    void refreshHeader();
    void showProgress(double share);
    /// Commits the text that is being typed, and emits \p request unless something prevents training.
    void emitIfReady(void (ImportPage::*request)());
    void setExcluded(const std::vector<std::size_t>& samples, bool out);
    void showWarning(std::size_t warningIndex);
    void showOverview();
    void chooseFolder();
    void chooseFile();
    void relocateSource();  ///< Asks for the new location of data that has moved.
    void applyTheme();
    [[nodiscard]] QString countsText() const;

    ImportSession* m_session;
    QStackedWidget* m_stack = nullptr;  ///< Switches between the notice and the content.
    QLabel* m_title = nullptr;
    QLabel* m_pathLabel = nullptr;
    QPushButton* m_otherDataButton = nullptr;
    QMenu* m_otherMenu = nullptr;
    QPushButton* m_assignmentsButton = nullptr;
    QWidget* m_rescanBar = nullptr;  ///< Shown during a rescan or after it has failed.
    QLabel* m_rescanText = nullptr;
    QProgressBar* m_rescanProgress = nullptr;
    QPushButton* m_rescanCancel = nullptr;
    QStackedWidget* m_views = nullptr;  ///< Switches between the overview, the images and the assignments.
    ImportWarnings* m_warnings = nullptr;
    ImportLevels* m_levels = nullptr;
    ImportColumns* m_columns = nullptr;
    ImportClasses* m_classes = nullptr;
    ImportSplit* m_split = nullptr;
    ImportImages* m_images = nullptr;
    ImportAssignments* m_assignments = nullptr;
    ImportProposal* m_proposal = nullptr;
};

}  // namespace gossip::ui

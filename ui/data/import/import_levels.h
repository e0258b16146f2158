// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/folders/folder_levels.h"
#include "ui/data/import/import_session.h"

#include <QFrame>

#include <cstddef>
#include <vector>

class QButtonGroup;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace gossip::ui {

/// Panel with one row for each folder level: examples of its names and a choice of its role. It also asks how to read
/// ambiguous folders, and has the pattern for classes in file names. It shows the requested settings rather than the
/// result, so it stays usable when they make the import fail. It hides itself if the data are not images in folders.
class ImportLevels : public QFrame {
    Q_OBJECT
public:
    /// \param session  Must outlive this widget.
    explicit ImportLevels(ImportSession* session, QWidget* parent = nullptr);
    void commit();  ///< Commits the pattern that is being typed.

private:
    struct Row {
        QLabel* examples;
        QButtonGroup* roles;  ///< The ID of a button is its FolderRole.
    };

    [[nodiscard]] static QString roleText(gossip::FolderRole role);
    [[nodiscard]] static QString roleHelp(gossip::FolderRole role);
    [[nodiscard]] gossip::datasets::FolderRoles shownRoles() const;
    [[nodiscard]] std::vector<gossip::datasets::FolderRoles> openReadings() const;
    void addRow();
    void refresh();
    void refreshRow(std::size_t level, const gossip::datasets::FolderRoles& roles);
    void refreshQuestion();
    void setRole(std::size_t level, gossip::FolderRole role);
    void setRoles(const gossip::datasets::FolderRoles& roles);

    ImportSession* m_session;
    QLabel* m_title;
    QPushButton* m_reset;
    QGridLayout* m_grid;
    std::vector<Row> m_rows;  ///< Spare rows are hidden, not deleted, so that the keyboard focus survives a rescan.
    QLabel* m_patternLabel;
    QLineEdit* m_pattern;
    QLabel* m_question;
    QVBoxLayout* m_answerColumn;
    std::vector<QPushButton*> m_answers;  ///< One for each of openReadings(); spare ones are hidden.
};

}  // namespace gossip::ui

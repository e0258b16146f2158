// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <cstddef>
#include <vector>

class QHBoxLayout;
class QLabel;
class QLineEdit;

namespace gossip::ui {

class ImportSession;
class LevelBox;

/// A row with the role of each folder level. If no level gives the classes, it asks for a pattern in the file names.
class FolderRoles : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the widget.
    explicit FolderRoles(ImportSession& session, QWidget* parent = nullptr);

private:
    void refresh();
    void addLevel();
    void chooseRole(std::size_t level);
    void commitPattern();

    ImportSession& m_session;
    QLabel* m_title;
    QHBoxLayout* m_levelRow;
    std::vector<LevelBox*> m_boxes;  ///< They outlive a change of the roles, so that they keep the focus.
    std::vector<QLabel*> m_slashes;  ///< One before each box.
    QLabel* m_patternTitle;
    QLineEdit* m_pattern;
};

}  // namespace gossip::ui

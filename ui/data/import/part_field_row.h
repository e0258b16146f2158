// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <cstddef>
#include <vector>

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace gossip::ui {

class ImportSession;

/// A row that shows a few file names cut into fields, with one button per field. A click makes that field the part, and
/// a click with Shift or Ctrl adds or removes it. The row hides itself if the names cannot give the parts.
class PartFieldRow : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the widget.
    PartFieldRow(ImportSession& session, QWidget* parent);

private:
    void refresh();
    void addField();
    void clickField(std::size_t field);
    void choose(const std::vector<std::size_t>& fields);

    ImportSession& m_session;
    QHBoxLayout* m_fieldRow;
    std::vector<QPushButton*> m_fields;  ///< They outlive a change of the part, so that they keep the focus.
    QPushButton* m_none;
    QLabel* m_meaning;
    bool m_isCombining = false;  ///< True if Shift or Ctrl was held when a field was last pressed.
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTableWidget>

#include <cstddef>
#include <string>
#include <vector>

namespace gossip::ui {

class ImportSession;

/// One row per class: its name, whether it is the good class, example images, and its number of samples at each site.
/// Without sites, one column shows the total.
class ClassTable : public QTableWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the table.
    explicit ClassTable(ImportSession& session, QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void fillHeader();
    void fillCounts(int row, const std::vector<std::size_t>& counts);
    QWidget* makeNameCell(const std::string& name);
    void fitColumns();

    ImportSession& m_session;
};

}  // namespace gossip::ui

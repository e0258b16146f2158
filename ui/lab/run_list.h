// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QTableWidget>

namespace gossip::ui {

class LabSession;

/// The table of the Lab's last runs, newest first. Choosing a row selects its run.
class RunList : public QTableWidget {
    Q_OBJECT
public:
    explicit RunList(LabSession& lab, QWidget* parent = nullptr);

    void refresh();

private:
    [[nodiscard]] LabRunPtr runInRow(int row) const;
    void showRow(int row, const LabRunPtr& run, const QStringList& cells);

    LabSession& m_lab;
};

}  // namespace gossip::ui

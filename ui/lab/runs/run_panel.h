// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/inspect/run_exporter.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace gossip::ui {

class LabSession;
class RunList;

/// The lower part of the Lab: the list of runs, one line on what they share, and the buttons that act on them.
class RunPanel : public QWidget {
    Q_OBJECT
public:
    explicit RunPanel(LabSession& lab, QWidget* parent = nullptr);

    void refresh();

Q_SIGNALS:
    void exportRequested(gossip::ui::RunExporter::Kind kind);
    void repeatsRequested();  ///< The user asks whether the result of the selected run was luck.
    void failed(const QString& message);

private:
    [[nodiscard]] QString sharedSettings() const;
    void inspect();

    LabSession& m_lab;
    RunList* m_list;
    QLabel* m_shared;
    QLabel* m_disk;
    QPushButton* m_inspect;
    QPushButton* m_luck;
    QPushButton* m_remove;
    QPushButton* m_exportModel;
    QPushButton* m_exportCsv;
    QPushButton* m_exportWorkers;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

#include <map>
#include <string>

class QComboBox;
class QLabel;
class QTableWidget;

namespace gossip::ui {

class FieldEditor;
class ImportSession;

/// The few training settings of a study, and the merging of classes. Changes apply at once.
class TrainingDialog : public QDialog {
    Q_OBJECT
public:
    /// \param session  Must have a result and outlive the dialog.
    TrainingDialog(ImportSession& session, QWidget* parent);

private:
    void makeEditors();
    QComboBox* makeFalseAlarmBox();
    QWidget* makeRow(const QString& name, QWidget* box);
    void refresh();
    void showSizes();
    void showMerging();
    void edit(const std::string& key, const std::string& json);
    void chooseSize();
    void mergeClasses();

    ImportSession& m_session;
    std::map<std::string, FieldEditor*> m_editors;  ///< By scenario key.
    QComboBox* m_size;
    QTableWidget* m_merging;
    QLabel* m_failure;
};

}  // namespace gossip::ui

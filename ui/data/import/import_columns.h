// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QAbstractTableModel>
#include <QFrame>

#include <string>

class QLabel;
class QPushButton;
class QTableView;

namespace gossip::ui {

class ImportFields;

/// Table model that previews the columns of an imported table or list. Below the column names it shows each column's
/// role, its value counts, and the first rows as they were read.
class ImportColumnModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Row { Role, Values, FirstRow };
    using QAbstractTableModel::QAbstractTableModel;

    void setImport(const ImportSession::ImportPtr& found);

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString text(int row, int column) const;
    [[nodiscard]] QString columnToolTip(int column) const;
    /// Returns the warning about a column, preferring a serious one, or nullptr if there is none.
    [[nodiscard]] const gossip::datasets::DataWarning* warningFor(int column) const;

    ImportSession::ImportPtr m_result;
};

/// Panel with the column preview, buttons that assign roles to the selected columns, and the text format settings.
class ImportColumns : public QFrame {
    Q_OBJECT
public:
    /// \param session  Receives the user's edits; must outlive this widget.
    explicit ImportColumns(ImportSession* session, QWidget* parent = nullptr);
    [[nodiscard]] QTableView& view() { return *m_view; }
    /// Returns the message of the first invalid entry, or an empty string.
    [[nodiscard]] QString validationError() const;
    /// Commits the text that is being typed.
    void commit();

private:
    using Role = gossip::datasets::ColumnReport::Role;
    void makeView();
    void makeLayout();
    void setRole(Role role);
    void applyTextFormat(gossip::DatasetSpec dataset, const std::string& path);
    [[nodiscard]] QList<int> selectedColumns() const;
    void refresh();
    void refreshButtons();
    void applyTheme();

    ImportSession* m_session;
    ImportColumnModel* m_model;
    QLabel* m_title;
    QLabel* m_formatSummary;  ///< Describes how the file was read.
    QPushButton* m_change;
    QTableView* m_view;
    QPushButton* m_label;
    QPushButton* m_group;
    QPushButton* m_exclude;
    QPushButton* m_include;
    ImportFields* m_formatFields;
};

}  // namespace gossip::ui

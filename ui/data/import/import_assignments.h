// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QAbstractTableModel>
#include <QFrame>

#include <cstddef>
#include <vector>

class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;

namespace gossip::ui {

/// Table model of the files or rows of a user dataset: class, site, and the split or the reason for exclusion.
class ImportAssignmentModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Name, Class, Site, Assignment, Reason, ColumnCount };
    using QAbstractTableModel::QAbstractTableModel;

    /// \param subset  Indices into ImportReport::samples; empty for all samples.
    void setSamples(const ImportSession::ImportPtr& found, const std::vector<std::size_t>& subset);
    void clear();
    /// Shows only the rows that contain every word of \p text in some column.
    void setFilter(const QString& text);
    [[nodiscard]] std::size_t sampleAt(int row) const { return m_shown[std::size_t(row)]; }
    [[nodiscard]] std::size_t unfilteredCount() const { return m_subset.size(); }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString text(std::size_t sample, int column) const;

    ImportSession::ImportPtr m_result;
    std::vector<std::size_t> m_subset;
    std::vector<std::size_t> m_shown;
    QString m_filter;
};

/// Panel that shows the split assignment of every sample, with a search field and CSV export. Manually excluded samples
/// can be restored here.
class ImportAssignments : public QFrame {
    Q_OBJECT
public:
    explicit ImportAssignments(QWidget* parent = nullptr);

    /// \param title  Describes the subset; empty if all samples are shown.
    void setSamples(const ImportSession::ImportPtr& found, const QString& title = {},
                    const std::vector<std::size_t>& subset = {});
    /// Switches to a new import result and shows all its samples.
    void updateImport(const ImportSession::ImportPtr& found);
    void clear();  ///< Releases the import result.
    [[nodiscard]] ImportAssignmentModel& model() { return *m_model; }
    /// Writes the table of all samples as CSV.
    /// \return An error message, or an empty string on success.
    [[nodiscard]] QString save(const QString& path) const;

Q_SIGNALS:
    void closeRequested();
    void excludeRequested(const std::vector<std::size_t>& samples);
    void restoreRequested(const std::vector<std::size_t>& samples);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void askAndSave();
    [[nodiscard]] std::vector<std::size_t> selectedSamples() const;
    void refresh();
    void applyTheme();
    void refreshTitle();

    ImportAssignmentModel* m_model;
    ImportSession::ImportPtr m_result;
    QString m_subsetTitle;
    QPushButton* m_back;
    QLabel* m_title;
    QLabel* m_count;
    QLineEdit* m_find;
    QTableView* m_view;
    QPushButton* m_exclude;
    QPushButton* m_restore;
    QPushButton* m_save;
    QLabel* m_errorLabel;
};

}  // namespace gossip::ui

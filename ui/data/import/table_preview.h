// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "engine/core/spec/import_spec.h"

#include <QWidget>

#include <string>

class QComboBox;
class QHBoxLayout;
class QSpinBox;
class QTableWidget;

namespace gossip::ui {

class ImportSession;

/// The first rows of a table or image list, with its text format above them and a role above each column.
class TablePreview : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the widget.
    explicit TablePreview(ImportSession& session, QWidget* parent = nullptr);

private:
    /// A choice of one option of the text format, with its label.
    struct FormatChoice {
        QWidget* group;
        QComboBox* box;
        std::string TextFormat::*option;
    };
    QWidget* addLabeled(const QString& title, QWidget* control);
    FormatChoice addChoice(const QString& title, std::string TextFormat::*option);
    void refresh();
    void showFormat();
    void showCells();
    void showRoles();
    void showRole(int index, const datasets::Column& column);
    void setFormat(const TextFormat& format);
    void setColumnRole(const datasets::Column& column, datasets::Column::Role role);

    ImportSession& m_session;
    QHBoxLayout* m_formatRow;
    QSpinBox* m_headerRow;
    QTableWidget* m_grid;
    FormatChoice m_sheet{};
    FormatChoice m_separator{};
    FormatChoice m_decimal{};
    FormatChoice m_encoding{};
};

}  // namespace gossip::ui

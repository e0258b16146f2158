// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/table_preview.h"

#include "ui/common/engine_text.h"
#include "ui/common/forms/choice_box.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QSpinBox>
#include <QTableWidget>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

using ColumnRole = datasets::Column::Role;

constexpr int kPreviewRows = 5;
constexpr int kMaxPreviewHeaderRow = 1000;
constexpr Px kPreviewRoleHeight(30);
constexpr Px kPreviewRowHeight(22);
constexpr Px kPreviewColumnWidth(150);

/// The roles that only one column can have, each with the setting that names that column.
constexpr std::pair<ColumnRole, std::string ImportSpec::*> kSingleColumnRoles[] = {
    {ColumnRole::label, &ImportSpec::labelColumn},     {ColumnRole::file, &ImportSpec::fileColumn},
    {ColumnRole::site, &ImportSpec::siteColumn},       {ColumnRole::part, &ImportSpec::partColumn},
    {ColumnRole::product, &ImportSpec::productColumn}, {ColumnRole::split, &ImportSpec::splitColumn}};

QTableWidgetItem* makePreviewCell(const std::string& text, bool isHeader, bool isUsed)
{
    auto* cell = new QTableWidgetItem(QString::fromStdString(text));
    cell->setToolTip(cell->text());
    cell->setFont(uiFont(12, isHeader));
    cell->setForeground(isUsed ? theme().ink : theme().muted);
    cell->setBackground(isUsed ? theme().panel : theme().background);
    return cell;
}

}  // namespace

TablePreview::TablePreview(ImportSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_formatRow(new QHBoxLayout),
      m_headerRow(new QSpinBox),
      m_grid(new QTableWidget)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(6);
    column->addLayout(m_formatRow);
    m_formatRow->setSpacing(20);
    m_sheet = addChoice(tr("Sheet"), &TextFormat::sheet);
    addLabeled(tr("Header row"), m_headerRow);
    m_headerRow->setRange(1, kMaxPreviewHeaderRow);
    m_headerRow->setKeyboardTracking(false);
    m_separator = addChoice(tr("Delimiter"), &TextFormat::separator);
    m_separator.box->addItem(tr("comma"), QStringLiteral(","));
    m_separator.box->addItem(tr("semicolon"), QStringLiteral(";"));
    m_separator.box->addItem(tr("tab"), QStringLiteral("tab"));
    m_decimal = addChoice(tr("Decimal sign"), &TextFormat::decimal);
    m_decimal.box->addItem(tr("point (1.5)"), QStringLiteral("."));
    m_decimal.box->addItem(tr("comma (1,5)"), QStringLiteral(","));
    m_encoding = addChoice(tr("Encoding"), &TextFormat::encoding);
    m_encoding.box->addItem(QStringLiteral("UTF-8"), QStringLiteral("UTF-8"));
    m_encoding.box->addItem(QStringLiteral("UTF-16"), QStringLiteral("UTF-16"));
    m_encoding.box->addItem(QStringLiteral("Shift_JIS (CP932)"), QStringLiteral("CP932"));
    m_formatRow->addStretch(1);

    column->addWidget(m_grid);
    m_grid->setAccessibleName(tr("Preview of the table"));
    m_grid->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_grid->setSelectionMode(QAbstractItemView::NoSelection);
    m_grid->setTabKeyNavigation(false);
    m_grid->setWordWrap(false);
    m_grid->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_grid->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_grid->horizontalHeader()->hide();
    m_grid->verticalHeader()->setMinimumSectionSize(1);
    m_grid->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);

    connect(m_headerRow, &QSpinBox::valueChanged, this, [this](int row) {
        TextFormat format = m_session.requested().dataset.import->text;
        format.headerRow = row;
        setFormat(format);
    });
    connect(m_grid->horizontalScrollBar(), &QScrollBar::valueChanged, this, &TablePreview::showRoles);
    connect(&session, &ImportSession::inspected, this, &TablePreview::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &TablePreview::refresh);
    refresh();
}

QWidget* TablePreview::addLabeled(const QString& title, QWidget* control)
{
    auto* label = new QLabel(title);
    setRole(label, "muted");
    control->setAccessibleName(title);
    auto* group = new QWidget;
    auto* row = new QHBoxLayout(group);
    row->setContentsMargins({});
    row->setSpacing(8);
    row->addWidget(label);
    row->addWidget(control);
    m_formatRow->addWidget(group);
    return group;
}

TablePreview::FormatChoice TablePreview::addChoice(const QString& title, std::string TextFormat::*option)
{
    auto* box = new ChoiceBox(this);
    connect(box, &QComboBox::activated, this, [this, box, option] {
        TextFormat format = m_session.requested().dataset.import->text;
        format.*option = box->currentData().toString().toStdString();
        setFormat(format);
    });
    return {addLabeled(title, box), box, option};
}

void TablePreview::refresh()
{
    showFormat();
    showCells();
    m_grid->horizontalHeader()->setDefaultSectionSize(kPreviewColumnWidth.rounded());
    showRoles();
    m_grid->verticalHeader()->setDefaultSectionSize(kPreviewRowHeight.rounded());
    m_grid->setRowHeight(0, kPreviewRoleHeight.rounded());
    m_grid->setFixedHeight(m_grid->verticalHeader()->length() + m_grid->horizontalScrollBar()->sizeHint().height());
}

void TablePreview::showFormat()
{
    const datasets::Layout& source = m_session.layout();
    const TextFormat& asked = m_session.requested().dataset.import->text;
    m_sheet.box->clear();
    for (const std::string& sheet : source.sheets) {
        m_sheet.box->addItem(QString::fromStdString(sheet), QString::fromStdString(sheet));
    }
    for (const FormatChoice& choice : {m_sheet, m_separator, m_decimal, m_encoding}) {
        // An option that the user has left at its default shows what the import has detected.
        const bool isDefault = asked.*choice.option == TextFormat().*choice.option;
        const TextFormat& shown = isDefault ? source.text : asked;
        const std::string& value = shown.*choice.option;
        choice.box->setCurrentIndex(std::max(0, choice.box->findData(QString::fromStdString(value))));
    }
    const bool isWorkbook = !source.sheets.empty();
    m_sheet.group->setVisible(isWorkbook);
    m_separator.group->setVisible(!isWorkbook);
    m_encoding.group->setVisible(!isWorkbook);
    m_decimal.group->setVisible(source.kind == datasets::SourceKind::table && !isWorkbook);
    const QSignalBlocker blocker(m_headerRow);
    m_headerRow->setValue(asked.headerRow > 0 ? asked.headerRow : source.text.headerRow);
}

/// The rows start just above the header, so that they follow it down a file that has a long title.
void TablePreview::showCells()
{
    const datasets::Layout& source = m_session.layout();
    const int header = m_headerRow->value() - 1;
    const int available = int(source.preview.size());
    const int first = std::max(0, std::min(header - 1, available - kPreviewRows));
    const int count = std::min(kPreviewRows, available - first);
    std::size_t widest = source.columns.size();
    for (const std::vector<std::string>& cells : source.preview) {
        widest = std::max(widest, cells.size());
    }
    m_grid->setRowCount(1);  // This drops the old cells, but keeps the row of roles.
    m_grid->setRowCount(1 + count);
    m_grid->setColumnCount(int(widest));
    QStringList titles = {tr("Role")};
    for (int row = first; row < first + count; ++row) {
        titles << QString::number(row + 1);
        const std::vector<std::string>& cells = source.preview[std::size_t(row)];
        for (std::size_t index = 0; index < cells.size(); ++index) {
            const bool isUsed =
                row >= header && index < source.columns.size() && source.columns[index].role != ColumnRole::unused;
            m_grid->setItem(1 + row - first, int(index), makePreviewCell(cells[index], row == header, isUsed));
        }
    }
    m_grid->setVerticalHeaderLabels(titles);
}

/// A box for each of thousands of columns would take seconds, so only those near the view get one.
void TablePreview::showRoles()
{
    constexpr int kNearColumns = 40;
    const std::vector<datasets::Column>& columns = m_session.layout().columns;
    const int first = m_grid->columnAt(0);
    for (int index = 0; index < m_grid->columnCount(); ++index) {
        if (std::size_t(index) < columns.size() && std::abs(index - first) < kNearColumns) {
            showRole(index, columns[std::size_t(index)]);
        } else {
            m_grid->removeCellWidget(0, index);
        }
    }
}

/// An existing box is reused, so that it keeps the focus.
void TablePreview::showRole(int index, const datasets::Column& column)
{
    auto* box = qobject_cast<QComboBox*>(m_grid->cellWidget(0, index));
    if (box == nullptr) {
        box = new ChoiceBox(m_grid);
        connect(box, &QComboBox::activated, this, [this, box, index] {
            setColumnRole(m_session.layout().columns[std::size_t(index)], ColumnRole(box->currentData().toInt()));
        });
        m_grid->setCellWidget(0, index, box);
    }
    box->clear();
    if (m_session.layout().kind == datasets::SourceKind::list) {
        box->addItem(tr("image file"), int(ColumnRole::file));
    } else if (column.role == ColumnRole::category) {
        box->addItem(tr("input (category)"), int(ColumnRole::category));
    } else {
        box->addItem(tr("input"), int(ColumnRole::number));
    }
    box->addItem(tr("class"), int(ColumnRole::label));
    box->addItem(tr("site"), int(ColumnRole::site));
    if (m_session.layout().kind == datasets::SourceKind::table) {
        box->addItem(tr("product"), int(ColumnRole::product));
    }
    box->addItem(tr("part or lot"), int(ColumnRole::part));
    box->addItem(tr("training or test"), int(ColumnRole::split));
    box->addItem(tr("not used"), int(ColumnRole::unused));
    box->setCurrentIndex(box->findData(int(column.role)));
    box->setAccessibleName(tr("Role of %1").arg(QString::fromStdString(column.name)));
    box->setAccessibleDescription(engineText(column.reason));
    box->setToolTip(engineText(column.reason));
}

void TablePreview::setFormat(const TextFormat& format)
{
    ImportSpec import = *m_session.requested().dataset.import;
    if (format == import.text) {
        return;
    }
    // Every option but the decimal sign changes the names of the columns and classes, which the roles refer to.
    // Each call changes one option, so an equal decimal sign means that another one has changed.
    if (format.decimal == import.text.decimal) {
        for (const auto& [role, setting] : kSingleColumnRoles) {
            (import.*setting).clear();
        }
        import.leaveOut.clear();
        import.confirmed.clear();
        import.classes.clear();
        import.goodClass.clear();
    }
    import.text = format;
    m_session.setImport(import);
}

void TablePreview::setColumnRole(const datasets::Column& column, ColumnRole role)
{
    ImportSpec import = *m_session.requested().dataset.import;
    for (const auto& [singleRole, setting] : kSingleColumnRoles) {
        std::string& columnName = import.*setting;
        const bool wasChosen = columnName == column.name;
        const bool wasProposed = columnName.empty() && singleRole == column.role;
        if (singleRole == role) {
            columnName = column.name;
        } else if (wasChosen || wasProposed) {
            columnName = kNone;  // An empty name would propose the same column again.
        }
    }
    std::erase(import.leaveOut, column.name);
    std::erase(import.confirmed, column.name);
    // A list has no inputs, so its columns are unused unless they have a role.
    if (role == ColumnRole::unused && m_session.layout().kind == datasets::SourceKind::table) {
        import.leaveOut.push_back(column.name);
    } else if (role == ColumnRole::number || role == ColumnRole::category) {
        // This keeps the column as an input even if it looks like an ID or a leak of the class.
        import.confirmed.push_back(column.name);
    }
    const bool changesClasses = (role == ColumnRole::label) != (column.role == ColumnRole::label);
    if (changesClasses) {
        import.classes.clear();
        import.goodClass.clear();
    }
    m_session.setImport(import);
}

}  // namespace gossip::ui

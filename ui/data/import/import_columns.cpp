// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_columns.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/button.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_fields.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace gossip::ui {

namespace {

using gossip::datasets::ColumnReport;
using gossip::datasets::DataWarning;

constexpr Px kColumnPreviewRowHeight(22);
constexpr Px kMinPreviewColumnWidth(84);
constexpr Px kMaxPreviewColumnWidth(170);
constexpr int kVisiblePreviewRows = 8;  ///< Includes the role and value rows; further rows scroll.

}  // namespace

void ImportColumnModel::setImport(const ImportSession::ImportPtr& found)
{
    if (found != m_result) {
        beginResetModel();
        m_result = found;
        endResetModel();
    }
}

const DataWarning* ImportColumnModel::warningFor(int column) const
{
    const std::string& name = m_result->report.columns[std::size_t(column)].name;
    const DataWarning* found = nullptr;
    for (const DataWarning& warning : m_result->report.warnings) {
        const bool isOfColumns =
            warning.kind == DataWarning::Kind::tellingColumn || warning.kind == DataWarning::Kind::rowNumber;
        const auto& named = warning.text.arguments;
        if (isOfColumns && std::find(named.begin(), named.end(), name) != named.end() &&
            (found == nullptr || warning.serious)) {
            found = &warning;
        }
    }
    return found;
}

int ImportColumnModel::rowCount(const QModelIndex& parent) const
{
    return columnCount(parent) == 0 ? 0 : FirstRow + int(m_result->report.columns.front().examples.size());
}

int ImportColumnModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() || !m_result ? 0 : int(m_result->report.columns.size());
}

QString ImportColumnModel::text(int row, int column) const
{
    const ColumnReport& about = m_result->report.columns[std::size_t(column)];
    if (row >= FirstRow) {
        return QString::fromStdString(about.examples[std::size_t(row - FirstRow)]).simplified();
    }
    if (row == Values) {
        const QString different = tr("%1 distinct").arg(QLocale().toString(qulonglong(about.distinct)));
        return about.missing == 0 ? different
                                  : tr("%1 empty, %2").arg(QLocale().toString(qulonglong(about.missing)), different);
    }
    switch (about.role) {
    case ColumnReport::Role::number:
        return tr("number");
    case ColumnReport::Role::category:
        return tr("category");
    case ColumnReport::Role::label:
        return tr("class label");
    case ColumnReport::Role::file:
        return tr("file name");
    case ColumnReport::Role::group:
        return tr("site or lot");
    case ColumnReport::Role::split:
        return tr("train/test split");
    case ColumnReport::Role::excluded:
        return tr("excluded");
    }
    return {};
}

/// Returns the column's warning if it has one, otherwise its name.
QString ImportColumnModel::columnToolTip(int column) const
{
    const DataWarning* warning = warningFor(column);
    return warning != nullptr ? engineText(warning->text)
                              : QString::fromStdString(m_result->report.columns[std::size_t(column)].name);
}

QVariant ImportColumnModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const ColumnReport::Role use = m_result->report.columns[std::size_t(index.column())].role;
    const DataWarning* warning = index.row() == Role ? warningFor(index.column()) : nullptr;
    switch (role) {
    case Qt::DisplayRole:
        return text(index.row(), index.column());
    case Qt::ToolTipRole:
        return index.row() == Role ? columnToolTip(index.column()) : text(index.row(), index.column());
    case Qt::ForegroundRole:
        return warning != nullptr && warning->serious                         ? theme().failedText
               : use == ColumnReport::Role::excluded || index.row() == Values ? theme().muted
                                                                              : theme().ink;
    case Qt::FontRole:
        return use == ColumnReport::Role::label || index.row() == Role ? QVariant(uiFont(13, true)) : QVariant();
    default:
        return {};
    }
}

QVariant ImportColumnModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (section < 0 || section >= (orientation == Qt::Horizontal ? columnCount() : rowCount())) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignLeft | Qt::AlignVCenter);
    }
    if (orientation == Qt::Horizontal) {
        return role == Qt::DisplayRole   ? QString::fromStdString(m_result->report.columns[std::size_t(section)].name)
               : role == Qt::ToolTipRole ? columnToolTip(section)
                                         : QVariant();
    }
    const QString titles[] = {tr("Role"), tr("Values"), tr("First rows")};
    return role != Qt::DisplayRole ? QVariant() : section <= FirstRow ? titles[section] : QString();
}

ImportColumns::ImportColumns(ImportSession* session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_model(new ImportColumnModel(this)),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_formatSummary(makeRoleLabel(QStringLiteral("muted"), this)),
      m_change(namedButton("importReading", this)),
      m_view(new QTableView(this)),
      m_label(namedButton("importLabel", this)),
      m_group(namedButton("importGroup", this)),
      m_exclude(namedButton("importColumnOut", this)),
      m_include(namedButton("importColumnIn", this)),
      m_formatFields(new ImportFields({"dataset.import.encoding", "dataset.import.separator", "dataset.import.decimal",
                                       "dataset.import.sheet", "dataset.import.header", "dataset.import.missing"},
                                      QBoxLayout::TopToBottom, this))
{
    setProperty("role", QStringLiteral("panel"));
    m_formatSummary->setTextFormat(Qt::PlainText);
    m_change->setCheckable(true);
    m_formatFields->hide();
    makeView();
    makeLayout();
    connect(m_change, &QPushButton::toggled, m_formatFields, &QWidget::setVisible);
    connect(m_label, &QPushButton::clicked, this, [this] { setRole(Role::label); });
    connect(m_group, &QPushButton::clicked, this, [this] { setRole(Role::group); });
    connect(m_exclude, &QPushButton::clicked, this, [this] { setRole(Role::excluded); });
    connect(m_include, &QPushButton::clicked, this, [this] { setRole(Role::number); });
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ImportColumns::refreshButtons);
    connect(m_formatFields, &ImportFields::edited, this,
            [this](const std::string& path, const std::string&, const gossip::Scenario& changed) {
                applyTextFormat(changed.dataset, path);
            });
    connect(m_session, &ImportSession::changed, this, &ImportColumns::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportColumns::applyTheme);
    m_label->setText(tr("Use as class"));
    m_group->setText(tr("Use as site or lot"));
    m_exclude->setText(tr("Exclude"));
    m_include->setText(tr("Use as feature"));
    m_change->setText(tr("File format options"));
    m_view->setAccessibleName(tr("Columns of this table"));
    applyTheme();
}

void ImportColumns::makeView()
{
    m_view->setObjectName(QStringLiteral("importColumns"));
    m_view->setModel(m_model);
    m_view->setSelectionBehavior(QAbstractItemView::SelectColumns);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->setTabKeyNavigation(false);
    m_view->setShowGrid(false);
    m_view->setWordWrap(false);
    m_view->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_view->verticalHeader()->setSectionsClickable(false);
}

void ImportColumns::makeLayout()
{
    auto* head = new QHBoxLayout;
    head->addWidget(m_title);
    head->addWidget(m_formatSummary, 1);
    head->addWidget(m_change);
    auto* buttons = new QHBoxLayout;
    for (QPushButton* each : {m_label, m_group, m_exclude, m_include}) {
        buttons->addWidget(each);
    }
    buttons->addStretch();
    auto* rows = new QVBoxLayout;
    rows->addWidget(m_view, 1);
    rows->addLayout(buttons);
    auto* body = new QHBoxLayout;
    body->setSpacing(12);
    body->addLayout(rows, 1);
    body->addWidget(m_formatFields, 0, Qt::AlignTop);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(6);
    column->addLayout(head);
    column->addLayout(body, 1);
}

QList<int> ImportColumns::selectedColumns() const
{
    QList<int> columns;
    for (const QModelIndex& column : m_view->selectionModel()->selectedColumns()) {
        columns << column.column();
    }
    return columns;
}

/// Assigns a role to the selected columns. `Role::number` means "use as a feature", whatever the column's type.
void ImportColumns::setRole(Role role)
{
    gossip::DatasetSpec dataset = m_session->requested().dataset;
    gossip::ImportSpec& import = dataset.import;
    for (const int column : selectedColumns()) {
        const std::string& name = m_session->found()->report.columns[std::size_t(column)].name;
        std::erase(import.leaveOut, name);
        for (std::string* named : {&import.labelColumn, &import.groupColumn, &import.splitColumn}) {
            if (*named == name) {
                named->clear();
            }
        }
        if (role == Role::label) {
            import.labelColumn = name;
            import.classes.clear();  // They belonged to the previous label column.
            import.goodClass.clear();
        } else if (role == Role::group) {
            import.groupColumn = name;
        } else if (role == Role::excluded) {
            import.leaveOut.push_back(name);
        }
    }
    m_session->setDatasetSpec(dataset, role == Role::label      ? m_label->text()
                                       : role == Role::group    ? m_group->text()
                                       : role == Role::excluded ? m_exclude->text()
                                                                : m_include->text());
}

void ImportColumns::applyTextFormat(gossip::DatasetSpec dataset, const std::string& path)
{
    if (path != "dataset.import.decimal" && path != "dataset.import.missing") {
        // The column names may change, which would make the settings that refer to them invalid.
        gossip::ImportSpec& import = dataset.import;
        for (std::string* named : {&import.fileColumn, &import.labelColumn, &import.groupColumn, &import.splitColumn}) {
            named->clear();
        }
        import.leaveOut.clear();
        import.classes.clear();
        import.goodClass.clear();
    }
    m_session->setDatasetSpec(dataset, engineText(m_formatFields->editor(path)->field().label), path);
}

void ImportColumns::refresh()
{
    if (m_session->found() == nullptr) {
        return;
    }
    m_model->setImport(m_session->found());
    const gossip::Scenario& asked = m_session->requested();
    gossip::Scenario defaults = asked;
    defaults.dataset.import = {};
    m_formatFields->setScenario(asked, defaults);
    m_title->setText(tr("%n column(s)", nullptr, m_model->columnCount()));
    const gossip::datasets::ImportReport& report = m_session->found()->report;
    QStringList about;
    // In a wide table, the class column may be scrolled out of view.
    for (const ColumnReport& column : report.columns) {
        if (column.role == Role::label) {
            about << tr("Class: %1").arg(QString::fromStdString(column.name));
        }
    }
    if (report.text) {
        about << engineText(gossip::datasets::describeTextFormat(*report.text));
    }
    m_formatSummary->setText(about.join(tr(" · ")));
    m_view->resizeColumnsToContents();
    refreshButtons();
}

void ImportColumns::refreshButtons()
{
    const QList<int> columns = selectedColumns();
    const auto isLeftOut = [this](int column) {  // Only manual exclusions can be undone.
        const auto& out = m_session->requested().dataset.import.leaveOut;
        return std::find(out.begin(), out.end(), m_session->found()->report.columns[std::size_t(column)].name) !=
               out.end();
    };
    m_label->setEnabled(columns.size() == 1);
    m_group->setEnabled(columns.size() == 1);
    m_exclude->setEnabled(!std::all_of(columns.begin(), columns.end(), isLeftOut));
    m_include->setEnabled(std::any_of(columns.begin(), columns.end(), isLeftOut));
}

void ImportColumns::commit()
{
    m_formatFields->commit();
}

QString ImportColumns::validationError() const
{
    return m_formatFields->validationError();
}

void ImportColumns::applyTheme()
{
    m_view->verticalHeader()->setMinimumSectionSize(kColumnPreviewRowHeight.rounded());
    m_view->verticalHeader()->setDefaultSectionSize(kColumnPreviewRowHeight.rounded());
    m_view->horizontalHeader()->setMinimumSectionSize(kMinPreviewColumnWidth.rounded());
    m_view->horizontalHeader()->setMaximumSectionSize(kMaxPreviewColumnWidth.rounded());
    // The header and the scroll bar count as one row each.
    m_view->setMinimumHeight((kVisiblePreviewRows + 2) * kColumnPreviewRowHeight.rounded());
    refresh();
}

}  // namespace gossip::ui

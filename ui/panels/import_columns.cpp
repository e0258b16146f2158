// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/import_columns.h"

#include "ui/bridge/messages.h"
#include "ui/look/button.h"
#include "ui/look/theme.h"
#include "ui/panels/import_fields.h"
#include "ui/panels/label_and_panel.h"

#include <QEvent>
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
using gossip::datasets::Concern;

constexpr Px kRow(22);
constexpr Px kLeastColumn(84);
constexpr Px kWidestColumn(170);
constexpr int kRowsSeen = 8;  ///< with what stands above the file's own; more scroll

}  // namespace

void ImportColumnModel::present(const ImportSession::Found& found)
{
    if (found != m_found) {
        beginResetModel();
        m_found = found;
        endResetModel();
    }
}

void ImportColumnModel::retranslate()
{
    if (columnCount() > 0) {
        Q_EMIT headerDataChanged(Qt::Vertical, 0, rowCount() - 1);
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
}

const Concern* ImportColumnModel::concernOf(int column) const
{
    const std::string& name = m_found->report.columns[std::size_t(column)].name;
    const Concern* found = nullptr;
    for (const Concern& concern : m_found->report.concerns) {
        const bool isOfColumns =
            concern.kind == Concern::Kind::tellingColumn || concern.kind == Concern::Kind::rowNumber;
        const auto& named = concern.text.arguments;
        if (isOfColumns && std::find(named.begin(), named.end(), name) != named.end() &&
            (found == nullptr || concern.serious)) {
            found = &concern;
        }
    }
    return found;
}

int ImportColumnModel::rowCount(const QModelIndex& parent) const
{
    return columnCount(parent) == 0 ? 0 : FirstRow + int(m_found->report.columns.front().examples.size());
}

int ImportColumnModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() || !m_found ? 0 : int(m_found->report.columns.size());
}

QString ImportColumnModel::text(int row, int column) const
{
    const ColumnReport& about = m_found->report.columns[std::size_t(column)];
    if (row >= FirstRow) {
        return QString::fromStdString(about.examples[std::size_t(row - FirstRow)]).simplified();
    }
    if (row == Values) {
        const QString different = tr("%1 different").arg(QLocale().toString(qulonglong(about.distinct)));
        return about.missing == 0 ? different
                                  : tr("%1 empty, %2").arg(QLocale().toString(qulonglong(about.missing)), different);
    }
    switch (about.role) {
    case ColumnReport::Role::number:
        return tr("number");
    case ColumnReport::Role::category:
        return tr("words");
    case ColumnReport::Role::label:
        return tr("the class");
    case ColumnReport::Role::file:
        return tr("file name");
    case ColumnReport::Role::group:
        return tr("plant or lot");
    case ColumnReport::Role::split:
        return tr("learning or test");
    case ColumnReport::Role::leftOut:
        return tr("left out");
    }
    return {};
}

/// A sentence where something stands out, else its name.
QString ImportColumnModel::about(int column) const
{
    const Concern* concern = concernOf(column);
    return concern != nullptr ? engineText(concern->text)
                              : QString::fromStdString(m_found->report.columns[std::size_t(column)].name);
}

QVariant ImportColumnModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const ColumnReport::Role use = m_found->report.columns[std::size_t(index.column())].role;
    const Concern* concern = index.row() == Role ? concernOf(index.column()) : nullptr;
    switch (role) {
    case Qt::DisplayRole:
        return text(index.row(), index.column());
    case Qt::ToolTipRole:
        return index.row() == Role ? about(index.column()) : text(index.row(), index.column());
    case Qt::ForegroundRole:
        return concern != nullptr && concern->serious                        ? theme().failedText
               : use == ColumnReport::Role::leftOut || index.row() == Values ? theme().muted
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
        return role == Qt::DisplayRole   ? QString::fromStdString(m_found->report.columns[std::size_t(section)].name)
               : role == Qt::ToolTipRole ? about(section)
                                         : QVariant();
    }
    const QString titles[] = {tr("Taken for"), tr("Values"), tr("First rows")};
    return role != Qt::DisplayRole ? QVariant() : section <= FirstRow ? titles[section] : QString();
}

ImportColumns::ImportColumns(ImportSession* session, QWidget* parent)
    : QFrame(parent),
      m_session(session),
      m_model(new ImportColumnModel(this)),
      m_title(label(QStringLiteral("title"), this)),
      m_read(label(QStringLiteral("muted"), this)),
      m_change(namedButton("importReading", this)),
      m_view(new QTableView(this)),
      m_label(namedButton("importLabel", this)),
      m_group(namedButton("importGroup", this)),
      m_leaveOut(namedButton("importColumnOut", this)),
      m_use(namedButton("importColumnIn", this)),
      m_reading(new ImportFields({"dataset.import.encoding", "dataset.import.separator", "dataset.import.decimal",
                                  "dataset.import.header", "dataset.import.missing"},
                                 QBoxLayout::TopToBottom, this))
{
    setProperty("role", QStringLiteral("panel"));
    m_read->setTextFormat(Qt::PlainText);
    m_change->setCheckable(true);
    m_reading->hide();
    makeView();
    makeLayout();
    connect(m_change, &QPushButton::toggled, m_reading, &QWidget::setVisible);
    connect(m_label, &QPushButton::clicked, this, [this] { setRole(Role::label); });
    connect(m_group, &QPushButton::clicked, this, [this] { setRole(Role::group); });
    connect(m_leaveOut, &QPushButton::clicked, this, [this] { setRole(Role::leftOut); });
    connect(m_use, &QPushButton::clicked, this, [this] { setRole(Role::number); });
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ImportColumns::refreshButtons);
    connect(m_reading, &ImportFields::edited, this,
            [this](const std::string& path, const std::string&, const gossip::Scenario& changed) {
                readDifferently(changed.dataset, path);
            });
    connect(m_session, &ImportSession::changed, this, &ImportColumns::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportColumns::retranslate);
    retranslate();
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
    head->addWidget(m_read, 1);
    head->addWidget(m_change);
    auto* buttons = new QHBoxLayout;
    for (QPushButton* each : {m_label, m_group, m_leaveOut, m_use}) {
        buttons->addWidget(each);
    }
    buttons->addStretch();
    auto* rows = new QVBoxLayout;
    rows->addWidget(m_view, 1);
    rows->addLayout(buttons);
    auto* body = new QHBoxLayout;
    body->setSpacing(12);
    body->addLayout(rows, 1);
    body->addWidget(m_reading, 0, Qt::AlignTop);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(6);
    column->addLayout(head);
    column->addLayout(body, 1);
}

QList<int> ImportColumns::chosen() const
{
    QList<int> columns;
    for (const QModelIndex& column : m_view->selectionModel()->selectedColumns()) {
        columns << column.column();
    }
    return columns;
}

/// Says what the chosen columns are for. `number` stands for learning from them, whatever they hold.
void ImportColumns::setRole(Role role)
{
    gossip::DatasetSpec dataset = m_session->asked().dataset;
    gossip::ImportSpec& import = dataset.import;
    for (const int column : chosen()) {
        const std::string& name = m_session->found()->report.columns[std::size_t(column)].name;
        std::erase(import.leaveOut, name);
        for (std::string* named : {&import.labelColumn, &import.groupColumn, &import.splitColumn}) {
            if (*named == name) {
                named->clear();
            }
        }
        if (role == Role::label) {
            import.labelColumn = name;
            import.classes.clear();  // they were another column's
            import.goodClass.clear();
        } else if (role == Role::group) {
            import.groupColumn = name;
        } else if (role == Role::leftOut) {
            import.leaveOut.push_back(name);
        }
    }
    m_session->read(dataset, role == Role::label     ? m_label->text()
                             : role == Role::group   ? m_group->text()
                             : role == Role::leftOut ? m_leaveOut->text()
                                                     : m_use->text());
}

void ImportColumns::readDifferently(gossip::DatasetSpec dataset, const std::string& path)
{
    if (path != "dataset.import.decimal" && path != "dataset.import.missing") {
        // Columns may be called otherwise from now on, and what was chosen for the old ones would be refused.
        gossip::ImportSpec& import = dataset.import;
        for (std::string* named : {&import.fileColumn, &import.labelColumn, &import.groupColumn, &import.splitColumn}) {
            named->clear();
        }
        import.leaveOut.clear();
        import.classes.clear();
        import.goodClass.clear();
    }
    m_session->read(dataset, engineText(m_reading->editor(path)->field().info.label), path);
}

void ImportColumns::refresh()
{
    if (m_session->found() == nullptr) {
        return;
    }
    m_model->present(m_session->found());
    const gossip::Scenario& asked = m_session->asked();
    gossip::Scenario usual = asked;
    usual.dataset.import = {};
    m_reading->present(asked, usual);
    m_title->setText(tr("%n column(s)", nullptr, m_model->columnCount()));
    const gossip::datasets::ImportReport& report = m_session->found()->report;
    QStringList about;
    for (const ColumnReport& column : report.columns) {  // of many the class may be far to the right
        if (column.role == Role::label) {
            about << tr("Class: %1").arg(QString::fromStdString(column.name));
        }
    }
    if (report.text) {
        about << engineText(gossip::datasets::howItWasRead(*report.text));
    }
    m_read->setText(about.join(tr(" · ")));
    m_view->resizeColumnsToContents();
    refreshButtons();
}

void ImportColumns::refreshButtons()
{
    const QList<int> columns = chosen();
    const auto isLeftOut = [this](int column) {  // by hand; what is left out by itself cannot be learnt from
        const auto& out = m_session->asked().dataset.import.leaveOut;
        return std::find(out.begin(), out.end(), m_session->found()->report.columns[std::size_t(column)].name) !=
               out.end();
    };
    m_label->setEnabled(columns.size() == 1);
    m_group->setEnabled(columns.size() == 1);
    m_leaveOut->setEnabled(!std::all_of(columns.begin(), columns.end(), isLeftOut));
    m_use->setEnabled(std::any_of(columns.begin(), columns.end(), isLeftOut));
}

void ImportColumns::commit()
{
    m_reading->commit();
}

QString ImportColumns::refusal() const
{
    return m_reading->refusal();
}

void ImportColumns::retranslate()
{
    m_label->setText(tr("This is the class"));
    m_group->setText(tr("This is the plant or lot"));
    m_leaveOut->setText(tr("Leave out"));
    m_use->setText(tr("Learn from it"));
    m_change->setText(tr("Read it differently"));
    m_view->setAccessibleName(tr("Columns of this table"));
    m_view->verticalHeader()->setMinimumSectionSize(kRow.whole());
    m_view->verticalHeader()->setDefaultSectionSize(kRow.whole());
    m_view->horizontalHeader()->setMinimumSectionSize(kLeastColumn.whole());
    m_view->horizontalHeader()->setMaximumSectionSize(kWidestColumn.whole());
    m_view->setMinimumHeight((kRowsSeen + 2) * kRow.whole());  // the header and the scroll bar are as high as rows
    m_model->retranslate();
    refresh();
}

void ImportColumns::changeEvent(QEvent* event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
}

}  // namespace gossip::ui

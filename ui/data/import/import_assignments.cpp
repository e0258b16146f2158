// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/import_assignments.h"

#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_sample.h"

#include <QDir>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSaveFile>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr Px kAssignmentRowHeight(22);
constexpr Px kAssignmentSearchWidth(200);
constexpr Px kAssignmentColumnWidth(120);
constexpr Px kReasonColumnWidth(300);

}  // namespace

void ImportAssignmentModel::setSamples(const ImportSession::ImportPtr& found, const std::vector<std::size_t>& subset)
{
    m_result = found;
    m_subset = subset;
    if (m_subset.empty()) {
        m_subset.resize(found->report.samples.size());
        std::iota(m_subset.begin(), m_subset.end(), std::size_t(0));
    }
    setFilter(m_filter);
}

void ImportAssignmentModel::clear()
{
    beginResetModel();
    m_subset.clear();
    m_shown.clear();
    m_result.reset();
    endResetModel();
}

void ImportAssignmentModel::setFilter(const QString& text)
{
    beginResetModel();
    m_filter = text;
    m_shown.clear();
    const QStringList words = text.simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const auto fits = [this, &words](std::size_t sample) {
        QString line;
        for (int column = 0; column < ColumnCount && !words.isEmpty(); ++column) {
            line += this->text(sample, column) + QLatin1Char('\n');
        }
        return std::all_of(words.begin(), words.end(),
                           [&line](const QString& word) { return line.contains(word, Qt::CaseInsensitive); });
    };
    std::copy_if(m_subset.begin(), m_subset.end(), std::back_inserter(m_shown), fits);
    endResetModel();
}

int ImportAssignmentModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_shown.size());
}

int ImportAssignmentModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QString ImportAssignmentModel::text(std::size_t sample, int column) const
{
    const gossip::datasets::SampleReport& one = m_result->report.samples[sample];
    switch (column) {
    case Name:
        return QString::fromStdString(one.name);
    case Class:
        return sampleClassText(m_result->report, sample);
    case Site:
        return sampleSiteText(m_result->report, sample);
    case Assignment:
        return splitDisplayName(one.part);
    default:
        return engineText(one.reason);
    }
}

QVariant ImportAssignmentModel::data(const QModelIndex& index, int role) const
{
    const bool shown = index.isValid() && index.row() < rowCount();
    return shown && (role == Qt::DisplayRole || role == Qt::ToolTipRole) ? text(sampleAt(index.row()), index.column())
                                                                         : QVariant();
}

QVariant ImportAssignmentModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignLeft | Qt::AlignVCenter);
    }
    const QString titles[ColumnCount] = {tr("Name"), tr("Class"), tr("Site"), tr("Assigned to"), tr("Reason")};
    return role == Qt::DisplayRole ? titles[section] : QVariant();
}

ImportAssignments::ImportAssignments(QWidget* parent)
    : QFrame(parent),
      m_model(new ImportAssignmentModel(this)),
      m_back(new QPushButton(this)),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_count(new QLabel(this)),
      m_find(new QLineEdit(this)),
      m_view(new QTableView(this)),
      m_exclude(new QPushButton(this)),
      m_restore(new QPushButton(this)),
      m_save(new QPushButton(this)),
      m_errorLabel(makeRoleLabel(QStringLiteral("error"), this))
{
    setProperty("role", QStringLiteral("panel"));
    m_back->setObjectName(QStringLiteral("importBack"));
    m_find->setObjectName(QStringLiteral("importFind"));
    m_view->setObjectName(QStringLiteral("importPlaces"));
    m_exclude->setObjectName(QStringLiteral("importLeaveOut"));
    m_restore->setObjectName(QStringLiteral("importTakeBack"));
    m_save->setObjectName(QStringLiteral("importSave"));
    m_count->setProperty("role", QStringLiteral("muted"));
    m_errorLabel->hide();
    m_view->setModel(m_model);
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setTabKeyNavigation(false);
    m_view->setShowGrid(false);
    m_view->setWordWrap(false);
    m_view->setTextElideMode(Qt::ElideMiddle);  // Keeps both the folder and the distinguishing end of a name visible.
    setFocusProxy(m_find);
    m_view->verticalHeader()->hide();
    m_view->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_view->horizontalHeader()->setHighlightSections(false);
    m_view->horizontalHeader()->setSectionResizeMode(ImportAssignmentModel::Name, QHeaderView::Stretch);

    auto* head = new QHBoxLayout;
    head->addWidget(m_back, 0, Qt::AlignTop);
    head->addWidget(m_title, 1);
    head->addWidget(m_count, 0, Qt::AlignTop);
    head->addWidget(m_find, 0, Qt::AlignTop);
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_errorLabel, 1);
    foot->addStretch();
    for (QPushButton* each : {m_restore, m_exclude, m_save}) {
        foot->addWidget(each);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->addLayout(head);
    column->addWidget(m_view, 1);
    column->addLayout(foot);

    connect(m_back, &QPushButton::clicked, this, &ImportAssignments::closeRequested);
    connect(m_find, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_model->setFilter(text);
        refresh();
    });
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ImportAssignments::refresh);
    connect(m_exclude, &QPushButton::clicked, this, [this] { Q_EMIT excludeRequested(selectedSamples()); });
    connect(m_restore, &QPushButton::clicked, this, [this] { Q_EMIT restoreRequested(selectedSamples()); });
    connect(m_save, &QPushButton::clicked, this, &ImportAssignments::askAndSave);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportAssignments::applyTheme);
    m_back->setText(tr("Back"));
    m_back->setToolTip(tr("Esc"));
    m_find->setPlaceholderText(tr("Find"));
    m_find->setAccessibleName(tr("Search by file, class or reason"));
    m_view->setAccessibleName(tr("Assignment of each sample"));
    m_exclude->setText(tr("Exclude"));
    m_restore->setText(tr("Include again"));
    m_restore->setToolTip(tr("Includes the samples that you excluded manually."));
    m_save->setText(tr("Save as CSV…"));
    refreshTitle();
}

void ImportAssignments::setSamples(const ImportSession::ImportPtr& found, const QString& title,
                                   const std::vector<std::size_t>& subset)
{
    m_result = found;
    m_subsetTitle = title;
    m_find->clear();
    m_model->setSamples(found, subset);
    m_errorLabel->hide();
    refreshTitle();
}

void ImportAssignments::updateImport(const ImportSession::ImportPtr& found)
{
    if (m_result && found != m_result) {
        m_result = found;
        m_subsetTitle.clear();
        m_model->setSamples(found, {});
        refreshTitle();
    }
}

void ImportAssignments::clear()
{
    m_model->clear();
    m_result.reset();
}

std::vector<std::size_t> ImportAssignments::selectedSamples() const
{
    std::vector<std::size_t> samples;
    for (const QModelIndex& row : m_view->selectionModel()->selectedRows()) {
        samples.push_back(m_model->sampleAt(row.row()));
    }
    return samples;
}

/// Updates the row count and enables the buttons that apply to the selection.
void ImportAssignments::refresh()
{
    const std::vector<std::size_t> samples = selectedSamples();
    const auto isUsed = [this](std::size_t sample) {
        return m_result->report.samples[sample].part != gossip::datasets::Split::excluded;
    };
    m_exclude->setEnabled(std::any_of(samples.begin(), samples.end(), isUsed));
    m_restore->setEnabled(!std::all_of(samples.begin(), samples.end(), isUsed));
    const QLocale locale;
    m_count->setText(
        tr("%1 of %2")
            .arg(locale.toString(m_model->rowCount()), locale.toString(qulonglong(m_model->unfilteredCount()))));
}

QString ImportAssignments::save(const QString& path) const
{
    QSaveFile file(path);
    const QByteArray csv = QByteArray::fromStdString(gossip::datasets::splitAssignmentCsv(m_result->report));
    if (file.open(QIODevice::WriteOnly) && file.write(csv) == csv.size() && file.commit()) {
        return {};
    }
    return tr("Cannot write %1: %2.").arg(QDir::toNativeSeparators(path), file.errorString());
}

void ImportAssignments::askAndSave()
{
    const QString path = askWhereToSave(this, m_save->text(), tr("sample assignment.csv"), tr("Tables (*.csv)"));
    if (!path.isEmpty()) {
        m_errorLabel->setText(save(path));
        m_errorLabel->setVisible(!m_errorLabel->text().isEmpty());
    }
}

void ImportAssignments::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        Q_EMIT closeRequested();
    } else {
        QFrame::keyPressEvent(event);
    }
}

/// Updates the sizes that depend on the font size, and hides empty columns.
void ImportAssignments::applyTheme()
{
    m_find->setFixedWidth(kAssignmentSearchWidth.rounded());
    m_view->verticalHeader()->setMinimumSectionSize(kAssignmentRowHeight.rounded());
    m_view->verticalHeader()->setDefaultSectionSize(kAssignmentRowHeight.rounded());
    for (const int column :
         {ImportAssignmentModel::Class, ImportAssignmentModel::Site, ImportAssignmentModel::Assignment}) {
        m_view->setColumnWidth(column, kAssignmentColumnWidth.rounded());
    }
    m_view->setColumnWidth(ImportAssignmentModel::Reason, kReasonColumnWidth.rounded());
    m_view->setColumnHidden(ImportAssignmentModel::Site, m_result && m_result->report.groupNames.empty());
    const bool anyOut = m_result && std::any_of(m_result->report.samples.begin(), m_result->report.samples.end(),
                                                [](const auto& sample) { return !sample.reason.text.empty(); });
    m_view->setColumnHidden(ImportAssignmentModel::Reason, !anyOut);
}

void ImportAssignments::refreshTitle()
{
    m_title->setText(m_subsetTitle.isEmpty() ? tr("Sample assignment") : m_subsetTitle);
    applyTheme();
    refresh();
}

}  // namespace gossip::ui

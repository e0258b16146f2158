// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/import_places.h"

#include "ui/bridge/messages.h"
#include "ui/look/save_dialog.h"
#include "ui/look/theme.h"
#include "ui/panels/import_sample.h"
#include "ui/panels/label_and_panel.h"

#include <QDir>
#include <QEvent>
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

constexpr Px kPlaceRow(22);
constexpr Px kSearch(200);
constexpr Px kColumn(120);
constexpr Px kReason(300);

}  // namespace

void ImportPlacesModel::present(const ImportSession::Found& found, const std::vector<std::size_t>& among)
{
    m_found = found;
    m_among = among;
    if (m_among.empty()) {
        m_among.resize(found->report.samples.size());
        std::iota(m_among.begin(), m_among.end(), std::size_t(0));
    }
    find(m_searched);
}

void ImportPlacesModel::clear()
{
    beginResetModel();
    m_among.clear();
    m_shown.clear();
    m_found.reset();
    endResetModel();
}

void ImportPlacesModel::find(const QString& text)
{
    beginResetModel();
    m_searched = text;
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
    std::copy_if(m_among.begin(), m_among.end(), std::back_inserter(m_shown), fits);
    endResetModel();
}

void ImportPlacesModel::retranslate()
{
    if (m_found) {
        Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
        find(m_searched);  // its words may stand elsewhere now
    }
}

int ImportPlacesModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_shown.size());
}

int ImportPlacesModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QString ImportPlacesModel::text(std::size_t sample, int column) const
{
    const gossip::datasets::SampleReport& one = m_found->report.samples[sample];
    switch (column) {
    case Name:
        return QString::fromStdString(one.name);
    case Class:
        return classOf(m_found->report, sample);
    case Plant:
        return plantOf(m_found->report, sample);
    case Place:
        return partText(one.part);
    default:
        return engineText(one.reason);
    }
}

QVariant ImportPlacesModel::data(const QModelIndex& index, int role) const
{
    const bool shown = index.isValid() && index.row() < rowCount();
    return shown && (role == Qt::DisplayRole || role == Qt::ToolTipRole) ? text(sampleAt(index.row()), index.column())
                                                                         : QVariant();
}

QVariant ImportPlacesModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignLeft | Qt::AlignVCenter);
    }
    const QString titles[ColumnCount] = {tr("Name"), tr("Class"), tr("Plant"), tr("Where it went"), tr("Why")};
    return role == Qt::DisplayRole ? titles[section] : QVariant();
}

ImportPlaces::ImportPlaces(QWidget* parent)
    : QFrame(parent),
      m_model(new ImportPlacesModel(this)),
      m_back(new QPushButton(this)),
      m_title(label(QStringLiteral("title"), this)),
      m_count(new QLabel(this)),
      m_find(new QLineEdit(this)),
      m_view(new QTableView(this)),
      m_leaveOut(new QPushButton(this)),
      m_takeBack(new QPushButton(this)),
      m_save(new QPushButton(this)),
      m_why(label(QStringLiteral("error"), this))
{
    setProperty("role", QStringLiteral("panel"));
    m_back->setObjectName(QStringLiteral("importBack"));
    m_find->setObjectName(QStringLiteral("importFind"));
    m_view->setObjectName(QStringLiteral("importPlaces"));
    m_leaveOut->setObjectName(QStringLiteral("importLeaveOut"));
    m_takeBack->setObjectName(QStringLiteral("importTakeBack"));
    m_save->setObjectName(QStringLiteral("importSave"));
    m_count->setProperty("role", QStringLiteral("muted"));
    m_why->hide();
    m_view->setModel(m_model);
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setTabKeyNavigation(false);
    m_view->setShowGrid(false);
    m_view->setWordWrap(false);
    m_view->setTextElideMode(Qt::ElideMiddle);  // folders begin names, what tells files apart ends them
    setFocusProxy(m_find);
    m_view->verticalHeader()->hide();
    m_view->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_view->horizontalHeader()->setHighlightSections(false);
    m_view->horizontalHeader()->setSectionResizeMode(ImportPlacesModel::Name, QHeaderView::Stretch);

    auto* head = new QHBoxLayout;
    head->addWidget(m_back, 0, Qt::AlignTop);
    head->addWidget(m_title, 1);
    head->addWidget(m_count, 0, Qt::AlignTop);
    head->addWidget(m_find, 0, Qt::AlignTop);
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_why, 1);
    foot->addStretch();
    for (QPushButton* each : {m_takeBack, m_leaveOut, m_save}) {
        foot->addWidget(each);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->addLayout(head);
    column->addWidget(m_view, 1);
    column->addLayout(foot);

    connect(m_back, &QPushButton::clicked, this, &ImportPlaces::closeWanted);
    connect(m_find, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_model->find(text);
        refresh();
    });
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ImportPlaces::refresh);
    connect(m_leaveOut, &QPushButton::clicked, this, [this] { Q_EMIT leaveOutWanted(chosen()); });
    connect(m_takeBack, &QPushButton::clicked, this, [this] { Q_EMIT takeBackWanted(chosen()); });
    connect(m_save, &QPushButton::clicked, this, &ImportPlaces::askAndSave);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ImportPlaces::dress);
    retranslate();
}

void ImportPlaces::present(const ImportSession::Found& found, const QString& title,
                           const std::vector<std::size_t>& among)
{
    m_found = found;
    m_name = title;
    m_find->clear();
    m_model->present(found, among);
    m_why->hide();
    retranslate();
}

void ImportPlaces::follow(const ImportSession::Found& found)
{
    if (m_found && found != m_found) {
        m_found = found;
        m_name.clear();
        m_model->present(found, {});
        retranslate();
    }
}

void ImportPlaces::clear()
{
    m_model->clear();
    m_found.reset();
}

std::vector<std::size_t> ImportPlaces::chosen() const
{
    std::vector<std::size_t> samples;
    for (const QModelIndex& row : m_view->selectionModel()->selectedRows()) {
        samples.push_back(m_model->sampleAt(row.row()));
    }
    return samples;
}

/// What can be done to the chosen rows.
void ImportPlaces::refresh()
{
    const std::vector<std::size_t> samples = chosen();
    const auto isUsed = [this](std::size_t sample) {
        return m_found->report.samples[sample].part != gossip::datasets::Part::leftOut;
    };
    m_leaveOut->setEnabled(std::any_of(samples.begin(), samples.end(), isUsed));
    m_takeBack->setEnabled(!std::all_of(samples.begin(), samples.end(), isUsed));
    const QLocale locale;
    m_count->setText(
        tr("%1 of %2").arg(locale.toString(m_model->rowCount()), locale.toString(qulonglong(m_model->all()))));
}

QString ImportPlaces::save(const QString& path) const
{
    QSaveFile file(path);
    const QByteArray csv = QByteArray::fromStdString(gossip::datasets::whereItWent(m_found->report));
    if (file.open(QIODevice::WriteOnly) && file.write(csv) == csv.size() && file.commit()) {
        return {};
    }
    return tr("%1 cannot be written: %2.").arg(QDir::toNativeSeparators(path), file.errorString());
}

void ImportPlaces::askAndSave()
{
    const QString path = askWhereToSave(this, m_save->text(), tr("where each one went.csv"), tr("Tables (*.csv)"));
    if (!path.isEmpty()) {
        m_why->setText(save(path));
        m_why->setVisible(!m_why->text().isEmpty());
    }
}

void ImportPlaces::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        Q_EMIT closeWanted();
    } else {
        QFrame::keyPressEvent(event);
    }
}

/// Sizes that follow the text's.
void ImportPlaces::dress()
{
    m_find->setFixedWidth(kSearch.whole());
    m_view->verticalHeader()->setMinimumSectionSize(kPlaceRow.whole());
    m_view->verticalHeader()->setDefaultSectionSize(kPlaceRow.whole());
    for (const int column : {ImportPlacesModel::Class, ImportPlacesModel::Plant, ImportPlacesModel::Place}) {
        m_view->setColumnWidth(column, kColumn.whole());
    }
    m_view->setColumnWidth(ImportPlacesModel::Reason, kReason.whole());
    m_view->setColumnHidden(ImportPlacesModel::Plant, m_found && m_found->report.groupNames.empty());
    const bool anyOut = m_found && std::any_of(m_found->report.samples.begin(), m_found->report.samples.end(),
                                               [](const auto& sample) { return !sample.reason.text.empty(); });
    m_view->setColumnHidden(ImportPlacesModel::Reason, !anyOut);
}

void ImportPlaces::retranslate()
{
    m_back->setText(tr("Back"));
    m_back->setToolTip(tr("Esc"));
    m_title->setText(m_name.isEmpty() ? tr("Where did each one go?") : m_name);
    m_find->setPlaceholderText(tr("Find"));
    m_find->setAccessibleName(tr("Find a file, class or reason"));
    m_view->setAccessibleName(tr("Where each one went"));
    m_leaveOut->setText(tr("Leave out"));
    m_takeBack->setText(tr("Take back"));
    m_takeBack->setToolTip(tr("Uses again what was left out by hand."));
    m_save->setText(tr("Save as CSV…"));
    m_model->retranslate();
    dress();
    refresh();
}

void ImportPlaces::changeEvent(QEvent* event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/finished_runs_page.h"

#include "ui/common/background_job.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/finished_runs_presentation.h"

#include <gossip/metrics/derived_metrics.h>

#include <QDir>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QPainter>
#include <QShortcut>
#include <QTableWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kSampleWidth = 28;  // Pixels. The line sample next to a run's name.
constexpr int kSampleHeight = 12;
constexpr Px kRunHeight(24);
enum RunTableColumn { nameColumn, folderColumn, firstMetricColumn };  // The first metric column names the protocol.
constexpr int kLongTitle = 14;  // Titles with at least this many characters are wrapped.

QTableWidget* makeRunTable(const char* name, QWidget* parent)
{
    auto* made = new QTableWidget(parent);
    made->setObjectName(QLatin1String(name));
    made->setEditTriggers(QAbstractItemView::NoEditTriggers);
    made->setTabKeyNavigation(false);
    made->setShowGrid(false);
    made->setWordWrap(false);
    made->setCornerButtonEnabled(false);
    made->verticalHeader()->hide();
    made->horizontalHeader()->setHighlightSections(false);
    made->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);  // The page scrolls, not the table.
    made->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    made->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    return made;
}

QTableWidgetItem* makeRunTableItem(const QString& text, bool isNumber = false)
{
    auto* made = new QTableWidgetItem(text);
    made->setTextAlignment((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    made->setToolTip(text);
    return made;
}

/// Wraps a long column title at the space nearest to its middle, as titles are wider than the values below them.
QString inTwoLines(QString title)
{
    const qsizetype middle = title.size() / 2;
    const qsizetype before = title.lastIndexOf(QLatin1Char(' '), middle);
    const qsizetype after = title.indexOf(QLatin1Char(' '), middle);
    const qsizetype gap = before < 0 || (after >= 0 && after - middle < middle - before) ? after : before;
    return title.size() < kLongTitle || gap < 0 ? title : title.replace(gap, 1, QLatin1Char('\n'));
}

/// Clears the table and sets its row count and column titles.
void resetTable(QTableWidget* table, int rows, const QStringList& titles, const std::vector<bool>& areNumbers = {})
{
    table->clear();
    table->setRowCount(rows);
    table->setColumnCount(int(titles.size()));
    for (int i = 0; i < titles.size(); ++i) {
        const bool isNumber = std::size_t(i) < areNumbers.size() && areNumbers[std::size_t(i)];
        table->setHorizontalHeaderItem(i, makeRunTableItem(inTwoLines(titles.at(i)), isNumber));
    }
    table->verticalHeader()->setDefaultSectionSize(kRunHeight.rounded());
}

QIcon lineSampleIcon(const report::Line& line)
{
    QPixmap pixmap(kSampleWidth, kSampleHeight);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    QPen pen(reportColor(colorName(line.colorRole), theme().dark), 2.4, Qt::SolidLine, Qt::FlatCap);
    pen.setDashPattern({line.dashes.begin(), line.dashes.end()});
    painter.setPen(pen);
    painter.drawLine(QPointF(0, kSampleHeight / 2.0), QPointF(kSampleWidth, kSampleHeight / 2.0));
    return pixmap;
}

}  // namespace

FinishedRunsPage::FinishedRunsPage(QWidget* parent)
    : QWidget(parent),
      m_readJob(new BackgroundJob(this)),
      m_add(new QPushButton(this)),
      m_export(new ExportButton(
          QStringLiteral("comparison"), [this] { return slide(); }, {}, this)),
      m_caveats(makeRoleLabel(QStringLiteral("warning"), this)),
      m_empty(makeRoleLabel(QStringLiteral("muted"), this)),
      m_curves(new CurvesPanel(this)),
      m_runsTitle(makeRoleLabel(QStringLiteral("title"), this)),
      m_remove(new QPushButton(this)),
      m_table(makeRunTable("finishedRuns", this)),
      m_differencesTitle(makeRoleLabel(QStringLiteral("title"), this)),
      m_differences(makeRunTable("finishedDifferences", this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 4, 8, 4);
    column->setSpacing(6);
    column->addWidget(makeControls());
    m_empty->setAlignment(Qt::AlignCenter);
    column->addWidget(m_empty, 1);
    m_resultPanels = {makeChart(), makeRuns(), makeDifferences()};
    column->addWidget(m_resultPanels[0], 1);
    column->addWidget(m_resultPanels[1]);
    column->addWidget(m_resultPanels[2]);
    connect(m_export, &ExportButton::failed, this, &FinishedRunsPage::failed);
    connect(m_add, &QPushButton::clicked, this, &FinishedRunsPage::askAndAdd);
    connect(m_remove, &QPushButton::clicked, this, &FinishedRunsPage::removeSelected);
    connect(new QShortcut(QKeySequence::Delete, m_table, nullptr, nullptr, Qt::WidgetShortcut), &QShortcut::activated,
            this, &FinishedRunsPage::removeSelected);
    connect(m_table, &QTableWidget::cellActivated, this,
            [this](int run) { Q_EMIT openRunRequested(QString::fromStdString(m_runs[std::size_t(run)].folder)); });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &FinishedRunsPage::refresh);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QWidget* FinishedRunsPage::makeControls()
{
    QFrame* frame = makePanel(this);
    m_add->setObjectName(QStringLiteral("finishedAdd"));
    m_caveats->setObjectName(QStringLiteral("finishedCautions"));
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_add);
    row->addStretch();
    row->addWidget(m_export);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 6, 12, 6);
    column->addLayout(row);
    column->addWidget(m_caveats);
    return frame;
}

QWidget* FinishedRunsPage::makeChart()
{
    QFrame* frame = makePanel(this);
    m_curves->setObjectName(QStringLiteral("finishedCurves"));
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_curves);
    return frame;
}

QWidget* FinishedRunsPage::makeRuns()
{
    QFrame* frame = makePanel(this);
    m_remove->setObjectName(QStringLiteral("finishedRemove"));
    setRole(m_remove, "quiet");
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setIconSize({kSampleWidth, kSampleHeight});
    auto* head = new QHBoxLayout;
    head->addWidget(m_runsTitle, 1);
    head->addWidget(m_remove);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 4, 12, 6);
    column->setSpacing(2);
    column->addLayout(head);
    column->addWidget(m_table);
    return frame;
}

QWidget* FinishedRunsPage::makeDifferences()
{
    QFrame* frame = makePanel(this);
    m_differencesTitle->setObjectName(QStringLiteral("finishedSameness"));
    m_differences->setSelectionMode(QAbstractItemView::NoSelection);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 6, 12, 6);
    column->setSpacing(2);
    column->addWidget(m_differencesTitle);
    column->addWidget(m_differences);
    return frame;
}

bool FinishedRunsPage::containsRunFolder(const QStringList& paths)
{
    return std::any_of(paths.begin(), paths.end(), [](const QString& path) {
        return QFileInfo(path).isDir() && (QFileInfo::exists(path + QLatin1String("/scenario.json")) ||
                                           !gossip::runFoldersIn(path.toStdString()).empty());
    });
}

void FinishedRunsPage::addFolders(const QStringList& folders)
{
    m_pendingFolders += folders;
    readPendingFolders();
}

bool FinishedRunsPage::compareWith(const QString& run)
{
    const QStringList others = askForFolders(run);
    if (!others.isEmpty()) {
        addFolders(QStringList{run} + others);
    }
    return !others.isEmpty();
}

void FinishedRunsPage::askAndAdd()
{
    addFolders(askForFolders(m_runs.empty() ? QString() : QString::fromStdString(m_runs.back().folder)));
}

/// Starts reading the pending folders unless a read is in progress. Folders added meanwhile are read afterwards.
void FinishedRunsPage::readPendingFolders()
{
    if (m_pendingFolders.isEmpty() || m_readJob->isBusy()) {
        return;
    }
    std::vector<std::string> folders;
    for (const QString& folder : std::exchange(m_pendingFolders, {})) {
        folders.push_back(folder.toStdString());
    }
    std::vector<std::string> known;
    std::transform(m_runs.begin(), m_runs.end(), std::back_inserter(known),
                   [](const gossip::ComparedRun& run) { return run.folder; });
    m_readJob->start([this, folders, known]() -> BackgroundJob::Completion {
        const auto found = std::make_shared<const gossip::FoundRuns>(gossip::findRuns(folders, known));
        return [this, found] { onRunsRead(*found); };
    });
}

void FinishedRunsPage::onRunsRead(const gossip::FoundRuns& found)
{
    QStringList problems;
    for (const gossip::Error& error : found.errors) {
        problems << engineText(error);
    }
    for (const gossip::ComparedRun& run : found.runs) {
        for (const gossip::LocalizedText& damage : run.fileWarnings) {
            //: %1 is a folder, %2 a sentence on what is wrong in it
            problems << tr("%1: %2").arg(QDir::toNativeSeparators(QString::fromStdString(run.folder)),
                                         engineText(damage));
        }
    }
    if (found.skippedCount > 0) {
        problems
            << tr("At most %1 runs can be compared. Remove some before adding others.").arg(gossip::kMaxComparedRuns);
    }
    m_runs.insert(m_runs.end(), found.runs.begin(), found.runs.end());
    refresh();
    if (!problems.isEmpty()) {
        Q_EMIT failed(problems.size() == 1 ? problems.front()
                                           : tr("%1 (And %n more.)", "a complaint, and how many others there are",
                                                int(problems.size()) - 1)
                                                 .arg(problems.front()));
    }
    readPendingFolders();
}

void FinishedRunsPage::removeSelected()
{
    if (const int run = m_table->currentRow(); run >= 0) {
        m_runs.erase(m_runs.begin() + run);
        refresh();
    }
}

void FinishedRunsPage::refresh()
{
    const bool hasRuns = !m_runs.empty();
    for (QWidget* part : m_resultPanels) {
        part->setVisible(hasRuns);
    }
    m_export->setEnabled(hasRuns);
    m_empty->setVisible(!hasRuns);
    setRole(m_add, hasRuns ? "" : "primary");
    m_comparison = gossip::compareRuns(m_runs);
    QStringList cautions;
    for (const gossip::LocalizedText& caution : m_comparison.caveats) {
        cautions << engineText(caution);
    }
    m_caveats->setText(cautions.join(QLatin1Char(' ')));
    m_caveats->setVisible(!cautions.isEmpty());
    refreshDifferences();
    m_curves->setCurves(namedCurves(m_runs, m_comparison));
    refreshRuns();
}

void FinishedRunsPage::refreshRuns()
{
    const int selected = std::clamp(m_table->currentRow(), 0, std::max(0, int(m_runs.size()) - 1));
    const std::vector<gossip::report::Table::Column>& columns = m_comparison.table.columns;
    m_table->horizontalHeader()->setToolTip(m_comparison.targetAccuracy > 0.0
                                                ? engineText(gossip::targetSplitNote(m_comparison.usesValidation))
                                                : QString());
    QStringList titles{tr("Run"), tr("Folder")};
    std::vector<bool> areNumbers(firstMetricColumn);
    for (const gossip::report::Table::Column& column : columns) {
        titles << engineText(column.title);
        areNumbers.push_back(column.isNumber);
    }
    titles << tr("Status");
    resetTable(m_table, int(m_runs.size()), titles, areNumbers);
    const std::vector<report::Line>& lines = std::get<report::LineFigure>(m_curves->view().figure()).lines;
    bool areNamedByMethod = true;
    bool areNamedByFolder = true;
    for (int run = 0; run < m_table->rowCount(); ++run) {
        const gossip::ComparedRun& shown = m_runs[std::size_t(run)];
        const QFileInfo place(QString::fromStdString(shown.folder));
        auto* name = makeRunTableItem(m_names.at(run));
        name->setIcon(lineSampleIcon(lines[m_comparison.groupOfRun[std::size_t(run)]]));
        m_table->setItem(run, nameColumn, name);
        m_table->setItem(run, folderColumn, makeRunTableItem(place.fileName()));
        m_table->item(run, folderColumn)->setToolTip(QDir::toNativeSeparators(place.filePath()));
        for (std::size_t i = 0; i < columns.size(); ++i) {
            m_table->setItem(
                run, firstMetricColumn + int(i),
                makeRunTableItem(engineText(m_comparison.table.rows[std::size_t(run)].cells[i]), columns[i].isNumber));
        }
        m_table->setItem(run, int(titles.size()) - 1, makeRunTableItem(runOutcomeText(shown)));
        areNamedByMethod =
            areNamedByMethod && m_names.at(run).startsWith(m_table->item(run, firstMetricColumn)->text());
        areNamedByFolder = areNamedByFolder && m_names.at(run) == place.fileName();
    }
    m_table->setColumnHidden(firstMetricColumn, areNamedByMethod);
    m_table->setColumnHidden(folderColumn, areNamedByFolder);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_table->setCurrentCell(selected, 0);
    m_table->updateGeometry();
}

void FinishedRunsPage::refreshDifferences()
{
    const std::vector<RunSetting> settings = differingSettings(m_runs);
    m_names = runNames(m_runs, settings);
    m_differencesTitle->setText(m_runs.size() < 2  ? tr("Add another run to see which settings differ.")
                                : settings.empty() ? tr("All settings are the same.")
                                : settings.size() > 1 || settings.front().path != "seed"
                                    ? tr("Settings that differ")
                                    : tr("The settings are the same; only the seed differs."));
    resetTable(m_differences, int(settings.size()), QStringList{tr("Setting")} + m_names);
    for (int row = 0; row < m_differences->rowCount(); ++row) {
        const RunSetting& setting = settings[std::size_t(row)];
        m_differences->setItem(row, 0, makeRunTableItem(setting.name));
        for (int run = 0; run < setting.values.size(); ++run) {
            m_differences->setItem(row, run + 1, makeRunTableItem(setting.values.at(run)));
        }
    }
    m_differences->setVisible(!settings.empty());
    m_differences->resizeColumnsToContents();
    m_differences->updateGeometry();
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/class_table.h"

#include "engine/core/spec/import_spec.h"
#include "ui/common/display_text.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_session.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr int kClassNameColumn = 0;
constexpr int kClassExamplesColumn = 1;
constexpr int kFirstCountColumn = 2;
constexpr std::size_t kExamplesPerClass = 8;
constexpr Px kClassExampleSide(72);
constexpr Px kImageRowHeight(90);
constexpr Px kPlainRowHeight(34);
constexpr Px kMaxClassNameWidth(220);
constexpr Px kMinExamplesWidth(230);
constexpr Px kMinCountWidth(90);
constexpr Px kCellPadding(16);  // The style takes this from the width of a cell's widget.

/// Returns evenly spaced samples of each class, so that they come from all sites.
std::vector<std::vector<std::size_t>> examplesByClass(const datasets::ImportReport& report)
{
    std::vector<std::vector<std::size_t>> members(report.classes.size());
    for (std::size_t sample = 0; sample < report.samples.size(); ++sample) {
        if (const int label = report.samples[sample].label; label >= 0) {
            members[std::size_t(label)].push_back(sample);
        }
    }
    for (std::vector<std::size_t>& samples : members) {
        const std::size_t count = std::min(kExamplesPerClass, samples.size());
        for (std::size_t i = 0; i < count; ++i) {
            samples[i] = samples[i * samples.size() / count];
        }
        samples.resize(count);
    }
    return members;
}

}  // namespace

ClassTable::ClassTable(ImportSession& session, QWidget* parent) : QTableWidget(parent), m_session(session)
{
    setAccessibleName(tr("Classes"));
    setEditTriggers(NoEditTriggers);
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);  // It takes the height that the rest leaves.
    verticalHeader()->hide();
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    connect(&session, &ImportSession::inspected, this, &ClassTable::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ClassTable::refresh);
    refresh();
}

void ClassTable::resizeEvent(QResizeEvent* event)
{
    QTableWidget::resizeEvent(event);
    fitColumns();
}

void ClassTable::refresh()
{
    clearContents();
    if (!m_session.found()) {
        setRowCount(0);
        return;
    }
    const datasets::ImportReport& report = m_session.found()->report;
    const bool hasImages = m_session.found()->files != nullptr;
    const auto examples = examplesByClass(report);
    fillHeader();
    setRowCount(int(report.classes.size()));
    setColumnHidden(kClassExamplesColumn, !hasImages);
    horizontalHeader()->setStretchLastSection(!hasImages);
    verticalHeader()->setDefaultSectionSize((hasImages ? kImageRowHeight : kPlainRowHeight).rounded());
    setMinimumHeight(kImageRowHeight.rounded());
    int nameWidth = 0;
    for (int row = 0; row < rowCount(); ++row) {
        const datasets::ClassReport& each = report.classes[std::size_t(row)];
        QWidget* name = makeNameCell(each.name);
        setCellWidget(row, kClassNameColumn, name);
        nameWidth = std::max(nameWidth, name->sizeHint().width());
        if (hasImages) {
            auto* strip =
                new ExampleStrip(m_session.examples(), examples[std::size_t(row)], kClassExampleSide.rounded());
            strip->setAccessibleName(tr("Examples of %1").arg(QString::fromStdString(each.name)));
            setCellWidget(row, kClassExamplesColumn, strip);
        }
        if (report.sites.empty()) {
            fillCounts(row, {each.total()});
        } else {
            fillCounts(row, each.bySite);
        }
    }
    setColumnWidth(kClassNameColumn, nameWidth + kCellPadding.rounded());
    fitColumns();
}

void ClassTable::fillHeader()
{
    const std::vector<std::string>& sites = m_session.found()->report.sites;
    const std::string& labelColumn = m_session.found()->data->import.labelColumn;
    const bool isTableWithLabelColumn = !m_session.found()->files && !labelColumn.empty();
    const QString classTitle = isTableWithLabelColumn ? QString::fromStdString(labelColumn) : tr("Class");
    QStringList titles = {classTitle, tr("Examples")};
    for (const std::string& site : sites) {
        titles << siteText(site);
    }
    if (sites.empty()) {
        titles << tr("Samples");
    }
    setColumnCount(int(titles.size()));
    setHorizontalHeaderLabels(titles);
}

void ClassTable::fillCounts(int row, const std::vector<std::size_t>& counts)
{
    int column = kFirstCountColumn;
    for (const std::size_t count : counts) {
        auto* cell = new QTableWidgetItem;
        if (count == 0) {
            cell->setText(tr("none"));
            cell->setForeground(theme().muted);
        } else {
            cell->setText(QLocale().toString(qulonglong(count)));
            cell->setForeground(theme().ink);
        }
        setItem(row, column++, cell);
    }
}

QWidget* ClassTable::makeNameCell(const std::string& name)
{
    const QString text = QString::fromStdString(name);
    const bool isGood = name == m_session.found()->report.goodClass;
    auto* label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    label->setFont(uiFont(13, true));
    label->setText(label->fontMetrics().elidedText(text, Qt::ElideMiddle, kMaxClassNameWidth.rounded()));
    label->setToolTip(text);
    auto* good = new QPushButton(isGood ? tr("good parts") : tr("mark as good"));
    setRole(good, "badge");
    good->setFont(uiFont(12));
    good->setCheckable(true);
    good->setChecked(isGood);
    good->setAccessibleName(tr("%1 is the good class").arg(text));
    good->setToolTip(tr("Missed defects and false alarms are counted against the good class."));
    connect(good, &QPushButton::clicked, this, [this, name](bool isChecked) {
        ImportSpec import = *m_session.requested().dataset.import;
        import.goodClass = isChecked ? name : std::string(kNone);
        m_session.setImport(import);
    });
    auto* cell = new QWidget;
    auto* row = new QHBoxLayout(cell);
    row->setContentsMargins(6, 0, 24, 0);
    row->addWidget(label);
    row->addWidget(good);
    row->addStretch();
    return cell;
}

/// The examples get the width that the names and numbers leave.
void ClassTable::fitColumns()
{
    int remaining = viewport()->width() - columnWidth(kClassNameColumn);
    for (int column = kFirstCountColumn; column < columnCount(); ++column) {
        const int needed = std::max(kMinCountWidth.rounded(), horizontalHeader()->sectionSizeHint(column));
        setColumnWidth(column, needed);
        remaining -= needed;
    }
    setColumnWidth(kClassExamplesColumn, std::max(kMinExamplesWidth.rounded(), remaining));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/comparison_view.h"

#include "engine/report/comparison_report.h"
#include "engine/run/scenario/parser.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/plot/plot_view.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QTableWidget>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kArmRowHeight(21);
constexpr int kMaxVisibleArms = 9;  // A grid of three by three values fits without scrolling.
constexpr int kVerdictTextPx = 16;

}  // namespace

ComparisonView::ComparisonView(QWidget* parent)
    : QWidget(parent),
      m_verdict(makeRoleLabel(QStringLiteral("title"), this)),
      m_conditions(makeRoleLabel(QStringLiteral("muted"), this)),
      m_chart(new PlotView(this)),
      m_table(new QTableWidget(this)),
      m_warning(makeRoleLabel(QStringLiteral("warning"), this)),
      m_note(makeRoleLabel(QStringLiteral("muted"), this))
{
    for (QLabel* label : {m_verdict, m_conditions, m_warning}) {
        label->setTextFormat(Qt::PlainText);  // The names come from files.
    }
    m_chart->setAccessibleName(tr("Chart of the comparison"));
    m_table->setAccessibleName(tr("Table of the comparison"));
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->setTabKeyNavigation(false);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setMinimumSectionSize(0);
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->horizontalHeader()->setSectionsClickable(false);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(4);
    column->addWidget(m_verdict);
    column->addWidget(m_conditions);
    column->addWidget(m_chart, 1);
    column->addWidget(m_table);
    column->addWidget(m_warning);
    column->addWidget(m_note);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ComparisonView::applySizes);
}

void ComparisonView::setResult(const ComparisonResult& result, const Scenario& experiment)
{
    const Scenario& scenario = result.plan.firstScenario;
    m_verdict->setText(engineText(result.verdict));
    QStringList conditions = {titleWithDataNote(scenario)};
    if (result.plan.protocols.size() == 1) {
        conditions << protocolText(scenario.protocol.id);
    }
    if (const Result<Scenario> common = parseScenario(result.plan.scenario);
        common && common->name == experiment.name) {
        std::vector<std::string> namedElsewhere = result.plan.keys;
        namedElsewhere.insert(namedElsewhere.end(), {"protocol.id", "clock"});
        conditions << RunTexts::settingDifferences(*common, experiment, namedElsewhere);
    }
    conditions << (scenario.clock == Clock::simulated ? tr("Simulated time") : tr("Real time"))
               << tr("Seeds: %1").arg(result.plan.seeds.size());
    m_conditions->setText(conditions.join(QStringLiteral(" · ")));

    const bool hasRuns = std::ranges::any_of(result.arms, [](const ArmResult& arm) { return arm.runs > 0; });
    m_chart->setFigure(hasRuns ? report::armFigures(result).front() : report::Figure(report::HeatMap()));
    showTable(report::armTable(result));
    showWarnings(result);
    applySizes();
}

void ComparisonView::showTable(const report::Table& table)
{
    m_table->setRowCount(int(table.rows.size()));
    m_table->setColumnCount(int(table.columns.size()));
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        const auto makeItem = [&](const LocalizedText& text) {
            auto* item = new QTableWidgetItem(engineText(text));
            item->setToolTip(item->text());
            item->setTextAlignment(Qt::AlignVCenter |
                                   (table.columns[column].isNumber ? Qt::AlignRight : Qt::AlignLeft));
            return item;
        };
        m_table->setHorizontalHeaderItem(int(column), makeItem(table.columns[column].title));
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
            m_table->setItem(int(row), int(column), makeItem(table.rows[row].cells[column]));
        }
    }
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_note->setText(engineText(table.note));
}

/// Only the first warning is spelled out, because many would leave no room for the chart.
void ComparisonView::showWarnings(const ComparisonResult& result)
{
    QStringList warnings;
    for (const ArmResult& arm : result.arms) {
        for (const LocalizedText& warning : arm.warnings) {
            warnings << engineText(warning);
        }
    }
    m_warning->setVisible(!warnings.isEmpty());
    m_warning->setText(warnings.size() > 1 ? tr("%1 Point here to see all warnings.").arg(warnings.front())
                                           : warnings.value(0));
    m_warning->setToolTip(warnings.join(u'\n'));
    m_warning->setAccessibleDescription(m_warning->toolTip());
}

void ComparisonView::applySizes()
{
    m_verdict->setFont(uiFont(kVerdictTextPx, true));
    m_table->verticalHeader()->setDefaultSectionSize(kArmRowHeight.rounded());
    m_table->ensurePolished();
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() +
                            std::min(m_table->rowCount(), kMaxVisibleArms) * kArmRowHeight.rounded() + 2);
}

}  // namespace gossip::ui

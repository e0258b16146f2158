// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_page.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/comparison_report.h"
#include "engine/scenario/rule_file.h"
#include "ui/common/block_view.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/compare_controls.h"
#include "ui/compare/compare_session.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QDir>
#include <QProgressBar>
#include <QPushButton>

#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kCompareSidebarWidth(250);
constexpr Px kCompareProgressWidth(180);
constexpr int kCompareProgressSteps = 1000;

/// A synchronous protocol is compared with gossip, and any other with all-reduce.
std::string defaultRivalOf(const std::string& protocolId)
{
    return findProtocol(protocolId)->barrier ? "gosgd" : "allreduce";
}

}  // namespace

ComparePage::ComparePage(CompareSession& session, const LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_lab(lab),
      m_origin(makeRoleLabel(QStringLiteral("muted"), nullptr)),
      m_controls(new CompareControls(session.form(), m_origin)),
      m_sidebar(scrollable(m_controls)),
      m_start(new QPushButton),
      m_stop(new QPushButton(tr("Stop"))),
      m_progress(new QProgressBar),
      m_activity(makeRoleLabel(QString(), nullptr)),
      m_export(new QPushButton(tr("Export…"))),
      m_hint(makeRoleLabel(QStringLiteral("muted"), nullptr)),
      m_view(new BlockView(BlockView::Style::page))
{
    m_origin->setTextFormat(Qt::PlainText);
    m_hint->setText(tr("One race can be luck. Repeat it, or choose on the left what else to compare."));
    m_hint->setAlignment(Qt::AlignCenter);
    auto* sheet = new QFrame;
    setRole(sheet, "sheet");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(0);
    row->addWidget(m_sidebar);
    row->addWidget(sheet, 1);
    auto* column = new QVBoxLayout(sheet);
    column->setContentsMargins(20, 10, 20, 10);
    column->setSpacing(12);
    column->addLayout(makeBar());
    column->addWidget(m_hint, 1);
    column->addWidget(m_view, 1);

    connect(m_controls, &CompareControls::failed, &session, &CompareSession::failed);
    connect(m_controls, &CompareControls::edited, this, &ComparePage::refresh);
    connect(&session, &CompareSession::changed, this, &ComparePage::refresh);
    connect(&session, &CompareSession::exported, this,
            [this](const QString& path) { m_activity->setText(tr("Saved %1").arg(QDir::toNativeSeparators(path))); });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ComparePage::refresh);
    connect(&lab, &LabSession::settingsChanged, this, &ComparePage::showOrigin);
    connect(&lab, &LabSession::runsChanged, this, &ComparePage::showOrigin);
    showOrigin();
}

QLayout* ComparePage::makeBar()
{
    setRole(m_start, "primary");
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress of the comparison"));
    m_activity->setTextFormat(Qt::PlainText);
    connect(m_start, &QPushButton::clicked, this, &ComparePage::start);
    connect(m_stop, &QPushButton::clicked, &m_session, &CompareSession::stop);
    connect(m_export, &QPushButton::clicked, this, &ComparePage::exportResult);
    auto* bar = new QHBoxLayout;
    bar->setSpacing(8);
    bar->addWidget(m_start);
    bar->addWidget(m_stop);
    bar->addSpacing(12);
    bar->addWidget(m_progress);
    bar->addWidget(m_activity, 1);
    bar->addWidget(m_export);
    return bar;
}

void ComparePage::start()
{
    const LabSession::Setup setup = m_lab.shownSetup();
    const Result<ScenarioDocument>& document = setup.document;
    if (!document) {
        Q_EMIT m_session.failed(engineText(document.error()));
        return;
    }
    CompareForm& form = m_session.form();
    if (form.isSelected(kRuleId)) {
        // The Lab writes the rule into its document only while it uses it.
        const bool isInDocument = document->scenario().protocol.id == kRuleId || setup.rival == kRuleId;
        const std::string text = isInDocument ? ruleOf(*document) : m_lab.rules().text();
        form.labRule = m_lab.rules().versionOf(text);
    }
    m_session.start(*document, m_lab.settings().experiment());
}

void ComparePage::exportResult()
{
    if (!m_session.canExport()) {
        Q_EMIT m_session.failed(tr("There is nothing to export yet. Start a comparison, and wait until it has ended."));
        return;
    }
    const QStringList formats = {tr("Report (*.pdf)"), tr("Table (*.csv)"), tr("Excel workbook (*.xlsx)"),
                                 tr("Chart (*.png)"), tr("Chart (*.svg)")};
    const QString suggested = QDir::home().filePath(QDir(m_session.folder()).dirName());
    const QString path = askWhereToSave(this, tr("Export"), suggested, formats.join(QStringLiteral(";;")));
    if (!path.isEmpty()) {
        m_session.exportTo(path);
    }
}

QString ComparePage::activityText() const
{
    const ComparisonProgress& progress = m_session.comparison().progress();
    switch (m_session.comparison().phase()) {
    case ComparisonController::Phase::idle:
        return m_session.isExporting() ? tr("Saving…") : QString();
    case ComparisonController::Phase::preparing:
        return tr("Reading the data…");
    case ComparisonController::Phase::stopping:
        return tr("Saving what has been trained so far…");
    case ComparisonController::Phase::running:
        break;
    }
    if (!progress.secondsLeft) {
        return {};
    }
    // Whole minutes keep the text from fluctuating with the estimate.
    if (*progress.secondsLeft < 60.0) {
        return tr("Less than a minute left");
    }
    return tr("About %1 min left").arg(std::lround(*progress.secondsLeft / 60.0));
}

void ComparePage::showEvent(QShowEvent*)
{
    showOrigin();  // The run in progress may have received further faults.
}

void ComparePage::showOrigin()
{
    const LabSession::Setup setup = m_lab.shownSetup();
    const Scenario& settings = setup.document ? setup.document->scenario() : m_lab.settings().scenario();
    const QString origin = setup.run ? RunTexts::name(*setup.run) : protocolText(settings.protocol.id);
    m_origin->setText(tr("From the Lab: %1, %2").arg(scenarioTitle(settings), origin));
    m_controls->disableUnusedSettings(settings);
    const std::string rival = setup.rival.empty() ? defaultRivalOf(settings.protocol.id) : setup.rival;
    m_controls->followLab({settings.protocol.id, rival});
    m_origin->setToolTip(tr("Comparisons repeat the Lab's selected run with its faults and slider changes, or use the "
                            "settings that you have changed since. They run in simulated time."));
}

/// If the result is based on the Lab's example, its subtitle names the settings that were changed for all variants.
void ComparePage::showResult(const ComparisonResult& result)
{
    const Scenario& scenario = result.plan.firstScenario;
    const Scenario& experiment = m_lab.settings().experiment().scenario();
    QStringList conditions = {titleWithDataNote(scenario)};
    if (result.plan.protocols.size() == 1) {
        conditions << protocolText(scenario.protocol.id);
    }
    const Scenario& common = result.plan.scenario.scenario();
    if (common.name == experiment.name) {
        // The varied keys appear in the names of the variants. The clock and the limits are left out because the
        // comparison changes them itself.
        std::vector<std::string> namedElsewhere = result.plan.keys;
        namedElsewhere.insert(namedElsewhere.end(),
                              {"clock", "stop.seconds", "stop.steps", "stop.epochs", "stop.target_accuracy"});
        conditions << RunTexts::settingDifferences(common, experiment, namedElsewhere);
    }
    if (!scenario.faults.empty()) {
        conditions << tr("Faults and changes: %1").arg(scenario.faults.size());
    }
    conditions << (scenario.clock == Clock::simulated ? tr("Simulated time") : tr("Real time"))
               << tr("Seeds: %1").arg(result.plan.seeds.size());
    report::Blocks blocks = report::comparisonOverview(result);
    const LocalizedText subtitle = literalText(conditions.join(QStringLiteral(" · ")));
    // The first block is the headline.
    blocks.insert(blocks.begin() + 1, report::Paragraph{report::Paragraph::Kind::note, {subtitle}});
    m_view->setBlocks(std::move(blocks));
}

void ComparePage::refresh()
{
    const ComparisonController& comparison = m_session.comparison();
    const bool isActive = m_session.isActive();
    const bool isRunning = comparison.phase() == ComparisonController::Phase::running;
    m_sidebar->setFixedWidth(kCompareSidebarWidth.rounded());
    const CompareForm& form = m_session.form();
    m_start->setText(form.repeatsRace() ? tr("Repeat this race with %1 seeds").arg(form.seeds) : tr("Start"));
    m_start->setEnabled(!isActive);
    m_stop->setEnabled(isActive && comparison.phase() != ComparisonController::Phase::stopping);
    m_export->setEnabled(m_session.canExport());
    m_activity->setText(activityText());
    m_progress->setFixedWidth(kCompareProgressWidth.rounded());
    m_progress->setVisible(isActive || m_session.isExporting());
    if (isRunning) {
        m_progress->setMaximum(kCompareProgressSteps);
        m_progress->setValue(int(comparison.progress().fraction * kCompareProgressSteps));
    } else {
        m_progress->setMaximum(0);  // Without a maximum, the bar shows only activity.
        m_progress->setValue(0);
    }

    if (m_session.result() && m_session.result() != m_shown) {
        showResult(*m_session.result());
    }
    m_shown = m_session.result();
    m_hint->setVisible(!m_shown);
    m_view->setVisible(m_shown != nullptr);
}

}  // namespace gossip::ui

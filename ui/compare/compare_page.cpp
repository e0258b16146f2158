// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/compare_page.h"

#include "engine/core/spec/site_conditions.h"
#include "engine/core/text/joined_texts.h"
#include "engine/report/comparison_report.h"
#include "engine/report/search_report.h"
#include "engine/scenario/rule_file.h"
#include "ui/common/block_view.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/compare_controls.h"
#include "ui/compare/compare_session.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QDir>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kCompareSidebarWidth(250);
constexpr Px kCompareProgressWidth(180);
constexpr int kCompareProgressSteps = 1000;

/// Returns the keys that a comparison sets by itself, so that they do not count as differences from the Lab.
std::vector<std::string> keysSetByComparisons()
{
    return {"clock",
            "stop.seconds",
            "stop.steps",
            "stop.epochs",
            "stop.target_accuracy",
            "dataset.split.validation_share",
            "workload",
            "workload_options.dimension",
            "evaluation.every_s",
            "recording.every_s"};
}

bool isSameExperiment(const Scenario& compared, const Scenario& lab)
{
    return compared.name == lab.name && RunTexts::settingDifferences(compared, lab, keysSetByComparisons()).isEmpty();
}

}  // namespace

ComparePage::ComparePage(CompareSession& session, LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_lab(lab),
      m_controls(new CompareControls(session.form(), lab)),
      m_sidebar(scrollable(m_controls)),
      m_start(new QPushButton(tr("Start"))),
      m_stop(new QPushButton(tr("Stop"))),
      m_resume(new QPushButton(tr("Resume"))),
      m_progress(new QProgressBar),
      m_activity(makeRoleLabel(QString(), nullptr)),
      m_try(new QPushButton(tr("Try in the Lab"))),
      m_export(new QPushButton(tr("Export…"))),
      m_hint(makeRoleLabel(QStringLiteral("muted"), nullptr)),
      m_headline(new BlockView(BlockView::Style::plain)),
      m_assumptions(makePlainLabel({}, "muted")),
      m_largerModel(new QPushButton(tr("What if the model were larger?"))),
      m_measures(new QButtonGroup(this)),
      m_view(new BlockView(BlockView::Style::page))
{
    m_sidebar->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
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
    column->addLayout(makeAnswer());
    column->addWidget(m_view, 1);

    connect(m_controls, &CompareControls::failed, &session, &CompareSession::failed);
    connect(m_controls, &CompareControls::edited, this, &ComparePage::refresh);
    connect(&session, &CompareSession::changed, this, &ComparePage::refresh);
    connect(&session, &CompareSession::exported, this,
            [this](const QString& path) { m_activity->setText(tr("Saved %1").arg(QDir::toNativeSeparators(path))); });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ComparePage::refresh);
    connect(m_view, &BlockView::selectionChanged, this, &ComparePage::refreshBar);
    refresh();
}

QLayout* ComparePage::makeBar()
{
    setRole(m_start, "primary");
    m_try->setToolTip(
        tr("Gives the Lab the recommended setting, or the finalist that you have selected in the chart."));
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress of the comparison"));
    m_activity->setTextFormat(Qt::PlainText);
    connect(m_start, &QPushButton::clicked, this, &ComparePage::start);
    connect(m_stop, &QPushButton::clicked, &m_session, &CompareSession::stop);
    connect(m_resume, &QPushButton::clicked, &m_session, &CompareSession::resume);
    connect(m_try, &QPushButton::clicked, this, &ComparePage::tryInLab);
    connect(m_export, &QPushButton::clicked, this, &ComparePage::exportResult);
    auto* bar = new QHBoxLayout;
    bar->setSpacing(8);
    bar->addWidget(m_start);
    bar->addWidget(m_stop);
    bar->addWidget(m_resume);
    bar->addSpacing(12);
    bar->addWidget(m_progress);
    bar->addWidget(m_activity, 1);
    bar->addWidget(m_try);
    bar->addWidget(m_export);
    return bar;
}

QLayout* ComparePage::makeAnswer()
{
    setRole(m_largerModel, "link");
    connect(m_largerModel, &QPushButton::clicked, m_controls, &CompareControls::askAboutLargerModel);
    auto* assumptions = new QHBoxLayout;
    assumptions->setSpacing(14);
    assumptions->addWidget(m_assumptions, 1);
    assumptions->addWidget(m_largerModel, 0, Qt::AlignTop);
    using report::SweepMeasure;
    for (const SweepMeasure measure : {SweepMeasure::time, SweepMeasure::traffic, SweepMeasure::quality}) {
        auto* button = new QRadioButton;
        button->setToolTip(tr("What the chart shows."));
        m_measures->addButton(button, int(measure));
        assumptions->addWidget(button, 0, Qt::AlignBottom);
    }
    connect(m_measures, &QButtonGroup::idClicked, this, [this](int measure) {
        m_session.setSweepMeasure(SweepMeasure(measure));
        showResult(*m_shown);
    });
    auto* answer = new QVBoxLayout;
    answer->setSpacing(4);
    answer->addWidget(m_headline);
    answer->addLayout(assumptions);
    return answer;
}

void ComparePage::repeatLabRun()
{
    if (m_session.isActive()) {
        Q_EMIT m_session.failed(tr("Another comparison is running. Wait for it or stop it, and then ask again."));
        return;
    }
    m_controls->setQuestion(CompareForm::Question::luck);
    start();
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
    // The Lab writes the rule into its document only while it uses it.
    const bool isInDocument = document->scenario().protocol.id == kRuleId || setup.rival == kRuleId;
    if (form.usesLabRule(document->scenario())) {
        form.labRule = m_lab.rules().versionOf(isInDocument ? ruleOf(*document) : m_lab.rules().text());
    }
    m_session.start(*document, m_lab.settings().experiment());
}

/// The Lab keeps its runs, its rival and its clock if the comparison was made from the settings that it still has.
void ComparePage::tryInLab()
{
    const Settings settings = settingsForRace(*m_shown, m_view->selectedMarker());
    const Result<ScenarioDocument> compared = m_shown->plan.scenario.with(settings);
    if (!compared) {
        Q_EMIT m_session.failed(engineText(compared.error()));
        return;
    }
    const Result<ScenarioDocument> edited = m_lab.settings().document().with(settings);
    if (edited && !m_lab.lesson().isActive() && isSameExperiment(compared->scenario(), edited->scenario())) {
        m_lab.settings().setDocument(*edited);
    } else {
        Q_EMIT experimentRequested(*compared);
    }
    Q_EMIT labRequested();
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

/// Returns true if the sidebar describes another example, another network or other faults than the result had.
bool ComparePage::hasLabMovedOn() const
{
    if (!m_shown) {
        return false;
    }
    Result<ScenarioDocument> document = m_lab.shownSetup().document;
    if (document && m_shown->sweptKey) {
        document = document->withSitesFollowing(*m_shown->sweptKey);
    }
    if (!document) {
        return false;
    }
    const Scenario& present = document->scenario();
    const Scenario& compared = m_shown->plan.scenario.scenario();
    return present.name != compared.name || present.interventions != compared.interventions ||
           present.sites != compared.sites || gossip::conditionsOf(present) != gossip::conditionsOf(compared) ||
           RunTexts::network(present) != RunTexts::network(compared);
}

QString ComparePage::activityText() const
{
    const ComparisonProgress& progress = m_session.comparison().progress();
    switch (m_session.comparison().phase()) {
    case ComparisonController::Phase::idle:
        if (m_session.isExporting()) {
            return tr("Saving…");
        }
        if (m_session.isReading()) {
            return tr("Reading the results…");
        }
        return hasLabMovedOn() ? tr("This result is not for the Lab’s present setup.") : QString();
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

QString ComparePage::hintText() const
{
    const CompareForm& form = m_session.form();
    switch (form.question) {
    case CompareForm::Question::luck:
        return tr("One race can be luck. Start repeats it with %1 seeds.").arg(form.seeds);
    case CompareForm::Question::recommendation:
        return tr("Enter your links under “My network…”. Start then finds the best setting of each protocol, and "
                  "recommends one.");
    case CompareForm::Question::whatIf:
        return tr("Choose a setting and its values. Start runs each protocol with each value.");
    case CompareForm::Question::troubles:
        return tr("Start runs these protocols and those with a server as they are set, and again on lossy links, with "
                  "one slow PC and with dropouts.");
    }
    return {};
}

/// If the result is based on the Lab's example, this names the settings that were changed for all variants.
QString ComparePage::conditionsOf(const ComparisonResult& result) const
{
    const Scenario& scenario = result.plan.firstScenario;
    const Scenario& experiment = m_lab.settings().experiment().scenario();
    QStringList conditions = {titleWithDataNote(scenario)};
    if (result.plan.protocols.size() == 1) {
        conditions << protocolText(scenario.protocol.id);
    }
    const Scenario& common = result.plan.scenario.scenario();
    if (result.plan.searches) {  // It replaces the Lab's rates, so naming those would mislead.
        conditions << RunTexts::workerCount(common.workers.count);
    } else if (common.name == experiment.name) {
        // The varied keys appear in the names of the variants.
        std::vector<std::string> namedElsewhere = keysSetByComparisons();
        namedElsewhere.insert(namedElsewhere.end(), result.plan.keys.begin(), result.plan.keys.end());
        conditions << RunTexts::settingDifferences(common, experiment, namedElsewhere);
    }
    conditions << (scenario.clock == Clock::simulated ? tr("Simulated time") : tr("Real time"))
               << tr("Seeds: %1").arg(result.plan.seeds.size());
    return conditions.join(QStringLiteral(" · "));
}

void ComparePage::offerMeasures(const ComparisonResult& result)
{
    const std::vector<report::SweepMeasure> measures = report::sweepMeasuresOf(result);
    for (QAbstractButton* button : m_measures->buttons()) {
        const auto measure = report::SweepMeasure(m_measures->id(button));
        button->setText(engineText(report::sweepMeasureName(result, measure)));
        button->setVisible(std::ranges::count(measures, measure) > 0);
    }
    for (const report::SweepMeasure measure : measures) {
        if (measure == measures.front() || measure == m_session.sweepMeasure()) {
            m_measures->button(int(measure))->setChecked(true);
        }
    }
}

void ComparePage::showResult(const ComparisonResult& result)
{
    using Kind = report::Paragraph::Kind;
    report::Blocks headline{report::Paragraph{Kind::headline, {result.verdict}}};
    if (!result.explanation.empty()) {  // A line for each sentence would leave the chart too little room.
        report::addParagraph(headline, Kind::plain,
                             {joinedTexts(QT_TRANSLATE_NOOP("engine", "%1 %2"), result.explanation)});
    }
    m_headline->setBlocks(std::move(headline));

    const std::optional<LocalizedText> assumptions = report::decidingAssumptions(result);
    QStringList smallPrint = {conditionsOf(result)};
    if (assumptions) {
        smallPrint.prepend(engineText(*assumptions));
        const double labStepMs = m_lab.settings().scenario().workers.stepMs;
        if (m_lab.settings().hasAssumedStepTime() && labStepMs == result.plan.firstScenario.workers.stepMs) {
            smallPrint.front() += u' ' + tr("“My network…” measures the real step time.");
        }
    }
    m_assumptions->setText(smallPrint.join(u'\n'));
    m_largerModel->setVisible(assumptions.has_value());

    offerMeasures(result);
    report::Blocks blocks = report::comparisonOverview(result, m_session.sweepMeasure());
    blocks.erase(blocks.begin());  // That is the headline.
    m_view->setBlocks(std::move(blocks));
}

void ComparePage::refreshBar()
{
    const ComparisonController& comparison = m_session.comparison();
    const bool isActive = m_session.isActive();
    const bool isRunning = comparison.phase() == ComparisonController::Phase::running;
    m_start->setEnabled(!isActive);
    m_stop->setVisible(isActive);
    m_stop->setEnabled(comparison.phase() != ComparisonController::Phase::stopping);
    m_resume->setVisible(m_session.canResume());
    m_try->setVisible(m_shown && m_shown->plan.searches);
    m_try->setEnabled(m_shown && !settingsForRace(*m_shown, m_view->selectedMarker()).empty());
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
}

void ComparePage::refresh()
{
    m_sidebar->setFixedWidth(kCompareSidebarWidth.rounded());
    if (m_session.folder() != m_shownFolder) {
        m_shownFolder = m_session.folder();
        m_view->setBlocks({});  // This also forgets the selected point.
    }
    if (m_session.result() && m_session.result() != m_shown) {
        showResult(*m_session.result());
    }
    m_shown = m_session.result();
    m_hint->setText(hintText());
    m_hint->setVisible(!m_shown);
    for (QWidget* part : std::initializer_list<QWidget*>{m_headline, m_assumptions, m_view}) {
        part->setVisible(m_shown != nullptr);
    }
    if (!m_shown) {
        m_largerModel->hide();
        std::ranges::for_each(m_measures->buttons(), &QWidget::hide);
    }
    refreshBar();
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/results_page.h"

#include "ui/common/cluster/cluster_result_view.h"
#include "ui/common/engine_text.h"
#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/report_dialog.h"
#include "ui/common/rotated_header.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/metric_cards.h"
#include "ui/results/cost_panel.h"
#include "ui/results/export_panel.h"
#include "ui/results/failure_panel.h"
#include "ui/results/inspection_panel.h"
#include "ui/results/mistakes_panel.h"
#include "ui/results/prediction_panel.h"
#include "ui/results/site_scores_panel.h"
#include "ui/session/run_history.h"

#include <gossip/metrics/class_scores.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/report/run_page.h>
#include <gossip/run_store/cluster_result_text.h>

#include <QDir>
#include <QFrame>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

namespace gossip::ui {

namespace {

constexpr int kMetricsRefreshMs = 250;
constexpr Px kResultRowHeight(20);
constexpr Px kMaxResultsWidth(1800);  // On a wider page, related items would be too far apart.
constexpr int kMaxRowsWithoutScrolling = 16;

QTableView* makeResultTable(QWidget* parent, QAbstractItemModel* model)
{
    auto* made = new QTableView(parent);
    made->setModel(model);
    made->setEditTriggers(QAbstractItemView::NoEditTriggers);
    made->setTabKeyNavigation(false);
    made->setShowGrid(false);
    made->setWordWrap(false);
    made->setCornerButtonEnabled(false);
    return made;
}

/// Returns what the key figures of a run need while it has no summary.
gossip::Summary summarySoFar(const RunOverview& overview)
{
    gossip::Summary summary;
    summary.outcome = gossip::RunState::running;
    summary.final.metrics.timeS = overview.timeS;
    summary.final.metrics.bytesSent = overview.bytesSent;
    summary.final.metrics.consensusDistance = overview.consensusDistance;
    summary.final.groups = overview.islands;
    summary.final.averagedModelAttainable = overview.averagedModelAttainable;
    summary.final.metrics.testAccuracy = summary.final.metrics.balancedAccuracy = overview.accuracy;
    summary.final.metrics.workerAccuracyMin = summary.final.metrics.workerBalancedAccuracyMin =
        overview.workerAccuracyMin;
    summary.target = overview.targetAccuracy;
    summary.timeToTargetS = overview.targetReachedS;
    return summary;
}

}  // namespace

ResultsPage::ResultsPage(RunHistory* history, ScenarioDocument* document, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_run(history->run()),
      m_scores(new ClassScoreModel(this)),
      m_confusion(new ConfusionModel(this)),
      m_tabs(new QTabWidget(this)),
      m_inspection(new InspectionPanel(m_run, document, m_tabs)),
      m_confidentMistakes(new MistakesPanel(m_run, document, m_tabs))
{
    setObjectName(QStringLiteral("page"));
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(makeEmptyPage());
    m_stack->addWidget(makeContentPage());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    auto* failure = new FailurePanel(m_run, this);
    connect(failure, &FailurePanel::remedyRequested, this, &ResultsPage::remedyRequested);
    column->addWidget(failure);
    column->addWidget(m_stack, 1);
    column->addStretch();
    connectRun();
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ResultsPage::updateSizes);
    updateSizes();
    retranslate();
    if (m_run->hasRun()) {
        onRunStarted();
    }
    onLanguageChange(this, [this] { retranslate(); });
}

void ResultsPage::setAdvanced(bool advanced)
{
    m_isAdvanced = advanced;
    m_compare->setVisible(advanced);
    m_costs->setVisible(advanced);
    m_exports->setAdvanced(advanced);
    showMetrics();
    showMistakes();
}

void ResultsPage::setStudyRun(const QString& folder)
{
    m_studyRun = folder;
}

bool ResultsPage::showsStudyRun() const
{
    return m_run->hasRun() && !m_studyRun.isEmpty() && m_run->folder() == m_studyRun;
}

QWidget* ResultsPage::makeEmptyPage()
{
    auto* page = new QWidget(this);
    m_emptyText = makeRoleLabel(QStringLiteral("muted"), page);
    m_emptyText->setAlignment(Qt::AlignCenter);
    auto* column = new QVBoxLayout(page);
    column->addStretch();
    column->addWidget(m_emptyText);
    column->addStretch();
    return page;
}

QWidget* ResultsPage::makeContentPage()
{
    auto* page = new QWidget(this);
    m_conditions = makeRoleLabel(QStringLiteral("muted"), page);
    m_conditions->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeTabs();
    auto* frame = makePanel(page);
    m_exports = new ExportPanel(m_run, frame);
    m_exports->setRuleProvider([this] { return m_inspection->rule(); });
    auto* framed = new QVBoxLayout(frame);
    framed->setContentsMargins(12, 8, 12, 8);
    framed->addWidget(m_exports);

    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    m_clusterResult = new ClusterResultView(page);
    column->addWidget(m_clusterResult);
    m_singlePcNote = makeRoleLabel(QStringLiteral("title"), page);
    m_singlePcNote->setObjectName(QStringLiteral("singlePcNote"));
    column->addWidget(m_singlePcNote);
    m_studyNote = makeRoleLabel(QStringLiteral("title"), page);
    m_studyNote->setObjectName(QStringLiteral("studyRunNote"));
    column->addWidget(m_studyNote);
    column->addWidget(makeMetricCards());
    m_details = makeRoleLabel(QString(), page);
    m_details->setTextFormat(Qt::PlainText);
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addWidget(m_details);
    m_report = new QPushButton(page);
    m_report->setObjectName(QStringLiteral("makeReport"));
    setRole(m_report, "primary");
    connect(m_report, &QPushButton::clicked, this, &ResultsPage::makeReport);
    m_compare = new QPushButton(page);
    m_compare->setObjectName(QStringLiteral("compareWithRuns"));
    connect(m_compare, &QPushButton::clicked, this, [this] { Q_EMIT folderComparisonRequested(m_run->folder()); });
    auto* about = new QHBoxLayout;
    about->addWidget(m_conditions, 1);
    about->addWidget(m_compare, 0, Qt::AlignTop);
    about->addWidget(m_report, 0, Qt::AlignTop);
    column->addLayout(about);
    m_siteScores = new SiteScoresPanel(m_run, page);
    connect(m_siteScores, &SiteScoresPanel::studyRequested, this, &ResultsPage::studyRequested);
    column->addWidget(m_siteScores);
    column->addWidget(m_tabs, 1);
    column->addStretch();
    m_costs = new CostPanel(m_run, page);
    column->addWidget(m_costs);
    connect(m_inspection, &InspectionPanel::outcomeChanged, m_costs, [this] {
        m_costs->setInspectionOutcome(m_inspection->lineOutcome());
        showConfusionNote();
        showMetrics();
    });
    column->addWidget(frame);
    return page;
}

QWidget* ResultsPage::makeMetricCards()
{
    auto* box = new QWidget(this);
    box->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);  // It stays at the top when the tabs are hidden.
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    for (MetricCard*& card : m_cards) {
        card = new MetricCard(box);
        row->addWidget(card, 1);
    }
    return box;
}

void ResultsPage::makeTabs()
{
    m_tabs->setObjectName(QStringLiteral("resultTabs"));
    auto* classes = new QWidget(m_tabs);
    auto* tables = new QHBoxLayout(classes);
    tables->setContentsMargins(0, 8, 0, 0);
    tables->setSpacing(8);
    tables->addWidget(makeScores(), 11);
    tables->addWidget(makeConfusions(), 12);
    m_tabs->addTab(classes, QString());
    m_tabs->addTab(m_inspection, QString());
    m_tabs->addTab(m_confidentMistakes, QString());
    auto* predictionPanel = new PredictionPanel(
        m_run, [this] { return m_inspection->rule(); }, m_tabs);
    m_tabs->addTab(predictionPanel, QString());
    connect(m_confidentMistakes, &MistakesPanel::explanationRequested, predictionPanel,
            [this, predictionPanel](std::size_t image) {
                m_tabs->setCurrentWidget(predictionPanel);
                predictionPanel->predictTestImage(image, m_evaluatedWorker);
            });
    connect(m_tabs, &QTabWidget::tabBarClicked, this, [this] {
        m_autoOpenInspection = false;
        // Otherwise the focus would move on from the hidden tab to a control further down, and scroll the page there.
        m_tabs->setFocus(Qt::MouseFocusReason);
    });
    connect(m_inspection, &InspectionPanel::inspectionChanged, this, [this] {
        if (m_inspection->inspection() && std::exchange(m_autoOpenInspection, false)) {
            m_tabs->setCurrentWidget(m_inspection);
        }
    });
}

QFrame* ResultsPage::makeScores()
{
    QFrame* frame = makePanel(this);
    m_scoresTitle = makeRoleLabel(QStringLiteral("title"), frame);
    m_scoreTable = makeResultTable(frame, m_scores);
    m_scoreTable->setObjectName(QStringLiteral("scoreTable"));
    m_scoreTable->verticalHeader()->hide();
    m_scoreTable->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_scoreTable->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_scoreTable->horizontalHeader()->setHighlightSections(false);
    m_scoreTable->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_scoreTable->horizontalHeader()->setSectionResizeMode(ClassScoreModel::Name, QHeaderView::Stretch);
    m_comparison = makeRoleLabel(QString(), frame);
    m_comparison->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_scoresEmpty = makeRoleLabel(QStringLiteral("muted"), frame);
    m_scoresEmpty->setAlignment(Qt::AlignCenter);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 8, 12, 8);
    column->addWidget(m_scoresTitle);
    column->addWidget(m_scoresEmpty, 1);
    column->addWidget(m_scoreTable, 1);
    column->addWidget(m_comparison);
    return frame;
}

QFrame* ResultsPage::makeConfusions()
{
    QFrame* frame = makePanel(this);
    m_confusionTitle = makeRoleLabel(QStringLiteral("title"), frame);
    m_confusionNote = makeRoleLabel(QStringLiteral("muted"), frame);
    m_confusionEmpty = makeRoleLabel(QStringLiteral("muted"), frame);
    m_confusionEmpty->setAlignment(Qt::AlignCenter);
    m_confusionTable = makeResultTable(frame, m_confusion);
    m_confusionTable->setObjectName(QStringLiteral("confusionTable"));
    m_confusionTable->setHorizontalHeader(new RotatedHeader(m_confusionTable));
    m_confusionTable->setSelectionMode(QAbstractItemView::NoSelection);
    for (QHeaderView* header : {m_confusionTable->horizontalHeader(), m_confusionTable->verticalHeader()}) {
        header->setMinimumSectionSize(kResultRowHeight.rounded());
        header->setSectionResizeMode(QHeaderView::Stretch);
    }
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 8, 12, 8);
    column->addWidget(m_confusionTitle);
    column->addWidget(m_confusionNote);
    column->addWidget(m_confusionEmpty, 1);
    column->addWidget(m_confusionTable, 1);
    return frame;
}

void ResultsPage::connectRun()
{
    connect(m_run, &RunSession::started, this, &ResultsPage::onRunStarted);
    connect(m_history, &RunHistory::updateAdded, this, [this] {
        m_overview = m_history->newestOverview();
        if (isVisible() && m_sinceRefresh.hasExpired(kMetricsRefreshMs)) {
            showMetrics();
        }
    });
    connect(m_run, &RunSession::ended, this, &ResultsPage::onRunEnded);
    connect(m_run, &RunSession::phaseChanged, m_exports, &ExportPanel::refresh);
    connect(m_run, &RunSession::phaseChanged, this, &ResultsPage::showMetrics);
    connect(m_run, &RunSession::failureChanged, this, &ResultsPage::showFailure);
    connect(m_exports, &ExportPanel::evaluated, this,
            [this](const gossip::Evaluation& evaluation, int worker) { showEvaluation(evaluation, worker); });
}

/// Hides the results if the run never started or its model diverged, because there are no meaningful metrics then.
void ResultsPage::showFailure()
{
    const std::optional<RunFailure>& failure = m_run->failure();
    const auto* kind = failure ? std::get_if<gossip::FailureKind>(&failure->kind) : nullptr;
    m_stack->setVisible(kind == nullptr || (m_run->hasRun() && *kind != gossip::FailureKind::diverged));
    showMetrics();
}

void ResultsPage::onRunStarted()
{
    m_overview = m_history->newestOverview();
    m_evaluation = {};
    m_evaluatedWorker = -1;
    m_scores->setScores({});
    m_confusion->setConfusion({}, {});
    m_inspection->clear();
    m_confidentMistakes->setEvaluation({}, nullptr);
    m_siteScores->setEvaluation({});
    m_clusterResult->setResult({});
    m_autoOpenInspection = true;
    m_exports->refresh();
    m_stack->setCurrentIndex(1);
    showMetrics();
    showMistakes();
    if (m_run->summary() != nullptr) {
        onRunEnded();
    }
}

void ResultsPage::onRunEnded()
{
    if (!m_run->folder().isEmpty()) {
        m_clusterResult->setResult(gossip::readClusterResult(m_run->folder().toStdString()));
    }
    if (const gossip::Summary* summary = m_run->summary(); summary != nullptr && summary->evaluation) {
        showEvaluation(*summary->evaluation, -1);
    }
    m_exports->refresh();
    showMetrics();
}

void ResultsPage::showMetrics()
{
    m_sinceRefresh.start();
    if (!m_run->hasRun()) {
        return;
    }
    const gossip::Scenario& scenario = m_run->scenario();
    const std::optional<gossip::LocalizedText> singlePcNote = gossip::singlePcTestNote(scenario);
    m_singlePcNote->setText(singlePcNote ? engineText(*singlePcNote) : QString());
    m_singlePcNote->setVisible(singlePcNote.has_value());
    showPage();
    showConditions();
}

/// The page's warnings are left to the FailurePanel, which shows them with their remedies.
void ResultsPage::showPage()
{
    const gossip::Summary* summary = m_run->summary();
    const gossip::report::RunPage page =
        gossip::report::runPage(m_run->scenario(), summary != nullptr ? *summary : summarySoFar(m_overview),
                                m_inspection->outputModelInspection());
    for (std::size_t i = 0; i < std::size(m_cards); ++i) {
        m_cards[i]->setVisible(i < page.keyFigures.size());
        if (i < page.keyFigures.size()) {
            const auto& [name, value, note] = page.keyFigures[i];
            m_cards[i]->display(engineText(name), engineText(value), engineText(note));
        }
    }
    QStringList figures;
    for (const auto& [name, value, note] : page.otherFigures) {
        const QString figure = tr("%1: %2").arg(engineText(name), engineText(value));
        figures << (note.text.empty() ? figure : tr("%1 (%2)").arg(figure, engineText(note)));
    }
    QStringList lines{figures.join(tr(" · "))};
    for (const gossip::LocalizedText& note : page.notes) {
        lines << engineText(note);
    }
    m_details->setText(lines.join(QLatin1Char('\n')).trimmed());
    m_details->setVisible(summary != nullptr && !m_details->text().isEmpty());
}

void ResultsPage::showConditions()
{
    const gossip::Scenario& scenario = m_run->scenario();
    const gossip::Summary* summary = m_run->summary();
    m_studyNote->setVisible(showsStudyRun());
    QStringList parts = conditionsOf(scenario);
    if (!m_isAdvanced) {
        parts.removeLast();  // The seed comes last.
    }
    parts << runStateText(summary != nullptr ? summary->outcome : m_overview.state);
    const bool isExplained = m_run->failure() && !m_run->failure()->isWarning();
    const bool omitReason = isExplained || summary == nullptr || summary->outcome == gossip::RunState::stopped;
    if (!omitReason && !summary->reason.text.empty()) {
        parts << engineText(summary->reason);  // It comes last, because it ends with a period.
    }
    m_conditions->setText(parts.join(tr(" · ")));
    const bool isRecorded = !m_run->isActive() && !m_run->folder().isEmpty();
    m_compare->setEnabled(isRecorded);
    m_report->setVisible(isRecorded);
    // After a failure, its first remedy is the primary action.
    setRole(m_report, m_run->failure() && !m_run->failure()->remedies.empty() ? "" : "primary");
}

void ResultsPage::makeReport()
{
    auto* dialog = new ReportDialog(
        {.folder = QDir::toNativeSeparators(m_run->folder()).toStdString(), .dataset = m_run->dataset()}, this);
    dialog->open();
}

void ResultsPage::showEvaluation(const gossip::Evaluation& evaluation, int worker)
{
    m_evaluation = evaluation;
    m_evaluatedWorker = worker;
    std::vector<std::string> names;
    if (const auto dataset = m_run->dataset()) {
        names = dataset->classNames;
    } else if (m_run->summary() != nullptr) {  // An opened run folder has the metrics but not the dataset.
        for (const gossip::ClassScore& score : m_run->summary()->classes) {
            names.push_back(score.name);
        }
    }
    m_scores->setScores(gossip::classScores(evaluation.confusion, names));
    m_confusion->setConfusion(evaluation.confusion, names);
    m_inspection->setEvaluation(evaluation, worker);
    m_confidentMistakes->setEvaluation(evaluation, m_run->dataset());
    updateSizes();
    showMistakes();
    m_siteScores->setEvaluation(evaluation);
}

/// Compares the evaluated worker's model with the averaged model on the same test images. Returns an empty string if
/// there is nothing to compare.
QString ResultsPage::comparisonText() const
{
    const gossip::Summary* summary = m_run->summary();
    if (m_evaluatedWorker < 0 || summary == nullptr || !summary->evaluation || m_run->dataset() == nullptr) {
        return {};
    }
    const gossip::McNemarResult models =
        gossip::mcNemarTest(*summary->evaluation, m_evaluation, m_run->dataset()->test);
    return engineText(gossip::describeMcNemarResult(models, outputModelName().toStdString(),
                                                    workerText(m_run->scenario(), m_evaluatedWorker).toStdString()));
}

/// Updates the sizes that depend on the text size.
void ResultsPage::updateSizes()
{
    m_stack->setMaximumWidth(kMaxResultsWidth.rounded());
    for (QTableView* shown : {m_scoreTable, m_confusionTable}) {
        const int rows = std::min(shown->model()->rowCount(), kMaxRowsWithoutScrolling);
        shown->verticalHeader()->setMinimumSectionSize(kResultRowHeight.rounded());
        shown->verticalHeader()->setDefaultSectionSize(kResultRowHeight.rounded());
        shown->setMinimumHeight(shown->horizontalHeader()->sizeHint().height() + rows * kResultRowHeight.rounded() + 2);
    }
}

bool ResultsPage::isTrainingAlone() const
{
    return gossip::trainsAlone(m_run->scenario()) && !m_overview.exchanges;
}

QString ResultsPage::outputModelName() const
{
    const gossip::Summary* summary = m_run->summary();
    if (summary != nullptr && summary->evaluatedWorker) {
        return workerText(m_run->scenario(), *summary->evaluatedWorker);
    }
    if (summary == nullptr && isTrainingAlone()) {
        return tr("First worker's model");
    }
    return m_overview.averagedModelAttainable ? tr("Averaged model") : tr("Partial average");
}

QString ResultsPage::evaluatedModelName() const
{
    return m_evaluatedWorker < 0 ? outputModelName() : workerText(m_run->scenario(), m_evaluatedWorker);
}

void ResultsPage::showMistakes()
{
    const bool known = !m_evaluation.confusion.empty();
    const QString model = evaluatedModelName();
    m_tabs->setVisible(m_run->scenario().workload == gossip::Workload::training);
    m_siteScores->setModelName(model);
    const int images = int(totalImageCount(m_evaluation.confusion));
    const gossip::Metric metric = m_run->scenario().evaluation.metric;
    const QString about = withTestCount(
        tr("%1, %2", "a model and its score").arg(model, scoreText(gossip::scoreOf(m_evaluation, metric), metric)),
        images);
    m_scoresTitle->setText(known ? tr("Per-class metrics (%1)").arg(about) : tr("Per-class metrics"));
    m_confusionTitle->setText(tr("Confusion matrix"));
    showConfusionNote();
    const bool ofFolder = m_run->hasRun() && m_run->engineRun() == nullptr;
    const QString nothing = tr("This run ended before its final evaluation.");
    m_confusionEmpty->setText(ofFolder ? nothing : tr("Appears when the run ends or when you click “Evaluate now”."));
    m_scoresEmpty->setText(
        ofFolder ? nothing : tr("Per-class metrics appear when the run ends or when you click “Evaluate now”."));
    for (QWidget* part : std::initializer_list<QWidget*>{m_confusionNote, m_confusionTable, m_scoreTable}) {
        part->setVisible(known);
    }
    for (QWidget* part : {m_confusionEmpty, m_scoresEmpty}) {
        part->setVisible(!known);
    }
    m_comparison->setText(comparisonText());
    m_comparison->setVisible(!m_comparison->text().isEmpty());
}

/// The confusion matrix uses no threshold, so the note points out when the inspection tab uses one and its counts
/// differ.
void ResultsPage::showConfusionNote()
{
    QString note = tr("Rows: true class. Columns: predicted (most probable) class.");
    if (const double threshold = m_inspection->rule().threshold; threshold != gossip::InspectionRule().threshold) {
        note +=
            QLatin1Char(' ') + tr("“Good or defective” uses the threshold %1.").arg(thresholdPercentText(threshold));
    }
    m_confusionNote->setText(note);
}

void ResultsPage::retranslate()
{
    m_emptyText->setText(tr("Start a run to see the model's accuracy and errors here, and to export it."));
    m_studyNote->setText(tr("This is one gossip run of the study. The Study page has the overall result."));
    m_report->setText(tr("Make a report…"));
    explainControl(m_report, m_report->text(),
                   tr("Creates a report of a finished run with a summary, charts and tables. Choose PDF or web page, "
                      "in Japanese or English."));
    m_compare->setText(tr("Compare with…"));
    explainControl(m_compare, m_compare->text(),
                   tr("Compares this run with finished runs whose folders you choose. A chart and a table show their "
                      "results and the settings that differ."));
    m_tabs->setTabText(0, tr("Per-class metrics"));
    m_tabs->setTabText(1, tr("Good or defective"));
    m_tabs->setTabText(2, tr("Confident errors"));
    m_tabs->setTabText(3, tr("Try it on images"));
    m_tabs->setAccessibleName(tr("Model analysis"));
    m_tabs->setWhatsThis(tr("Switches between per-class metrics, inspection results and the most confident errors. The "
                            "metrics above and below stay the same."));
    m_scoreTable->setAccessibleName(tr("Metrics of each class"));
    m_confusionTable->setAccessibleName(tr("Confusion matrix"));
    m_scores->retranslate();
    m_confusion->retranslate();
    showMetrics();
    showMistakes();
}

void ResultsPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    showMetrics();
}

}  // namespace gossip::ui

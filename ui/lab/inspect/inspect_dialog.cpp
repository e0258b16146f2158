// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/inspect_dialog.h"

#include "engine/report/run_result.h"
#include "engine/report/sites_result.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/run/metrics/primary_metric.h"
#include "ui/common/block_view.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/class_results.h"
#include "ui/common/model/mistakes_view.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/inspect/event_log.h"
#include "ui/lab/inspect/exchange_matrix.h"
#include "ui/lab/inspect/run_model.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>

#include <algorithm>
#include <iterator>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kInspectWidth(1100);
constexpr Px kInspectHeight(680);

/// The rows of the dialog's grid, which has two columns.
enum InspectRow { kEvaluationRow, kRunResultRow, kClusterResultRow, kNewDataRow, kNetworkRow, kSpareRow };

QWidget* makeInspectSection(const QString& title, std::initializer_list<QWidget*> parts)
{
    auto* section = new QWidget;
    auto* column = new QVBoxLayout(section);
    column->setContentsMargins({});
    column->addWidget(makePlainLabel(title, "title"));
    for (QWidget* part : parts) {
        column->addWidget(part);
    }
    column->addStretch();
    return section;
}

std::vector<std::string> classNamesOfRun(const LabRun& run)
{
    if (run.dataset) {
        return run.dataset->classNames;
    }
    std::vector<std::string> names;
    for (const ClassScore& score : run.summary->classes) {
        names.push_back(score.name);
    }
    return names;
}

QWidget* makeExchangeSection(const std::vector<ExchangeRow>& exchanges, const Scenario& scenario)
{
    const QString title = InspectDialog::tr("Exchange matrix");
    if (exchanges.empty()) {
        return makeInspectSection(title,
                                  {makePlainLabel(InspectDialog::tr("No messages have been recorded."), "muted")});
    }
    const QString axes = InspectDialog::tr("Messages sent. Rows: sender. Columns: receiver.");
    return makeInspectSection(title, {makePlainLabel(axes, "muted"), new ExchangeMatrix(exchanges, scenario)});
}

}  // namespace

/// What is known about a run without evaluating its model.
struct InspectDialog::Findings {
    /// Blocks while reading the folder.
    Findings(const Scenario& scenario, const std::optional<Summary>& summary, const std::string& folder)
        : cluster(readClusterResult(folder))
    {
        // The summary of an interrupted run is empty, so that run is read from its tables like one in progress.
        if (summary && !summary->final.workers.empty() && !summary->isCutShort()) {
            describe(scenario, *summary);
            exchanges = summary->exchanges;
            return;
        }
        Result<RunFiles> files = readRunFolder(folder);
        if (files && !files->records.empty()) {
            exchanges = files->exchanges;
            describe(files->scenario, report::summarySoFar(*files));
        }
    }

    void describe(const Scenario& scenario, const Summary& summary)
    {
        headline = report::runHeadline(scenario, summary);
        for (const RunWarning warning : summary.warnings) {
            report::addParagraph(blocks, report::Paragraph::Kind::warning,
                                 {describeWarning(warning, scenario, summary)});
        }
        std::ranges::move(report::runMetrics(scenario, summary), std::back_inserter(blocks));
    }

    std::optional<ClusterResult> cluster;
    LocalizedText headline;
    report::Blocks blocks;  ///< What follows the headline.
    std::vector<ExchangeRow> exchanges;
};

InspectDialog::InspectDialog(std::shared_ptr<const LabRun> run, QWidget* parent)
    : QDialog(parent),
      m_run(std::move(run)),
      m_wasInProgress(!m_run->summary),
      m_grid(new QGridLayout),
      m_progress(new QProgressBar)
{
    setWindowTitle(RunTexts::numbered(*m_run, m_run->name.isEmpty() ? RunTexts::shortName(*m_run) : m_run->name));
    auto* sheet = new QFrame;
    setRole(sheet, "sheet");
    sheet->setLayout(m_grid);
    m_grid->setContentsMargins(24, 20, 24, 20);
    m_grid->setHorizontalSpacing(32);
    m_grid->setVerticalSpacing(20);
    m_grid->setColumnStretch(0, 1);
    m_grid->setColumnStretch(1, 1);
    m_grid->setRowStretch(kSpareRow, 1);

    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    auto* closeButton = new QPushButton(tr("Close"));
    auto* footer = new QHBoxLayout;
    footer->setContentsMargins(24, 8, 24, 8);
    footer->addWidget(makePlainLabel(ui::conditionsOf(m_run->scenario).join(tr(" · ")), "muted"), 5);
    footer->addWidget(m_progress, 1);
    footer->addWidget(closeButton);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(scrollable(sheet), 1);
    column->addLayout(footer);
    resize(QSize(kInspectWidth.rounded(), kInspectHeight.rounded()).boundedTo(screen()->availableSize() * 0.92));

    connect(closeButton, &QPushButton::clicked, this, &QDialog::accept);
    connect(this, &QDialog::finished, &m_job, &BackgroundJob::requestStop);
    connect(&m_job, &BackgroundJob::busyChanged, m_progress, &QWidget::setVisible);
    startInspecting();
}

void InspectDialog::startInspecting()
{
    // A run that has ended has the evaluation of its model in its summary.
    const bool needsEvaluation = m_wasInProgress && m_run->scenario.workload == Workload::training;
    const std::shared_ptr<Run> engine = needsEvaluation ? m_run->engine : nullptr;
    // This runs on a background thread, so it works on copies of what it needs from the run.
    const auto inspect = [this, engine, scenario = m_run->scenario, summary = m_run->summary,
                          folder =
                              m_run->folder.toStdString()](const std::stop_token& stop) -> BackgroundJob::Completion {
        m_job.post([this, findings = Findings(scenario, summary, folder)] { showFindings(findings); });
        if (!engine) {
            return {};
        }
        EvaluateOptions options;
        options.probabilities = true;
        options.progress = [&stop](double) { return !stop.stop_requested(); };
        return [this, evaluation = engine->evaluate({}, options)] {
            if (evaluation) {
                showEvaluation(*evaluation);
            } else {
                m_grid->addWidget(makePlainLabel(engineText(evaluation.error()), "error"), kEvaluationRow, 0, 1, 2);
            }
        };
    };
    if (const QString failure = m_job.startCancelable(inspect); !failure.isEmpty()) {
        m_progress->hide();
        m_grid->addWidget(makePlainLabel(failure, "error"), kRunResultRow, 0, 1, 2);
    }
}

QString InspectDialog::headlineOf(const Findings& findings) const
{
    if (m_wasInProgress) {
        return tr("The run is in progress. These are the results of the workers’ own models so far.");
    }
    if (m_run->summary->outcome != RunState::failed) {
        return engineText(findings.headline);
    }
    const LocalizedText& reason = m_run->summary->reason;
    if (reason.text.empty()) {
        return tr("This run ended before its final evaluation.");
    }
    return engineText(reason);
}

void InspectDialog::showFindings(const Findings& findings)
{
    const QString headline = headlineOf(findings);
    report::Blocks blocks = findings.blocks;
    blocks.insert(blocks.begin(), report::Paragraph{report::Paragraph::Kind::headline, {literalText(headline)}});
    m_grid->addWidget(new BlockView(BlockView::Style::plain, std::move(blocks)), kRunResultRow, 0, 1, 2);
    if (findings.cluster) {
        auto* sites = new BlockView(BlockView::Style::panel, report::sitesResult(*findings.cluster));
        m_grid->addWidget(sites, kClusterResultRow, 0, 1, 2);
    }
    if (!m_wasInProgress && m_run->summary->evaluation) {
        showEvaluation(*m_run->summary->evaluation);
    }
    if (const RunModel model(*m_run); model.exists()) {
        auto* panel = new PredictionPanel([model] { return model.load(); });
        m_grid->addWidget(makeInspectSection(tr("Try the model on new data"), {panel}), kNewDataRow, 0, 1, 2);
    }
    m_grid->addWidget(makeExchangeSection(findings.exchanges, m_run->scenario), kNetworkRow, 0);
    m_grid->addWidget(makeInspectSection(tr("Event log"), {new EventLog(m_run->events(), m_run->scenario)}),
                      kNetworkRow, 1);
}

void InspectDialog::showEvaluation(const Evaluation& evaluation)
{
    const Metric metric = m_run->scenario.evaluation.metric;
    const QString about =
        tr("The final model (%1): %2.").arg(modelName(), scoreText(scoreOf(evaluation, metric), metric));
    const QString axes = tr("Rows: true class. Columns: predicted class.");
    auto* classes = new ClassResults(evaluation, classNamesOfRun(*m_run));
    m_grid->addWidget(makeInspectSection(tr("Results per class"),
                                         {makePlainLabel(about, "title"), makePlainLabel(axes, "muted"), classes}),
                      kEvaluationRow, 0);

    QWidget* mistakes = nullptr;
    if (m_run->dataset && !evaluation.probabilities.empty()) {
        mistakes = new MistakesView(evaluation, *m_run->dataset);
    } else {
        mistakes = makePlainLabel(
            tr("A run folder stores metrics, not individual predictions. Run the scenario again to see the "
               "errors."),
            "muted");
    }
    m_grid->addWidget(makeInspectSection(tr("Confident mistakes"), {mistakes}), kEvaluationRow, 1);
}

QString InspectDialog::modelName() const
{
    if (m_wasInProgress) {
        return isLocalOnly(m_run->scenario) ? tr("First worker's model") : tr("Averaged model");
    }
    if (const std::optional<int> worker = m_run->summary->evaluatedWorker) {
        return tr("Model of worker %1").arg(workerText(m_run->scenario, *worker));
    }
    return m_run->summary->hasWarning(RunWarning::partialAveraging) ? tr("Partial average") : tr("Averaged model");
}

}  // namespace gossip::ui

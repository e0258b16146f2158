// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/lab_charts.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/lesson_chart.h"
#include "engine/run/metrics/primary_metric.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/plot/image_actions.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/chart_contents.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/session/lab_session.h"

#include <QBoxLayout>
#include <QLabel>

namespace gossip::ui {

namespace {

constexpr int kCurveLabelWidth = 136;

QString mutedHtml(const QString& text)
{
    return QStringLiteral("<span style='color:%1'>%2</span>").arg(theme().muted.name(), text);
}

QString runColorName(const LabRunPtr& run)
{
    return curveColor(run ? run->color : report::ColorRole::primary).name();
}

QString titleHtml(const TimeChart& chart, std::optional<double> value, const LabRunPtr& run)
{
    const QString number = value ? numberText(value, 2) : QString();
    return QStringLiteral("<b>%1&nbsp; <span style='color:%2'>%3</span></b>&nbsp; ")
        .arg(chart.accessibleName(), runColorName(run), number);
}

/// Returns the state of \p run at \p momentS or, without one, at present.
LabMoment chartedMoment(const LabRunPtr& run, std::optional<double> momentS)
{
    if (!run) {
        return {};
    }
    return momentS ? run->momentAt(*momentS) : run->latest();
}

/// Says if all workers of the rival hold the same model, which a logarithmic chart cannot show.
QString rivalAtZeroHtml(const LabRunPtr& run)
{
    if (!run) {
        return {};
    }
    const LabRunPtr rival = run->opponent.lock();
    const bool isAtZero =
        rival && rival->latest().measured && rival->latest().measured->metrics.consensusDistance == 0.0;
    if (!isAtZero) {
        return {};
    }
    return QStringLiteral("<span style='color:%1'>%2</span>").arg(runColorName(rival), LabCharts::tr("(rival: 0)"));
}

/// Formats \p score in whole percent. Just below \p target, it gets a decimal, so that it is not rounded up to it.
QString headlineScoreText(std::optional<double> score, double target)
{
    // Rounding to whole percent adds up to 0.005. Rounding to one decimal could still reach the target, so the score is
    // shown at least one such digit (0.001) below it.
    const bool isJustBelow = score && *score < target - 1e-9 && *score >= target - 0.005;
    if (isJustBelow) {
        return percentText(std::min(*score, target - 0.001), 1);
    }
    return percentText(score, 0);
}

QLabel* makeChartTitle(const QString& text, const QString& help)
{
    auto* title = new QLabel(text);
    title->setTextFormat(Qt::RichText);
    if (!help.isEmpty()) {
        title->setToolTip(QStringLiteral("<p>%1</p>").arg(help));  // Only rich text wraps.
    }
    title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    return title;
}

}  // namespace

LabCharts::LabCharts(const LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_headline(makeChartTitle({}, tr("How well the models that the workers hold do on the test samples. The shaded "
                                       "band reaches from the worst worker to the best."))),
      m_lossTitle(makeChartTitle(
          {}, tr("The mean cross-entropy of the workers’ models. Lower is better. Label smoothing, if it is on, "
                 "softens the labels in training only, and so keeps the training loss above the test loss."))),
      m_divergenceTitle(makeChartTitle({}, tr("The consensus distance: how far the workers’ parameters are from their "
                                              "mean. Gossip pulls them together."))),
      m_observedTitle(makeChartTitle({}, {})),
      m_lossPanel(new QWidget),
      m_lowerRow(new QWidget),
      m_main(new TimeChart(tr("Accuracy"), kCurveLabelWidth)),
      m_loss(new TimeChart(tr("Training loss"), 0)),
      m_divergence(new TimeChart(tr("Parameter divergence"), 0)),
      m_observed(new TimeChart({}, kCurveLabelWidth))
{
    auto* lossColumn = new QVBoxLayout(m_lossPanel);
    lossColumn->setContentsMargins({});
    lossColumn->addWidget(m_lossTitle);
    lossColumn->addWidget(m_loss, 1);
    auto* divergenceColumn = new QVBoxLayout;
    divergenceColumn->addWidget(m_divergenceTitle);
    divergenceColumn->addWidget(m_divergence, 1);
    auto* lowerRow = new QHBoxLayout(m_lowerRow);
    lowerRow->setContentsMargins({});
    lowerRow->setSpacing(6);
    lowerRow->addWidget(m_lossPanel, 1);
    lowerRow->addLayout(divergenceColumn, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_headline);
    column->addWidget(m_main, 7);
    column->addSpacing(8);
    column->addWidget(m_lowerRow, 5);
    column->addWidget(m_observedTitle);
    column->addWidget(m_observed, 7);
    for (const TimeChart* chart : {m_main, m_loss, m_divergence, m_observed}) {
        connect(chart, &TimeChart::timePicked, this, &LabCharts::timePicked);
    }
    for (TimeChart* lower : {m_loss, m_divergence, m_observed}) {
        lower->hideFaultLabels();
    }
    addImageActions(*this);  // The small charts need the titles and the names of the large one.
}

void LabCharts::refresh(std::optional<double> momentS)
{
    const ChartContents contents(m_lab);
    const bool isTraining = m_lab.shownScenario().workload == Workload::training;
    const LabRunPtr& run = m_lab.history().selected();
    const LabMoment moment = chartedMoment(run, momentS);
    const MetricsRow row = moment.measured ? moment.measured->metrics : MetricsRow();
    m_headline->setText(headline(moment));
    m_lossTitle->setText(titleHtml(*m_loss, row.trainLoss, run) + mutedHtml(tr("- - test loss")));
    m_divergenceTitle->setText(titleHtml(*m_divergence, row.consensusDistance, run) + rivalAtZeroHtml(run));
    m_lossPanel->setVisible(isTraining);
    m_main->setFigure(isTraining ? contents.scores() : contents.values(), invitation());
    m_loss->setFigure(contents.losses());
    // A distance of 0 is a gap on the logarithmic axis, so measurements without a line mean that the models are equal.
    const bool isMeasured = run && run->curves().divergence.size() > 1;
    m_divergence->setFigure(contents.divergences(), isMeasured ? tr("All workers hold the same model.") : QString());
    refreshObserved(contents);
    for (TimeChart* chart : {m_main, m_loss, m_divergence, m_observed}) {
        chart->setCursorTime(momentS);
    }
}

/// Returns the text for the main chart while it has no lines.
QString LabCharts::invitation() const
{
    if (m_lab.history().selected() || m_lab.control().isActive() || m_lab.lesson().isActive()) {
        return {};
    }
    if (m_lab.shownScenario().workload == Workload::training) {
        return tr("Press Start to train.");
    }
    return tr("Press Start to run.");
}

void LabCharts::refreshObserved(const ChartContents& contents)
{
    const std::optional<report::Axis> axis = report::lessonTimeSeriesAxis(m_observedMetric);
    const bool isShown = axis || m_messageBudget;
    m_lowerRow->setVisible(!isShown);
    m_observedTitle->setVisible(isShown);
    m_observed->setVisible(isShown);
    if (m_messageBudget) {
        m_observed->setAccessibleName(tr("Messages sent"));
        m_observed->setFigure(contents.messages(*m_messageBudget));
    } else if (axis) {
        m_observed->setAccessibleName(engineText(axis->title));
        m_observed->setFigure(contents.timeSeries(axis->scale, m_observedMetric));
    }
    m_observedTitle->setText(titleHtml(*m_observed, std::nullopt, {}));
}

QString LabCharts::headline(const LabMoment& moment) const
{
    const Scenario& scenario = m_lab.shownScenario();
    if (scenario.workload != Workload::training) {
        return QStringLiteral("<b>%1</b>").arg(tr("The workers’ values"));
    }
    const Metric metric = scenario.evaluation.metric;
    QString value = QStringLiteral("&nbsp;");  // This keeps the height of the line before the first evaluation.
    QString note;
    if (const Record* record = moment.scored.get()) {
        value = headlineScoreText(scoreOf(record->metrics, metric), scenario.effectiveTargetAccuracy());
        if (moment.isOwnView) {
            note = tr("this PC only");
        } else if (effectiveWorkerCount(scenario) != 1) {
            const QString lowest = percentText(lowestLocalScore(record->metrics, metric), 0);
            note = tr("mean of the workers · lowest %1").arg(lowest);
        }
    }
    return QStringLiteral("<b>%1</b>&nbsp; <b style='font-size:%2px; color:%3'>%4</b>&nbsp; %5")
        .arg(metricTitleText(metric), QString::number(Px(26).rounded()), runColorName(m_lab.history().selected()),
             value, mutedHtml(note));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/cost_panel.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/prices/price_form.h"
#include "ui/common/prices/price_store.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/session/run_session.h"

#include <gossip/metrics/derived_metrics.h>

#include <QGridLayout>
#include <QHBoxLayout>

namespace gossip::ui {

namespace {

/// Formats machine time, for example "24 s", "6.5 min" or "3.2 h".
QString machineTimeText(double hours)
{
    const double seconds = 3600.0 * hours;
    return seconds < 60.0 ? CostPanel::tr("%1 s").arg(numberText(seconds))
           : hours < 1.0  ? CostPanel::tr("%1 min").arg(numberText(60.0 * hours))
                          : CostPanel::tr("%1 h").arg(numberText(hours));
}

QString formatMoney(double amount)
{
    return moneyText(amount, PriceStore::assumptions().currency);
}

bool hasResourcePrices()
{
    const gossip::Prices prices = PriceStore::resourcePrices();
    return prices.machineHour > 0.0 || prices.gigabyte > 0.0;
}

QString resourceCostText(const gossip::CostEstimate& estimate)
{
    const QString machines = machineTimeText(estimate.machineHours);
    if (!hasResourcePrices()) {
        return CostPanel::tr("Compute time: %1 in total. Enter your prices above to see the cost.").arg(machines);
    }
    const QString cost = CostPanel::tr("Cost: %1 (%2 of compute time: %3; traffic: %4)")
                             .arg(formatMoney(estimate.cost()), machines, formatMoney(estimate.machineCost),
                                  formatMoney(estimate.trafficCost));
    return estimate.costToTarget
               ? cost + CostPanel::tr("; %1 to reach the target").arg(formatMoney(*estimate.costToTarget))
               : cost;
}

}  // namespace

CostPanel::CostPanel(RunSession* run, QWidget* parent)
    : QFrame(parent),
      m_run(run),
      m_title(new QLabel(this)),
      m_mistakes(new QLabel(this))
{
    setRole(this, "panel");
    setRole(m_title, "title");
    makeLayout();
    connect(&PriceStore::instance(), &PriceStore::changed, this, &CostPanel::refresh);
    connect(m_run, &RunSession::started, this, &CostPanel::reset);
    connect(m_run, &RunSession::updated, this, [this](const gossip::RunUpdate& update) {
        for (const gossip::Event& event : update.delta.events) {
            m_meter.add(event);
        }
        for (const gossip::Record& record : update.delta.records) {
            m_meter.add(record);
        }
        if (!update.delta.records.empty()) {
            refresh();
        }
    });
    connect(m_run, &RunSession::ended, this, &CostPanel::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &CostPanel::retranslate);
    reset();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void CostPanel::makeLayout()
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(12, 6, 12, 6);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(2);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_title);
    head->addStretch();
    head->addWidget(new PriceForm(this, PriceForm::Subject::resources));
    grid->addLayout(head, 0, 0, 1, 2);
    m_mistakes->setObjectName(QStringLiteral("costOfMistakes"));
    m_mistakes->setTextFormat(Qt::PlainText);
    m_mistakes->setWordWrap(true);
    m_mistakes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid->addWidget(m_mistakes, 1, 0, 1, 2);
    for (int i = 0; i < int(m_resultLabels.size()); ++i) {
        QLabel*& line = m_resultLabels[std::size_t(i)];
        line = new QLabel(this);
        line->setTextFormat(Qt::PlainText);
        line->setTextInteractionFlags(Qt::TextSelectableByMouse);
        grid->addWidget(line, 2 + i / 2, i % 2);
    }
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
}

void CostPanel::setInspectionOutcome(const std::optional<gossip::ProductionForecast>& line)
{
    m_inspectionOutcome = line;
    refresh();
}

QStringList CostPanel::texts() const
{
    QStringList all{m_mistakes->text()};
    for (const QLabel* line : m_resultLabels) {
        all << line->text();
    }
    return all;
}

void CostPanel::reset()
{
    m_meter = gossip::CostEstimator(m_run->scenario());
    refresh();
}

/// Returns the cost of mistakes per 1,000 parts, a hint on what to enter first, or an empty string if the data has
/// nothing to inspect.
QString CostPanel::mistakesText() const
{
    if (!m_inspectionOutcome) {
        return m_run->scenario().dataset.path.empty()
                   ? QString()
                   : tr("Choose the good class under “Good or defective” to see the cost of errors.");
    }
    const double withoutInspection = m_inspectionOutcome->defects * PriceStore::assumptions().missPrice;
    if (m_inspectionOutcome->cost <= 0.0 && withoutInspection <= 0.0) {
        return tr("Enter the cost of errors under “Good or defective” to compare this model with no inspection.");
    }
    const QString both = tr("Cost of errors per 1,000 parts: %1. Without inspection: %2.")
                             .arg(formatMoney(m_inspectionOutcome->cost), formatMoney(withoutInspection));
    return m_inspectionOutcome->cost < withoutInspection
               ? both
               : both + QLatin1Char(' ') + tr("At this threshold, inspection does not pay off.");
}

void CostPanel::refresh()
{
    m_mistakes->setText(mistakesText());
    const bool hasMistakes = !m_mistakes->text().isEmpty();
    m_mistakes->setVisible(hasMistakes);
    for (QLabel* line : m_resultLabels) {  // Hide the rental costs from inspection users who have entered no prices.
        line->setVisible(!hasMistakes || hasResourcePrices());
    }
    const gossip::Prices prices = PriceStore::resourcePrices();
    const gossip::CostEstimate estimate =
        gossip::roundedForDisplay(m_meter.result(prices, m_run->summary()), prices.currency);
    const QString clock = m_run->scenario().clock == gossip::Clock::simulated
                              ? tr("simulated time")
                              : choiceText("clock", gossip::clockName(m_run->scenario().clock));
    if (m_run->summary() == nullptr) {  // Whether the target counts as reached is decided at the end of the run.
        m_resultLabels[0]->setText(tr("So far: %1 (%2)").arg(timeText(estimate.seconds), clock));
    } else {
        const bool hasTarget = gossip::TargetAccuracyMonitor(m_run->scenario()).target() > 0.0;
        m_resultLabels[0]->setText(
            estimate.secondsToTarget
                ? tr("Target reached after %1 (%2)").arg(timeText(*estimate.secondsToTarget), clock)
            : hasTarget ? tr("Target not reached in %1 (%2)").arg(timeText(estimate.seconds), clock)
                        : tr("Duration: %1 (%2)").arg(timeText(estimate.seconds), clock));
    }
    const QString sent = byteCountText(std::uint64_t(estimate.gigabytes * 1e9 + 0.5));
    m_resultLabels[1]->setText(
        estimate.gigabytesToTarget
            ? tr("Data sent: %1 (%2 to reach the target)")
                  .arg(sent, byteCountText(std::uint64_t(*estimate.gigabytesToTarget * 1e9 + 0.5)))
            : tr("Data sent: %1").arg(sent));
    m_resultLabels[2]->setText(resourceCostText(estimate));
    QString outages = estimate.outageSeconds > 0.0
                          ? tr("Outages: %1 with workers or links down; total worker downtime %2")
                                .arg(timeText(estimate.outageSeconds), machineTimeText(estimate.idleMachineHours))
                          : tr("Outages: none");
    if (estimate.idleCost > 0.0) {
        outages += tr(" (%1)", "money").arg(formatMoney(estimate.idleCost));
    }
    m_resultLabels[3]->setText(outages);
}

void CostPanel::retranslate()
{
    m_title->setText(tr("Estimated cost"));
    refresh();
}

}  // namespace gossip::ui

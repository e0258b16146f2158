// SPDX-License-Identifier: GPL-3.0-or-later
// The help texts, condition summary and exports of RacePage.
#include "ui/compare/race_page.h"

#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/report_dialog.h"
#include "ui/session/workspace.h"

#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>

namespace gossip::ui {

void RacePage::makeExports()
{
    connect(m_export, &ExportButton::failed, this, &RacePage::failed);
    m_copyCommand = m_export->menu()->addAction(QString(), this, [this] {
        if (hasRace() || !m_workspace->checkBlocked(Workspace::Blocker::invalidEntry)) {
            QGuiApplication::clipboard()->setText(command());
        }
    });
}

void RacePage::makeReport()
{
    auto* dialog = new ReportDialog({.folder = m_race->folder().toStdString(), .dataset = nullptr}, this);
    dialog->open();
}

Slide RacePage::slide() const
{
    QStringList seeds;
    for (const gossip::TrialResult& run : gossip::countedRaceRuns(m_runs)) {
        seeds << QString::number(run.seed);
    }
    seeds.removeDuplicates();
    QString seedsText =
        seeds.isEmpty() ? QString() : u' ' + tr("Seeds: %1.").arg(seeds.join(tr(", ", "between conditions")));
    if (hasRace() && !m_race->isComplete()) {
        seedsText += u' ' + tr("The comparison is incomplete.");
    }
    const PlotView& view = m_tabs->currentWidget() == m_curves ? m_curves->view() : *m_bars;
    return view.slide(captionPrefix(shownScenario()) + m_conditionsNote->text() + seedsText, shownScenario());
}

QString RacePage::conditionsText() const
{
    const gossip::Scenario race = shownScenario();
    QStringList parts{titleWithDataNote(race), tr("%n workers", nullptr, race.workers.count)};
    if (!race.workers.speed.empty()) {
        const auto [slowest, fastest] = std::minmax_element(race.workers.speed.begin(), race.workers.speed.end());
        if (*slowest < *fastest) {
            parts << tr("slowest worker at 1/%1 speed").arg(numberText(*fastest / *slowest));
        }
    }
    parts << (race.network.bandwidthMbps > 0.0 ? tr("bandwidth %1 Mbit/s").arg(numberText(race.network.bandwidthMbps))
                                               : tr("bandwidth unlimited"));
    if (race.network.latencyMs > 0.0) {
        parts << tr("latency %1 ms").arg(numberText(race.network.latencyMs));
    }
    if (race.network.loss > 0.0) {
        parts << tr("%1 lost").arg(percentText(race.network.loss, 0));
    }
    if (!race.traces.isEmpty()) {
        parts << tr("except where the scenario's tables differ");
    }
    if (race.clock == gossip::Clock::simulated) {
        parts << tr("%1 ms per step").arg(numberText(race.workers.stepMs));
    }
    return parts.join(tr(", ", "between conditions")) + tr(".", "after conditions");
}

void RacePage::updateHelpTexts()
{
    explainControl(m_start, m_start->text(),
                   tr("Compares the selected protocols. Each gets the same data, initial model and faults."));
    explainControl(
        m_cancel, m_cancel->text(),
        tr("Stops the comparison after the current steps. The results so far stay on screen and in its folder."));
    explainControl(m_protocols, tr("Protocols to compare"),
                   tr("Selects the protocols to compare. Four are selected by default."));
    explainControl(m_tune, m_tune->text(),
                   tr("Each protocol tries 1, 0.3 and 3 times the scenario's learning rate with the first seed, and "
                      "keeps the one that is best on validation data. This takes two more runs per protocol."));
    explainControl(
        m_open, tr("Open an earlier comparison"),
        tr("Opens an earlier comparison, including one made with gossiplab-cli. An incomplete one can be resumed."));
    explainControl(m_resume, m_resume->text(), tr("Starts the remaining runs. Finished runs are kept."));
    explainControl(m_clock, m_clockLabel->text(),
                   tr("Simulated time models the duration of steps and transfers, so speeds are comparable. In real "
                      "time all workers share this PC's cores, which says little about speed."));
    explainControl(m_runLength, m_runLengthLabel->text(),
                   tr("The maximum amount of training per protocol. A higher limit takes longer and shows the final "
                      "accuracy more reliably."));
    explainControl(
        m_seeds, m_seedsLabel->text(),
        tr("The number of repetitions with different random seeds. A winner is named only with three or more."));
    explainControl(m_tabs, tr("Comparison view"),
                   tr("Switches between the ranking, the curves and the details. All show the same comparison."));
    explainControl(
        m_report, m_report->text(),
        tr("Creates a report with a summary, charts and tables. Choose PDF or web page, in Japanese or English."));
}

}  // namespace gossip::ui

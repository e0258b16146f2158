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
    for (const std::uint64_t seed : hasRace() ? m_race->plan()->seeds : std::vector<std::uint64_t>()) {
        seeds << QString::number(seed);
    }
    const QString seedsText =
        seeds.isEmpty() ? QString() : u' ' + tr("Seeds: %1.").arg(seeds.join(tr(", ", "between conditions")));
    const PlotView& view = m_tabs->currentWidget() == m_curves ? m_curves->view() : *m_bars;
    return view.slide(m_conditionsNote->text() + seedsText, shownScenario());
}

QString RacePage::conditionsText() const
{
    const gossip::Scenario race = shownScenario();
    QStringList parts{titleWithDataNote(race), tr("%n workers", nullptr, race.workers.count)};
    if (!race.workers.speed.empty()) {
        const auto [slowest, fastest] = std::minmax_element(race.workers.speed.begin(), race.workers.speed.end());
        if (*slowest < *fastest) {
            parts << tr("the slowest at 1/%1 of the speed").arg(numberText(*fastest / *slowest));
        }
    }
    parts << (race.network.bandwidthMbps > 0.0 ? tr("lines of %1 Mbit/s").arg(numberText(race.network.bandwidthMbps))
                                               : tr("lines without limit"));
    if (race.network.latencyMs > 0.0) {
        parts << tr("latency %1 ms").arg(numberText(race.network.latencyMs));
    }
    if (race.network.loss > 0.0) {
        parts << tr("%1 lost").arg(percentText(race.network.loss, 0));
    }
    if (!race.traces.isEmpty()) {
        parts << tr("but for what the scenario's tables say");
    }
    if (race.clock == gossip::Clock::simulated) {
        parts << tr("%1 ms a step").arg(numberText(race.workers.stepMs));
    }
    return parts.join(tr(", ", "between conditions")) + tr(".", "after conditions");
}

void RacePage::updateHelpTexts()
{
    explainControl(
        m_start, m_start->text(),
        tr("Starts the race of the picked protocols. Each gets the same data, the same initial model and the same "
           "faults."));
    explainControl(
        m_cancel, m_cancel->text(),
        tr("Ends the race after the steps in flight. What was measured until then stays on the screen and in its "
           "folder."));
    explainControl(m_protocols, tr("Protocols in the race"),
                   tr("Which protocols take part. Four take part at first; all others of this program can be added."));
    explainControl(m_tune, m_tune->text(),
                   tr("Each protocol tries 1, 0.3 and 3 times the scenario's learning rate with the first seed, and "
                      "keeps the one that is best on validation data. This takes two more runs per protocol."));
    explainControl(
        m_open, tr("Open an earlier race"),
        tr("Shows a race that was run before, also by gossiplab-cli. If it is incomplete, it can be resumed."));
    explainControl(m_goOn, m_goOn->text(), tr("Executes the runs that are missing. Those that have ended are kept."));
    explainControl(
        m_clock, m_clockLabel->text(),
        tr("Virtual time models how long steps and transfers take, so that speeds can be compared. Real time shares "
           "this PC's cores among all workers and says little about speed."));
    explainControl(
        m_runLength, tr("Training budget"),
        tr("How long each protocol trains at most. A larger budget takes longer and shows the final quality better."));
    explainControl(
        m_seeds, m_seedsLabel->text(),
        tr("How often the race is repeated with other random draws. A winner is named only with three or more."));
    explainControl(m_tabs, tr("Picture of the race"),
                   tr("Chooses between the bars, which say who was first, and the curves. Both show the same race."));
    explainControl(
        m_report, m_report->text(),
        tr("Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, in Japanese or "
           "English."));
}

}  // namespace gossip::ui

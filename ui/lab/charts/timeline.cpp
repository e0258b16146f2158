// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/timeline.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "ui/common/display_text.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/session/run_session.h"
#include "ui/lab/session/run_texts.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kTimelineTitleHeight(22);
constexpr Px kTimelineRowsHeight(48);

/// Calls \p visit with each step and wait of \p worker since \p fromS: whether it is a step, its start and its end.
void forEachActivity(const LabRun& run, int worker, double fromS, const auto& visit)
{
    const auto row = run.activities().find(worker);
    for (std::size_t i = 0; row != run.activities().end() && i < row->second.size(); ++i) {
        const double endS = i + 1 < row->second.size() ? row->second[i + 1].timeS : run.latest().status.timeS;
        if (endS > fromS) {
            visit(row->second[i].isWorking, std::max(fromS, row->second[i].timeS), endS);
        }
    }
}

void paintSteps(QPainter& painter, const QRectF& row, const LabRun& run, int worker, double fromS, double spanS)
{
    const QColor stepColor = curveColor(run.color);
    forEachActivity(run, worker, fromS, [&](bool isWorking, double startS, double endS) {
        const double left = row.left() + row.width() * (startS - fromS) / spanS;
        const double length = row.width() * (endS - startS) / spanS;
        painter.fillRect(QRectF(left, row.top(), isWorking && length > 3.0 ? length - 1.0 : length, row.height()),
                         isWorking ? stepColor : theme().grid);
    });
}

}  // namespace

Timeline::Timeline(Size wanted, QWidget* parent) : QWidget(parent), m_isLarge(wanted == Size::large)
{
    setAccessibleName(tr("Timeline"));
    setToolTip(
        tr("Each row is a worker, each block is one step, and gray is waiting. At most eight workers are shown."));
}

void Timeline::setRuns(std::vector<LabRunPtr> runs)
{
    m_runs = std::move(runs);
    std::erase_if(m_runs, [](const LabRunPtr& run) { return !run->engine; });  // A run folder has no single steps.
    QStringList titles;
    for (const LabRunPtr& run : m_runs) {
        titles << titleOf(*run);
    }
    setAccessibleDescription(titles.join(u'\n'));
    setFixedHeight(m_isLarge ? Px(93).rounded()
                             : std::max(1, int(m_runs.size())) * int(kTimelineTitleHeight + kTimelineRowsHeight));
    update();
}

bool Timeline::canWait(const LabRunPtr& run)
{
    const bool hasBarrier = findProtocol(run->scenario.protocol.id)->barrier && run->scenario.workers.count > 1;
    return run->engine && run->scenario.clock != Clock::distributed && (hasBarrier || run->shareWaited() > 0.0);
}

/// The number is about the blocks that are drawn. The share of the whole run would contradict them after a fault.
QString Timeline::titleOf(const LabRun& run) const
{
    const RunStatus& status = run.latest().status;
    double waitedS = 0.0;
    double shownS = 0.0;
    for (const int worker : timelineWorkers(run.scenario)) {
        forEachActivity(run, worker, status.timeS - spanS(), [&](bool isWorking, double startS, double endS) {
            waitedS += isWorking || status.faults->isDown(worker) ? 0.0 : endS - startS;
            shownS += endS - startS;
        });
    }
    return tr("%1: %2 waiting in the last %3 s")
        .arg(run.stepName.empty() ? protocolText(run.scenario.protocol.id) : RunTexts::shortName(run),
             percentText(shownS > 0.0 ? waitedS / shownS : 0.0, 0), numberText(spanS(), 2));
}

double Timeline::spanS() const
{
    constexpr double kStepsShown = 40.0;
    const WorkersSpec& workers = m_runs.front()->scenario.workers;
    const RunStatus& status = m_runs.front()->latest().status;
    const double achievedS = status.timeS * workers.count / double(status.steps + 1);
    return kStepsShown * std::max(1e-6, workers.stepMs > 0.0 ? 1e-3 * workers.stepMs : achievedS);
}

void Timeline::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    QRectF title(0.0, 0.0, width(), m_isLarge ? 0.0 : kTimelineTitleHeight);
    for (const LabRunPtr& run : m_runs) {
        painter.setFont(uiFont(13, true));
        painter.setPen(curveColor(run->color));
        painter.drawText(title, Qt::AlignVCenter, titleOf(*run));
        const std::vector<int> workers = timelineWorkers(run->scenario);
        const int pitch = (m_isLarge ? height() : kTimelineRowsHeight.rounded()) / int(workers.size());
        const double nameWidth = Px(m_isLarge ? 80 : 0);
        QRectF row(nameWidth, title.bottom(), width() - nameWidth, pitch - (m_isLarge ? 7 : 1));
        painter.setFont(uiFont(15));
        for (const int worker : workers) {
            if (m_isLarge) {
                painter.drawText(row.translated(-nameWidth, 0.0), Qt::AlignVCenter,
                                 RunTexts::replicaTitle(run->scenario, worker));
            }
            paintSteps(painter, row, *run, worker, std::max(0.0, run->latest().status.timeS - spanS()), spanS());
            row.translate(0.0, pitch);
        }
        title.translate(0.0, kTimelineTitleHeight + kTimelineRowsHeight);
    }
}

}  // namespace gossip::ui

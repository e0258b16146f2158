// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/map/map_panel.h"

#include "engine/scenario/fields.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/menu_heading.h"
#include "ui/common/theme/role.h"
#include "ui/lab/charts/timeline.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/playground/playground_bar.h"
#include "ui/lab/session/lab_faults.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QMenu>
#include <QMouseEvent>
#include <QPushButton>
#include <QVBoxLayout>

namespace gossip::ui {

namespace {

/// An open menu swallows the next click. This one takes a click on a button of the window for its item of that name.
class ReplicaMenu : public QMenu {
public:
    using QMenu::QMenu;

protected:
    void mousePressEvent(QMouseEvent* press) override
    {
        const QWidget* behind = parentWidget()->window();
        const auto* button =
            qobject_cast<QPushButton*>(behind->childAt(behind->mapFromGlobal(press->globalPosition().toPoint())));
        for (QAction* item : actions()) {
            if (button != nullptr && button->text() == item->text() && !rect().contains(press->pos())) {
                setAttribute(Qt::WA_NoMouseReplay);  // Some platforms would press the button as well.
                item->trigger();
            }
        }
        QMenu::mousePressEvent(press);
    }
};

}  // namespace

MapPanel::MapPanel(LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_map(new WorkerMap(lab)),
      m_gap(makeRoleLabel(QStringLiteral("title"), this)),
      m_caption(makeRoleLabel(QStringLiteral("muted"), this)),
      m_allWorkers(new QPushButton(tr("Show all workers"))),
      m_timeline(new Timeline)
{
    for (QLabel* label : {m_gap, m_caption}) {
        label->setWordWrap(false);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    m_gap->setToolTip(tr("The fraction by which each step shrinks the slowest mode of the consensus distance."));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    auto* playground = new PlaygroundBar(lab, this);
    column->addWidget(playground);
    column->addWidget(m_gap);
    column->addWidget(m_map, 1);
    auto* captionRow = new QHBoxLayout;
    captionRow->addWidget(m_caption, 1);
    captionRow->addWidget(m_allWorkers);
    column->addLayout(captionRow);
    setRole(m_allWorkers, "link");
    column->addWidget(m_timeline);
    connect(&lab, &LabSession::runsChanged, this, [this] { m_firstLinkEnd.reset(); });
    connect(m_map, &WorkerMap::replicaActivated, this, &MapPanel::activate);
    connect(m_map, &WorkerMap::enlargedWorkerChanged, this, &MapPanel::enlargedWorkerChanged);
    connect(m_allWorkers, &QPushButton::clicked, this, [this] { m_map->setEnlargedWorker({}); });
    connect(playground, &PlaygroundBar::failed, this, &MapPanel::failed);
}

void MapPanel::refresh(std::optional<double> momentS)
{
    m_map->refresh(momentS);
    m_allWorkers->setVisible(m_map->enlargedWorker().has_value());
    m_gap->setText(tr("Spectral gap 1 − |λ₂| = %1").arg(numberText(m_map->gap(), 3)));
    m_gap->setVisible(m_map->gap().has_value());
    m_caption->setText(caption(momentS));
    m_timeline->setVisible(m_allowsTimeline && m_lab.shownScenario().workload == Workload::training &&
                           std::ranges::any_of(m_lab.shownRuns(), Timeline::canWait));
    m_timeline->setRuns(m_lab.shownRuns());
}

void MapPanel::setLinksEditable(bool isEditable)
{
    m_areLinksEditable = isEditable;
    refresh({});
}

std::optional<int> MapPanel::enlargedWorker() const
{
    return m_map->enlargedWorker();
}

bool MapPanel::isEditingLinks() const
{
    return m_areLinksEditable && !m_lab.control().isActive();
}

QString MapPanel::caption(std::optional<double> momentS) const
{
    if (momentS) {
        return tr("The workers at %1.").arg(secondsText(*momentS, m_lab.shownScenario().recordingEveryS));
    }
    if (isEditingLinks()) {
        return tr("Click two workers to add or remove their link.");
    }
    if (m_map->shape() == MapLayout::Shape::boundaryCard) {
        return playgroundCaption();
    }
    if (const LabRunPtr& run = m_lab.selected(); run && run->latest().scored) {
        const Record& record = *run->latest().scored;
        const auto tested =
            std::ranges::count_if(record.workers, [](const WorkerRow& row) { return row.testAccuracy.has_value(); });
        if (tested < record.metrics.workersAlive) {
            return tr("To save time, only %1 of the workers are tested.").arg(tested);
        }
    }
    if (m_lab.shownScenario().workload == Workload::averaging) {
        return tr("A worker’s color is its value. Dots are messages.");
    }
    if (m_map->shape() == MapLayout::Shape::classCard) {
        return tr("Each card shows which classes the worker has.");
    }
    return m_map->hasCards() ? tr("Each worker’s own model, on the same test images.")
                             : tr("Dots are messages. Click a worker for its numbers.");
}

QString MapPanel::playgroundCaption() const
{
    const LabRunPtr& run = m_lab.selected();
    if (!m_map->problem().isEmpty()) {
        return m_map->problem();
    }
    if (run && !run->engine) {
        return tr("A saved run has no pictures of its models. Replay draws them again.");
    }
    if (m_map->enlargedWorker()) {
        return m_lab.place() == LabPlace::following
                   ? QString()
                   : tr("The fault buttons act on this worker. Click it for its numbers.");
    }
    return run ? tr("%1: colors are each model’s answers. Drag across a chart to look back.")
                     .arg(RunTexts::shortName(*run))
               : tr("Each card shows a worker’s points. After Start, the colors are its answers everywhere.");
}

void MapPanel::activate(int replica)
{
    const bool isCard =
        m_map->shape() == MapLayout::Shape::boundaryCard && replica < effectiveWorkerCount(m_lab.shownScenario());
    if (isEditingLinks()) {
        pickLinkEnd(replica);
    } else if (isCard && !m_map->enlargedWorker()) {
        m_map->setEnlargedWorker(replica);
    } else {
        showReplicaMenu(replica);
    }
}

void MapPanel::showReplicaMenu(int replica)
{
    auto* menu = new ReplicaMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    addMenuHeading(*menu, m_map->describe(replica).join(u'\n'));
    menu->addSeparator();
    const LabRunPtr run = m_lab.place() == LabPlace::following ? nullptr : m_lab.runInProgress();
    for (const auto& [kind, begin, end] : {std::tuple(LabFault::crash, tr("Crash"), tr("Restart")),
                                           std::tuple(LabFault::slowDown, tr("Slow down"), tr("Restore the speed")),
                                           std::tuple(LabFault::disconnect, tr("Disconnect"), tr("Reconnect"))}) {
        const bool isActive = run && isAffected(run->latest().status, kind, replica);
        QAction* action = menu->addAction(isActive ? end : begin, this, [this, fault = kind, replica, isActive] {
            isActive ? endFault(m_lab.control(), fault, replica) : injectFault(m_lab.control(), fault, {replica});
        });
        action->setEnabled(run != nullptr);
    }
    menu->popup(m_map->mapToGlobal(m_map->replicaRect(replica).center().toPoint()));
}

void MapPanel::pickLinkEnd(int worker)
{
    const std::optional<int> first =
        std::exchange(m_firstLinkEnd, m_firstLinkEnd ? std::nullopt : std::optional(worker));
    m_map->setMarkedReplica(m_firstLinkEnd);
    if (!first || *first == worker) {
        return;
    }
    std::set<std::pair<int, int>> links = m_map->links();
    const std::pair<int, int> link = std::minmax(*first, worker);
    const bool isRemoved = links.erase(link) > 0;
    if (!isRemoved) {
        links.insert(link);
    }
    Scenario edited = m_lab.settings();
    edited.topology = {"edges", {}, {}};
    for (const auto& [a, b] : links) {
        edited.topology.edges.insert(edited.topology.edges.end(), {{a, b}, {b, a}});
    }
    if (const Result<ScenarioDocument> checked =
            m_lab.document().with({"topology=" + fieldValue(edited, "topology")})) {
        m_lab.setDocument(*checked);
    } else if (isRemoved) {
        Q_EMIT failed(
            tr("This link stays: without it the graph is disconnected, its spectral gap is 0, and the workers "
               "never agree. Add another link first."));
    } else {
        Q_EMIT failed(engineText(checked.error()));
    }
}

}  // namespace gossip::ui

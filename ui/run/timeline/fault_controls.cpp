// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/timeline/fault_controls.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/run/map/map_commands.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr double kSlowFactor = 4.0;
constexpr Px kStripHeight(112);
constexpr Px kFoldedHeight(66);
constexpr Px kMinWidthForIcons(1080);

const std::vector<double> kProbabilities = {0.0, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 1.0};
const std::vector<double> kLatenciesMs = {0, 10, 20, 50, 100, 200, 300, 500, 1000, 2000};
const std::vector<double> kLosses = {0.0, 0.01, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1.0};

QPushButton* makeFaultButton(IconShape sign, const char* name, QWidget* parent)
{
    auto* made = new QPushButton(themedIcon(sign), QString(), parent);
    made->setObjectName(QLatin1String(name));
    made->setFocusPolicy(Qt::TabFocus);
    return made;
}

/// Sets the caption and reserves enough width for the alternative one, so that toggling does not shift the layout.
void setToggleCaption(QPushButton* target, const QString& shown, const QString& other)
{
    target->setMinimumWidth(0);
    target->setText(other);
    const int otherWidth = target->sizeHint().width();
    target->setText(shown);
    target->setMinimumWidth(std::max(otherWidth, target->sizeHint().width()));
}

}  // namespace

FaultControls::FaultControls(QWidget* parent)
    : QFrame(parent),
      m_title(new QLabel(this)),
      m_crash(makeFaultButton(IconShape::crash, "crash", this)),
      m_slow(makeFaultButton(IconShape::slow, "slow", this)),
      m_cut(makeFaultButton(IconShape::cut, "cut", this)),
      m_restore(makeFaultButton(IconShape::restore, "restore", this)),
      m_probability(new ValueSlider(kProbabilities, this)),
      m_latency(new ValueSlider(kLatenciesMs, this)),
      m_loss(new ValueSlider(kLosses, this)),
      m_timeline(new Timeline(this)),
      m_scrub(new ScrubBar(this)),
      m_scrubLabel(new QLabel(this)),
      m_rows(new QStackedWidget(this)),
      m_playbackLabel(new QLabel(this)),
      m_playbackNote(new QLabel(this)),
      m_toLive(new QPushButton(themedIcon(IconShape::play, true), QString(), this))
{
    setRole(this, "panel");
    setRole(m_title, "title");
    setRole(m_scrubLabel, "muted");
    m_scrubLabel->hide();
    for (QPushButton* toggle : {m_crash, m_slow, m_cut}) {
        toggle->setCheckable(true);
    }
    m_probability->setObjectName(QStringLiteral("probability"));
    m_latency->setObjectName(QStringLiteral("latency"));
    m_loss->setObjectName(QStringLiteral("loss"));
    m_restore->setEnabled(false);
    layOut();
    connectControls();
    retranslate();
    // The text size may have changed.
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &FaultControls::retranslate);
    onLanguageChange(this, [this] { retranslate(); });
}

void FaultControls::layOut()
{
    auto* controls = new QWidget;
    auto* row = new QHBoxLayout(controls);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    row->addWidget(m_title);
    row->addSpacing(6);
    for (QPushButton* made : {m_crash, m_slow, m_cut, m_restore}) {
        row->addWidget(made);
    }
    row->addSpacing(8);
    for (ValueSlider* slider : {m_probability, m_latency, m_loss}) {
        row->addWidget(slider, 1);
    }
    row->addStretch();  // Keeps the buttons together while the sliders are hidden.
    row->setStretchFactor(m_probability, 3);
    row->setStretchFactor(m_latency, 2);
    row->setStretchFactor(m_loss, 2);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 4, 12, 2);
    column->setSpacing(0);
    m_rows->addWidget(controls);
    m_rows->addWidget(makePlaybackRow());
    column->addWidget(m_rows);
    column->addWidget(m_timeline, 1);
    auto* scrubRow = new QHBoxLayout;
    scrubRow->addWidget(m_scrubLabel);
    scrubRow->addWidget(m_scrub, 1);
    column->addLayout(scrubRow);
}

QWidget* FaultControls::makePlaybackRow()
{
    setRole(m_playbackLabel, "title");
    setRole(m_playbackNote, "muted");
    m_playbackLabel->setObjectName(QStringLiteral("past"));
    m_toLive->setObjectName(QStringLiteral("toLive"));
    m_toLive->setFocusPolicy(Qt::TabFocus);
    setRole(m_toLive, "primary");
    auto* page = new QWidget;
    auto* row = new QHBoxLayout(page);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(12);
    row->addWidget(m_playbackLabel);
    row->addWidget(m_playbackNote, 1);
    row->addWidget(m_toLive);
    return page;
}

void FaultControls::connectControls()
{
    connect(m_crash, &QPushButton::clicked, this, &FaultControls::toggleCrash);
    connect(m_slow, &QPushButton::clicked, this, &FaultControls::toggleSlowdown);
    connect(m_cut, &QPushButton::clicked, this, &FaultControls::togglePartition);
    connect(m_restore, &QPushButton::clicked, this, &FaultControls::restoreRequested);
    connect(m_toLive, &QPushButton::clicked, this, &FaultControls::livePicked);
    m_timeline->shareScaleWith(m_scrub);
    connect(m_timeline, &Timeline::scaleChanged, this, [this] { m_scrub->setRange(m_newestS, m_timeline->endS()); });
    connect(m_scrub, &ScrubBar::livePicked, this, &FaultControls::livePicked);
    connect(m_scrub, &ScrubBar::momentPicked, this, &FaultControls::momentPicked);
    connect(m_probability, &ValueSlider::valuePicked, this, [this](double value) {
        gossip::Fault command;
        command.kind = gossip::FaultKind::probability;
        command.probability = value;
        Q_EMIT commandRequested(command);
    });
    const auto network = [this](std::optional<double> gossip::Fault::*what, double value) {
        gossip::Fault command;
        command.kind = gossip::FaultKind::network;
        command.*what = value;
        Q_EMIT commandRequested(command);
    };
    connect(m_latency, &ValueSlider::valuePicked, this,
            [network](double value) { network(&gossip::Fault::latencyMs, value); });
    connect(m_loss, &ValueSlider::valuePicked, this, [network](double value) { network(&gossip::Fault::loss, value); });
}

void FaultControls::setScenario(const gossip::Scenario& scenario)
{
    m_scenario = scenario;
    m_status = {};
    const auto probability = gossip::initialExchangeProbability(scenario.protocol);
    m_probability->setEnabled(probability.has_value());
    m_probability->showValue(probability.value_or(0.0));
    m_latency->showValue(scenario.network.latencyMs);
    m_loss->showValue(scenario.network.loss);
    m_timeline->setScenario(scenario);
    refreshButtons();
}

void FaultControls::apply(const gossip::RunUpdate& update)
{
    m_status = update.status;
    m_runState = update.status.state;
    m_timeline->apply(update);
    if (m_probability->isEnabled()) {
        m_probability->showValue(update.status.probability);
    }
    m_latency->showValue(update.status.network.latencyMs);
    m_loss->showValue(update.status.network.loss);
    refreshButtons();
}

void FaultControls::setMoment(std::optional<double> timeS)
{
    m_momentS = timeS;
    m_scrub->setMoment(timeS);
    m_rows->setCurrentIndex(timeS ? 1 : 0);
    refreshPlaybackRow();
}

void FaultControls::setRestorable(bool restorable)
{
    m_restore->setEnabled(restorable);
}

void FaultControls::setRunInProgress(bool inProgress)
{
    m_isRunInProgress = inProgress;
    m_crash->setEnabled(inProgress);
    m_slow->setEnabled(inProgress && !isSelectedDown());
    m_cut->setEnabled(inProgress);
}

void FaultControls::setRecordedUntil(double newestS)
{
    m_newestS = newestS;
    m_timeline->setRecordedUntil(newestS);
    m_scrub->setRange(newestS, m_timeline->endS());
    refreshPlaybackRow();
}

void FaultControls::refreshPlaybackRow()
{
    if (!m_momentS) {
        return;
    }
    const auto seconds = [](double timeS) { return fixedText(timeS, 1); };
    const bool over = m_runState != gossip::RunState::running && m_runState != gossip::RunState::paused;
    m_playbackLabel->setText(tr("Showing %1 s of %2 s").arg(seconds(*m_momentS), seconds(m_newestS)));
    m_playbackNote->setText(over                                     ? tr("The run has finished.")
                            : m_runState == gossip::RunState::paused ? tr("The run is paused.")
                                                                     : tr("The run continues in the background."));
    m_toLive->setText(over ? tr("Go to end (End)") : tr("Back to live (End)"));
}

void FaultControls::setSelectedWorker(int worker)
{
    m_selected = std::max(0, worker);
    m_timeline->setSelectedWorker(m_selected);
    refreshButtons();
}

/// In a narrow window, the title and the icons are hidden to leave space for the captions.
void FaultControls::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    const bool narrow = width() < kMinWidthForIcons;
    if (narrow == m_title->isHidden()) {
        return;
    }
    m_title->setHidden(narrow);
    const std::pair<QPushButton*, IconShape> signs[] = {{m_crash, IconShape::crash},
                                                        {m_slow, IconShape::slow},
                                                        {m_cut, IconShape::cut},
                                                        {m_restore, IconShape::restore}};
    for (const auto& [button, sign] : signs) {
        button->setIcon(narrow ? QIcon() : themedIcon(sign));
    }
    retranslate();
}

void FaultControls::setSlidersVisible(bool visible)
{
    for (ValueSlider* slider : {m_probability, m_latency, m_loss}) {
        slider->setVisible(visible);
    }
}

void FaultControls::setFolded(bool folded)
{
    m_timeline->setVisible(!folded);
    m_scrubLabel->setVisible(folded);  // Below the timeline, the slider must line up with its scale.
    setFixedHeight(folded ? kFoldedHeight.rounded() : kStripHeight.rounded());
}

bool FaultControls::isSelectedDown() const
{
    if (std::size_t(m_selected) >= m_status.workers.size()) {
        return false;
    }
    const gossip::WorkerState state = m_status.workers[std::size_t(m_selected)].state;
    return state == gossip::WorkerState::crashed || state == gossip::WorkerState::diverged;
}

/// Returns true if a fault slows the selected worker. A waiting worker can be slowed too; a worker that the scenario
/// defines as slow does not count.
bool FaultControls::isSelectedSlowed() const
{
    return m_status.faults && m_status.faults->isSlowed(m_selected);
}

void FaultControls::toggleCrash()
{
    const bool down = isSelectedDown();
    gossip::Fault command;
    command.kind = down ? gossip::FaultKind::rejoin : gossip::FaultKind::crash;
    command.workers = {m_selected};
    Q_EMIT commandRequested(command);
    refreshButtons();
}

void FaultControls::toggleSlowdown()
{
    if (isSelectedDown()) {  // The button is disabled, but the menu or a shortcut can still get here.
        Q_EMIT hintRequested(
            tr("%1 is down.\nRestart it first, or select another worker.").arg(workerText(m_scenario, m_selected)));
        return;
    }
    gossip::Fault command;
    command.kind = gossip::FaultKind::slow;
    command.workers = {m_selected};
    command.factor = isSelectedSlowed() ? 1.0 : kSlowFactor;
    Q_EMIT commandRequested(command);
    refreshButtons();
}

void FaultControls::togglePartition()
{
    gossip::Fault heal;
    heal.kind = gossip::FaultKind::heal;
    Q_EMIT commandRequested(m_isPartitioned ? heal : defaultPartitionCommand(m_scenario));
    refreshButtons();
}

void FaultControls::refreshButtons()
{
    const QString workerName = workerText(m_scenario, m_selected);
    const bool down = isSelectedDown();
    const bool slow = isSelectedSlowed();
    const bool cut = m_status.faults && m_status.faults->isPartitioned();
    m_crash->setChecked(down);
    m_slow->setChecked(slow);
    m_cut->setChecked(cut);
    m_isPartitioned = cut;
    const QString stateKey =
        workerName + QLatin1Char(down ? 'd' : '-') + QLatin1Char(slow ? 's' : '-') + QLatin1Char(cut ? 'c' : '-');
    if (m_buttonStateKey == stateKey) {
        return;  // This function is called 30 times a second.
    }
    m_buttonStateKey = stateKey;
    const QString crashText = tr("Crash a worker");
    const QString rejoinText = tr("Restart %1").arg(workerName);
    const bool narrow = m_title->isHidden();  // No space is reserved for the alternative caption then.
    const auto show = [narrow](QPushButton* target, bool pressed, const QString& first, const QString& second) {
        const QString& shown = pressed ? second : first;
        setToggleCaption(target, shown, narrow ? shown : pressed ? first : second);
    };
    show(m_crash, down, crashText, rejoinText);
    m_crash->setToolTip(down ? tr("%1 copies a peer's model and resumes training.").arg(workerName)
                             : tr("Crashes %1. Click a worker on the map to choose another.").arg(workerName));
    m_slow->setEnabled(m_isRunInProgress && !down);
    const QString slowText = tr("Slow a worker");
    const QString normalText = tr("Speed up %1").arg(workerName);
    show(m_slow, slow, slowText, normalText);
    m_slow->setToolTip(
        tr("Makes %1 a straggler, four times slower. Click a worker on the map to choose another.").arg(workerName));
    show(m_cut, cut, tr("Disconnect"), tr("Reconnect"));
    m_cut->setToolTip(tr("Partitions the network between the sites, or into two halves if there are no sites."));
}

void FaultControls::retranslate()
{
    m_title->setText(tr("Faults"));
    m_scrubLabel->setText(tr("Rewind"));
    m_restore->setText(tr("Restore all"));
    m_restore->setToolTip(tr("Clears all faults and resets the network settings (Ctrl+R)."));
    m_probability->setTexts(tr("Gossip probability"), tr("Probability p that a worker sends its model after a step."),
                            [](double value) { return percentText(value, value > 0.0 && value < 0.01 ? 1 : 0); });
    m_latency->setTexts(tr("Latency"), tr("One-way delay of each message."),
                        [](double value) { return tr("%1 ms").arg(fixedText(value, 0)); });
    m_loss->setTexts(tr("Message loss"), tr("Fraction of messages that never arrive."),
                     [](double value) { return percentText(value, 0); });
    m_toLive->setAccessibleName(tr("Back to live (End)"));
    m_toLive->setWhatsThis(tr("Returns to the latest state of the run. The End key does the same."));
    m_buttonStateKey.clear();
    refreshButtons();
    refreshPlaybackRow();
}

}  // namespace gossip::ui

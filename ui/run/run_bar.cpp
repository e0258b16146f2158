// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/run_bar.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QResizeEvent>
#include <QThread>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kUnlimitedPace = 1e9;  // The slider's last value, meaning as fast as possible.
// The remaining time on display goes up only when the estimate exceeds it by this factor plus these seconds.
constexpr double kLeftRiseFactor = 1.3;
constexpr double kLeftRiseS = 3.0;
constexpr Px kRunBarHeight(48);
constexpr Px kPaceWidth(170);
constexpr Px kProgressWidth(150);
constexpr Px kMinWidthForClockNote(1100);  // In a narrower bar, the note appears only as the clock's tooltip.
const std::vector<double> kPaces = {0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, kUnlimitedPace};

QPushButton* quietButton(IconShape shape, const char* name, QWidget* parent)
{
    auto* button = new QPushButton(themedIcon(shape), QString(), parent);
    setRole(button, "quiet");
    button->setObjectName(QLatin1String(name));
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

}  // namespace

RunBar::RunBar(Workspace* workspace, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_start(new QPushButton(this)),
      m_pause(quietButton(IconShape::pause, "pause", this)),
      m_step(quietButton(IconShape::step, "step", this)),
      m_stop(quietButton(IconShape::stop, "stop", this)),
      m_resumeFromCheckpoint(quietButton(IconShape::play, "resumeFromCheckpoint", this)),
      m_results(new QPushButton(this)),
      m_title(new QLabel(this)),
      m_pace(new ValueSlider(kPaces, this)),
      m_right(new QStackedWidget(this)),
      m_clock(new QLabel),
      m_clockNote(new QLabel),
      m_loading(new QLabel),
      m_progress(new QProgressBar),
      m_cancel(quietButton(IconShape::close, "cancel", nullptr))
{
    setRole(this, "bar");
    setAttribute(Qt::WA_StyledBackground);
    setRole(m_start, "primary");
    m_start->setObjectName(QStringLiteral("start"));
    m_start->setIcon(themedIcon(IconShape::play, true));
    m_results->setObjectName(QStringLiteral("toResults"));
    m_results->setFocusPolicy(Qt::TabFocus);
    setRole(m_title, "title");
    m_title->setTextFormat(Qt::PlainText);
    m_title->setMinimumWidth(60);
    m_title->installEventFilter(this);  // The title is elided again whenever its width changes.
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setRole(m_clockNote, "muted");
    m_pace->setObjectName(QStringLiteral("pace"));
    m_pace->showValue(kUnlimitedPace);
    m_progress->setTextVisible(false);
    m_progress->setRange(0, 1000);

    auto* clocks = new QWidget;
    auto* clockColumn = new QVBoxLayout(clocks);
    clockColumn->setContentsMargins(0, 3, 0, 3);
    clockColumn->setSpacing(0);
    clockColumn->addWidget(m_clock, 0, Qt::AlignRight);
    clockColumn->addWidget(m_clockNote, 0, Qt::AlignRight);
    auto* loading = new QWidget;
    auto* loadingRow = new QHBoxLayout(loading);
    loadingRow->setContentsMargins(0, 3, 0, 3);
    auto* loadingColumn = new QVBoxLayout;  // Stacked, to be no wider than the clock that it replaces.
    loadingColumn->setSpacing(0);
    loadingColumn->addWidget(m_loading);
    loadingColumn->addWidget(m_progress);
    loadingRow->addLayout(loadingColumn);
    loadingRow->addWidget(m_cancel);
    m_right->addWidget(clocks);
    m_right->addWidget(loading);
    m_right->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 0, 14, 0);
    row->setSpacing(4);
    for (QWidget* widget :
         std::initializer_list<QWidget*>{m_start, m_pause, m_step, m_stop, m_resumeFromCheckpoint, m_results}) {
        row->addWidget(widget);
    }
    row->addSpacing(16);
    row->addWidget(m_title, 1);
    row->addWidget(m_pace);
    row->addSpacing(12);
    row->addWidget(m_right);

    connect(m_start, &QPushButton::clicked, this, &RunBar::startOrResume);
    connect(m_pause, &QPushButton::clicked, this, &RunBar::pauseOrResume);
    connect(m_step, &QPushButton::clicked, m_workspace, &Workspace::step);
    connect(m_stop, &QPushButton::clicked, m_workspace->run(), &RunSession::stop);
    connect(m_cancel, &QPushButton::clicked, m_workspace->run(), &RunSession::stop);
    connect(m_resumeFromCheckpoint, &QPushButton::clicked, this, &RunBar::resumeFromCheckpointRequested);
    connect(m_results, &QPushButton::clicked, this, &RunBar::resultsRequested);
    connect(m_pace, &ValueSlider::valuePicked, this,
            [this](double pace) { m_workspace->run()->setPace(pace >= kUnlimitedPace ? 0.0 : pace); });
    connect(m_workspace->run(), &RunSession::paceChanged, this, [this] {
        m_pace->showValue(m_workspace->run()->pace() > 0.0 ? m_workspace->run()->pace() : kUnlimitedPace);
    });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &RunBar::refresh);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, &RunBar::refresh);
    connect(m_workspace->document(), &ScenarioDocument::saved, this, &RunBar::refresh);
    connect(m_workspace, &Workspace::blockerSet, this, &RunBar::refresh);
    connect(m_workspace, &Workspace::blockerCleared, this, &RunBar::refresh);
    connect(m_workspace->run(), &RunSession::updated, this, &RunBar::showClock);
    connect(m_workspace->run(), &RunSession::loadProgress, this,
            [this](double share) { m_progress->setValue(int(1000 * share)); });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &RunBar::applyTheme);
    applyTheme();
    onLanguageChange(this, [this] { refresh(); });
}

void RunBar::startOrResume()
{
    if (m_workspace->run()->phase() == RunSession::Phase::paused) {
        m_workspace->run()->resume();
    } else {
        m_workspace->start();
    }
}

void RunBar::pauseOrResume()
{
    if (m_workspace->run()->phase() == RunSession::Phase::paused) {
        m_workspace->run()->resume();
    } else {
        m_workspace->run()->pause();
    }
}

void RunBar::setAdvanced(bool advanced)
{
    m_advanced = advanced;
    updateClockNote();
    refresh();
}

void RunBar::updateClockNote()
{
    m_clockNote->setVisible(m_advanced && width() >= kMinWidthForClockNote);
}

void RunBar::resizeEvent(QResizeEvent* event)
{
    updateClockNote();
    QWidget::resizeEvent(event);
}

bool RunBar::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_title && event->type() == QEvent::Resize) {
        refreshTitle();
    }
    if (watched != m_title && (event->type() == QEvent::Show || event->type() == QEvent::Hide)) {
        refreshStartButtonRole();
    }
    return QWidget::eventFilter(watched, event);
}

void RunBar::yieldToPrimaryButtonsOf(const QWidget* window)
{
    for (QPushButton* other : window->findChildren<QPushButton*>()) {
        if (other != m_start && other->property("role") == QStringLiteral("primary")) {
            m_otherPrimaryButtons << other;
            other->installEventFilter(this);
        }
    }
}

void RunBar::refreshStartButtonRole()
{
    const bool isPrimary = std::none_of(m_otherPrimaryButtons.begin(), m_otherPrimaryButtons.end(),
                                        [](const QPushButton* other) { return other->isVisible(); });
    setRole(m_start, isPrimary ? "primary" : "");
    m_start->setIcon(themedIcon(IconShape::play, isPrimary));
}

/// Updates the sizes that depend on the text size.
void RunBar::applyTheme()
{
    setFixedHeight(kRunBarHeight.rounded());
    m_pace->setFixedWidth(kPaceWidth.rounded());
    m_progress->setFixedWidth(kProgressWidth.rounded());
    updateClockNote();
    m_start->setMinimumWidth(0);
    refresh();
}

void RunBar::refresh()
{
    const RunSession::Phase phase = m_workspace->run()->phase();
    const bool inactive = phase == RunSession::Phase::idle || phase == RunSession::Phase::ended;
    const bool paused = phase == RunSession::Phase::paused;
    const bool running = phase == RunSession::Phase::running;
    const bool isComparing = m_workspace->hasBlocker(Workspace::Blocker::experiment);
    const bool wasDistributed =
        phase == RunSession::Phase::ended && m_workspace->run()->scenario().clock == gossip::Clock::distributed;
    m_start->setText(isComparing                            ? tr("Comparison running")
                     : paused                               ? tr("Resume  F5")
                     : wasDistributed                       ? tr("Start on this PC  F5")
                     : phase == RunSession::Phase::ended    ? tr("Run again  F5")
                     : inactive                             ? tr("Start  F5")
                     : phase == RunSession::Phase::stopping ? tr("Stopping…")
                     : phase == RunSession::Phase::loading  ? tr("Loading data…")
                                                            : tr("Running"));
    m_start->setEnabled((inactive && !isComparing) || paused);
    m_start->setToolTip(isComparing ? tr("Stop the comparison first, so that the run can use all cores.") : QString());
    // Never shrink, so that neighboring widgets do not move.
    m_start->setMinimumWidth(std::max(m_start->minimumWidth(), m_start->sizeHint().width()));
    if (paused && m_pause->hasFocus()) {
        m_start->setFocus();  // The start button now resumes the run.
    }
    m_pause->setText(tr("Pause"));
    m_pause->setToolTip(tr("Space"));
    m_pause->setEnabled(running);
    m_step->setText(tr("Step"));
    m_step->setToolTip(tr("Advances every worker by one step (F10)"));
    m_step->setEnabled((inactive && !isComparing) || running || paused);
    m_stop->setText(tr("Stop"));
    m_stop->setToolTip(tr("Stops the run, evaluates the model and saves the results (Shift+F5)"));
    m_stop->setEnabled(running || paused || phase == RunSession::Phase::loading);
    m_resumeFromCheckpoint->setText(tr("Continue training"));
    m_resumeFromCheckpoint->setToolTip(tr("Resumes the stopped run from its last checkpoint."));
    m_results->setText(tr("View results"));
    // After the run has ended, follow-up actions replace pause, step and stop.
    const bool ended = phase == RunSession::Phase::ended;
    m_pause->setVisible(!inactive);
    m_step->setVisible(m_advanced && !ended);
    m_stop->setVisible(!inactive);
    m_resumeFromCheckpoint->setVisible(m_workspace->run()->canResumeFromCheckpoint());
    m_results->setVisible(ended);
    m_pace->setTexts(tr("Speed"), tr("Maximum speed of the simulation relative to real time."), [](double pace) {
        return pace >= kUnlimitedPace ? tr("maximum") : tr("%1 × real time").arg(numberText(pace));
    });
    m_loading->setText(tr("Loading data…"));
    m_cancel->setText(tr("Cancel"));
    m_cancel->setEnabled(phase == RunSession::Phase::loading);
    if (phase == RunSession::Phase::loading) {
        m_progress->setValue(0);
    }
    m_right->setCurrentIndex(phase == RunSession::Phase::loading ? 1 : 0);
    m_title->setFont(uiFont(14, true));
    m_clock->setFont(uiFont(14, true));
    m_clockNote->setFont(uiFont(11));
    refreshTitle();
    showClock();
}

void RunBar::refreshTitle()
{
    const gossip::Scenario& scenario = m_workspace->scenario();
    const bool isEdited = !m_workspace->run()->isActive() && m_workspace->document()->isModified();
    const QString title = scenarioTitle(scenario) + (isEdited ? QStringLiteral(" *") : QString());
    const QString shown = QFontMetrics(m_title->font()).elidedText(title, Qt::ElideRight, m_title->width());
    const QString description = scenarioDescription(scenario);
    m_title->setText(shown);
    m_title->setAccessibleName(title);
    m_title->setToolTip(shown == title ? description : title + u'\n' + description);
}

/// Formats the remaining time in coarse steps. It counts down, and goes up only when the estimate has clearly risen.
QString RunBar::remainingTimeText()
{
    const std::optional<double> leftS = m_workspace->run()->secondsLeft();
    if (!leftS || !m_shownLeftS || *leftS < *m_shownLeftS || *leftS > kLeftRiseFactor * *m_shownLeftS + kLeftRiseS) {
        m_shownLeftS = leftS;
    }
    if (!m_shownLeftS) {
        return {};
    }
    const double stepS = *m_shownLeftS > 180.0 ? 60.0 : *m_shownLeftS > 30.0 ? 15.0 : *m_shownLeftS > 10.0 ? 5.0 : 1.0;
    const int seconds = int(stepS * std::ceil(*m_shownLeftS / stepS));
    return seconds > 180 ? tr(" · done in about %1 min").arg(seconds / 60) : tr(" · done in about %1 s").arg(seconds);
}

void RunBar::showClock()
{
    const RunSession& run = *m_workspace->run();
    const bool ran = run.phase() != RunSession::Phase::idle && run.phase() != RunSession::Phase::loading;
    const gossip::Scenario& scenario = ran ? run.scenario() : m_workspace->scenario();
    const bool simulated = scenario.clock == gossip::Clock::simulated;
    const bool distributed = scenario.clock == gossip::Clock::distributed;
    m_pace->setVisible(simulated);
    const QString name = simulated     ? tr("Simulated time  %1")
                         : distributed ? tr("Elapsed time (cluster)  %1")
                                       : tr("Elapsed time  %1");
    const double timeS = ran ? run.latest().status.timeS : 0.0;
    m_clock->setText(name.arg(timeText(timeS)) + remainingTimeText());
    const int workers = scenario.workers.count;
    const int cores = QThread::idealThreadCount();
    m_clockNote->setText(
        simulated         ? tr("%1 ms per step, regardless of this PC's speed").arg(numberText(scenario.workers.stepMs))
        : distributed     ? tr("Running on real PCs over a real network")
        : workers > cores ? tr("%1 workers share %2 cores; use Compare for timings").arg(workers).arg(cores)
                          : tr("Use Compare for timings"));
    m_clock->setToolTip(m_clockNote->text());
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/run_bar.h"

#include "datasets/catalog/catalog.h"
#include "engine/compare/race.h"
#include "engine/core/platform/system_info.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/run_result.h"
#include "engine/run/time_left.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"
#include "ui/report/report_language.h"

#include <QAbstractSpinBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>

#include <algorithm>

namespace gossip::ui {

using RunPhase = RunSession::Phase;

namespace {

QString startButtonText(RunPhase phase)
{
    switch (phase) {
    case RunPhase::running:
        return RunBar::tr("Pause");
    case RunPhase::paused:
        return RunBar::tr("Resume");
    default:
        return RunBar::tr("Start");
    }
}

bool metSameFaults(const LabRun& first, const LabRun& second)
{
    // Injected faults are repeated for the second run, but real outages cannot be.
    const auto hadOutage = [](const LabRun& run) {
        return run.interventions().size() > run.latest().status.interventions->all().size();
    };
    return !hadOutage(first) && !hadOutage(second) && !second.wasChangedByHand();
}

bool takesTurns(const Scenario& scenario)
{
    return scenario.clock == Clock::distributed || racesInTurn(scenario);
}

/// \param remark  Is used while neither run has anything to report.
QString raceBarSentence(const LabRun& first, const LabRun& second, const QString& remark)
{
    if (takesTurns(first.scenario) && !second.summary) {
        const QStringList sentences = {RunTexts::result(first),
                                       RunBar::tr("Now running: %1.").arg(RunTexts::shortName(second)),
                                       RunTexts::state(second)};
        return sentences.join(u' ');
    }
    if (const QString result = RunTexts::raceResult(first, second); !result.isEmpty()) {
        return result;
    }
    return remark.isEmpty() ? RunBar::tr("Both protocols have the same data and faults.") : remark;
}

QStringList raceBarNotes(const LabRun& first, const LabRun& second)
{
    QStringList notes;
    for (const LabRun* run : {&first, &second}) {
        for (const QString& note : RunTexts::notes(*run)) {
            const bool holdsForBoth = RunTexts::notes(run == &first ? second : first).contains(note);
            notes << (holdsForBoth ? note : RunBar::tr("%1: %2").arg(RunTexts::shortName(*run), note));
        }
    }
    notes.removeDuplicates();
    if (takesTurns(first.scenario)) {
        if (second.summary && !metSameFaults(first, second)) {
            notes << RunBar::tr("The two runs met different faults.");
        }
    } else if (first.hasFallenBehind() || second.hasFallenBehind()) {
        notes << RunBar::tr("This PC could not keep the pace. For a fair race, set Pace to Simulated.");
    }
    if (!first.summary) {  // These make room for the answer.
        for (const LocalizedText& note : first.raceNotes) {
            notes << engineText(note);
        }
    }
    return notes;
}

}  // namespace

RunBar::RunBar(LabSession& lab, QWidget* parent)
    : QWidget(parent),
      m_lab(lab),
      m_start(new QPushButton),
      m_stop(new QPushButton(tr("Stop"))),
      m_replay(new QPushButton(tr("Replay"))),
      m_exchange(new QPushButton(tr("One exchange"))),
      m_sentence(new QLabel),
      m_notes(makeRoleLabel(QStringLiteral("muted"), this)),
      m_speed(new QComboBox),
      m_synthetic(new QLabel(tr("Synthetic images"))),
      m_pace(new QLabel),
      m_time(new QLabel)
{
    setRole(m_start, "primary");
    setRole(m_synthetic, "badge");
    setRole(m_pace, "muted");
    fillSpeeds();
    m_start->setToolTip(tr("Start, pause or resume (F5)"));
    m_stop->setToolTip(tr("Stop the run and keep its results (Shift+F5)"));
    m_replay->setToolTip(tr("Run the selected run again, with the slider changes and faults at the same times"));
    m_sentence->setTextFormat(Qt::PlainText);
    m_sentence->setWordWrap(true);
    m_sentence->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_time->setTextFormat(Qt::RichText);
    m_notes->setTextFormat(Qt::PlainText);
    m_notes->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_notes->setAlignment(Qt::AlignTop);
    auto* row = new QHBoxLayout;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(row);
    column->addWidget(m_notes);
    row->setSpacing(8);
    row->addWidget(m_start);
    row->addWidget(m_stop);
    row->addWidget(m_replay);
    row->addWidget(m_exchange);
    row->addSpacing(10);
    row->addWidget(m_sentence, 1);
    row->addWidget(m_speed);
    row->addWidget(m_synthetic, 0, Qt::AlignVCenter);
    row->addWidget(m_pace);
    row->addWidget(m_time);
    connect(m_start, &QPushButton::clicked, this, &RunBar::startOrPause);
    connect(m_exchange, &QPushButton::clicked, &lab, &LabSession::nextExchange);
    connect(&lab.control(), &RunSession::phaseChanged, this, [this] { m_loadedShare = 0.0; });
    connect(m_stop, &QPushButton::clicked, &lab.control(), &RunSession::stop);
    connect(m_replay, &QPushButton::clicked, &lab, &LabSession::replay);
    connect(new QShortcut(Qt::Key_F5, this), &QShortcut::activated, m_start, &QPushButton::click);
    connect(new QShortcut(Qt::SHIFT | Qt::Key_F5, this), &QShortcut::activated, m_stop, &QPushButton::click);
    connect(&lab.control(), &RunSession::loadProgress, this, [this](double share) {
        m_loadedShare = share;
        m_sentence->setText(sentence({}));
    });
}

void RunBar::fillSpeeds()
{
    for (const double pace : RunSession::kPaces) {
        m_speed->addItem(tr("Speed ×%1").arg(numberText(pace)), pace);
    }
    m_speed->addItem(tr("Speed max."), 0.0);
    m_speed->setAccessibleName(tr("Speed"));
    m_speed->setToolTip(tr("How fast simulated time passes. It does not change the result."));
    connect(m_speed, &QComboBox::activated, this,
            [this] { m_lab.control().setPace(m_speed->currentData().toDouble()); });
}

/// Shows the speed of the run in progress, or else that of the next one.
void RunBar::refreshSpeed()
{
    const LabRunPtr run = m_lab.runInProgress();
    const Scenario& scenario = run ? run->scenario : m_lab.settings().scenario();
    const bool isRace = run ? !run->opponent.expired() : !m_lab.settings().rivalProtocol().empty();
    m_speed->setVisible(scenario.clock == Clock::simulated && m_lab.pcs().place() == LabPlace::thisPc);
    m_speed->setCurrentIndex(m_speed->findData(m_lab.control().paceFor(scenario, isRace)));
}

/// There is always room for two lines, so that the charts rarely move.
void RunBar::fitHeightToSentence()
{
    layout()->activate();
    const int rowHeight =
        std::clamp(m_sentence->heightForWidth(m_sentence->width()), Px(40).rounded(), Px(80).rounded());
    // Notes that find no room are in the tooltip.
    const int notesHeight = m_notes->isHidden() ? 0 : std::min(m_notes->heightForWidth(width()), Px(80).rounded());
    m_notes->setFixedHeight(notesHeight);
    setFixedHeight(rowHeight + notesHeight);
}

void RunBar::resizeEvent(QResizeEvent*)
{
    fitHeightToSentence();
}

void RunBar::startOrPause()
{
    // F5 leaves the focus where it is, so a number that is being typed has not been submitted yet.
    if (auto* typing = qobject_cast<QAbstractSpinBox*>(window()->focusWidget())) {
        typing->interpretText();
    }
    m_lab.startOrPause();
}

void RunBar::refresh(const QString& advice)
{
    refreshButtons();
    refreshSpeed();
    m_sentence->setText(withUnbrokenUnits(withRunNumber(sentence(advice))));
    const Scenario& scenario = m_lab.shownScenario();
    const bool hasSyntheticImages = datasets::isSynthetic(scenario.dataset) && !scenario.dataset.isPoints();
    m_synthetic->setVisible(scenario.workload == Workload::training && hasSyntheticImages);
    showTextOrHide(m_notes, notes().join(u' '));
    m_notes->setToolTip(m_notes->text());
    showTextOrHide(m_pace, paceText());
    m_time->setText(timeHtml());
    fitHeightToSentence();
}

void RunBar::refreshButtons()
{
    const RunPhase phase = m_lab.control().phase();
    const bool isRunning = phase == RunPhase::running;
    const QString action = startButtonText(phase);
    if (action != m_start->text()) {
        m_start->setText(action);
        m_start->setIcon(themedIcon(isRunning ? IconShape::pause : IconShape::play, true));
    }
    m_start->setMinimumWidth(Px(124).rounded());
    m_stop->setFixedHeight(m_start->sizeHint().height());
    const bool canControl = m_lab.pcs().place() != LabPlace::following;
    m_start->setEnabled(canControl);
    m_stop->setEnabled(canControl && (m_lab.control().isInProgress() || phase == RunPhase::loading));
    m_start->setVisible(canControl);
    m_exchange->setFixedHeight(m_stop->height());
    m_exchange->setVisible(offersSingleExchanges());
    m_replay->setFixedHeight(m_stop->height());
    const bool showsResult = m_lab.canReplay() && !m_lab.lesson().isActive();
    m_replay->setVisible(showsResult);
    m_stop->setVisible(canControl && !showsResult);  // The answer needs the room.
}

/// Exchanges can be followed in a lesson, and wherever the workers hold plain numbers.
bool RunBar::offersSingleExchanges() const
{
    const LabRunPtr run = m_lab.runInProgress();
    const Scenario& scenario = run ? run->scenario : m_lab.settings().scenario();
    const bool canPause = scenario.clock == Clock::simulated && m_lab.pcs().place() == LabPlace::thisPc;
    const bool isGossip = findProtocol(scenario.protocol.id)->family == ProtocolFamily::gossip;
    return canPause && isGossip && (m_lab.lesson().isActive() || scenario.workload == Workload::averaging);
}

QString RunBar::sentence(const QString& advice) const
{
    switch (m_lab.control().phase()) {
    case RunPhase::loading:
        if (m_loadedShare > 0.0) {
            return tr("Loading the data… %1").arg(percentText(m_loadedShare, 0));
        }
        return tr("Starting…");
    case RunPhase::stopping:
        return tr("Training has stopped. Testing and saving the models…");
    case RunPhase::paused:
        if (const Mix* mix = m_lab.shownMix()) {
            const QString arithmetic = RunTexts::arithmetic(*mix, m_lab.shownScenario());
            return m_lab.hasFurtherMixes() ? tr("%1 (Others have changed at the same instant.)").arg(arithmetic)
                                           : arithmetic;
        }
        return tr("Paused.");
    default:
        break;
    }
    const LabRunPtr& selected = m_lab.history().selected();
    const QString state = selected ? RunTexts::state(*selected) : QString();
    const QString remark = state.isEmpty() ? advice : state;
    const std::vector<LabRunPtr> shown = m_lab.history().shownRuns();
    if (m_lab.runInProgress() && !m_lab.waitingRival().empty()) {
        return tr("The two run in turn, and %1 is next.").arg(protocolText(m_lab.waitingRival())) + u' ' + state;
    }
    if (shown.size() > 1) {
        return raceBarSentence(*shown[0], *shown[1], remark);
    }
    return remark;
}

/// The controls show the next run, so a sentence about an earlier one has to say which it is.
QString RunBar::withRunNumber(const QString& text) const
{
    const std::vector<LabRunPtr> shown = m_lab.history().shownRuns();
    const bool isEarlierRun = !shown.empty() && std::ranges::count(shown, m_lab.history().runs().back()) == 0;
    return isEarlierRun && !m_lab.control().isActive() ? RunTexts::numbered(*m_lab.history().selected(), text) : text;
}

QStringList RunBar::notes() const
{
    const Scenario& scenario = m_lab.shownScenario();
    const std::vector<LabRunPtr> shown = m_lab.history().shownRuns();
    QStringList found;
    if (m_lab.lesson().isActive()) {
        return found;  // A lesson provokes bad results on purpose, and explains them itself.
    }
    if (shown.size() > 1) {
        found = raceBarNotes(*shown[0], *shown[1]);
    } else if (shown.size() == 1) {
        found = RunTexts::notes(*shown[0]);
    }
    if (const std::optional<LocalizedText> fold = report::studyFoldNote(scenario)) {
        found << engineText(*fold);  // It is needed while the run is watched, before that has notes.
        found.removeDuplicates();
    }
    // The message bar already has this warning, with its remedies.
    const std::optional<RunFailure>& failure = m_lab.control().failure();
    if (failure && failure->isWarning() && m_lab.control().mainRun().summary->outcome != RunState::stopped) {
        found.removeIf([warning = engineText(failure->what)](const QString& note) { return note.endsWith(warning); });
    }
    // The sidebar does not show the faults that a file or a restored run has brought along.
    const QStringList scheduled = RunTexts::faultLabels(m_lab.settings().scenario());
    if (!scheduled.isEmpty() && !m_lab.control().isActive()) {
        found << tr("Scheduled for the next run: %1. All settings can remove that.")
                     .arg(scheduled.join(RunTexts::tr(", ", "between the differences of a run")));
    }
    const int workers = effectiveWorkerCount(scenario);
    if (paceOf(scenario) == RunPace::fullSpeed && workers > platform::coreCount() &&
        m_lab.pcs().place() == LabPlace::thisPc) {
        found << tr("%1 workers share this PC’s cores. Simulated gives each its own PC.").arg(workers);
    }
    return found;
}

QString RunBar::paceText() const
{
    const Scenario& scenario = m_lab.shownScenario();
    if (scenario.workers.stepMs > 0.0) {
        return tr("%1 per step").arg(RunTexts::latency(effectiveStepMs(scenario)));
    }
    const LabRunPtr& run = m_lab.history().selected();
    const std::optional<double> perSecond = run ? meanSamplesPerSecond(scenario, run->totals()) : std::nullopt;
    if (!perSecond) {
        return {};
    }
    const QString speed = RunTexts::throughput(*perSecond) + u' ' + RunTexts::throughputUnit(scenario);
    if (paceOf(scenario) != RunPace::fullSpeed) {
        return speed;
    }
    const int threads = run->summary && run->summary->threads > 0 ? run->summary->threads : platform::coreCount();
    const int cores = std::min(threads, effectiveWorkerCount(scenario));
    return cores == 1 ? tr("%1 on 1 core").arg(speed) : tr("%1 on %2 cores").arg(speed).arg(cores);
}

QString RunBar::timeHtml() const
{
    const StopSpec& stop = m_lab.shownScenario().stop;
    const LabRunPtr& run = m_lab.history().selected();
    const double timeS = run ? run->latest().status.timeS : 0.0;
    QString progress;
    const bool isLimitedOnlyByTime = stop.seconds > 0.0 && stop.epochs == 0.0 && stop.steps == 0;
    if (isLimitedOnlyByTime) {
        progress = tr("of %1").arg(clockText(stop.seconds));
    } else if (run && !run->summary) {
        progress = tr("%1 done").arg(percentText(shareDone(stop, run->latest().status), 0));
    }
    return QStringLiteral("<b>%1</b>&nbsp; <span style='color:%2'>%3</span>")
        .arg(clockText(timeS), theme().muted.name(), progress);
}

}  // namespace gossip::ui

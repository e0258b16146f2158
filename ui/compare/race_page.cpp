// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/race_page.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/compare/comparison_limits.h"
#include "ui/compare/race_presentation.h"
#include "ui/session/command_line.h"
#include "ui/session/workspace.h"

#include <gossip/experiment/race_conditions.h>

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QTabBar>
#include <QVBoxLayout>

#include <numeric>
#include <utility>

namespace gossip::ui {

RacePage::RacePage(Workspace* workspace, QWidget* parent)
    : QWidget(parent),
      m_workspace(workspace),
      m_race(new ExperimentController(workspace->datasetLoader(), this)),
      m_protocols(new QPushButton(this)),
      m_protocolMenu(new ProtocolMenu(this)),
      m_clockLabel(new QLabel(this)),
      m_clock(new QComboBox(this)),
      m_seedsLabel(new QLabel(this)),
      m_seeds(new QSpinBox(this)),
      m_runLengthLabel(new QLabel(this)),
      m_runLength(new BudgetBox(this)),
      m_tune(new QCheckBox(this)),
      m_start(new QPushButton(this)),
      m_cancel(new QPushButton(this)),
      m_resume(new QPushButton(this)),
      m_open(new QPushButton(this)),
      m_export(new ExportButton(
          QStringLiteral("comparison"), [this] { return slide(); },
          [this] { return gossip::standingsCsv(m_result->standings); }, this)),
      m_report(new QPushButton(this)),
      m_progress(new QProgressBar(this)),
      m_progressLabel(new QLabel(this)),
      m_headline(new QLabel(this)),
      m_reasons(new QLabel(this)),
      m_warnings(new QLabel(this)),
      m_conditionsNote(new QLabel(this)),
      m_tabs(new QTabWidget(this)),
      m_bars(new PlotView),
      m_curves(new CurvesPanel),
      m_details(new QLabel)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 4, 8, 4);
    column->setSpacing(6);
    column->addWidget(makeControls());
    column->addWidget(makeSummaryPanel());
    auto* scroll = new QScrollArea;
    m_bars->setObjectName(QStringLiteral("raceBars"));
    m_bars->setFocusPolicy(Qt::StrongFocus);
    scroll->setWidget(m_bars);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    m_tabs->addTab(scroll, QString());
    m_tabs->addTab(m_curves, QString());
    m_details->setObjectName(QStringLiteral("raceSettings"));
    m_details->setWordWrap(true);
    m_details->setTextFormat(Qt::PlainText);
    m_details->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_details->setMargin(12);
    auto* settings = new QScrollArea(this);
    settings->setWidget(m_details);
    settings->setWidgetResizable(true);
    settings->setFrameShape(QFrame::NoFrame);
    m_tabs->addTab(settings, QString());
    m_tabs->setObjectName(QStringLiteral("raceTabs"));
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setDrawBase(false);
    column->addWidget(m_tabs, 1);
    makeExports();
    suggestOptions();
    connectRace();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

RacePage::~RacePage()
{
    delete m_race;  // Stop the race before the widgets that it updates are destroyed.
}

void RacePage::setAdvanced(bool advanced)
{
    for (QWidget* widget : std::initializer_list<QWidget*>{m_clockLabel, m_clock, m_seedsLabel, m_seeds, m_tune}) {
        widget->setVisible(advanced);
    }
}

QWidget* RacePage::makeControls()
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    setRole(m_start, "primary");
    setRole(m_cancel, "quiet");
    setRole(m_progressLabel, "muted");
    m_start->setObjectName(QStringLiteral("raceStart"));
    m_cancel->setObjectName(QStringLiteral("raceCancel"));
    m_protocols->setObjectName(QStringLiteral("raceProtocols"));
    m_tune->setObjectName(QStringLiteral("raceTune"));
    m_resume->setObjectName(QStringLiteral("raceResume"));
    m_open->setObjectName(QStringLiteral("raceOpen"));
    m_clock->setObjectName(QStringLiteral("raceClock"));
    m_seeds->setObjectName(QStringLiteral("raceSeeds"));
    m_runLength->setObjectName(QStringLiteral("raceEpochs"));
    m_export->setObjectName(QStringLiteral("raceExport"));
    m_protocols->setMenu(m_protocolMenu);
    setRole(m_protocols, "menu");
    m_clock->addItems({QString(), QString()});
    m_seeds->setRange(1, kMaxSeeds);
    m_seeds->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);  // Clamp instead of reverting.
    m_seeds->setValue(int(gossip::kDefaultSeedCount));
    m_progress->setRange(0, 1000);
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(140);
    auto* row = new QHBoxLayout(panel);
    row->setContentsMargins(12, 6, 12, 6);
    row->setSpacing(8);
    for (QWidget* widget :
         std::initializer_list<QWidget*>{m_start, m_cancel, m_protocols, m_clockLabel, m_clock, m_runLengthLabel,
                                         m_runLength, m_seedsLabel, m_seeds, m_tune}) {
        row->addWidget(widget);
    }
    row->addStretch();
    row->addWidget(m_open);
    row->addWidget(m_export);
    m_clockLabel->setBuddy(m_clock);
    m_seedsLabel->setBuddy(m_seeds);
    m_runLengthLabel->setBuddy(m_runLength);
    return panel;
}

QWidget* RacePage::makeSummaryPanel()
{
    auto* panel = new QFrame(this);
    setRole(panel, "panel");
    setRole(m_conditionsNote, "muted");
    for (QLabel* label : {m_headline, m_reasons, m_warnings, m_conditionsNote}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_headline->setObjectName(QStringLiteral("raceHeadline"));
    m_conditionsNote->setObjectName(QStringLiteral("raceGrey"));
    auto* progress = new QHBoxLayout;
    progress->addWidget(m_progress);
    progress->addWidget(m_progressLabel, 1);
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(14, 8, 14, 8);
    column->setSpacing(4);
    m_report->setObjectName(QStringLiteral("makeRaceReport"));
    connect(m_report, &QPushButton::clicked, this, &RacePage::makeReport);
    auto* head = new QHBoxLayout;
    head->addWidget(m_headline, 1);
    head->addWidget(m_resume, 0, Qt::AlignTop);
    head->addWidget(m_report, 0, Qt::AlignTop);
    column->addLayout(head);
    column->addLayout(progress);
    column->addWidget(m_reasons);
    column->addWidget(m_warnings);
    column->addWidget(m_conditionsNote);
    return panel;
}

void RacePage::connectRace()
{
    connect(m_start, &QPushButton::clicked, this, &RacePage::start);
    connect(m_cancel, &QPushButton::clicked, m_race, &ExperimentController::stop);
    connect(m_open, &QPushButton::clicked, this, &RacePage::askForFolder);
    connect(m_resume, &QPushButton::clicked, this, [this] {
        if (!m_workspace->checkBlocked(Workspace::Blocker::experiment)) {
            m_race->runRemaining();
        }
    });
    m_workspace->track(m_race);
    connect(m_race, &ExperimentController::phaseChanged, this, [this] {
        if (!m_race->isActive() && std::exchange(m_suggestionsPending, false)) {
            suggestOptions();
        }
        readRace();
        refresh();
    });
    connect(m_race, &ExperimentController::loadProgress, this,
            [this](double share) { m_progress->setValue(int(1000 * share)); });
    connect(m_race, &ExperimentController::updated, this, [this] {
        if (m_race->isActive()) {  // Otherwise the phase has just changed.
            readRace();
            refreshProgress();
        }
    });
    connect(m_race, &ExperimentController::failed, this, &RacePage::failed);
    connect(m_protocolMenu, &ProtocolMenu::selectionChanged, this, &RacePage::onOptionsChanged);
    connect(m_clock, &QComboBox::currentIndexChanged, this, &RacePage::onOptionsChanged);
    connect(m_workspace->run(), &RunSession::phaseChanged, this, &RacePage::onOptionsChanged);
    connect(m_workspace->document(), &ScenarioDocument::changed, this, [this] {
        m_suggestionsPending = m_race->isActive();
        if (!m_suggestionsPending) {
            suggestOptions();
        }
        onOptionsChanged();
    });
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &RacePage::retranslate);
}

gossip::Scenario RacePage::scenario() const
{
    gossip::Scenario race =
        gossip::withClock(m_workspace->document()->scenario(),
                          m_clock->currentIndex() == 0 ? gossip::Clock::simulated : gossip::Clock::live);
    m_runLength->applyTo(race.stop);
    return race;
}

/// Shows the edited scenario's stop limit, and selects its default protocols unless the user has chosen others.
void RacePage::suggestOptions()
{
    const gossip::Scenario& edited = m_workspace->document()->scenario();
    m_runLength->propose(edited.stop);
    if (selectedProtocols() == m_suggestedProtocols) {
        m_protocolMenu->setCheckedIds(gossip::defaultRaceProtocols(edited));
        m_suggestedProtocols = selectedProtocols();
    }
}

bool RacePage::hasRace() const
{
    return m_raced.has_value();
}

/// Returns the scenario of the displayed race or, before the first race, of the one configured.
gossip::Scenario RacePage::shownScenario() const
{
    return m_raced ? *m_raced : scenario();
}

std::vector<std::uint64_t> RacePage::seedsFrom(std::uint64_t first) const
{
    std::vector<std::uint64_t> seeds(std::size_t(m_seeds->value()));
    std::iota(seeds.begin(), seeds.end(), first);
    return seeds;
}

void RacePage::start()
{
    if (m_workspace->checkBlocked(Workspace::Blocker::invalidEntry) ||
        m_workspace->checkBlocked(Workspace::Blocker::experiment)) {
        return;
    }
    const gossip::Scenario raced = scenario();
    const auto plan = gossip::planComparison({.scenario = raced,
                                              .protocols = selectedProtocols(),
                                              .seeds = seedsFrom(raced.seed),
                                              .tunesLearningRate = m_tune->isChecked()});
    if (plan) {
        m_race->start(*plan);
    } else {
        Q_EMIT failed(engineText(plan.error()));
    }
}

void RacePage::askForFolder()
{
    const QString folder = QFileDialog::getExistingDirectory(this, tr("Open a comparison folder"),
                                                             QFileInfo(m_race->folder()).absolutePath());
    if (!folder.isEmpty()) {
        open(folder);
    }
}

void RacePage::open(const QString& folder)
{
    if (gossip::experimentKindOf(folder.toStdString()) != gossip::ExperimentKind::race) {
        Q_EMIT failed(tr("%1 is not a comparison folder.").arg(QDir::toNativeSeparators(folder)));
    } else if (!m_race->isActive() || !m_workspace->checkBlocked(Workspace::Blocker::experiment)) {
        m_race->open(folder);
    }
}

/// Takes the displayed race from the controller and draws it.
void RacePage::readRace()
{
    m_raced.reset();
    m_runs.clear();
    m_result.reset();
    const bool hasResult = !m_race->isActive() && (m_race->isComplete() || m_race->canRunRemaining());
    if (const auto& plan = m_race->plan(); plan != nullptr && (hasResult || m_race->isActive())) {
        std::vector<gossip::TrialResult> rows = m_race->rows();
        rows.insert(rows.end(), m_race->progress().active.begin(), m_race->progress().active.end());
        m_raced = gossip::comparisonScenario(*plan);
        m_runs = gossip::raceRuns(*plan, rows);
        if (hasResult) {
            m_result = gossip::raceResult(*plan, m_race->rows());
        }
    }
    showRace();
}

QString RacePage::command() const
{
    const gossip::ExperimentPlan* plan = hasRace() ? m_race->plan().get() : nullptr;
    const gossip::Scenario shown = shownScenario();
    QStringList protocols;
    for (const std::string& id : plan != nullptr ? plan->protocols : selectedProtocols()) {
        protocols << QString::fromStdString(id);
    }
    const std::vector<std::uint64_t> chosenSeeds = seedsFrom(shown.seed);
    QStringList seeds;
    for (const std::uint64_t seed : plan != nullptr ? plan->seeds : chosenSeeds) {
        seeds << QString::number(seed);
    }
    const bool tunes = plan != nullptr ? !plan->learningRates.empty() : m_tune->isChecked();
    return commandLine(shown, m_workspace->document()->path(), QStringLiteral("race")) +
           QLatin1String(" --protocols ") + protocols.join(QLatin1Char(',')) + QLatin1String(" --seeds ") +
           seeds.join(QLatin1Char(',')) + QLatin1String(tunes ? " --tune" : "");
}

void RacePage::onOptionsChanged()
{
    refreshControls();
    if (!m_race->isActive()) {
        refresh();
    }
}

void RacePage::refreshControls()
{
    const bool racing = m_race->isActive();
    const bool trains = m_workspace->document()->scenario().workload == gossip::Workload::training;
    const bool hadFocus = m_start->hasFocus() || m_cancel->hasFocus() || m_resume->hasFocus();
    // Disabling a focused button would move the focus.
    m_cancel->setEnabled(m_race->phase() != ExperimentController::Phase::stopping || hadFocus);
    m_start->setEnabled(!racing && !m_workspace->run()->isActive() && trains && !selectedProtocols().empty());
    m_start->setVisible(!racing);
    m_cancel->setVisible(racing);
    if (hadFocus) {
        (racing ? m_cancel : m_start)->setFocus();
    }
    for (QWidget* control :
         std::initializer_list<QWidget*>{m_protocols, m_clock, m_seeds, m_runLength, m_tune, m_open}) {
        control->setEnabled(!racing);
    }
    m_protocols->setText(tr("%n protocols", nullptr, int(selectedProtocols().size())));
    m_export->setAvailable(!m_runs.empty(), m_result.has_value());
    m_report->setVisible(m_result.has_value());
    m_resume->setVisible(m_race->canRunRemaining());
    m_resume->setEnabled(!m_workspace->run()->isActive());
    m_copyCommand->setEnabled(hasRace() || !selectedProtocols().empty());
}

void RacePage::refresh()
{
    refreshControls();
    refreshProgress();
    showVerdict();
}

void RacePage::refreshProgress()
{
    const bool racing = m_race->isActive();
    m_tabs->setTabEnabled(1, !m_runs.empty());
    if (m_runs.empty()) {
        showRace();  // Show the selected protocols with empty bars.
    }
    m_progress->setVisible(racing);
    m_progressLabel->setVisible(racing);
    if (m_race->phase() == ExperimentController::Phase::preparing) {
        return m_progressLabel->setText(tr("Loading the data"));
    }
    const gossip::ExperimentProgress& now = m_race->progress();
    m_progress->setValue(int(1000 * now.fraction));
    if (m_race->phase() == ExperimentController::Phase::stopping) {
        return m_progressLabel->setText(tr("Stopping the comparison"));
    }
    const QString ended = tr("%1 of %2 runs").arg(now.ended).arg(now.total);
    m_progressLabel->setText(now.secondsLeft ? tr("%1, about %2 left").arg(ended, clockText(*now.secondsLeft)) : ended);
}

void RacePage::showRace()
{
    const gossip::Scenario race = shownScenario();
    report::BarFigure chart = raceBars(gossip::raceProgress(hasRace() ? m_race->plan()->protocols : selectedProtocols(),
                                                            m_result ? gossip::countedRaceRuns(m_runs) : m_runs,
                                                            race.effectiveTargetAccuracy() > 0.0),
                                       race);
    QStringList spoken;
    for (const report::Bar& bar : chart.bars) {
        spoken << engineText(bar.name) + QLatin1Char(' ') + engineText(bar.label);
    }
    m_bars->setAccessibleName(engineText(chart.title));
    m_bars->setAccessibleDescription(spoken.join(QLatin1Char('\n')));
    m_bars->setFigure(std::move(chart));
    m_curves->setCurves(report::protocolCurves(race, m_runs));
}

void RacePage::showVerdict()
{
    const gossip::RaceResult* result = m_result ? &*m_result : nullptr;
    const bool racing = m_race->isActive();
    m_headline->setFont(uiFont(24, true));
    m_reasons->setFont(uiFont(15));
    QStringList warnings;
    QStringList reasons;
    QStringList details;
    if (racing) {
        m_headline->setText(shownScenario().effectiveTargetAccuracy() > 0.0
                                ? tr("Which protocol reaches the target first?")
                                : tr("Which protocol has the highest final accuracy?"));
    } else if (result == nullptr) {
        const bool trains = m_workspace->document()->scenario().workload == gossip::Workload::training;
        m_headline->setText(tr("Compare protocols"));
        reasons << (m_workspace->run()->isActive()
                        ? tr("A run is in progress. Stop it first, so that the comparison can use all cores.")
                    : trains ? tr("All protocols train with the same data, initial model and faults. The result shows "
                                  "which is fastest, by how much, and at what cost.")
                             : tr("This workload has no accuracy to compare. Open a scenario that trains a model."));
    } else {
        m_headline->setText(engineText(result->verdict.headline));
        for (const auto* part : {&result->verdict.details, &result->verdict.notes}) {
            for (const gossip::LocalizedText& sentence : *part) {
                details << engineText(sentence);
            }
        }
        details << QString() << tr("Effective settings") << effectiveSettingsText(result->standings);
        for (const gossip::LocalizedText& sentence : result->verdict.summary) {
            reasons << engineText(sentence);
        }
        for (const gossip::LocalizedText& sentence : result->verdict.warnings) {
            warnings << engineText(sentence);
        }
    }
    m_reasons->setText(reasons.join(QLatin1Char(' ')));
    m_reasons->setVisible(!reasons.isEmpty());
    m_warnings->setText(warnings.join(QLatin1Char(' ')));
    m_warnings->setVisible(!warnings.isEmpty());
    m_details->setText(details.join(QLatin1Char('\n')).trimmed());
    m_tabs->setTabEnabled(2, !m_details->text().isEmpty());
    const bool simulated = shownScenario().clock == gossip::Clock::simulated;
    const QString clock =
        simulated ? tr("Times are simulated.") : tr("Times are real time on this PC, one protocol at a time.");
    m_conditionsNote->setText(conditionsText() + QLatin1Char(' ') + clock);
}

void RacePage::retranslate()
{
    m_start->setText(tr("Start comparison"));
    m_cancel->setText(tr("Cancel"));
    m_resume->setText(tr("Resume comparison"));
    m_open->setText(tr("Open…"));
    m_tune->setText(tr("Tune learning rates"));
    m_clockLabel->setText(tr("Clock"));
    m_clock->setItemText(0, tr("Simulated time"));
    m_clock->setItemText(1, tr("Real time (this PC)"));
    m_runLengthLabel->setText(tr("Limit"));
    m_seedsLabel->setText(tr("Seeds"));
    m_report->setText(tr("Make a report…"));
    m_copyCommand->setText(tr("Copy as command"));
    m_tabs->setTabText(0, tr("Ranking"));
    m_tabs->setTabText(1, tr("Curves"));
    m_tabs->setTabText(2, tr("Differences and settings"));
    m_protocolMenu->retranslate();
    updateHelpTexts();
    showRace();
    refresh();
}

}  // namespace gossip::ui

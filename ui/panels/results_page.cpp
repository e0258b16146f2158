// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/results_page.h"

#include "ui/bridge/messages.h"
#include "ui/look/role.h"
#include "ui/look/theme.h"
#include "ui/models/run_history.h"
#include "ui/models/words.h"
#include "ui/panels/business_panel.h"
#include "ui/panels/explain_control.h"
#include "ui/panels/export_panel.h"
#include "ui/panels/failure_panel.h"
#include "ui/panels/figures.h"
#include "ui/panels/inspection_panel.h"
#include "ui/panels/label_and_panel.h"
#include "ui/panels/mistakes_panel.h"
#include "ui/panels/plants_panel.h"
#include "ui/panels/report_dialog.h"
#include "ui/panels/rotated_header.h"
#include "ui/panels/try_panel.h"

#include <gossip/findings.h>

#include <QDir>
#include <QEvent>
#include <QFrame>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kShowEveryMs = 250;
constexpr std::size_t kMistakes = 3;
constexpr Px kRowHeight(20);
constexpr Px kWidest(1800);    // in a larger window what belongs together would stand far apart
constexpr int kMostRows = 16;  // that a table shows without bars of its own

QTableView* table(QWidget* parent, QAbstractItemModel* model)
{
    auto* made = new QTableView(parent);
    made->setModel(model);
    made->setEditTriggers(QAbstractItemView::NoEditTriggers);
    made->setTabKeyNavigation(false);
    made->setShowGrid(false);
    made->setWordWrap(false);
    made->setCornerButtonEnabled(false);
    return made;
}

/// \param couldExist  somebody could have formed it
QString meanModelText(bool couldExist)
{
    return couldExist ? ResultsPage::tr("Mean model") : ResultsPage::tr("If all were collected");
}

}  // namespace

ResultsPage::ResultsPage(RunHistory* history, ScenarioDocument* document, QWidget* parent)
    : QWidget(parent),
      m_history(history),
      m_run(history->run()),
      m_scores(new ClassScoreModel(this)),
      m_confusion(new ConfusionModel(this)),
      m_tabs(new QTabWidget(this)),
      m_inspection(new InspectionPanel(m_run, document, m_tabs)),
      m_sureMistakes(new MistakesPanel(m_run, document, m_tabs))
{
    setObjectName(QStringLiteral("page"));
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(makeEmpty());
    m_stack->addWidget(makeFull());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 8, 8, 8);
    auto* failure = new FailurePanel(m_run, this);
    connect(failure, &FailurePanel::remedyWanted, this, &ResultsPage::remedyWanted);
    column->addWidget(failure);
    column->addWidget(m_stack, 1);
    column->addStretch();
    connectRun();
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ResultsPage::dress);
    dress();
    retranslate();
    if (m_run->hasRun()) {
        begin();
    }
}

QWidget* ResultsPage::makeEmpty()
{
    auto* page = new QWidget(this);
    m_emptyText = label(QStringLiteral("muted"), page);
    m_emptyText->setAlignment(Qt::AlignCenter);
    m_emptyStart = new QPushButton(page);
    m_emptyStart->setObjectName(QStringLiteral("startFromResults"));
    m_emptyStart->setProperty("role", QStringLiteral("primary"));
    connect(m_emptyStart, &QPushButton::clicked, this, &ResultsPage::startRequested);
    auto* column = new QVBoxLayout(page);
    column->addStretch();
    column->addWidget(m_emptyText);
    column->addSpacing(12);
    column->addWidget(m_emptyStart, 0, Qt::AlignHCenter);
    column->addStretch();
    return page;
}

QWidget* ResultsPage::makeFull()
{
    auto* page = new QWidget(this);
    m_conditions = label(QStringLiteral("muted"), page);
    m_conditions->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_island = label(QStringLiteral("warning"), page);
    makeTabs();
    auto* frame = panel(page);
    m_exports = new ExportPanel(m_run, frame);
    m_exports->setRule([this] { return m_inspection->rule(); });
    auto* framed = new QVBoxLayout(frame);
    framed->setContentsMargins(12, 8, 12, 8);
    framed->addWidget(m_exports);

    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(makeFigures());
    m_report = new QPushButton(page);
    m_report->setObjectName(QStringLiteral("makeReport"));
    connect(m_report, &QPushButton::clicked, this, &ResultsPage::makeReport);
    m_compare = new QPushButton(page);
    m_compare->setObjectName(QStringLiteral("compareWithRuns"));
    connect(m_compare, &QPushButton::clicked, this, [this] { Q_EMIT otherRunsWanted(m_run->folder()); });
    auto* about = new QHBoxLayout;
    about->addWidget(m_conditions, 1);
    about->addWidget(m_compare, 0, Qt::AlignTop);
    about->addWidget(m_report, 0, Qt::AlignTop);
    column->addLayout(about);
    column->addWidget(m_island);
    m_plants = new PlantsPanel(m_run, page);
    connect(m_plants, &PlantsPanel::comparisonWanted, this, &ResultsPage::comparisonWanted);
    column->addWidget(m_plants);
    column->addWidget(m_tabs, 1);
    column->addStretch();
    m_business = new BusinessPanel(m_run, page);
    column->addWidget(m_business);
    connect(m_inspection, &InspectionPanel::lineChanged, m_business, [this] {
        m_business->setLine(m_inspection->line(), m_inspection->terms());
        showConfusionNote();
    });
    column->addWidget(frame);
    return page;
}

QWidget* ResultsPage::makeFigures()
{
    auto* box = new QWidget(this);
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    for (FigureCard*& card : m_cards) {
        card = new FigureCard(box);
        row->addWidget(card, 1);
    }
    return box;
}

void ResultsPage::makeTabs()
{
    m_tabs->setObjectName(QStringLiteral("resultTabs"));
    auto* classes = new QWidget(m_tabs);
    auto* tables = new QHBoxLayout(classes);
    tables->setContentsMargins(0, 8, 0, 0);
    tables->setSpacing(8);
    tables->addWidget(makeScores(), 11);
    tables->addWidget(makeConfusions(), 12);
    m_tabs->addTab(classes, QString());
    m_tabs->addTab(m_inspection, QString());
    m_tabs->addTab(m_sureMistakes, QString());
    auto* trying = new TryPanel(
        m_run, [this] { return m_inspection->rule(); }, m_tabs);
    m_tabs->addTab(trying, QString());
    connect(m_sureMistakes, &MistakesPanel::whyWanted, trying, [this, trying](std::size_t picture) {
        m_tabs->setCurrentWidget(trying);
        trying->tryOnTestPicture(picture, m_evaluatedWorker);
    });
    connect(m_tabs, &QTabWidget::tabBarClicked, this, [this] { m_leadsOn = false; });
    connect(m_inspection, &InspectionPanel::counted, this, [this] {
        if (m_inspection->inspection() && std::exchange(m_leadsOn, false)) {
            m_tabs->setCurrentWidget(m_inspection);
        }
    });
}

QFrame* ResultsPage::makeScores()
{
    QFrame* frame = panel(this);
    m_scoresTitle = label(QStringLiteral("title"), frame);
    m_scoreTable = table(frame, m_scores);
    m_scoreTable->setObjectName(QStringLiteral("scoreTable"));
    m_scoreTable->verticalHeader()->hide();
    m_scoreTable->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_scoreTable->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_scoreTable->horizontalHeader()->setHighlightSections(false);
    m_scoreTable->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_scoreTable->horizontalHeader()->setSectionResizeMode(ClassScoreModel::Name, QHeaderView::Stretch);
    m_mistakesTitle = label(QStringLiteral("title"), frame);
    m_mistakes = label(QString(), frame);
    m_mistakes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_comparison = label(QString(), frame);
    m_comparison->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_scoresEmpty = label(QStringLiteral("muted"), frame);
    m_scoresEmpty->setAlignment(Qt::AlignCenter);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 8, 12, 8);
    column->addWidget(m_scoresTitle);
    column->addWidget(m_scoresEmpty, 1);
    column->addWidget(m_scoreTable, 1);
    column->addWidget(m_mistakesTitle);
    column->addWidget(m_mistakes);
    column->addWidget(m_comparison);
    return frame;
}

QFrame* ResultsPage::makeConfusions()
{
    QFrame* frame = panel(this);
    m_confusionTitle = label(QStringLiteral("title"), frame);
    m_confusionNote = label(QStringLiteral("muted"), frame);
    m_confusionEmpty = label(QStringLiteral("muted"), frame);
    m_confusionEmpty->setAlignment(Qt::AlignCenter);
    m_confusionTable = table(frame, m_confusion);
    m_confusionTable->setObjectName(QStringLiteral("confusionTable"));
    m_confusionTable->setHorizontalHeader(new RotatedHeader(m_confusionTable));
    m_confusionTable->setSelectionMode(QAbstractItemView::NoSelection);
    for (QHeaderView* header : {m_confusionTable->horizontalHeader(), m_confusionTable->verticalHeader()}) {
        header->setMinimumSectionSize(kRowHeight.whole());
        header->setSectionResizeMode(QHeaderView::Stretch);
    }
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 8, 12, 8);
    column->addWidget(m_confusionTitle);
    column->addWidget(m_confusionNote);
    column->addWidget(m_confusionEmpty, 1);
    column->addWidget(m_confusionTable, 1);
    return frame;
}

void ResultsPage::connectRun()
{
    connect(m_run, &RunSession::started, this, &ResultsPage::begin);
    connect(m_history, &RunHistory::grew, this, [this] {
        m_facts = m_history->newestFacts();
        if (isVisible() && m_shown.hasExpired(kShowEveryMs)) {
            showFigures();
        }
    });
    connect(m_run, &RunSession::ended, this, &ResultsPage::finish);
    connect(m_run, &RunSession::phaseChanged, m_exports, &ExportPanel::refresh);
    connect(m_run, &RunSession::phaseChanged, this, &ResultsPage::showFigures);
    connect(m_run, &RunSession::failureChanged, this, &ResultsPage::showFailure);
    connect(m_exports, &ExportPanel::evaluated, this, [this](const gossip::Evaluation& evaluation, int worker) {
        showEvaluation(evaluation, worker, m_facts.parts.size() <= 1);
    });
}

/// A model that diverged has no figures that mean anything, and a run that never began has none.
void ResultsPage::showFailure()
{
    const std::optional<RunFailure>& failure = m_run->failure();
    m_stack->setVisible(!failure || (m_run->hasRun() && failure->kind != gossip::FailureKind::diverged));
}

void ResultsPage::begin()
{
    m_facts = m_history->newestFacts();
    m_evaluation = {};
    m_evaluatedWorker = -1;
    m_scores->setScores({});
    m_confusion->setConfusion({}, {});
    m_inspection->clear();
    m_sureMistakes->setAnswers({}, nullptr);
    m_plants->setAnswers({});
    m_leadsOn = true;
    m_tabs->setVisible(m_run->scenario().workload == gossip::Workload::training);
    m_exports->refresh();
    m_stack->setCurrentIndex(1);
    showFigures();
    showMistakes();
    if (m_run->summary() != nullptr) {
        finish();
    }
}

void ResultsPage::finish()
{
    if (const gossip::Summary* summary = m_run->summary(); summary != nullptr && summary->evaluation) {
        showEvaluation(*summary->evaluation, -1, m_facts.meanCouldExist);
    }
    m_exports->refresh();
    showFigures();
}

void ResultsPage::showFigures()
{
    m_shown.start();
    if (!m_run->hasRun()) {
        return;
    }
    const gossip::Scenario& scenario = m_run->scenario();
    if (scenario.workload == gossip::Workload::training) {
        showTraining(scenario);
    } else {
        showNumbers();
    }
    m_cards[3]->display(tr("Data sent"), dataText(m_facts.bytesSent),
                        tr("%1 messages").arg(QLocale().toString(qulonglong(m_facts.messagesSent))));
    m_island->setText(
        m_run->isActive()
            ? tr("Not all workers can reach each other now. Nobody can form the mean model: "
                 "its accuracy is that of all workers collected in one place.")
            : tr("At the end not all workers could reach each other. Nobody could have formed the mean model: "
                 "its accuracy is that of all workers collected in one place."));
    const bool isApart = m_run->isActive() ? m_facts.parts.size() > 1 : !m_facts.meanCouldExist;
    m_island->setVisible(isApart && scenario.workload == gossip::Workload::training);
    showConditions();
}

/// With the balanced accuracy where classes are so uneven that it is another.
QString ResultsPage::accuracyNote() const
{
    const QString balanced = percentText(m_facts.meanBalanced);
    return !m_facts.meanBalanced || balanced == percentText(m_facts.accuracy)
               ? tr("of the tests\nare right")
               : tr("of the tests;\nbalanced %1").arg(balanced);
}

void ResultsPage::showTraining(const gossip::Scenario& scenario)
{
    const gossip::Summary* summary = m_run->summary();
    m_cards[0]->displayAccuracy(meanModelText(m_facts.meanCouldExist), m_facts.pictures.outputModel,
                                percentText(m_facts.accuracy), accuracyNote(), m_facts.meanCouldExist);
    const auto reached = summary != nullptr ? summary->timeToTargetS : m_facts.goalReachedS;
    const double goal = summary != nullptr && summary->target > 0.0 ? summary->target : scenario.goalInForce();
    const QString note = summary != nullptr && summary->bytesToTarget && reached
                             ? tr("after %1 sent").arg(dataText(*summary->bytesToTarget))
                             : QString();
    m_cards[1]->display(goal > 0.0 ? tr("Time to %1").arg(goalText(goal, scenario.evaluation.metric))
                                   : tr("No goal is set"),
                        reached                            ? tr("%1 s").arg(QLocale().toString(*reached, 'f', 1))
                        : summary != nullptr && goal > 0.0 ? tr("not reached")
                                                           : QStringLiteral("–"),
                        note);
    m_cards[2]->displayAccuracy(tr("Workers' own models"), m_facts.pictures.singleWorkers,
                                percentText(m_facts.workersMean),
                                tr("mean\nlowest %1").arg(percentText(m_facts.workersMin)));
}

void ResultsPage::showNumbers()
{
    m_cards[0]->display(tr("Model spread"), numberText(m_facts.distance), tr("consensus distance"));
    m_cards[1]->display(tr("Relative spread"), numberText(m_facts.relativeDistance), tr("part of the mean's length"));
    m_cards[2]->display(tr("Steps"), QLocale().toString(qulonglong(m_facts.steps)), tr("of all workers"));
}

void ResultsPage::showConditions()
{
    const gossip::Scenario& scenario = m_run->scenario();
    const gossip::Summary* summary = m_run->summary();
    QStringList parts = conditionsOf(scenario);
    parts << timeText(m_facts.timeS) << outcomeText(summary != nullptr ? summary->outcome : m_facts.state);
    const bool isSaid = m_run->failure() || summary == nullptr || summary->outcome == gossip::RunState::stopped;
    if (!isSaid && !summary->reason.text.empty()) {
        parts << engineText(summary->reason);
    }
    if (const auto note =
            summary != nullptr && summary->precision ? gossip::precisionNote(*summary->precision) : std::nullopt) {
        parts << engineText(*note);
    }
    if (const auto note = summary != nullptr ? gossip::mergeNote(*summary) : std::nullopt) {
        parts << engineText(*note);
    }
    m_conditions->setText(parts.join(tr(" · ")));
    for (QPushButton* button : {m_compare, m_report}) {
        button->setEnabled(!m_run->isActive() && !m_run->folder().isEmpty());
    }
}

void ResultsPage::makeReport()
{
    auto* dialog = new ReportDialog({.folder = QDir::toNativeSeparators(m_run->folder()).toStdString(),
                                     .prices = m_business->prices(),
                                     .line = m_inspection->terms(),
                                     .dataset = m_run->dataset()},
                                    this);
    dialog->open();
}

void ResultsPage::showEvaluation(const gossip::Evaluation& evaluation, int worker, bool couldExist)
{
    m_evaluation = evaluation;
    m_evaluatedWorker = worker;
    m_evaluatedCould = couldExist;
    std::vector<std::string> names;
    if (const auto dataset = m_run->dataset()) {
        names = dataset->classNames;
    } else if (m_run->summary() != nullptr) {  // of an opened folder: the figures are there, the pictures are not
        for (const gossip::ClassScore& score : m_run->summary()->classes) {
            names.push_back(score.name);
        }
    }
    m_scores->setScores(gossip::classScores(evaluation.confusion, names));
    m_confusion->setConfusion(evaluation.confusion, names);
    m_inspection->setAnswers(evaluation, worker);
    m_sureMistakes->setAnswers(evaluation, m_run->dataset());
    dress();
    showMistakes();
    m_plants->setAnswers(evaluation);
}

/// Of a single worker's model with the mean model, on the same pictures; empty where there is nothing to compare.
QString ResultsPage::comparison() const
{
    const gossip::Summary* summary = m_run->summary();
    if (m_evaluatedWorker < 0 || summary == nullptr || !summary->evaluation || m_run->dataset() == nullptr) {
        return {};
    }
    const gossip::PairedModels models =
        gossip::pairedModels(*summary->evaluation, m_evaluation, m_run->dataset()->test);
    return engineText(gossip::sentenceOf(models, meanModelText(m_facts.meanCouldExist).toStdString(),
                                         workerText(m_run->scenario(), m_evaluatedWorker).toStdString()));
}

/// Sizes that follow the text's.
void ResultsPage::dress()
{
    m_stack->setMaximumWidth(kWidest.whole());
    for (QTableView* shown : {m_scoreTable, m_confusionTable}) {
        const int rows = std::min(shown->model()->rowCount(), kMostRows);
        shown->verticalHeader()->setMinimumSectionSize(kRowHeight.whole());
        shown->verticalHeader()->setDefaultSectionSize(kRowHeight.whole());
        shown->setMinimumHeight(shown->horizontalHeader()->sizeHint().height() + rows * kRowHeight.whole() + 2);
    }
}

QString ResultsPage::evaluatedModel() const
{
    return m_evaluatedWorker < 0 ? meanModelText(m_evaluatedCould) : workerText(m_run->scenario(), m_evaluatedWorker);
}

void ResultsPage::showMistakes()
{
    const bool known = !m_evaluation.confusion.empty();
    const QString model = evaluatedModel();
    m_plants->setModelName(model);
    const int pictures = int(picturesIn(m_evaluation.confusion));
    const QString about =
        known ? picturesText(tr("%1, %2 right").arg(model, percentText(m_evaluation.accuracy)), pictures) : QString();
    m_scoresTitle->setText(known ? tr("Class by class (%1)").arg(about) : tr("Class by class"));
    m_confusionTitle->setText(tr("What it is taken for (confusion matrix)"));
    showConfusionNote();
    const bool ofFolder = m_run->hasRun() && m_run->live() == nullptr;
    const QString nothing = tr("This run broke off before its last evaluation.");
    m_confusionEmpty->setText(ofFolder ? nothing : tr("Filled at the end of the run, or now by “Evaluate now”."));
    m_scoresEmpty->setText(
        ofFolder ? nothing : tr("Every class's scores appear here when the run ends, or now by “Evaluate now”."));
    for (QWidget* part : std::initializer_list<QWidget*>{m_confusionNote, m_confusionTable, m_scoreTable,
                                                         m_mistakesTitle, m_mistakes}) {
        part->setVisible(known);
    }
    for (QWidget* part : {m_confusionEmpty, m_scoresEmpty}) {
        part->setVisible(!known);
    }
    m_mistakesTitle->setText(tr("Most frequent mistakes"));
    QStringList lines;
    const auto name = [this](int label) { return m_confusion->headerData(label, Qt::Vertical).toString(); };
    for (const Confusion& mistake : worstConfusions(m_evaluation.confusion, kMistakes)) {
        lines << tr("%1 taken for %2: %3")
                     .arg(name(mistake.truth), name(mistake.taken), QLocale().toString(qulonglong(mistake.pictures)));
    }
    m_comparison->setText(comparison());
    m_comparison->setVisible(!m_comparison->text().isEmpty());
    m_mistakes->setText(lines.isEmpty() ? tr("None.") : lines.join(QLatin1Char('\n')));
}

/// These classes are counted without a threshold: where one is in force beside them, the numbers differ.
void ResultsPage::showConfusionNote()
{
    QString note = tr("Rows: what it is. Columns: the class that the model finds most probable.");
    if (const double threshold = m_inspection->rule().threshold; threshold != gossip::InspectionRule().threshold) {
        note += QLatin1Char(' ') + tr("“Good or defective” counts by the threshold %1.").arg(numberText(threshold, 2));
    }
    m_confusionNote->setText(note);
}

void ResultsPage::retranslate()
{
    m_emptyText->setText(
        tr("Once a run has begun, the model's accuracy, its mistakes and everything to take away are here."));
    m_emptyStart->setText(tr("Start the run"));
    m_report->setText(tr("Make a report…"));
    explainControl(m_report, m_report->text(),
                   tr("Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, "
                      "in Japanese or English, of runs that have ended."));
    m_compare->setText(tr("Compare with…"));
    explainControl(m_compare, m_compare->text(),
                   tr("Puts this run beside others that are over: choose their folders. One chart and one table "
                      "show them all, and what differs in their settings."));
    m_tabs->setTabText(0, tr("Class by class"));
    m_tabs->setTabText(1, tr("Good or defective"));
    m_tabs->setTabText(2, tr("Surest mistakes"));
    m_tabs->setTabText(3, tr("Try it on pictures"));
    m_tabs->setAccessibleName(tr("What the model is good for"));
    m_tabs->setWhatsThis(
        tr("Chooses what is shown of the model: every class, what an inspection line would see, or the "
           "pictures that it is surest of and wrong about. The figures above and below stay."));
    m_scoreTable->setAccessibleName(tr("Scores of every class"));
    m_confusionTable->setAccessibleName(tr("Confusion matrix"));
    m_scores->retranslate();
    m_confusion->retranslate();
    showFigures();
    showMistakes();
}

void ResultsPage::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
}

void ResultsPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    showFigures();
}

}  // namespace gossip::ui

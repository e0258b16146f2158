// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/lesson_bar.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/spotlight.h"
#include "ui/common/theme/theme.h"
#include "ui/documents/scenario_files.h"
#include "ui/learn/guess_mark.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/time_axis.h"
#include "ui/run/run_bar.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/fault_controls.h"
#include "ui/run/timeline/run_editor.h"

#include <gossip/scenario/parser.h>

#include <QEvent>
#include <QHBoxLayout>
#include <QRadioButton>
#include <QRegularExpression>
#include <QUndoStack>
#include <QVBoxLayout>
#include <QWhatsThis>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kInitialGuess = 67;           // Percent. Covers neither a likely result nor an empty chart's text.
constexpr int kMaxAnswers = 4;              // The limit that gossip::readLesson() enforces.
constexpr double kPace = 1.0;               // Virtual seconds per real second; slow enough to watch.
constexpr double kNarrowestWidth = 1180.0;  // The texts fit into a window of this width at their normal size.

QPushButton* signButton(const char* name, IconShape sign, QAnyStringView role, QWidget* parent)
{
    auto* made = new QPushButton(themedIcon(sign, role == QAnyStringView("primary")), QString(), parent);
    made->setObjectName(QLatin1String(name));
    setRole(made, role);
    return made;
}

/// Creates enough radio buttons for any step. refreshAnswers() sets their texts.
QWidget* makeAnswers(QButtonGroup& choice, QWidget* parent)
{
    auto* answers = new QWidget(parent);
    auto* row = new QHBoxLayout(answers);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(18);
    for (int i = 0; i < kMaxAnswers; ++i) {
        auto* answer = new QRadioButton(LessonBar::tr("Answer"), answers);
        answer->setObjectName(QStringLiteral("lessonAnswer"));
        choice.addButton(answer, i);
        row->addWidget(answer);
    }
    row->addStretch(1);
    return answers;
}

}  // namespace

LessonBar::LessonBar(Workspace* workspace, ScenarioFiles* files, RunBar* runBar, RunPage* page)
    : QFrame(page),
      m_workspace(workspace),
      m_files(files),
      m_runBar(runBar),
      m_page(page),
      m_mark(new GuessMark(page->accuracyChart(), page->timeAxis())),
      m_spotlight(new Spotlight(page)),
      m_heading(new QLabel(this)),
      m_formula(new QLabel(this)),
      m_body(new QWidget(this)),
      m_text(new QLabel(m_body)),
      m_answers(makeAnswers(m_choice, m_body)),
      m_run(signButton("lessonRun", IconShape::play, "primary", this)),
      m_next(signButton("lessonNext", IconShape::play, "primary", this)),
      m_startAgain(signButton("lessonAgain", IconShape::restore, "quiet", this)),
      m_leave(signButton("lessonClose", IconShape::close, "quiet", this)),
      m_notes(new QPushButton(this))
{
    setObjectName(QStringLiteral("lesson"));
    setRole(this, "offer");
    m_notes->setObjectName(QStringLiteral("lessonNotes"));
    setRole(m_notes, "quiet");
    m_notes->setStyleSheet(QStringLiteral("padding: 0 6px; text-decoration: underline;"));
    layOut();
    connectWorkspace();
    connect(&m_choice, &QButtonGroup::idClicked, this, &LessonBar::refresh);
    connect(m_mark, &GuessMark::valueChanged, this, [this] {
        if (!std::exchange(m_hasMarkMoved, true)) {
            refresh();
        }
    });
    connect(m_run, &QPushButton::clicked, m_workspace, &Workspace::start);
    connect(m_next, &QPushButton::clicked, this, &LessonBar::next);
    connect(m_startAgain, &QPushButton::clicked, this, &LessonBar::restartStep);
    connect(m_notes, &QPushButton::clicked, this,
            [this] { QWhatsThis::showText(m_notes->mapToGlobal(m_notes->rect().bottomLeft()), notesHtml()); });
    connect(m_leave, &QPushButton::clicked, this, &LessonBar::leave);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &LessonBar::refresh);
    page->setTopBar(this);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
    hide();
}

bool LessonBar::event(QEvent* event)
{
    const bool isHandled = QFrame::event(event);
    if (event->type() == QEvent::ParentChange) {  // The parent and the width decide on fontOfSize().
        refresh();
    } else if (event->type() == QEvent::Resize && parentWidget() != m_page) {
        QMetaObject::invokeMethod(this, &LessonBar::refresh, Qt::QueuedConnection);
    }
    return isHandled;
}

/// In presenter mode, which borrows the bar from the Run page, the texts grow with the screen.
QFont LessonBar::fontOfSize(int pixelSize, bool bold) const
{
    if (parentWidget() == m_page) {
        return uiFont(pixelSize, bold);
    }
    return unscaledFont(int(pixelSize * std::max(textScale(), window()->width() / kNarrowestWidth)), bold);
}

void LessonBar::layOut()
{
    for (QLabel* label : {m_heading, m_formula, m_text}) {
        label->setTextFormat(Qt::PlainText);
    }
    m_formula->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_text->setWordWrap(true);
    m_text->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    auto* body = new QVBoxLayout(m_body);
    body->setContentsMargins(0, 0, 0, 0);
    body->setSpacing(2);
    body->addWidget(m_text, 1);
    body->addWidget(m_answers);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(2);
    texts->addWidget(m_heading);
    texts->addWidget(m_body);
    auto* formula = new QHBoxLayout;
    formula->addWidget(m_formula, 1);
    formula->addWidget(m_notes);
    texts->addLayout(formula);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 6, 8, 6);
    row->setSpacing(8);
    row->addLayout(texts, 1);
    auto* buttons = new QVBoxLayout;  // Two rows of buttons leave more width for the text.
    for (const auto& [left, right] : {std::pair(m_next, m_run), std::pair(m_startAgain, m_leave)}) {
        auto* side = new QHBoxLayout;
        side->addStretch(1);
        side->addWidget(left);
        side->addWidget(right);
        buttons->addLayout(side);
    }
    row->addLayout(buttons);
}

void LessonBar::connectWorkspace()
{
    connect(m_workspace->document(), &ScenarioDocument::changed, this, [this] {
        if (m_lesson && !m_isLocked && !step().keepsExperiment &&
            m_workspace->document()->scenario().name != lesson().id) {
            leave();  // Another scenario was opened.
        }
    });
    connect(m_workspace->run(), &RunSession::phaseChanged, this, [this] {
        if (m_pendingStep &&
            !m_workspace->run()->isActive()) {  // Queued, so that other slots see the end of the run first.
            const auto enterPendingStep = [this] {
                if (m_pendingStep) {
                    goToStep(*m_pendingStep);
                }
            };
            QMetaObject::invokeMethod(this, enterPendingStep, Qt::QueuedConnection);
        }
        refresh();
    });
    connect(m_workspace->run(), &RunSession::started, this, [this] {
        m_isResultShown = false;
        m_userIntervened = false;
        m_firstMetrics.reset();
        m_latestRecord.reset();
        if (m_lesson) {
            m_guess = guess();
            if (step().hasAnswer()) {
                Q_EMIT guessed(step().id, m_guess);
            }
        }
        m_mark->setMeasuredValue(std::nullopt);
        refresh();
    });
    connect(m_workspace->run(), &RunSession::updated, this, [this](const gossip::RunUpdate& update) {
        for (const gossip::Event& event : update.delta.events) {
            // Single-stepping makes fast workers wait.
            m_userIntervened = m_userIntervened || event.kind == gossip::EventKind::step;
        }
        if (!m_firstMetrics && !update.delta.records.empty()) {
            m_firstMetrics = update.delta.records.front().metrics;
        }
        if (m_lesson && !update.delta.records.empty()) {
            m_latestRecord = update.delta.records.back();
            refreshFormula();
        }
    });
    connect(m_workspace->run(), &RunSession::ended, this, &LessonBar::showResult);
}

void LessonBar::lock()
{
    m_isLocked = true;
    m_leave->hide();
}

void LessonBar::begin(const std::vector<gossip::Lesson>& lessons, int lesson)
{
    const gossip::Scenario first = lessons[std::size_t(lesson)].steps.front().scenario;
    m_files->openScenario(first, scenarioTitle(first), [this, lessons, lesson] {
        leave();
        m_lessons = lessons;
        m_lesson = lesson;
        m_paceBefore = m_workspace->run()->pace();
        m_workspace->run()->setPace(kPace);
        show();
        Q_EMIT pageRequested(Page::run);
        enterStep(0);
        Q_EMIT lessonStarted();
    });
}

void LessonBar::enterStep(int index)
{
    m_step = index;
    m_latestRecord.reset();
    m_pendingStep.reset();
    m_isResultShown = false;
    m_choice.setExclusive(false);  // Otherwise one button would stay checked.
    for (QAbstractButton* answer : m_choice.buttons()) {
        answer->setChecked(false);
    }
    m_choice.setExclusive(true);
    const bool onChart = !step().observed.empty() && step().limits.empty();
    m_mark->setMeasuredValue(std::nullopt);
    m_mark->setValue(kInitialGuess);
    m_hasMarkMoved = false;
    m_mark->setColor(step().observesLocalModels() ? &Theme::running : &Theme::primary);
    const double untilS = step().keepsExperiment ? 0.0 : step().scenario.stop.seconds;
    m_page->timeAxis()->setPlannedDuration(untilS);
    m_mark->setCurveDuration(step().isDrawn ? untilS : 0.0);
    m_mark->setVisible(onChart);
    if (m_isLocked) {
        m_workspace->document()->history()->clear();  // Undo would open other experiments.
    }
    highlightControl();
    refresh();
    (onChart ? static_cast<QWidget*>(m_mark) : step().limits.empty() ? m_run : m_choice.button(0))->setFocus();
}

void LessonBar::highlightControl()
{
    m_spotlight->turnOff();
    if (step().control.empty()) {
        return;
    }
    QList<QWidget*> others;
    const auto add = [&others](const auto& found) {
        for (QWidget* widget : found) {
            others << widget;
        }
    };
    add(m_runBar->findChildren<QPushButton*>());  // The speed does not change the result, so its slider stays lit.
    add(m_page->strip()->findChildren<QPushButton*>());
    add(m_page->strip()->findChildren<ValueSlider*>());
    auto* lit = m_page->findChild<QWidget*>(QString::fromStdString(step().control));
    others.removeOne(lit);
    m_spotlight->turnOn(lit, others);
}

void LessonBar::goToStep(int index)
{
    const gossip::LessonStep& wanted = lesson().steps[std::size_t(index)];
    if (wanted.keepsExperiment) {
        return enterStep(index);
    }
    m_pendingStep = index;
    if (m_workspace->run()->isActive()) {
        return m_workspace->run()->stop();
    }
    m_workspace->document()->replaceWith(wanted.scenario, scenarioTitle(wanted.scenario));
    enterStep(index);
}

void LessonBar::restartStep()
{
    if (m_lesson) {
        goToStep(m_step);
    }
}

void LessonBar::next()
{
    if (m_step + 1 < int(lesson().steps.size())) {
        return goToStep(m_step + 1);
    }
    if (m_isLocked) {
        return begin(m_lessons, *m_lesson);
    }
    if (*m_lesson + 1 < int(m_lessons.size())) {
        return begin(m_lessons, *m_lesson + 1);
    }
    leave();
    Q_EMIT pageRequested(Page::learn);
}

void LessonBar::leave()
{
    if (!m_lesson) {
        return;
    }
    m_lesson.reset();
    m_pendingStep.reset();
    m_isResultShown = false;
    m_observed.clear();
    m_mark->setMeasuredValue(std::nullopt);
    m_mark->hide();
    m_page->timeAxis()->setPlannedDuration(0.0);
    m_page->accuracyChart()->setReferencesShown(true);
    m_spotlight->turnOff();
    m_workspace->run()->setPace(m_paceBefore);
    hide();
}

void LessonBar::showResult()
{
    if (!m_lesson || m_pendingStep) {
        return;
    }
    const gossip::Summary& summary = *m_workspace->run()->summary();
    m_isResultShown = true;
    m_userIntervened = m_userIntervened || m_page->editor()->hasManualEdits() ||
                       summary.outcome != gossip::RunState::finished ||
                       gossip::toJson(m_workspace->run()->scenario()) != gossip::toJson(step().scenario);
    m_metrics =
        gossip::lessonMetrics(m_workspace->run()->scenario(), m_firstMetrics.value_or(gossip::MetricsRow()), summary);
    m_measured.reset();
    if (const auto found = m_metrics.find(step().observed); found != m_metrics.end()) {
        m_measured = found->second;
        if (!m_userIntervened && step().hasAnswer()) {
            m_observed[step().id] = *m_measured;
            Q_EMIT measured(step().id, *m_measured);
        }
    }
    m_mark->setMeasuredValue(m_measured ? std::optional(100.0 * *m_measured) : std::nullopt);
    refresh();
}

std::optional<int> LessonBar::guess() const
{
    const int value = step().limits.empty() ? m_mark->value() : m_choice.checkedId();
    return value >= 0 ? std::optional(value) : std::nullopt;
}

/// Returns the question, followed by instructions for answering it on the chart.
QString LessonBar::instructionText() const
{
    return (step().isDrawn ? tr("%1 Draw your predicted curve on the chart, then click [Run].")
                           : tr("%1 Drag the marker to your prediction, then click [Run]."))
        .arg(textInCurrentLanguage(step().question));
}

QString LessonBar::meanAndWeightsText() const
{
    const QString means =
        tr("True mean: %1   Mean of x: %2")
            .arg(numberText(m_firstMetrics->valueMean, 4), numberText(gossip::meanWorkerValue(*m_latestRecord), 4));
    QStringList weights;
    double total = 0.0;
    for (const gossip::WorkerRow& worker : m_latestRecord->workers) {
        if (worker.sumWeight) {
            weights << fixedText(*worker.sumWeight, 3);
            total += *worker.sumWeight;
        }
    }
    return weights.isEmpty()
               ? means
               : tr("%1   Weights w: %2 (sum %3)").arg(means, weights.join(QStringLiteral(", ")), fixedText(total, 3));
}

QString LessonBar::verdictText() const
{
    if (!m_measured) {
        return tr("No result: the run ended before this could be measured.");
    }
    if (step().limits.empty()) {
        return differenceText();
    }
    const auto answer = [this](std::size_t index) { return textInCurrentLanguage(step().answers[index]); };
    const std::size_t right = gossip::correctAnswerIndex(step(), *m_measured);
    if (isOpenQuestion()) {  // Show the exact value, so that small changes between tries are visible.
        const QString value = QString::fromStdString(gossip::formatLessonValue(step().observed, *m_measured));
        return tr("Measured: %1, \"%2\".").arg(withLocalPercentSigns(value), answer(right));
    }
    if (!m_guess) {
        return tr("Measured: \"%1\".").arg(answer(right));
    }
    return std::size_t(*m_guess) == right
               ? tr("Correct: \"%1\".").arg(answer(right))
               : tr("Measured: \"%1\". You predicted: \"%2\".").arg(answer(right), answer(std::size_t(*m_guess)));
}

QString LessonBar::differenceText() const
{
    const int points = int(std::lround(100.0 * *m_measured));
    const int off = points - m_guess.value_or(kInitialGuess);
    const QString truth = percentText(points / 100.0, 0);
    const QString expected = percentText((points - off) / 100.0, 0);
    if (off == 0) {
        return tr("Exactly as you predicted: %1.").arg(truth);
    }
    return off < 0 ? tr("%n point(s) lower than you predicted: %1, not %2.", nullptr, -off).arg(truth, expected)
                   : tr("%n point(s) higher than you predicted: %1, not %2.", nullptr, off).arg(truth, expected);
}

QString LessonBar::explanationText() const
{
    QString why = withLocalPercentSigns(QString::fromStdString(gossip::fillPlaceholders(
        textInCurrentLanguage(step().explanation).toStdString(), lesson(), m_metrics, m_observed)));
    if (step().typical) {
        why += QLatin1Char(' ') + engineText(gossip::describeTypicalResult(step()));
    }
    static const QRegularExpression spaceBeforeSeconds(QStringLiteral("(?<=\\d) (?=m?s\\b)"));
    return m_userIntervened ? tr("You changed this run, so the explanation may not apply. To see it, click [Reset "
                                 "step] and let the run finish unchanged.")
                            : why.replace(spaceBeforeSeconds, QString(QChar(QChar::Nbsp)));
}

bool LessonBar::offersModelAnswer() const
{
    return m_isResultShown && !m_isLocked && isOpenQuestion() && !textInCurrentLanguage(step().modelAnswer).isEmpty();
}

QString LessonBar::notesHtml() const
{
    QString html;
    const auto add = [&html](const gossip::LessonText& text) {
        const QString gap(4, u' ');  // Separates the parts of a formula.
        if (const QString paragraph = textInCurrentLanguage(text); !paragraph.isEmpty()) {
            html += QStringLiteral("<p>%1</p>").arg(paragraph.toHtmlEscaped().replace(gap, QStringLiteral("<br>")));
        }
    };
    if (offersModelAnswer()) {
        add(step().modelAnswer);
        html += QStringLiteral("<hr>");
    }
    add(lesson().setup);
    add(lesson().formula);
    add(lesson().notation);
    return html;
}

void LessonBar::refresh()
{
    m_run->setText(tr("Run"));
    m_startAgain->setText(tr("Reset step"));
    m_leave->setText(tr("Close"));
    m_next->setText(tr("Next"));
    m_notes->setText(m_lesson && offersModelAnswer() ? tr("Show explanation") : tr("Setup and symbols"));
    if (!m_lesson) {
        return;
    }
    const bool active = m_workspace->run()->isActive();
    const bool resultShown = m_isResultShown && !active;
    const bool guessesOnChart = m_mark->isVisibleTo(m_mark->parentWidget());
    const QString question = textInCurrentLanguage(step().question);
    m_heading->setFont(fontOfSize(15, true));
    m_text->setFont(fontOfSize(14));
    m_heading->setText(resultShown && !step().observed.empty() ? verdictText()
                                                               : QStringLiteral("%1/%2 · %3")
                                                                     .arg(m_step + 1)
                                                                     .arg(lesson().steps.size())
                                                                     .arg(scenarioDescription(step().scenario)));
    m_text->setText(resultShown && !isOpenQuestion()                 ? explanationText()
                    : guessesOnChart && !active && !isOpenQuestion() ? instructionText()
                                                                     : question);
    m_mark->setLocked(active || (resultShown && !isOpenQuestion()));
    m_page->accuracyChart()->setReferencesShown(active || resultShown);  // Reference lines would give the answer away.
    refreshFormula();
    refreshAnswers(active, resultShown);
    refreshButtons(active, resultShown);
    layout()->activate();  // A hidden page is not laid out automatically and would reappear with the old height.
}

void LessonBar::refreshFormula()
{
    m_formula->setFont(fontOfSize(14));
    m_formula->setFixedHeight(m_formula->fontMetrics().lineSpacing() + 4);  // Symbols may come from a taller font.
    QString text = textInCurrentLanguage(lesson().formula);
    if (m_latestRecord && step().observesMeanError()) {
        text = meanAndWeightsText();
    } else if (m_latestRecord && step().observed == "differences_left") {
        const double initial = m_firstMetrics->consensusDistance.value_or(0.0);
        if (const std::optional<double> now = m_latestRecord->metrics.consensusDistance; now && initial > 0.0) {
            const QString left = QString::fromStdString(gossip::formatLessonValue(step().observed, *now / initial));
            text += QString(8, u' ') + tr("Distance remaining: %1").arg(withLocalPercentSigns(left));
        }
    }
    m_formula->setText(text);
    m_notes->setFont(fontOfSize(13));
    m_notes->setFixedHeight(m_formula->height());
    m_notes->setVisible(!notesHtml().isEmpty());
}

void LessonBar::refreshAnswers(bool active, bool resultShown)
{
    for (std::size_t i = 0; i < std::size_t(kMaxAnswers); ++i) {
        QAbstractButton* answer = m_choice.button(int(i));
        answer->setVisible(i < step().answers.size());
        answer->setEnabled(!active);
        answer->setFont(fontOfSize(14));
        if (i < step().answers.size()) {
            answer->setText(textInCurrentLanguage(step().answers[i]));
        }
    }
    m_answers->setVisible(!step().answers.empty() && (isOpenQuestion() || !resultShown));
    const int line = m_text->fontMetrics().lineSpacing();  // A fixed height keeps the widgets below from moving.
    m_body->setFixedHeight(std::max(3 * line, 2 * line + m_choice.button(0)->sizeHint().height()) + 4);
}

void LessonBar::refreshButtons(bool active, bool resultShown)
{
    const bool lastStep = m_step + 1 == int(lesson().steps.size());
    const bool lastLesson = *m_lesson + 1 == int(m_lessons.size());
    const bool runs = !step().keepsExperiment || !step().observed.empty();
    m_next->setText(!lastStep    ? tr("Next")
                    : m_isLocked ? tr("Next student")
                    : lastLesson ? tr("All lessons")
                                 : tr("Next lesson"));
    m_run->setVisible(runs && (isOpenQuestion() || !resultShown));
    const bool lacksGuess = !isOpenQuestion() && (step().limits.empty() ? m_isLocked && !m_hasMarkMoved : !guess());
    m_workspace->setBlocker(Workspace::Blocker::guess, m_isLocked && lacksGuess);
    m_run->setEnabled(!active && !lacksGuess);
    m_next->setVisible(resultShown || isOpenQuestion());
    const bool isNextPrimary = resultShown || !runs;  // Only one button is the primary action.
    setRole(m_run, isNextPrimary ? "" : "primary");
    m_run->setIcon(themedIcon(IconShape::play, !isNextPrimary));
    setRole(m_next, isNextPrimary ? "primary" : "");
    m_next->setIcon(themedIcon(IconShape::play, isNextPrimary));
}

}  // namespace gossip::ui

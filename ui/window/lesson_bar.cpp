// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/window/lesson_bar.h"

#include "ui/charts/accuracy_chart.h"
#include "ui/charts/guess_mark.h"
#include "ui/charts/time_axis.h"
#include "ui/look/icons.h"
#include "ui/look/role.h"
#include "ui/look/spotlight.h"
#include "ui/look/theme.h"
#include "ui/models/words.h"
#include "ui/window/fault_strip.h"
#include "ui/window/run_bar.h"
#include "ui/window/run_edits.h"
#include "ui/window/run_page.h"
#include "ui/window/scenario_files.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QRadioButton>
#include <QUndoStack>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kFirstGuess = 67;  // in the way of no answer, nor of what an empty chart says
constexpr int kMostAnswers = 4;  // as gossip::readLesson allows
constexpr double kPace = 1.0;    // virtual seconds in a second: slow enough to be watched

QPushButton* signButton(const char* name, Sign sign, QAnyStringView role, QWidget* parent)
{
    auto* made = new QPushButton(signIcon(sign, role == QAnyStringView("primary")), QString(), parent);
    made->setObjectName(QLatin1String(name));
    setRole(made, role);
    return made;
}

/// Room for the answers of any step; refreshAnswers() gives them their words.
QWidget* makeAnswers(QButtonGroup& choice, QWidget* parent)
{
    auto* answers = new QWidget(parent);
    auto* row = new QHBoxLayout(answers);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(18);
    for (int i = 0; i < kMostAnswers; ++i) {
        auto* answer = new QRadioButton(LessonBar::tr("Answer"), answers);
        answer->setObjectName(QStringLiteral("lessonAnswer"));
        choice.addButton(answer, i);
        row->addWidget(answer);
    }
    row->addStretch(1);
    return answers;
}

}  // namespace

LessonBar::LessonBar(Lab* lab, ScenarioFiles* files, RunBar* runBar, RunPage* page)
    : QFrame(page),
      m_lab(lab),
      m_files(files),
      m_runBar(runBar),
      m_page(page),
      m_mark(new GuessMark(page->accuracyChart(), page->timeAxis())),
      m_light(new Spotlight(page)),
      m_heading(new QLabel(this)),
      m_body(new QWidget(this)),
      m_text(new QLabel(m_body)),
      m_answers(makeAnswers(m_choice, m_body)),
      m_run(signButton("lessonRun", Sign::play, "primary", this)),
      m_next(signButton("lessonNext", Sign::play, "primary", this)),
      m_startAgain(signButton("lessonAgain", Sign::restore, "quiet", this)),
      m_leave(signButton("lessonClose", Sign::close, "quiet", this))
{
    setObjectName(QStringLiteral("lesson"));
    setRole(this, "offer");
    layOut();
    connectLab();
    connect(&m_choice, &QButtonGroup::idClicked, this, &LessonBar::refresh);
    connect(m_mark, &GuessMark::valueChanged, this, [this] {
        if (!std::exchange(m_hasMoved, true)) {
            refresh();
        }
    });
    connect(m_run, &QPushButton::clicked, m_lab, &Lab::start);
    connect(m_next, &QPushButton::clicked, this, &LessonBar::next);
    connect(m_startAgain, &QPushButton::clicked, this, &LessonBar::startAgain);
    connect(m_leave, &QPushButton::clicked, this, &LessonBar::leave);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &LessonBar::refresh);
    page->showAbove(this);
    refresh();
    hide();
}

void LessonBar::layOut()
{
    for (QLabel* label : {m_heading, m_text}) {
        label->setTextFormat(Qt::PlainText);
    }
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
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 6, 8, 6);
    row->setSpacing(8);
    row->addLayout(texts, 1);
    auto* buttons = new QVBoxLayout;  // two rows leave more room for words
    for (const auto& [left, right] : {std::pair(m_next, m_run), std::pair(m_startAgain, m_leave)}) {
        auto* side = new QHBoxLayout;
        side->addStretch(1);
        side->addWidget(left);
        side->addWidget(right);
        buttons->addLayout(side);
    }
    row->addLayout(buttons);
}

void LessonBar::connectLab()
{
    connect(m_lab->document(), &ScenarioDocument::changed, this, [this] {
        if (m_lesson && !m_isLocked && !step().keeps && m_lab->document()->scenario().name != lesson().id) {
            leave();  // something else was opened
        }
    });
    connect(m_lab->run(), &RunSession::phaseChanged, this, [this] {
        if (m_wanted && !m_lab->run()->isActive()) {  // not at once: others still have to hear of the end
            const auto goOn = [this] {
                if (m_wanted) {
                    goTo(*m_wanted);
                }
            };
            QMetaObject::invokeMethod(this, goOn, Qt::QueuedConnection);
        }
        refresh();
    });
    connect(m_lab->run(), &RunSession::started, this, [this] {
        m_told = false;
        m_touched = false;
        m_first.reset();
        if (m_lesson) {
            m_guess = guess();
            if (step().hasAnswer()) {
                Q_EMIT guessed(step().id, m_guess);
            }
        }
        m_mark->setTruth(std::nullopt);
        refresh();
    });
    connect(m_lab->run(), &RunSession::updated, this, [this](const gossip::RunUpdate& update) {
        for (const gossip::Event& event : update.news.events) {
            m_touched = m_touched || event.kind == "step";  // in single steps the quick ones wait
        }
        if (!m_first && !update.news.records.empty()) {
            m_first = update.news.records.front().metrics;
        }
    });
    connect(m_lab->run(), &RunSession::ended, this, &LessonBar::tell);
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
        m_paceBefore = m_lab->run()->pace();
        m_lab->run()->setPace(kPace);
        show();
        Q_EMIT pageWanted(Page::run);
        enter(0);
        Q_EMIT begun();
    });
}

void LessonBar::enter(int index)
{
    m_step = index;
    m_wanted.reset();
    m_told = false;
    m_choice.setExclusive(false);  // else one of them stays checked
    for (QAbstractButton* answer : m_choice.buttons()) {
        answer->setChecked(false);
    }
    m_choice.setExclusive(true);
    const bool onChart = !step().observed.empty() && step().limits.empty();
    m_mark->setTruth(std::nullopt);
    m_mark->setValue(kFirstGuess);
    m_hasMoved = false;
    m_mark->setColor(step().isOfOwnModels() ? &Theme::running : &Theme::primary);
    const double untilS = step().keeps ? 0.0 : step().scenario.stop.seconds;
    m_page->timeAxis()->setPlanned(untilS);
    m_mark->setDrawn(step().isDrawn ? untilS : 0.0);
    m_mark->setVisible(onChart);
    if (m_isLocked) {
        m_lab->document()->history()->clear();  // undo would lead to other experiments
    }
    light();
    refresh();
    (onChart ? static_cast<QWidget*>(m_mark) : step().limits.empty() ? m_run : m_choice.button(0))->setFocus();
}

void LessonBar::light()
{
    m_light->turnOff();
    if (step().control.empty()) {
        return;
    }
    QList<QWidget*> others;
    const auto add = [&others](const auto& found) {
        for (QWidget* widget : found) {
            others << widget;
        }
    };
    for (QWidget* place : std::initializer_list<QWidget*>{m_runBar, m_page->strip()}) {
        add(place->findChildren<QPushButton*>());
        add(place->findChildren<ValueSlider*>());
    }
    auto* lit = m_page->findChild<QWidget*>(QString::fromStdString(step().control));
    others.removeOne(lit);
    m_light->turnOn(lit, others);
}

void LessonBar::goTo(int index)
{
    const gossip::LessonStep& wanted = lesson().steps[std::size_t(index)];
    if (wanted.keeps) {
        return enter(index);
    }
    m_wanted = index;
    if (m_lab->run()->isActive()) {
        return m_lab->run()->stop();
    }
    m_lab->document()->replaceBy(wanted.scenario, scenarioTitle(wanted.scenario));
    enter(index);
}

void LessonBar::startAgain()
{
    if (m_lesson) {
        goTo(m_step);
    }
}

void LessonBar::next()
{
    if (m_step + 1 < int(lesson().steps.size())) {
        return goTo(m_step + 1);
    }
    if (m_isLocked) {
        return begin(m_lessons, *m_lesson);
    }
    if (*m_lesson + 1 < int(m_lessons.size())) {
        return begin(m_lessons, *m_lesson + 1);
    }
    leave();
    Q_EMIT pageWanted(Page::learn);
}

void LessonBar::leave()
{
    if (!m_lesson) {
        return;
    }
    m_lesson.reset();
    m_wanted.reset();
    m_told = false;
    m_observed.clear();
    m_mark->setTruth(std::nullopt);
    m_mark->hide();
    m_page->timeAxis()->setPlanned(0.0);
    m_page->accuracyChart()->setReferencesShown(true);
    m_light->turnOff();
    m_lab->run()->setPace(m_paceBefore);
    hide();
}

void LessonBar::tell()
{
    if (!m_lesson || m_wanted) {
        return;
    }
    const gossip::Summary& summary = *m_lab->run()->summary();
    m_told = true;
    m_touched = m_touched || m_page->edits()->isDisturbed() || summary.outcome != gossip::RunState::finished ||
                gossip::toJson(m_lab->run()->scenario()) != gossip::toJson(step().scenario);
    m_figures = gossip::lessonFigures(m_lab->run()->scenario(), m_first.value_or(gossip::MetricsRow()), summary);
    m_truth.reset();
    if (const auto found = m_figures.find(step().observed); found != m_figures.end()) {
        m_truth = found->second;
        if (!m_touched && step().hasAnswer()) {
            m_observed[step().id] = *m_truth;
            Q_EMIT measured(step().id, *m_truth);
        }
    }
    m_mark->setTruth(m_truth ? std::optional(100.0 * *m_truth) : std::nullopt);
    refresh();
}

std::optional<int> LessonBar::guess() const
{
    const int value = step().limits.empty() ? m_mark->value() : m_choice.checkedId();
    return value >= 0 ? std::optional(value) : std::nullopt;
}

/// The question, and how it is answered on the chart.
QString LessonBar::task() const
{
    return (step().isDrawn ? tr("%1 Draw on the chart, from left to right, how the line will go. Then press [Run].")
                           : tr("%1 Drag the mark to your guess, then press [Run]."))
        .arg(byLanguage(step().question));
}

QString LessonBar::chance() const
{
    const int points = int(std::lround(100.0 * step().chance));
    return points > 0 && !m_touched ? tr(" Chance alone moves this figure by some %1 points.").arg(points) : QString();
}

QString LessonBar::verdict() const
{
    if (!m_truth) {
        return tr("Nothing was measured this time. Start again.");
    }
    if (step().limits.empty()) {
        return difference();
    }
    const auto answer = [this](std::size_t index) { return byLanguage(step().answers[index]); };
    const std::size_t right = gossip::rightAnswer(step(), *m_truth);
    if (isOpen()) {  // who tries again and again wants to see small steps, too
        return tr("Measured: %1, \"%2\".").arg(percentText(m_truth), answer(right));
    }
    if (!m_guess) {
        return tr("Measured: \"%1\".").arg(answer(right));
    }
    return std::size_t(*m_guess) == right
               ? tr("Just as you guessed: \"%1\".").arg(answer(right))
               : tr("Measured: \"%1\". You guessed: \"%2\".").arg(answer(right), answer(std::size_t(*m_guess)));
}

QString LessonBar::difference() const
{
    const int points = int(std::lround(100.0 * *m_truth));
    const int off = points - m_guess.value_or(kFirstGuess);
    const QString truth = percentText(points / 100.0, 0);
    const QString expected = percentText((points - off) / 100.0, 0);
    if (off == 0) {
        return tr("Just as you guessed: %1.").arg(truth);
    }
    return off < 0 ? tr("%n point(s) lower than you guessed: %1, not %2.", nullptr, -off).arg(truth, expected)
                   : tr("%n point(s) higher than you guessed: %1, not %2.", nullptr, off).arg(truth, expected);
}

QString LessonBar::reason() const
{
    const QString why =
        QString::fromStdString(gossip::withFigures(byLanguage(step().why).toStdString(), m_figures, m_observed));
    return m_touched ? tr("You had a hand in this run, so the lesson's reason may not fit it. For the reason, press "
                          "[Start again] and let it run by itself.")
                     : why + chance();
}

void LessonBar::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        refresh();
    }
    QFrame::changeEvent(event);
}

void LessonBar::refresh()
{
    m_run->setText(tr("Run"));
    m_startAgain->setText(tr("Start again"));
    m_leave->setText(tr("Close"));
    m_next->setText(tr("Next"));
    if (!m_lesson) {
        return;
    }
    const bool active = m_lab->run()->isActive();
    const bool told = m_told && !active;
    const bool guessesOnChart = m_mark->isVisibleTo(m_mark->parentWidget());
    const QString question = byLanguage(step().question);
    m_heading->setFont(uiFont(15, true));
    m_text->setFont(uiFont(14));
    m_heading->setText(told && !step().observed.empty() ? verdict()
                                                        : QStringLiteral("%1/%2  %3")
                                                              .arg(m_step + 1)
                                                              .arg(lesson().steps.size())
                                                              .arg(scenarioDescription(step().scenario)));
    m_text->setText(told && !isOpen() ? reason() : guessesOnChart && !active && !isOpen() ? task() : question);
    m_mark->setLocked(active || (told && !isOpen()));
    m_page->accuracyChart()->setReferencesShown(active || told);  // they would give the answer away
    refreshAnswers(active, told);
    refreshButtons(active, told);
    layout()->activate();  // while the page is hidden nobody else does, and it would be shown with the old height
}

void LessonBar::refreshAnswers(bool active, bool told)
{
    for (std::size_t i = 0; i < std::size_t(kMostAnswers); ++i) {
        QAbstractButton* answer = m_choice.button(int(i));
        answer->setVisible(i < step().answers.size());
        answer->setEnabled(!active);
        if (i < step().answers.size()) {
            answer->setText(byLanguage(step().answers[i]));
        }
    }
    m_answers->setVisible(!step().answers.empty() && (isOpen() || !told));
    const int line = m_text->fontMetrics().lineSpacing();  // nothing below moves, whatever is said
    m_body->setFixedHeight(std::max(3 * line, 2 * line + m_choice.button(0)->sizeHint().height()) + 4);
}

void LessonBar::refreshButtons(bool active, bool told)
{
    const bool lastStep = m_step + 1 == int(lesson().steps.size());
    const bool lastLesson = *m_lesson + 1 == int(m_lessons.size());
    const bool runs = !step().keeps || !step().observed.empty();
    m_next->setText(!lastStep    ? tr("Next")
                    : m_isLocked ? tr("Next pupil")
                    : lastLesson ? tr("To all lessons")
                                 : tr("Next lesson"));
    m_run->setVisible(runs && (isOpen() || !told));
    const bool lacksGuess = !isOpen() && (step().limits.empty() ? m_isLocked && !m_hasMoved : !guess());
    m_lab->setObstacle(Lab::Obstacle::guess, m_isLocked && lacksGuess);
    m_run->setEnabled(!active && !lacksGuess);
    m_next->setVisible(told || isOpen());
    const bool goesOn = told || !runs;  // there is one first thing to do
    setRole(m_run, goesOn ? "" : "primary");
    m_run->setIcon(signIcon(Sign::play, !goesOn));
    setRole(m_next, goesOn ? "primary" : "");
    m_next->setIcon(signIcon(Sign::play, goesOn));
}

}  // namespace gossip::ui

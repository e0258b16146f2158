// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lessons/lesson_strip.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/lab_page.h"
#include "ui/lessons/lesson_session.h"
#include "ui/report/formula.h"
#include "ui/report/report_language.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QRadioButton>
#include <QRegularExpression>
#include <QSlider>

#include <QDialog>
#include <algorithm>
#include <map>

namespace gossip::ui {

namespace {

constexpr int kAnswerButtons = 4;  // readLesson() accepts no more answers.
constexpr Px kGuessSliderWidth(260);
constexpr Px kFormulaHeight(50);
constexpr Px kFormulaFontSize(17);

/// Typesets its accessible description, so that a screen reader has the same formula.
class FormulaView : public QWidget {
protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        painter.setPen(theme().ink);
        drawFormula(painter, rect().adjusted(0, 4, 0, 0), accessibleDescription(), kFormulaFontSize);
    }
};

/// Translates the unit of measured times, and keeps each number on the same line as its unit.
QString withLocalUnits(QString text)
{
    static const QRegularExpression seconds(QStringLiteral("([0-9]\\.[0-9]) s\\b"));
    text.replace(seconds, engineText(GOSSIP_TEXT("%1 s")).arg(QStringLiteral("\\1")));
    return withUnbrokenUnits(text);
}

}  // namespace

LessonStrip::LessonStrip(LessonSession& session, LabPage& lab)
    : QFrame(&lab),
      m_session(session),
      m_lab(lab),
      m_heading(new QLabel),
      m_description(new QLabel),
      m_text(new QLabel),
      m_answers(new QButtonGroup(this)),
      m_percent(new QSlider(Qt::Horizontal)),
      m_percentText(new QLabel),
      m_verdict(new QLabel),
      m_setup(new QPushButton(tr("Setup and symbols"))),
      m_modelAnswer(new QPushButton(tr("Model answer"))),
      m_steps(new QButtonGroup(this)),
      m_formula(new FormulaView),
      m_back(new QPushButton(tr("Back"))),
      m_next(new QPushButton(tr("Next")))
{
    setRole(this, "offer");
    setRole(m_heading, "muted");
    for (QLabel* label : {m_heading, m_description, m_text, m_verdict}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_text->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 2, 0, 4);
    column->setSpacing(3);
    column->addLayout(makeHeadingRow());
    column->addWidget(m_description);
    column->addWidget(m_text);
    column->addLayout(makeAnswerRow());
    lab.addStrip(this);
    m_formula->setAccessibleName(tr("Formula"));
    lab.addBelowCharts(m_formula);

    connect(&session, &LessonSession::changed, this, &LessonStrip::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &LessonStrip::refresh);
    refresh();
}

QLayout* LessonStrip::makeHeadingRow()
{
    auto* leave = new QPushButton(tr("Leave lesson"));
    setRole(m_modelAnswer, "link");
    setRole(m_setup, "link");
    connect(m_modelAnswer, &QPushButton::clicked, this,
            [this] { showNotes(m_modelAnswer->text(), textInCurrentLanguage(m_session.step().modelAnswer)); });
    connect(m_setup, &QPushButton::clicked, this, [this] {
        const Lesson& lesson = m_session.lesson();
        showNotes(m_setup->text(), textInCurrentLanguage(lesson.setup), textInCurrentLanguage(lesson.formula),
                  textInCurrentLanguage(lesson.notation));
    });
    connect(m_back, &QPushButton::clicked, this, [this] { goToStep(m_session.stepIndex() - 1); });
    connect(m_next, &QPushButton::clicked, this, [this] { goToStep(m_session.stepIndex() + 1); });
    connect(leave, &QPushButton::clicked, &m_session, &LessonSession::end);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_heading, 1);
    row->addWidget(m_modelAnswer);
    row->addWidget(m_setup);
    for (int index = 0; index < int(kMaxLessonSteps); ++index) {
        auto* step = new QPushButton(QString::number(index + 1));
        setRole(step, "step");
        step->setCheckable(true);
        step->setAccessibleName(tr("Step %1").arg(index + 1));
        // The tenth step gets Alt+0, the key that follows 9.
        step->setShortcut(QKeySequence(QStringLiteral("Alt+%1").arg((index + 1) % 10)));
        m_steps->addButton(step, index);
        row->addWidget(step);
    }
    connect(m_steps, &QButtonGroup::idClicked, this, [this](int index) { m_session.goToStep(std::size_t(index)); });
    for (QPushButton* button : {m_back, m_next, leave}) {
        row->addWidget(button);
    }
    return row;
}

QLayout* LessonStrip::makeAnswerRow()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(18);
    for (int index = 0; index < kAnswerButtons; ++index) {
        auto* answer = new QRadioButton;
        m_answers->addButton(answer, index);
        row->addWidget(answer);
    }
    m_percent->setRange(0, 100);
    m_percent->setAccessibleName(tr("Your prediction"));
    row->addWidget(m_percent);
    row->addWidget(m_percentText);
    row->addWidget(m_verdict, 1);
    connect(m_answers, &QButtonGroup::idClicked, &m_session, &LessonSession::setGuess);
    connect(m_percent, &QSlider::valueChanged, &m_session, &LessonSession::setGuess);
    return row;
}

void LessonStrip::goToStep(std::size_t index)
{
    m_text->setFocus();  // A button that becomes disabled would pass the focus on to "Leave lesson".
    m_session.goToStep(index);
}

/// The dialog is not modal, so that the student can use the formula while setting up a run.
void LessonStrip::showNotes(const QString& title, const QString& text, const QString& formula, const QString& notation)
{
    constexpr Px kNotesWidth(760);
    auto* dialog = new QDialog(this);
    dialog->setWindowTitle(title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* column = new QVBoxLayout(dialog);
    const auto addParagraph = [column](const QString& paragraph) {
        if (!paragraph.isEmpty()) {
            column->addWidget(makePlainLabel(withLocalUnits(paragraph)));
        }
    };
    addParagraph(text);
    if (!formula.isEmpty()) {
        auto* view = new FormulaView;
        view->setAccessibleName(tr("Formula"));
        view->setAccessibleDescription(formula);
        view->setFixedHeight(kFormulaHeight.rounded());
        column->addWidget(view);
    }
    addParagraph(notation);
    auto* close = new QPushButton(tr("Close"));
    column->addWidget(close, 0, Qt::AlignRight);
    connect(close, &QPushButton::clicked, dialog, &QDialog::close);
    connect(&m_session, &LessonSession::begun, dialog, &QDialog::close);
    dialog->resize(kNotesWidth.rounded(), dialog->heightForWidth(kNotesWidth.rounded()));
    dialog->show();
}

void LessonStrip::refresh()
{
    setVisible(m_session.isActive());
    if (!m_session.isActive()) {
        m_formula->hide();
        return m_lab.setLessonView(std::nullopt);
    }
    refreshTexts();
    refreshFormula();
    refreshAnswers();
    refreshButtons();
    restrictLabToStep();
}

void LessonStrip::refreshTexts()
{
    const Lesson& lesson = m_session.lesson();
    const QString explanation = m_session.explanation();
    m_heading->setText(tr("%1 · Step %2 of %3")
                           .arg(textInCurrentLanguage(lesson.title), QString::number(m_session.stepIndex() + 1),
                                QString::number(lesson.steps.size())));
    m_description->setFont(uiFont(14, true));
    m_description->setText(scenarioDescription(m_session.step().scenario()));
    m_text->setFont(uiFont(14));
    m_text->setMinimumHeight(2 * m_text->fontMetrics().lineSpacing());  // The charts keep their size between steps.
    const QString question = textInCurrentLanguage(m_session.step().question);
    m_text->setText(withLocalUnits(explanation.isEmpty() ? question : explanation));
    m_verdict->setText(m_session.isRunning() ? QString() : withLocalUnits(verdict()));
    const std::optional<Grade>& grade = m_session.progress().grade;
    setRole(m_verdict, grade && !grade->hasPassed() ? "error" : "title");
    m_verdict->setFont(uiFont(grade ? 16 : 13, true));
}

void LessonStrip::refreshFormula()
{
    const QString own = textInCurrentLanguage(m_session.step().formula);
    m_formula->setAccessibleDescription(own.isEmpty() ? textInCurrentLanguage(m_session.lesson().formula) : own);
    m_formula->setFixedHeight(kFormulaHeight.rounded());
    const bool hasOwnRule = m_session.rule() != m_session.step().scenario().protocol.script;
    m_formula->setVisible(!hasOwnRule && !m_formula->accessibleDescription().isEmpty());
    m_formula->update();
}

void LessonStrip::refreshAnswers()
{
    const LessonStep& step = m_session.step();
    const std::optional<int> guess = m_session.progress().guess;
    m_answers->setExclusive(false);  // An exclusive group always keeps one button checked.
    for (int index = 0; index < kAnswerButtons; ++index) {
        QAbstractButton* answer = m_answers->button(index);
        const bool isOffered = index < int(step.answers.size());
        answer->setText(isOffered ? textInCurrentLanguage(step.answers[std::size_t(index)]) : QString());
        answer->setVisible(isOffered);
        answer->setEnabled(m_session.canGuess());
        answer->setChecked(isOffered && guess == index);
    }
    m_answers->setExclusive(true);

    const bool asksPercentage = step.hasAnswer() && step.answers.empty();
    const QSignalBlocker blocker(m_percent);
    m_percent->setValue(guess.value_or(0));
    m_percent->setFixedWidth(kGuessSliderWidth.rounded());
    m_percent->setEnabled(m_session.canGuess());
    m_percent->setVisible(asksPercentage);
    const QString guessText = guess ? percentText(*guess / 100.0, 0) : QStringLiteral("?");
    m_percentText->setText(tr("Your prediction: %1").arg(guessText));
    m_percentText->setVisible(asksPercentage);
}

void LessonStrip::refreshButtons()
{
    const LessonStep& step = m_session.step();
    const bool hasResult = m_session.progress().metrics.has_value();
    const std::vector<LessonStep>& steps = m_session.lesson().steps;
    for (std::size_t index = 0; index < kMaxLessonSteps; ++index) {
        QAbstractButton* button = m_steps->button(int(index));
        button->setVisible(index < steps.size());
        if (index < steps.size()) {
            button->setToolTip(tr("%1: %2").arg(button->shortcut().toString(QKeySequence::NativeText),
                                                textInCurrentLanguage(steps[index].name)));
        }
    }
    m_steps->button(int(m_session.stepIndex()))->setChecked(true);
    // An exercise may be homework, so only the answer key has its answer.
    const bool hasModelAnswer = !textInCurrentLanguage(step.modelAnswer).isEmpty();
    m_modelAnswer->setVisible(hasResult && hasModelAnswer && !step.isExercise());
    const Lesson& lesson = m_session.lesson();
    m_setup->setVisible(!textInCurrentLanguage(lesson.setup).isEmpty() ||
                        !textInCurrentLanguage(lesson.notation).isEmpty());
    m_back->setEnabled(m_session.stepIndex() > 0);
    m_next->setEnabled(m_session.stepIndex() + 1 < steps.size());
}

void LessonStrip::restrictLabToStep()
{
    static const std::map<std::string, LabControl> controlsByName = {{"exchange_rate", LabControl::exchangeRate},
                                                                     {"loss", LabControl::loss},
                                                                     {"network", LabControl::conditions},
                                                                     {"faults", LabControl::faults}};
    const LessonStep& step = m_session.step();
    LabPage::LessonView view;
    view.observed = step.charted.empty() ? step.observed : step.charted;
    view.messageBudget = step.pass.maxMessages;
    for (const std::string& name : step.controls) {
        if (name == "links") {
            view.areLinksEditable = true;
        } else {
            view.controls.insert(controlsByName.at(name));
        }
    }
    m_lab.setLessonView(view);
}

QString LessonStrip::verdict() const
{
    const LessonStep& step = m_session.step();
    const StepProgress& progress = m_session.progress();
    if (progress.wasStopped) {
        return tr("The run ended early, so it gives no answer. Start it again.");
    }
    if (progress.metrics && canBeGraded(step)) {
        return exerciseVerdict();
    }
    if (!progress.metrics || step.observed.empty()) {
        return {};
    }
    const std::optional<double> measured = m_session.measured();
    if (!measured && step.observed == "time_to_target") {
        return tr("The workers did not reach the target accuracy.");
    }
    if (!measured) {
        return tr("No result: the run ended before this could be measured.");
    }
    if (step.hasAnswer() && progress.wasChangedByHand) {
        return tr("You added faults, so the explanation may not apply. Start the run again.");
    }
    if (step.hasAnswer() && progress.hasEditedRule) {
        return tr("You changed the rule, so the explanation may not apply. Click the step’s number to restore it.");
    }
    const QString value = withLocalPercentSigns(QString::fromStdString(formatLessonValue(step.observed, *measured)));
    if (!step.hasAnswer()) {
        return tr("Measured in the last run: %1").arg(value);
    }
    QString text = predictionVerdict(*measured, value);
    if (const std::optional<LocalizedText> typical = describeTypicalResult(step)) {
        text += u' ' + engineText(*typical);
    }
    return text;
}

QString LessonStrip::exerciseVerdict() const
{
    const std::optional<Grade>& grade = m_session.progress().grade;
    if (!grade) {
        return tr("Checking your rule…");
    }
    if (grade->hasPassed() && m_session.rule() != m_session.progress().gradedRule) {
        return tr("Start the changed rule to check it.");
    }
    QStringList sentences = {grade->hasPassed() ? tr("Passed.") : tr("Not passed yet.")};
    for (const LocalizedText& shortfall : grade->shortfalls) {
        sentences << engineText(shortfall);
    }
    return sentences.join(u' ');
}

/// Reports the measurement and, if the step has answers to choose from, whether the student has chosen the right one.
QString LessonStrip::predictionVerdict(double measured, const QString& measuredText) const
{
    const LessonStep& step = m_session.step();
    if (step.answers.empty()) {
        return tr("Measured: %1.").arg(measuredText);
    }
    const std::size_t correct = correctAnswerIndex(step, measured);
    if (m_session.progress().guess == int(correct)) {
        return tr("Measured: %1. Your prediction was correct.").arg(measuredText);
    }
    return tr("Measured: %1. The correct answer is \"%2\".")
        .arg(measuredText, textInCurrentLanguage(step.answers[correct]));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/classroom_panel.h"

#include "datasets/catalog/catalog.h"
#include "ui/common/bundled_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/learn/guess_histogram.h"
#include "ui/learn/lesson_library.h"
#include "ui/report/report_file.h"

#include <gossip/report/worksheet.h>
#include <gossip/scenario/command_line.h>

#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QGridLayout>
#include <QGuiApplication>
#include <QProcess>

#include <algorithm>
#include <set>

namespace gossip::ui {

namespace {

template <class Widget>
Widget* makeNamedWidget(const char* name, QWidget* parent)
{
    auto* made = new Widget(parent);
    made->setObjectName(QLatin1String(name));
    return made;
}

std::vector<std::string> guessFiles(const QStringList& paths)
{
    std::vector<std::string> given;
    for (const QString& path : paths) {
        given.push_back(path.toStdString());
    }
    return gossip::findGuessFiles(given);
}

void addTextLabel(QWidget* container, const QString& text, const char* role)
{
    QLabel* textLabel = makeRoleLabel(QLatin1String(role), container);
    textLabel->setTextFormat(Qt::PlainText);
    textLabel->setText(text);
    container->layout()->addWidget(textLabel);
}

}  // namespace

ClassroomPanel::ClassroomPanel(QWidget* parent)
    : QWidget(parent),
      m_controls(makePanel(this)),
      m_choice(makeNamedWidget<QComboBox>("classLesson", m_controls)),
      m_command(makeNamedWidget<QLineEdit>("classCommand", m_controls)),
      m_copy(makeNamedWidget<QPushButton>("classCopy", m_controls)),
      m_try(makeNamedWidget<QPushButton>("classTry", m_controls)),
      m_language(makeNamedWidget<QComboBox>("classLanguage", m_controls)),
      m_worksheet(makeNamedWidget<QPushButton>("classWorksheet", m_controls)),
      m_answers(makeNamedWidget<QPushButton>("classAnswers", m_controls)),
      m_folder(makeNamedWidget<QLineEdit>("classFolder", m_controls)),
      m_browse(makeNamedWidget<QPushButton>("classBrowse", m_controls)),
      m_collect(makeNamedWidget<QPushButton>("classCollect", m_controls)),
      m_status(makeNamedWidget<QLabel>("classSaid", this)),
      m_progress(new QProgressBar(this)),
      m_cancel(makeNamedWidget<QPushButton>("classCancel", this))
{
    m_command->setReadOnly(true);
    m_status->setWordWrap(true);
    m_status->setTextFormat(Qt::PlainText);
    m_language->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_language->addItem(QStringLiteral("日本語"), QStringLiteral("ja"));
    setRole(m_collect, "primary");
    layOut();
    connectButtons();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

ClassroomPanel::~ClassroomPanel()
{
    m_stop.request_stop();
}

void ClassroomPanel::layOut()
{
    const std::vector<std::vector<QWidget*>> rows = {
        {m_choice}, {m_command, m_copy, m_try}, {m_language, m_worksheet, m_answers}, {m_folder, m_browse, m_collect}};
    auto* grid = new QGridLayout(m_controls);
    grid->setContentsMargins(18, 12, 18, 12);
    grid->setColumnStretch(1, 1);
    for (std::size_t row = 0; row < rows.size(); ++row) {
        m_titles[row] = new QLabel(m_controls);
        grid->addWidget(m_titles[row], int(row), 0);
        for (std::size_t container = 0; container < rows[row].size(); ++container) {
            grid->addWidget(rows[row][container], int(row), int(container) + 1);
        }
    }
    auto* state = new QHBoxLayout;
    state->addWidget(m_status, 2);
    state->addWidget(m_progress, 1);
    state->addWidget(m_cancel);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_controls);
    column->addLayout(state);
}

void ClassroomPanel::connectButtons()
{
    connect(m_choice, &QComboBox::currentIndexChanged, this, [this] {
        m_tally.reset();
        showStatus({});
        showTally();
        refresh();
    });
    connect(m_copy, &QPushButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(m_command->text());
        showStatus(tr("Copied. Run it on each student's PC from a terminal or a launcher."));
    });
    connect(m_try, &QPushButton::clicked, this, [this] {
        if (!QProcess::startDetached(QCoreApplication::applicationFilePath(), lockArguments())) {
            showStatus(tr("A second window could not be opened. Copy the command and run it in a terminal."), true);
        }
    });
    connect(m_worksheet, &QPushButton::clicked, this, [this] { askAndWrite(Sheet::worksheet); });
    connect(m_answers, &QPushButton::clicked, this, [this] { askAndWrite(Sheet::answers); });
    connect(m_browse, &QPushButton::clicked, this, [this] {
        if (const QString folder = QFileDialog::getExistingDirectory(this, m_folder->accessibleName(), handInFolder());
            !folder.isEmpty()) {
            setHandInFolder(folder);
            refresh();
        }
    });
    connect(m_folder, &QLineEdit::editingFinished, this, [this] {
        setHandInFolder(QDir::home().absoluteFilePath(m_folder->text()));
        refresh();
    });
    connect(m_collect, &QPushButton::clicked, this, [this] { collectGuesses({handInFolder()}); });
    connect(m_cancel, &QPushButton::clicked, this, [this] { m_stop.request_stop(); });
    connect(&m_job, &BackgroundJob::busyChanged, this, &ClassroomPanel::refresh);
}

void ClassroomPanel::setLessons(const std::vector<gossip::Lesson>& lessons)
{
    const QVariant chosen = m_choice->currentData();
    const QSignalBlocker blocker(m_choice);
    m_lessons = lessons;
    m_choice->clear();
    for (const gossip::Lesson& each : m_lessons) {
        m_choice->addItem(QStringLiteral("%1  %2").arg(m_choice->count() + 1).arg(textInCurrentLanguage(each.title)),
                          QString::fromStdString(each.folder));
    }
    m_choice->setCurrentIndex(std::max(0, m_choice->findData(chosen)));
    refresh();
}

QStringList ClassroomPanel::lockArguments() const
{
    const QString folder = QString::fromStdString(lesson().folder);
    return {QStringLiteral("--lesson"), isBundled(folder) ? QString::fromStdString(lesson().id) : folder,
            QStringLiteral("--locked"), QStringLiteral("--hand-in"), handInFolder()};
}

void ClassroomPanel::runExperiments(int seeds, const WithAnswers& use)
{
    m_stop = {};
    const std::stop_token stop = m_stop.get_token();
    const gossip::AnswerOptions options{
        .load =
            [stop](const gossip::Scenario& scenario) {
                return datasets::loadForTraining(scenario, [stop](double) { return !stop.stop_requested(); });
            },
        .seeds = seeds,
        .progress = [this](double share) { m_job.post([this, share] { m_progress->setValue(int(100.0 * share)); }); },
        .stop = stop};
    m_progress->setValue(0);
    showStatus(tr("Running the lesson's experiments…"));
    m_job.start([this, chosen = lesson(), options, use]() -> BackgroundJob::Completion {
        const gossip::Result<gossip::LessonAnswers> answers = gossip::computeLessonAnswers(chosen, options);
        if (options.stop.stop_requested()) {
            return [this] { showStatus({}); };
        }
        return answers ? use(*answers) : [this, why = answers.error()] { showStatus(engineText(why), true); };
    });
}

void ClassroomPanel::askAndWrite(Sheet sheet)
{
    const bool isAnswers = sheet == Sheet::answers;
    const QString name = QString::fromStdString(lesson().id + (isAnswers ? "-answers-" : "-worksheet-")) +
                         m_language->currentData().toString() + QStringLiteral(".pdf");
    const QString path = askWhereToSave(this, (isAnswers ? m_answers : m_worksheet)->text(),
                                        QDir::home().filePath(name), QStringLiteral("PDF (*.pdf)"));
    if (!path.isEmpty()) {
        writeSheet(sheet, hasReportExtension(path.toStdString()) ? path : path + QStringLiteral(".pdf"));
    }
}

void ClassroomPanel::writeSheet(Sheet sheet, const QString& path)
{
    const std::string language = m_language->currentData().toString().toStdString();
    const auto writeDocument = [this, path,
                                language](const gossip::report::Document& document) -> BackgroundJob::Completion {
        return [this, path, written = writeReport(document, path.toStdString(), language)] {
            showStatus(written ? tr("Saved to %1").arg(QDir::toNativeSeparators(path)) : engineText(written.error()),
                       !written);
        };
    };
    if (sheet == Sheet::worksheet) {
        m_job.start([writeDocument, document = gossip::report::worksheetOf(lesson(), language)] {
            return writeDocument(document);
        });
        return;
    }
    runExperiments(gossip::AnswerOptions().seeds,
                   [writeDocument, chosen = lesson(), language](const gossip::LessonAnswers& answers) {
                       return writeDocument(gossip::report::answerSheetOf(chosen, answers, language));
                   });
}

bool ClassroomPanel::containsGuessFiles(const QStringList& paths)
{
    return !guessFiles(paths).empty();
}

void ClassroomPanel::chooseLessonOf(const std::vector<std::string>& files)
{
    std::set<std::string> ids;
    for (const std::string& file : files) {
        if (const auto id = gossip::lessonIdOfGuessFile(file); id && *ids.insert(*id).first == lesson().id) {
            return;
        }
    }
    const auto theirs = std::find_if(m_lessons.begin(), m_lessons.end(),
                                     [&ids](const gossip::Lesson& each) { return ids.contains(each.id); });
    if (theirs != m_lessons.end()) {
        m_choice->setCurrentIndex(int(theirs - m_lessons.begin()));
    }
}

void ClassroomPanel::collectGuesses(const QStringList& paths)
{
    if (!m_controls->isEnabled()) {
        return;
    }
    const std::vector<std::string> files = guessFiles(paths);
    m_tally.reset();
    showTally();
    if (files.empty()) {
        return showStatus(
            tr("This folder has no predictions yet. A locked window saves them when the student runs the first step."),
            true);
    }
    chooseLessonOf(files);
    m_talliedLesson = lesson();
    runExperiments(1, [this, chosen = lesson(), files](const gossip::LessonAnswers& answers) {
        return [this, counted = gossip::tallyGuesses(chosen, answers, files)] {
            m_tally = counted;
            showStatus({});
            showTally();
        };
    });
}

void ClassroomPanel::showTally()
{
    delete m_results;
    m_results = new QWidget(this);
    (new QVBoxLayout(m_results))->setContentsMargins(0, 0, 0, 0);
    layout()->addWidget(m_results);
    if (!m_tally) {
        return addTextLabel(
            m_results,
            tr("Your students' predictions will appear here, with one chart per question.\n\n1. Choose a folder that "
               "all PCs can write to, and run the command above on each PC.\n2. Each student's first prediction for "
               "each question is saved there anonymously.\n3. Click [Tally predictions]. Without a shared folder, "
               "collect the files and drop them on this window."),
            "muted");
    }
    addTextLabel(m_results,
                 tr("Students: %1. Completed and verified: %2. Files skipped: %3.")
                     .arg(m_tally->students)
                     .arg(m_tally->confirmed)
                     .arg(m_tally->rejectedFiles.size()),
                 "");
    for (const gossip::StepTally& each : m_tally->steps) {
        const gossip::LessonStep& step = m_talliedLesson.steps[each.step];
        QFrame* card = makePanel(m_results);
        (new QVBoxLayout(card))->setContentsMargins(18, 12, 18, 8);
        addTextLabel(card, QStringLiteral("%1  %2").arg(each.step + 1).arg(scenarioDescription(step.scenario)),
                     "title");
        addTextLabel(card, textInCurrentLanguage(step.question), "");
        card->layout()->addWidget(new GuessHistogram(step, each, card));
        m_results->layout()->addWidget(card);
    }
    QStringList leftOut;
    for (const auto& [file, reason] : m_tally->rejectedFiles) {
        leftOut << tr("Skipped %1. %2").arg(QString::fromStdString(file), engineText(reason));
    }
    addTextLabel(m_results, leftOut.join(QLatin1Char('\n')), "warning");
}

void ClassroomPanel::showStatus(const QString& sentence, bool isError)
{
    setRole(m_status, isError ? "error" : "");
    m_status->setText(sentence);
}

void ClassroomPanel::refresh()
{
    m_controls->setEnabled(!m_job.isBusy() && !m_lessons.empty());
    m_progress->setVisible(m_job.isBusy());
    m_cancel->setVisible(m_job.isBusy());
    m_folder->setText(QDir::toNativeSeparators(handInFolder()));
    std::string command = "gossiplab";
    for (const QString& word : m_lessons.empty() ? QStringList() : lockArguments()) {
        command += " " + gossip::shellQuoted(word.toStdString());
    }
    m_command->setText(QString::fromStdString(command));
    m_command->setCursorPosition(0);
}

void ClassroomPanel::retranslate()
{
    const auto field = [this](std::size_t row, QWidget* control, const QString& name, const QString& text) {
        m_titles[row]->setText(name);
        explainControl(control, name, text);
    };
    const auto press = [](QPushButton* control, const QString& name, const QString& text) {
        control->setText(name);
        explainControl(control, name, text);
    };
    field(0, m_choice, tr("Lesson"), tr("The lesson for the class. All settings below apply to it."));
    field(1, m_command, tr("Locked window"),
          tr("This command opens a window that shows only the lesson. Students cannot reach files, other scenarios or "
             "the answers."));
    field(2, m_language, tr("Handouts"),
          tr("The language of the worksheet and the answer key. It can differ from the language of the window."));
    field(3, m_folder, tr("Predictions folder"),
          tr("The folder in which locked windows save the predictions. Use a shared drive to avoid collecting files by "
             "hand."));
    press(m_copy, tr("Copy command"),
          tr("Copies the command that opens the locked window. Run it on each student's PC."));
    press(m_try, tr("Try on this PC"),
          tr("Opens the locked window on this PC. Predictions made there are saved like a student's."));
    press(
        m_worksheet, tr("Worksheet…"),
        tr("Saves the setup, formula and questions as a PDF. It has space for predictions, results and explanations."));
    press(m_answers, tr("Answer key…"),
          tr("Runs every step with three seeds and saves the results and model answers as a PDF. This can take a "
             "minute."));
    press(m_browse, tr("Choose folder…"),
          tr("Chooses the folder for the predictions. The command above is updated to match."));
    press(m_collect, tr("Tally predictions"),
          tr("Shows what the class predicted for each question. The experiments are rerun on this PC, and files with "
             "different results are skipped."));
    press(m_cancel, tr("Cancel"), tr("Stops the running experiments. Nothing is saved."));
    m_language->setCurrentIndex(m_language->findData(textInCurrentLanguage({{"en", "en"}, {"ja", "ja"}})));
    showStatus({});
    setLessons(m_lessons);
    showTally();
}

}  // namespace gossip::ui

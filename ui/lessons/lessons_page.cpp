// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lessons/lessons_page.h"

#include "engine/lessons/lesson_catalog.h"
#include "engine/report/worksheet.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/language.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lessons/by_hand_page.h"
#include "ui/lessons/lesson_session.h"
#include "ui/report/report_file.h"

#include <QBoxLayout>
#include <QDir>
#include <QFileDialog>
#include <QPushButton>

#include <QStackedLayout>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kLessonListWidth(1040);  // Longer lines are hard to read.

QLabel* makeLessonLabel(const QString& text, const char* role, int pixelSize, bool isBold = false)
{
    QLabel* label = makeRoleLabel(QLatin1String(role), nullptr);
    label->setTextFormat(Qt::PlainText);
    label->setText(text);
    const auto applyFont = [label, pixelSize, isBold] { label->setFont(uiFont(pixelSize, isBold)); };
    QObject::connect(&ThemeStore::instance(), &ThemeStore::changed, label, applyFont);
    applyFont();
    return label;
}

}  // namespace

LessonsPage::LessonsPage(LessonSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_status(makeLessonLabel({}, "muted", 13))
{
    auto* sheet = new QFrame;
    setRole(sheet, "sheet");
    auto* centered = new QHBoxLayout(sheet);
    centered->addStretch(1);
    centered->addWidget(makeContent(), 100);
    centered->addStretch(1);
    auto* list = new QWidget;
    auto* column = new QVBoxLayout(list);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(scrollable(sheet), 1);
    column->addWidget(makeSeparatorLine());
    column->addLayout(makeStatusRow());  // It stays in view however long the list is.

    ByHandSession& byHand = session.byHand();
    auto* byHandPage = new ByHandPage(byHand);
    auto* pages = new QStackedLayout(this);
    pages->addWidget(list);
    pages->addWidget(byHandPage);
    const auto showPage = [pages, list, byHandPage, &byHand] {
        QWidget* shown = byHand.lesson() ? byHandPage : list;
        if (shown != pages->currentWidget()) {
            pages->setCurrentWidget(shown);
            shown->setFocus();
        }
    };
    showPage();
    connect(&byHand, &ByHandSession::changed, this, showPage);
    connect(byHandPage, &ByHandPage::modelsRequested, this, [this, &byHand] {
        const Lesson lesson = *byHand.lesson();
        byHand.close();
        m_session.begin(lesson);
    });
}

QWidget* LessonsPage::makeContent()
{
    auto* content = new QWidget;
    content->setMaximumWidth(kLessonListWidth.rounded());
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(12, 12, 12, 0);
    column->setSpacing(3);  // All bundled lessons fit the smallest window.
    column->addWidget(makeLessonLabel(tr("Learn by experiment"), "title", 20, true));
    column->addWidget(makeLessonLabel(tr("In each step, predict the outcome, run the experiment and read the "
                                         "explanation. Every lesson ends with an open question."),
                                      "muted", 14));
    int number = 0;
    for (const std::filesystem::path& folder : lessonFolders()) {
        column->addWidget(makeSeparatorLine());
        if (const Result<Lesson> lesson = readLesson(folder.string())) {
            column->addLayout(makeLessonRow(number++, *lesson));
        } else {
            const QString name = QString::fromStdString(folder.filename().string());
            column->addWidget(makeLessonLabel(tr("%1: %2").arg(name, engineText(lesson.error())), "error", 13));
        }
    }
    column->addStretch(1);
    return content;
}

QLayout* LessonsPage::makeLessonRow(int number, const Lesson& lesson)
{
    const QString title = textInCurrentLanguage(lesson.title);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(2);
    texts->addWidget(makeLessonLabel(title, "title", 15, true));
    texts->addWidget(makeLessonLabel(textInCurrentLanguage(lesson.summary), "muted", 13));
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(makeLessonLabel(QString::number(number), "muted", 20));
    row->addSpacing(10);
    row->addLayout(texts, 1);
    row->addSpacing(16);
    const auto addButton = [this, row, &title](const QString& text, const char* role, std::function<void()> action) {
        auto* button = new QPushButton(text);
        setRole(button, role);
        button->setAccessibleName(tr("%1: %2").arg(text, title));
        connect(button, &QPushButton::clicked, this, std::move(action));
        row->addWidget(button);
    };
    addButton(tr("Worksheet"), "link", [this, lesson] { saveWorksheet(lesson); });
    addButton(tr("Start lesson"), "", [this, lesson] { start(lesson); });
    return row;
}

void LessonsPage::start(const Lesson& lesson)
{
    if (lesson.id == kByHandLesson) {
        m_session.byHand().open(lesson);
    } else {
        m_session.begin(lesson);
    }
}

QLayout* LessonsPage::makeStatusRow()
{
    auto* openButton = new QPushButton(tr("Open a lesson folder…"));
    setRole(openButton, "link");
    openButton->setToolTip(tr("To keep your own lessons in this list, put their folders in %1.")
                               .arg(QString::fromStdString(userLessonsFolder().string())));
    connect(openButton, &QPushButton::clicked, this, &LessonsPage::openFolder);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(12, 6, 12, 6);
    row->setSpacing(8);
    row->addWidget(openButton);
    row->addWidget(m_status, 1);
    return row;
}

void LessonsPage::openFolder()
{
    const QString folder = QFileDialog::getExistingDirectory(this, tr("Open a lesson folder"));
    if (folder.isEmpty()) {
        return;
    }
    if (const Result<Lesson> lesson = readLesson(folder.toStdString())) {
        showStatus({});
        start(*lesson);
    } else {
        showStatus(engineText(lesson.error()), true);
    }
}

void LessonsPage::saveWorksheet(const Lesson& lesson)
{
    const std::string language = Language::current().toStdString();
    const QString name = QString::fromStdString(lesson.id + "-worksheet-" + language + ".pdf");
    const QString path =
        askWhereToSave(this, tr("Worksheet"), QDir::home().filePath(name), QStringLiteral("PDF (*.pdf)"));
    if (path.isEmpty()) {
        return;
    }
    m_job.start([this, path, language, sheet = report::worksheetOf(lesson, language)] {
        return [this, path, written = writeReport(sheet, path.toStdString(), language)] {
            if (written) {
                showStatus(tr("Saved to %1").arg(path));
            } else {
                showStatus(engineText(written.error()), true);
            }
        };
    });
}

void LessonsPage::showStatus(const QString& text, bool isError)
{
    setRole(m_status, isError ? "error" : "muted");
    m_status->setText(text);
}

}  // namespace gossip::ui

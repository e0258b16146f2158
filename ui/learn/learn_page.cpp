// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/learn_page.h"

#include "datasets/catalog/lesson_catalog.h"
#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/learn/classroom_panel.h"

#include <QDir>
#include <QFrame>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>

#include <cmath>

namespace gossip::ui {

namespace {

constexpr Px kPageWidth(960);  // Longer lines are hard to read.

/// Estimates a lesson's duration, assuming half a minute of reading and guessing per step.
int minutesOf(const gossip::Lesson& lesson)
{
    constexpr double kReadingS = 30.0;
    double seconds = 0.0;
    for (const gossip::LessonStep& step : lesson.steps) {
        seconds += kReadingS + (step.observed.empty() ? 0.0 : step.scenario.stop.seconds);
    }
    return int(std::lround(seconds / 60.0));
}

QLabel* cardText(const QString& text, int size, bool bold, QWidget* parent)
{
    auto* made = new QLabel(text, parent);
    made->setTextFormat(Qt::PlainText);
    made->setFont(uiFont(size, bold));
    made->setWordWrap(true);
    return made;
}

/// Creates a card's footer with the duration and links to further reading.
QLabel* makeCardFooter(const gossip::Lesson& lesson, QWidget* parent)
{
    QStringList parts = {LearnPage::tr("About %1 min").arg(minutesOf(lesson))};
    for (const gossip::FurtherReading& each : lesson.reading) {
        parts << QStringLiteral("<a href=\"%1\" style=\"color:%2\">%3</a>")
                     .arg(QString::fromStdString(each.address).toHtmlEscaped(), theme().primary.name(),
                          QString::fromStdString(each.title).toHtmlEscaped());
    }
    QLabel* foot = cardText(parts.join(QStringLiteral(" · ")), 12, false, parent);
    setRole(foot, "muted");
    foot->setTextFormat(Qt::RichText);
    foot->setOpenExternalLinks(true);
    foot->setToolTip(lesson.reading.empty() ? QString() : LearnPage::tr("Further reading (opens in your web browser)"));
    return foot;
}

/// Returns the lesson folders among \p paths and inside them.
QStringList lessonsAmong(const QStringList& paths)
{
    QStringList found;
    for (const QString& path : paths) {
        std::vector<std::filesystem::path> folders = datasets::lessonFoldersIn(path.toStdString());
        folders.emplace_back(path.toStdString());
        for (const std::filesystem::path& each : folders) {
            if (const QDir folder(each); folder.exists(QStringLiteral("lesson.json"))) {
                found << folder.absolutePath();
            }
        }
    }
    return found;
}

}  // namespace

LearnPage::LearnPage(QWidget* parent)
    : QWidget(parent),
      m_content(new QWidget(this)),
      m_tabs(new QTabBar(m_content)),
      m_classroom(new ClassroomPanel(m_content)),
      m_title(new QLabel(m_content)),
      m_text(new QLabel(m_content)),
      m_userLessonsNote(new QLabel(m_content))
{
    auto* column = new QVBoxLayout(m_content);
    column->setSpacing(10);
    m_tabs->setObjectName(QStringLiteral("learnTabs"));
    m_tabs->setExpanding(false);
    m_tabs->setDrawBase(false);
    m_tabs->addTab({});
    m_tabs->addTab({});
    connect(m_tabs, &QTabBar::currentChanged, this, &LearnPage::showTab);
    column->addWidget(m_tabs);
    column->addWidget(m_classroom);
    for (QLabel* text : {m_title, m_text, m_userLessonsNote}) {
        column->addWidget(text);
    }
    for (QLabel* text : {m_text, m_userLessonsNote}) {
        setRole(text, "muted");
        text->setTextFormat(Qt::PlainText);
        text->setWordWrap(true);
    }
    column->addStretch(2);
    auto* row = new QHBoxLayout(this);
    row->addStretch(1);
    row->addWidget(m_content, 20);
    row->addStretch(1);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &LearnPage::retranslate);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void LearnPage::showEvent(QShowEvent* event)
{
    reloadLessons();
    QWidget::showEvent(event);
}

void LearnPage::reloadLessons()
{
    m_lessons = readLessons(m_dropped);
    m_classroom->setLessons(m_lessons.all);
    retranslate();
}

bool LearnPage::handleDrop(const QStringList& paths)
{
    const QStringList lessons = lessonsAmong(paths);
    if (lessons.isEmpty() && !ClassroomPanel::containsGuessFiles(paths)) {
        return false;
    }
    m_dropped << lessons;
    reloadLessons();
    m_tabs->setCurrentIndex(lessons.isEmpty() ? 1 : 0);
    if (lessons.isEmpty()) {
        m_classroom->collectGuesses(paths);
    } else if (auto* area = qobject_cast<QScrollArea*>(parent()->parent())) {
        constexpr int kLaidOutMs = 100;  // Wait for the layout, then scroll to the new cards at the end.
        QTimer::singleShot(kLaidOutMs, this, [this, area] { area->ensureWidgetVisible(m_userLessonsNote); });
    }
    return true;
}

void LearnPage::showTab()
{
    const bool isForClass = m_tabs->currentIndex() == 1;
    m_classroom->setVisible(isForClass);
    for (QWidget* part : std::initializer_list<QWidget*>{m_title, m_text, m_cards, m_userLessonsNote}) {
        part->setVisible(!isForClass);
    }
}

void LearnPage::makeCards()
{
    delete m_cards;
    m_cards = new QWidget(m_content);
    auto* column = new QVBoxLayout(m_cards);
    column->setContentsMargins(0, 6, 0, 0);
    column->setSpacing(10);
    for (int lesson = 0; lesson < int(m_lessons.all.size()); ++lesson) {
        column->addWidget(makeCard(lesson));
    }
    auto* all = static_cast<QVBoxLayout*>(m_content->layout());
    all->insertWidget(all->indexOf(m_userLessonsNote), m_cards);
}

QWidget* LearnPage::makeCard(int lesson)
{
    const gossip::Lesson& shown = m_lessons.all[std::size_t(lesson)];
    const QString title = textInCurrentLanguage(shown.title);
    auto* frame = new QFrame(m_cards);
    setRole(frame, "panel");
    auto* begin = new QPushButton(themedIcon(IconShape::play), tr("Start lesson"), frame);
    begin->setObjectName(QStringLiteral("beginLesson"));
    explainControl(
        begin, tr("Start lesson: %1").arg(title),
        tr("Opens the first experiment of this lesson on the Run page. Undo restores the previous scenario."));
    connect(begin, &QPushButton::clicked, this, [this, lesson] { Q_EMIT lessonPicked(m_lessons.all, lesson); });
    auto* texts = new QVBoxLayout;
    texts->setSpacing(3);
    texts->addWidget(cardText(QStringLiteral("%1  %2").arg(lesson + 1).arg(title), 15, true, frame));
    texts->addWidget(cardText(textInCurrentLanguage(shown.summary), 14, false, frame));
    if (const QString concepts = textInCurrentLanguage(shown.concepts); !concepts.isEmpty()) {
        texts->addWidget(cardText(tr("Key concepts: %1").arg(concepts), 13, false, frame));
    }
    texts->addWidget(makeCardFooter(shown, frame));
    auto* row = new QHBoxLayout(frame);
    row->setContentsMargins(18, 12, 18, 12);
    row->setSpacing(24);
    row->addLayout(texts, 1);
    row->addWidget(begin);
    return frame;
}

void LearnPage::retranslate()
{
    m_content->setMaximumWidth(kPageWidth.rounded());
    m_title->setFont(uiFont(20, true));
    m_text->setFont(uiFont(14));
    m_userLessonsNote->setFont(uiFont(12));
    m_title->setText(tr("Learn by experiment"));
    m_text->setText(tr("In each step, predict the outcome, run the experiment and read the explanation. Every lesson "
                       "ends with an open question."));
    QStringList own = m_lessons.errors;
    own << tr("To try your own lessons, drop their folders on this window. To keep them, put them in %1.")
               .arg(QDir::toNativeSeparators(userLessonsFolder()));
    m_userLessonsNote->setText(own.join(QLatin1Char('\n')));
    m_tabs->setTabText(0, tr("Lessons"));
    m_tabs->setTabText(1, tr("Classroom"));
    explainControl(m_tabs, tr("Self-study or classroom"),
                   tr("Lessons is for self-study. Classroom offers a locked window for students, worksheets and a "
                      "chart of their predictions."));
    makeCards();
    showTab();
}

}  // namespace gossip::ui

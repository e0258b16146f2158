// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/manual_controls.h"

#include "ui/common/forms/field_editor.h"
#include "ui/common/language.h"
#include "ui/common/page_rail.h"
#include "ui/compare/finished_runs_page.h"
#include "ui/data/import/import_page.h"
#include "ui/data/study/study_screen.h"
#include "ui/help/manual.h"
#include "ui/learn/learn_page.h"
#include "ui/learn/lesson_bar.h"
#include "ui/prepare/prepare_page.h"
#include "ui/results/results_page.h"
#include "ui/run/presenter_page.h"
#include "ui/run/run_page.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"
#include "ui/shell/start_page.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QDir>
#include <QSet>

#include <vector>

namespace gossip::ui {

namespace {

struct ManualControlsTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ManualControlsTr)
};

/// One section of the controls reference, covering one area of the window.
struct ControlsSection {
    QString title;
    std::vector<const QMetaObject*> types = {};  ///< The container widget types whose controls belong to this section.
    QString html = {};
    QSet<QString> listedTexts = {};
};

/// Returns the empty sections. The first collects the controls that belong to no other.
std::vector<ControlsSection> makeControlsSections()
{
    return {{ManualControlsTr::tr("On every page")},
            {PageRail::title(Page::start), {&StartPage::staticMetaObject}},
            {PageRail::title(Page::prepare), {&PreparePage::staticMetaObject}},
            {ManualControlsTr::tr("Data"), {&ImportPage::staticMetaObject}},
            {PageRail::title(Page::study), {&StudyScreen::staticMetaObject}},
            {PageRail::title(Page::run), {&RunPage::staticMetaObject}},
            {PageRail::title(Page::compare), {&FinishedRunsPage::staticMetaObject}},
            {PageRail::title(Page::results), {&ResultsPage::staticMetaObject}},
            {PageRail::title(Page::learn), {&LearnPage::staticMetaObject, &LessonBar::staticMetaObject}},
            {withoutAccessKey(Actions::tr("&Presenter mode")), {&PresenterPage::staticMetaObject}}};
}

ControlsSection& controlsSectionOf(const QWidget* widget, std::vector<ControlsSection>& sections)
{
    for (; widget != nullptr; widget = widget->parentWidget()) {
        for (ControlsSection& section : sections) {
            for (const QMetaObject* type : section.types) {
                if (type->cast(widget) != nullptr) {
                    return section;
                }
            }
        }
    }
    return sections.front();
}

QString controlName(const QWidget* widget)
{
    // Answers and lesson cards are named after one lesson, which makes no heading for the manual.
    if (widget->objectName() == QLatin1String("lessonAnswer")) {
        return ManualControlsTr::tr("Answer options");
    }
    const auto* button = qobject_cast<const QAbstractButton*>(widget);
    if (button != nullptr && widget->objectName() == QLatin1String("beginLesson")) {
        return button->text();
    }
    QString name = widget->accessibleName();
    if (name.isEmpty() && button != nullptr) {
        name = button->text();
    }
    // A composite control, such as a titled slider, takes its child's name.
    for (const QWidget* child : widget->findChildren<QWidget*>()) {
        name = name.isEmpty() ? child->accessibleName() : name;
    }
    return name.simplified();
}

/// Returns true for a field of the scenario form. Those are documented with the settings instead.
bool isFormField(const QWidget* widget)
{
    for (const QWidget* above = widget; above != nullptr; above = above->parentWidget()) {
        if (const auto* field = qobject_cast<const FieldEditor*>(above)) {
            return field->editor() == widget;
        }
    }
    return false;
}

void addControlEntry(ControlsSection& section, const QString& name, const QString& text, const QString& id)
{
    if (!text.isEmpty() && !name.isEmpty() && !section.listedTexts.contains(text)) {
        section.listedTexts.insert(text);
        section.html +=
            QStringLiteral("<h3 id=\"%1\">%2</h3>\n<p>%3</p>\n").arg(id, name.toHtmlEscaped(), text.toHtmlEscaped());
    }
}

/// \param path  The titles of the parent menus.
void addMenuEntries(ControlsSection& section, const QMenu* menu, const QString& path)
{
    const QString here = path + withoutAccessKey(menu->title()) + QStringLiteral(" ▸ ");
    for (const QAction* action : menu->actions()) {
        if (action->menu() != nullptr) {
            addMenuEntries(section, action->menu(), here);
            continue;
        }
        const QString keys = action->shortcut().toString(QKeySequence::NativeText);
        addControlEntry(section,
                        here + withoutAccessKey(action->text()) + (keys.isEmpty() ? keys : QStringLiteral("  ") + keys),
                        action->whatsThis(), QStringLiteral("menu-") + action->objectName());
    }
}

}  // namespace

QString controlsHtml(const QWidget* window)
{
    std::vector<ControlsSection> sections = makeControlsSections();
    int number = 0;
    for (const QWidget* widget : window->findChildren<QWidget*>()) {
        if (widget->window() == window && !widget->whatsThis().isEmpty() && !isFormField(widget)) {
            addControlEntry(controlsSectionOf(widget, sections), controlName(widget), widget->whatsThis(),
                            QStringLiteral("control-%1").arg(++number));
        }
    }
    sections.push_back({ManualControlsTr::tr("Menus and shortcuts")});
    for (const QAction* action : window->findChild<QMenuBar*>()->actions()) {
        addMenuEntries(sections.back(), action->menu(), {});
    }
    QString html;
    for (std::size_t i = 0; i < sections.size(); ++i) {
        html += QStringLiteral("<h2 id=\"part-%1\">%2</h2>\n%3")
                    .arg(i)
                    .arg(sections[i].title.toHtmlEscaped(), sections[i].html);
    }
    return html;
}

bool writeManual(Language& language, const QString& folder)
{
    const QString before = language.choice();
    bool written = true;
    for (const QString& code : {QStringLiteral("en"), QStringLiteral("ja")}) {
        language.setChoice(code);
        const MainWindow window(language);  // A new window has no texts left over from another language.
        written = Manual(controlsHtml(&window)).writePages(QDir(folder).filePath(code)) && written;
    }
    language.setChoice(before);
    return written;
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/actions.h"

#include <QActionGroup>

namespace gossip::ui {

QString withoutAccessKey(QString text)
{
    // Japanese texts append the access key as "(&X)".
    if (const qsizetype bracket = text.indexOf(QLatin1String("(&")); bracket > 0) {
        text.remove(bracket, 4);
    }
    return text.remove(QLatin1Char('&'));
}

Actions::Actions(QMenuBar* bar, QWidget* window) : QObject(window), m_window(window)
{
    makeAll();
    fillMenus(bar);
    retranslate();
}

QAction* Actions::makeAction(const char* name, const QKeySequence& keys, bool checkable)
{
    auto* action = new QAction(m_window);
    action->setObjectName(QLatin1String(name));
    action->setShortcut(keys);
    action->setCheckable(checkable);
    m_window->addAction(action);  // Keeps the shortcut working while the menu bar is hidden.
    return action;
}

void Actions::makeAll()
{
    newScenario = makeAction("newScenario", QKeySequence::New);
    openData = makeAction("openData", QKeySequence(QStringLiteral("Ctrl+I")));
    open = makeAction("open", QKeySequence::Open);
    openFolder = makeAction("openFolder", QKeySequence(QStringLiteral("Ctrl+Shift+O")));
    save = makeAction("save", QKeySequence::Save);
    saveAs = makeAction("saveAs", QKeySequence(QStringLiteral("Ctrl+Shift+S")));
    saveReplay = makeAction("saveReplay");
    exportModel = makeAction("exportModel", QKeySequence(QStringLiteral("Ctrl+E")));
    copyCommand = makeAction("copyCommand", QKeySequence(QStringLiteral("Ctrl+Shift+C")));
    quit = makeAction("quit", QKeySequence(QStringLiteral("Ctrl+Q")));
    undo = makeAction("undo", QKeySequence::Undo);
    redo = makeAction("redo", QKeySequence(QStringLiteral("Ctrl+Shift+Z")));
    study = makeAction("study", QKeySequence(Qt::Key_F6));
    start = makeAction("start", QKeySequence(Qt::Key_F5));
    pause = makeAction("pause", QKeySequence(Qt::Key_Space));
    step = makeAction("step", QKeySequence(Qt::Key_F10));
    stop = makeAction("stop", QKeySequence(QStringLiteral("Shift+F5")));
    crash = makeAction("crash");
    slow = makeAction("slow");
    cut = makeAction("cut");
    restore = makeAction("restore", QKeySequence(QStringLiteral("Ctrl+R")));
    cluster = makeAction("severalPcs");
    earlier = makeAction("earlier", QKeySequence(QStringLiteral("Alt+Left")));
    later = makeAction("later", QKeySequence(QStringLiteral("Alt+Right")));
    toLive = makeAction("toLive", QKeySequence(Qt::Key_End));
    simple = makeAction("simple", {}, true);
    advanced = makeAction("advanced", {}, true);
    presenter = makeAction("presenter", QKeySequence(Qt::Key_F11), true);
    for (int i = 0; i < kPageCount; ++i) {
        pages[std::size_t(i)] = makeAction("toPage", QKeySequence(QStringLiteral("Ctrl+%1").arg(i + 1)));
    }
    for (QAction*& theme : themes) {
        theme = makeAction("theme", {}, true);
    }
    for (QAction*& language : languages) {
        language = makeAction("language", {}, true);
    }
    about = makeAction("about");
    manual = makeAction("manual", QKeySequence(Qt::Key_F1));
    manual->setShortcutContext(Qt::ApplicationShortcut);  // Also works while the diagnostics are in a separate window.
    shortcuts = makeAction("shortcuts");
    whatsThis = makeAction("whatsThis", QKeySequence::WhatsThis);
    diagnostics = makeAction("diagnostics");
    quit->setMenuRole(QAction::QuitRole);
    about->setMenuRole(QAction::AboutRole);
}

void Actions::fillMenus(QMenuBar* bar)
{
    const auto exclusive = [this](const auto& actions) {
        auto* group = new QActionGroup(this);
        for (QAction* action : actions) {
            group->addAction(action);
        }
    };
    exclusive(std::array{simple, advanced});
    exclusive(themes);
    exclusive(languages);

    m_file = bar->addMenu(QString());
    m_file->addAction(newScenario);
    m_file->addActions({openData, open, openFolder});
    examples = m_file->addMenu(QString());
    recent = m_file->addMenu(QString());
    m_file->addSeparator();
    m_file->addActions({save, saveAs, saveReplay});
    m_file->addSeparator();
    m_file->addActions({exportModel, copyCommand});
    m_file->addSeparator();
    m_file->addAction(quit);

    m_edit = bar->addMenu(QString());
    m_edit->addActions({undo, redo});

    m_view = bar->addMenu(QString());
    m_view->addActions({pages.begin(), pages.end()});
    m_view->addSeparator();
    m_view->addActions({simple, advanced});
    m_view->addSeparator();
    m_theme = m_view->addMenu(QString());
    m_theme->addActions({themes.begin(), themes.end()});
    m_language = m_view->addMenu(QString());
    m_language->addActions({languages.begin(), languages.end()});
    m_view->addAction(presenter);

    m_run = bar->addMenu(QString());
    m_run->addAction(study);
    m_run->addSeparator();
    m_run->addActions({start, pause, step, stop});
    m_run->addSeparator();
    m_run->addActions({crash, slow, cut, restore});
    m_run->addSeparator();
    m_run->addActions({earlier, later, toLive});
    m_run->addSeparator();
    m_run->addAction(cluster);

    m_help = bar->addMenu(QString());
    m_help->addActions({manual, shortcuts, whatsThis, diagnostics, about});
}

void Actions::retranslate()
{
    m_file->setTitle(tr("&File"));
    m_edit->setTitle(tr("&Edit"));
    m_view->setTitle(tr("&View"));
    m_run->setTitle(tr("&Run"));
    m_help->setTitle(tr("&Help"));
    newScenario->setText(tr("&New scenario"));
    openData->setText(tr("Open &data…"));
    open->setText(tr("&Open scenario…"));
    openFolder->setText(tr("Open &results folder…"));
    examples->setTitle(tr("&Examples"));
    recent->setTitle(tr("Re&cent"));
    save->setText(tr("&Save scenario"));
    saveAs->setText(tr("Save scenario &as…"));
    saveReplay->setText(tr("Save with injected &faults…"));
    exportModel->setText(tr("E&xport model…"));
    copyCommand->setText(tr("Copy as co&mmand"));
    quit->setText(tr("&Quit"));
    setUndoTexts({}, {});
    study->setText(tr("Run the stu&dy"));
    start->setText(tr("&Start or resume"));
    pause->setText(tr("&Pause or resume"));
    step->setText(tr("S&tep"));
    stop->setText(tr("St&op"));
    crash->setText(tr("&Crash or restart the selected worker"));
    slow->setText(tr("S&low down or restore the selected worker"));
    cut->setText(tr("Disconnect or reco&nnect"));
    restore->setText(tr("&Restore all"));
    cluster->setText(tr("Se&veral PCs…"));
    earlier->setText(tr("&Back one second"));
    later->setText(tr("&Forward one second"));
    toLive->setText(tr("Back to l&ive"));
    manual->setText(tr("&Manual"));
    shortcuts->setText(tr("&Keyboard shortcuts"));
    whatsThis->setText(tr("&What's this?"));
    diagnostics->setText(tr("Copy &diagnostics"));
    about->setText(tr("&About Gossip Lab"));
    retranslateView();
}

void Actions::setUndoTexts(const QString& undone, const QString& redone)
{
    undo->setText(undone.isEmpty() ? tr("&Undo") : tr("&Undo: %1").arg(undone));
    redo->setText(redone.isEmpty() ? tr("&Redo") : tr("&Redo: %1").arg(redone));
}

void Actions::retranslateView()
{
    for (int i = 0; i < kPageCount; ++i) {
        pages[std::size_t(i)]->setText(PageRail::title(Page(i)));
    }
    simple->setText(tr("&Simple mode"));
    advanced->setText(tr("&Advanced mode"));
    m_theme->setTitle(tr("&Theme"));
    themes[0]->setText(tr("&System default"));
    themes[1]->setText(tr("&Light"));
    themes[2]->setText(tr("&Dark"));
    m_language->setTitle(tr("&Language"));
    languages[0]->setText(tr("&System default"));
    languages[1]->setText(QStringLiteral("日本語"));
    languages[2]->setText(QStringLiteral("English"));
    presenter->setText(tr("&Presenter mode"));
}

}  // namespace gossip::ui

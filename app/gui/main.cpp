// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/lesson_catalog.h"
#include "ui/common/bundled_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/learn/lesson_library.h"
#include "ui/shell/main_window.h"
#include "ui/shell/manual_controls.h"
#include "ui/shell/termination_notifier.h"

#include <gossip/core/process.h>

#include <QApplication>
#include <QCommandLineParser>
#include <QFile>
#include <QIcon>

#include <clocale>
#include <cstdio>

namespace {

/// Writes the manual as web pages into \p folder. Returns the exit code.
int exportManual(gossip::ui::Language& language, const QString& folder)
{
    if (gossip::ui::writeManual(language, folder)) {
        return 0;
    }
    std::fprintf(stderr, "gossiplab: %s cannot be written; choose a folder that you may write to\n",
                 qPrintable(folder));
    return 1;
}

void addLessonOptions(QCommandLineParser& arguments)
{
    arguments.addOptions(
        {{QStringLiteral("lesson"),
          QCoreApplication::translate("main", "Begin this lesson: its name, such as 06-gossip, or its folder."),
          QStringLiteral("ID")},
         {QStringLiteral("locked"),
          QCoreApplication::translate("main",
                                      "With --lesson: nothing but that lesson, and the guesses are handed in.")},
         {QStringLiteral("hand-in"), QCoreApplication::translate("main", "With --locked: the folder for the guesses."),
          QStringLiteral("FOLDER")}});
}

/// Opens the scenario, folder or lesson named on the command line. Returns an error message, or an empty string on
/// success.
QString openFromCommandLine(gossip::ui::MainWindow& window, const QCommandLineParser& arguments)
{
    const QString given = arguments.positionalArguments().value(0);
    const QString handIn = arguments.value(QStringLiteral("hand-in"));
    const bool hasLesson = arguments.isSet(QStringLiteral("lesson"));
    const bool isLocked = arguments.isSet(QStringLiteral("locked"));
    if ((hasLesson ? !given.isEmpty() : isLocked) || (!isLocked && !handIn.isEmpty())) {
        return QCoreApplication::translate("main",
                                           "A lesson is begun so: gossiplab --lesson ID [--locked [--hand-in FOLDER]]");
    }
    if (!hasLesson) {
        if (!given.isEmpty()) {
            window.openAtStart(given);
        } else if (!window.openLastWork()) {
            window.startTourOnFirstLaunch();
        }
        return {};
    }
    const auto lesson = gossip::datasets::findLesson(arguments.value(QStringLiteral("lesson")).toStdString());
    if (!lesson) {
        return gossip::ui::engineText(lesson.error());
    }
    if (isLocked) {
        window.lockTo(*lesson, handIn.isEmpty() ? gossip::ui::handInFolder() : handIn);
    } else {
        window.beginLesson(*lesson);
    }
    return {};
}

}  // namespace

int main(int argc, char** argv)
{
    constexpr int kMinGuiThreads = 4;  // The Qt platform's own threads, and one that prepares a run.
    gossip::prepareProcess();
    // Qt would wait forever for a thread that cannot be created.
    if (const auto enough = gossip::checkThreadsAvailable(kMinGuiThreads); !enough) {
        std::fprintf(stderr, "gossiplab: %s\n", enough.error().str().c_str());
        return 1;
    }
    QApplication application(argc, argv);
    std::setlocale(LC_NUMERIC, "C");  // Qt has set the system locale, in which C libraries might write 0,5 into files.
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(GOSSIP_VERSION));
    QGuiApplication::setApplicationDisplayName(QStringLiteral("Gossip Lab"));
    QGuiApplication::setWindowIcon(QIcon(QStringLiteral(":/icons/gossiplab.svg")));

    gossip::ui::Language language;
    gossip::ui::ThemeStore themes;

    QCommandLineParser arguments;
    arguments.addHelpOption();
    arguments.addVersionOption();
    const QCommandLineOption manual(
        QStringLiteral("manual"),
        QCoreApplication::translate("main", "Write the manual as web pages into this folder, and exit."),
        QStringLiteral("FOLDER"));
    arguments.addOption(manual);
    addLessonOptions(arguments);
    arguments.addPositionalArgument(
        QStringLiteral("scenario"),
        QCoreApplication::translate("main", "Scenario file, run folder or own data to open."),
        QStringLiteral("[SCENARIO.json | RUN_FOLDER | DATA]"));
    arguments.process(application);
    if (arguments.positionalArguments().size() > 1) {
        arguments.showHelp(2);
    }
    const QString lessons = gossip::ui::bundledPath(QStringLiteral("lessons"));
    if (!QFile::exists(lessons)) {
        std::fprintf(stderr, "gossiplab: %s is missing: install Gossip Lab again, or move bin and share together\n",
                     qPrintable(lessons));
        return 1;
    }
    if (arguments.isSet(manual)) {
        return exportManual(language, arguments.value(manual));
    }

    const gossip::ui::TerminationNotifier sessionEnd;
    gossip::ui::MainWindow window(language);
    QObject::connect(&sessionEnd, &gossip::ui::TerminationNotifier::terminationRequested, &window,
                     &gossip::ui::MainWindow::quitWithoutPrompt);
    if (const QString refusal = openFromCommandLine(window, arguments); !refusal.isEmpty()) {
        std::fprintf(stderr, "gossiplab: %s\n", qPrintable(refusal));
        return 2;
    }
    window.show();
    return QApplication::exec();
}

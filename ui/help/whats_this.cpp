// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/whats_this.h"

#include <QAction>
#include <QCoreApplication>
#include <QHash>
#include <QWidget>

namespace gossip::ui {

namespace {

/// Help texts of the run controls and of the actions with the same object names.
const QHash<QString, const char*> kRunHelpTexts = {
    {QStringLiteral("start"), QT_TRANSLATE_NOOP("explain", "Starts the run, or goes on after a pause. The pictures are "
                                                           "read first, then all workers begin with the same model.")},
    {QStringLiteral("pause"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Holds all workers and messages where they are, or lets them go on. Pauses do not count in the run's time.")},
    {QStringLiteral("step"),
     QT_TRANSLATE_NOOP("explain", "Lets every worker take one step and then holds them. Without a run it starts one "
                                  "and holds it after the first step.")},
    {QStringLiteral("stop"), QT_TRANSLATE_NOOP("explain", "Ends the run: a last evaluation is made and everything is "
                                                          "written. The results can be seen and exported afterwards.")},
    {QStringLiteral("severalPcs"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Makes a cluster of real PCs, and runs the scenario on them. Models travel between them, encrypted; pictures "
         "never do. Model parameters can reveal information about the data; there is no differential privacy.")},
    {QStringLiteral("cancel"),
     QT_TRANSLATE_NOOP("explain", "Stops reading the pictures. No run begins, and nothing is written.")},
    {QStringLiteral("goOn"),
     QT_TRANSLATE_NOOP("explain", "Goes on with the run that was ended before its time. It keeps all that it has "
                                  "learnt, and its folder.")},
    {QStringLiteral("toResults"),
     QT_TRANSLATE_NOOP("explain",
                       "Leads to the results of this run. There every class can be seen and the model exported.")},
    {QStringLiteral("pace"),
     QT_TRANSLATE_NOOP(
         "explain",
         "How fast virtual time passes at most, beside real time. What the run computes does not depend on it.")},
    {QStringLiteral("crash"), QT_TRANSLATE_NOOP("explain", "Makes the selected worker fail, or brings it back. The "
                                                           "others go on; who comes back takes a model from a peer.")},
    {QStringLiteral("slow"), QT_TRANSLATE_NOOP("explain", "Makes the selected worker four times slower, or as fast as "
                                                          "before. Gossip does not wait for it, other protocols may.")},
    {QStringLiteral("cut"), QT_TRANSLATE_NOOP("explain", "Cuts the line between the groups, or joins it. While it is "
                                                         "cut each side learns only from its own pictures.")},
    {QStringLiteral("restore"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Undoes all disturbances: line, workers, and the sliders as the scenario says. What was measured stays.")},
    {QStringLiteral("presenterCrash"),
     QT_TRANSLATE_NOOP("explain",
                       "Makes the selected worker fail, or brings it back. Arrow keys on the map select another one.")},
    {QStringLiteral("presenterCut"),
     QT_TRANSLATE_NOOP("explain", "Cuts the line between the groups, or joins it. While it is cut each side learns "
                                  "only from its own pictures.")},
    {QStringLiteral("presenterRestore"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Undoes all disturbances: line, workers, and the sliders as the scenario says. What was measured stays.")},
    {QStringLiteral("probability"),
     QT_TRANSLATE_NOOP("explain", "How often a worker sends its model after a step. More often keeps the models closer "
                                  "together and costs more traffic.")},
    {QStringLiteral("latency"),
     QT_TRANSLATE_NOOP(
         "explain",
         "How long every message is on its way. Gossip learns on meanwhile; protocols that wait become slower.")},
    {QStringLiteral("guess"),
     QT_TRANSLATE_NOOP("explain", "Your guess where the line will end. Drag it up or down, or press the arrow keys.")},
    {QStringLiteral("lessonAnswer"),
     QT_TRANSLATE_NOOP("explain", "One of the answers to the lesson's question. Choose what you expect, then run it.")},
    {QStringLiteral("lessonRun"),
     QT_TRANSLATE_NOOP("explain", "Starts the lesson's experiment. Your guess stays where it is meanwhile.")},
    {QStringLiteral("lessonNext"),
     QT_TRANSLATE_NOOP("explain", "Goes on to the next step or lesson. After the last one all lessons are shown.")},
    {QStringLiteral("lessonAgain"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Puts this step back to its beginning and asks for a new guess. A run that goes on is ended first.")},
    {QStringLiteral("lessonClose"),
     QT_TRANSLATE_NOOP("explain", "Leaves the lesson. The window is as usual again, and the experiment stays open.")},
    {QStringLiteral("remedy"),
     QT_TRANSLATE_NOOP("explain",
                       "Does what it says and starts the run again. A setting that it changes is brought back "
                       "by Ctrl+Z.")},
    {QStringLiteral("diagnostics"),
     QT_TRANSLATE_NOOP("explain",
                       "Copies versions, this PC's processor and memory, the settings and the newest messages. "
                       "Pictures and names of folders are left out.")},
    {QStringLiteral("loss"),
     QT_TRANSLATE_NOOP("explain", "Which share of the messages never arrives. Gossip learns on with those that do.")},
};

const QHash<QString, const char*> kViewHelpTexts = {
    {QStringLiteral("page1"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens the Start page. It offers the demo, your own data, the lessons and your recent work.")},
    {QStringLiteral("startDemo"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Trains an inspection model at three factories on built-in images. A study of the same data follows.")},
    {QStringLiteral("startData"),
     QT_TRANSLATE_NOOP("explain", "Opens your own images or table. You can also drop them on the window.")},
    {QStringLiteral("startLessons"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens the list of lessons. Each one asks for a prediction and then runs the experiment.")},
    {QStringLiteral("startRecent"), QT_TRANSLATE_NOOP("explain", "Reopens this work. File ▸ Recent lists more.")},
    {QStringLiteral("advancedMode"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows all settings and diagnostics on every page. Hidden settings still apply in Simple mode.")},
    {QStringLiteral("page2"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Leads to the scenario: data, model, workers, protocol and network. Changes count from the next start on.")},
    {QStringLiteral("page3"),
     QT_TRANSLATE_NOOP("explain",
                       "Leads to the study. It answers whether training together by gossip is worth it on your data.")},
    {QStringLiteral("page4"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Leads to the run: map, curves and disturbances. The run of an opened folder is shown there, too.")},
    {QStringLiteral("page5"),
     QT_TRANSLATE_NOOP("explain", "Leads to the race of several protocols. All run under the "
                                  "same conditions and are compared in time, traffic and accuracy.")},
    {QStringLiteral("page6"),
     QT_TRANSLATE_NOOP("explain",
                       "Leads to what the last run came to. Classes, confusions, costs, and the model to take away.")},
    {QStringLiteral("page7"),
     QT_TRANSLATE_NOOP("explain",
                       "Leads to short lessons. Each asks for a guess, shows the experiment, and says why.")},
    {QStringLiteral("map"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows the machines as gauges filled to their own accuracy, and every message on its way. Click, "
                    "Ctrl+click or a frame choose; the right button and keys such as K, L, X and R disturb.")},
    {QStringLiteral("mapSigns"),
     QT_TRANSLATE_NOOP("explain", "Shows what the signs of machines and messages mean. Any click closes it again.")},
    {QStringLiteral("timeline"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows what disturbs the run and when: filled signs have happened, hollow ones are planned. A "
                       "click plans a fault, dragging moves what is still to come, and a double click edits it.")},
    {QStringLiteral("accuracyChart"),
     QT_TRANSLATE_NOOP("explain", "Shows the accuracy or balanced accuracy on test images over time. The wheel "
                                  "zooms, dragging moves, a double click follows the newest again.")},
    {QStringLiteral("valueChart"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows the number that each worker holds, and their mean. Exchanges bring them "
                       "together; the mean stays where it is, unless the protocol or lost messages move it.")},
    {QStringLiteral("startBars"),
     QT_TRANSLATE_NOOP("explain", "Shows the number that each worker starts with. Drag a bar, turn the wheel on it, or "
                                  "mark it with left and right and change it with up and down.")},
    {QStringLiteral("newNumbers"),
     QT_TRANSLATE_NOOP("explain", "Puts this run out of sight and shows what the next one starts with. The numbers can "
                                  "be changed there.")},
    {QStringLiteral("divergenceChart"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows how far the workers' models are apart. The scale is logarithmic, so equal steps mean equal factors.")},
    {QStringLiteral("lossChart"),
     QT_TRANSLATE_NOOP("explain", "Shows the training loss, averaged over the workers, and the test loss of the "
                                  "averaged model. Thin lines are single workers.")},
    {QStringLiteral("trafficChart"),
     QT_TRANSLATE_NOOP("explain", "Shows how much data was sent so far. The computed line tells what all-reduce would "
                                  "have sent for the same steps.")},
    {QStringLiteral("toNewest"),
     QT_TRANSLATE_NOOP("explain", "Follows the newest values again. Zooming and moving had left them.")},
    {QStringLiteral("details"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows or hides the details on the right. They cover the workers, traffic, diagnostics and the log.")},
    {QStringLiteral("drawerTabs"),
     QT_TRANSLATE_NOOP("explain", "Chooses what the details show. The tabs cover the selected worker, all workers, "
                                  "traffic, diagnostics and the log.")},
    {QStringLiteral("workerTable"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Lists all workers with their newest numbers. Selecting a row selects the machine on the map, too.")},
    {QStringLiteral("eventLog"),
     QT_TRANSLATE_NOOP(
         "explain", "Lists what happened, oldest first. The file events.csv in the run folder holds the same lines.")},
    {QStringLiteral("why"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Says what the measured numbers show of each disturbance. Clicking a sentence marks its moment in the log.")},
    {QStringLiteral("crashWorker"),
     QT_TRANSLATE_NOOP("explain", "Makes this worker fail, or brings it back. The others go on without it.")},
    {QStringLiteral("slowWorker"),
     QT_TRANSLATE_NOOP("explain", "Makes this worker four times slower, or as fast as before. Only protocols that wait "
                                  "for it become slower, too.")},
    {QStringLiteral("closeMessage"), QT_TRANSLATE_NOOP("explain", "Closes this message. Nothing else changes.")},
    {QStringLiteral("scoreTable"),
     QT_TRANSLATE_NOOP("explain",
                       "Lists how well each class is recognised. Every number is one class against all others.")},
    {QStringLiteral("confusionTable"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows what each class was taken for. The diagonal is right, everything beside it is a mistake.")},
    {QStringLiteral("findScenario"),
     QT_TRANSLATE_NOOP("explain",
                       "Leaves the scenarios whose title or description has these words. Empty, it shows all again.")},
    {QStringLiteral("exampleList"),
     QT_TRANSLATE_NOOP("explain",
                       "Lists the shipped scenarios and those used last. Choosing one opens it for editing.")},
    {QStringLiteral("jump"),
     QT_TRANSLATE_NOOP("explain", "Leads to this part of the form. The form itself stays as it is.")},
    {QStringLiteral("bringBack"),
     QT_TRANSLATE_NOOP("explain",
                       "Brings back what was changed before another scenario was opened. It can be saved then.")},
    {QStringLiteral("dataSpread"),
     QT_TRANSLATE_NOOP("explain", "Shows how many pictures of each class every worker gets. Drag a class to a worker "
                                  "(with Shift to its plant), or use the arrow keys, Enter and Space.")},
    {QStringLiteral("takeSplitBack"),
     QT_TRANSLATE_NOOP("explain", "Divides all classes as the data split above says. Undo brings back what was given "
                                  "by hand.")},
    {QStringLiteral("dataSkew"),
     QT_TRANSLATE_NOOP("explain", "How unevenly the classes are spread over the workers. Far right all have the same "
                                  "mixture, far left hardly any share a class.")},
    {QStringLiteral("saveFromPrepare"),
     QT_TRANSLATE_NOOP("explain", "Saves the scenario as a file. The command line runs the same file.")},
    {QStringLiteral("exportModelChoice"),
     QT_TRANSLATE_NOOP(
         "explain", "Chooses whose model is evaluated or exported. The mean model is what gossip is meant to give.")},
    {QStringLiteral("resultsStudy"),
     QT_TRANSLATE_NOOP("explain", "Trains each site alone, by gossip and centralized, with the scenario of this run. "
                                  "The page Study then says whether gossip is worth it.")},
    {QStringLiteral("evaluateNow"),
     QT_TRANSLATE_NOOP("explain",
                       "Tries the chosen model on all test pictures. The tables above then show its numbers.")},
    {QStringLiteral("exportOnnx"),
     QT_TRANSLATE_NOOP("explain", "Saves the chosen model as ONNX. A JSON file beside it describes its input, and a "
                                  "Python script runs it without Gossip Lab.")},
    {QStringLiteral("exportFigures"),
     QT_TRANSLATE_NOOP("explain",
                       "Saves the recorded numbers for other programs. An Excel workbook has them all in one file, "
                       "with charts.")},
    {QStringLiteral("exportCharts"),
     QT_TRANSLATE_NOOP("explain",
                       "Saves all charts, as pictures for slides (PNG) or as drawings that stay sharp at any size "
                       "(SVG, PDF). Scenario, clock and seed stand below each.")},
    {QStringLiteral("openFolder"),
     QT_TRANSLATE_NOOP("explain", "Opens the folder of a run. Window and command line write the same files there.")},
    {QStringLiteral("reset"), QT_TRANSLATE_NOOP("explain", "Sets this value back to its default. Other values stay.")},
    {QStringLiteral("browse"),
     QT_TRANSLATE_NOOP(
         "explain", "Chooses where own data are: a folder or an archive. They are only read, and never leave this PC. "
                    "A model that you share can reveal information about the data; there is no differential privacy.")},
};

/// Help texts of the page that imports a user dataset.
const QHash<QString, const char*> kImportHelpTexts = {
    {QStringLiteral("ownData"),
     QT_TRANSLATE_NOOP("explain", "Leads to own pictures or tables: what is in them, and how they would be learnt. "
                                  "Dropping a folder on the window does the same.")},
    {QStringLiteral("importToForm"),
     QT_TRANSLATE_NOOP("explain", "Leads to the form of all settings. It is about the same data, and nothing that was "
                                  "decided here is lost.")},
    {QStringLiteral("importFolder"),
     QT_TRANSLATE_NOOP("explain",
                       "Chooses a folder with own pictures. They are only read, and never leave this PC. A model that "
                       "you share can reveal information about the data; there is no differential privacy.")},
    {QStringLiteral("importFile"),
     QT_TRANSLATE_NOOP(
         "explain", "Chooses an archive, a list of pictures or a table. It is only read, and never leaves this PC. A "
                    "model that you share can reveal information about the data; there is no differential privacy.")},
    {QStringLiteral("importFindAgain"),
     QT_TRANSLATE_NOOP("explain", "Says where the data are now. Classes, exceptions and the split stay as they were.")},
    {QStringLiteral("importLookAgain"),
     QT_TRANSLATE_NOOP("explain", "Looks at the same data once more. Use it when files were added or mended.")},
    {QStringLiteral("importCancel"),
     QT_TRANSLATE_NOOP("explain", "Gives up and goes back to what was found before. No file is changed.")},
    {QStringLiteral("importOther"),
     QT_TRANSLATE_NOOP("explain", "Turns to another folder, archive or table, or looks at this one again. What was "
                                  "learnt already stays.")},
    {QStringLiteral("importNearCopies"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows pairs of pictures that look alike, the most alike first. A slider says how different they "
                    "may be.")},
    {QStringLiteral("importSplit"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows how the data are divided into those that are learnt and those that are held back. Pictures "
                    "of one part or lot can be kept together there.")},
    {QStringLiteral("importOtherPicture"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows what the settings do to another one of the pictures. Nothing is changed by it.")},
    {QStringLiteral("importWhere"),
     QT_TRANSLATE_NOOP("explain", "Lists every file with its class and whether it is learnt, tested or left out, and "
                                  "why. The list can be searched and saved.")},
    {QStringLiteral("importClasses"),
     QT_TRANSLATE_NOOP("explain", "Lists the classes with their pictures. Remove a tick to leave one out, drop one on "
                                  "another to merge them, press F2 to rename it.")},
    {QStringLiteral("importPictures"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows all pictures of the chosen class. A double click on the class does the same.")},
    {QStringLiteral("importMerge"),
     QT_TRANSLATE_NOOP("explain", "Makes one class of those that are chosen, called after the first. Ctrl+Z takes it "
                                  "back.")},
    {QStringLiteral("importApart"),
     QT_TRANSLATE_NOOP("explain", "Makes single classes again of what was merged. Ctrl+Z takes it back.")},
    {QStringLiteral("importOkOrNot"),
     QT_TRANSLATE_NOOP("explain", "Makes two classes of many: the chosen ones are OK, all others are not. That is what "
                                  "an inspection asks.")},
    {QStringLiteral("importBack"),
     QT_TRANSLATE_NOOP("explain", "Leads back to the overview of these data. The key Esc does the same.")},
    {QStringLiteral("importAlike"),
     QT_TRANSLATE_NOOP("explain", "How different two pictures may be to be shown as a pair. Far left only equal ones "
                                  "are, far right also those that merely resemble each other.")},
    {QStringLiteral("importGallery"),
     QT_TRANSLATE_NOOP("explain", "Shows the pictures as the network will get them. Click, Ctrl+click, Shift+click or "
                                  "the arrow keys choose.")},
    {QStringLiteral("importLeaveOut"),
     QT_TRANSLATE_NOOP("explain", "Leaves out what is chosen, now and whenever these data are learnt from. The files "
                                  "themselves stay as they are.")},
    {QStringLiteral("importTakeBack"),
     QT_TRANSLATE_NOOP("explain", "Uses again what was left out by hand. What cannot be read stays out.")},
    {QStringLiteral("importFind"),
     QT_TRANSLATE_NOOP("explain", "Leaves the lines in which all these words stand. Names, classes, plants and reasons "
                                  "are searched.")},
    {QStringLiteral("importPlaces"),
     QT_TRANSLATE_NOOP("explain", "Lists where every file went. Chosen lines can be left out or taken back.")},
    {QStringLiteral("importSave"),
     QT_TRANSLATE_NOOP("explain", "Saves the whole list as a table for spreadsheets. It holds names, no pictures.")},
    {QStringLiteral("importColumns"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows the first rows as they were read, and what each column is taken for. The buttons "
                       "below change that for the chosen ones.")},
    {QStringLiteral("importReading"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows how the file is read: its encoding, the signs in it, and whether the first row "
                       "names the columns. Change it where the rows look wrong.")},
    {QStringLiteral("importLabel"),
     QT_TRANSLATE_NOOP("explain", "Makes the chosen column what is to be learnt. The others are learnt from.")},
    {QStringLiteral("importGroup"),
     QT_TRANSLATE_NOOP("explain", "Says that the chosen column names the plant or lot. The workers can be divided by "
                                  "it.")},
    {QStringLiteral("importColumnOut"),
     QT_TRANSLATE_NOOP("explain", "Does not learn from the chosen columns. They stay in the file.")},
    {QStringLiteral("importColumnIn"),
     QT_TRANSLATE_NOOP("explain", "Learns from the chosen columns again. It takes back that they were left out.")},
    {QStringLiteral("importSize"),
     QT_TRANSLATE_NOOP("explain", "To how many pixels every picture is made smaller or larger. Small ones are learnt "
                                  "fast, large ones show fine defects.")},
    {QStringLiteral("importStudy"),
     QT_TRANSLATE_NOOP("explain", "Trains on these data at each site alone, by gossip and centralized. One page then "
                                  "compares the three and recommends one.")},
    {QStringLiteral("importLearn"),
     QT_TRANSLATE_NOOP("explain", "Starts a run that learns from these data as this page says. F5 does the same.")},
    {QStringLiteral("importSettings"),
     QT_TRANSLATE_NOOP("explain", "Takes these data into the scenario and shows all of its settings. Nothing starts "
                                  "yet.")},
};

const QHash<QString, const char*> kActionHelpTexts = {
    {QStringLiteral("newScenario"),
     QT_TRANSLATE_NOOP("explain",
                       "Begins a new scenario with usual values. Changes that were not saved are asked for first.")},
    {QStringLiteral("openData"),
     QT_TRANSLATE_NOOP("explain", "Opens your own images or table. You can also drop them on the window.")},
    {QStringLiteral("open"),
     QT_TRANSLATE_NOOP("explain", "Opens a scenario from a file. Dropping the file on the window does the same.")},
    {QStringLiteral("save"),
     QT_TRANSLATE_NOOP("explain",
                       "Saves the scenario to its file. A star in the title tells that something is not saved.")},
    {QStringLiteral("saveAs"),
     QT_TRANSLATE_NOOP("explain", "Saves the scenario under another name. The window goes on with the new file.")},
    {QStringLiteral("study"),
     QT_TRANSLATE_NOOP("explain",
                       "Starts a new study of the open scenario or data. Earlier studies stay in their folders.")},
    {QStringLiteral("saveReplay"),
     QT_TRANSLATE_NOOP("explain", "Saves the run's scenario with everything that was disturbed by hand. Running that "
                                  "file repeats the same disturbances.")},
    {QStringLiteral("exportModel"),
     QT_TRANSLATE_NOOP("explain", "Leads to where the model and the figures are exported. A run must have begun.")},
    {QStringLiteral("copyCommand"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Copies the line for a shell that repeats what this window runs. What was disturbed by hand is part of it.")},
    {QStringLiteral("quit"),
     QT_TRANSLATE_NOOP("explain", "Closes the window. It asks before it ends a run or a race.")},
    {QStringLiteral("undo"),
     QT_TRANSLATE_NOOP("explain", "Takes back the last edit of the scenario, and during a run the last disturbance: "
                                  "what was before it is in force again. The log keeps both.")},
    {QStringLiteral("redo"),
     QT_TRANSLATE_NOOP("explain", "Does once more what was undone. During a run it acts now, not at its old time.")},
    {QStringLiteral("simple"),
     QT_TRANSLATE_NOOP("explain", "Shows only the main settings and results. Hidden settings still apply.")},
    {QStringLiteral("advanced"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows all settings and diagnostics on every page. Hidden settings still apply in Simple mode.")},
    {QStringLiteral("presenter"),
     QT_TRANSLATE_NOOP(
         "explain", "Shows the current page in full screen, with runs and studies in large type. Press Esc to leave.")},
    {QStringLiteral("toPage"), QT_TRANSLATE_NOOP("explain", "Opens this page. Ctrl+1 to Ctrl+7 do the same.")},
    {QStringLiteral("theme"),
     QT_TRANSLATE_NOOP("explain", "Chooses light or dark colours. As the system: the window follows the desktop.")},
    {QStringLiteral("language"),
     QT_TRANSLATE_NOOP("explain", "Chooses the window's language. A run goes on meanwhile.")},
    {QStringLiteral("earlier"),
     QT_TRANSLATE_NOOP("explain", "Shows the run as it was one second before. The run itself goes on meanwhile.")},
    {QStringLiteral("later"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows the run as it was one second after the moment that is shown. At its end the present is shown again.")},
    {QStringLiteral("toLive"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows the present again after looking back. Map, figures and details follow the run from then on.")},
    {QStringLiteral("about"),
     QT_TRANSLATE_NOOP("explain", "Says which program this is and what it is built from. Licences are named there.")},
    {QStringLiteral("manual"),
     QT_TRANSLATE_NOOP("explain", "Opens the manual at what it says of the control that has the keyboard. It needs no "
                                  "connection, and its search finds any word.")},
    {QStringLiteral("manualFind"),
     QT_TRANSLATE_NOOP("explain", "Leaves the headings below which all these words stand. Enter opens the first one.")},
    {QStringLiteral("manualContents"),
     QT_TRANSLATE_NOOP("explain", "Lists the chapters and what is in them. Choosing a line opens it.")},
    {QStringLiteral("manualStep"),
     QT_TRANSLATE_NOOP("explain", "Goes back to what was read before, or forward again. Alt+Left and Alt+Right do the "
                                  "same.")},
    {QStringLiteral("manualZoom"),
     QT_TRANSLATE_NOOP("explain", "Makes the text of the manual smaller or larger. Ctrl and the wheel do the same.")},
    {QStringLiteral("shortcuts"),
     QT_TRANSLATE_NOOP("explain", "Lists the keys of the window. Everything can be done without a mouse.")},
    {QStringLiteral("whatsThis"),
     QT_TRANSLATE_NOOP("explain",
                       "Explains the next control that is clicked. Shift+F1 explains the one that has the keyboard.")},
};

}  // namespace

QString whatsThisText(const QString& objectName)
{
    for (const auto* table : {&kRunHelpTexts, &kViewHelpTexts, &kImportHelpTexts, &kActionHelpTexts}) {
        if (const char* text = table->value(objectName)) {
            return QCoreApplication::translate("explain", text);
        }
    }
    return {};
}

void applyWhatsThisTexts(QWidget* root)
{
    for (QWidget* widget : root->findChildren<QWidget*>()) {
        if (const QString text = whatsThisText(widget->objectName()); !text.isEmpty()) {
            widget->setWhatsThis(text);
        }
    }
    for (QAction* action : root->findChildren<QAction*>()) {
        if (const QString text = whatsThisText(action->objectName()); !text.isEmpty()) {
            action->setWhatsThis(text);
        }
    }
}

}  // namespace gossip::ui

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
    {QStringLiteral("start"),
     QT_TRANSLATE_NOOP("explain",
                       "Starts the run or resumes it after a pause. All workers start from the same model.")},
    {QStringLiteral("pause"),
     QT_TRANSLATE_NOOP("explain",
                       "Pauses or resumes all workers and messages. Pauses do not count toward the run's time.")},
    {QStringLiteral("step"),
     QT_TRANSLATE_NOOP("explain", "Advances every worker by one step and pauses. If no run is active, it starts one.")},
    {QStringLiteral("stop"),
     QT_TRANSLATE_NOOP("explain",
                       "Stops the run after a final evaluation. The results are saved and can be exported.")},
    {QStringLiteral("severalPcs"),
     QT_TRANSLATE_NOOP("explain",
                       "Runs the scenario on a cluster of real PCs, which exchange encrypted models but never images. "
                       "Model parameters can reveal information about the data; there is no differential privacy.")},
    {QStringLiteral("cancel"),
     QT_TRANSLATE_NOOP("explain", "Cancels loading the data. No run starts and nothing is saved.")},
    {QStringLiteral("resumeFromCheckpoint"),
     QT_TRANSLATE_NOOP("explain", "Continues a run that was stopped early. It keeps its models and its folder.")},
    {QStringLiteral("toResults"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens the results of this run. There you can see per-class metrics and export the model.")},
    {QStringLiteral("pace"),
     QT_TRANSLATE_NOOP("explain",
                       "The maximum speed of simulated time relative to real time. It does not affect the results.")},
    {QStringLiteral("crash"),
     QT_TRANSLATE_NOOP("explain", "Crashes or restarts the selected worker. The others continue, and a restarted "
                                  "worker gets its model from a peer.")},
    {QStringLiteral("slow"),
     QT_TRANSLATE_NOOP("explain", "Makes the selected worker four times slower or restores its speed. Gossip does not "
                                  "wait for it, but other protocols may.")},
    {QStringLiteral("cut"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Disconnects or reconnects the sites. During the partition, each side trains only on its own data.")},
    {QStringLiteral("restore"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Ends all active faults and resets the sliders to the scenario's values. The recorded metrics are kept.")},
    {QStringLiteral("presenterCrash"),
     QT_TRANSLATE_NOOP(
         "explain", "Crashes or restarts the selected worker. Use the arrow keys on the map to select another one.")},
    {QStringLiteral("presenterCut"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Disconnects or reconnects the sites. During the partition, each side trains only on its own data.")},
    {QStringLiteral("presenterRestore"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Ends all active faults and resets the sliders to the scenario's values. The recorded metrics are kept.")},
    {QStringLiteral("probability"),
     QT_TRANSLATE_NOOP("explain", "The probability that a worker sends its model after a step. Higher values keep the "
                                  "models closer but cost more traffic.")},
    {QStringLiteral("latency"),
     QT_TRANSLATE_NOOP("explain", "The time that each message takes to arrive. Gossip keeps training meanwhile, while "
                                  "synchronous protocols slow down.")},
    {QStringLiteral("guess"),
     QT_TRANSLATE_NOOP("explain",
                       "Your prediction of where the curve will end. Drag it up or down, or use the arrow keys.")},
    {QStringLiteral("lessonAnswer"),
     QT_TRANSLATE_NOOP("explain",
                       "A possible answer to the lesson's question. Choose what you expect, then run the experiment.")},
    {QStringLiteral("lessonRun"),
     QT_TRANSLATE_NOOP("explain", "Starts the lesson's experiment. Your prediction is locked while it runs.")},
    {QStringLiteral("lessonNext"),
     QT_TRANSLATE_NOOP("explain",
                       "Continues to the next step or lesson. After the last one, the list of lessons appears.")},
    {QStringLiteral("lessonAgain"),
     QT_TRANSLATE_NOOP("explain", "Resets this step and asks for a new prediction. An active run is stopped first.")},
    {QStringLiteral("lessonNotes"),
     QT_TRANSLATE_NOOP("explain", "Shows the setup of the experiment and the symbols of the formula. After you have "
                                  "tried an open question, it also shows a model answer.")},
    {QStringLiteral("lessonClose"), QT_TRANSLATE_NOOP("explain", "Leaves the lesson. Its scenario stays open.")},
    {QStringLiteral("remedy"),
     QT_TRANSLATE_NOOP("explain",
                       "Applies this fix and restarts the run. Ctrl+Z reverts any setting that it changes.")},
    {QStringLiteral("diagnostics"),
     QT_TRANSLATE_NOOP("explain", "Copies the version, hardware details, settings and latest messages. Images and "
                                  "folder names are not included.")},
    {QStringLiteral("loss"),
     QT_TRANSLATE_NOOP("explain", "The fraction of messages that never arrive. Gossip continues with the rest.")},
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
         "explain", "Opens the scenario: data, model, workers, protocol and network. Changes apply to the next run.")},
    {QStringLiteral("page3"),
     QT_TRANSLATE_NOOP("explain", "Opens the study. It shows whether gossip training is worth it on your data.")},
    {QStringLiteral("page4"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens the run: cluster map, charts and faults. It also replays an opened run folder.")},
    {QStringLiteral("page5"),
     QT_TRANSLATE_NOOP("explain", "Opens the comparison of protocols. They run under the same conditions and are "
                                  "compared by time, traffic and accuracy.")},
    {QStringLiteral("page6"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Opens the results of the last run. They include per-class metrics, errors, costs and the model export.")},
    {QStringLiteral("page7"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens the lessons. Each asks for a prediction, runs an experiment and explains the result.")},
    {QStringLiteral("map"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows each worker as a gauge of its accuracy, and the messages in transit. Select workers by "
                       "clicking or dragging, and inject faults with the context menu or the keys K, L, X and R.")},
    {QStringLiteral("mapSigns"),
     QT_TRANSLATE_NOOP("explain", "Explains the symbols for workers and messages. Click anywhere to close it.")},
    {QStringLiteral("timeline"),
     QT_TRANSLATE_NOOP("explain", "Shows past faults as filled markers and scheduled faults as hollow ones. Click to "
                                  "schedule a fault, drag to move it, and double-click to edit it.")},
    {QStringLiteral("accuracyChart"),
     QT_TRANSLATE_NOOP("explain", "Shows the accuracy or balanced accuracy on test images over time. Scroll to zoom, "
                                  "drag to pan, and double-click to follow the latest values.")},
    {QStringLiteral("valueChart"),
     QT_TRANSLATE_NOOP("explain", "Shows each worker's value and their mean. The values converge, and the mean stays "
                                  "constant unless the protocol or message loss shifts it.")},
    {QStringLiteral("startBars"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows each worker's initial value. To change one, drag its bar, scroll over it, or use the arrow keys.")},
    {QStringLiteral("newNumbers"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows the initial values for the next run instead of this run. You can edit them there.")},
    {QStringLiteral("divergenceChart"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows the consensus distance, which measures how far the local models are apart. The scale is logarithmic.")},
    {QStringLiteral("lossChart"),
     QT_TRANSLATE_NOOP("explain", "Shows the training loss, averaged over the workers, and the test loss of the "
                                  "local models. Thin lines are single workers.")},
    {QStringLiteral("trafficChart"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows the total data sent so far. The reference line is what All-reduce SGD would send for the same steps.")},
    {QStringLiteral("toNewest"),
     QT_TRANSLATE_NOOP("explain", "Follows the latest values again. This resets zooming and panning.")},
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
         "Lists all workers with their latest metrics. Selecting a row also selects the worker on the map.")},
    {QStringLiteral("eventLog"),
     QT_TRANSLATE_NOOP("explain",
                       "Lists all events, oldest first. They are also saved in events.csv in the run folder.")},
    {QStringLiteral("why"),
     QT_TRANSLATE_NOOP(
         "explain", "Describes the measured impact of each fault. Click a sentence to mark that moment in the log.")},
    {QStringLiteral("crashWorker"),
     QT_TRANSLATE_NOOP("explain", "Crashes or restarts this worker. The others continue without it.")},
    {QStringLiteral("slowWorker"),
     QT_TRANSLATE_NOOP("explain", "Makes this worker four times slower or restores its speed. Only protocols that wait "
                                  "for it slow down as well.")},
    {QStringLiteral("closeMessage"), QT_TRANSLATE_NOOP("explain", "Closes this message. Nothing else changes.")},
    {QStringLiteral("scoreTable"),
     QT_TRANSLATE_NOOP("explain",
                       "Lists the metrics of each class. Each is computed for that class versus all others.")},
    {QStringLiteral("confusionTable"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows how each true class was predicted. The diagonal is correct, and all other cells are errors.")},
    {QStringLiteral("findScenario"),
     QT_TRANSLATE_NOOP("explain", "Filters the scenarios by title and description. Clear it to show all of them.")},
    {QStringLiteral("exampleList"),
     QT_TRANSLATE_NOOP("explain", "Lists the bundled and recent scenarios. Select one to open it.")},
    {QStringLiteral("jump"), QT_TRANSLATE_NOOP("explain", "Scrolls to this section of the form. No setting changes.")},
    {QStringLiteral("bringBack"),
     QT_TRANSLATE_NOOP(
         "explain", "Restores the unsaved changes from before you opened another scenario. You can then save them.")},
    {QStringLiteral("dataSpread"),
     QT_TRANSLATE_NOOP("explain", "Shows how many samples of each class every worker gets. Drag a class to a worker "
                                  "(with Shift, to its site), or use the arrow keys, Enter and Space.")},
    {QStringLiteral("takeSplitBack"),
     QT_TRANSLATE_NOOP("explain",
                       "Distributes all classes by the data distribution above. Undo restores the manual assignment.")},
    {QStringLiteral("dataSkew"),
     QT_TRANSLATE_NOOP("explain", "How unevenly the classes are distributed over the workers. At the far right the "
                                  "data is IID; at the far left workers share hardly any class.")},
    {QStringLiteral("saveFromPrepare"),
     QT_TRANSLATE_NOOP("explain", "Saves the scenario to a file. The command line can run the same file.")},
    {QStringLiteral("exportModelChoice"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Selects the model to evaluate or export. The averaged model is the usual result of gossip training.")},
    {QStringLiteral("resultsStudy"),
     QT_TRANSLATE_NOOP("explain", "Compares local-only, gossip and centralized training on this run's scenario. The "
                                  "Study page then shows whether gossip is worth it.")},
    {QStringLiteral("evaluateNow"),
     QT_TRANSLATE_NOOP("explain",
                       "Evaluates the selected model on the full test set. The tables above then show its metrics.")},
    {QStringLiteral("exportOnnx"),
     QT_TRANSLATE_NOOP("explain", "Saves the selected model as ONNX. A JSON file describes its input, and a Python "
                                  "script runs it without Gossip Lab.")},
    {QStringLiteral("exportFigures"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Exports the recorded metrics for other programs. The Excel workbook contains all of them, with charts.")},
    {QStringLiteral("exportCharts"),
     QT_TRANSLATE_NOOP("explain", "Saves all charts as images (PNG) or vector graphics (SVG, PDF). Each is captioned "
                                  "with the scenario, clock and seed.")},
    {QStringLiteral("openFolder"),
     QT_TRANSLATE_NOOP("explain", "Opens a run folder. The window and the command line write the same files.")},
    {QStringLiteral("reset"),
     QT_TRANSLATE_NOOP("explain", "Resets this setting to its default. Other settings do not change.")},
    {QStringLiteral("browseModel"),
     QT_TRANSLATE_NOOP("explain", "Selects the run folder or model file whose weights the workers start with. It is "
                                  "only read.")},
    {QStringLiteral("browse"),
     QT_TRANSLATE_NOOP(
         "explain", "Selects the folder or archive with your data, which is only read and never leaves this PC. A "
                    "model that you share can reveal information about the data; there is no differential privacy.")},
};

/// Help texts of the page that imports a user dataset.
const QHash<QString, const char*> kImportHelpTexts = {
    {QStringLiteral("ownData"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Imports your images or tables and shows how they will be used. You can also drop a folder on the window.")},
    {QStringLiteral("importToForm"),
     QT_TRANSLATE_NOOP("explain", "Opens all settings for the same data. Your choices on this page are kept.")},
    {QStringLiteral("importFolder"),
     QT_TRANSLATE_NOOP("explain",
                       "Selects a folder with your images, which are only read and never leave this PC. A model that "
                       "you share can reveal information about the data; there is no differential privacy.")},
    {QStringLiteral("importFile"),
     QT_TRANSLATE_NOOP(
         "explain", "Selects an archive, an image list or a table, which is only read and never leaves this PC. A "
                    "model that you share can reveal information about the data; there is no differential privacy.")},
    {QStringLiteral("importFindAgain"),
     QT_TRANSLATE_NOOP("explain", "Selects the new location of the data. Classes, exclusions and the split are kept.")},
    {QStringLiteral("importLookAgain"),
     QT_TRANSLATE_NOOP("explain", "Scans the data again. Use it after adding or fixing files.")},
    {QStringLiteral("importCancel"),
     QT_TRANSLATE_NOOP("explain", "Cancels the scan and returns to the previous data. No file is changed.")},
    {QStringLiteral("importOther"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens another folder, archive or table, or scans this one again. Earlier results are kept.")},
    {QStringLiteral("importNearCopies"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows pairs of near-duplicate images, the most similar first. A slider sets the tolerance.")},
    {QStringLiteral("importSplit"),
     QT_TRANSLATE_NOOP("explain", "Shows how the data is split into training, validation and test sets. Images of one "
                                  "part or lot can be kept in the same set.")},
    {QStringLiteral("importOtherPicture"),
     QT_TRANSLATE_NOOP("explain", "Previews the settings on another image. No setting changes.")},
    {QStringLiteral("importWhere"),
     QT_TRANSLATE_NOOP("explain", "Lists every file with its class and its split, or the reason why it is excluded. "
                                  "You can search and save the list.")},
    {QStringLiteral("importClasses"),
     QT_TRANSLATE_NOOP("explain", "Lists the classes with example images. Uncheck a class to exclude it, drop it on "
                                  "another to merge them, or press F2 to rename it.")},
    {QStringLiteral("importPictures"),
     QT_TRANSLATE_NOOP("explain", "Shows all images of the selected class. You can also double-click the class.")},
    {QStringLiteral("importMerge"),
     QT_TRANSLATE_NOOP("explain", "Merges the selected classes under the name of the first. Ctrl+Z undoes it.")},
    {QStringLiteral("importApart"),
     QT_TRANSLATE_NOOP("explain", "Splits a merged class into its original classes. Ctrl+Z undoes it.")},
    {QStringLiteral("importOkOrNot"),
     QT_TRANSLATE_NOOP("explain", "Reduces the classes to two: the selected ones are good, and all others are "
                                  "defective. Use it for pass/fail inspection.")},
    {QStringLiteral("importBack"),
     QT_TRANSLATE_NOOP("explain", "Returns to the data overview. You can also press Esc.")},
    {QStringLiteral("importAlike"),
     QT_TRANSLATE_NOOP("explain", "How much two images may differ to be listed as a pair. The far left shows only "
                                  "identical images; the far right includes loosely similar ones.")},
    {QStringLiteral("importGallery"),
     QT_TRANSLATE_NOOP("explain", "Shows the images as the model receives them. Select with a click, Ctrl+click, "
                                  "Shift+click or the arrow keys.")},
    {QStringLiteral("importLeaveOut"),
     QT_TRANSLATE_NOOP("explain",
                       "Excludes the selection from all future training on this data. The files are not changed.")},
    {QStringLiteral("importTakeBack"),
     QT_TRANSLATE_NOOP("explain", "Includes the items that you excluded. Unreadable files stay excluded.")},
    {QStringLiteral("importFind"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows only the rows that contain all of these words. It searches names, classes, sites and reasons.")},
    {QStringLiteral("importPlaces"),
     QT_TRANSLATE_NOOP("explain", "Lists how each file is used. Selected rows can be excluded or included again.")},
    {QStringLiteral("importSave"),
     QT_TRANSLATE_NOOP("explain", "Saves the whole list as a CSV file. It contains file names but no images.")},
    {QStringLiteral("importColumns"),
     QT_TRANSLATE_NOOP("explain", "Shows the first rows and the role of each column. The buttons below change the role "
                                  "of the selected columns.")},
    {QStringLiteral("importReading"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Shows how the file is parsed: encoding, separators and header row. Change these if the rows look wrong.")},
    {QStringLiteral("importLabel"),
     QT_TRANSLATE_NOOP("explain",
                       "Makes the selected column the class to predict. The other columns are the features.")},
    {QStringLiteral("importGroup"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Marks the selected column as the site or lot. It can then be used to distribute the data to workers.")},
    {QStringLiteral("importColumnOut"),
     QT_TRANSLATE_NOOP("explain", "Excludes the selected columns from training. The file is not changed.")},
    {QStringLiteral("importColumnIn"),
     QT_TRANSLATE_NOOP("explain", "Uses the selected columns as features. This reverts their exclusion.")},
    {QStringLiteral("importSize"),
     QT_TRANSLATE_NOOP("explain", "The size in pixels to which every image is resized. Small images train faster; "
                                  "large ones preserve fine defects.")},
    {QStringLiteral("importSkipComparison"),
     QT_TRANSLATE_NOOP(
         "explain", "Stops comparing the models and keeps the one that is shown. You can still change it afterwards.")},
    {QStringLiteral("importGetBackbone"),
     QT_TRANSLATE_NOOP("explain", "Shows the size, source and license of the pretrained model before you download it. "
                                  "Your images stay on this PC.")},
    {QStringLiteral("importStudy"),
     QT_TRANSLATE_NOOP("explain", "Runs local-only, gossip and centralized training on this data. The study compares "
                                  "the three and recommends one.")},
    {QStringLiteral("importLearn"),
     QT_TRANSLATE_NOOP("explain", "Starts a single run with the settings on this page. You can also press F5.")},
    {QStringLiteral("importSettings"),
     QT_TRANSLATE_NOOP("explain", "Applies this data to the scenario and shows its settings. No run is started.")},
};

const QHash<QString, const char*> kActionHelpTexts = {
    {QStringLiteral("newScenario"),
     QT_TRANSLATE_NOOP("explain",
                       "Creates a scenario with default values. You are asked about unsaved changes first.")},
    {QStringLiteral("openData"),
     QT_TRANSLATE_NOOP("explain", "Opens your own images or table. You can also drop them on the window.")},
    {QStringLiteral("open"),
     QT_TRANSLATE_NOOP("explain", "Opens a scenario file. You can also drop the file on the window.")},
    {QStringLiteral("save"),
     QT_TRANSLATE_NOOP("explain",
                       "Saves the scenario to its file. An asterisk in the title bar marks unsaved changes.")},
    {QStringLiteral("saveAs"),
     QT_TRANSLATE_NOOP("explain", "Saves the scenario under a new name. You then continue with the new file.")},
    {QStringLiteral("study"),
     QT_TRANSLATE_NOOP("explain",
                       "Starts a new study of the open scenario or data. Earlier studies stay in their folders.")},
    {QStringLiteral("saveReplay"),
     QT_TRANSLATE_NOOP(
         "explain", "Saves the run's scenario with the faults that you injected. Running that file reproduces them.")},
    {QStringLiteral("exportModel"),
     QT_TRANSLATE_NOOP("explain",
                       "Opens the export of the model and metrics. It is available once a run has started.")},
    {QStringLiteral("copyCommand"),
     QT_TRANSLATE_NOOP("explain",
                       "Copies a shell command that reproduces this run. It includes the faults that you injected.")},
    {QStringLiteral("quit"),
     QT_TRANSLATE_NOOP("explain", "Closes the program. It asks before stopping a run or comparison.")},
    {QStringLiteral("undo"), QT_TRANSLATE_NOOP("explain", "Undoes the last scenario edit or, during a run, the last "
                                                          "fault. The log records both the fault and its reversal.")},
    {QStringLiteral("redo"),
     QT_TRANSLATE_NOOP(
         "explain", "Repeats the action that was undone. During a run it takes effect now, not at its original time.")},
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
     QT_TRANSLATE_NOOP("explain", "Selects the light or dark theme. The system default follows the desktop.")},
    {QStringLiteral("language"),
     QT_TRANSLATE_NOOP("explain", "Selects the display language. An active run is not interrupted.")},
    {QStringLiteral("earlier"),
     QT_TRANSLATE_NOOP("explain", "Moves the playback back by one second. The run itself continues.")},
    {QStringLiteral("later"),
     QT_TRANSLATE_NOOP("explain", "Moves the playback forward by one second. At the end it returns to the live view.")},
    {QStringLiteral("toLive"),
     QT_TRANSLATE_NOOP("explain", "Returns to the live view. The map, metrics and details follow the run again.")},
    {QStringLiteral("about"),
     QT_TRANSLATE_NOOP("explain", "Shows the program's version and components. Their licenses are listed there.")},
    {QStringLiteral("manual"),
     QT_TRANSLATE_NOOP(
         "explain",
         "Opens the manual at the section about the focused control. The manual is searchable and works offline.")},
    {QStringLiteral("manualFind"),
     QT_TRANSLATE_NOOP("explain",
                       "Shows only the sections that contain all of these words. Enter opens the first one.")},
    {QStringLiteral("manualContents"),
     QT_TRANSLATE_NOOP("explain", "Lists the chapters and their sections. Select one to open it.")},
    {QStringLiteral("manualStep"),
     QT_TRANSLATE_NOOP("explain",
                       "Goes back or forward in your reading history. You can also press Alt+Left or Alt+Right.")},
    {QStringLiteral("manualZoom"),
     QT_TRANSLATE_NOOP("explain", "Makes the manual's text smaller or larger. You can also hold Ctrl and scroll.")},
    {QStringLiteral("shortcuts"),
     QT_TRANSLATE_NOOP("explain", "Lists the keyboard shortcuts. Everything can be done without a mouse.")},
    {QStringLiteral("whatsThis"),
     QT_TRANSLATE_NOOP("explain", "Explains the next control that you click. Shift+F1 explains the focused control.")},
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

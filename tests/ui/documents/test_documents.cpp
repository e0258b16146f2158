// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/window_rig.h"
#include "ui/cluster/cluster_dialog.h"
#include "ui/common/language.h"
#include "ui/common/message_bar.h"
#include "ui/common/theme/theme.h"
#include "ui/documents/recovery.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/run_editor.h"
#include "ui/session/command_line.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <gossip/metrics/derived_metrics.h>
#include <gossip/model_io/provenance.h>
#include <gossip/run_store/run_files.h>
#include <gossip/scenario/parser.h>

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QGraphicsView>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <sys/stat.h>

#include <algorithm>
#include <memory>

namespace test_documents {

using namespace gossip::ui;

namespace {

constexpr int kWaitTimeoutMs = 60000;

/// Returns a vector scenario on the simulated clock, whose runs write identical files.
gossip::Scenario quick()
{
    gossip::Scenario scenario =
        *gossip::parseScenario(R"({"schema_version": 1, "name": "quick", "workload": "averaging",
        "clock": "simulated", "workers": {"count": 4, "groups": {"B": [2, 3], "A": [0, 1]}}, "protocol": {"id": "gosgd", "probability": 0.3},
        "faults": [{"at_s": 0.2, "kind": "partition", "groups": ["A", "B"], "for_s": 0.3}],
        "stop": {"steps": 400}})");
    scenario.name = "it's quick";
    scenario.title = {{"en", "A $quick `one` \\n"}, {"ja", "速い \"例\""}};  // Shell metacharacters.
    return scenario;
}

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void write(const QString& path, const QByteArray& content)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(content);
}

}  // namespace

/// Tests opening, saving and recovering scenarios, and copying the equivalent command line.
class TestDocuments : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void theCopiedCommandReproducesTheRun();
    void theCopiedCommandIncludesInjectedFaults();
    void savingKeepsTheFinishedRunInSight();
    void theCommandNamesTheScenarioAndItsOverrides();
    void everyQuotedWordReachesTheShellAsItWas();
    void changesOfACrashedWindowAreOffered();
    void aWindowClosedInGoodOrderLeavesNothing();
    void aWindowThatIsStillThereIsLeftAlone();
    void unsavedChangesAreAskedForBeforeTheyAreLost();
    void filesAreOpenedByDropping();
    void anExportedFileOpensItsScenario();
    void invalidFilesAreRejectedWithPathAndReason_data();
    void invalidFilesAreRejectedWithPathAndReason();
    void aResumedRunLooksLikeOneRun();
    void aRunKilledBeforeItsStateWasSavedIsLookedAtOrStartsAgain();
    void anInterruptedDistributedRunOffersTheClusterDialog();

private:
    void openWindow();
    [[nodiscard]] Workspace& currentWorkspace() { return m_window->workspace(); }
    void drop(const QString& path) { dropFiles(*m_window, {path}); }
    void press(const QString& text);
    QString runShellCommand(const QString& line);
    QString killedRun(const QByteArray& json, const QString& file, int records);
    QString writeOrphanedRecoveryFile(const QByteArray& content);

    QTemporaryDir m_folder;
    std::unique_ptr<Language> m_language;
    std::unique_ptr<ThemeStore> m_themes;
    std::unique_ptr<MainWindow> m_window;
};

void TestDocuments::initTestCase()
{
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
    QCoreApplication::setApplicationName(QStringLiteral("test"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath(QStringLiteral("settings")));
    m_themes = std::make_unique<ThemeStore>();
}

void TestDocuments::init()
{
    QSettings().clear();
    QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
    QSettings().setValue(QStringLiteral("look/language"), QStringLiteral("en"));
    m_language = std::make_unique<Language>();
    openWindow();
}

void TestDocuments::openWindow()
{
    m_window = std::make_unique<MainWindow>(*m_language);
    m_window->openAtStart(QStringLiteral("two-plants"));
    m_window->show();
}

void TestDocuments::cleanup()
{
    m_window.reset();
    m_language.reset();
}

/// Runs a shell command in an empty folder and returns the run folder that it created.
QString TestDocuments::runShellCommand(const QString& line)
{
    const QString folder = m_folder.filePath(QStringLiteral("cli-%1").arg(QDir(m_folder.path()).count()));
    QDir().mkpath(folder);
    QProcess shell;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("PATH"),
                       QStringLiteral(GOSSIP_BIN_DIR ":") + environment.value(QStringLiteral("PATH")));
    shell.setProcessEnvironment(environment);
    shell.setWorkingDirectory(folder);
    shell.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), line});
    if (!shell.waitForFinished(kWaitTimeoutMs) || shell.exitCode() != 0) {
        qWarning("%s\n%s", qPrintable(line), shell.readAllStandardError().constData());
        return {};
    }
    const QStringList runs = QDir(folder + QStringLiteral("/runs")).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    return runs.size() == 1 ? folder + QStringLiteral("/runs/") + runs.front() : QString();
}

void TestDocuments::theCopiedCommandReproducesTheRun()
{
    currentWorkspace().document()->setScenario(quick());
    m_window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    m_window->actions().copyCommand->trigger();
    const QString folder = runShellCommand(QApplication::clipboard()->text());
    QVERIFY(!folder.isEmpty());
    for (const char* file : {"/scenario.json", "/metrics.csv", "/workers.csv", "/events.csv"}) {
        const QByteArray own = contentOf(currentWorkspace().run()->folder() + QLatin1String(file));
        QVERIFY2(own.size() > 50, file);
        const QByteArray repeated = contentOf(folder + QLatin1String(file));
        const QList<QByteArray> one = own.split('\n'), two = repeated.split('\n');
        for (int line = 0; line < std::min(one.size(), two.size()); ++line) {
            QCOMPARE(two[line], one[line]);
        }
        QCOMPARE(repeated.size(), own.size());
    }
}

void TestDocuments::theCopiedCommandIncludesInjectedFaults()
{
    gossip::Scenario scenario = quick();
    scenario.stop = {};
    scenario.stop.seconds = 1e6;
    currentWorkspace().document()->setScenario(scenario);
    m_window->actions().step->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::paused, kWaitTimeoutMs);
    gossip::Fault crash;
    crash.kind = gossip::FaultKind::crash;
    crash.workers = {2};
    m_window->runPage().editor()->applyCommand(crash);
    m_window->actions().step->trigger();  // The fault applies at the next event.
    const auto isCrashed = [this] {
        const std::vector<gossip::Fault> faults = currentWorkspace().run()->engineRun()->recordedScenario().faults;
        return std::any_of(faults.begin(), faults.end(),
                           [](const gossip::Fault& fault) { return fault.kind == gossip::FaultKind::crash; });
    };
    QTRY_VERIFY_WITH_TIMEOUT(isCrashed(), kWaitTimeoutMs);
    m_window->actions().copyCommand->trigger();
    const QString line = QApplication::clipboard()->text();
    QVERIFY2(line.contains(QStringLiteral("\"crash\"")), qPrintable(line));
    m_window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
}

void TestDocuments::savingKeepsTheFinishedRunInSight()
{
    currentWorkspace().document()->setScenario(quick());
    m_window->actions().start->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    const RunPage& page = m_window->runPage();
    QTRY_VERIFY(!page.history()->isEmpty());
    const QString sentence = page.statusText();
    QString why;
    QVERIFY2(currentWorkspace().document()->save(m_folder.filePath(QStringLiteral("kept.json")), &why),
             qPrintable(why));
    QVERIFY(!m_window->isWindowModified());
    QCOMPARE(currentWorkspace().run()->phase(), RunSession::Phase::ended);
    QCOMPARE(page.statusText(), sentence);
    QVERIFY(!page.history()->isEmpty());
}

void TestDocuments::theCommandNamesTheScenarioAndItsOverrides()
{
    m_window->actions().copyCommand->trigger();
    QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("gossiplab-cli run two-plants"));
    gossip::Scenario scenario = currentWorkspace().document()->scenario();
    scenario.protocol.parameters["probability"] = 0.25;
    scenario.seed = 7;
    currentWorkspace().document()->setScenario(scenario);
    m_window->actions().copyCommand->trigger();
    QCOMPARE(QApplication::clipboard()->text(),
             QStringLiteral("gossiplab-cli run two-plants --set seed=7 --set protocol.probability=0.25"));
    const QString path = m_folder.filePath(QStringLiteral("with blank.json"));
    QString why;
    QVERIFY2(currentWorkspace().document()->save(path, &why), qPrintable(why));
    m_window->actions().copyCommand->trigger();
    QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("gossiplab-cli run '%1'").arg(path));
    scenario.workers.names[0] = "another";  // --set cannot change one list element.
    currentWorkspace().document()->setScenario(scenario);
    m_window->actions().copyCommand->trigger();
    QVERIFY(QApplication::clipboard()->text().startsWith(QStringLiteral("printf %s '{")));
}

void TestDocuments::everyQuotedWordReachesTheShellAsItWas()
{
    for (const QString& word :
         {QStringLiteral("plain"), QStringLiteral("two words"), QStringLiteral("it's"),
          QStringLiteral("$HOME `x` \\n \"q\""), QStringLiteral("工場"), QStringLiteral("'"), QString()}) {
        QProcess shell;
        shell.start(QStringLiteral("/bin/sh"),
                    {QStringLiteral("-c"), QStringLiteral("printf %s ") + shellQuoted(word)});
        QVERIFY(shell.waitForFinished(kWaitTimeoutMs));
        QCOMPARE(QString::fromUtf8(shell.readAllStandardOutput()), word);
    }
}

/// Creates the recovery file of a window whose process has died, and returns its path.
QString TestDocuments::writeOrphanedRecoveryFile(const QByteArray& content)
{
    QProcess gone;
    gone.start(QStringLiteral("/bin/true"), QStringList());
    gone.waitForStarted();
    const qint64 pid = gone.processId();
    gone.waitForFinished();
    const QString path = QFileInfo(QSettings().fileName()).absolutePath() + QStringLiteral("/recovery/gone.json");
    write(path, content);
    write(path + QStringLiteral(".lock"),
          QByteArray::number(pid) + "\ngone\n" + QSysInfo::machineHostName().toUtf8() + "\n");
    return path;
}

void TestDocuments::changesOfACrashedWindowAreOffered()
{
    gossip::Scenario scenario = currentWorkspace().document()->scenario();
    scenario.seed = 4711;
    currentWorkspace().document()->setScenario(scenario);
    const QDir folder(QFileInfo(QSettings().fileName()).absolutePath() + QStringLiteral("/recovery"));
    QTRY_COMPARE_WITH_TIMEOUT(folder.entryList({QStringLiteral("*.json")}).size(), 1,
                              kWaitTimeoutMs);  // Wait for the autosave.
    const QByteArray kept = contentOf(folder.filePath(folder.entryList({QStringLiteral("*.json")}).front()));
    m_window.reset();
    QVERIFY(folder.entryList({QStringLiteral("*.json")}).isEmpty());
    const QString file = writeOrphanedRecoveryFile(kept);
    openWindow();
    QVERIFY(m_window->messageBar().isVisible());
    QVERIFY(currentWorkspace().document()->scenario().seed != 4711);
    press(QStringLiteral("Restore changes"));
    QCOMPARE(currentWorkspace().document()->scenario().seed, std::uint64_t(4711));
    QVERIFY(currentWorkspace().document()->isModified());
    QVERIFY(m_window->isWindowModified());
    QVERIFY(!m_window->messageBar().isVisible());
    QVERIFY(!QFile::exists(file));
    m_window.reset();
    writeOrphanedRecoveryFile(kept);
    openWindow();
    press(QStringLiteral("Discard changes"));
    QVERIFY(!m_window->messageBar().isVisible());
    QVERIFY(!QFile::exists(file));
    QVERIFY(!currentWorkspace().document()->isModified());
    writeOrphanedRecoveryFile("not JSON at all");
    openWindow();
    QVERIFY(!m_window->messageBar().isVisible());
    QVERIFY(!QFile::exists(file));
}

void TestDocuments::press(const QString& text)
{
    for (auto* button : m_window->messageBar().findChildren<QPushButton*>()) {
        if (button->text() == text) {
            return QTest::mouseClick(button, Qt::LeftButton);
        }
    }
    QFAIL(qPrintable(QStringLiteral("nothing says: ") + text));
}

void TestDocuments::aWindowClosedInGoodOrderLeavesNothing()
{
    gossip::Scenario scenario = currentWorkspace().document()->scenario();
    scenario.seed = 12;
    currentWorkspace().document()->setScenario(scenario);
    const QDir folder(QFileInfo(QSettings().fileName()).absolutePath() + QStringLiteral("/recovery"));
    QTRY_COMPARE_WITH_TIMEOUT(folder.entryList({QStringLiteral("*.json")}).size(), 1, kWaitTimeoutMs);
    m_window.reset();
    QCOMPARE(folder.entryList(QDir::Files), QStringList());
}

void TestDocuments::aWindowThatIsStillThereIsLeftAlone()
{
    gossip::Scenario scenario = currentWorkspace().document()->scenario();
    scenario.seed = 12;
    currentWorkspace().document()->setScenario(scenario);
    const QDir folder(QFileInfo(QSettings().fileName()).absolutePath() + QStringLiteral("/recovery"));
    QTRY_COMPARE_WITH_TIMEOUT(folder.entryList({QStringLiteral("*.json")}).size(), 1, kWaitTimeoutMs);
    MainWindow second(*m_language);
    second.openAtStart({});
    second.show();
    QVERIFY(!second.messageBar().isVisible());
}

void TestDocuments::unsavedChangesAreAskedForBeforeTheyAreLost()
{
    QVERIFY(!m_window->isWindowModified());
    gossip::Scenario scenario = currentWorkspace().document()->scenario();
    scenario.seed = 99;
    currentWorkspace().document()->setScenario(scenario);
    QVERIFY(m_window->isWindowModified());
    const auto answer = [](const QString& text) {
        QTimer::singleShot(200, qApp, [text] {
            auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
            QVERIFY(box != nullptr);
            for (QAbstractButton* button : box->buttons()) {
                if (button->text().contains(text)) {
                    return button->click();
                }
            }
            box->reject();
        });
    };
    answer(QStringLiteral("Cancel"));
    m_window->close();
    QVERIFY(m_window->isVisible());
    QVERIFY(currentWorkspace().document()->isModified());
    answer(QStringLiteral("Don't save"));
    m_window->close();
    QVERIFY(!m_window->isVisible());
}

void TestDocuments::filesAreOpenedByDropping()
{
    for (const QGraphicsView* view : m_window->findChildren<QGraphicsView*>()) {
        QVERIFY(!view->viewport()->acceptDrops());
    }
    const QString scenario = m_folder.filePath(QStringLiteral("dropped.json"));
    write(scenario, R"({"schema_version": 1, "name": "dropped"})");
    drop(scenario);
    QCOMPARE(currentWorkspace().document()->scenario().name, std::string("dropped"));
    QCOMPARE(currentWorkspace().document()->path(), scenario);
    const QString run = m_folder.filePath(QStringLiteral("a run"));
    QDir().mkpath(run + QStringLiteral("/checkpoint"));
    write(run + QStringLiteral("/scenario.json"), R"({"schema_version": 1, "name": "of-a-run"})");
    for (const char* file :
         {"", "/metrics.csv", "/model.onnx", "/model.onnx.json", "/summary.json", "/checkpoint/state"}) {
        if (*file != '\0') {
            write(run + QLatin1String(file), "x");
        }
        drop(scenario);
        drop(run + QLatin1String(file));
        QVERIFY2(currentWorkspace().document()->scenario().name == "of-a-run", file);
        QTRY_VERIFY_WITH_TIMEOUT(!currentWorkspace().run()->isActive(),
                                 kWaitTimeoutMs);  // Wait until the run has loaded.
    }
    const QString other = m_folder.filePath(QStringLiteral("photo.png"));
    write(other, "x");
    drop(other);
    QVERIFY(m_window->messageBar().isVisible());
    QVERIFY(m_window->messageBar().message().contains(QStringLiteral("photo.png")));
    QCOMPARE(currentWorkspace().document()->scenario().name, std::string("of-a-run"));
}

void TestDocuments::anExportedFileOpensItsScenario()
{
    const QString file = m_folder.filePath(QStringLiteral("chart.svg"));
    const QByteArray origin = QByteArray::fromStdString(gossip::provenanceJson(quick(), m_folder.path().toStdString()));
    write(file, "<svg><metadata id=\"gossiplab\">" + origin + "</metadata></svg>");
    drop(file);
    QCOMPARE(gossip::toJson(currentWorkspace().document()->scenario()),
             gossip::toJson(*gossip::checkScenario(quick())));
    QVERIFY(currentWorkspace().document()->path().isEmpty());  // Saving must not overwrite the image.
    QVERIFY(!m_window->messageBar().isVisible());
    write(file, "<svg>" + QByteArray(origin).replace("\"steps\":400", "\"steps\":500") + "</svg>");
    drop(file);
    QCOMPARE(currentWorkspace().document()->scenario().stop.steps, std::uint64_t(500));
    QVERIFY2(m_window->messageBar().message().contains(QStringLiteral("modified")),
             qPrintable(m_window->messageBar().message()));
    m_window->openAtStart({});
    QVERIFY(currentWorkspace().document()->scenario().stop.steps != 500);
    m_window->openAtStart(file);
    QCOMPARE(currentWorkspace().document()->scenario().stop.steps, std::uint64_t(500));
}

void TestDocuments::invalidFilesAreRejectedWithPathAndReason_data()
{
    QTest::addColumn<QString>("name");
    for (const char* name :
         {"empty.json", "sparse.json", "binary.json", "pipe.json", "run-of-nothing", "run-of-a-pipe", "gone.json"}) {
        QTest::newRow(name) << QString::fromLatin1(name);
    }
}

void TestDocuments::invalidFilesAreRejectedWithPathAndReason()
{
    QFETCH(const QString, name);
    const QString path = m_folder.filePath(name);
    for (const char* folder : {"run-of-nothing", "run-of-a-pipe"}) {
        QDir().mkpath(m_folder.filePath(QLatin1String(folder)));
    }
    write(m_folder.filePath(QStringLiteral("run-of-nothing/scenario.json")), "");
    if (name.endsWith(QStringLiteral("pipe")) || name == QLatin1String("pipe.json")) {
        QCOMPARE(mkfifo(qPrintable(name == QLatin1String("pipe.json") ? path : path + QStringLiteral("/scenario.json")),
                        0600),
                 0);
    }
    if (name == QLatin1String("empty.json")) {
        write(path, "");
    }
    if (name == QLatin1String("binary.json")) {
        write(path, QByteArray("\x89PNG\0\xff\xfe", 7));
    }
    if (QFile sparse(path); name == QLatin1String("sparse.json")) {
        QVERIFY(sparse.open(QIODevice::WriteOnly));
        QVERIFY(sparse.resize(qint64(2) << 30));
    }
    const std::string before = gossip::toJson(currentWorkspace().document()->scenario());
    QElapsedTimer took;
    took.start();
    drop(path);
    QVERIFY2(took.elapsed() < kWaitTimeoutMs, qPrintable(name));
    const QString shownMessage = m_window->messageBar().message();
    QVERIFY(m_window->messageBar().isVisible());
    QVERIFY2(shownMessage.contains(name), qPrintable(shownMessage));
    QVERIFY2(shownMessage.size() > path.size() + 30, qPrintable(shownMessage));  // Gives a reason too.
    QCOMPARE(gossip::toJson(currentWorkspace().document()->scenario()), before);
    QFile::remove(path);
}

/// Runs the scenario on the command line and kills it once its folder contains \p file and enough records.
QString TestDocuments::killedRun(const QByteArray& json, const QString& file, int records)
{
    const QString scenario = m_folder.filePath(QStringLiteral("killed.json"));
    write(scenario, json);
    const QString folder = m_folder.filePath(QStringLiteral("broken-%1").arg(QDir(m_folder.path()).count()));
    QProcess cli;
    cli.start(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-cli"),
              {QStringLiteral("run"), scenario, QStringLiteral("--out"), folder});
    const auto isFarEnough = [&] {
        return QFile::exists(folder + file) && contentOf(folder + QStringLiteral("/metrics.csv")).count('\n') > records;
    };
    [&] { QTRY_VERIFY_WITH_TIMEOUT(isFarEnough(), kWaitTimeoutMs); }();
    cli.kill();
    cli.waitForFinished();
    return folder;
}

void TestDocuments::aResumedRunLooksLikeOneRun()
{
    const QString folder =
        killedRun(R"({"schema_version": 1, "name": "resumed", "dataset": {"id": "stripes"}, "model": {"id": "mlp"},
        "clock": "simulated", "workers": {"count": 4, "step_ms": 10}, "recording": {"every_s": 0.2},
        "evaluation": {"every_s": 0.4, "goal": 0.5}, "checkpoint": {"every_s": 0.1}, "stop": {"seconds": 1000}})",
                  QStringLiteral("/checkpoint/state"), 20);
    const auto before = gossip::readRunFolder(folder.toStdString());
    QVERIFY(before);
    QVERIFY(before->records.size() >= 20);
    gossip::TargetAccuracyMonitor targetMonitor(before->scenario);
    for (const gossip::Record& record : before->records) {
        targetMonitor.add(record);
    }
    QVERIFY(targetMonitor.reached().has_value());
    drop(folder);
    press(QStringLiteral("Resume the run"));
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::running, kWaitTimeoutMs);
    QCOMPARE(currentWorkspace().run()->folder(), folder);
    RunHistory& history = *m_window->runPage().history();
    const double killedS = before->records.back().metrics.timeS;
    QTRY_VERIFY_WITH_TIMEOUT(history.newestS() > killedS, kWaitTimeoutMs);
    QCOMPARE(*history.overview().targetReachedS, targetMonitor.reached()->timeS);
    QCOMPARE(history.workers().accuracy(1).front().x(), before->records.front().metrics.timeS);
    history.lookBack(0.6);
    QVERIFY(history.momentS());
    QVERIFY(history.overview().timeS <= 0.6);
    QVERIFY(history.overview().timeS > 0.3);
    QVERIFY(history.overview().accuracy.has_value());
    m_window->actions().stop->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    const gossip::Summary& summary = *currentWorkspace().run()->summary();
    QCOMPARE(*summary.timeToTargetS, targetMonitor.reached()->timeS);
    QVERIFY(!wasInterrupted(runFolderState(folder)));
}

void TestDocuments::aRunKilledBeforeItsStateWasSavedIsLookedAtOrStartsAgain()
{
    const QString folder = killedRun(
        R"({"schema_version": 1, "name": "early", "workload": "averaging", "workers": {"count": 4, "step_ms": 5},
        "recording": {"every_s": 0.1}, "checkpoint": {"every_s": 0}, "stop": {"seconds": 1000}})",
        QStringLiteral("/metrics.csv"), 5);
    QVERIFY(!QFile::exists(folder + QStringLiteral("/checkpoint/state")));
    drop(folder);
    press(QStringLiteral("View the run"));
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::ended, kWaitTimeoutMs);
    QVERIFY(currentWorkspace().run()->latest().status.timeS > 0.2);
    QVERIFY(currentWorkspace().run()->engineRun() == nullptr);
    const QString now = m_window->runPage().statusText();
    QVERIFY2(now.contains(QStringLiteral("failed at")), qPrintable(now));
    drop(folder);
    press(QStringLiteral("Start again"));
    QTRY_COMPARE_WITH_TIMEOUT(currentWorkspace().run()->phase(), RunSession::Phase::running, kWaitTimeoutMs);
    QVERIFY(currentWorkspace().run()->folder() != folder);
    QCOMPARE(currentWorkspace().run()->scenario().name, std::string("early"));
}

void TestDocuments::anInterruptedDistributedRunOffersTheClusterDialog()
{
    const QString folder = killedRun(
        R"({"schema_version": 1, "workload": "averaging", "workers": {"count": 4, "step_ms": 5},
        "recording": {"every_s": 0.1}, "checkpoint": {"every_s": 0}, "stop": {"seconds": 1000}})",
        QStringLiteral("/metrics.csv"), 2);
    const QString scenario = folder + QStringLiteral("/scenario.json");
    write(scenario, contentOf(scenario).replace("\"live\"", "\"distributed\""));
    drop(folder);
    press(QStringLiteral("Show the PCs"));
    auto* dialog = m_window->findChild<ClusterDialog*>();
    QVERIFY(dialog);
    QVERIFY(dialog->isVisible());
    dialog->close();
}

QTEST_MAIN(TestDocuments)

}  // namespace test_documents

#include "test_documents.moc"

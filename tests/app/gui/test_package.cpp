// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: package
#include "tests/support/programs.h"

#include <QDir>
#include <QDirIterator>
#include <QMimeDatabase>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QtTest>

namespace test_package {

using namespace gossip::test;

/// Tests the contents of the installed folder and the Debian package, and that the programs work there.
class TestPackage : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void programsFindTheirFilesWhereverTheyAreMoved();
    void theWindowReportsMissingFiles();
    void noPathOfTheSourcesOrTheBuildIsInstalled();
    void theVersionIsTheSameEverywhere();
    void manualsNameEveryOptionAndNoOther_data();
    void manualsNameEveryOptionAndNoOther();
    void completionAsksTheProgram();
    void theDesktopFilesAreValid();
    void theServiceIsValidAndItsCommandWorks();
    void theMimeTypeMatchesOnlyScenarioFiles();
    void theDebianPackagePassesLintian();

private:
    [[nodiscard]] QString installed(const char* file) const { return m_folder.filePath(QLatin1String(file)); }

    QTemporaryDir m_folder;
};

/// The options that a help or manual text names.
QStringList optionsIn(const QString& text)
{
    static const QRegularExpression option(QStringLiteral("(?<![\\w-])--[a-z]+(-[a-z]+)*"));
    QStringList found;
    for (auto match = option.globalMatch(text); match.hasNext();) {
        found << match.next().captured();
    }
    found.removeDuplicates();
    found.sort();
    return found;
}

QStringList words(const char* line)
{
    return QString::fromLatin1(line).split(QLatin1Char(' '));
}

void TestPackage::initTestCase()
{
    QVERIFY2(QFile::exists(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab")), "build the target gossiplab first");
    const QString first = m_folder.filePath(QStringLiteral("first place"));
    const Ended done = runProgram(QStringLiteral("cmake"),
                                  QStringList{QStringLiteral("--install"), QStringLiteral(GOSSIP_BIN_DIR "/..")}
                                      << words("--strip --prefix") << first);
    QVERIFY2(done.code == 0, qPrintable(done.err + done.out));
    for (const QString& entry : QDir(first).entryList(QDir::AllEntries | QDir::NoDotAndDotDot)) {
        QVERIFY(QDir().rename(first + QLatin1Char('/') + entry, m_folder.filePath(entry)));
    }
    qputenv("XDG_CONFIG_HOME", m_folder.filePath(QStringLiteral("home")).toLocal8Bit());
}

void TestPackage::programsFindTheirFilesWhereverTheyAreMoved()
{
    const Ended run =
        runProgram(installed("bin/gossiplab-cli"),
                   words("run averaging --quiet --set clock=simulated --set stop.steps=10 --out") << installed("run"));
    QVERIFY2(run.code == 0, qPrintable(run.err));
    QProcess window;
    window.start(installed("bin/gossiplab"), {installed("run")});
    const QString settings = installed("home/gossiplab/gossiplab.conf");
    const auto hasOpenedRun = [&settings] {
        QFile file(settings);
        return file.open(QIODevice::ReadOnly) && file.readAll().contains("[runs]");
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasOpenedRun() || window.state() == QProcess::NotRunning, kPatienceMs);
    QVERIFY2(window.state() == QProcess::Running, window.readAllStandardError().constData());
    window.kill();
    window.waitForFinished();
}

void TestPackage::theWindowReportsMissingFiles()
{
    QVERIFY(QDir(m_folder.path()).mkpath(QStringLiteral("alone/bin")));
    QVERIFY(QFile::copy(installed("bin/gossiplab"), installed("alone/bin/gossiplab")));
    const Ended ended = runProgram(installed("alone/bin/gossiplab"), {});
    QCOMPARE(ended.code, 1);
    QVERIFY2(ended.err.contains(installed("alone/share/gossiplab/lessons")), qPrintable(ended.err));
}

void TestPackage::noPathOfTheSourcesOrTheBuildIsInstalled()
{
    for (const char* folder : {"bin", "share"}) {
        for (QDirIterator file(installed(folder), QDir::Files, QDirIterator::Subdirectories); file.hasNext();) {
            const QByteArray content = contentOf(file.next());
            QVERIFY(!content.isEmpty());
            QVERIFY2(!content.contains(GOSSIP_SOURCE_DIR "/"), qPrintable(file.filePath()));
            QVERIFY2(!content.contains(GOSSIP_BIN_DIR), qPrintable(file.filePath()));
        }
    }
}

void TestPackage::theVersionIsTheSameEverywhere()
{
    const QString version = runProgram(installed("bin/gossiplab"), words("--version")).out.trimmed();
    QVERIFY(version.startsWith(QStringLiteral("gossiplab ")));
    QVERIFY(cli(words("--version")).out.startsWith(version + QLatin1Char(',')));
    const QString number = version.section(QLatin1Char(' '), 1);
    const QByteArray metainfo = contentOf(installed("share/metainfo/org.gossiplab.gossiplab.metainfo.xml"));
    QVERIFY(metainfo.contains(QStringLiteral("<release version=\"%1\"").arg(number).toUtf8()));
    const QString news = shell(QStringLiteral("zcat \"$0\""), installed("share/doc/gossiplab/changelog.gz")).out;
    QVERIFY(news.startsWith(QStringLiteral("gossiplab (%1) ").arg(number)));
}

void TestPackage::manualsNameEveryOptionAndNoOther_data()
{
    QTest::addColumn<QString>("manual");
    QTest::addColumn<QString>("help");
    const QString window = runProgram(installed("bin/gossiplab"), words("--help")).out;
    QString commands = cli(words("--help")).out;
    for (const char* command :
         {"study", "run", "compare", "list", "data", "models", "predict", "export", "grade", "join", "pcs"}) {
        commands += cli(words(command) + words("--help")).out;
    }
    for (const char* language : {"", "ja/"}) {
        const QString folder = installed("share/man/") + QLatin1String(language) + QLatin1String("man1/");
        QTest::addRow("%swindow", language) << folder + QLatin1String("gossiplab.1.gz") << window;
        QTest::addRow("%scommand line", language) << folder + QLatin1String("gossiplab-cli.1.gz") << commands;
    }
}

void TestPackage::manualsNameEveryOptionAndNoOther()
{
    QFETCH(QString, manual);
    QFETCH(QString, help);
    QString text = shell(QStringLiteral("zcat \"$0\""), manual).out;
    QStringList named = optionsIn(text.replace(QLatin1String("\\-"), QLatin1String("-")));
    named.removeOne(QStringLiteral("--platform"));  // The manual mentions this Qt option as an example.
    QVERIFY(named.size() > 2);
    QCOMPARE(named, optionsIn(help));
}

void TestPackage::completionAsksTheProgram()
{
    const QString library = QStringLiteral("/usr/share/bash-completion/bash_completion");
    if (!QFile::exists(library)) {
        QSKIP("bash-completion is not installed");
    }
    const auto offered = [&](const QString& line) {
        const QString script =
            QStringLiteral("cd /; . %1; . \"$0/share/bash-completion/completions/gossiplab-cli\"; PATH=$0/bin:$PATH; "
                           "COMP_LINE='%2'; COMP_POINT=${#COMP_LINE}; COMP_WORDS=(%2); "
                           "[[ $COMP_LINE == *' ' ]] && COMP_WORDS+=(''); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); "
                           "_gossiplab_cli gossiplab-cli; echo ${COMPREPLY[*]}");
        return shell(script.arg(library, line), m_folder.path()).out.trimmed();
    };
    QCOMPARE(offered(QStringLiteral("gossiplab-cli ")),
             QStringLiteral("study run compare list data models predict export grade join pcs help"));
    QCOMPARE(optionsIn(offered(QStringLiteral("gossiplab-cli compare --"))),
             optionsIn(cli(words("compare --help")).out));
    QCOMPARE(offered(QStringLiteral("gossiplab-cli run --set training.learn")),
             QStringLiteral("training.learning_rate="));
    QCOMPARE(offered(QStringLiteral("gossiplab-cli help co")), QStringLiteral("compare"));
    QCOMPARE(offered(QStringLiteral("gossiplab-cli models d")), QStringLiteral("download"));
    QCOMPARE(offered(QStringLiteral("gossiplab-cli models download d")), QStringLiteral("dinov2-small"));
    QCOMPARE(offered(QStringLiteral("gossiplab-cli run two")), QStringLiteral("two-plants"));
    QCOMPARE(offered(QStringLiteral("gossiplab-cli compare straggler --protocols gosgd,elast")),
             QStringLiteral("gosgd,elastic-gossip"));
}

void TestPackage::theDesktopFilesAreValid()
{
    if (QStandardPaths::findExecutable(QStringLiteral("desktop-file-validate")).isEmpty() ||
        QStandardPaths::findExecutable(QStringLiteral("appstreamcli")).isEmpty()) {
        QSKIP("desktop-file-utils and appstream are not installed");
    }
    const Ended entry =
        runProgram(QStringLiteral("desktop-file-validate"), {installed("share/applications/gossiplab.desktop")});
    QVERIFY2(entry.code == 0, qPrintable(entry.out));
    QVERIFY2(entry.out.isEmpty(), qPrintable(entry.out));
    const Ended metainfo =
        runProgram(QStringLiteral("appstreamcli"),
                   words("validate --no-net") << installed("share/metainfo/org.gossiplab.gossiplab.metainfo.xml"));
    // AppStream 1.0 warns that the project has no home page yet (see app/packaging/package.cmake).
    const QString& validatorOutput = metainfo.out;
    const bool lacksOnlyThat =
        validatorOutput.contains(QStringLiteral("url-homepage-missing")) &&
        validatorOutput.count(QRegularExpression(QStringLiteral("^[EW]: "), QRegularExpression::MultilineOption)) == 1;
    QVERIFY2(metainfo.code == 0 || lacksOnlyThat, qPrintable(metainfo.out));
}

void TestPackage::theServiceIsValidAndItsCommandWorks()
{
    const QString unit = installed("lib/systemd/system/gossiplab-node.service");
    QVERIFY(contentOf(unit).contains("\nUser=gossiplab\n"));
    QVERIFY(contentOf(installed("lib/sysusers.d/gossiplab.conf")).contains("\nu gossiplab "));
    // The command is accepted, and then finds that this PC has never joined a leader.
    const Ended node = shell(QStringLiteral("cd \"$0\"; export XDG_DATA_HOME=$0/new; "
                                            "eval bin/$(sed -n 's/^ExecStart=//p' lib/systemd/system/*.service)"),
                             m_folder.path());
    QVERIFY2(node.code == 2, qPrintable(node.err));
    QVERIFY2(node.err.contains(QStringLiteral("code")), qPrintable(node.err));

    if (QStandardPaths::findExecutable(QStringLiteral("systemd-analyze")).isEmpty()) {
        QSKIP("systemd is not installed");
    }
    const Ended verified =
        shell(QStringLiteral("cd \"$0\"; sed \"s|^ExecStart=|&$0/bin/|\" lib/systemd/system/*.service >node.service; "
                             "systemd-analyze verify --man=no ./node.service"),
              m_folder.path());
    QVERIFY2(verified.code == 0, qPrintable(verified.err));
    QVERIFY2(!verified.err.contains(QStringLiteral("node.service")), qPrintable(verified.err));
}

void TestPackage::theMimeTypeMatchesOnlyScenarioFiles()
{
    const QString system = QStringLiteral("/usr/share/mime/packages/freedesktop.org.xml");
    if (QStandardPaths::findExecutable(QStringLiteral("update-mime-database")).isEmpty() || !QFile::exists(system)) {
        QSKIP("shared-mime-info is not installed");
    }
    QVERIFY(QFile::copy(system, installed("share/mime/packages/freedesktop.org.xml")));
    const Ended made = runProgram(QStringLiteral("update-mime-database"), {installed("share/mime")});
    QVERIFY2(made.code == 0, qPrintable(made.err));
    qputenv("XDG_DATA_HOME", installed("home").toLocal8Bit());
    qputenv("XDG_DATA_DIRS", installed("share").toLocal8Bit());
    const auto typeOf = [](const QString& file) { return QMimeDatabase().mimeTypeForFile(file).name(); };

    static const QRegularExpression claimed(QStringLiteral("\nMimeType=([^;\n]+);\n"));  // Expects exactly one type.
    const QString entry = QString::fromUtf8(contentOf(installed("share/applications/gossiplab.desktop")));
    const QString ours = claimed.match(entry).captured(1);
    QVERIFY(!ours.isEmpty());
    QCOMPARE(typeOf(installed("share/gossiplab/scenarios/two-plants.json")), ours);
    QCOMPARE(typeOf(QStringLiteral(GOSSIP_SOURCE_DIR "/CMakePresets.json")), QStringLiteral("application/json"));
}

void TestPackage::theDebianPackagePassesLintian()
{
    if (QStandardPaths::findExecutable(QStringLiteral("lintian")).isEmpty()) {
        QSKIP("lintian is not installed");
    }
    // Does not use runProgram(), whose timeout is too short for packaging on a busy computer.
    const int packed = QProcess::execute(QStringLiteral("cpack"),
                                         words("-G DEB -B") << installed("package") << QStringLiteral("--config")
                                                            << QStringLiteral(GOSSIP_BIN_DIR "/../CPackConfig.cmake"));
    QCOMPARE(packed, 0);
    const QStringList packages = QDir(installed("package")).entryList({QStringLiteral("gossiplab_*.deb")});
    QCOMPARE(packages.size(), 1);
    const QString contents =
        runProgram(QStringLiteral("dpkg-deb"), words("--contents") << installed("package/") + packages.first()).out;
    QVERIFY(contents.contains(QStringLiteral("/usr/bin/gossiplab\n")));
    QVERIFY(contents.contains(QStringLiteral("/usr/bin/gossiplab-cli\n")));
    QVERIFY(!contents.contains(QStringLiteral("/usr/include/")));
    QVERIFY(contents.contains(QStringLiteral("/usr/lib/systemd/system/gossiplab-node.service\n")));
    QVERIFY(contents.contains("/usr/lib/gossiplab/runtime/libstdc++.so.6\n"));
    QVERIFY(!contents.contains(QRegularExpression("/usr/lib/(?!\\n|systemd/|sysusers\\.d/|gossiplab/(\\n|runtime/))")));
    QVERIFY(!contents.contains(QStringLiteral(".wants/")));  // The service is not enabled.
    Ended lintianResult = runProgram(QStringLiteral("lintian"), words("--allow-root --fail-on none")
                                                                    << installed("package/") + packages.first());
    // theDesktopFilesAreValid() checks the AppStream warnings individually.
    lintianResult.out.remove(
        QRegularExpression(QStringLiteral("W: gossiplab: appstream-metadata-validation-failed .*\n")));
    QVERIFY2(lintianResult.code == 0, qPrintable(lintianResult.out + lintianResult.err));
    QVERIFY2(lintianResult.out.isEmpty(), qPrintable(lintianResult.out + lintianResult.err));
}

QTEST_GUILESS_MAIN(TestPackage)

}  // namespace test_package

#include "test_package.moc"

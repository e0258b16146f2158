// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the manual covers every setting, protocol, failure and column in both languages.
#include "metrics/run_state_names.h"
#include "run_store/run_tables.h"
#include "scenario/keys.h"
#include "spec/enum_names.h"
#include "ui/common/language.h"
#include "ui/help/manual.h"

#include <gossip/experiment/comparison_result.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/summary_writer.h>

#include <QDesktopServices>
#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>
#include <nlohmann/json.hpp>

#include <optional>

namespace test_manual {

using namespace gossip::ui;

namespace {

/// Maps the file name of each chapter to its HTML.
using Pages = QMap<QString, QString>;

Pages readPages(const QDir& folder)
{
    Pages pages;
    for (const QString& name : folder.entryList(QDir::Files)) {
        QFile file(folder.filePath(name));
        pages[name] = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    return pages;
}

/// Returns the link to every chapter and section, such as "terms.html" and "terms.html#loss".
QStringList linkTargets(const Pages& pages)
{
    static const QRegularExpression id(QStringLiteral(" id=\"([^\"]*)\""));
    QStringList targets = pages.keys();
    for (const QString& name : pages.keys()) {
        for (auto found = id.globalMatch(pages[name]); found.hasNext();) {
            targets << name + QLatin1Char('#') + found.next().captured(1);
        }
    }
    return targets;
}

/// Returns the HTML between a heading and the next one.
QString htmlBelow(const QString& html, const QString& id)
{
    const qsizetype from = html.indexOf(QStringLiteral("id=\"%1\"").arg(id));
    return from < 0 ? QString() : html.mid(from, html.indexOf(QLatin1String("<h"), from) - from);
}

QStringList columnsOf(const std::string& header)
{
    return QString::fromStdString(header).trimmed().split(QLatin1Char(','));
}

QStringList columnsOfComparison()
{
    QStringList columns = columnsOf(gossip::comparisonCsv({}));
    for (QString& column : columns) {
        column.remove(QRegularExpression(QStringLiteral("_(low|high)$")));
    }
    columns.removeDuplicates();
    return columns;
}

QStringList keysOfSummary()
{
    gossip::Summary summary;
    summary.outcome = gossip::RunState::failed;
    const auto json = nlohmann::json::parse(gossip::summaryJson(gossip::Scenario(), summary, {}));
    QStringList keys;
    for (const auto& [key, value] : json.items()) {
        keys << QString::fromStdString(key);
    }
    return keys;
}

/// Maps each machine-readable output file to its column names.
QMap<QString, QStringList> writtenFiles()
{
    using namespace gossip::io;
    return {{QStringLiteral("metrics.csv"), columnsOf(metricsTable().header())},
            {QStringLiteral("workers.csv"), columnsOf(workersTable().header())},
            {QStringLiteral("events.csv"), columnsOf(eventsTable().header())},
            {QStringLiteral("groups.csv"), columnsOf(groupsTable().header())},
            {QStringLiteral("exchanges.csv"), columnsOf(exchangesTable().header())},
            {QStringLiteral("runs.csv"), columnsOf(gossip::trialsCsv({}, {}))},
            {QStringLiteral("comparison.csv"), columnsOfComparison()},
            {QStringLiteral("summary.json"), keysOfSummary()}};
}

/// Returns the links to the sections of all settings, protocol parameters and failures.
QStringList requiredSections()
{
    QStringList links;
    for (const gossip::scenario::Key& key : gossip::scenario::keys()) {
        if (key.info.path != "protocol" && key.info.path != "topology") {  // These are documented per subkey.
            links << QString::fromStdString("settings.html#" + key.info.path);
        }
    }
    for (const gossip::ProtocolInfo& protocol : gossip::protocols()) {
        for (const gossip::ParameterInfo& parameter : protocol.parameters) {
            links << QString::fromStdString("protocols.html#" + protocol.id + "." + parameter.key);
        }
    }
    for (const auto& [kind, name] : gossip::EnumNames<gossip::FailureKind>::kAll) {
        if (kind != gossip::FailureKind::other && kind != gossip::FailureKind::alreadyFinished) {
            links << QStringLiteral("trouble.html#failed-") + QLatin1String(name);
        }
    }
    return links;
}

QStringList linksIn(const Pages& pages)
{
    static const QRegularExpression link(QStringLiteral("href=\"(?!https:)([^\"]*)\""));
    QStringList links;
    for (const QString& name : pages.keys()) {
        for (auto found = link.globalMatch(pages[name]); found.hasNext();) {
            const QString to = found.next().captured(1);
            links << (to.startsWith(QLatin1Char('#')) ? name + to : to);
        }
    }
    return links;
}

}  // namespace

class TestManual : public QObject {
    Q_OBJECT
public Q_SLOTS:
    void browse(const QUrl& url) { m_opened = url; }

private Q_SLOTS:
    void initTestCase();
    void bothLanguagesHaveTheSameSections();
    void everySettingAndLinkHasItsSection();
    void everyProtocolHasItsRule();
    void everyColumnIsExplained();
    void theGlossaryHasTheTermsOfTheField();
    void tablesAreGeneratedInEachLanguage();
    void anUnwritableFolderIsReported();
    void itOpensInTheBrowserInTheCurrentLanguage();

private:
    QTemporaryDir m_home;
    std::optional<Language> m_language;
    Pages m_english;
    Pages m_japanese;
    QUrl m_opened;
};

void TestManual::initTestCase()
{
    qputenv("XDG_CONFIG_HOME", m_home.path().toLocal8Bit());
    qputenv("XDG_CACHE_HOME", m_home.path().toLocal8Bit());
    m_language.emplace().setChoice(QStringLiteral("en"));
    QVERIFY(writeManual(*m_language, m_home.filePath(QStringLiteral("manual"))));
    QCOMPARE(m_language->choice(), QStringLiteral("en"));
    m_english = readPages(QDir(m_home.filePath(QStringLiteral("manual/en"))));
    m_japanese = readPages(QDir(m_home.filePath(QStringLiteral("manual/ja"))));
    QCOMPARE(m_english.keys(), readPages(QDir(QStringLiteral(":/manual/en"))).keys());
}

void TestManual::bothLanguagesHaveTheSameSections()
{
    QCOMPARE(linkTargets(m_japanese), linkTargets(m_english));
}

void TestManual::everySettingAndLinkHasItsSection()
{
    const QStringList targets = linkTargets(m_english);
    QStringList missing = requiredSections() + linksIn(m_english) + linksIn(m_japanese);
    missing.removeIf([&targets](const QString& link) { return targets.contains(link); });
    QVERIFY2(missing.isEmpty(), qPrintable(missing.join(QLatin1Char('\n'))));
}

void TestManual::everyProtocolHasItsRule()
{
    for (const Pages& pages : {m_english, m_japanese}) {
        for (const gossip::ProtocolInfo& protocol : gossip::protocols()) {
            const QString html =
                htmlBelow(pages[QStringLiteral("protocols.html")], QString::fromStdString(protocol.id));
            QVERIFY2(html.contains(QLatin1String("class=\"rule\"")), protocol.id.c_str());
        }
    }
}

void TestManual::everyColumnIsExplained()
{
    const QMap<QString, QStringList> files = writtenFiles();
    for (const Pages& pages : {m_english, m_japanese}) {
        for (auto file = files.begin(); file != files.end(); ++file) {
            const QString html = htmlBelow(pages[QStringLiteral("files.html")], file.key());
            for (const QString& column : file.value()) {
                QVERIFY2(html.contains(QStringLiteral("<code>%1</code>").arg(column)),
                         qPrintable(file.key() + QLatin1Char(' ') + column));
            }
        }
    }
}

void TestManual::theGlossaryHasTheTermsOfTheField()
{
    // The Japanese headings give the English terms too.
    for (const Pages& pages : {m_english, m_japanese}) {
        for (const char* term :
             {"non-IID", "straggler", "Byzantine", "federated learning", "convergence", "overfitting", "mini-batch",
              "confidence interval", "consensus distance", "push-sum", "spectral gap", "staleness", "all-reduce",
              "network partition", "balanced accuracy", "seed"}) {
            const QRegularExpression heading(QStringLiteral("<h\\d id=[^>]*>[^<]*") + QLatin1String(term),
                                             QRegularExpression::CaseInsensitiveOption);
            QVERIFY2(pages[QStringLiteral("terms.html")].contains(heading), term);
        }
    }
}

void TestManual::tablesAreGeneratedInEachLanguage()
{
    QVERIFY(m_english[QStringLiteral("protocols.html")].contains(QStringLiteral("Gossip probability</h4>")));
    QVERIFY(m_japanese[QStringLiteral("protocols.html")].contains(QStringLiteral("ゴシップ確率</h4>")));
    for (const QString& html : m_english.values() + m_japanese.values()) {
        QVERIFY(html.startsWith(QLatin1String("<!DOCTYPE html>")));
        QVERIFY(!html.contains(QLatin1String("<!--")));
    }
}

void TestManual::anUnwritableFolderIsReported()
{
    QVERIFY(!writeManual(*m_language, QStringLiteral("/dev/null/manual")));
}

void TestManual::itOpensInTheBrowserInTheCurrentLanguage()
{
    m_language->setChoice(QStringLiteral("ja"));
    QDesktopServices::setUrlHandler(QStringLiteral("file"), this, "browse");
    const bool isOpened = openManual();
    QDesktopServices::unsetUrlHandler(QStringLiteral("file"));
    QVERIFY(isOpened);
    QCOMPARE(m_opened.fileName(), QStringLiteral("index.html"));
    QCOMPARE(readPages(QFileInfo(m_opened.toLocalFile()).dir()), m_japanese);
}

QTEST_MAIN(TestManual)

}  // namespace test_manual

#include "test_manual.moc"

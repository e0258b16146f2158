// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the manual matches the program and is complete in both languages.
#include "engine/compare/result/comparison_result.h"
#include "engine/compare/trial_result.h"
#include "engine/core/spec/enum_names.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/cluster_result.h"
#include "engine/run/folder/predictions.h"
#include "engine/run/folder/run_tables.h"
#include "engine/run/metrics/run_state_names.h"
#include "engine/scenario/keys/keys.h"
#include "ui/common/language.h"
#include "ui/help/manual.h"

#include <QDesktopServices>
#include <QDir>
#include <QImage>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>
#include <QXmlStreamReader>

#include <optional>

namespace test_manual {

using namespace gossip::ui;

namespace {

/// Maps the file name of each chapter to its HTML.
using Pages = QMap<QString, QString>;

Pages readPages(const QDir& folder)
{
    Pages pages;
    for (const QString& name : folder.entryList({QStringLiteral("*.html")})) {
        QFile file(folder.filePath(name));
        pages[name] = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    return pages;
}

/// Returns the first group of every match of \p pattern.
QStringList matchesIn(const QString& html, const char* pattern)
{
    QStringList matches;
    for (auto found = QRegularExpression(QLatin1String(pattern)).globalMatch(html); found.hasNext();) {
        matches << found.next().captured(1);
    }
    return matches;
}

/// Returns the link to every chapter and section, such as "terms.html" and "terms.html#loss".
QStringList linkTargets(const Pages& pages)
{
    QStringList targets = pages.keys();
    for (const QString& name : pages.keys()) {
        for (const QString& id : matchesIn(pages[name], " id=\"([^\"]*)\"")) {
            targets << name + QLatin1Char('#') + id;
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

/// Maps each section of files.html to the columns that it must explain.
QMap<QString, QStringList> writtenFiles()
{
    using namespace gossip;
    QStringList others;
    for (const std::string& table :
         {exchangesTable().text({}), eventsTable().text({}), latestModelsTable().text({}), groupsTable().text({}),
          ledgerTable().text({}), predictionsCsv({}), clusterResultFiles({}).back().second}) {
        others << columnsOf(table);
    }
    return {{QStringLiteral("runs.csv"), columnsOf(trialsCsv({}, {}))},
            {QStringLiteral("other-tables"), others},
            {QStringLiteral("metrics.csv"), columnsOf(metricsTable().text({}))},
            {QStringLiteral("workers.csv"), columnsOf(workersTable().text({}))},
            {QStringLiteral("comparison.csv"), columnsOfComparison()}};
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
    QStringList links;
    for (const QString& name : pages.keys()) {
        for (const QString& to : matchesIn(pages[name], "href=\"(?!https:)([^\"]*)\"")) {
            links << (to.startsWith(QLatin1Char('#')) ? name + to : to);
        }
    }
    return links;
}

/// Maps each text of the program to its Japanese translations, all without the marks of their shortcut keys.
/// test_translations ensures that the translation file has the texts of the sources.
QMultiMap<QString, QString> programTexts()
{
    static const QRegularExpression shortcut(QStringLiteral("\\(&.\\)|&"));
    QMultiMap<QString, QString> texts;
    QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/i18n/gossiplab_ja.ts"));
    QXmlStreamReader xml(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
    QString source;
    while (!xml.atEnd()) {
        const bool isStart = xml.readNext() == QXmlStreamReader::StartElement;
        if (isStart && xml.name() == u"source") {
            source = xml.readElementText().remove(shortcut);
        } else if (isStart && xml.name() == u"translation") {
            texts.insert(source, xml.readElementText(QXmlStreamReader::IncludeChildElements).remove(shortcut));
        }
    }
    return texts;
}

}  // namespace

class TestManual : public QObject {
    Q_OBJECT
public Q_SLOTS:
    void browse(const QUrl& url) { m_opened = url; }

private Q_SLOTS:
    void initTestCase();
    void bothLanguagesHaveTheSameStructure();
    void everyScreenshotIsShownAndDescribed();
    void boldTextsAreLabelsOfTheProgram();
    void everySettingAndLinkHasItsSection();
    void everyProtocolHasItsRule();
    void everyColumnIsExplained();
    void theRaceIsThatOfTheDemo();
    void theGlossaryHasTheTermsOfTheField();
    void tablesAreGeneratedInEachLanguage();
    void aSharedParameterIsExplainedOnce();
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

void TestManual::bothLanguagesHaveTheSameStructure()
{
    QCOMPARE(linkTargets(m_japanese), linkTargets(m_english));
    for (const QString& name : m_english.keys()) {
        for (const char* pattern : {"<(h\\d|p|li|tr|pre|img)[ >]", "<img src=\"([^\"]*)\"", "(?s)<pre>(.*?)</pre>"}) {
            QCOMPARE(matchesIn(m_japanese[name], pattern), matchesIn(m_english[name], pattern));
        }
    }
}

void TestManual::everyScreenshotIsShownAndDescribed()
{
    for (const char* language : {"manual/en", "manual/ja"}) {
        const QDir folder(m_home.filePath(QLatin1String(language)));
        const QString html = readPages(folder).values().join(QString());
        QStringList shown = matchesIn(html, "<img src=\"([^\"]*)\" alt=\"[^\"]+\"");
        QVERIFY(!shown.isEmpty());
        QCOMPARE(shown.size(), html.count(QLatin1String("<img")));
        shown.sort();
        QCOMPARE(shown, folder.entryList({QStringLiteral("*.png")}));
        for (const QString& name : shown) {
            QCOMPARE(QImage(folder.filePath(name)).size(), QSize(1366, 768));
        }
    }
}

void TestManual::boldTextsAreLabelsOfTheProgram()
{
    const QMultiMap<QString, QString> texts = programTexts();
    for (const QString& name : m_english.keys()) {
        QStringList translations;
        for (const QString& label : matchesIn(m_english[name], "<b>(.*?)</b>")) {
            QVERIFY2(texts.contains(label), qPrintable(name + QLatin1Char(' ') + label));
            translations << texts.values(label);
        }
        for (const QString& label : matchesIn(m_japanese[name], "<b>(.*?)</b>")) {
            QVERIFY2(translations.contains(label), qPrintable(name + QLatin1Char(' ') + label));
        }
    }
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

void TestManual::theRaceIsThatOfTheDemo()
{
    QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/demo/races.json"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QJsonDocument races = QJsonDocument::fromJson(file.readAll());
    QStringList cells;
    for (const char* trouble : {"none", "lossy-links", "slow-pc", "dropouts"}) {
        for (const char* camp : {"server", "waiting", "gossip"}) {
            const QJsonValue cell = races["rows"][trouble][camp];
            cells << QString::asprintf("%.1f ± %.1f", cell["time_to_target_s"].toDouble(), cell["margin_s"].toDouble());
        }
    }
    for (const Pages& pages : {m_english, m_japanese}) {
        const QString html = htmlBelow(pages[QStringLiteral("when.html")], QStringLiteral("protocols"));
        QCOMPARE(matchesIn(html, "<td>([0-9.]+ . [0-9.]+)</td>"), cells);
    }
}

void TestManual::theGlossaryHasTheTermsOfTheField()
{
    // The Japanese entries give the English terms too.
    for (const Pages& pages : {m_english, m_japanese}) {
        for (const char* term :
             {"non-IID", "straggler", "Byzantine", "federated learning", "convergence", "overfitting", "mini-batch",
              "confidence interval", "consensus distance", "push-sum", "spectral gap", "staleness", "all-reduce",
              "network partition", "balanced accuracy", "seed"}) {
            const QRegularExpression entry(QStringLiteral("<dt[^>]*>[^<]*") + QLatin1String(term),
                                           QRegularExpression::CaseInsensitiveOption);
            QVERIFY2(pages[QStringLiteral("terms.html")].contains(entry), term);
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

void TestManual::aSharedParameterIsExplainedOnce()
{
    const QString html = m_english[QStringLiteral("protocols.html")];
    QVERIFY(html.contains(QLatin1String("<h4 id=\"gosgd.p_min\">")));
    QCOMPARE(matchesIn(html, "id=\"gosgd-rr.p_min\"[^>]*><a href=\"([^\"]*)\""),
             QStringList{QStringLiteral("#gosgd.p_min")});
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
    const QDir folder = QFileInfo(m_opened.toLocalFile()).dir();
    QCOMPARE(readPages(folder), m_japanese);
    QCOMPARE(folder.entryList(), QDir(m_home.filePath(QStringLiteral("manual/ja"))).entryList());
}

QTEST_MAIN(TestManual)

}  // namespace test_manual

#include "test_manual.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QLibraryInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>
#include <QXmlStreamReader>

namespace test_translations {

namespace {

struct Entry {
    QString context;
    QString source;
    QStringList translations;  ///< several for plural forms
    bool finished = true;
};

QList<Entry> entriesOf(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return {};
    }
    QXmlStreamReader xml(&file);
    QList<Entry> entries;
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) {
            continue;
        }
        if (xml.name() == QLatin1String("name")) {
            context = xml.readElementText();
        } else if (xml.name() == QLatin1String("source")) {
            entries.append({context, xml.readElementText(), {}, true});
        } else if (xml.name() == QLatin1String("translation")) {
            entries.last().finished = !xml.attributes().hasAttribute(QLatin1String("type"));
            const QString text = xml.readElementText(QXmlStreamReader::IncludeChildElements);
            entries.last().translations << text.trimmed();
        }
    }
    return entries;
}

/// Returns the sorted placeholders of a text: "%1 of %2" gives "%1%2".
QString placeholdersOf(const QString& text)
{
    static const QRegularExpression placeholderPattern(QStringLiteral("%([1-9]|n)"));
    QStringList placeholders;
    for (auto found = placeholderPattern.globalMatch(text); found.hasNext();) {
        placeholders << found.next().captured();
    }
    placeholders.removeDuplicates();
    placeholders.sort();
    return placeholders.join(QString());
}

}  // namespace

/// Tests that the Japanese translation is complete and uses consistent terms.
class TestTranslations : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyTextOfTheSourcesIsInTheFileAndFinished();
    void placeholdersAndLineBreaksSurviveTranslation();
    void bannedWordsAreNotUsed();
    void terminologyIsConsistent();
    void theCompiledFileIsInTheProgram();
    void commandsAreNotTranslated();
    void menusThatTextsNameExist();

private:
    /// Returns all Japanese text: the translations, the texts of scenarios and lessons, and the manual.
    [[nodiscard]] QStringList japaneseTexts() const;

    const QString m_folder = QStringLiteral(GOSSIP_SOURCE_DIR "/resources/i18n/");
};

QStringList TestTranslations::japaneseTexts() const
{
    QStringList texts;
    for (const Entry& entry : entriesOf(m_folder + QStringLiteral("gossiplab_ja.ts"))) {
        texts << entry.translations;
    }
    const QDir files(m_folder + QStringLiteral("../scenarios"));
    for (const QString& name : files.entryList({QStringLiteral("*.json")})) {
        QFile file(files.filePath(name));
        static const QRegularExpression japanese(QStringLiteral("\"ja\": \"([^\"]*)\""));
        if (!file.open(QIODevice::ReadOnly)) {
            return {};
        }
        for (auto found = japanese.globalMatch(QString::fromUtf8(file.readAll())); found.hasNext();) {
            texts << found.next().captured(1);
        }
    }
    QDirIterator lessons(m_folder + QStringLiteral("../lessons"), {QStringLiteral("ja.md")}, QDir::Files,
                         QDirIterator::Subdirectories);
    while (lessons.hasNext()) {
        QFile file(lessons.next());
        if (!file.open(QIODevice::ReadOnly)) {
            return {};
        }
        texts << QString::fromUtf8(file.readAll()).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    }
    const QDir manual(m_folder + QStringLiteral("../manual/ja"));
    for (const QString& name : manual.entryList({QStringLiteral("*.html")})) {
        QFile file(manual.filePath(name));
        if (!file.open(QIODevice::ReadOnly)) {
            return {};
        }
        texts << QString::fromUtf8(file.readAll()).split(QLatin1Char('\n'));
    }
    return texts;
}

void TestTranslations::everyTextOfTheSourcesIsInTheFileAndFinished()
{
    QTemporaryDir work;
    for (const char* language : {"ja", "en"}) {
        const QString name = QStringLiteral("gossiplab_%1.ts").arg(QLatin1String(language));
        QVERIFY(QFile::copy(m_folder + name, work.filePath(name)));
    }
    QString lupdate = QLibraryInfo::path(QLibraryInfo::LibraryExecutablesPath) + QStringLiteral("/lupdate");
    if (!QFile::exists(lupdate)) {
        lupdate = QLibraryInfo::path(QLibraryInfo::BinariesPath) + QStringLiteral("/lupdate");
    }
    QVERIFY2(QFile::exists(lupdate), qPrintable(lupdate));
    QProcess update;
    update.start(QStringLiteral("cmake"),
                 {QStringLiteral("-DROOT=" GOSSIP_SOURCE_DIR), QStringLiteral("-DLUPDATE=") + lupdate,
                  QStringLiteral("-DFOLDER=") + work.path(), QStringLiteral("-P"),
                  m_folder + QStringLiteral("update.cmake")});
    QVERIFY(update.waitForFinished(120000));
    const QByteArray complaints = update.readAllStandardError();
    QVERIFY2(update.exitCode() == 0, complaints);
    // After this warning, a text is filed under a context in which the program does not look for it.
    QVERIFY2(!complaints.contains("unknown namespace"), complaints);
    QStringList unfinished;
    for (const char* language : {"ja", "en"}) {
        const QList<Entry> entries =
            entriesOf(work.filePath(QStringLiteral("gossiplab_%1.ts").arg(QLatin1String(language))));
        QVERIFY(entries.size() > (QLatin1String(language) == QLatin1String("ja") ? 400 : 0));
        for (const Entry& entry : entries) {
            if (!entry.finished || entry.translations.value(0).isEmpty()) {
                unfinished << QStringLiteral("%1: %2: %3").arg(QLatin1String(language), entry.context, entry.source);
            }
        }
    }
    QVERIFY2(unfinished.isEmpty(), qPrintable(unfinished.join(QLatin1Char('\n'))));
}

void TestTranslations::placeholdersAndLineBreaksSurviveTranslation()
{
    const QList<Entry> entries = entriesOf(m_folder + QStringLiteral("gossiplab_ja.ts"));
    QVERIFY(!entries.isEmpty());
    for (const Entry& entry : entries) {
        const QString text = entry.translations.value(0);
        // roundedAmount() passes a number in thousands as %1, and in the ten thousands of Japanese as %2.
        const bool isAmount =
            QStringList{QStringLiteral("¥%1"), QStringLiteral("$%1"), QStringLiteral("%1 %3")}.contains(entry.source);
        const QString source = isAmount ? QString(entry.source).replace(u'1', u'2') : entry.source;
        QVERIFY2(placeholdersOf(text) == placeholdersOf(source),
                 qPrintable(entry.source + QStringLiteral(" → ") + text));
        QVERIFY2(text.count(QLatin1Char('\n')) <= entry.source.count(QLatin1Char('\n')), qPrintable(text));
    }
}

void TestTranslations::bannedWordsAreNotUsed()
{
    const QStringList banned = {QStringLiteral("エラーが発生"), QStringLiteral("不正な"), QStringLiteral("！"),
                                QStringLiteral("損失率"), QStringLiteral("精度")};
    for (const QString& text : japaneseTexts()) {
        for (const QString& word : banned) {
            QVERIFY2(!text.contains(word), qPrintable(text));
        }
    }
}

void TestTranslations::terminologyIsConsistent()
{
    // Former synonyms that must no longer be used.
    const QStringList others = {
        QStringLiteral("地図"),         QStringLiteral("マップ"),         QStringLiteral("計算機"),
        QStringLiteral("分類"),         QStringLiteral("実行フォルダー"), QStringLiteral("途中経過"),
        QStringLiteral("レッスン"),     QStringLiteral("期待値"),         QStringLiteral("無作為"),
        QStringLiteral("メモリー"),     QStringLiteral("パラメーター"),   QStringLiteral("最新へ"),
        QStringLiteral("いまに戻"),     QStringLiteral("周回"),           QStringLiteral("乱数の種"),
        QStringLiteral("統合モデル"),   QStringLiteral("平均モデル"),     QStringLiteral("手元のモデル"),
        QStringLiteral("確認用データ"), QStringLiteral("慣性"),           QStringLiteral("発言力"),
        QStringLiteral("広まりやすさ")};
    static const QRegularExpression narrowColon(QStringLiteral("[ぁ-んァ-ヶ一-龠）］」]:"));
    for (const QString& text : japaneseTexts()) {
        for (const QString& word : others) {
            QVERIFY2(!QString(text).remove(QStringLiteral("ヒートマップ")).contains(word),
                     qPrintable(word + QStringLiteral(" in: ") + text));
        }
        QVERIFY2(!text.contains(narrowColon), qPrintable(text));
    }
}

void TestTranslations::theCompiledFileIsInTheProgram()
{
    QTranslator translator;
    QVERIFY(translator.load(QStringLiteral(":/i18n/gossiplab_ja.qm")));
    QCOMPARE(translator.translate("gossip::ui::LabControls", "Disconnect"), QStringLiteral("切断"));
    QCOMPARE(translator.translate("engine", "Learning rate"), QStringLiteral("学習率"));
}

void TestTranslations::commandsAreNotTranslated()
{
    // A command is passed as an argument, because a translation would keep its old name after a change.
    for (const Entry& entry : entriesOf(m_folder + QStringLiteral("gossiplab_ja.ts"))) {
        QVERIFY2(!(entry.source + entry.translations.join(' ')).contains("gossiplab-cli"), qPrintable(entry.source));
    }
}

void TestTranslations::menusThatTextsNameExist()
{
    const QList<Entry> entries = entriesOf(m_folder + QStringLiteral("gossiplab_ja.ts"));
    QStringList menus;
    for (const Entry& entry : entries) {
        if (entry.source.contains('&')) {
            menus << QString(entry.source).remove('&');
        }
    }
    QVERIFY(!menus.contains("Run"));
    for (const Entry& entry : entries) {
        const QRegularExpressionMatch named = QRegularExpression("(\\w+) ▸").match(entry.source);
        QVERIFY2(!named.hasMatch() || menus.contains(named.captured(1)), qPrintable(entry.source));
    }
}

QTEST_GUILESS_MAIN(TestTranslations)

}  // namespace test_translations

#include "test_translations.moc"

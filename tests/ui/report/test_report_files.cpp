// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the report files by reading them back with independent programs.
#include "datasets/catalog/catalog.h"
#include "engine/scenario/provenance.h"
#include "tests/support/programs.h"
#include "tests/support/report_blocks.h"
#include "tests/support/report_folders.h"
#include "ui/report/pagination.h"
#include "ui/report/pdf_updates.h"
#include "ui/report/report_file.h"
#include "ui/report/report_language.h"
#include "ui/report/slide.h"

#include <QImage>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

namespace test_report_files {

using namespace gossip;
using namespace gossip::test;
using namespace gossip::ui;

namespace {

/// Returns the text that poppler extracts from a PDF file, or an empty string if poppler is not installed.
QString textOf(const QString& pdf)
{
    QProcess reader;
    reader.start(QStringLiteral("pdftotext"), {QStringLiteral("-layout"), pdf, QStringLiteral("-")});
    return reader.waitForFinished() ? QString::fromUtf8(reader.readAllStandardOutput()).simplified() : QString();
}

/// Whether nothing is drawn in the margins.
bool hasEmptyMargins(const QImage& page, int margin)
{
    for (int y = 0; y < page.height(); ++y) {
        for (int x = 0; x < margin; ++x) {
            if (qGray(page.pixel(x, y)) < 250 || qGray(page.pixel(page.width() - 1 - x, y)) < 250) {
                return false;
            }
        }
    }
    return !page.isNull();
}

bool hasPdfToText()
{
    return !QStandardPaths::findExecutable(QStringLiteral("pdftotext")).isEmpty();
}

QString write(const QTemporaryDir& dir, const std::string& folder, const char* name, const char* language)
{
    const Result<report::Document> document = report::buildReport(folder, datasets::infoOf);
    if (!document) {
        qFatal("%s", document.error().str().c_str());
    }
    const QString path = dir.filePath(QLatin1String(name));
    const Result<void> written = writeReport(*document, path.toStdString(), language);
    if (!written) {
        qFatal("%s", written.error().str().c_str());
    }
    return path;
}

}  // namespace

class TestReportFiles : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPdfIsReadBackInBothLanguages();
    void theTextOfAPdfIsSearchable();
    void theExportCommandWritesCharts();
    void anExtensionInCapitalsSelectsTheSameFormat();
    void aComparisonIsReadBackInBothLanguages();
    void anInterruptedRunIsReported();
    void nothingLeavesItsPage();
    void piecesThatBelongTogetherStayTogether();
    void anUnknownPdfComesBackAsItIs();
    void writeFailuresAreReported();
    void onlyBuiltInClassNamesAreTranslated();
};

void TestReportFiles::aPdfIsReadBackInBothLanguages()
{
    const QTemporaryDir dir;
    const std::string folder = runIn(dir, crashing());
    const QString english = write(dir, folder, "en.pdf", "en");
    const QString japanese = write(dir, folder, "ja.pdf", "ja");
    // The file embeds the scenario.
    const QByteArray bytes = contentOf(english.toStdString());
    QVERIFY(bytes.startsWith("%PDF-"));
    QVERIFY(bytes.contains("<lab:gossiplab>"));
    QVERIFY(bytes.contains("/Outlines"));
    if (!hasPdfToText()) {
        QSKIP("pdftotext is not installed (poppler-utils): the text is not read back");
    }
    for (const char* part : {"One of them fails", "Summary", "Down: 1", "Confusion matrix", "Setup", "Page 1 of"}) {
        QVERIFY2(textOf(english).contains(QLatin1String(part)), part);
    }
    for (const char* part : {"1台が故障", "概要", "停止中：1", "混同行列", "評価条件"}) {
        QVERIFY2(textOf(japanese).contains(QString::fromUtf8(part)), part);
    }
}

/// Each of these characters shares its glyph with a radical or another character, or has a variant that shaping would
/// select.
void TestReportFiles::theTextOfAPdfIsSearchable()
{
    if (!hasPdfToText()) {
        QSKIP("pdftotext is not installed (poppler-utils): the text is not read back");
    }
    const QTemporaryDir dir;
    const QString text = QStringLiteral("見逃し・入力・長野西工場・黄色と青 traffic–first 85 MB");
    report::Document document;
    report::addParagraph(document.blocks, ParagraphKind::headline, {{"%1", {text.toStdString()}}});
    const QString report = dir.filePath(QStringLiteral("report.pdf"));
    QVERIFY(writeReport(document, report.toStdString(), "ja"));
    QVERIFY2(textOf(report).contains(text), qPrintable(textOf(report)));
}

void TestReportFiles::theExportCommandWritesCharts()
{
    const QTemporaryDir dir;
    const std::string protocols = protocolsComparedIn(dir, {"gosgd", "allreduce"}, {1, 2, 3});
    const auto exported = [&dir](const std::string& folder, const QString& name) {
        const test::Ended ended =
            test::cli({"export", QString::fromStdString(folder), dir.filePath(name), "--language", "en"});
        return ended.code == 0 ? QString::fromUtf8(contentOf(dir.filePath(name).toStdString())) : ended.err;
    };
    const QString compared = exported(protocols, "protocols.svg");
    for (const char* text :
         {"<svg", "Training loss", "Consensus distance", "95\u00A0% confidence interval", "GoSGD", "[s]"}) {
        QVERIFY2(compared.contains(QString::fromUtf8(text)), text);
    }
    QVERIFY(!compared.contains(QString::fromStdString(
        answerOf(*report::buildReport(protocols, datasets::infoOf)).at(0).str())));  // No verdict.
    QVERIFY(exported(protocols + "/runs/gosgd-1", "run.svg").contains("Training loss"));
    exported(protocols, "protocols.png");
    QCOMPARE(QImage(dir.filePath("protocols.png")).width(), 2560);
    QVERIFY(scenarioInProvenance(QImage(dir.filePath("protocols.png")).text(kProvenanceName).toStdString()));
    QVERIFY(exported(protocols, "missing/protocols.png").contains("Cannot write"));
}

void TestReportFiles::anExtensionInCapitalsSelectsTheSameFormat()
{
    const QTemporaryDir dir;
    const QString folder = QString::fromStdString(runIn(dir, crashing()));
    for (const auto& [name, start] : {std::pair("A.PDF", "%PDF-"), std::pair("A.PNG", "\x89PNG"),
                                      std::pair("A.Svg", "<?xml"), std::pair("A.CSV", "\uFEFFtime_s,")}) {
        const Ended ended = cli({"export", folder, dir.filePath(name)});
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QVERIFY2(contentOf(dir.filePath(name).toStdString()).startsWith(start), name);
    }
}

void TestReportFiles::aComparisonIsReadBackInBothLanguages()
{
    const QTemporaryDir dir;
    const std::string folder = comparisonIn(
        dir,
        smallComparison(R"("vary": {"protocol.probability": [0.1, 1], "dataset.partition.kind": ["iid", "labels"]})"));
    const QString english = write(dir, folder, "en.pdf", "en");
    const QString japanese = write(dir, folder, "ja.pdf", "ja");
    QVERIFY(QFileInfo(english).size() > 10000);
    if (!hasPdfToText()) {
        QSKIP("pdftotext is not installed (poppler-utils): the text is not read back");
    }
    for (const char* part :
         {"Comparison of 4 variants", "Gossip probability 10", "non-IID (few classes each)", "IID (uniform)"}) {
        QVERIFY2(textOf(english).contains(QLatin1String(part)), part);
    }
    for (const char* part : {"ゴシップ確率 10", "均等（IID）"}) {
        QVERIFY2(textOf(japanese).contains(QString::fromUtf8(part)), part);
    }
    for (const QString& pdf : {english, japanese}) {  // The text uses labels, not identifiers.
        QVERIFY(!textOf(pdf).contains(QStringLiteral("gosgd (")));
    }
}

void TestReportFiles::anInterruptedRunIsReported()
{
    const QTemporaryDir dir;
    const std::string folder = runIn(dir, crashing());
    QVERIFY(QFile::remove(QString::fromStdString(folder + "/summary.json")));
    QVERIFY(QFileInfo(write(dir, folder, "broken.pdf", "en")).size() > 10000);
    if (!hasPdfToText()) {
        QSKIP("pdftotext is not installed (poppler-utils): the text is not read back");
    }
    QVERIFY(textOf(write(dir, folder, "ja.pdf", "ja")).contains(QString::fromUtf8("この実行は中断された")));
}

/// Only the header and the footer are drawn outside a page's text area.
void TestReportFiles::nothingLeavesItsPage()
{
    if (QStandardPaths::findExecutable(QStringLiteral("pdftoppm")).isEmpty()) {
        QSKIP("pdftoppm is not installed (poppler-utils): pages are not looked at");
    }
    const QTemporaryDir dir;
    const std::string folder = protocolsComparedIn(dir, {"gosgd", "easgd", "allreduce"}, {1, 2});
    for (const char* language : {"en", "ja"}) {
        const QString pdf = write(dir, folder, "pages.pdf", language);
        QProcess painter;
        painter.start(QStringLiteral("pdftoppm"), {QStringLiteral("-r"), QStringLiteral("72"), QStringLiteral("-png"),
                                                   pdf, dir.filePath(QLatin1String(language))});
        QVERIFY(painter.waitForFinished());
        const QStringList pages = QDir(dir.path()).entryList({QLatin1String(language) + QStringLiteral("-*.png")});
        QVERIFY(pages.size() > 1);
        for (const QString& name : pages) {
            QVERIFY2(hasEmptyMargins(QImage(dir.filePath(name)), 50), qPrintable(name));
        }
    }
}

void TestReportFiles::piecesThatBelongTogetherStayTogether()
{
    const auto piece = [](double height, bool staysWithNext, double least = 0.0) {
        return LayoutItem{.height = height, .minHeight = least, .gap = 10.0, .keepWithNext = staysWithNext};
    };
    // A heading stays on the same page as the content after it.
    const std::vector<LayoutItem> moved{piece(60.0, false), piece(10.0, true), piece(30.0, false)};
    QCOMPARE(paginate(moved, 100.0).size(), std::size_t(2));
    QCOMPARE(paginate(moved, 100.0)[1].size(), std::size_t(2));
    QCOMPARE(paginate(moved, 120.0).size(), std::size_t(1));
    // A figure shrinks rather than move to the next page, but not below its minimum height.
    const std::vector<LayoutItem> shrunk{piece(60.0, false), piece(50.0, false, 30.0)};
    QCOMPARE(paginate(shrunk, 100.0).size(), std::size_t(1));
    QCOMPARE(paginate(shrunk, 100.0)[0][1].height, 30.0);
    QCOMPARE(paginate(shrunk, 99.0).size(), std::size_t(2));
    // Smaller gaps avoid a last page with only a few lines.
    const std::vector<LayoutItem> few{piece(45.0, false), piece(45.0, false), piece(5.0, false)};
    QCOMPARE(paginate(few, 110.0).size(), std::size_t(2));
    QCOMPARE(paginateCompactly(few, 110.0).size(), std::size_t(1));
}

void TestReportFiles::anUnknownPdfComesBackAsItIs()
{
    const std::vector<Bookmark> one{{QStringLiteral("Title"), 0, 100.0}};
    for (const QByteArray& pdf : {QByteArray(), QByteArray("%PDF-1.7 trailer"), QByteArray("nothing of the kind")}) {
        QCOMPARE(addPdfOutline(pdf, one, QStringLiteral("en")), pdf);
        QCOMPARE(makePdfSearchable(pdf), pdf);
    }
}

void TestReportFiles::writeFailuresAreReported()
{
    const QTemporaryDir dir;
    const Result<report::Document> document = report::buildReport(runIn(dir, crashing()), datasets::infoOf);
    QVERIFY(document);
    QVERIFY(!writeReport(*document, "/nowhere/report.pdf", "en"));
}

void TestReportFiles::onlyBuiltInClassNamesAreTranslated()
{
    if (!hasPdfToText()) {
        QSKIP("pdftotext is not installed (poppler-utils): the text is not read back");
    }
    const QTemporaryDir dir;
    const auto japaneseText = [&dir](const std::string& name, const DatasetPtr& data) {
        const std::string folder = dir.path().toStdString() + "/" + name;
        Scenario scenario = crashing();
        scenario.stop.seconds = 0.1;
        (*Run::start(scenario, data, {.folder = folder, .threads = 2}))->wait();
        const Result<void> written = writeReport(*report::buildReport(folder, datasets::infoOf), folder + ".pdf", "ja");
        return written ? textOf(QString::fromStdString(folder + ".pdf")) : QString();
    };
    const ReportLanguage japanese("ja");
    const QString ring = japanese.text(LocalizedText{"%1", {translatable("ring")}});
    QCOMPARE(ring, QStringLiteral("リング"));
    QCOMPARE(japanese.text(LocalizedText{"%1", {"ring"}}), QStringLiteral("ring"));
    const LocalizedText nested{"%1", {LocalizedText{"Cannot read %1: %2", {"ring", translatable("ring")}}}};
    QCOMPARE(japanese.text(nested), QStringLiteral("ringを読み込めません：リング"));
    QCOMPARE(nested.str(), std::string("Cannot read ring: ring"));

    const QString builtIn = japaneseText("built-in", stripes());
    QVERIFY(builtIn.contains(japanese.text(LocalizedText{"rising", {}})));
    QVERIFY(!builtIn.contains(QStringLiteral("rising")));

    // The user's class "ring" has the name of a topology, and "rising" that of a built-in class.
    Dataset own = *stripes();
    own.classNames[0] = "ring";
    const QString page = japaneseText("own", std::make_shared<const Dataset>(std::move(own)));
    QVERIFY(page.contains(QRegularExpression(QStringLiteral(R"(\bring\b)"))));
    QVERIFY(page.contains(QStringLiteral("rising")));
    QVERIFY(!page.contains(ring));
}

QTEST_MAIN(TestReportFiles)

}  // namespace test_report_files

#include "test_report_files.moc"

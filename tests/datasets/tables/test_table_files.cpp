// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/inspect.h"
#include "datasets/tables/cell_numbers.h"
#include "datasets/tables/formats/workbook_numbers.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/string_utils.h"
#include "engine/run/folder/csv_builder.h"
#include "engine/run/folder/csv_reader.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/datasets/support/tables.h"
#include "tests/datasets/support/workbooks.h"

#include <QTemporaryDir>
#include <QtTest>
#include <xlsxwriter.h>

#include <algorithm>
#include <functional>

namespace test_table_files {

using namespace gossip;
using namespace gossip::datasets;

namespace {

/// Returns rows such as "51.5,21,NG", with the given separator and line end.
QByteArray dataRows(int count, const QByteArray& separator = ",", const QByteArray& end = "\n")
{
    QByteArray rows;
    for (int i = 0; i < count; ++i) {
        rows += QByteArray::number(50.5 + i * 7 % 97) + separator + QByteArray::number(20 + i % 7) + separator +
                (i % 2 == 0 ? "OK" : "NG") + end;
    }
    return rows;
}

QString rowText(const CsvTable& table, std::size_t row)
{
    QStringList cells;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        cells << QString::fromStdString(std::string(table.cell(row, column)));
    }
    return cells.join('|');
}

/// Formats a table as "names: number of rows", or returns the refusal.
QString outline(const Result<CsvTable>& table)
{
    if (!table) {
        return QString::fromStdString(table.error().str());
    }
    QStringList names;
    for (const std::string& name : table->columns) {
        names << QString::fromStdString(name);
    }
    return names.join('|') + ": " + QString::number(table->rowCount());
}

void writeMeasurements(lxw_worksheet* sheet, lxw_row_t rows)
{
    worksheet_write_string(sheet, 0, 0, "ohm", nullptr);
    worksheet_write_string(sheet, 0, 1, "result", nullptr);
    for (lxw_row_t row = 1; row <= rows; ++row) {
        worksheet_write_number(sheet, row, 0, 50.25 + row * 7 % 31, nullptr);
        worksheet_write_string(sheet, row, 1, row % 2 == 0 ? "OK" : "NG", nullptr);
    }
}

}  // namespace

/// Tests reading text files and workbooks, refusing other files, and writing safe CSV.
class TestTableFiles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theFormatIsProposed();
    void theHeaderRowCanBeChosen();
    void quotesAreChecked();
    void numbersAreReadAsShown();
    void theHeaderIsFound_data();
    void theHeaderIsFound();
    void theDecimalSignIsTheLikelyOne_data();
    void theDecimalSignIsTheLikelyOne();
    void aDittoMarkWithoutAValueIsEmpty();
    void choosesTheSheet();
    void formulasWithoutResultsAreRefused();
    void workbookCellsBecomeText();
    void theGeneralFormatIsNoDate();
    void hostileWorkbooksAreRefused();
    void otherFilesAreReadOrNamed_data();
    void otherFilesAreReadOrNamed();
    void formulaLikeCellsAreGuarded();

private:
    QByteArray workbook(const std::function<void(lxw_workbook*)>& fill) const
    {
        QFile file(m_folder.filePath("written.xlsx"));
        lxw_workbook* book = workbook_new(qPrintable(file.fileName()));
        fill(book);
        return workbook_close(book) == LXW_NO_ERROR && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;
};

void TestTableFiles::theFormatIsProposed()
{
    QVERIFY((test::readCsv("\xEF\xBB\xBFx,y\n1.5,2\n")->format == TextFormat{"UTF-8", ",", ".", 1}));
    QVERIFY((test::readCsv("x\ty\r\n1.5\t2\r\n")->format == TextFormat{"UTF-8", "tab", ".", 1}));
    const auto japanese = test::readCsv("x;\x95\x5C\n1,5;2\n");
    QVERIFY((japanese->format == TextFormat{"CP932", ";", ",", 1}));
    QCOMPARE(outline(japanese), "x|表: 1");
    const QByteArray western = "x;Qualit\xE4t\n1;2\n";
    QCOMPARE(outline(test::readCsv(western)), "a.csv: line 1 is not UTF-8. Save the file as UTF-8");
    QVERIFY(test::readCsv(western, {.encoding = "CP932"}));
    QCOMPARE(outline(test::readCsv("a;b,c\n1;2,3\n", {.separator = ","})), "a;b|c: 1");
    QCOMPARE(outline(test::readCsv("x,,x,,\n1,2,3,,\n")), "x|column 2|x (2): 1");
    QCOMPARE(outline(test::readCsv(QByteArray::fromHex("fffe78002c007900"))), "x|y: 0");
    QVERIFY(outline(test::readCsv(QByteArray::fromHex("78002c007900"))).contains("this is no text"));
}

void TestTableFiles::theHeaderRowCanBeChosen()
{
    const auto table = test::readCsv("Model,LX\n\nohm;temp;result\n" + dataRows(40, ";"), {.headerRow = 3});
    QCOMPARE(outline(table), "ohm|temp|result: 40");
    QCOMPARE(table->rowNumber(0), std::size_t(4));
    QVERIFY(table->preview[0].size() == 1);
    QVERIFY(table->preview[1].empty());
    QVERIFY(table->preview[2].size() == 3);
}

void TestTableFiles::quotesAreChecked()
{
    QCOMPARE(rowText(*test::readCsv("a,b,c\n 1 ,\"x,\"\"y\"\"\",\"two\r\nlines\"\n"), 0), "1|x,\"y\"|two lines");
    for (const char* rows : {"1,2,\"OK\n", "1,2,\"OK\n3,4,NG\n5,6,\"OK\n"}) {
        QVERIFY(outline(test::readCsv(QByteArray("a,b,c\n") + rows)).contains("row 2: a quote is not closed"));
    }
}

void TestTableFiles::numbersAreReadAsShown()
{
    for (const char* cell :
         {"1.5", "+1.5", "15e-1", ".15E+1", "１．５", "150%", "150 ％", "$1.50", "¥1.5", "1.5円", "φ1.5"}) {
        QCOMPARE(parseShownNumber(cell, '.'), std::optional(1.5));
    }
    for (const char* cell :
         {"-1,234,567.5", "▲ 1,234,567.5", "−1'234'567.5", "-\\1,234,567.5", "－１，２３４，５６７．５"}) {
        QCOMPARE(parseShownNumber(cell, '.'), std::optional(-1234567.5));
    }
    for (const char* cell : {"-1234,5", "-1.234,5", "-1\u00A0234,50 €"}) {
        QCOMPARE(parseShownNumber(cell, ','), std::optional(-1234.5));
    }
    QVERIFY(parseShownNumber("55.4%", '.') == 0.554);  // A workbook stores exactly this.
    QVERIFY(!parseShownNumber("1.5", ','));
    for (const char* cell :
         {"",        "1,15", "0,152", "1234,567", "1,2345", "5 mm", ">64", "(3)", "inf",     "nan",
          "9.9E+37", "0x10", "+-1",   "10²",      "①",      "%",    "$",   "▲",   "100 200", "1.2.3"}) {
        QVERIFY2(!parseShownNumber(cell, '.'), cell);
    }
    for (const char* cell : {"", "－", "ー", "—", "#DIV/0!", "Ｎ／Ａ"}) {
        QVERIFY2(isMissingNumber(cell), cell);
    }
    QVERIFY(!isMissingNumber("OVER"));
}

void TestTableFiles::theHeaderIsFound_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, const QByteArray& top, const QByteArray& body, const char* expected) {
        QTest::newRow(name) << top + body << QString::fromUtf8(expected);
    };
    const char* const plain = "ohm|temp|result: 40";
    row("a title with another separator", "Test, March\n\nohm;temp;result\n", dataRows(40, ";"), plain);
    row("notes as wide as the table", "Model,LX,\nDate:,May,Lee\nohm,temp,result\n", dataRows(40), plain);
    row("Excel's hint", "sep=;\nohm;temp;result\n", dataRows(40, ";"), plain);
    row("a long preamble", QByteArray("gain,7\n").repeated(60) + "ohm,temp,result\n", dataRows(400),
        "ohm|temp|result: 400");
    row("units", "ohm,temp,result\nΩ,°C,\n", dataRows(40), "ohm|temp|result: 41");
    row("numbers as names", "Spectra,,\n400,410,result\n", dataRows(40), "400|410|result: 40");
    row("a first row without numbers", "ohm,temp,result\nn/a,n/a,NG\n", dataRows(40), "ohm|temp|result: 41");
    row("row names", ",file,label\n", "0,a.png,OK\n1,b.png,NG\n", "column 1|file|label: 2");
    row("a list", "Record,March,\nfile,label,site\n", "1.png,OK,A\n2.png,NG,B\n3.png,NG,B\n", "file|label|site: 3");
    row("only text", "color,shape,class\n", "red,round,OK\nblue,flat,NG\n", "color|shape|class: 2");
    row("two rows", "size,,result\nwidth,height,\n", dataRows(40), "width|height|result: 40");
}

void TestTableFiles::theHeaderIsFound()
{
    QFETCH(QByteArray, text);
    QTEST(outline(test::readCsv(text)), "expected");
}

void TestTableFiles::theDecimalSignIsTheLikelyOne_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("expected");  // The first column, and a question mark if the user is asked.
    const auto row = [](const char* name, const QByteArray& text, const QString& expected) {
        QTest::newRow(name) << text << expected;
    };
    row("thousands among points", "a,b\n\"1,488\",2.5\n987,3\n", "1488 987");
    row("nothing but thousands", "a,b\n\"1,488\",2\n987,3\n", "1488 987?");
    row("thousands among commas", "a;b\n1.488;2,5\n987;3\n", "1488 987");
    row("three decimals", "a;b\n1,488;2,5\n2;3\n", "1.488 2");
    row("nothing but three decimals", "a;b\n1,488;2\n1,502;3\n", "1.488 1.502?");
    row("a comma among whole numbers", "a;b\n1,488;2,5\n987;3\n", "none 987");
    row("a mistyped point", "a,b\n\"12,500\",2\n12.4,3\n12.7,3\n", "none 12.4 12.7");
    row("a mistyped comma", "a;b\n50.123;2\n50.124;3\n50,1;3\n", "50.123 50.124 none?");
    row("the usual point", "a,b\n1.488,2\n987,3\n", "1.488 987");
}

void TestTableFiles::theDecimalSignIsTheLikelyOne()
{
    QFETCH(QByteArray, text);
    const auto table = test::readCsv(text);
    QStringList numbers;
    for (std::size_t row = 0; row < table->rowCount(); ++row) {
        const std::optional<double> number = table->number(row, 0);
        numbers << (number ? QString::number(*number) : "none");
    }
    QTEST(numbers.join(' ') + (table->ambiguousNumber.empty() ? "" : "?"), "expected");
}

void TestTableFiles::aDittoMarkWithoutAValueIsEmpty()
{
    const auto table = test::readCsv("x,site\n1,〃\n2,A\n3,\n4,〃\n");
    QCOMPARE(rowText(*table, 0), "1|");
    QCOMPARE(rowText(*table, 3), "4|A");
}

void TestTableFiles::choosesTheSheet()
{
    const QByteArray file = workbook([](lxw_workbook* book) {
        writeMeasurements(workbook_add_worksheet(book, "測定"), 40);
        lxw_worksheet* hidden = workbook_add_worksheet(book, "Old");
        writeMeasurements(hidden, 90);
        worksheet_hide(hidden);
        writeMeasurements(workbook_add_worksheet(book, "June"), 20);
    });
    QCOMPARE(outline(test::readCsv(file)), "ohm|result: 40");
    QCOMPARE(test::readCsv(file)->sheets, (std::vector<std::string>{"測定", "June"}));
    QCOMPARE(outline(test::readCsv(file, {.sheet = "June"})), "ohm|result: 20");
    QVERIFY(outline(test::readCsv(file, {.sheet = "May"})).contains("no sheet \"May\""));
    const auto manifest = test::manifestOfTables(test::scanOfTables({{"a.xlsx", file}}), DatasetSpec());
    QCOMPARE(manifest->questions.at(0).choices.at(1).settings.at(0), std::string("dataset.import.sheet=\"June\""));
}

void TestTableFiles::formulasWithoutResultsAreRefused()
{
    const auto withResult = [this](double result) {
        return outline(test::readCsv(workbook([result](lxw_workbook* book) {
            lxw_worksheet* sheet = workbook_add_worksheet(book, nullptr);
            writeMeasurements(sheet, 20);
            worksheet_write_formula_num(sheet, 1, 0, "=1+2", nullptr, result);
        })));
    };
    QCOMPARE(withResult(3.0), "ohm|result: 20");
    QVERIFY(withResult(0.0).contains("results were not saved"));
}

void TestTableFiles::workbookCellsBecomeText()
{
    const QByteArray strings = "<si><t>判定</t><rPh sb='0' eb='2'><t>ハンテイ</t></rPh></si>"
                               "<si><r><t xml:space='preserve'>a </t></r><r><rPr/><t>&amp;_x000D_b</t></r></si>";
    const QByteArray styles = "<numFmts><numFmt numFmtId='164' formatCode='yyyy\"年\"m\"月\"d\"日\"'/>"
                              "<numFmt numFmtId='165' formatCode='[Red]0.0\" mm\"'/></numFmts>"
                              "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs><cellXfs><xf/><xf numFmtId='164'/>"
                              "<xf numFmtId='22'/><xf numFmtId='21'/><xf numFmtId='165'/><xf numFmtId='9'/></cellXfs>";
    const QByteArray cells = "<c t='s'><v>0</v></c><c t='s'><v>1</v></c><c t='inlineStr'><is><t>x</t></is></c>"
                             "<c r='E2'><v>50.100000000000001</v></c><c><v>1E5</v></c><c t='b'><v>1</v></c>"
                             "<c t='e'><f>1/0</f><v>#DIV/0!</v></c><c t='str'><f>A1</f><v>NG</v></c>"
                             "<c s='1'><v>45292</v></c><c s='2'><v>45292.75</v></c><c s='3'><v>0.5</v></c>"
                             "<c s='4'><v>10000000.123456789</v></c><c s='5'><v>0.07</v></c>";
    const auto table = test::readCsv(user_files::workbook("<row>" + QByteArray("<c t='s'><v>0</v></c>").repeated(14) +
                                                              "</row><row>" + cells + "</row>",
                                                          strings, styles));
    QVERIFY2(table, qPrintable(outline(table)));
    QCOMPARE(rowText(*table, 0), "判定|a & b|x||50.1|100000|TRUE|#DIV/0!|NG|2024-01-01|2024-01-01 18:00:00|12:00:00|"
                                 "10000000.12345679|0.07");
}

void TestTableFiles::theGeneralFormatIsNoDate()
{
    QCOMPARE(numberStyleOf("General"), NumberStyle::plain);
    QCOMPARE(numberStyleOf("Standard"), NumberStyle::plain);
}

void TestTableFiles::hostileWorkbooksAreRefused()
{
    using user_files::workbook;
    const QByteArray cell = "<c t='s'><v>0</v></c>";
    for (const QByteArray& malformed :
         {workbook("<row>" + cell + "</row>"), workbook("<row><c>"), workbook("<row r='2'/><row r='1'/>"),
          workbook("<row r='4000000000'/>"),
          workbook(QByteArray("<a>").repeated(100) + QByteArray("</a>").repeated(100)),
          workbook("<row><c><v>&e;</v></c></row>", {}, {}, "<!DOCTYPE w [<!ENTITY e SYSTEM '/etc/passwd'>]>")}) {
        QVERIFY(outline(test::readCsv(malformed)).contains("incomplete or damaged workbook"));
    }
    const QByteArray longString = "<si><t>" + QByteArray(100'000, 'x') + "</t></si>";
    for (const QByteArray& large : {workbook("<row><c r='XFD1'><v>1</v></c></row>"),
                                    workbook("<row>" + cell.repeated(4000) + "</row>", longString)}) {
        QVERIFY(outline(test::readCsv(large)).contains("a.csv, sheet \"Data\": "));
        QVERIFY(outline(test::readCsv(large)).contains(" the limit of "));
    }
}

void TestTableFiles::otherFilesAreReadOrNamed_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("refusal");  // Empty if the 40 rows are read.
    const auto row = [](const char* name, const QByteArray& content, const char* refusal = "") {
        QTest::newRow(name) << content << QString::fromUtf8(refusal);
    };
    using user_files::zip;
    const auto hex = [](const char* digits) { return QByteArray::fromHex(digits) + QByteArray(600, '\0'); };
    const QByteArray csv = "ohm,temp,result\n" + dataRows(40);
    const QByteArray book =
        workbook([](lxw_workbook* each) { writeMeasurements(workbook_add_worksheet(each, nullptr), 40); });
    row("other_files table.txt", csv);
    row("other_files book.xlsx", zip({{"[Content_Types].xml", "<Types/>"}, {"xl/workbook.xml", "<workbook/>"}}),
        "save the table as CSV");
    row("other_files set.tar.xz", hex("fd377a585a00"), "format xz, which is not supported; unpack");
    row("a.LOG", csv);
    row("a.data", csv);
    row("a.dat.gz", idxfiles::gzip(csv));
    row("text.xls", csv);
    row("a.xlsx", book);
    row("book.zip", book);
    row("packed.zip", zip({{"a.xlsx", book}, {"~$a.xlsx", "x"}, {"readme.txt", "text"}}));
    row("zip.csv", zip({{"a.csv", csv}}));
    row("locked.zip", zip({{"a.csv", csv}}, {.flags = 1}), "a.csv: it is password-protected");
    row("locked.xlsx", hex("d0cf11e0a1b11ae1"), "or it is locked");
    row("a.xls", hex("d0cf11e0a1b11ae1"), "save its table as CSV");
    row("7z.zip", hex("377abcaf271c"), "format 7z");
    row("a.rar", hex("526172211a0701"), "format RAR");
    row("a.tar.bz2", "BZh91AY&SY", "format bzip2");
    row("a.tar.zst", hex("28b52ffd"), "format Zstandard");
    row("a.ods", zip({{"META-INF/manifest.xml", "x"}}), "save its table as CSV");
    row("a.docx", zip({{"[Content_Types].xml", "x"}, {"word/media/1.png", "x"}}), "is a document");
    row("a.npz", zip({{"x.npy", "x"}}), "neither images nor tables");
    row("a.pdf", "%PDF-1.7", "is a document");
    row("a.parquet", hex("5041523115"), "in an unsupported format");
    row("pointer.csv", "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 1\n", "git lfs pull");
    row("page.zip", "<!DOCTYPE html><html>Sign in</html>", "HTML");
    row("empty.zip", "", "is empty");
    row("a.bin", hex("01020304"), "in an unsupported format");
}

void TestTableFiles::otherFilesAreReadOrNamed()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, refusal);
    DatasetSpec spec;
    spec.path =
        idxfiles::write(QDir(m_folder.path()), QString::fromUtf8(QTest::currentDataTag()), content).toStdString();
    const auto import = loadWithWarnings(spec);
    const QString told = import ? QString() : QString::fromStdString(import.error().str());
    QVERIFY2(refusal.isEmpty() ? told.isEmpty() : told.contains(refusal), qPrintable(told));
    QVERIFY(!import || import->report.samples.size() == 40);
}

void TestTableFiles::formulaLikeCellsAreGuarded()
{
    const std::vector<std::string> formulas{"-2+3", "=A1",        "+1",  "@x",  "\tx",
                                            " =A1", "\u3000＝A1", "－x", "＠x", "'=A1"};
    CsvBuilder csv;
    for (const std::string& formula : formulas) {
        QCOMPARE(csvField(formula), '\'' + formula);
        csv.field(formula);
    }
    QCOMPARE(csvField("\rx"), std::string("\"'\rx\""));
    for (const std::string plain : {"-0.5", "-1e-3", "a=b", "'a", " a"}) {
        QCOMPARE(csvField(plain), plain);
    }
    // A run folder is read back with the names that were written.
    csv.endLine();
    CsvReader reader(
        idxfiles::write(QDir(m_folder.path()), "names.csv", QByteArray::fromStdString(csv.text())).toStdString());
    QVERIFY(reader.next());
    QCOMPARE(reader.fields(), formulas);
    // A Japanese Excel saves it in Shift_JIS.
    CsvReader saved(idxfiles::write(QDir(m_folder.path()), "saved.csv", "1,\x91\xE5\x8D\xE3\r\n").toStdString());
    QVERIFY(saved.next());
    QCOMPARE(saved.fields().back(), std::string("大阪"));
}

QTEST_GUILESS_MAIN(TestTableFiles)

}  // namespace test_table_files

#include "test_table_files.moc"

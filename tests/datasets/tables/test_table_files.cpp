// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"
#include "run_store/csv_builder.h"
#include "run_store/csv_reader.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/datasets/support/tables.h"
#include "tests/datasets/support/workbooks.h"

#include <QTemporaryDir>
#include <QtTest>
#include <gossip/core/string_utils.h>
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

/// Formats a table as "names: number of rows", followed by "!" if it has a serious warning; or returns the refusal.
QString outline(const Result<CsvTable>& table)
{
    if (!table) {
        return QString::fromStdString(table.error().str());
    }
    QStringList names;
    for (const std::string& name : table->columns) {
        names << QString::fromStdString(name);
    }
    return names.join('|') + ": " + QString::number(table->rowCount()) +
           (std::ranges::any_of(table->warnings, &DataWarning::serious) ? "!" : "");
}

void writeMeasurements(lxw_worksheet* sheet, lxw_row_t rows, lxw_row_t top = 0, lxw_col_t left = 0)
{
    worksheet_write_string(sheet, top, left, "ohm", nullptr);
    worksheet_write_string(sheet, top, left + 1, "result", nullptr);
    for (lxw_row_t row = 1; row <= rows; ++row) {
        worksheet_write_number(sheet, top + row, left, 50.25 + row * 7 % 31, nullptr);
        worksheet_write_string(sheet, top + row, left + 1, row % 2 == 0 ? "OK" : "NG", nullptr);
    }
}

}  // namespace

/// Tests finding the table in text files and workbooks, refusing other files, and writing safe CSV.
class TestTableFiles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findsTheTable_data();
    void findsTheTable();
    void skippedRowsAreReported();
    void strayQuotesAreReported();
    void blanksSeparateCells_data();
    void blanksSeparateCells();
    void predictionKeepsDoubtfulRows();
    void workbookCellsBecomeText();
    void mergedCellsAreResolved();
    void choosesTheSheet();
    void formulasWithoutResultsAreRaised();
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

void TestTableFiles::findsTheTable_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, const QByteArray& text, const char* expected = "ohm|temp|result: 40") {
        QTest::newRow(name) << text << QString::fromUtf8(expected);
    };
    const QByteArray head = "ohm,temp,result\n";
    const QByteArray rows = dataRows(40);
    const QByteArray half = dataRows(20);
    const QByteArray preamble = "Model,LX-100\nInterval,1 s\n\n";
    row("subtotals", head + half + "Subtotal,460,10\n" + half + "Subtotal,460,10\n");
    row("complete rows of statistics", head + half + "Average,23,0.5\n" + half);
    row("table_preamble", preamble + head + dataRows(600), "ohm|temp|result: 600");
    row("padded by Excel", "Model,LX-100,\nInterval,1,\n,,\n" + head + rows);
    row("as wide as the table", "Model,LX,A\nRange,1,10\nOperator,Sato,Day\n" + head + rows);
    row("a small table above", "gain,offset,mode\n1.0,0.5,A\n2.0,0.1,B\n\n" + head + rows);
    QByteArray settings;
    QByteArray channels = "Channel,Low,High\n";
    for (int i = 0; i < 300; ++i) {
        settings += "Setting " + QByteArray::number(i) + " = on\n";
        channels += i < 8 ? QByteArray::number(i) + ",0,10\n" : QByteArray();
    }
    row("a long preamble", settings + "ohm;temp;result\n" + dataRows(40, ";"));
    row("channel settings without a gap", channels + head + rows);
    row("sections", "[Header]\nDate,2026/01/05\n[Data]\n" + head + rows + "[End]\n");
    row("a preamble but no names", preamble + rows, "column 1|column 2|column 3: 40");
    row("comments",
        "# a, b, c\n; d\n// e,\"f\n" + head + "# Sato, day, shift\n" + half + "#50.5,20,OK\n" + half + "# end");
    row("a header that is a comment", "# made by NumPy\n# ohm,temp,result\n" + rows, "# ohm|temp|result: 40");
    row("a column called #", "#,temp,result\n" + rows, "#|temp|result: 40");
    row("error cells are data", head + "#DIV/0!,20,OK\n" + rows + "#N/A,20,NG\n", "ohm|temp|result: 42");
    row("overloads are data", head + "OVER,OVER,NG\n" + rows + "OVER,ERR,NG\n", "ohm|temp|result: 42");
    row("numbered parts are data", "part,ohm,temp,result\n#1," + dataRows(40, ",", "\n#12,").chopped(4),
        "part|ohm|temp|result: 40");
    row("units", head + "Ω,℃,\n" + rows);
    row("units in brackets", head + "[Ohm],[degC],[-]\n" + rows);
    row("unknown units", head + "Ohms,Celsius,\n" + rows);
    row("limits", "No," + head + "USL,60,25,\nLSL,40,15,\n1," + dataRows(40, ",", "\n2,").chopped(2),
        "No|ohm|temp|result: 40");
    row("limits named in the last column", head + "60,25,上限\n40,15,下限値\n" + rows);
    row("a ruled line", head + "-----,-----,-----\n" + rows);
    row("two rows of names", "Width,,result\nmin,max,\n" + rows, "min|max|result: 40");
    row("equal names below groups", "Left,Right,result\nohm,ohm,\n" + rows, "Left|Right|result: 40");
    row("an index without a name", "Title\n,temp,result\n" + rows, "column 1|temp|result: 40");
    row("numbers as names", "400,410,420,class\n" + dataRows(40, ",3,").replace(",3,O", ",O").replace(",3,N", ",N"),
        "400|410|420|class: 40");
    row("concatenated logs", (preamble + head + "Ω,℃,\n" + dataRows(10) + "END\n").repeated(4));
    row("footers", head + rows + "\nAverage,23,\n合計,900,\nNG count,20\nInspected by Sato\n\x1A");
    row("a message between rows", head + half + "*** paused ***\n" + half);
    row("trailing separators", "sep=;\nohm;temp;result;;\n" + dataRows(40, ";", ";;\n"));
    row("every other line is empty", "ohm,temp,result\r\r\nΩ,℃,\r\r\n" + dataRows(40, ",", "\r\r\n"));
    row("a class that is called like a footer", head + dataRows(40).replace("NG", "End"));
    row("a rare class in the last row", head + rows + "50,20,burr\n", "ohm|temp|result: 41");
    row("another table", head + rows + "\nvolt,amp,grade\n" + half, "ohm|temp|result: 40!");
    row("a larger table below", "volt,amp,grade\n" + half + "\n" + head + rows, "ohm|temp|result: 40!");
    row("columns change their order", head + rows + "temp,ohm,result\n" + dataRows(3), "ohm|temp|result: 40!");
    row("a summary below", head + rows + "\nresult,parts\nOK,20\nNG,20\n");
    row("a list below a preamble", "Line,North\nOperator,Sato\nfile,label\na.png,OK\nb.png,NG\nc.png,OK\nd.png,NG\n",
        "file|label: 4");
    row("network paths", "file,label\n//nas/a.png,OK\n//nas/b.png,NG\n//nas/c.png,OK\n", "file|label: 3");
}

void TestTableFiles::findsTheTable()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, expected);
    QCOMPARE(outline(test::readCsv(text)), expected);
}

void TestTableFiles::strayQuotesAreReported()
{
    const auto around = [](const QByteArray& rows) {
        return outline(test::readCsv("a,b,c\n" + dataRows(10) + rows + dataRows(10)));
    };
    QCOMPARE(around("1,2,\"OK\n3,4,NG\n5,6,\"OK\n"), "a|b|c: 21!");
    QCOMPARE(around("1,\",OK\r\n3,\",NG\r\n"), "a|b|c: 21!");
    QCOMPARE(around("\"1,2,OK\n3,4,NG\n5\",6,OK\n"), "a|b|c: 21!");
    QCOMPARE(around("1,2,\"dent,\nlong, deep\"\n"), "a|b|c: 21");
}

void TestTableFiles::skippedRowsAreReported()
{
    QVERIFY(test::readCsv("ohm,temp,result\n" + dataRows(40))->warnings.empty());
    const auto table = test::readCsv("Title\n\nohm,temp,result\nΩ,℃,\n" + dataRows(40) + "Total,1,\n");
    QCOMPARE(table->rowNumber(0), std::size_t(5));
    QCOMPARE(table->warnings.size(), std::size_t(2));
    QVERIFY(table->warnings[0].text.str().ends_with("skipped: 2 (row 4, 45). The first is \"Ω, ℃\""));
    QVERIFY(table->warnings[1].text.str().starts_with("The table begins in row 3"));
}

void TestTableFiles::blanksSeparateCells_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("expected");
    QTest::addColumn<QString>("lastRow");
    const auto row = [](const char* name, const QByteArray& text, const char* expected, const char* lastRow) {
        QTest::newRow(name) << text << QString::fromUtf8(expected) << QString::fromUtf8(lastRow);
    };
    row("aligned", "  ohm [Ω]  temp result\n50.5\t\t20 OK\n  57.5     21   NG \n", "ohm [Ω]|temp|result: 2",
        "57.5|21|NG");
    row("gnuplot", "# a log\n# ohm temp result\n" + dataRows(8, " "), "# ohm|temp|result: 8", "99.5|20|NG");
    row("a list", "images/a.png  0.333   mono\nimages/b.png  1.0     poly\n", "column 1|column 2|column 3: 2",
        "images/b.png|1.0|poly");
    row("a blank in a name", "c.png 0\nd.png 0\na b.png 1\n", "column 1|column 2: 3", "a b.png|1");
    row("a blank in every name", "Image 1.png 0\nImage 2.png 1\n", "column 1|column 2: 2", "Image 2.png|1");
    row("a blank in a label", "a.png ok\nb.png ok\nc.png hair line\n", "column 1|column 2: 3", "c.png|hair line");
    row("the label first", "0 a.png\n1 b c.png\n0 d.png\n1 e f.png\n", "column 1|column 2: 4", "1|e f.png");
    row("date and time", "time ohm\n2026-01-05 10:00:00 5\n2026-01-05 10:00:01 6\n", "time|ohm: 2",
        "2026-01-05 10:00:01|6");
    row("decimal commas", "a b c\n1,5 2,5 x\n3,5 4,5 y\n", "a|b|c: 2", "3,5|4,5|y");
    row("a lost cell", "ohm temp result\n" + dataRows(8, " ") + "5 6\n", "ohm|temp|result: 9!", "5|6|");
    row("commas win", "part no,ohm\nlot 1,5\nlot 2,6\n", "part no|ohm: 2", "lot 2|6");
}

void TestTableFiles::blanksSeparateCells()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, expected);
    QFETCH(QString, lastRow);
    const auto table = test::readCsv(text);
    QCOMPARE(outline(table), expected);
    QCOMPARE(rowText(*table, table->rowCount() - 1), lastRow);
    QCOMPARE(outline(test::readCsv(text, formatOf(*table))), expected);
}

void TestTableFiles::predictionKeepsDoubtfulRows()
{
    const std::vector<std::string> inputs{"ohm", "temp"};
    const auto read = [&inputs](const QByteArray& text) {
        return outline(readCsv(test::bytesOf(text), "a", {}, inputs));
    };
    QCOMPARE(read("ohm,temp\nOVER,20\n65 Ω,20\n#DIV/0!,20\n65,20\n"), "ohm|temp: 4");
    QCOMPARE(read("ohm,temp\nopen,short\n---,---\n65,20\n64,21\n#ERR,20\nbroken,\nMAX,20\n"), "ohm|temp: 7");
    QCOMPARE(read(QByteArray("Key,1\n").repeated(50) + "ohm,temp\nΩ,℃\n# note\n65,20\nEND\n"), "ohm|temp: 1");
    QVERIFY(read("ohm,temp\n1,2\n3,4\n5,6\ntemp,ohm\n7,8\n").contains("several tables"));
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
                             "<c r='E1'><v>50.100000000000001</v></c><c><v>1E5</v></c><c t='b'><v>1</v></c>"
                             "<c t='e'><f>1/0</f><v>#DIV/0!</v></c><c t='str'><f>A1</f><v>NG</v></c>"
                             "<c s='1'><v>45292</v></c><c s='2'><v>45292.75</v></c><c s='3'><v>0.5</v></c>"
                             "<c s='4'><v>10000000.123456789</v></c><c s='5'><v>0.07</v></c>";
    const auto table =
        test::readCsv(user_files::workbook("<row>" + cells + "</row>", strings, styles), {.header = "no"});
    QVERIFY2(table, qPrintable(outline(table)));
    QCOMPARE(rowText(*table, 0), "判定|a & b|x||50.1|100000|TRUE|#DIV/0!|NG|2024-01-01|2024-01-01 18:00:00|12:00:00|"
                                 "10000000.12345679|7%");
}

void TestTableFiles::mergedCellsAreResolved()
{
    const auto table = test::readCsv(workbook([](lxw_workbook* book) {
        lxw_worksheet* sheet = workbook_add_worksheet(book, nullptr);
        worksheet_merge_range(sheet, 0, 1, 0, 5, "Inspection record", nullptr);
        worksheet_merge_range(sheet, 2, 1, 2, 2, "Left", nullptr);
        worksheet_merge_range(sheet, 2, 3, 2, 4, "Right", nullptr);
        worksheet_merge_range(sheet, 2, 5, 3, 5, "result", nullptr);
        worksheet_merge_range(sheet, 4, 5, 8, 5, "OK", nullptr);
        worksheet_merge_range(sheet, 9, 5, 13, 5, "NG", nullptr);
        for (lxw_col_t column = 1; column < 5; ++column) {
            worksheet_write_string(sheet, 3, column, column % 2 == 1 ? "min" : "max", nullptr);
            for (lxw_row_t row = 4; row < 14; ++row) {
                worksheet_write_number(sheet, row, column, row * column, nullptr);
            }
        }
    }));
    QCOMPARE(outline(table), "Left min|Left max|Right min|Right max|result: 10");
    QCOMPARE(rowText(*table, 9), "13|26|39|52|NG");
}

void TestTableFiles::choosesTheSheet()
{
    const auto sheets = [this](lxw_row_t otherRows) {
        return workbook([otherRows](lxw_workbook* book) {
            workbook_add_worksheet(book, "Empty");
            worksheet_write_string(workbook_add_worksheet(book, "Notes"), 0, 0, "Measured in May", nullptr);
            lxw_worksheet* hidden = workbook_add_worksheet(book, "Old");
            writeMeasurements(hidden, 90);
            worksheet_hide(hidden);
            writeMeasurements(workbook_add_worksheet(book, "測定"), 40, 2, 1);
            writeMeasurements(workbook_add_worksheet(book, "June"), otherRows);
        });
    };
    QCOMPARE(outline(test::readCsv(sheets(0))), "ohm|result: 40");
    QCOMPARE(formatOf(*test::readCsv(sheets(0))).sheet, std::string("測定"));
    QCOMPARE(outline(test::readCsv(sheets(20))), "ohm|result: 40!");
    QCOMPARE(outline(test::readCsv(sheets(20), {.sheet = "June"})), "ohm|result: 20");
    QCOMPARE(outline(test::readCsv(sheets(20), {.sheet = "Old"})), "ohm|result: 90");
    QVERIFY(outline(test::readCsv(sheets(0), {.sheet = "May"}))
                .contains("no sheet \"May\" in a.csv; the sheets are \"Empty\""));
}

void TestTableFiles::formulasWithoutResultsAreRaised()
{
    const auto withFormulas = [this](lxw_row_t count, double result) {
        return outline(test::readCsv(workbook([=](lxw_workbook* book) {
            lxw_worksheet* sheet = workbook_add_worksheet(book, nullptr);
            writeMeasurements(sheet, 20);
            for (lxw_row_t row = 1; row <= count; ++row) {
                worksheet_write_formula_num(sheet, row, 0, "=1+2", nullptr, result);
            }
        })));
    };
    QCOMPARE(withFormulas(20, 3.0), "ohm|result: 20");
    QCOMPARE(withFormulas(2, 0.0), "ohm|result: 20!");
    QVERIFY(withFormulas(20, 0.0).contains("column 1 (ohm) has formulas whose results were not saved"));
    QVERIFY(outline(test::readCsv(user_files::workbook("<row><c><v>1</v></c></row><row><c><f>1</f><v/></c></row>"
                                                       "<row><c><f>1</f></c></row>")))
                .contains("results were not saved"));
}

void TestTableFiles::hostileWorkbooksAreRefused()
{
    using user_files::workbook;
    const QByteArray cell = "<c t='s'><v>0</v></c>";
    for (const QByteArray& malformed :
         {workbook("<row>" + cell + "</row>"), workbook("<row><c>"), workbook("<row r='2'/><row r='1'/>"),
          workbook(QByteArray("<a>").repeated(100) + QByteArray("</a>").repeated(100)),
          workbook("<row><c><v>&e;</v></c></row>", {}, {}, "<!DOCTYPE w [<!ENTITY e SYSTEM '/etc/passwd'>]>")}) {
        QVERIFY(outline(test::readCsv(malformed)).contains("incomplete or damaged workbook"));
    }
    const QByteArray longString = "<si><t>" + QByteArray(100'000, 'x') + "</t></si>";
    for (const QByteArray& large : {workbook("<row><c r='XFD1'><v>1</v></c></row>"),
                                    workbook("<row>" + cell.repeated(4000) + "</row>", longString)}) {
        QVERIFY(outline(test::readCsv(large)).contains("is too large"));
    }
    const auto far =
        test::readCsv(workbook("<row r='4000000000'><c><v>1</v></c></row><mergeCell ref='A1:A4000000000'/>"));
    QCOMPARE(outline(far), "column 1: 1");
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
    row("both.zip", zip({{"a.csv", csv}, {"legend.xlsx", book}, {"run.log", "text"}}));
    row("zip.csv", zip({{"a.csv", csv}}));
    row("readme.zip", zip({{"readme.txt", csv}}), "contains no recognizable dataset");
    row("locked.zip", zip({{"a.csv", csv}}, {.flags = 1}), "a.csv: it is password-protected");
    row("locked.xlsx", hex("d0cf11e0a1b11ae1"), "locked with a password");
    row("a.xls", hex("d0cf11e0a1b11ae1"), "Excel 97-2003");
    row("7z.zip", hex("377abcaf271c"), "format 7z");
    row("a.rar", hex("526172211a0701"), "format RAR");
    row("a.tar.bz2", "BZh91AY&SY", "format bzip2");
    row("a.tar.zst", hex("28b52ffd"), "format Zstandard");
    row("a.z01", hex("504b0708"), "split archive");
    row("a.zip.001", zip({{"a.csv", csv}}).left(100), "split archive");
    row("last.zip", "data" + QByteArray::fromHex("504b05060200") + QByteArray(16, '\0'), "split archive");
    row("a.ods", zip({{"META-INF/manifest.xml", "x"}}), "OpenDocument");
    row("a.docx", zip({{"word/document.xml", "x"}, {"word/media/1.png", "x"}}), "Word");
    row("a.npz", zip({{"x.npy", "x"}}), "NumPy");
    row("a.npy", hex("934e554d5059"), "NumPy");
    row("a.pdf", "%PDF-1.7", "PDF");
    row("a.parquet", hex("5041523115"), "Parquet");
    row("a.h5", hex("894844460d0a"), "HDF5");
    row("a.db", "SQLite format 3" + hex(""), "SQLite");
    row("a.mp4", hex("000000186674797069736f6d"), "is a video");
    row("a.lnk", hex("4c00000001140200"), "shortcut");
    row("pointer.csv", "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 1\n", "git lfs pull");
    row("page.zip", "\n<!DOCTYPE html><html>Sign in</html>", "web page");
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
    io::CsvBuilder csv;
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
    io::CsvReader reader(
        idxfiles::write(QDir(m_folder.path()), "names.csv", QByteArray::fromStdString(csv.text())).toStdString());
    QVERIFY(reader.next());
    QCOMPARE(reader.fields(), formulas);
}

QTEST_GUILESS_MAIN(TestTableFiles)

}  // namespace test_table_files

#include "test_table_files.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/inflate.h"
#include "engine/core/text/csv_splitter.h"
#include "tests/datasets/support/user_files.h"

#include <QtTest>

#include <algorithm>
#include <span>

namespace test_file_formats {

using namespace gossip;

namespace {

std::span<const std::uint8_t> bytesOf(const QByteArray& bytes)
{
    return {reinterpret_cast<const std::uint8_t*>(bytes.data()), std::size_t(bytes.size())};
}

template <class Content>
bool holds(const Content& content, const QByteArray& expected)
{
    return content && std::ranges::equal(*content, bytesOf(expected));
}

}  // namespace

/// The CSV splitter and the decompressor that all readers share.
class TestFileFormats : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void csvLinesAreSplit_data();
    void csvLinesAreSplit();
    void quotedCellsSpanLinesUpToALimit();
    void inflatingStopsAtTheLimit();
    void inflatingDetectsDamage();
};

void TestFileFormats::csvLinesAreSplit_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("cells");
    QTest::addColumn<bool>("wellFormed");
    const auto row = [](const char* name, const char* line, const char* cells, bool wellFormed) {
        QTest::newRow(name) << line << cells << wellFormed;
    };
    row("empty", "", "[]", true);
    row("empty cells", ",a,", "[][a][]", true);
    row("quotes", R"("a,b","c""d",e"f,"")", R"([a,b][c"d][e"f][])", true);
    row("spaces kept", " a , b", "[ a ][ b]", true);
    row("text after the quote", R"("a"b,c)", "[ab][c]", false);
    row("unclosed quote", R"(a,"b,c)", "[a][b,c]", false);
    row("line break", "a\rb,c", "[a\rb,c]", false);
}

void TestFileFormats::csvLinesAreSplit()
{
    QFETCH(QString, line);
    const CsvLine split = splitCsvLine(line.toStdString());
    std::string cells;
    for (const std::string& cell : split.cells) {
        cells += "[" + cell + "]";
    }
    QTEST(QString::fromStdString(cells), "cells");
    QTEST(split.wellFormed, "wellFormed");
}

void TestFileFormats::quotedCellsSpanLinesUpToALimit()
{
    std::string buffer;
    const std::string_view csv = "x;\"a\nb\"\ny";
    const CsvCell cell = readCsvCell(csv, 2, ';', buffer, 4);
    QCOMPARE(std::string(cell.text), std::string("a\nb"));
    QCOMPARE(cell.end, std::size_t{7});
    QVERIFY(readCsvCell(csv, 2, ';', buffer, 3).quotes == CsvCell::Quotes::unclosed);
}

void TestFileFormats::inflatingStopsAtTheLimit()
{
    for (const qsizetype size : {1, 65536, 200'000}) {
        const QByteArray content(size, 'x');
        const QByteArray twoMembers = idxfiles::gzip(content).repeated(2) + "ignored";
        QVERIFY(holds(inflateAll(bytesOf(twoMembers), 2 * size), content + content));
        QVERIFY(!inflateAll(bytesOf(twoMembers), 2 * size - 1));
    }
}

void TestFileFormats::inflatingDetectsDamage()
{
    const QByteArray gzip = idxfiles::gzip("some text");
    for (qsizetype size = 0; size < gzip.size(); ++size) {
        QVERIFY(!inflateAll(bytesOf(gzip.left(size)), 100));
    }
    QVERIFY(!inflateAll(bytesOf(gzip.chopped(1) + 'x'), 100));
    QVERIFY(!inflateAll(bytesOf(qCompress("some text").mid(4)), 100));
}

QTEST_GUILESS_MAIN(TestFileFormats)

}  // namespace test_file_formats

#include "test_file_formats.moc"

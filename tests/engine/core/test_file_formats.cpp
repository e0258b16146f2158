// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/zip_archive.h"
#include "engine/core/inflate.h"
#include "engine/core/text/csv_splitter.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/zip_member.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <QtTest>

#include <atomic>
#include <ctime>
#include <thread>

namespace test_file_formats {

using namespace gossip;
using user_files::littleEndianBytes;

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

/// Returns an archive whose central directory lists its only file \p times times, and claims \p claimed entries.
QByteArray overlappingZip(const QByteArray& content, int times, int claimed)
{
    const QByteArray single = user_files::zip({{"a", content}}).chopped(22);
    const QByteArray data = single.chopped(47);
    const QByteArray directory = single.right(47).repeated(times);
    return data + directory + QByteArray("PK\5\6") + QByteArray(4, '\0') +
           littleEndianBytes(std::uint16_t(claimed)).repeated(2) + littleEndianBytes(std::uint32_t(directory.size())) +
           littleEndianBytes(std::uint32_t(data.size())) + QByteArray(2, '\0');
}

}  // namespace

/// The CSV splitter, the decompressor and the zip reader that all readers share.
class TestFileFormats : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void csvLinesAreSplit_data();
    void csvLinesAreSplit();
    void quotedCellsSpanLinesUpToALimit();
    void inflatingStopsAtTheLimit();
    void inflatingDetectsDamage();
    void zipEntriesKeepTheirRawNamesAndTimes();
    void hostileZipDirectoriesAreRefused();
    void zipContentMustMatchItsEntry();
    void zipArchivesAreReadFromSeveralThreads();

private:
    [[nodiscard]] std::string written(const QByteArray& bytes) const
    {
        return idxfiles::write(QDir(m_folder.path()), "a.zip", bytes).toStdString();
    }
    [[nodiscard]] QString refusal(const QByteArray& bytes, std::size_t maxEntries) const
    {
        const auto archive = ZipArchive::open(written(bytes), maxEntries);
        return archive ? QString() : QString::fromStdString(archive.error().str());
    }

    QTemporaryDir m_folder;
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

void TestFileFormats::zipEntriesKeepTheirRawNamesAndTimes()
{
    qputenv("TZ", "JST-9");
    tzset();
    const auto restore = qScopeGuard([] { qunsetenv("TZ"); });
    const auto archive =
        ZipArchive::open(written("prefix" + user_files::zip({{"\x95\x5C", "abc"}, {"b", ""}}) + "end"), 2);
    QVERIFY(archive);
    const ZipEntry& entry = (*archive)->entries().front();
    QCOMPARE(std::string(entry.name), std::string("\x95\x5C"));
    QCOMPARE(entry.modifiedS, std::int64_t{1'735'689'600});  // 2025-01-01 00:00
    QVERIFY(holds((*archive)->read(0), "abc"));
    QVERIFY(holds((*archive)->read(1), ""));
}

void TestFileFormats::hostileZipDirectoriesAreRefused()
{
    QCOMPARE(refusal(overlappingZip("x", 3, 3), 3), QString());
    QVERIFY(refusal(overlappingZip("x", 3, 3), 2).endsWith("contains more than 2 files"));
    QVERIFY(refusal(overlappingZip("x", 100, 1), 2).endsWith("contains more than 2 files"));
    QVERIFY(refusal(overlappingZip("x", 65537, 1), 65536).endsWith("contains more than 65536 files"));
    // libzip would also load the directory of the first end record.
    QVERIFY(refusal(overlappingZip("x", 100, 100) + user_files::zip({}), 2).endsWith("contains more than 2 files"));
    QVERIFY(refusal(overlappingZip(QByteArray(1'000'000, 'x'), 10, 10), 10).endsWith("damaged or malicious"));
    QVERIFY(refusal("", 10).contains("is not a zip archive"));
}

void TestFileFormats::zipContentMustMatchItsEntry()
{
    const user_files::Files files{{"a", "content"}};
    QCOMPARE(test::zipMember(written(user_files::zip(files)), "a"), std::string("content"));
    for (const bool packed : {false, true}) {
        QByteArray wrongChecksum = user_files::zip(files, {.packed = packed});
        ++wrongChecksum[wrongChecksum.indexOf("PK\1\2") + 16];
        for (const QByteArray& bytes : {wrongChecksum, user_files::zip(files, {.packed = packed, .claimedSize = 6}),
                                        user_files::zip(files, {.packed = packed, .claimedSize = 8})}) {
            const auto archive = ZipArchive::open(written(bytes), 1);
            QVERIFY(archive);
            QVERIFY(!(*archive)->read(0));
        }
    }
}

void TestFileFormats::zipArchivesAreReadFromSeveralThreads()
{
    const user_files::Files files =
        user_files::images("a", 200, 1) + user_files::Files{{"large", QByteArray(5 << 20, 'x')}};
    const auto archive = ZipArchive::open(written(user_files::zip(files)), 1000);
    QVERIFY(archive);
    std::atomic<qsizetype> right = 0;
    std::vector<std::jthread> threads(4);
    for (std::jthread& thread : threads) {
        thread = std::jthread([&] {
            for (qsizetype i = 0; i < files.size(); ++i) {
                right += holds((*archive)->read(std::size_t(i)), files[i].content) ? 1 : 0;
            }
        });
    }
    threads.clear();
    QCOMPARE(right.load(), 4 * files.size());
}

QTEST_GUILESS_MAIN(TestFileFormats)

}  // namespace test_file_formats

#include "test_file_formats.moc"

// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/io/zip_archive.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/zip_member.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <QtTest>

#include <atomic>
#include <ctime>
#include <thread>

namespace test_zip_archive {

using namespace gossip;
using namespace gossip::datasets;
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

/// The zip reader that user datasets and workbooks share.
class TestZipArchive : public QObject {
    Q_OBJECT

private Q_SLOTS:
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

void TestZipArchive::zipEntriesKeepTheirRawNamesAndTimes()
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

void TestZipArchive::hostileZipDirectoriesAreRefused()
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

void TestZipArchive::zipContentMustMatchItsEntry()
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

void TestZipArchive::zipArchivesAreReadFromSeveralThreads()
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

QTEST_GUILESS_MAIN(TestZipArchive)

}  // namespace test_zip_archive

#include "test_zip_archive.moc"

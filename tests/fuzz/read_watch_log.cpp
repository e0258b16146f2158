// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/inference/watch_log.h"
#include "engine/core/checksum.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

namespace {

void write(const char* name, const QByteArray& content)
{
    fuzz::written(name, std::vector<std::uint8_t>(content.begin(), content.end()));
}

/// Gives each line its checksum, without which the log would ignore it.
QByteArray journalOf(const QByteArray& lines)
{
    QByteArray journal;
    for (const QByteArray& line : lines.split('\n')) {
        const std::string fields = '\t' + line.toStdString();
        journal += QByteArray::fromStdString('\n' + formatChecksum(checksum(fields)) + fields);
    }
    return journal;
}

}  // namespace

/// An input is the lines of the journal, a bar, and the CSV file as a spreadsheet may have left it.
std::vector<QByteArray> fuzz::seeds()
{
    return {
        "OK\t1,a.png,OK\t7 8 9 a.png\nNG\t2,b.png,NG\t1 2 3 b.png\t4 5 6 c.png|number,file,verdict\n1,a.png,OK\n2,b",
        "OK\t1,a.png,OK\t7 8 9 a.png|\xEF\xBB\xBF\"number\";\"file\"\r\n\"1\";\"a.png\"\r\n"};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const QByteArrayList parts = QByteArray(reinterpret_cast<const char*>(data), qsizetype(size)).split('|');
    fuzz::must(QDir(fuzz::ownFolder().path()).mkpath(QStringLiteral("log.csv.watch")));
    write("log.csv.watch/journal", journalOf(parts.first()));
    write("log.csv", parts.value(1));
    QFile csv(fuzz::ownFolder().filePath(QStringLiteral("log.csv")));
    Result<datasets::WatchLog> log = datasets::WatchLog::open(csv.fileName().toStdString(), "number,file,verdict\n");
    fuzz::must(log && log->refresh());

    // Whatever the journal held, a new image is remembered.
    const datasets::LoggedFile image{.name = "new.png", .stamp = 1, .content = 2, .origin = 9};
    const std::string row = std::to_string(log->lastNumber() + 1) + ",new.png,OK";
    fuzz::must(bool(log->append({{.verdict = "OK", .row = row, .files = {image}}})));
    fuzz::must(log->find(image.name) != nullptr);
    fuzz::must(log->nameOf(image.origin) == image.name);

    if (const Result<void> updated = log->updateCsv(); !updated) {
        fuzz::mustBeOneSentence(updated.error().message);
    }
    fuzz::must(csv.open(QIODevice::ReadOnly));
    fuzz::must(csv.readAll().startsWith(parts.value(1)));  // The user's edits stay.
    return 0;
}

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/inference/watch_log.h"

#include "datasets/io/fast_hash.h"
#include "engine/core/checksum.h"
#include "engine/core/platform/file_handle.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/version.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <functional>
#include <span>
#include <sstream>
#include <string_view>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

namespace {

constexpr const char* kWatchFolderSuffix = ".watch";
constexpr const char* kJournalFile = "/journal";
/// The first line of a journal is this and its version. One whose first line is empty has version 1.
constexpr std::string_view kJournalTitle = "gossiplab-watch-journal ";
constexpr std::uint64_t kJournalVersion = 1;

std::optional<std::uint64_t> sizeIfPresent(const std::string& path)
{
    std::error_code failure;
    const std::uint64_t bytes = fs::file_size(path, failure);
    if (failure) {
        return std::nullopt;
    }
    return bytes;
}

/// Tabs and line ends structure the journal, so no field may hold them. The slash that replaces them is in no file's
/// name, so names stay distinct.
std::string asJournalField(std::string text)
{
    std::ranges::replace_if(
        text, [](char c) { return c == '\t' || c == '\n' || c == '\r'; }, '/');
    return text;
}

std::uint64_t keyOfName(const std::string& name)
{
    const std::string stored = asJournalField(name);
    FastHash key;
    key.add(std::as_bytes(std::span(stored)));
    return key.value();
}

/// Returns the checksum, the verdict, the row and the files, separated by tabs. The line end comes first, so that a
/// line which was cut short never runs into the next one.
std::string journalLine(const LogRecord& record)
{
    std::string fields = '\t' + record.verdict + '\t' + asJournalField(record.row);
    for (const LoggedFile& file : record.files) {
        fields += '\t';
        for (const std::uint64_t hash : {file.stamp, file.content, file.origin}) {
            fields += std::to_string(hash) + ' ';
        }
        fields += asJournalField(file.name);
    }
    return '\n' + formatChecksum(checksum(fields)) + fields;
}

/// Returns an empty record for a line that is damaged or cut short.
LogRecord parseJournalLine(std::string_view line)
{
    const std::size_t start = line.find('\t');
    if (start == std::string_view::npos || line.substr(0, start) != formatChecksum(checksum(line.substr(start)))) {
        return {};
    }
    std::istringstream fields{std::string(line.substr(start + 1))};
    LogRecord record;
    std::getline(fields, record.verdict, '\t');
    std::getline(fields, record.row, '\t');
    for (LoggedFile file; fields >> file.stamp >> file.content >> file.origin;) {
        std::getline(fields.ignore(), file.name, '\t');
        record.files.push_back(file);
    }
    return record;
}

Error journalError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 cannot be reached. It records which images have been judged, so new ones wait until "
                             "it is back."),
                 {path});
}

Result<void> checkJournalVersion(const std::string& path)
{
    std::ifstream file(path, std::ios::binary);
    std::string line;
    std::uint64_t version = 0;
    if (std::getline(file, line) && line.starts_with(kJournalTitle)) {
        std::from_chars(line.data() + kJournalTitle.size(), line.data() + line.size(), version);
    }
    if (version > kJournalVersion) {
        return newerVersionError(path);
    }
    return {};
}

/// Passes each record of a journal between two offsets to \p visit, with the offset of its line.
Result<void> readJournal(const std::string& path, std::uint64_t offset, std::uint64_t end,
                         const std::function<void(const LogRecord&, std::uint64_t)>& visit)
{
    std::ifstream file(path, std::ios::binary);
    file.seekg(std::streamoff(offset));
    for (std::string line; offset < end; offset += line.size() + 1) {
        if (!std::getline(file, line)) {
            return journalError(path);
        }
        visit(parseJournalLine(line), offset);
    }
    return {};
}

/// Returns the first cell of a line, whichever separator and quotes a spreadsheet has saved it with.
std::string_view firstCellOf(std::string_view line)
{
    if (line.starts_with(kByteOrderMark)) {
        line.remove_prefix(kByteOrderMark.size());
    }
    if (line.starts_with('"')) {
        line.remove_prefix(1);
    }
    return line.substr(0, line.find_first_of("\",;\t"));
}

/// Returns 0 for a line without a number.
std::uint64_t numberOfRow(std::string_view line)
{
    const std::string_view cell = firstCellOf(line);
    std::uint64_t number = 0;
    std::from_chars(cell.data(), cell.data() + cell.size(), number);
    return number;
}

/// Writes \p text to \p file and closes it.
Result<void> writeAndClose(platform::Handle file, const std::string& path, std::string_view text, bool shouldFlush)
{
    std::error_code failure;
    if (!platform::writeAll(file, text) || (shouldFlush && !platform::flush(file))) {
        failure = platform::lastError();
    }
    if (!platform::close(file) && !failure) {
        failure = platform::lastError();
    }
    if (failure) {
        return platform::fileError(path, failure);
    }
    return {};
}

}  // namespace

Result<WatchLog> WatchLog::open(const std::string& path, std::string header)
{
    const std::string folder = path + kWatchFolderSuffix;
    const std::string journal = folder + kJournalFile;
    std::error_code failure;
    if (fs::exists(path, failure) && !fs::exists(journal, failure)) {
        return error(GOSSIP_TEXT("%1 exists, but %2 with the record of its images does not. Choose another name for "
                                 "the log, or put that folder back."),
                     {path, folder});
    }
    fs::create_directory(folder, failure);
    if (failure) {
        return platform::fileError(path, failure);
    }
    GOSSIP_TRY_ASSIGN(platform::FolderLock lock, platform::FolderLock::acquire(folder));
    // It is created only here. If it vanishes later with its drive, a new one would count every image again.
    if (!sizeIfPresent(journal)) {
        const platform::Handle file = platform::openNew(journal, /*mayExist=*/false);
        if (file == platform::kNoHandle) {
            return platform::fileError(journal, platform::lastError());
        }
        const std::string title = std::string(kJournalTitle) + std::to_string(kJournalVersion);
        GOSSIP_TRY(writeAndClose(file, journal, title, /*shouldFlush=*/true));
    }
    GOSSIP_TRY(checkJournalVersion(journal));
    return WatchLog(path, std::move(header), std::move(lock));
}

WatchLog::WatchLog(std::string path, std::string header, platform::FolderLock lock)
    : m_path(std::move(path)),
      m_journal(m_path + kWatchFolderSuffix + kJournalFile),
      m_header(std::move(header)),
      m_lock(std::move(lock)),
      m_csvBytes(sizeIfPresent(m_path))
{}

Result<void> WatchLog::refresh()
{
    const std::optional<std::uint64_t> bytes = sizeIfPresent(m_journal);
    if (!bytes) {
        return journalError(m_journal);
    }
    if (*bytes == m_index.bytes) {
        return {};
    }
    GOSSIP_TRY(checkJournalVersion(m_journal));  // A drive that comes back may bring another journal.
    m_index = {};
    m_copied.reset();
    GOSSIP_TRY(readJournal(m_journal, 0, *bytes, std::bind_front(&WatchLog::remember, this)));
    m_index.bytes = *bytes;
    return {};
}

void WatchLog::remember(const LogRecord& record, std::uint64_t offset)
{
    if (!record.row.empty()) {
        ++m_index.counts[record.verdict];
        m_index.lastNumber = std::max(m_index.lastNumber, numberOfRow(record.row));
    }
    for (const LoggedFile& file : record.files) {
        m_index.byName[keyOfName(file.name)] = {.stamp = file.stamp, .content = file.content};
        m_index.offsetByOrigin[file.origin] = offset;
    }
}

Result<void> WatchLog::append(const std::vector<LogRecord>& records)
{
    std::string text;
    std::vector<std::uint64_t> offsets;
    for (const LogRecord& record : records) {
        offsets.push_back(m_index.bytes + text.size() + 1);  // The line begins after its line end.
        text += journalLine(record);
    }
    const platform::Handle file = platform::openExisting(m_journal);
    if (file == platform::kNoHandle) {
        return platform::fileError(m_journal, platform::lastError());
    }
    GOSSIP_TRY(writeAndClose(file, m_journal, text, /*shouldFlush=*/true));
    for (std::size_t i = 0; i < records.size(); ++i) {
        remember(records[i], offsets[i]);
    }
    m_index.bytes += text.size();
    return {};
}

const WatchLog::Known* WatchLog::find(const std::string& name) const
{
    const auto found = m_index.byName.find(keyOfName(name));
    return found == m_index.byName.end() ? nullptr : &found->second;
}

std::optional<std::string> WatchLog::nameOf(std::uint64_t origin) const
{
    const auto found = m_index.offsetByOrigin.find(origin);
    if (found == m_index.offsetByOrigin.end()) {
        return std::nullopt;
    }
    std::ifstream journal(m_journal, std::ios::binary);
    std::string line;
    std::getline(journal.seekg(std::streamoff(found->second)), line);
    for (const LoggedFile& file : parseJournalLine(line).files) {
        if (file.origin == origin) {
            return file.name;
        }
    }
    return std::nullopt;
}

/// \param except  The numbers of the rows to leave out, in ascending order.
Result<std::string> WatchLog::rowsFrom(std::uint64_t offset, const std::vector<std::uint64_t>& except) const
{
    std::string rows;
    const auto collect = [&](const LogRecord& record, std::uint64_t) {
        if (!record.row.empty() && !std::ranges::binary_search(except, numberOfRow(record.row))) {
            rows += record.row + '\n';
        }
    };
    GOSSIP_TRY(readJournal(m_journal, offset, m_index.bytes, collect));
    return rows;
}

Result<std::string> WatchLog::textMissingFromCsv() const
{
    if (m_copied) {
        return rowsFrom(*m_copied, {});
    }
    std::ifstream file(m_path, std::ios::binary);
    std::vector<std::uint64_t> numbers;
    std::string line;
    while (std::getline(file, line) && !file.eof()) {
        if (numbers.empty() && firstCellOf(line) != firstCellOf(m_header)) {
            return error(GOSSIP_TEXT("%1 no longer begins with the column “number”. Put that column first again, or "
                                     "rename the file; no row is lost."),
                         {m_path});
        }
        numbers.push_back(numberOfRow(line));
    }
    if (!file.eof()) {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {m_path, std::make_error_code(std::errc::io_error).message()});
    }
    const std::string header = numbers.empty() ? m_header : "";
    std::ranges::sort(numbers);
    GOSSIP_TRY_ASSIGN(const std::string rows, rowsFrom(0, numbers));
    // `line` now holds what follows the last line end. If a kill has cut a row short, that row is completed.
    const std::string missing = header + rows;
    if (missing.starts_with(line)) {
        return missing.substr(line.size());
    }
    numbers.insert(std::ranges::lower_bound(numbers, numberOfRow(line)), numberOfRow(line));
    GOSSIP_TRY_ASSIGN(const std::string otherRows, rowsFrom(0, numbers));
    return '\n' + otherRows;
}

Result<void> WatchLog::updateCsv()
{
    const std::optional<std::uint64_t> bytes = sizeIfPresent(m_path);
    if (bytes != m_csvBytes) {  // The other program may still be saving it.
        m_csvBytes = bytes;
        m_copied.reset();
        return {};
    }
    if (m_copied == m_index.bytes) {
        return {};
    }
    const platform::Handle file =
        bytes ? platform::openExisting(m_path) : platform::openNew(m_path, /*mayExist=*/false);
    if (file == platform::kNoHandle) {
        return error(GOSSIP_TEXT("%1 cannot be written (%2). If it is open in Excel, close it. Its new rows are kept, "
                                 "and are added then."),
                     {m_path, platform::lastError().message()});
    }
    const Result<std::string> missing = textMissingFromCsv();
    m_copied.reset();
    if (!missing) {
        platform::close(file);
        return missing.error();
    }
    GOSSIP_TRY(writeAndClose(file, m_path, *missing, /*shouldFlush=*/false));
    m_csvBytes = bytes.value_or(0) + missing->size();
    m_copied = m_index.bytes;
    return {};
}

}  // namespace gossip::datasets

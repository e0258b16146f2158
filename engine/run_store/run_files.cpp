// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/run_store/run_files.h>

#include "core/files.h"
#include "core/folder_lock.h"
#include "run_store/csv_headers.h"
#include "run_store/csv_reader.h"
#include "run_store/summary_reader.h"

#include <gossip/network/event_format.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/data_path.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <filesystem>
#include <iterator>
#include <set>

namespace gossip {

namespace {

using exporters::CsvReader;
using exporters::FieldReader;

constexpr std::size_t kMaxRecords = 20'000;
constexpr std::size_t kMaxWorkerRows = 400'000;  // About 60 MB.
constexpr std::size_t kMinRecords = 20;
constexpr std::size_t kMaxMetricsLines = 5'000'000;  // 28 days at two records per second.
constexpr std::size_t kMaxEvents = 20'000;
constexpr std::size_t kMaxExchanges = 100'000;
constexpr std::size_t kMaxGroupRows = 200'000;
constexpr std::size_t kMaxScenarioBytes = 1 << 20;

/// Reads an optional trailing column that older versions did not write.
std::optional<double> readTrailingOptional(FieldReader& in)
{
    return in.isDone() ? std::nullopt : in.optionalNumber();
}

std::optional<MetricsRow> parseMetricsRow(const std::vector<std::string>& fields)
{
    FieldReader in(fields);
    MetricsRow row;
    row.timeS = in.number();
    row.steps = in.count();
    row.epochs = in.number();
    for (auto* value : {&row.trainLoss, &row.testLoss, &row.testAccuracy, &row.workerAccuracyMin,
                        &row.workerAccuracyMean, &row.consensusDistance, &row.relativeConsensusDistance}) {
        *value = in.optionalNumber();
    }
    for (std::uint64_t* value : {&row.messagesSent, &row.messagesDelivered, &row.messagesLost, &row.bytesSent}) {
        *value = in.count();
    }
    row.stalenessMean = in.optionalNumber();
    row.workersAlive = int(in.integer(0, 1'000'000));
    row.samplesPerSecond = in.optionalNumber();
    row.balancedAccuracy = readTrailingOptional(in);
    row.valueMean = readTrailingOptional(in);
    return in.isDone() && row.timeS >= 0.0 ? std::optional(row) : std::nullopt;
}

std::optional<WorkerRow> parseWorkerRow(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    WorkerRow row;
    row.timeS = in.number();
    row.worker = int(in.integer(0, workers - 1));
    row.steps = in.count();
    row.trainLoss = in.optionalNumber();
    row.distanceToMean = in.optionalNumber();
    row.sumWeight = in.optionalNumber();
    row.inbox = int(in.integer(0, 1'000'000));
    row.staleness = in.optionalNumber();
    row.alive = in.integer(0, 1) == 1;
    row.speed = in.number();
    row.log2SumWeight = in.optionalNumber();
    row.testAccuracy = in.optionalNumber();
    row.probability = in.optionalNumber();
    row.value = readTrailingOptional(in);
    return in.isDone() ? std::optional(row) : std::nullopt;
}

std::optional<GroupRow> parseGroupRow(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    GroupRow row;
    row.timeS = in.number();
    row.group = in.text();
    std::string members = in.text();
    row.testAccuracy = in.number();
    row.balancedAccuracy = readTrailingOptional(in);
    for (const char* at = members.data(); at < members.data() + members.size();) {
        int worker = -1;
        const auto [end, code] = std::from_chars(at, members.data() + members.size(), worker);
        if (code != std::errc() || worker < 0 || worker >= workers || int(row.workers.size()) >= workers) {
            return std::nullopt;
        }
        row.workers.push_back(worker);
        at = end + 1;  // Skip the space.
    }
    return in.isDone() ? std::optional(row) : std::nullopt;
}

std::optional<Event> parseEventRow(const std::vector<std::string>& fields)
{
    FieldReader in(fields);
    const double timeS = in.number();
    const std::string kind = in.text();
    const std::string subject = in.text();
    const std::string detail = in.text();
    return in.isDone() ? std::optional(parseEvent(timeS, kind, subject, detail)) : std::nullopt;
}

/// Parses a sender or receiver in exchanges.csv. Older versions wrote the server as the index after the last worker.
std::optional<int> parseExchangeNode(const std::string& name, int workers)
{
    int node = kServerNode;
    if (name == "server") {
        return node;
    }
    const auto [end, code] = std::from_chars(name.data(), name.data() + name.size(), node);
    if (code != std::errc() || end != name.data() + name.size() || node < 0 || node > workers) {
        return std::nullopt;
    }
    return node == workers ? kServerNode : node;
}

std::optional<ExchangeRow> parseExchangeRow(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    const auto from = parseExchangeNode(in.text(), workers);
    const std::string receiver = in.text();
    const auto to = receiver.empty() ? std::optional(kAllPeers) : parseExchangeNode(receiver, workers);
    if (!from || !to) {
        return std::nullopt;
    }
    ExchangeRow row{.from = *from, .to = *to};
    for (std::uint64_t* value : {&row.sent, &row.delivered, &row.lost, &row.bytes}) {
        *value = in.count();
    }
    return in.isDone() ? std::optional(row) : std::nullopt;
}

/// Reads the CSV files of one run directory into a RunFiles.
class RunCsvLoader {
public:
    RunCsvLoader(const std::string& folder, RunFiles& files)
        : m_folder(folder),
          m_files(files),
          m_maxRecords(std::clamp(kMaxWorkerRows / std::size_t(files.scenario.workers.count), kMinRecords, kMaxRecords))
    {}

    Result<void> readAll()
    {
        GOSSIP_TRY(readMetrics());
        readRows("workers.csv", exporters::kWorkersHeader, [this](const auto& fields) {
            auto row = parseWorkerRow(fields, workers());
            Record* record = row ? recordAt(row->timeS) : nullptr;
            if (record != nullptr && int(record->workers.size()) < workers()) {
                record->workers.push_back(std::move(*row));
            }
            return row.has_value();
        });
        std::size_t groups = 0;
        readRows("groups.csv", exporters::kGroupsHeader, [this, &groups](const auto& fields) {
            auto row = parseGroupRow(fields, workers());
            Record* record = row ? recordAt(row->timeS) : nullptr;
            if (record != nullptr && ++groups < kMaxGroupRows && int(record->groups.size()) < workers()) {
                record->groups.push_back(std::move(*row));
                record->averagedModelAttainable = false;
            }
            return row.has_value();
        });
        collectRows("events.csv", exporters::kEventsHeader, parseEventRow, m_files.events, kMaxEvents);
        const auto exchange = [this](const auto& fields) { return parseExchangeRow(fields, workers()); };
        collectRows("exchanges.csv", exporters::kExchangesHeader, exchange, m_files.exchanges, kMaxExchanges);
        return {};
    }

private:
    [[nodiscard]] int workers() const { return m_files.scenario.workers.count; }
    [[nodiscard]] std::string path(const char* name) const { return (std::filesystem::path(m_folder) / name).string(); }

    void reportMalformedLine(const char* name, std::size_t line)
    {
        m_files.readWarnings.push_back(
            {GOSSIP_TEXT("%1, line %2: this is no line that a run writes; it and what follows was left out."),
             {name, std::to_string(line)}});
    }

    /// Calls \p handleRow with the fields of each line. Stops and reports a malformed line if it returns false.
    template <class RowHandler>
    void readRows(const char* name, const char* header, const RowHandler& handleRow)
    {
        CsvReader reader(path(name));
        if (!reader.isOpen()) {
            return;  // The directory is from an older version, or the run has not written this file yet.
        }
        bool valid = !reader.next() || reader.isHeader(header);
        while (valid && reader.next()) {
            valid = handleRow(reader.fields());
        }
        if (!valid || reader.isMalformed()) {
            reportMalformedLine(name, reader.lineNumber());
        }
    }

    template <class Row, class Read>
    void collectRows(const char* name, const char* header, const Read& read, std::vector<Row>& rows,
                     std::size_t maxRows)
    {
        readRows(name, header, [&](const auto& fields) {
            auto row = read(fields);
            if (row && rows.size() < maxRows) {
                rows.push_back(std::move(*row));
            }
            return row.has_value();
        });
    }

    Result<void> readMetrics()
    {
        CsvReader reader(path("metrics.csv"));
        if (!reader.next() || !reader.isHeader(exporters::kMetricsHeader)) {
            return error(GOSSIP_TEXT("%1 has no metrics.csv of a run; choose a folder that a run has written."),
                         {m_folder});
        }
        double lastS = -1.0;
        bool valid = true;
        std::size_t lines = 0;
        while (valid && lines < kMaxMetricsLines && reader.next()) {
            const auto row = parseMetricsRow(reader.fields());
            valid = row && row->timeS > lastS;
            if (valid) {
                lastS = row->timeS;
                ++lines;
                addDownsampled(*row);
            }
        }
        if (!valid || reader.isMalformed()) {
            reportMalformedLine("metrics.csv", reader.lineNumber());
        }
        m_files.droppedRecords = lines - m_files.records.size();
        return {};
    }

    /// Downsamples the rows: each bucket of m_stride rows yields one record, preferably one with an evaluation.
    void addDownsampled(const MetricsRow& row)
    {
        auto& records = m_files.records;
        const bool newBucket = m_rowsInBucket == 0 || records.empty();
        if (newBucket) {
            records.emplace_back().metrics = row;
        } else if (row.testAccuracy || !records.back().metrics.testAccuracy) {
            records.back().metrics = row;
        }
        m_rowsInBucket = (m_rowsInBucket + 1) % m_stride;
        if (newBucket && records.size() > m_maxRecords) {
            halveRecords();
        }
    }

    void halveRecords()
    {
        auto& records = m_files.records;
        std::vector<Record> kept;
        for (std::size_t i = 0; i < records.size(); ++i) {
            if (i % 2 == 0) {
                kept.push_back(std::move(records[i]));
            } else if (records[i].metrics.testAccuracy || !kept.back().metrics.testAccuracy) {
                kept.back() = std::move(records[i]);
            }
        }
        records = std::move(kept);
        m_stride *= 2;
        m_rowsInBucket = 1 % m_stride;
    }

    Record* recordAt(double timeS)
    {
        auto& records = m_files.records;
        const auto found = std::lower_bound(records.begin(), records.end(), timeS,
                                            [](const Record& record, double t) { return record.metrics.timeS < t; });
        return found != records.end() && found->metrics.timeS == timeS ? &*found : nullptr;
    }

    const std::string& m_folder;
    RunFiles& m_files;
    std::size_t m_maxRecords;
    std::size_t m_stride = 1;
    std::size_t m_rowsInBucket = 0;
};

}  // namespace

RunFolderState runFolderState(const std::string& folder)
{
    const auto has = [&folder](const char* name) {
        std::error_code ignored;
        return std::filesystem::exists(std::filesystem::path(folder) / name, ignored);
    };
    if (!has("scenario.json") || !has("metrics.csv")) {
        return RunFolderState::none;
    }
    if (platform::FolderLock::isHeld(folder)) {
        return RunFolderState::beingWritten;
    }
    if (has("summary.json")) {
        return RunFolderState::finished;
    }
    return has("checkpoint/state") ? RunFolderState::interrupted : RunFolderState::unsaved;
}

Result<Scenario> readFolderScenario(const std::string& folder)
{
    const auto json = platform::readFile((std::filesystem::path(folder) / "scenario.json").string(), kMaxScenarioBytes);
    if (!json) {
        return error(GOSSIP_TEXT("%1 has no scenario.json; choose a folder that a run has written."), {folder});
    }
    Result<Scenario> scenario = parseScenario(*json);
    if (scenario) {
        makePathAbsolute(scenario->dataset, folder);
    }
    return scenario;
}

Result<RunFiles> readRunFolder(const std::string& folder)
{
    Result<Scenario> scenario = readFolderScenario(folder);
    GOSSIP_TRY(scenario);
    RunFiles files;
    files.scenario = std::move(*scenario);
    files.scenario.workers.count = effectiveWorkerCount(files.scenario);
    GOSSIP_TRY(RunCsvLoader(folder, files).readAll());
    if (const auto summary = platform::readFile((std::filesystem::path(folder) / "summary.json").string(),
                                                exporters::kMaxSummaryBytes)) {
        exporters::readSummary(*summary, files);
    }
    return files;
}

}  // namespace gossip

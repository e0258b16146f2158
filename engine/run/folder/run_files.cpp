// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/run_files.h"

#include "engine/core/platform/files.h"
#include "engine/core/platform/folder_lock.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/version.h"
#include "engine/exchange/network/event_format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/cluster_result.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_migration.h"
#include "engine/run/folder/run_tables.h"
#include "engine/run/folder/summary_json.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <iterator>
#include <set>
#include <system_error>

namespace gossip {

namespace {

constexpr std::size_t kMaxRecords = 20'000;
constexpr std::size_t kMaxWorkerRows = 400'000;  // About 60 MB.
constexpr std::size_t kMinRecords = 20;
constexpr std::size_t kMaxMetricsLines = 5'000'000;  // 28 days at two records per second.
constexpr std::size_t kMaxEvents = 20'000;
constexpr std::size_t kMaxExchanges = 100'000;
constexpr std::size_t kMaxGroupRows = 200'000;
constexpr std::size_t kMaxScenarioBytes = 1 << 20;

/// Reads the CSV files of one run directory into a RunFiles.
class RunCsvLoader {
public:
    RunCsvLoader(const std::string& folder, RunFiles& files)
        : m_folder(folder),
          m_files(files),
          m_maxRecords(std::clamp(kMaxWorkerRows / std::size_t(files.scenario.workers.count), kMinRecords, kMaxRecords))
    {}

    Result<void> readAll(const std::function<void(const Event&)>& onEvent)
    {
        GOSSIP_TRY(readMetrics());
        readRows(workersTable(), [this](const WorkerRow& row) { return addWorkerRow(row); });
        readRows(latestModelsTable(), [this](const MetricsRow& row) { return addLatestScore(row); });
        readRows(groupsTable(), [this](const GroupRow& row) { return addGroupRow(row); });
        readRows(eventsTable(), [&](const EventRow& row) { return addEvent(row, onEvent); });
        readRows(exchangesTable(), [this](const ExchangeRow& row) { return addExchange(row); });
        return {};
    }

private:
    [[nodiscard]] int workers() const { return m_files.scenario.workers.count; }
    [[nodiscard]] std::string path(const char* name) const { return (std::filesystem::path(m_folder) / name).string(); }

    void reportMalformedLine(const char* name, std::size_t line)
    {
        m_files.readWarnings.push_back(
            {GOSSIP_TEXT("%1, line %2: invalid line; it and all following lines were skipped."),
             {name, std::to_string(line)}});
    }

    /// Calls \p addRow with each row. Stops and reports a malformed line if it cannot be parsed or \p addRow returns
    /// false.
    template <class Row, class AddRow>
    void readRows(const CsvSchema<Row>& table, const AddRow& addRow)
    {
        CsvReader reader(path(table.fileName));
        if (!reader.isOpen()) {
            return;  // The run has not written this file yet.
        }
        const std::optional<CsvSchema<Row>> stored = reader.next() ? table.forHeader(reader.fields()) : table;
        if (!stored) {
            reportMalformedLine(table.fileName, reader.lineNumber());
            return;
        }
        while (reader.next()) {
            const std::optional<Row> row = stored->parse(reader.fields());
            if (!row || !addRow(*row)) {
                reportMalformedLine(table.fileName, reader.lineNumber());
                return;
            }
        }
        if (reader.isMalformed()) {
            reportMalformedLine(table.fileName, reader.lineNumber());
        }
    }

    // The following functions return false for a row that does not fit the scenario. They skip, without complaint, a
    // row that exceeds a limit on memory or whose record was dropped by the downsampling.

    bool addWorkerRow(const WorkerRow& row)
    {
        if (row.worker >= workers()) {
            return false;
        }
        Record* record = recordAt(row.timeS);
        if (record != nullptr && int(record->workers.size()) < workers()) {
            record->workers.push_back(row);
        }
        return true;
    }

    bool addLatestScore(const MetricsRow& row)
    {
        if (Record* record = recordAt(row.timeS)) {
            record->metrics.latestScore = row.latestScore;
        }
        return true;
    }

    bool addGroupRow(const GroupRow& row)
    {
        const std::vector<int>& members = row.workers;
        const bool hasValidSize = !members.empty() && int(members.size()) <= workers();
        if (!hasValidSize || !std::ranges::is_sorted(members) || members.back() >= workers()) {
            return false;
        }
        Record* record = recordAt(row.timeS);
        if (record == nullptr) {
            return true;
        }
        ++m_groupRows;
        if (m_groupRows < kMaxGroupRows && int(record->groups.size()) < workers()) {
            record->groups.push_back(row);
            record->averagedModelAttainable = false;
        }
        return true;
    }

    bool addEvent(const EventRow& row, const std::function<void(const Event&)>& onEvent)
    {
        const Event event = parseEvent(row.timeS, row.kind, row.subject, row.detail);
        if (onEvent) {
            onEvent(event);
        }
        if (m_files.events.size() < kMaxEvents) {
            m_files.events.push_back(event);
        }
        return true;
    }

    bool addExchange(const ExchangeRow& row)
    {
        if (row.from == kAllPeers || row.from >= workers() || row.to >= workers()) {
            return false;
        }
        if (m_files.exchanges.size() < kMaxExchanges) {
            m_files.exchanges.push_back(row);
        }
        return true;
    }

    Result<void> readMetrics()
    {
        const CsvSchema<MetricsRow>& table = metricsTable();
        CsvReader reader(path(table.fileName));
        const auto stored = reader.next() ? table.forHeader(reader.fields()) : std::nullopt;
        if (!stored) {
            return error(GOSSIP_TEXT("%1 has no valid metrics.csv. Choose a run folder. If a spreadsheet has saved the "
                                     "file, save it again with commas."),
                         {m_folder});
        }
        double lastS = -1.0;
        bool hasInvalidRow = false;
        std::size_t lines = 0;
        while (lines < kMaxMetricsLines && reader.next()) {
            std::optional<MetricsRow> row = stored->parse(reader.fields());
            if (!row || row->timeS < 0.0 || row->timeS <= lastS) {
                hasInvalidRow = true;
                break;
            }
            if (stored->columns.size() < table.columns.size()) {
                row->version = versionOfEarlierRow(*row);
            } else if (row->version > kResultVersion) {
                return newerVersionError(m_folder);
            }
            lastS = row->timeS;
            ++lines;
            if (row->repeatsScores) {  // These scores were not measured at this time.
                row = withScoresOf(*row, {});
            }
            addDownsampled(*row);
        }
        if (hasInvalidRow || reader.isMalformed()) {
            reportMalformedLine(table.fileName, reader.lineNumber());
        }
        m_files.droppedRecords = lines - m_files.records.size();
        return {};
    }

    /// Of two rows, the later one is kept, unless only the earlier one has an evaluation.
    static bool replaces(const MetricsRow& later, const MetricsRow& earlier)
    {
        return later.testAccuracy || !earlier.testAccuracy;
    }

    /// Downsamples the rows: each bucket of m_stride rows yields one record, preferably one with an evaluation.
    void addDownsampled(const MetricsRow& row)
    {
        auto& records = m_files.records;
        const bool newBucket = m_rowsInBucket == 0 || records.empty();
        if (newBucket) {
            records.emplace_back().metrics = row;
        } else if (replaces(row, records.back().metrics)) {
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
            } else if (replaces(records[i].metrics, kept.back().metrics)) {
                kept.back() = std::move(records[i]);
            }
        }
        records = std::move(kept);
        m_stride *= 2;
        // This is called just after a row has opened a bucket, and that bucket goes on at the new stride.
        m_rowsInBucket = 1;
    }

    /// Returns null if no record was kept for this time. Comparing exactly works, because all files get the same time
    /// for one record, and CsvBuilder writes numbers without rounding.
    Record* recordAt(double timeS)
    {
        auto& records = m_files.records;
        const auto found = std::lower_bound(records.begin(), records.end(), timeS,
                                            [](const Record& record, double t) { return record.metrics.timeS < t; });
        if (found == records.end() || found->metrics.timeS != timeS) {
            return nullptr;
        }
        return &*found;
    }

    const std::string& m_folder;
    RunFiles& m_files;
    std::size_t m_maxRecords;
    std::size_t m_stride = 1;
    std::size_t m_rowsInBucket = 0;
    std::size_t m_groupRows = 0;
};

/// Adds the contents of summary.json to \p files, whose CSV files have been read, or a warning if it is not valid.
void addSummary(const std::string& text, RunFiles& files)
{
    std::optional<SummaryFile> read = parseSummary(text);
    if (!read) {
        files.readWarnings.push_back({GOSSIP_TEXT("%1 has an unexpected format and was skipped."), {"summary.json"}});
        return;
    }
    // The CSV files hold more of the last record and of the exchanges than the summary does.
    read->summary.final = files.records.empty() ? Record() : files.records.back();
    read->summary.exchanges = files.exchanges;
    if (read->summary.evaluatedWorker >= files.scenario.workers.count) {
        read->summary.evaluatedWorker.reset();
    }
    files.summary = std::move(read->summary);
    files.classNames = std::move(read->classNames);
    files.versions = std::move(read->versions);
    files.machine = std::move(read->machine);
}

}  // namespace

Result<ScenarioDocument> readFolderDocument(const std::string& folder)
{
    const auto json = platform::readFile((std::filesystem::path(folder) / "scenario.json").string(), kMaxScenarioBytes);
    if (!json) {
        return error(GOSSIP_TEXT("%1 has no scenario.json; choose a run folder."), {folder});
    }
    GOSSIP_TRY_ASSIGN(const int version, runFolderVersion(folder));
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, ScenarioDocument::parse(*json, {}, folder));
    if (version == kResultVersion) {
        return document;
    }
    return document.with(earlierTimeoutSettings(document, {document.scenario().protocol.id}));
}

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

bool clearForNewRun(const std::string& folder)
{
    namespace fs = std::filesystem;
    std::error_code failure;
    if (!fs::exists(folder, failure) || fs::is_empty(folder, failure)) {
        return true;
    }
    // A run that ends normally removes its lock file. This must be checked before acquire() creates a new one.
    const fs::path lockFile = fs::path(folder) / platform::FolderLock::kLockFileName;
    const bool wasKilled = fs::exists(lockFile, failure) || runFolderState(folder) == RunFolderState::unsaved;
    const Result<platform::FolderLock> lock = platform::FolderLock::acquire(folder);
    // A run that writes no checkpoints may have left the records of many hours.
    const Result<Scenario> earlier = readFolderScenario(folder);
    const bool ranWithoutCheckpoints = earlier && earlier->checkpointEveryS == 0.0;
    if (!wasKilled || !lock || ranWithoutCheckpoints) {
        return false;
    }
    // These are the files that a run writes before its first checkpoint.
    const std::set<fs::path> firstFiles{"scenario.json", "log.jsonl",  "metrics.csv",
                                        "workers.csv",   "events.csv", "groups.csv",
                                        "exchanges.csv", "checkpoint", "latest_models.csv"};
    std::vector<fs::path> leftovers;
    for (fs::recursive_directory_iterator entry(folder, failure), end; entry != end; entry.increment(failure)) {
        const fs::path& path = entry->path();
        if (firstFiles.contains(path.filename()) || path.extension() == ".part") {
            leftovers.push_back(path);
        } else if (path != lockFile) {
            return false;
        }
    }
    for (const fs::path& path : leftovers) {
        fs::remove_all(path, failure);
    }
    return true;
}

Result<Scenario> readFolderScenario(const std::string& folder)
{
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, readFolderDocument(folder));
    return document.scenario();
}

Result<RunFiles> readRunFolder(const std::string& folder, const std::function<void(const Event&)>& onEvent)
{
    GOSSIP_TRY_ASSIGN(ScenarioDocument document, readFolderDocument(folder));
    RunFiles files;
    files.document = std::move(document);
    files.scenario = files.document.scenario();
    files.scenario.workers.count = effectiveWorkerCount(files.scenario);
    GOSSIP_TRY(RunCsvLoader(folder, files).readAll(onEvent));
    // An event that could not be parsed keeps its name in `unknownKind`. If that names a fault, its details are
    // damaged.
    const auto isUnreadFault = [](const Event& event) { return findInterventionKind(event.unknownKind).has_value(); };
    if (std::ranges::any_of(files.events, isUnreadFault)) {
        files.readWarnings.push_back(
            {GOSSIP_TEXT("%1 has faults that are damaged. They took place, but are not shown."), {"events.csv"}});
    }
    if (const auto summary = readSummaryText(folder)) {
        addSummary(*summary, files);
    }
    std::error_code ignored;
    const bool hasClusterResult = std::filesystem::exists(folder + "/" + kClusterResultFile, ignored);
    if (hasClusterResult && !readClusterResult(folder)) {
        files.readWarnings.push_back(
            {GOSSIP_TEXT("%1 is damaged, so the results per site are unknown, and the model may be partial."),
             {kClusterResultFile}});
    }
    return files;
}

Result<void> requireWholeRunFolder(const Scenario& scenario, const std::string& folder)
{
    std::error_code ignored;
    // Only the nodes write checkpoints. The observer, which records the whole run, does not.
    if (scenario.clock == Clock::distributed && std::filesystem::exists(folder + "/checkpoint", ignored)) {
        return error(GOSSIP_TEXT("%1 holds only one PC's part of a run. Use the folder that the leader has written."),
                     {folder});
    }
    return {};
}

}  // namespace gossip

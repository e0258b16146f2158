// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/run_folder.h"

#include "core/files.h"
#include "core/folder_lock.h"
#include "run_store/csv_builder.h"
#include "run_store/csv_headers.h"
#include "run_store/diagnostics_csv.h"
#include "run_store/run_log.h"

#include <gossip/network/event_format.h>
#include <gossip/run_store/summary_writer.h>
#include <gossip/scenario/data_path.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip::exporters {

namespace {

namespace fs = std::filesystem;

void appendCsvRow(CsvBuilder& csv, const MetricsRow& row)
{
    csv.field(row.timeS)
        .field(row.steps)
        .field(row.epochs)
        .field(row.trainLoss)
        .field(row.testLoss)
        .field(row.testAccuracy);
    csv.field(row.workerAccuracyMin)
        .field(row.workerAccuracyMean)
        .field(row.consensusDistance)
        .field(row.relativeConsensusDistance);
    csv.field(row.messagesSent).field(row.messagesDelivered).field(row.messagesLost).field(row.bytesSent);
    csv.field(row.stalenessMean)
        .field(row.workersAlive)
        .field(row.samplesPerSecond)
        .field(row.balancedAccuracy)
        .field(row.valueMean)
        .endLine();
}

void appendCsvRow(CsvBuilder& csv, const WorkerRow& row)
{
    csv.field(row.timeS)
        .field(row.worker)
        .field(row.steps)
        .field(row.trainLoss)
        .field(row.distanceToMean)
        .field(row.sumWeight);
    csv.field(row.inbox).field(row.staleness).field(row.alive ? 1 : 0).field(row.speed);
    csv.field(row.log2SumWeight).field(row.testAccuracy).field(row.probability).field(row.value).endLine();
}

void appendCsvRow(CsvBuilder& csv, const GroupRow& row)
{
    std::string workers;
    for (const int worker : row.workers) {
        workers.append(workers.empty() ? "" : " ").append(std::to_string(worker));
    }
    csv.field(row.timeS).field(row.group).field(workers).field(row.testAccuracy).field(row.balancedAccuracy).endLine();
}

void appendCsvRow(CsvBuilder& csv, const std::pair<double, WeightAccount>& row)
{
    const auto& [timeS, account] = row;
    csv.field(timeS)
        .field(account.living)
        .field(account.inFlight)
        .field(account.givenUp)
        .field(account.vanished)
        .endLine();
}

std::string exchangeNodeName(int node)
{
    return node == kAllPeers ? "" : node == kServerNode ? "server" : std::to_string(node);
}

void appendCsvRow(CsvBuilder& csv, const ExchangeRow& row)
{
    csv.field(exchangeNodeName(row.from))
        .field(exchangeNodeName(row.to))
        .field(row.sent)
        .field(row.delivered)
        .field(row.lost)
        .field(row.bytes);
    csv.endLine();
}

}  // namespace

Result<LockedFolder> createLockedFolder(const std::string& folder)
{
    std::error_code code;
    const bool isNew = fs::create_directories(folder, code);
    if (code) {
        return error(GOSSIP_TEXT("The run folder %1 cannot be created: %2; choose another place"),
                     {folder, code.message()}, FailureKind::folder);
    }
    Result<platform::FolderLock> lock = platform::FolderLock::acquire(folder);
    GOSSIP_TRY(lock);
    const bool empty =
        std::all_of(fs::directory_iterator(folder, code), fs::directory_iterator(),
                    [](const auto& entry) { return entry.path().filename() == platform::FolderLock::kLockFileName; });
    if (code || !empty) {
        return error(
            GOSSIP_TEXT("The run folder %1 is not empty; a run overwrites nothing, so choose a new or an empty folder"),
            {folder});
    }
    return LockedFolder{std::move(*lock), isNew};
}

struct RunFolder::Impl {
    Impl(std::string path, platform::FolderLock folderLock, LogLevel level)
        : folder(std::move(path)),
          lock(std::move(folderLock)),
          logLevel(level)
    {}

    std::string folder;
    std::optional<platform::FolderLock> lock;
    const LogLevel logLevel;
    std::optional<RunLog> log;  // Created after the other files.
    std::optional<platform::AppendFile> metrics, workers, events, groups, instruments, layers, timeline, ledger;
    bool hasDiagnostics = false;  // True if the scenario records diagnostics.
    bool hasTimeline = false;
    bool hasLedger = false;
    int workerCount = 0;
    CsvBuilder csv;  // Reused to avoid an allocation per record.
    std::optional<Error> failure;

    std::string file(const std::string& name) const { return (fs::path(folder) / name).string(); }

    Result<void> latchError(Result<void> result)
    {
        if (!result && !failure) {
            failure = result.error();
        }
        return failure ? Result<void>(*failure) : Result<void>();
    }

    /// Describes one append-only CSV file.
    struct CsvFile {
        const char* name;
        const char* header;
        std::optional<platform::AppendFile>* file;
    };
    std::vector<CsvFile> files()
    {
        std::vector<CsvFile> all{{"metrics.csv", kMetricsHeader, &metrics},
                                 {"workers.csv", kWorkersHeader, &workers},
                                 {"events.csv", kEventsHeader, &events},
                                 {"groups.csv", kGroupsHeader, &groups}};
        if (hasDiagnostics) {
            all.push_back({"instruments.csv", kInstrumentsHeader, &instruments});
            all.push_back({"layers.csv", kLayersHeader, &layers});
        }
        if (hasTimeline) {
            all.push_back({"timeline.csv", kTimelineHeader, &timeline});
        }
        if (hasLedger) {
            all.push_back({"ledger.csv", kLedgerHeader, &ledger});
        }
        return all;
    }

    static Result<void> storeOpenedFile(Result<platform::AppendFile> opened,
                                        std::optional<platform::AppendFile>& target)
    {
        GOSSIP_TRY(opened);
        target.emplace(std::move(*opened));
        return {};
    }

    void configure(const Scenario& resolved)
    {
        hasDiagnostics = resolved.recordInstruments;
        hasTimeline = resolved.recordTimeline;
        hasLedger = resolved.clock == Clock::distributed;
        workerCount = resolved.workers.count;
    }

    Result<void> createFiles(const Scenario& resolved)
    {
        configure(resolved);
        const std::string scenario = toPortableJson(resolved, folder);
        Result<void> result = platform::writeFileAtomically(file("scenario.json"), scenario);
        for (const CsvFile& csvFile : files()) {
            if (result) {
                result = storeOpenedFile(platform::AppendFile::create(file(csvFile.name)), *csvFile.file);
            }
            if (result) {
                result = (*csvFile.file)->append(std::string(csvFile.header) + "\n");
            }
        }
        if (result) {
            log.emplace(folder, logLevel, scenario);
        }
        return result;
    }

    void removeFiles(bool folderToo)
    {
        std::error_code ignored;
        for (const CsvFile& csvFile : files()) {
            csvFile.file->reset();
            fs::remove(file(csvFile.name), ignored);
        }
        fs::remove(file("scenario.json"), ignored);
        lock.reset();
        if (folderToo) {
            fs::remove(folder, ignored);
        }
    }

    /// Appends all \p rows with a single write.
    template <class Row>
    Result<void> appendLines(platform::AppendFile& target, const std::vector<Row>& rows)
    {
        csv.clear();
        for (const Row& row : rows) {
            appendCsvRow(csv, row);
        }
        return rows.empty() ? Result<void>() : target.append(csv.text());
    }
};

RunFolder::RunFolder(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

RunFolder::~RunFolder() = default;

Result<std::unique_ptr<RunFolder>> RunFolder::create(const std::string& folder, const Scenario& resolved,
                                                     LogLevel level)
{
    Result<LockedFolder> made = createLockedFolder(folder);
    GOSSIP_TRY(made);
    auto impl = std::make_unique<Impl>(folder, std::move(made->lock), level);
    const Result<void> begun = impl->createFiles(resolved);
    if (!begun) {
        impl->removeFiles(made->isNew);
        return begun.error();
    }
    return std::unique_ptr<RunFolder>(new RunFolder(std::move(impl)));
}

Result<std::unique_ptr<RunFolder>> RunFolder::reopen(const std::string& folder, LogLevel level)
{
    Result<platform::FolderLock> lock = platform::FolderLock::acquire(folder);
    GOSSIP_TRY(lock);
    return std::unique_ptr<RunFolder>(new RunFolder(std::make_unique<Impl>(folder, std::move(*lock), level)));
}

void RunFolder::unlock()
{
    m_impl->lock.reset();
}

bool RunFolder::hasSummary() const
{
    std::error_code ignored;
    return fs::exists(m_impl->file("summary.json"), ignored);
}

RunFolder::Marks RunFolder::marks() const
{
    Marks marks{};
    const auto files = m_impl->files();
    std::transform(files.begin(), files.end(), marks.begin(),
                   [](const Impl::CsvFile& csvFile) { return (*csvFile.file)->mark(); });
    return marks;
}

Result<void> RunFolder::sync()
{
    for (const Impl::CsvFile& csvFile : m_impl->files()) {
        if (Result<void> synced = (*csvFile.file)->sync(); !synced) {
            return m_impl->latchError(std::move(synced));
        }
    }
    return {};
}

Result<void> RunFolder::resume(const Marks& marks, const Scenario& resolved)
{
    Result<void> result;
    m_impl->configure(resolved);
    const auto files = m_impl->files();
    for (std::size_t i = 0; i < files.size() && result; ++i) {
        result = platform::AppendFile::verify(m_impl->file(files[i].name), marks[i]);
    }
    for (std::size_t i = 0; i < files.size() && result; ++i) {
        result =
            Impl::storeOpenedFile(platform::AppendFile::resume(m_impl->file(files[i].name), marks[i]), *files[i].file);
    }
    if (!result) {
        return result;
    }
    std::error_code ignored;
    for (const char* name : {"summary.json", "model.onnx", "best.onnx"}) {
        fs::remove(m_impl->file(name), ignored);
    }
    const std::string scenario = toPortableJson(resolved, path());
    m_impl->log.emplace(path(), m_impl->logLevel, scenario);
    return writeFile("scenario.json", scenario);
}

Result<void> RunFolder::append(const Record& record)
{
    m_impl->log->add(record.metrics);
    if (m_impl->failure) {
        return *m_impl->failure;
    }
    // Write metrics.csv last, so that every time it lists already has its rows in the other files.
    Result<void> result = m_impl->appendLines(*m_impl->workers, record.workers);
    if (result) {
        result = m_impl->appendLines(*m_impl->groups, record.groups);
    }
    if (result && record.weights && m_impl->hasLedger) {
        result = m_impl->appendLines(*m_impl->ledger, std::vector{std::pair(record.metrics.timeS, *record.weights)});
    }
    if (result && record.diagnostics && m_impl->hasDiagnostics) {
        result = appendDiagnostics(*record.diagnostics);
    }
    if (result) {
        result = m_impl->appendLines(*m_impl->metrics, std::vector<MetricsRow>{record.metrics});
    }
    return m_impl->latchError(std::move(result));
}

Result<void> RunFolder::appendDiagnostics(const Diagnostics& diagnostics)
{
    CsvBuilder& csv = m_impl->csv;
    csv.clear();
    appendLayerRows(csv, diagnostics);
    Result<void> result = m_impl->layers->append(csv.text());
    csv.clear();
    appendDiagnosticsRow(csv, diagnostics);
    if (result) {
        result = m_impl->instruments->append(csv.text());
    }
    if (!result || !diagnostics.trajectories) {
        return result;
    }
    csv.clear();
    appendPairRows(csv, diagnostics);
    result = writeFile("pairs.csv", std::string(kPairsHeader) + "\n" + csv.text());
    csv.clear();
    appendTrajectoryRows(csv, diagnostics);
    return result ? writeFile("paths.csv", std::string(kPathsHeader) + "\n" + csv.text()) : result;
}

Result<void> RunFolder::append(const Event& event)
{
    m_impl->log->add(event);
    if (m_impl->failure) {
        return *m_impl->failure;
    }
    m_impl->csv.clear();
    m_impl->csv.field(event.timeS).field(eventKindName(event)).field(event.subject).field(event.detail).endLine();
    return m_impl->latchError(m_impl->events->append(m_impl->csv.text()));
}

Result<void> RunFolder::append(const std::vector<TimelineSpan>& spans)
{
    if (m_impl->failure) {
        return *m_impl->failure;
    }
    if (!m_impl->hasTimeline || spans.empty()) {
        return {};
    }
    CsvBuilder& csv = m_impl->csv;
    csv.clear();
    const std::size_t written = m_impl->timeline->mark().size;
    for (const TimelineSpan& span : spans) {
        if (written + csv.text().size() >= kMaxTimelineBytes) {
            break;
        }
        appendTimelineRow(csv, span, m_impl->workerCount);
    }
    return m_impl->latchError(csv.text().empty() ? Result<void>() : m_impl->timeline->append(csv.text()));
}

Result<void> RunFolder::writeExchanges(const std::vector<ExchangeRow>& rows)
{
    m_impl->csv.clear();
    for (const ExchangeRow& row : rows) {
        appendCsvRow(m_impl->csv, row);
    }
    return writeFile("exchanges.csv", std::string(kExchangesHeader) + "\n" + m_impl->csv.text());
}

Result<void> RunFolder::writeSummary(const Scenario& resolved, const Summary& summary,
                                     const std::vector<std::string>& classNames,
                                     const std::optional<Inspection>& inspection)
{
    m_impl->log->addSummary(summary);
    return m_impl->latchError(platform::writeFileAtomically(m_impl->file("summary.json"),
                                                            summaryJson(resolved, summary, classNames, inspection)));
}

Result<void> RunFolder::writeFile(const std::string& name, const std::string& bytes)
{
    if (m_impl->failure) {
        return *m_impl->failure;
    }
    return m_impl->latchError(platform::writeFileAtomically(m_impl->file(name), bytes));
}

const std::string& RunFolder::path() const
{
    return m_impl->folder;
}

}  // namespace gossip::exporters

// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/run_files.h>

#include "core/files.h"
#include "core/folder_lock.h"
#include "exporters/csv_headers.h"
#include "exporters/csv_reader.h"
#include "exporters/event_texts.h"
#include "exporters/summary_reader.h"

#include <gossip/catalogue.h>
#include <gossip/data_path.h>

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

constexpr std::size_t kMostRecords = 20'000;
constexpr std::size_t kMostWorkerRows = 400'000;  // 60 MB
constexpr std::size_t kFewestRecords = 20;
constexpr std::size_t kMostLines = 5'000'000;  // of metrics.csv: 28 days with a record every half second
constexpr std::size_t kMostEvents = 20'000;
constexpr std::size_t kMostExchanges = 100'000;
constexpr std::size_t kMostGroups = 200'000;
constexpr std::size_t kMostScenarioBytes = 1 << 20;

/// A last field that earlier versions did not write.
std::optional<double> lastOptional(FieldReader& in)
{
    return in.isDone() ? std::nullopt : in.optional();
}

std::optional<MetricsRow> metricsOf(const std::vector<std::string>& fields)
{
    FieldReader in(fields);
    MetricsRow row;
    row.timeS = in.number();
    row.steps = in.count();
    row.epochs = in.number();
    for (auto* value : {&row.trainLoss, &row.testLoss, &row.testAccuracy, &row.workerAccuracyMin,
                        &row.workerAccuracyMean, &row.consensusDistance, &row.relativeConsensusDistance}) {
        *value = in.optional();
    }
    for (std::uint64_t* value : {&row.messagesSent, &row.messagesDelivered, &row.messagesLost, &row.bytesSent}) {
        *value = in.count();
    }
    row.stalenessMean = in.optional();
    row.workersAlive = int(in.integer(0, 1'000'000));
    row.samplesPerSecond = in.optional();
    row.balancedAccuracy = lastOptional(in);
    row.valueMean = lastOptional(in);
    return in.isDone() && row.timeS >= 0.0 ? std::optional(row) : std::nullopt;
}

std::optional<WorkerRow> workerOf(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    WorkerRow row;
    row.timeS = in.number();
    row.worker = int(in.integer(0, workers - 1));
    row.steps = in.count();
    row.trainLoss = in.optional();
    row.distanceToMean = in.optional();
    row.sumWeight = in.optional();
    row.inbox = int(in.integer(0, 1'000'000));
    row.staleness = in.optional();
    row.alive = in.integer(0, 1) == 1;
    row.speed = in.number();
    row.log2SumWeight = in.optional();
    row.testAccuracy = in.optional();
    row.probability = in.optional();
    row.value = lastOptional(in);
    return in.isDone() ? std::optional(row) : std::nullopt;
}

std::optional<GroupRow> groupOf(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    GroupRow row;
    row.timeS = in.number();
    row.group = in.text();
    std::string members = in.text();
    row.testAccuracy = in.number();
    row.balancedAccuracy = lastOptional(in);
    for (const char* at = members.data(); at < members.data() + members.size();) {
        int worker = -1;
        const auto [end, code] = std::from_chars(at, members.data() + members.size(), worker);
        if (code != std::errc() || worker < 0 || worker >= workers || int(row.workers.size()) >= workers) {
            return std::nullopt;
        }
        row.workers.push_back(worker);
        at = end + 1;  // a blank
    }
    return in.isDone() ? std::optional(row) : std::nullopt;
}

std::optional<Event> eventOf(const std::vector<std::string>& fields)
{
    FieldReader in(fields);
    Event event;
    event.timeS = in.number();
    event.kind = in.text();
    event.subject = in.text();
    event.detail = in.text();
    if (!in.isDone()) {
        return std::nullopt;
    }
    exporters::interpret(event);
    return event;
}

/// Who sent or was sent to; earlier versions called the server by its number, that behind the workers'.
std::optional<int> exchangeNode(const std::string& name, int workers)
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

std::optional<ExchangeRow> exchangeOf(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    const auto from = exchangeNode(in.text(), workers);
    const std::string receiver = in.text();
    const auto to = receiver.empty() ? std::optional(kAllPeers) : exchangeNode(receiver, workers);
    if (!from || !to) {
        return std::nullopt;
    }
    ExchangeRow row{.from = *from, .to = *to};
    for (std::uint64_t* value : {&row.sent, &row.delivered, &row.lost, &row.bytes}) {
        *value = in.count();
    }
    return in.isDone() ? std::optional(row) : std::nullopt;
}

/// One folder being read.
class FolderReading {
public:
    FolderReading(const std::string& folder, RunFiles& files)
        : m_folder(folder),
          m_files(files),
          m_mostRecords(
              std::clamp(kMostWorkerRows / std::size_t(files.scenario.workers.count), kFewestRecords, kMostRecords))
    {}

    Result<void> readAll()
    {
        if (Result<void> read = readMetrics(); !read) {
            return read;
        }
        readRows("workers.csv", exporters::kWorkersHeader, [this](const auto& fields) {
            auto row = workerOf(fields, workers());
            Record* record = row ? recordAt(row->timeS) : nullptr;
            if (record != nullptr && int(record->workers.size()) < workers()) {
                record->workers.push_back(std::move(*row));
            }
            return row.has_value();
        });
        std::size_t groups = 0;
        readRows("groups.csv", exporters::kGroupsHeader, [this, &groups](const auto& fields) {
            auto row = groupOf(fields, workers());
            Record* record = row ? recordAt(row->timeS) : nullptr;
            if (record != nullptr && ++groups < kMostGroups && int(record->groups.size()) < workers()) {
                record->groups.push_back(std::move(*row));
                record->meanModelCouldExist = false;
            }
            return row.has_value();
        });
        keepRows("events.csv", exporters::kEventsHeader, eventOf, m_files.events, kMostEvents);
        const auto exchange = [this](const auto& fields) { return exchangeOf(fields, workers()); };
        keepRows("exchanges.csv", exporters::kExchangesHeader, exchange, m_files.exchanges, kMostExchanges);
        return {};
    }

private:
    [[nodiscard]] int workers() const { return m_files.scenario.workers.count; }
    [[nodiscard]] std::string path(const char* name) const { return (std::filesystem::path(m_folder) / name).string(); }

    void damaged(const char* name, std::size_t line)
    {
        m_files.damages.push_back(
            {GOSSIP_TEXT("%1, line %2: this is no line that a run writes; it and what follows was left out."),
             {name, std::to_string(line)}});
    }

    /// Calls \p take with every line's fields until it says that they are no row.
    template <class Take>
    void readRows(const char* name, const char* header, const Take& take)
    {
        CsvReader reader(path(name));
        if (!reader.isOpen()) {
            return;  // of an older version, or a run that wrote none yet
        }
        bool right = !reader.next() || reader.isHeader(header);
        while (right && reader.next()) {
            right = take(reader.fields());
        }
        if (!right || reader.isDamaged()) {
            damaged(name, reader.line());
        }
    }

    template <class Row, class Read>
    void keepRows(const char* name, const char* header, const Read& read, std::vector<Row>& rows, std::size_t most)
    {
        readRows(name, header, [&](const auto& fields) {
            auto row = read(fields);
            if (row && rows.size() < most) {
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
        bool right = true;
        std::size_t lines = 0;
        while (right && lines < kMostLines && reader.next()) {
            const auto row = metricsOf(reader.fields());
            right = row && row->timeS > lastS;
            if (right) {
                lastS = row->timeS;
                ++lines;
                keep(*row);
            }
        }
        if (!right || reader.isDamaged()) {
            damaged("metrics.csv", reader.line());
        }
        m_files.recordsLeftOut = lines - m_files.records.size();
        return {};
    }

    /// Every m_every lines share one place; an evaluation is kept before others.
    void keep(const MetricsRow& row)
    {
        auto& records = m_files.records;
        const bool newPlace = m_inPlace == 0 || records.empty();
        if (newPlace) {
            records.emplace_back().metrics = row;
        } else if (row.testAccuracy || !records.back().metrics.testAccuracy) {
            records.back().metrics = row;
        }
        m_inPlace = (m_inPlace + 1) % m_every;
        if (newPlace && records.size() > m_mostRecords) {
            thin();
        }
    }

    void thin()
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
        m_every *= 2;
        m_inPlace = 1 % m_every;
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
    std::size_t m_mostRecords;
    std::size_t m_every = 1;
    std::size_t m_inPlace = 0;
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
    if (platform::FolderLock::isTaken(folder)) {
        return RunFolderState::beingWritten;
    }
    if (has("summary.json")) {
        return RunFolderState::finished;
    }
    return has("checkpoint/state") ? RunFolderState::interrupted : RunFolderState::unsaved;
}

Result<Scenario> readFolderScenario(const std::string& folder)
{
    const auto json =
        platform::readFile((std::filesystem::path(folder) / "scenario.json").string(), kMostScenarioBytes);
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
    if (!scenario) {
        return scenario.error();
    }
    RunFiles files;
    files.scenario = std::move(*scenario);
    files.scenario.workers.count = workersInForce(files.scenario);
    if (Result<void> read = FolderReading(folder, files).readAll(); !read) {
        return read.error();
    }
    if (const auto summary = platform::readFile((std::filesystem::path(folder) / "summary.json").string(),
                                                exporters::kMostSummaryBytes)) {
        exporters::readSummary(*summary, files);
    }
    return files;
}

}  // namespace gossip

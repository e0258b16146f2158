// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_folder.h>

#include "core/files.h"
#include "experiment/race_files.h"
#include "run_store/csv_reader.h"
#include "run_store/summary_json.h"

#include <gossip/protocols/catalog.h>
#include <gossip/run_store/run_files.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <optional>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using io::CsvReader;
using SortedJson = nlohmann::json;

constexpr std::size_t kMaxRaceRuns = 5000;
constexpr std::size_t kMaxCurvePoints = 2'000'000;  // 200 MB
constexpr std::size_t kMaxRaceJsonBytes = 16 << 20;

std::string raceFilePath(const std::string& folder, const char* name)
{
    return (fs::path(folder) / name).string();
}

/// Reads a member of an untrusted JSON object. Returns \p otherwise if it is missing or has the wrong type.
template <class Value>
Value jsonMemberOr(const SortedJson& object, const char* key, Value otherwise)
{
    const auto found = object.is_object() ? object.find(key) : object.end();
    try {
        return object.is_object() && found != object.end() ? found->template get<Value>() : otherwise;
    } catch (const SortedJson::exception&) {
        return otherwise;
    }
}

/// Reads the files of one race folder into a RaceFolder.
class RaceFolderReader {
public:
    RaceFolderReader(const std::string& folder, RaceFolder& found) : m_folder(folder), m_found(found) {}

    void readAll()
    {
        readJson();
        readCsv(race::runsTable(), [this](const RaceRun& row) { return addEndedRun(row); });
        readCsv(race::curvesTable(), [this](const race::CurveRow& row) { return addCurvePoint(row); });
        findStartedRuns();
    }

private:
    [[nodiscard]] RaceRun* findOrAddRun(const std::string& protocol, std::uint64_t seed)
    {
        std::vector<RaceRun>& runs = m_found.result.runs;
        const auto found = std::find_if(runs.begin(), runs.end(), [&](const RaceRun& each) {
            return each.protocol == protocol && each.seed == seed;
        });
        if (found != runs.end()) {
            return &*found;
        }
        if (runs.size() >= kMaxRaceRuns || findProtocol(protocol) == nullptr) {
            return nullptr;
        }
        std::vector<std::string>& protocols = m_found.protocols;
        if (std::find(protocols.begin(), protocols.end(), protocol) == protocols.end()) {
            protocols.push_back(protocol);
        }
        runs.emplace_back().protocol = protocol;
        runs.back().seed = seed;
        return &runs.back();
    }

    /// Reads the list of runs, their order and the machine from race.json, which a race writes when it ends.
    void readJson()
    {
        const auto text = platform::readFile(raceFilePath(m_folder, "race.json"), kMaxRaceJsonBytes);
        const SortedJson json =
            text && text->size() <= kMaxRaceJsonBytes ? SortedJson::parse(*text, nullptr, false) : SortedJson();
        for (const SortedJson& run : jsonMemberOr(json, "runs", SortedJson::array())) {
            (void)findOrAddRun(jsonMemberOr(run, "protocol", std::string()),
                               jsonMemberOr(run, "seed", std::uint64_t(0)));
        }
        m_found.result.isComplete = jsonMemberOr(json, "is_complete", false);
        m_found.result.wallSeconds = jsonMemberOr(json, "wall_seconds", 0.0);
        m_found.versions = jsonMemberOr(json, "versions", std::string());
        m_found.machine = jsonMemberOr(json, "machine", std::string());
    }

    /// Calls \p addRow for each row of a CSV file. A line that cannot be parsed or added marks the file as damaged.
    template <class Row, class AddRow>
    void readCsv(const io::CsvTable<Row>& table, const AddRow& addRow)
    {
        CsvReader reader(raceFilePath(m_folder, table.fileName));
        if (!reader.isOpen()) {
            return;  // No run has ended yet.
        }
        bool isValid = reader.next() && table.isHeader(reader.fields());
        while (isValid && reader.next()) {
            const std::optional<Row> row = table.parse(reader.fields());
            isValid = row && addRow(*row);
        }
        if (!isValid || reader.isMalformed()) {
            m_found.warnings.push_back(
                {GOSSIP_TEXT("%1, line %2: this is no line that a race writes; it and what follows was left out."),
                 {table.fileName, std::to_string(reader.lineNumber())}});
        }
    }

    bool addEndedRun(const RaceRun& row)
    {
        RaceRun* const run = findOrAddRun(row.protocol, row.seed);
        if (run == nullptr) {
            return false;
        }
        *run = row;
        run->state = RaceRun::State::ended;
        if (const auto file = io::readSummaryFile(raceRunFolder(m_folder, row.protocol, row.seed))) {
            run->stoppedBy = file->summary.stoppedBy;
            run->hasNotLearned = file->summary.hasWarning(RunWarning::notLearned);
            run->epochs = file->summary.final.metrics.epochs;
            run->extraTransfer = file->summary.extraTransfer;
        }
        return true;
    }

    bool addCurvePoint(const race::CurveRow& row)
    {
        RaceRun* const run = findOrAddRun(row.protocol, row.seed);
        if (run == nullptr || ++m_points > kMaxCurvePoints) {
            return false;
        }
        run->curve.push_back(row);
        return true;
    }

    /// Finds the runs that an interrupted race had started: each of them has a folder.
    void findStartedRuns()
    {
        std::error_code ignored;
        std::vector<std::string> names;
        for (const auto& entry : fs::directory_iterator(fs::path(m_folder) / "runs", ignored)) {
            names.push_back(entry.path().filename().string());
        }
        std::sort(names.begin(), names.end());
        for (const std::string& name : names) {
            const std::size_t dash = name.rfind('-');
            std::uint64_t seed = 0;
            const char* const end = name.data() + name.size();
            if (dash != std::string::npos && std::from_chars(name.data() + dash + 1, end, seed).ptr == end) {
                if (RaceRun* const run = findOrAddRun(name.substr(0, dash), seed);
                    run != nullptr && run->state == RaceRun::State::queued) {
                    run->state = RaceRun::State::running;
                }
            }
        }
    }

    const std::string& m_folder;
    RaceFolder& m_found;
    std::size_t m_points = 0;
};

}  // namespace

bool isRaceFolder(const std::string& folder)
{
    std::error_code ignored;
    return fs::exists(raceFilePath(folder, "scenario.json"), ignored) &&
           !fs::exists(raceFilePath(folder, "metrics.csv"), ignored) &&
           (fs::exists(raceFilePath(folder, "race.csv"), ignored) ||
            fs::is_directory(raceFilePath(folder, "runs"), ignored));
}

Result<RaceFolder> readRaceFolder(const std::string& folder)
{
    Result<Scenario> scenario = readFolderScenario(folder);
    GOSSIP_TRY(scenario);
    RaceFolder found;
    found.scenario = std::move(*scenario);
    RaceFolderReader(folder, found).readAll();
    found.result.goal = found.scenario.effectiveTargetAccuracy();
    concludeRace(found.result, found.scenario, found.protocols, {});
    return found;
}

std::string raceRunFolder(const std::string& folder, const std::string& protocol, std::uint64_t seed)
{
    return (fs::path(folder) / "runs" / (protocol + "-" + std::to_string(seed))).string();
}

}  // namespace gossip

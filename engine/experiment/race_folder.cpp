// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_folder.h>

#include "core/files.h"
#include "experiment/race_files.h"
#include "metrics/run_state_names.h"
#include "run_store/csv_reader.h"
#include "spec/enum_names.h"

#include <gossip/protocols/catalog.h>
#include <gossip/run_store/run_files.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using exporters::CsvReader;
using exporters::FieldReader;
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
        readCsv("race.csv", race::kRunsHeader, [this](FieldReader& in) { return parseRunRow(in); });
        readCsv("curves.csv", race::kCurvesHeader, [this](FieldReader& in) { return parseCurveRow(in); });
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

    /// Calls \p parseRow for each line of a CSV file until it returns false, which marks the file as damaged.
    template <class Take>
    void readCsv(const char* name, const char* header, const Take& parseRow)
    {
        CsvReader reader(raceFilePath(m_folder, name));
        if (!reader.isOpen()) {
            return;  // No run has ended yet.
        }
        bool isValid = reader.next() && reader.isHeader(header);
        while (isValid && reader.next()) {
            FieldReader in(reader.fields());
            isValid = parseRow(in) && in.isDone();
        }
        if (!isValid || reader.isMalformed()) {
            m_found.warnings.push_back(
                {GOSSIP_TEXT("%1, line %2: this is no line that a race writes; it and what follows was left out."),
                 {name, std::to_string(reader.lineNumber())}});
        }
    }

    bool parseRunRow(FieldReader& in)
    {
        const std::string protocol = in.text();
        RaceRun* const run = findOrAddRun(protocol, in.count());
        const auto outcome = enumFromName<RunState>(in.text());
        if (run == nullptr || !outcome) {
            return false;
        }
        run->state = RaceRun::State::ended;
        run->outcome = *outcome;
        run->timeS = in.number();
        run->steps = in.count();
        run->messages = in.count();
        run->bytes = in.count();
        if (in.isEmpty()) {
            for (int i = 0; i < 5; ++i) {
                (void)in.text();
            }
        } else {
            RacePoint& at = run->target.emplace();
            at.timeS = in.number();
            at.bytes = in.count();
            at.messages = in.count();
            at.steps = in.count();
            at.waitedS = in.number();
        }
        for (int i = 0; i < 4; ++i) {
            (void)in.optionalNumber();  // These fields repeat the last point in curves.csv.
        }
        run->busiestNode = in.text();
        run->busiestNodeBytes = in.count();
        run->bottleneckNode = in.text();
        run->bottleneckShare = in.number();
        run->waitedS = in.number();
        return in.ok();
    }

    bool parseCurveRow(FieldReader& in)
    {
        const std::string protocol = in.text();
        RaceRun* const run = findOrAddRun(protocol, in.count());
        if (run == nullptr || ++m_points > kMaxCurvePoints) {
            return false;
        }
        RacePoint point;
        point.timeS = in.number();
        point.steps = in.count();
        point.epochs = in.number();
        point.messages = in.count();
        point.bytes = in.count();
        point.waitedS = in.number();
        point.accuracy = in.number();
        point.workerAccuracyMean = in.optionalNumber();
        point.workerAccuracyMin = in.optionalNumber();
        point.consensusDistance = in.optionalNumber();
        run->curve.push_back(point);
        return in.ok();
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
    found.result.standings = raceStandings(found.protocols, found.result.runs);
    found.result.verdict = raceVerdict(found.scenario, found.result.standings);
    return found;
}

std::string raceRunFolder(const std::string& folder, const std::string& protocol, std::uint64_t seed)
{
    return (fs::path(folder) / "runs" / (protocol + "-" + std::to_string(seed))).string();
}

}  // namespace gossip

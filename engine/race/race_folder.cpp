// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/race_folder.h>

#include "core/files.h"
#include "core/names.h"
#include "exporters/csv_reader.h"
#include "race/race_files.h"

#include <gossip/catalogue.h>
#include <gossip/run_files.h>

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

constexpr std::size_t kMostLanes = 5000;
constexpr std::size_t kMostPoints = 2'000'000;  // 200 MB
constexpr std::size_t kMostJsonBytes = 16 << 20;

std::string pathOf(const std::string& folder, const char* name)
{
    return (fs::path(folder) / name).string();
}

/// Of a JSON document that anybody may have written.
template <class Value>
Value valueAt(const SortedJson& object, const char* key, Value otherwise)
{
    const auto found = object.is_object() ? object.find(key) : object.end();
    try {
        return object.is_object() && found != object.end() ? found->template get<Value>() : otherwise;
    } catch (const SortedJson::exception&) {
        return otherwise;
    }
}

/// One race folder being read.
class RaceReading {
public:
    RaceReading(const std::string& folder, RaceFolder& found) : m_folder(folder), m_found(found) {}

    void readAll()
    {
        readJson();
        readLanes("race.csv", race::kRunsHeader, [this](FieldReader& in) { return takeRun(in); });
        readLanes("curves.csv", race::kCurvesHeader, [this](FieldReader& in) { return takePoint(in); });
        findBegun();
    }

private:
    [[nodiscard]] RaceLane* lane(const std::string& protocol, std::uint64_t seed)
    {
        std::vector<RaceLane>& lanes = m_found.result.lanes;
        const auto found = std::find_if(lanes.begin(), lanes.end(), [&](const RaceLane& each) {
            return each.protocol == protocol && each.seed == seed;
        });
        if (found != lanes.end()) {
            return &*found;
        }
        if (lanes.size() >= kMostLanes || findProtocol(protocol) == nullptr) {
            return nullptr;
        }
        std::vector<std::string>& protocols = m_found.protocols;
        if (std::find(protocols.begin(), protocols.end(), protocol) == protocols.end()) {
            protocols.push_back(protocol);
        }
        lanes.emplace_back().protocol = protocol;
        lanes.back().seed = seed;
        return &lanes.back();
    }

    /// Who takes part, in which order, and where: a race writes it when it ends.
    void readJson()
    {
        const auto text = platform::readFile(pathOf(m_folder, "race.json"), kMostJsonBytes);
        const SortedJson json =
            text && text->size() <= kMostJsonBytes ? SortedJson::parse(*text, nullptr, false) : SortedJson();
        for (const SortedJson& run : valueAt(json, "runs", SortedJson::array())) {
            (void)lane(valueAt(run, "protocol", std::string()), valueAt(run, "seed", std::uint64_t(0)));
        }
        m_found.result.isComplete = valueAt(json, "is_complete", false);
        m_found.result.wallSeconds = valueAt(json, "wall_seconds", 0.0);
        m_found.versions = valueAt(json, "versions", std::string());
        m_found.machine = valueAt(json, "machine", std::string());
    }

    /// Calls \p take with every line until it says that this is none.
    template <class Take>
    void readLanes(const char* name, const char* header, const Take& take)
    {
        CsvReader reader(pathOf(m_folder, name));
        if (!reader.isOpen()) {
            return;  // no run has ended yet
        }
        bool isRight = reader.next() && reader.isHeader(header);
        while (isRight && reader.next()) {
            FieldReader in(reader.fields());
            isRight = take(in) && in.isDone();
        }
        if (!isRight || reader.isDamaged()) {
            m_found.damages.push_back(
                {GOSSIP_TEXT("%1, line %2: this is no line that a race writes; it and what follows was left out."),
                 {name, std::to_string(reader.line())}});
        }
    }

    bool takeRun(FieldReader& in)
    {
        const std::string protocol = in.text();
        RaceLane* const run = lane(protocol, in.count());
        const auto outcome = valueOf<RunState>(in.text());
        if (run == nullptr || !outcome) {
            return false;
        }
        run->state = RaceLane::State::ended;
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
            (void)in.optional();  // the last point of curves.csv
        }
        run->busiestNode = in.text();
        run->busiestNodeBytes = in.count();
        run->bottleneckNode = in.text();
        run->bottleneckShare = in.number();
        run->waitedS = in.number();
        return in.ok();
    }

    bool takePoint(FieldReader& in)
    {
        const std::string protocol = in.text();
        RaceLane* const run = lane(protocol, in.count());
        if (run == nullptr || ++m_points > kMostPoints) {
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
        point.workerAccuracyMean = in.optional();
        point.workerAccuracyMin = in.optional();
        point.consensusDistance = in.optional();
        run->curve.push_back(point);
        return in.ok();
    }

    /// Of a race that broke off: runs that had begun have a folder.
    void findBegun()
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
                if (RaceLane* const run = lane(name.substr(0, dash), seed);
                    run != nullptr && run->state == RaceLane::State::queued) {
                    run->state = RaceLane::State::running;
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
    return fs::exists(pathOf(folder, "scenario.json"), ignored) &&
           !fs::exists(pathOf(folder, "metrics.csv"), ignored) &&
           (fs::exists(pathOf(folder, "race.csv"), ignored) || fs::is_directory(pathOf(folder, "runs"), ignored));
}

Result<RaceFolder> readRaceFolder(const std::string& folder)
{
    Result<Scenario> scenario = readFolderScenario(folder);
    if (!scenario) {
        return scenario.error();
    }
    RaceFolder found;
    found.scenario = std::move(*scenario);
    RaceReading(folder, found).readAll();
    found.result.goal = found.scenario.goalInForce();
    found.result.standings = raceStandings(found.protocols, found.result.lanes);
    found.result.verdict = raceVerdict(found.scenario, found.result.standings);
    return found;
}

std::string raceRunFolder(const std::string& folder, const std::string& protocol, std::uint64_t seed)
{
    return (fs::path(folder) / "runs" / (protocol + "-" + std::to_string(seed))).string();
}

}  // namespace gossip

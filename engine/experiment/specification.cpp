// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/specification.h"

#include "experiment/comparison.h"
#include "experiment/specification_paths.h"
#include "experiment/sweep_names.h"
#include "experiment/trial_metrics.h"
#include "scenario/keys.h"
#include "scenario/scenario_document.h"
#include "scenario/simple_values.h"

#include <gossip/core/utf8.h>
#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <utility>

namespace gossip::sweep {

namespace {

constexpr std::size_t kMaxListedKeys = 100;

/// Reads an enumerator by its name.
template <class E>
Result<void> readEnumValue(const Json& value, const std::string& path, E& target)
{
    const std::optional<E> known = value.is_string() ? enumFromName<E>(value.get<std::string>()) : std::nullopt;
    if (!known) {
        return scenario::notAllowed(path, value, allEnumNames<E>());
    }
    target = *known;
    return {};
}

/// Parses a specification document, one top-level key after another.
class SpecificationParser {
public:
    SpecificationParser(Json given, const std::string& folder, const ScenarioResolver& resolver)
        : m_document(std::move(given)),
          m_folder(folder),
          m_findScenario(resolver)
    {}

    Result<Specification> parse()
    {
        using Step = Result<void> (SpecificationParser::*)();
        for (const Step step :
             {&SpecificationParser::readVersionAndKind, &SpecificationParser::readScenario,
              &SpecificationParser::readProtocols, &SpecificationParser::readSeeds, &SpecificationParser::readKeys,
              &SpecificationParser::readRuns, &SpecificationParser::readBudget, &SpecificationParser::readGoal,
              &SpecificationParser::readKeep}) {
            GOSSIP_TRY((this->*step)());
        }
        resolve();
        return std::move(m_result);
    }

private:
    [[nodiscard]] const Json* find(const char* key) const
    {
        const auto found = m_document.find(key);
        return found == m_document.end() ? nullptr : &*found;
    }

    Result<void> readVersionAndKind()
    {
        if (!m_document.is_object()) {
            return error(GOSSIP_TEXT("The specification is %1; it must be an object such as {\"scenario\": "
                                     "\"two-plants\", \"keys\": {\"protocol.probability\": [0.01, 0.1]}}"),
                         {scenario::formatForError(m_document)});
        }
        GOSSIP_TRY(scenario::requireObject(m_document, "",
                                           {"schema_version", "scenario", "protocols", "keys", "runs", "seeds", "kind",
                                            "budget_runs", "goal", "keep"}));
        if (const Json* version = find("schema_version"); version != nullptr && *version != 1) {
            return scenario::notAllowed("schema_version", *version, {"1"});
        }
        makeKeyPathsAbsolute(m_document, m_folder);
        const Json* kind = find("kind");
        return kind == nullptr ? Result<void>() : readEnumValue(*kind, "kind", m_result.kind);
    }

    Result<void> readScenario()
    {
        const Json* given = find("scenario");
        if (given == nullptr || !(given->is_object() || (given->is_string() && m_findScenario))) {
            return error(GOSSIP_TEXT("scenario: %1 is not allowed; give a scenario's name, its file, or the "
                                     "scenario itself"),
                         {given == nullptr ? translatable(GOSSIP_TEXT("nothing")) : scenario::formatForError(*given)});
        }
        m_result.scenario = *given;
        std::string folder = m_folder;
        if (given->is_string()) {
            const Result<ScenarioText> text = m_findScenario(given->get<std::string>());
            GOSSIP_TRY(text);
            Result<Json> document = scenario::parseStrictJson(text->json);
            GOSSIP_TRY(document);
            m_result.scenario = std::move(*document);
            folder = text->folder;
        }
        if (!m_result.scenario.is_object()) {
            return scenario::readDocument(m_result.scenario).error();
        }
        makeScenarioPathAbsolute(m_result.scenario, folder);
        if (!m_result.scenario.contains("clock")) {
            m_result.scenario["clock"] = "simulated";
        }
        return scenario::inlineTraceFiles(m_result.scenario, folder);
    }

    Result<void> readProtocols()
    {
        const Json* given = find("protocols");
        if (given == nullptr) {
            return {};
        }
        Result<std::vector<std::string>> ids = readProtocolIds(*given);
        GOSSIP_TRY(ids);
        m_result.protocols = std::move(*ids);
        return {};
    }

    Result<void> readSeeds()
    {
        const Json* given = find("seeds");
        const Json* own = scenario::findValue(m_result.scenario, "seed");
        const Result<std::int64_t> first = given == nullptr && own != nullptr
                                               ? scenario::readInteger(*own, "seed", 0, scenario::kMaxSafeInteger)
                                               : std::int64_t(Scenario().seed);
        GOSSIP_TRY(first);
        Result<std::vector<std::uint64_t>> seeds =
            given == nullptr ? defaultSeeds(std::uint64_t(*first)) : readSeedList(*given);
        GOSSIP_TRY(seeds);
        m_result.seeds = std::move(*seeds);
        return {};
    }

    /// Rejects sweeping a key that the specification already sets through `seeds` or `protocols`.
    [[nodiscard]] Result<void> checkKey(const std::string& path, const std::string& key) const
    {
        const std::string instead = key == "seed"                                         ? "seeds"
                                    : key == "protocol.id" && !m_result.protocols.empty() ? "protocols"
                                                                                          : "";
        if (!instead.empty()) {
            return error(GOSSIP_TEXT("%1: %2 already sets this for all runs; remove one of the two"), {path, instead});
        }
        return {};
    }

    Result<void> readKeys()
    {
        const Json* given = find("keys");
        if (given == nullptr) {
            return {};
        }
        if (m_result.kind == SweepKind::list) {
            return error(GOSSIP_TEXT("keys: a sweep of kind \"list\" takes its keys in runs, such as "
                                     "[{\"protocol.probability\": 0.01, \"protocol_overrides.easgd.tau\": 100}]"));
        }
        Result<std::vector<Axis>> axes = readAxes(*given, "keys");
        GOSSIP_TRY(axes);
        for (const Axis& axis : *axes) {
            GOSSIP_TRY(checkKey(scenario::pathTo("keys", truncateForDisplay(axis.key, 200)), axis.key));
            if (m_result.kind == SweepKind::grid && axis.values.empty()) {
                return error(GOSSIP_TEXT("%1: a grid needs the number of values; add a count"),
                             {scenario::pathTo("keys", truncateForDisplay(axis.key, 200))});
            }
        }
        m_result.axes = std::move(*axes);
        return {};
    }

    Result<void> readRuns()
    {
        const Json* given = find("runs");
        if (m_result.kind != SweepKind::list) {
            return given == nullptr
                       ? Result<void>()
                       : error(GOSSIP_TEXT("runs: only valid if kind is \"list\"; change kind or remove runs"));
        }
        if (given == nullptr || given->empty()) {
            return error(GOSSIP_TEXT("runs: required if kind is \"list\", such as [{\"protocol.probability\": 0.01, "
                                     "\"protocol_overrides.easgd.tau\": 100}]"));
        }
        GOSSIP_TRY(scenario::requireList(*given, "runs", kMaxSweepRuns));
        for (std::size_t i = 0; i < given->size(); ++i) {
            GOSSIP_TRY(readRun((*given)[i], scenario::pathTo("runs", i)));
        }
        for (Setting& setting : m_result.listed) {
            setting.resize(m_result.listedKeys.size());
        }
        return {};
    }

    Result<void> readRun(const Json& run, const std::string& path)
    {
        GOSSIP_TRY(scenario::requireObject(run, path));
        std::vector<std::string>& keys = m_result.listedKeys;
        Setting& setting = m_result.listed.emplace_back();
        for (const auto& [key, value] : run.items()) {
            GOSSIP_TRY(checkKey(scenario::pathTo(path, truncateForDisplay(key, 200)), key));
            const auto place = std::size_t(std::find(keys.begin(), keys.end(), key) - keys.begin());
            if (place == keys.size()) {
                keys.push_back(key);
            }
            if (keys.size() > kMaxListedKeys) {
                return error(GOSSIP_TEXT("%1: too many keys; an object can have at most %2"),
                             {"runs", std::to_string(kMaxListedKeys)});
            }
            setting.resize(keys.size());
            setting[place] = canonicalJson(value);
        }
        return {};
    }

    Result<void> readBudget()
    {
        const Json* given = find("budget_runs");
        if (m_result.kind != SweepKind::random) {
            return given == nullptr ? Result<void>()
                                    : error(GOSSIP_TEXT("budget_runs: only the kind random has a budget"));
        }
        const Result<std::int64_t> budget =
            scenario::readInteger(given == nullptr ? Json() : *given, "budget_runs", 1, double(kMaxSweepRuns));
        GOSSIP_TRY(budget);
        if (m_result.axes.empty()) {
            return error(GOSSIP_TEXT("keys: there is nothing to sweep; give at least one key with its range"));
        }
        m_result.budgetRuns = int(*budget);
        return {};
    }

    Result<void> readGoal()
    {
        const Json* given = find("goal");
        if (given == nullptr) {
            return {};
        }
        GOSSIP_TRY(scenario::requireObject(*given, "goal", {"best", "at_most"}));
        if (given->contains("best")) {
            GOSSIP_TRY(readEnumValue((*given)["best"], "goal.best", m_result.goal.best));
        }
        const Json limits = given->value("at_most", Json::object());
        GOSSIP_TRY(scenario::requireObject(limits, "goal.at_most", costNames()));
        for (const auto& [name, value] : limits.items()) {
            const Result<double> limit =
                scenario::readNumber(value, scenario::pathTo("goal.at_most", name), 0.0, scenario::kMaxSafeInteger);
            GOSSIP_TRY(limit);
            m_result.goal.atMost[name] = *limit;
        }
        return {};
    }

    Result<void> readKeep()
    {
        const Json* given = find("keep");
        if (given != nullptr && *given != "folders" && *given != "figures") {
            return scenario::notAllowed("keep", *given, {"folders", "figures"});
        }
        m_result.keepsFolders = given == nullptr || *given == "folders";
        return {};
    }

    void resolve()
    {
        Json& all = m_result.resolved;
        all = {{"schema_version", 1}, {"kind", nameOf(m_result.kind)}, {"scenario", m_result.scenario}};
        if (!m_result.protocols.empty()) {
            all["protocols"] = m_result.protocols;
        }
        for (const char* key : {"keys", "runs", "budget_runs"}) {
            if (const Json* given = find(key)) {
                all[key] = *given;
            }
        }
        all["seeds"] = m_result.seeds;
        all["goal"] = {{"best", nameOf(m_result.goal.best)}, {"at_most", m_result.goal.atMost}};
        all["keep"] = m_result.keepsFolders ? "folders" : "figures";
        scenario::normalizeWholeNumbers(all);
    }

    Json m_document;
    const std::string& m_folder;
    const ScenarioResolver& m_findScenario;
    Specification m_result;
};

}  // namespace

Result<std::vector<std::string>> readProtocolIds(const Json& given)
{
    GOSSIP_TRY(scenario::requireList(given, "protocols", protocols().size()));
    std::vector<std::string> listed;
    for (std::size_t i = 0; i < given.size(); ++i) {
        const Json& id = given[i];
        const std::string where = scenario::pathTo("protocols", i);
        if (!id.is_string() || findProtocol(id.get<std::string>()) == nullptr) {
            std::vector<std::string> ids;
            for (const ProtocolInfo& each : protocols()) {
                ids.push_back(each.id);
            }
            return scenario::notAllowed(where, id, ids);
        }
        if (std::ranges::count(listed, id.get<std::string>()) > 0) {
            return scenario::listedTwice(where, id);
        }
        listed.push_back(id.get<std::string>());
    }
    return listed;
}

Result<std::vector<std::uint64_t>> readSeedList(const Json& given)
{
    GOSSIP_TRY(scenario::requireList(given, "seeds", kMaxSeeds));
    std::vector<std::uint64_t> seeds;
    for (std::size_t i = 0; i < given.size(); ++i) {
        const std::string where = scenario::pathTo("seeds", i);
        const Result<std::int64_t> seed = scenario::readInteger(given[i], where, 0, scenario::kMaxSafeInteger);
        GOSSIP_TRY(seed);
        if (std::ranges::count(seeds, std::uint64_t(*seed)) > 0) {
            return scenario::listedTwice(where, given[i]);
        }
        seeds.push_back(std::uint64_t(*seed));
    }
    if (seeds.empty()) {
        return scenario::notAllowed("seeds", given, {"[1, 2, 3]"});
    }
    return seeds;
}

Result<Specification> readSpecification(std::string_view json, const std::string& folder,
                                        const ScenarioResolver& resolver)
{
    Result<Json> given = scenario::parseStrictJson(json);
    GOSSIP_TRY(given);
    return SpecificationParser(std::move(*given), folder, resolver).parse();
}

}  // namespace gossip::sweep

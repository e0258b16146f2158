// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes comparison files. A plan is stored as such a file, in which every arm is listed.
#include "engine/core/json/simple_values.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/comparison/varied_keys.h"
#include "engine/experiment/dataset_cache.h"
#include "engine/experiment/planning.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/parser.h"
#include "engine/run/scenario/removed_features.h"
#include "engine/run/scenario/scenario_document.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <set>
#include <utility>

namespace gossip {

namespace {

using scenario::Json;

constexpr std::size_t kMaxListedValues = 100;

/// Applies \p change, which is absolutePath() or portablePath(), to the paths of a scenario or an arm's settings.
void changePaths(Json& object, std::string (*change)(const std::string&, const std::string&), const std::string& folder)
{
    for (const char* key : kPathKeys) {
        const bool isSetting = object.contains(key);
        const Json* path = isSetting ? &object[key] : scenario::findValue(object, key);
        if (path == nullptr || !path->is_string() || !holdsPath(key, path->get<std::string>())) {
            continue;
        }
        const std::string changed = change(path->get<std::string>(), folder);
        if (isSetting) {
            object[key] = changed;
        } else {
            scenario::setValueAtPath(object, key, changed);
        }
    }
}

/// Reads a list without duplicates, which may be absent.
template <class T, class Read>
Result<std::vector<T>> readDistinctList(const Json& file, const char* key, const Read& read)
{
    const Json given = file.value(key, Json::array());
    GOSSIP_TRY(scenario::requireList(given, key, kMaxListedValues));
    std::vector<T> values;
    for (std::size_t i = 0; i < given.size(); ++i) {
        const auto value = read(given[i], scenario::pathTo(key, i));
        GOSSIP_TRY(value);
        if (std::ranges::count(values, T(*value)) > 0) {
            return scenario::listedTwice(scenario::pathTo(key, i), given[i]);
        }
        values.push_back(T(*value));
    }
    return values;
}

Result<std::string> readProtocolId(const Json& id, const std::string& path)
{
    GOSSIP_TRY(scenario::refuseRemovedProtocol(id));
    GOSSIP_TRY(scenario::readChoice(id, path, scenario::idsOf(protocols())));
    return id.get<std::string>();
}

/// Reads a number of bytes, or a text such as "100MB".
Result<double> readByteCount(const Json& value, const std::string& path)
{
    if (!value.is_string()) {
        return scenario::readNumber(value, path, 1.0, scenario::kMaxSafeInteger);
    }
    const auto text = value.get<std::string>();
    for (const auto& [unit, bytes] : {std::pair("kB", 1e3), {"MB", 1e6}, {"GB", 1e9}, {"TB", 1e12}, {"B", 1.0}}) {
        if (text.ends_with(unit)) {
            const Json number = Json::parse(text.substr(0, text.rfind(unit)), nullptr, false);
            if (number.is_number()) {
                return readByteCount(std::round(number.get<double>() * bytes), path);
            }
        }
    }
    return scenario::notAllowed(path, value, {"500kB", "100MB", "2GB"});
}

/// Rejects two scenario documents whose results would be measured differently, and so could not be ranked.
Result<void> requireSameMeasurement(const Json& first, const Json& other)
{
    for (const char* key : {"workload", "evaluation.goal", "stop.target_accuracy", "evaluation.metric", "dataset.split",
                            "dataset.test_limit"}) {
        const Json* a = scenario::findValue(first, key);
        const Json* b = scenario::findValue(other, key);
        if (a != b && (a == nullptr || b == nullptr || *a != *b)) {
            return error(
                GOSSIP_TEXT(
                    "%1 decides how results are measured, so it must be the same for all runs; set it in the scenario"),
                {key});
        }
    }
    return {};
}

/// Turns a comparison file into a plan, one part after another.
class ComparisonReader {
public:
    ComparisonReader(Json file, std::string folder, const ScenarioResolver& resolver, const DataLoader& load)
        : m_file(std::move(file)),
          m_folder(std::move(folder)),
          m_resolver(resolver),
          m_hasLoader(bool(load)),
          m_data(load)
    {}

    Result<ExperimentPlan> read()
    {
        GOSSIP_TRY(readHeader());
        GOSSIP_TRY(readScenario());
        GOSSIP_TRY(readSeedsAndRates());
        GOSSIP_TRY(readListedArms());
        GOSSIP_TRY(varyArms());
        GOSSIP_TRY(findProtocols());
        GOSSIP_TRY(equalizeTime());
        GOSSIP_TRY(matchTraffic());
        GOSSIP_TRY(addArms());
        GOSSIP_TRY(writeSpecification());
        GOSSIP_TRY(experiment::addFirstRound(m_plan));
        return std::move(m_plan);
    }

private:
    Result<void> readHeader()
    {
        GOSSIP_TRY(scenario::requireObject(m_file, "",
                                           {"schema_version", "experiment", "description", "scenario", "set",
                                            "protocols", "vary", "random", "arms", "match_traffic", "seeds", "tune",
                                            "learning_rates", "equal"}));
        if (m_file.value("schema_version", Json(1)) != 1) {
            return scenario::notAllowed("schema_version", m_file["schema_version"], {"1"});
        }
        const Json kind = m_file.value("experiment", Json("comparison"));
        if (kind != "comparison") {
            return scenario::notAllowed("experiment", kind, {"comparison"});
        }
        return {};
    }

    Result<void> readScenario()
    {
        m_scenario = m_file.value("scenario", Json());
        std::string folder = m_folder;
        if (m_scenario.is_string() && m_resolver) {
            const Result<ScenarioText> text = m_resolver(m_scenario.get<std::string>());
            Result<Json> document = text ? scenario::parseStrictJson(text->json) : text.error();
            GOSSIP_TRY(document);
            m_scenario = std::move(*document);
            folder = text->folder;
        }
        GOSSIP_TRY(scenario::requireObject(m_scenario, "scenario"));
        changePaths(m_scenario, absolutePath, folder);
        // The clock of a scenario that is only named was chosen for single runs.
        if (m_file["scenario"].is_string() || !m_scenario.contains("clock")) {
            m_scenario["clock"] = "simulated";
        }

        const Json settings = m_file.value("set", Json::array());
        GOSSIP_TRY(scenario::requireList(settings, "set", kMaxListedValues));
        std::vector<std::string> texts;
        for (const Json& each : settings) {
            texts.push_back(each.is_string() ? each.get<std::string>() : each.dump());
        }
        GOSSIP_TRY(scenario::applySettings(m_scenario, texts));
        changePaths(m_scenario, absolutePath, ".");
        Result<Scenario> common = scenario::resolve(m_scenario);
        GOSSIP_TRY(common);
        m_common = std::move(*common);
        return {};
    }

    Result<void> readSeedsAndRates()
    {
        const auto seeds = readDistinctList<std::uint64_t>(m_file, "seeds", [](const Json& seed, const auto& path) {
            return scenario::readInteger(seed, path, 0, scenario::kMaxSafeInteger);
        });
        GOSSIP_TRY(seeds);
        m_plan.seeds = *seeds;
        for (std::size_t i = 0; seeds->empty() && i < kDefaultSeedCount; ++i) {
            m_plan.seeds.push_back((m_common.seed + i) % (std::uint64_t(scenario::kMaxSafeInteger) + 1));
        }

        const auto rates = readDistinctList<double>(m_file, "learning_rates", [](const Json& rate, const auto& path) {
            const FieldInfo& range = scenario::findKey(experiment::kLearningRateKey)->info;
            return scenario::readNumber(rate, path, range.minimum, range.maximum);
        });
        GOSSIP_TRY(rates);
        const Result<bool> tunes = scenario::readBoolean(m_file.value("tune", Json(false)), "tune");
        GOSSIP_TRY(tunes);
        m_plan.searches = *tunes && rates->empty();
        m_plan.learningRates = *rates;
        if (m_plan.tunes() && m_common.dataset.split.validationShare <= 0.0) {
            m_common.dataset.split.validationShare = experiment::kDefaultValidationShare;
            return scenario::overrideValue(m_scenario, "dataset.split.validation_share",
                                           experiment::kDefaultValidationShare);
        }
        return {};
    }

    Result<void> readListedArms()
    {
        const Json given = m_file.value("arms", Json::array());
        GOSSIP_TRY(scenario::requireList(given, "arms", kMaxArms));
        for (std::size_t i = 0; i < std::max<std::size_t>(1, given.size()); ++i) {
            const std::string path = scenario::pathTo("arms", i);
            const Json arm = given.empty() ? Json::object() : given[i];
            GOSSIP_TRY(scenario::requireObject(arm, path, {"name", "set", "traffic_budget"}));
            const Json name = arm.value("name", Json(""));
            const Json settings = arm.value("set", Json::object());
            const Json budget = arm.value("traffic_budget", Json(0));
            GOSSIP_TRY(scenario::readText(name, path + ".name", 0, 100));
            GOSSIP_TRY(scenario::requireObject(settings, path + ".set"));
            GOSSIP_TRY(scenario::readNumber(budget, path + ".traffic_budget", 0.0, scenario::kMaxSafeInteger));
            m_drafts.push_back({name.get<std::string>(), settings, budget.get<double>()});
        }
        return {};
    }

    /// Combines every arm with every protocol, and with the grid or a random sample of the varied values.
    Result<void> varyArms()
    {
        const auto ids = readDistinctList<std::string>(m_file, "protocols", readProtocolId);
        GOSSIP_TRY(ids);
        if (!ids->empty()) {
            experiment::Axis axis{"protocol.id", {}};
            for (const std::string& id : *ids) {
                axis.values.push_back(Json(id).dump());
            }
            GOSSIP_TRY(combineArms({axis}, experiment::gridSettings({axis})));
        }

        const auto axes = experiment::readAxes(m_file.value("vary", Json::object()), "vary");
        GOSSIP_TRY(axes);
        if (m_file.contains("random")) {
            const Result<std::int64_t> count = scenario::readInteger(m_file["random"], "random", 1, double(kMaxArms));
            GOSSIP_TRY(count);
            return combineArms(*axes, experiment::sampleSettings(*axes, std::size_t(*count)));
        }
        const std::optional<double> size = experiment::gridSize(*axes);
        if (!size) {
            return error(GOSSIP_TEXT("%1: a grid needs the number of values; add a count"), {"vary"});
        }
        GOSSIP_TRY(requireRoomFor(*size));
        return combineArms(*axes, experiment::gridSettings(*axes));
    }

    [[nodiscard]] Result<void> requireRoomFor(double variants) const
    {
        if (const double arms = variants * double(m_drafts.size()); arms > double(kMaxArms)) {
            return error(GOSSIP_TEXT("This would compare %1 variants, but the limit is %2"),
                         {scenario::formatForError(arms), std::to_string(kMaxArms)});
        }
        return {};
    }

    static Error alreadySet(const std::string& key)
    {
        return error(GOSSIP_TEXT("%1 is set in two ways; remove one of them"), {truncateForDisplay(key, 200)});
    }

    Result<void> combineArms(const std::vector<experiment::Axis>& axes,
                             const std::vector<experiment::Setting>& settings)
    {
        GOSSIP_TRY(requireRoomFor(double(settings.size())));
        for (const Draft& draft : std::exchange(m_drafts, {})) {
            for (const experiment::Setting& setting : settings) {
                Json& own = m_drafts.emplace_back(draft).settings;
                for (std::size_t i = 0; i < axes.size(); ++i) {
                    if (own.contains(axes[i].key)) {
                        return alreadySet(axes[i].key);
                    }
                    own[axes[i].key] = Json::parse(setting[i]);
                }
            }
        }
        return {};
    }

    /// Gives every arm its protocol, and removes the values that are meant for the other protocols.
    Result<void> findProtocols()
    {
        for (Draft& draft : m_drafts) {
            const Result<std::string> id =
                readProtocolId(draft.settings.value("protocol.id", Json(m_common.protocol.id)), "protocol.id");
            GOSSIP_TRY(id);
            draft.protocol = *id;
            if (std::ranges::count(m_plan.protocols, *id) == 0) {
                m_plan.protocols.push_back(*id);
            }
        }
        for (Draft& draft : m_drafts) {
            Json own{{"protocol.id", draft.protocol}};
            for (const auto& item : draft.settings.items()) {
                const std::string& key = item.key();
                if (key == "seed" || (key == experiment::kLearningRateKey && m_plan.tunes())) {
                    return alreadySet(key);
                }
                const auto isFor = [&key](const std::string& id) {
                    return key.starts_with("protocol_overrides." + id + ".") ||
                           std::ranges::any_of(findProtocol(id)->parameters,
                                               [&key](const auto& each) { return key == "protocol." + each.key; });
                };
                if (isFor(draft.protocol) || std::ranges::none_of(m_plan.protocols, isFor)) {
                    own[key] = item.value();
                }
            }
            changePaths(own, absolutePath, m_folder);
            draft.settings = std::move(own);
        }
        return {};
    }

    /// See ComparisonRequest::hasEqualTime.
    Result<void> equalizeTime()
    {
        // Only a stored plan names its kind of experiment, and its limits are settled.
        const Json equal = m_file.value("equal", Json(m_file.contains("experiment") ? "epochs" : "time"));
        GOSSIP_TRY(scenario::readChoice(equal, "equal", {"time", "epochs"}));
        const WorkersSpec& workers = m_common.workers;
        StopSpec& stop = m_common.stop;
        const auto hasOwnLimit = [](const Draft& draft) {
            return std::ranges::any_of(std::array{"stop", "stop.epochs", "stop.steps"},
                                       [&](const char* key) { return draft.settings.contains(key); });
        };
        if (equal != "time" || m_common.workload != Workload::training || workers.stepMs <= 0.0 ||
            workers.measureStep || std::ranges::any_of(m_drafts, hasOwnLimit)) {
            return {};
        }
        const Result<DatasetPtr> data =
            m_hasLoader && stop.epochs > 0.0 ? m_data.get(m_common) : Result<DatasetPtr>(DatasetPtr());
        GOSSIP_TRY(data);
        const double speed =
            workers.speed.empty() ? workers.count : std::accumulate(workers.speed.begin(), workers.speed.end(), 0.0);
        const double seconds = 1e-3 * workers.stepMs * std::ceil(experiment::stepLimit(m_common, *data) / speed);
        if (!std::isfinite(seconds)) {
            return {};
        }
        const double most = stop.seconds > 0.0 ? stop.seconds : scenario::findKey("stop.seconds")->info.maximum;
        stop = {.seconds = std::min(most, experiment::roundedToDigits(seconds, 4)),
                .targetAccuracy = stop.targetAccuracy};
        m_scenario["stop"] = scenario::documentOf(m_common)["stop"];
        return {};
    }

    /// Replaces each arm that has an exchange rate by one arm per budget.
    Result<void> matchTraffic()
    {
        if (m_file.contains("match_traffic") && !m_file["match_traffic"].is_array()) {
            m_file["match_traffic"] = Json::array({m_file["match_traffic"]});
        }
        const auto budgets = readDistinctList<double>(m_file, "match_traffic", readByteCount);
        GOSSIP_TRY(budgets);
        GOSSIP_TRY(requireRoomFor(double(budgets->size())));
        for (const Draft& draft : std::exchange(m_drafts, {})) {
            const std::string key = exchangeRateKey(draft.protocol);
            if (budgets->empty() || key.empty()) {
                m_drafts.push_back(draft);
                continue;
            }
            if (draft.settings.contains(key) ||
                draft.settings.contains("protocol_overrides." + draft.protocol + key.substr(key.find('.')))) {
                return alreadySet(key);
            }
            const Result<Scenario> own = experiment::armScenario(m_scenario, draft.settings);
            GOSSIP_TRY(own);
            const Result<DatasetPtr> data = m_hasLoader ? m_data.get(*own) : Result<DatasetPtr>(DatasetPtr());
            GOSSIP_TRY(data);
            for (const double budget : *budgets) {
                const Result<double> rate = experiment::rateForTraffic(*own, *data, budget);
                GOSSIP_TRY(rate);
                Draft& matched = m_drafts.emplace_back(draft);
                matched.settings[key] = Json::parse(experiment::canonicalJson(*rate));
                matched.trafficBudget = budget;
            }
        }
        const auto isMatched = [](const Draft& draft) { return draft.trafficBudget > 0.0; };
        if (!budgets->empty() && std::ranges::none_of(m_drafts, isMatched)) {
            return error(
                GOSSIP_TEXT("The traffic cannot be matched, because none of these protocols has an exchange rate"));
        }
        return {};
    }

    /// Validates the arms and adds those to the plan that differ from all earlier ones.
    Result<void> addArms()
    {
        std::set<std::string> seen;
        Json first;
        for (const Draft& draft : std::exchange(m_drafts, {})) {
            const Result<Scenario> own = experiment::armScenario(m_scenario, draft.settings);
            GOSSIP_TRY(own);
            if (own->workers.measureStep != m_common.workers.measureStep ||
                (own->workers.measureStep && draft.settings.size() > 1)) {
                return error(GOSSIP_TEXT("workers.step_ms: \"measure\" works only if nothing but the protocol is "
                                         "varied; give a number"));
            }
            const Json document = scenario::documentOf(*own);
            if (first.is_null()) {
                first = document;
            }
            GOSSIP_TRY(requireSameMeasurement(first, document));
            if (seen.insert(draft.name + std::to_string(draft.trafficBudget) + document.dump()).second) {
                m_drafts.push_back(draft);
            }
        }
        for (const Draft& draft : m_drafts) {
            for (const auto& item : draft.settings.items()) {
                if (item.key() != "protocol.id" && std::ranges::count(m_plan.keys, item.key()) == 0) {
                    m_plan.keys.push_back(item.key());
                }
            }
        }
        for (const Draft& draft : m_drafts) {
            m_plan.arms.push_back({draft.name, draft.protocol, {}, draft.trafficBudget});
            for (const std::string& key : m_plan.keys) {
                m_plan.arms.back().values.push_back(
                    draft.settings.contains(key) ? experiment::canonicalJson(draft.settings[key]) : "");
            }
        }
        return {};
    }

    Result<void> writeSpecification()
    {
        // Plans are compared as text, and should be equal if they differ only in settings that have no effect. A varied
        // key may give such a setting an effect, however.
        if (m_plan.keys.empty()) {
            m_scenario = Json::parse(toEffectiveJson(m_common));
        }
        Json all{{"schema_version", 1},    {"experiment", m_file.value("experiment", Json("comparison"))},
                 {"scenario", m_scenario}, {"arms", Json::array()},
                 {"seeds", m_plan.seeds},  {"learning_rates", m_plan.learningRates},
                 {"tune", m_plan.searches}};
        for (const Draft& draft : m_drafts) {
            all["arms"].push_back(
                Json{{"name", draft.name}, {"set", draft.settings}, {"traffic_budget", draft.trafficBudget}});
        }
        scenario::normalizeWholeNumbers(all);
        if (m_file.contains("description")) {
            all["description"] = m_file["description"];
        }

        m_plan.scenario = all["scenario"].dump();
        m_plan.specification = all.dump();
        GOSSIP_TRY(scenario::parseStrictJson(m_plan.specification));  // What is too large could not be read again.
        return {};
    }

    /// An arm while it is being put together.
    struct Draft {
        std::string name;
        Json settings;
        double trafficBudget = 0.0;
        std::string protocol = {};
    };

    Json m_file;
    std::string m_folder;
    const ScenarioResolver& m_resolver;
    bool m_hasLoader;
    experiment::DatasetCache m_data;
    Json m_scenario;    // The base scenario as the user wrote it, so that defaults can follow the varied keys.
    Scenario m_common;  // The same, resolved.
    std::vector<Draft> m_drafts;
    ExperimentPlan m_plan;
};

}  // namespace

Result<ExperimentPlan> readComparison(std::string_view json, const std::string& folder,
                                      const ScenarioResolver& resolver, const DataLoader& load)
{
    Result<Json> file = scenario::parseStrictJson(json);
    GOSSIP_TRY(file);
    return ComparisonReader(std::move(*file), folder, resolver, load).read();
}

bool isComparisonFile(std::string_view json)
{
    const Result<Json> file = scenario::parseStrictJson(json);
    return file && file->contains("scenario");
}

Result<ExperimentPlan> planComparison(const ComparisonRequest& request, const DataLoader& load)
{
    Json file{{"experiment", "comparison"},
              {"scenario", Json::parse(toJson(request.scenario))},
              {"protocols", request.protocols},
              {"match_traffic", request.trafficBudgets},
              {"seeds", request.seeds},
              {"tune", request.tunes},
              {"equal", request.hasEqualTime ? "time" : "epochs"}};
    for (const VariedKey& varied : request.vary) {
        for (const std::string& text : varied.values) {
            const Result<Json> value = scenario::parseStrictJson(text);
            GOSSIP_TRY(value);
            file["vary"][varied.key].push_back(*value);
        }
    }
    return ComparisonReader(std::move(file), ".", {}, load).read();
}

Result<ExperimentPlan> withMoreSeeds(const ExperimentPlan& plan, const std::vector<std::uint64_t>& seeds)
{
    Json document = Json::parse(plan.specification);
    for (const std::uint64_t seed : seeds) {
        if (std::ranges::count(plan.seeds, seed) == 0) {
            document["seeds"].push_back(seed);
        }
    }
    return readComparison(document.dump(), ".");
}

std::string experimentJson(const ExperimentPlan& plan, const std::string& folder)
{
    Json document = Json::parse(plan.specification);
    changePaths(document["scenario"], portablePath, folder);
    for (Json& arm : document["arms"]) {
        changePaths(arm["set"], portablePath, folder);
    }
    const std::string text = document.dump(2) + "\n";
    // Very long lists fit only without indentation.
    return text.size() <= scenario::kMaxDocumentBytes ? text : document.dump();
}

Result<ExperimentPlan> experiment::withMeasuredSettings(const ExperimentPlan& plan, const Scenario& measured)
{
    if (!plan.firstScenario.workers.measureStep) {
        return plan;
    }
    Json document = Json::parse(plan.specification);
    const Json values = Json::parse(toJson(measured));
    const char* key = "workers.step_ms";
    scenario::setValueAtPath(document["scenario"], key, *scenario::findValue(values, key));
    Result<ExperimentPlan> resolved = readComparison(document.dump(), ".");
    if (resolved) {
        resolved->runs = plan.runs;  // These may include a later round.
    }
    return resolved;
}

}  // namespace gossip

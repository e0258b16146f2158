// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes comparison files. A plan is stored as such a file, in which every variant is listed.
#include "engine/compare/dataset_cache.h"
#include "engine/compare/plan/named_rules.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/setting_notes.h"
#include "engine/compare/plan/varied_keys.h"
#include "engine/core/json/simple_values.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/keys/rows.h"
#include "engine/scenario/parser.h"
#include "engine/scenario/scenario_document.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <numeric>
#include <set>
#include <utility>

namespace gossip {

namespace {

using scenario::changePaths;

constexpr std::size_t kMaxListedValues = 100;

/// Reads a list without duplicates, which may be absent.
template <class T, class Read>
Result<std::vector<T>> readDistinctList(const Json& file, const char* key, const Read& read)
{
    const Json given = file.value(key, Json::array());
    GOSSIP_TRY(requireList(given, key, kMaxListedValues));
    std::vector<T> values;
    for (std::size_t i = 0; i < given.size(); ++i) {
        GOSSIP_TRY_ASSIGN(const auto value, read(given[i], pathTo(key, i)));
        if (std::ranges::count(values, T(value)) > 0) {
            return listedTwice(pathTo(key, i), given[i]);
        }
        values.push_back(T(value));
    }
    return values;
}

Result<std::string> readProtocolId(const Json& id, const std::string& path)
{
    GOSSIP_TRY(readChoice(id, path, scenario::idsOf(protocols())));
    return id.get<std::string>();
}

/// Reads a number of bytes, or a text such as "100MB".
Result<double> readByteCount(const Json& value, const std::string& path)
{
    if (!value.is_string()) {
        return readNumber(value, path, 1.0, kMaxSafeInteger);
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
    return notAllowed(path, value, {"500kB", "100MB", "2GB"});
}

/// Rejects two scenario documents whose results would be measured differently, and so could not be ranked.
Result<void> requireSameMeasurement(const Json& first, const Json& other)
{
    for (const char* key : {"workload", "evaluation.goal", "stop.target_accuracy", "evaluation.metric", "dataset.split",
                            "dataset.test_limit"}) {
        const Json* a = findValue(first, key);
        const Json* b = findValue(other, key);
        if (a != b && (a == nullptr || b == nullptr || *a != *b)) {
            return error(
                GOSSIP_TEXT(
                    "%1 decides how results are measured, so it must be the same for all runs; set it in the scenario"),
                {key});
        }
    }
    return {};
}

/// Returns true if \p key, which may be meant for one protocol, can change a run of \p scenario.
bool canUse(const Scenario& scenario, const std::string& key)
{
    for (const scenario::Key* own : scenario::overridableKeys(scenario.protocol.id)) {
        if (key == scenario::overridePath(scenario.protocol.id, *own)) {
            return hasEffect(scenario, own->info.path);
        }
    }
    return !key.starts_with(std::string(scenario::kOverridesKey) + ".") && hasEffect(scenario, key);
}

/// Returns true if \p key is a parameter or the timeout of \p protocol.
bool isOwnKey(const std::string& protocol, const std::string& key)
{
    const scenario::Key* found = scenario::findKey(key, protocol);
    return found != nullptr && found->belongsToProtocol();
}

/// Turns a comparison file into a plan, one part after another.
class ComparisonReader {
public:
    /// \param request  What \p file was made from, if it is not the user's. It must outlive the reader.
    ComparisonReader(Json file, std::string folder, const ScenarioResolver& resolver, const DataLoader& load,
                     const ComparisonRequest* request = nullptr)
        : m_file(std::move(file)),
          m_request(request),
          m_original(request != nullptr ? request->original : std::nullopt),
          m_folder(std::move(folder)),
          m_resolver(resolver),
          m_hasLoader(bool(load)),
          m_data(load)
    {}

    Result<ComparisonPlan> read()
    {
        GOSSIP_TRY(readHeader());
        GOSSIP_TRY(readScenario());
        GOSSIP_TRY(readSeedsAndRates());
        GOSSIP_TRY(readListedVariants());
        GOSSIP_TRY(varyVariants());
        GOSSIP_TRY(findProtocols());
        GOSSIP_TRY(setOwnKeys());
        GOSSIP_TRY(settleProbabilities());
        GOSSIP_TRY(checkEffects());
        GOSSIP_TRY(runThroughFaults());
        GOSSIP_TRY(equalizeTime());
        GOSSIP_TRY(matchTraffic());
        GOSSIP_TRY(addVariants());
        GOSSIP_TRY(writeSpecification());
        GOSSIP_TRY(compare::addFirstRound(m_plan));
        return std::move(m_plan);
    }

private:
    Result<void> readHeader()
    {
        GOSSIP_TRY(requireObject(m_file, "",
                                 {"schema_version", "experiment", "description", "scenario", "set", "protocols", "vary",
                                  "random", "variants", "match_traffic", "seeds", "tune", "learning_rates", "equal",
                                  "notes"}));
        if (m_file.value("schema_version", Json(1)) != 1) {
            return notAllowed("schema_version", m_file["schema_version"], {"1"});
        }
        const Json kind = m_file.value("experiment", Json("comparison"));
        if (kind != "comparison") {
            return notAllowed("experiment", kind, {"comparison"});
        }
        return {};
    }

    /// A stored plan names its kind of experiment. Its variants and limits are settled.
    [[nodiscard]] bool isStoredPlan() const { return m_file.contains("experiment"); }
    [[nodiscard]] const Scenario& common() const { return m_plan.scenario.scenario(); }

    Result<void> change(const Settings& settings)
    {
        return scenario::store(m_plan.scenario.with(settings), m_plan.scenario);
    }

    Result<void> readScenario()
    {
        Json given = m_file.value("scenario", Json());
        const bool isNamed = given.is_string();
        std::string folder = m_folder;
        if (isNamed && m_resolver) {
            const Result<ScenarioText> text = m_resolver(given.get<std::string>());
            GOSSIP_TRY(scenario::store(text ? parseStrictJson(text->json) : text.error(), given));
            folder = text->folder;
        }
        GOSSIP_TRY(requireObject(given, "scenario"));
        m_given = given.dump();

        const Json list = m_file.value("set", Json::array());
        GOSSIP_TRY(requireList(list, "set", kMaxListedValues));
        for (const Json& each : list) {
            m_settings.push_back(each.is_string() ? each.get<std::string>() : each.dump());
        }
        // The clock of a scenario that is only named was chosen for single runs.
        Settings general = isNamed || !given.contains("clock") ? Settings{"clock=simulated"} : Settings();
        if (const Result<ScenarioDocument> unchanged = ScenarioDocument::parse(m_given, general);
            unchanged && !m_original && (!isStoredPlan() || !m_settings.empty())) {
            m_original = *unchanged;
        }
        std::ranges::copy_if(m_settings, std::back_inserter(general),
                             [](const std::string& setting) { return !isOwnKey("", keyOfSetting(setting)); });
        return scenario::store(ScenarioDocument::parse(m_given, general, folder), m_plan.scenario);
    }

    Result<void> readSeedsAndRates()
    {
        const auto seeds = readDistinctList<std::uint64_t>(m_file, "seeds", [](const Json& seed, const auto& path) {
            return readInteger(seed, path, 0, kMaxSafeInteger);
        });
        GOSSIP_TRY(seeds);
        m_plan.seeds = *seeds;
        for (std::size_t i = 0; seeds->empty() && i < kDefaultSeedCount; ++i) {
            m_plan.seeds.push_back((common().seed + i) % (std::uint64_t(kMaxSafeInteger) + 1));
        }

        const auto rates = readDistinctList<double>(m_file, "learning_rates", [](const Json& rate, const auto& path) {
            const FieldInfo& range = scenario::findKey(compare::kLearningRateKey)->info;
            return readNumber(rate, path, range.minimum, range.maximum);
        });
        GOSSIP_TRY(rates);
        GOSSIP_TRY_ASSIGN(const bool tunes, readBoolean(m_file.value("tune", Json(false)), "tune"));
        m_plan.searches = tunes && rates->empty();
        m_plan.learningRates = *rates;
        if (m_plan.tunes() && common().dataset.split.validationShare <= 0.0) {
            return change({"dataset.split.validation_share=" + Json(compare::kDefaultValidationShare).dump()});
        }
        return {};
    }

    Result<void> readListedVariants()
    {
        const Json given = m_file.value("variants", Json::array());
        GOSSIP_TRY(requireList(given, "variants", kMaxVariants));
        for (std::size_t i = 0; i < std::max<std::size_t>(1, given.size()); ++i) {
            const std::string path = pathTo("variants", i);
            const Json variant = given.empty() ? Json::object() : given[i];
            GOSSIP_TRY(requireObject(variant, path, {"name", "set", "traffic_budget"}));
            const Json name = variant.value("name", Json(""));
            const Json settings = variant.value("set", Json::object());
            const Json budget = variant.value("traffic_budget", Json(0));
            GOSSIP_TRY(readText(name, path + ".name", 0, 100));
            GOSSIP_TRY(requireObject(settings, path + ".set"));
            GOSSIP_TRY(readNumber(budget, path + ".traffic_budget", 0.0, kMaxSafeInteger));
            m_drafts.push_back({name.get<std::string>(), settings, budget.get<double>()});
        }
        return {};
    }

    /// Combines every variant with every protocol, and with the grid or a random sample of the varied values.
    Result<void> varyVariants()
    {
        GOSSIP_TRY_ASSIGN(const auto ids, readDistinctList<std::string>(m_file, "protocols", readProtocolId));
        if (!ids.empty()) {
            compare::Axis axis{"protocol.id", {}};
            for (const std::string& id : ids) {
                axis.values.push_back(Json(id).dump());
            }
            GOSSIP_TRY(combineVariants({axis}, compare::gridSettings({axis})));
        }

        GOSSIP_TRY_ASSIGN(const auto axes, compare::readAxes(m_file.value("vary", Json::object()), "vary"));
        if (m_file.contains("random")) {
            GOSSIP_TRY_ASSIGN(const std::int64_t count,
                              readInteger(m_file["random"], "random", 1, double(kMaxVariants)));
            return combineVariants(axes, compare::sampleSettings(axes, std::size_t(count)));
        }
        const std::optional<double> size = compare::gridSize(axes);
        if (!size) {
            return error(GOSSIP_TEXT("%1: a grid needs the number of values; add a count"), {"vary"});
        }
        GOSSIP_TRY(requireRoomFor(*size));
        return combineVariants(axes, compare::gridSettings(axes));
    }

    [[nodiscard]] Result<void> requireRoomFor(double factor) const
    {
        if (const double variants = factor * double(m_drafts.size()); variants > double(kMaxVariants)) {
            return error(GOSSIP_TEXT("This would compare %1 variants, but the limit is %2"),
                         {formatForError(variants), std::to_string(kMaxVariants)});
        }
        return {};
    }

    static Error alreadySet(const std::string& key)
    {
        return error(GOSSIP_TEXT("%1 is set in two ways; remove one of them"), {truncateForDisplay(key, 200)});
    }

    Result<void> combineVariants(const std::vector<compare::Axis>& axes, const std::vector<compare::Setting>& settings)
    {
        GOSSIP_TRY(requireRoomFor(double(settings.size())));
        for (const Draft& draft : std::exchange(m_drafts, {})) {
            for (const compare::Setting& setting : settings) {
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

    /// Gives every variant its protocol, as the first of its values.
    Result<void> findProtocols()
    {
        for (Draft& draft : m_drafts) {
            const Result<std::string> id =
                readProtocolId(draft.settings.value("protocol.id", Json(common().protocol.id)), "protocol.id");
            GOSSIP_TRY(id);
            draft.protocol = *id;
            if (std::ranges::count(m_plan.protocols, *id) == 0) {
                m_plan.protocols.push_back(*id);
            }
        }
        for (Draft& draft : m_drafts) {
            Json own{{"protocol.id", draft.protocol}};
            for (const auto& item : draft.settings.items()) {
                const std::string key = keyOfSetting(item.key());
                if (key == "seed" || (key == compare::kLearningRateKey && m_plan.tunes())) {
                    return alreadySet(key);
                }
                if (item.key().find('=') != std::string::npos) {
                    return unknownKey(item.key(), item.key(), {key});
                }
                // A parameter that no protocol has stays, so that it is refused.
                const auto hasIt = [&key](const std::string& id) { return isOwnKey(id, key); };
                if (hasIt(draft.protocol) || std::ranges::none_of(m_plan.protocols, hasIt)) {
                    own[key] = item.value();
                } else {
                    m_notes.addUnused(draft.protocol, key);
                }
            }
            for (const scenario::Key* key : scenario::overridableKeys(draft.protocol)) {
                if (own.contains(key->info.path) && own.contains(scenario::overridePath(draft.protocol, *key))) {
                    return alreadySet(key->info.path);
                }
            }
            changePaths(own, absolutePath, m_folder);
            draft.settings = std::move(own);
        }
        return {};
    }

    /// Gives the parameters and the timeout in `set` to each compared protocol that has them.
    Result<void> setOwnKeys()
    {
        for (const std::string& setting : m_settings) {
            const std::string key = keyOfSetting(setting);
            if (!isOwnKey("", key)) {
                continue;
            }
            Settings each;
            for (const std::string& id : m_plan.protocols) {
                if (!isOwnKey(id, key)) {
                    m_notes.addUnused(id, key);
                    continue;
                }
                // A value that is set for this protocol alone takes precedence.
                const std::string path = scenario::overridePath(id, *scenario::findKey(key, id));
                each.push_back(path + setting.substr(key.size()));
                std::ranges::copy_if(m_settings, std::back_inserter(each),
                                     [&path](const std::string& other) { return keyOfSetting(other) == path; });
            }
            if (each.empty()) {
                return m_plan.scenario.with({"protocol.id=" + m_plan.protocols.front(), setting}).error();
            }
            GOSSIP_TRY(change(each));
        }
        return {};
    }

    /// Gives each compared protocol the gossip probability that it inherits as its own. In a stored plan, a protocol
    /// without one therefore has its default, whichever version of the program made its runs.
    Result<void> settleProbabilities()
    {
        const Json document = Json::parse(m_plan.scenario.json());
        const Json* inherited = findValue(document, scenario::kProbabilityKey);
        Settings settled;
        for (const std::string& id : m_plan.protocols) {
            const scenario::Key* key = scenario::findKey(scenario::kProbabilityKey, id);
            if (inherited == nullptr || key == nullptr || id == common().protocol.id) {
                continue;
            }
            const std::string path = scenario::overridePath(id, *key);
            const Json byDefault = key->write(Scenario());
            if (findValue(document, path) == nullptr && *inherited != byDefault) {
                settled.push_back(path + "=" + (isStoredPlan() ? byDefault : *inherited).dump());
            }
        }
        return change(settled);
    }

    /// Refuses the values that no variant can use. A variant loses those that it cannot use and need not keep, so that
    /// it does not run once for each of them.
    Result<void> checkEffects()
    {
        std::vector<Scenario> variants;
        Settings chosen = m_settings;
        std::set<std::string> varied;
        for (const Draft& draft : m_drafts) {
            GOSSIP_TRY(
                scenario::store(compare::variantScenario(m_plan.scenario, draft.settings), variants.emplace_back()));
            for (const auto& item : draft.settings.items()) {
                varied.insert(item.key());
            }
        }
        varied.erase("protocol.id");
        if (std::ranges::count(m_settings, "protocol.id", keyOfSetting) > 0 &&
            std::ranges::count(m_plan.protocols, common().protocol.id) == 0) {
            return alreadySet("protocol.id");
        }
        for (const std::string& setting : m_settings) {
            const std::string key = keyOfSetting(setting);
            if (varied.contains(key) &&
                std::ranges::all_of(m_drafts, [&key](const Draft& draft) { return draft.settings.contains(key); })) {
                return alreadySet(key);
            }
        }
        const std::vector<UnusedSetting> unusedByAll = m_notes.findUnused(variants);
        if (m_original) {
            m_notes.findReplacedTuning(*m_original, variants);
        }
        if (isStoredPlan() && m_settings.empty() && !m_file.contains("vary")) {
            return {};
        }
        chosen.insert(chosen.end(), varied.begin(), varied.end());
        // A document that has been edited may hold values that have lost their effect, whereas a file may not.
        GOSSIP_TRY(refuseUnusedChoices(unusedByAll, m_request != nullptr ? "{}" : m_given, chosen));
        for (const std::string& key : varied) {
            if (key.starts_with(std::string(scenario::kOverridesKey) + ".") &&
                std::ranges::none_of(variants, [&key](const Scenario& variant) { return canUse(variant, key); })) {
                return Error{UnusedSetting{key, {GOSSIP_TEXT("None of the compared protocols uses it."), {}}}.text()};
            }
            for (std::size_t i = 0; i < variants.size(); ++i) {
                const scenario::Key* row = scenario::findKey(key, variants[i]);
                const bool isKept = row != nullptr && row->isKeptIn(variants[i]);
                if (!canUse(variants[i], key) && !isKept) {
                    m_drafts[i].settings.erase(key);
                }
            }
        }
        return {};
    }

    /// A fault can take the target away again, so a run with faults only times the target, and goes on to its end.
    Result<void> runThroughFaults()
    {
        const StopSpec& stop = common().stop;
        const auto setsFaults = [](const Draft& draft) { return draft.settings.contains("faults"); };
        const bool hasFaults = !common().faults.empty() || std::ranges::any_of(m_drafts, setsFaults);
        const bool hasOtherEnd = stop.seconds > 0.0 || stop.epochs > 0.0 || stop.steps > 0;
        if (isStoredPlan() || !hasFaults || !hasOtherEnd || stop.targetAccuracy == 0.0) {
            return {};
        }
        return change({"evaluation.goal=" + Json(stop.targetAccuracy).dump(), "stop.target_accuracy=0"});
    }

    /// See ComparisonRequest::hasEqualTime.
    Result<void> equalizeTime()
    {
        const Json equal = m_file.value("equal", Json(isStoredPlan() ? "epochs" : "time"));
        GOSSIP_TRY(readChoice(equal, "equal", {"time", "epochs"}));
        const WorkersSpec& workers = common().workers;
        const StopSpec& stop = common().stop;
        const auto hasOwnLimit = [](const Draft& draft) {
            return std::ranges::any_of(std::array{"stop", "stop.epochs", "stop.steps"},
                                       [&](const char* key) { return draft.settings.contains(key); });
        };
        if (equal != "time" || common().workload != Workload::training || workers.stepMs <= 0.0 ||
            workers.measureStep || std::ranges::any_of(m_drafts, hasOwnLimit)) {
            return {};
        }
        GOSSIP_TRY_ASSIGN(const DatasetPtr data,
                          m_hasLoader&& stop.epochs > 0.0 ? m_data.get(common()) : Result<DatasetPtr>(DatasetPtr()));
        const double speed =
            workers.speed.empty() ? workers.count : std::accumulate(workers.speed.begin(), workers.speed.end(), 0.0);
        const double seconds = 1e-3 * workers.stepMs * std::ceil(compare::stepLimit(common(), data) / speed);
        if (!std::isfinite(seconds)) {
            return {};
        }
        const double most = stop.seconds > 0.0 ? stop.seconds : scenario::findKey("stop.seconds")->info.maximum;
        const double limit = std::min(most, compare::roundedToDigits(seconds, 4));
        return change({"stop.epochs=0", "stop.steps=0", "stop.seconds=" + Json(limit).dump()});
    }

    /// Replaces each variant that has an exchange rate by one variant per budget.
    Result<void> matchTraffic()
    {
        if (m_file.contains("match_traffic") && !m_file["match_traffic"].is_array()) {
            m_file["match_traffic"] = Json::array({m_file["match_traffic"]});
        }
        GOSSIP_TRY_ASSIGN(const auto budgets, readDistinctList<double>(m_file, "match_traffic", readByteCount));
        GOSSIP_TRY(requireRoomFor(double(budgets.size())));
        for (const Draft& draft : std::exchange(m_drafts, {})) {
            const std::string key = exchangeRateKey(draft.protocol);
            if (budgets.empty() || key.empty()) {
                m_drafts.push_back(draft);
                continue;
            }
            if (draft.protocol == kRuleId) {
                return error(GOSSIP_TEXT("The traffic of a rule cannot be matched, because only the rule knows how "
                                         "much it sends. Vary %1 instead."),
                             {key});
            }
            const std::string ownKey = "protocol_overrides." + draft.protocol + key.substr(key.find('.'));
            for (const std::string& given : {key, ownKey}) {
                if (draft.settings.contains(given) || std::ranges::count(m_settings, given, keyOfSetting) > 0) {
                    return alreadySet(key);
                }
            }
            GOSSIP_TRY_ASSIGN(const Scenario own, compare::variantScenario(m_plan.scenario, draft.settings));
            GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_hasLoader ? m_data.get(own) : Result<DatasetPtr>(DatasetPtr()));
            for (const double budget : budgets) {
                GOSSIP_TRY_ASSIGN(const double rate, compare::rateForTraffic(own, data, budget));
                Draft& matched = m_drafts.emplace_back(draft);
                matched.settings[key] = Json::parse(compare::canonicalJson(rate));
                matched.trafficBudget = budget;
            }
        }
        const auto isMatched = [](const Draft& draft) { return draft.trafficBudget > 0.0; };
        if (!budgets.empty() && std::ranges::none_of(m_drafts, isMatched)) {
            return error(
                GOSSIP_TEXT("The traffic cannot be matched, because none of these protocols has an exchange rate"));
        }
        return {};
    }

    /// Validates the variants and adds those to the plan that differ from all earlier ones.
    Result<void> addVariants()
    {
        std::set<std::string> seen;
        Json first;
        for (const Draft& draft : std::exchange(m_drafts, {})) {
            GOSSIP_TRY_ASSIGN(const Scenario own, compare::variantScenario(m_plan.scenario, draft.settings));
            if (own.workers.measureStep != common().workers.measureStep ||
                (own.workers.measureStep && draft.settings.size() > 1)) {
                return error(GOSSIP_TEXT("workers.step_ms: \"measure\" works only if nothing but the protocol is "
                                         "varied; give a number"));
            }
            const Json document = scenario::documentOf(own);
            if (first.is_null()) {
                first = document;
            }
            GOSSIP_TRY(requireSameMeasurement(first, document));
            if (seen.insert(draft.name + std::to_string(draft.trafficBudget) + document.dump()).second) {
                m_drafts.push_back(draft);
                m_scenarios.push_back(own);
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
            m_plan.variants.push_back({draft.name, draft.protocol, {}, draft.trafficBudget});
            for (const std::string& key : m_plan.keys) {
                m_plan.variants.back().values.push_back(
                    draft.settings.contains(key) ? compare::canonicalJson(draft.settings[key]) : "");
            }
        }
        return {};
    }

    Result<void> writeSpecification()
    {
        // Plans are compared as text, and should be equal if they differ only in settings that have no effect. Another
        // protocol or a varied key may give such a setting an effect, however.
        const bool isComplete = m_plan.keys.empty() && findProtocol(common().protocol.id)->followsTopology;
        const Json document = Json::parse(isComplete ? m_plan.scenario.fileText() : m_plan.scenario.json());
        Json all{{"schema_version", 1},    {"experiment", m_file.value("experiment", Json("comparison"))},
                 {"scenario", document},   {"variants", Json::array()},
                 {"seeds", m_plan.seeds},  {"learning_rates", m_plan.learningRates},
                 {"tune", m_plan.searches}};
        for (const Draft& draft : m_drafts) {
            all["variants"].push_back(
                Json{{"name", draft.name}, {"set", draft.settings}, {"traffic_budget", draft.trafficBudget}});
        }
        normalizeWholeNumbers(all);
        GOSSIP_TRY(m_notes.read(m_file.value("notes", Json::object()), "notes"));
        m_plan.notes = m_notes.sentences(m_plan.protocols);
        if (!m_plan.notes.empty()) {
            all["notes"] = m_notes.json();
        }
        addDifferenceNotes();
        if (std::ranges::count(m_plan.protocols, compare::kUpdateGossipId) > 0) {
            m_plan.notes.push_back({compare::kUpdateGossipNote, {}});
        }
        if (m_file.contains("description")) {
            all["description"] = m_file["description"];
        }
        m_plan.specification = all.dump();
        GOSSIP_TRY(parseStrictJson(m_plan.specification));  // What is too large could not be read again.
        return {};
    }

    /// Names the settings in which the variants differ, unless their names or the table's columns show those.
    void addDifferenceNotes()
    {
        const auto add = [this](const std::vector<LocalizedText>& notes) {
            m_plan.notes.insert(m_plan.notes.end(), notes.begin(), notes.end());
        };
        std::vector<std::string> varied;
        for (const std::string& key : m_plan.keys) {
            varied.push_back(describeKey(key).path);
        }
        if (m_plan.tunes()) {
            varied.emplace_back(compare::kLearningRateKey);
        }
        for (const std::string& id : m_plan.protocols) {
            if (m_plan.searches && std::ranges::count(varied, exchangeRateKey(id)) == 0) {
                varied.push_back(exchangeRateKey(id));
            }
        }
        add(compare::protocolDifferenceNotes(m_scenarios, varied));
        add(compare::replacedByFaultNotes(common(), varied));

        // A name that the user has given to a single variant stands in place of its values.
        std::vector<compare::NamedScenario> named;
        for (std::size_t i = 0; i < m_drafts.size(); ++i) {
            const std::string& name = m_drafts[i].name;
            if (std::ranges::count(m_drafts, name, &Draft::name) > 1) {
                return;
            }
            named.push_back({compare::variantName(m_plan, m_plan.variants[i]), m_scenarios[i]});
        }
        std::vector<std::string> keys = m_plan.keys;
        std::erase(keys, "protocol.script");
        add(compare::differenceNotes(named, keys));
    }

    /// A variant while it is being put together.
    struct Draft {
        std::string name;
        Json settings;
        double trafficBudget = 0.0;
        std::string protocol = {};
    };

    Json m_file;
    const ComparisonRequest* m_request;
    std::optional<ScenarioDocument> m_original;
    std::string m_folder;
    const ScenarioResolver& m_resolver;
    bool m_hasLoader;
    compare::DatasetCache m_data;
    std::string m_given;  // The scenario as the user wrote it.
    Settings m_settings;  // The list `set`.
    compare::SettingNotes m_notes;
    std::vector<Draft> m_drafts;
    std::vector<Scenario> m_scenarios;  // One per variant of the plan.
    ComparisonPlan m_plan;
};

}  // namespace

Result<ComparisonPlan> readComparison(std::string_view json, const std::string& folder,
                                      const ScenarioResolver& resolver, const DataLoader& load)
{
    GOSSIP_TRY_ASSIGN(Json file, parseStrictJson(json));
    return ComparisonReader(std::move(file), folder, resolver, load).read();
}

bool isComparisonFile(std::string_view json)
{
    const Result<Json> file = parseStrictJson(json);
    return file && file->contains("scenario");
}

Result<ComparisonPlan> planComparison(const ComparisonRequest& request, const DataLoader& load)
{
    Json document = Json::parse(request.scenario.json());
    document["clock"] = clockName(request.scenario.scenario().clock);
    Json file{{"scenario", std::move(document)},
              {"protocols", request.protocols},
              {"match_traffic", request.trafficBudgets},
              {"seeds", request.seeds},
              {"tune", request.tunes},
              {"equal", request.hasEqualTime ? "time" : "epochs"}};
    compare::addRules(file, request.rules);
    for (const VariedKey& varied : request.vary) {
        for (const std::string& text : varied.values) {
            GOSSIP_TRY_ASSIGN(const Json value, parseStrictJson(text));
            file["vary"][varied.key].push_back(value);
        }
    }
    return ComparisonReader(std::move(file), ".", {}, load, &request).read();
}

Result<ComparisonPlan> withMoreSeeds(const ComparisonPlan& plan, const std::vector<std::uint64_t>& seeds)
{
    Json document = Json::parse(plan.specification);
    for (const std::uint64_t seed : seeds) {
        if (std::ranges::count(plan.seeds, seed) == 0) {
            document["seeds"].push_back(seed);
        }
    }
    return readComparison(document.dump(), ".");
}

std::string experimentJson(const ComparisonPlan& plan, const std::string& folder)
{
    Json document = Json::parse(plan.specification);
    changePaths(document["scenario"], portablePath, folder);
    for (Json& variant : document["variants"]) {
        changePaths(variant["set"], portablePath, folder);
    }
    const std::string text = document.dump(2) + "\n";
    // Very long lists fit only without indentation.
    return text.size() <= kMaxDocumentBytes ? text : document.dump();
}

Result<ComparisonPlan> compare::withMeasuredSettings(const ComparisonPlan& plan, const Scenario& measured)
{
    if (!plan.firstScenario.workers.measureStep) {
        return plan;
    }
    Json document = Json::parse(plan.specification);
    const Json values = Json::parse(toJson(measured));
    const char* key = "workers.step_ms";
    setValueAtPath(document["scenario"], key, *findValue(values, key));
    Result<ComparisonPlan> resolved = readComparison(document.dump(), ".");
    if (resolved) {
        resolved->runs = plan.runs;  // These may include a later round.
    }
    return resolved;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/agreement.h"

#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/nn/table_data.h"
#include "engine/learning/scores/inspection.h"
#include "engine/remote/session/listed_values.h"
#include "engine/remote/session/run_start.h"
#include "engine/remote/session/shared_columns.h"
#include "engine/run/scenario/command_line.h"
#include "engine/run/scenario/parser.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <iterator>
#include <utility>

namespace gossip::remote {

namespace {

Groups assignWorkersToPcs(const Scenario& scenario, const std::vector<std::string>& pcs)
{
    const Groups& groups = scenario.workers.groups;
    const std::vector<int> groupOf = scenario.groupOfWorker();
    const auto hasPc = [&pcs](const auto& group) {
        return std::find(pcs.begin(), pcs.end(), group.first) != pcs.end();
    };
    if (groups.size() == pcs.size() && std::all_of(groups.begin(), groups.end(), hasPc) &&
        std::count(groupOf.begin(), groupOf.end(), -1) == 0) {
        return groups;
    }
    const auto workers = std::size_t(scenario.workers.count);
    Groups hosts(std::min(pcs.size(), workers));
    for (std::size_t worker = 0; worker < workers && !hosts.empty(); ++worker) {
        const std::size_t host = worker * hosts.size() / workers;
        hosts[host].first = pcs[host];
        hosts[host].second.push_back(int(worker));
    }
    return hosts;
}

/// Removes what only a simulation needs, and returns the keys that had an effect.
std::vector<std::string> dropSimulatedSettings(Scenario& scenario)
{
    std::vector<std::string> keys;
    const auto drop = [&keys]<class Value>(const char* key, Value& value) {
        if (std::exchange(value, Value()) != Value()) {
            keys.emplace_back(key);
        }
    };
    drop("network.latency_ms", scenario.network.latencyMs);
    drop("network.jitter_ms", scenario.network.jitterMs);
    drop("network.bandwidth_mbps", scenario.network.bandwidthMbps);
    drop("network.loss", scenario.network.loss);
    drop("network.server_ms", scenario.network.serverMs);
    if (scenario.clock == Clock::simulated) {
        drop("workers.step_jitter", scenario.workers.stepJitter);
        // A duration of a step becomes the pace. At full speed, a small model would send faster than a slow link
        // carries.
        if (std::exchange(scenario.workers.measureStep, false)) {
            scenario.workers.stepMs = 0.0;
            keys.emplace_back("workers.step_ms");
        }
    }
    scenario.clock = Clock::distributed;
    return keys;
}

/// Fails with the --set option that helps if the protocol cannot run on several PCs.
Result<void> checkProtocolIsDistributable(const ProtocolSpec& protocol)
{
    const std::string& why = findProtocol(protocol.id)->singleNodeReason;
    if (why.empty()) {
        return {};
    }
    return error(GOSSIP_TEXT("%1 To start with the default protocol instead, add: %2"),
                 {translatable(why), "--set protocol.id=" + ProtocolSpec().id});
}

std::vector<ColumnProfile> profileColumns(const Dataset& set)
{
    std::vector<ColumnProfile> columns;
    std::size_t input = 0;
    for (const auto& [name, categories, fill, offset, isPartOfLabel] : tableColumnsOf(set)) {
        // Nothing is said about a text column, because the frequencies of its categories can amount to its cells.
        std::vector<double> numbers;
        for (std::size_t i = input; categories.empty() && i < set.train.values.size(); i += set.shape.size()) {
            if (set.train.isImputed.empty() || !set.train.isImputed[i]) {
                numbers.push_back(offset + double(set.train.values[i]));
            }
        }
        columns.push_back({name, std::uint32_t(categories.size()), summarizeColumn(std::move(numbers))});
        input += std::max<std::size_t>(1, categories.size());
    }
    return columns;
}

std::vector<ColumnSummary> summariesOfColumn(const std::vector<DatasetProfile>& all, std::size_t column)
{
    std::vector<ColumnSummary> summaries(all.size());
    std::ranges::transform(all, summaries.begin(), [column](const auto& each) { return each.columns[column].numbers; });
    return summaries;
}

std::string formatSampleShape(const ImageShape& shape)
{
    return std::to_string(shape.channels) + " × " + std::to_string(shape.height) + " × " + std::to_string(shape.width);
}

Result<void> checkSameClasses(const std::string& name, const DatasetProfile& own, const std::string& other,
                              const DatasetProfile& theirs)
{
    if (own.classes != theirs.classes) {
        return error(GOSSIP_TEXT("The classes differ: %1 has %2; %3 has %4. Give them the same names, or list the "
                                 "classes of all PCs in dataset.classes."),
                     {name, formatNameList(own.classes), other, formatNameList(theirs.classes)});
    }
    return {};
}

Error otherPreprocessingError(const std::string& name, const std::string& other)
{
    return error(GOSSIP_TEXT("%1 and %2 cannot prepare their data in the same way. Give all PCs images, or all PCs "
                             "tables with the same columns; %3 shows what a PC has."),
                 {name, other, "gossiplab-cli data"});
}

/// Returns a field of one column in a table's description, which comes from another PC; null if there is none.
nlohmann::json columnField(const nlohmann::json& description, std::size_t column, const char* field)
{
    const nlohmann::json::json_pointer path("/columns/" + std::to_string(column) + "/" + field);
    return description.contains(path) && description[path].is_primitive() ? description[path] : nlohmann::json();
}

Result<void> checkSameOffsets(const std::string& name, const DatasetProfile& own, const std::string& other,
                              const DatasetProfile& theirs)
{
    const auto first = nlohmann::json::parse(own.preprocessing, nullptr, false);
    const auto second = nlohmann::json::parse(theirs.preprocessing, nullptr, false);
    for (std::size_t column = 0; column < own.columns.size() && first.is_object() && second.is_object(); ++column) {
        if (columnField(first, column, "offset") != columnField(second, column, "offset")) {
            return error(GOSSIP_TEXT("At only one of %1 and %2, the column \"%3\" has large numbers with tiny "
                                     "differences. Subtract the nominal value from it on all PCs."),
                         {name, other, own.columns[column].name});
        }
    }
    return {};
}

bool haveSameSize(const data::Standardization& a, const data::Standardization& b)
{
    return a.mean.size() == b.mean.size() && a.deviation.size() == b.deviation.size() &&
           a.mean.size() == a.deviation.size();
}

/// Returns the mean and deviation that \p member would have for the union of all datasets.
data::Standardization poolStatistics(const std::vector<DatasetProfile>& all,
                                     data::Standardization DatasetProfile::*member, std::uint64_t samples)
{
    const auto meanOf = [&](const auto& statistic) {
        double sum = 0.0;
        for (const DatasetProfile& each : all) {
            sum += double(each.samples) * statistic(each.*member);
        }
        return sum / double(samples);
    };
    data::Standardization pooled;
    pooled.leastContrast = 255.0F;
    for (const DatasetProfile& each : all) {
        pooled.leastContrast = std::min(pooled.leastContrast, std::max(0.0F, (each.*member).leastContrast));
    }
    for (std::size_t i = 0; i < (all.front().*member).mean.size(); ++i) {
        const double mean = meanOf([i](const data::Standardization& own) { return double(own.mean[i]); });
        const double variance = meanOf([&](const data::Standardization& own) {
            return std::pow(own.deviation[i], 2) + std::pow(own.mean[i] - mean, 2);
        });
        pooled.mean.push_back(float(mean));
        pooled.deviation.push_back(variance == 0.0 ? 1.0F : float(std::sqrt(variance)));
    }
    return pooled;
}

/// Returns a scenario that makes the nodes describe their images without computing any features.
Scenario withoutBackbone(Scenario scenario)
{
    scenario.model = {.id = "softmax", .layers = {}};
    scenario.dataset.scaling.clear();
    return scenario;
}

/// The nodes' answers to one proposal.
struct Answers {
    std::map<std::string, ProcessId> nodes;
    std::vector<DatasetProfile> profiles;  ///< In the order of `nodes`. All have the same columns.
};

std::vector<std::string> classesOfAll(const Answers& answers)
{
    constexpr std::size_t kMaxNamedClasses = 1000;
    std::vector<std::string> all;
    for (const DatasetProfile& each : answers.profiles) {
        std::ranges::copy_if(each.classes, std::back_inserter(all), [&all](const std::string& name) {
            return all.size() < kMaxNamedClasses && !findClassName(all, name);
        });
    }
    return all;
}

/// Sites see different defects, so this is the usual first answer for images in class folders.
Result<void> checkCommonClasses(const Answers& answers)
{
    const std::string setting =
        "dataset.classes=" +
        nlohmann::json(classesOfAll(answers)).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    auto node = answers.nodes.begin();
    for (const DatasetProfile& each : answers.profiles) {
        if (const Result<void> same =
                checkSameClasses((node++)->first, each, answers.nodes.begin()->first, answers.profiles.front());
            !same) {
            return error(GOSSIP_TEXT("%1 To learn the classes of all PCs as they are, add: --set %2"),
                         {same.error().message, shellQuoted(setting)});
        }
    }
    return {};
}

/// Sites may see different defects. If they do not have the same good class, or else any class, in common, they
/// probably have other names for the same thing.
Result<void> checkClassesFitTogether(const Answers& answers, const std::string& namedGood)
{
    const auto goodClassOf = [&namedGood](const DatasetProfile& site) {
        const std::optional<int> good = findGoodClass(site.classes, namedGood);
        return good ? classKey(site.classes[std::size_t(*good)]) : std::string();
    };
    const std::vector<DatasetProfile>& all = answers.profiles;
    const auto nameOf = [&answers](std::size_t site) {
        return std::next(answers.nodes.begin(), std::ptrdiff_t(site))->first;
    };
    for (std::size_t site = 0; site < all.size(); ++site) {
        const auto isShared = [&all](const std::string& name) {
            return std::ranges::count_if(all, [&name](const DatasetProfile& each) {
                       return findClassName(each.classes, name).has_value();
                   }) > 1;
        };
        const std::size_t next = (site + 1) % all.size();
        if (goodClassOf(all[site]) != goodClassOf(all[next]) || std::ranges::none_of(all[site].classes, isShared)) {
            return checkSameClasses(nameOf(site), all[site], nameOf(next), all[next]);
        }
    }
    return {};
}

Result<Answers> askForProfiles(const RunManifest& proposal, const AskNodes& ask)
{
    const auto replies = ask(proposal);
    GOSSIP_TRY(replies);
    Answers answers;
    for (const auto& [name, answer] : *replies) {
        if (const auto* problem = std::get_if<LocalizedText>(&answer.second.profileOrProblem)) {
            return Error{*problem};
        }
        answers.nodes[name] = answer.first;
        answers.profiles.push_back(std::get<DatasetProfile>(answer.second.profileOrProblem));
        const std::string& firstName = replies->begin()->first;
        const DatasetProfile& own = answers.profiles.back();
        const DatasetProfile& first = answers.profiles.front();
        if (!std::ranges::equal(own.columns, first.columns, [](const ColumnProfile& a, const ColumnProfile& b) {
                return a.name == b.name && a.categories == b.categories;
            })) {
            return otherPreprocessingError(name, firstName);
        }
    }
    return answers;
}

/// Chooses what loses no PC's information: the largest size, color if any PC has it, and the union of the ranges.
void agreeOnImages(ImportSpec& import, const std::vector<DatasetProfile>& all)
{
    const auto area = [](const DatasetProfile& each) { return std::int64_t(each.shape.height) * each.shape.width; };
    const ImageShape& largest = std::ranges::max_element(all, {}, area)->shape;
    if (import.height == 0) {
        import.height = largest.height;
        import.width = largest.width;
    }
    if (import.color == ImportColor::automatic) {
        const bool hasColor =
            std::ranges::any_of(all, [](const DatasetProfile& each) { return each.shape.channels > 1; });
        import.color = hasColor ? ImportColor::rgb : ImportColor::gray;
    }
    std::vector<double> levels = import.pixelRange;
    for (const DatasetProfile& each : all) {
        levels.insert(levels.end(), each.levels.begin(), each.levels.end());
    }
    import.pixelRange =
        levels.empty() ? std::vector{0.0, 65535.0} : std::vector{std::ranges::min(levels), std::ranges::max(levels)};
}

/// Fixes in \p import what each PC has so far derived from its own data.
void agreeOnPreprocessing(ImportSpec& import, const std::vector<DatasetProfile>& all)
{
    const DatasetProfile& first = all.front();
    for (std::size_t column = 0; column < first.columns.size(); ++column) {
        if (first.columns[column].categories == 0) {
            import.fill.try_emplace(first.columns[column].name, pooledFill(summariesOfColumn(all, column)));
        }
    }
    if (first.columns.empty() && !first.preprocessing.empty()) {
        agreeOnImages(import, all);
    }
}

}  // namespace

Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& pcs)
{
    GOSSIP_TRY(checkProtocolIsDistributable(scenario.protocol));
    if (scenario.dataset.import.namesList()) {
        return error(
            GOSSIP_TEXT("dataset.import.list names a file, and file names are not sent to other PCs. Remove it, "
                        "and give each node its list with --data."));
    }
    if (const std::string& backbone = scenario.model.backbone; !backbone.empty() && !findPretrainedBackbone(backbone)) {
        return error(GOSSIP_TEXT("model.backbone names a file, and file names are not sent to other PCs. Use %1, and "
                                 "install it on each PC with %2."),
                     {kDefaultBackbone, downloadCommand(kDefaultBackbone)});
    }
    dropSimulatedSettings(scenario);
    // Even a perfect network returns a message whose receiver has not begun the run or still takes its private steps.
    // Workers that wait for that message without a timeout would never continue.
    if (findProtocol(scenario.protocol.id)->reliable && effectiveTimeout(scenario.protocol) == 0.0) {
        scenario.network.delivery = Delivery::protocolDefault;
    }
    // The scenario that an import proposes is named after the file or folder.
    if (const std::string file = std::filesystem::path(scenario.dataset.path).filename().string();
        !file.empty() && (scenario.name == file || scenario.name == file.substr(0, file.find('.')))) {
        scenario.name = "own-data";
    }
    scenario.dataset.path.clear();
    scenario.dataset.import.exclude.clear();
    scenario.dataset.import.corrections.clear();
    Groups& hosts = scenario.nodes.hosts;
    if (hosts.empty()) {
        hosts = assignWorkersToPcs(scenario, pcs);
    }
    const auto holdsServer = [](const auto& host) {
        return std::count(host.second.begin(), host.second.end(), kServerReplica) > 0;
    };
    if (findProtocol(scenario.protocol.id)->hasServer && !hosts.empty() &&
        std::none_of(hosts.begin(), hosts.end(), holdsServer)) {
        hosts.front().second.push_back(kServerReplica);
    }
    return checkScenario(scenario);
}

DatasetProfile profileDataset(const Dataset& set, const ImportSpec& import)
{
    DatasetProfile profile{set.classNames, set.shape, set.preprocessing, 0, set.train.count(), {}};
    if (isTable(set)) {
        profile.scaling.mean.assign(set.modelInputs().shape.size(), 0.0F);
        profile.scaling.deviation.assign(set.modelInputs().shape.size(), 1.0F);
        profile.columns = profileColumns(set);
        // Without a fill value from the scenario, the description holds a column's median, which is a cell.
        if (std::ranges::any_of(tableColumnsOf(set), [&import](const TableColumn& column) {
                const auto given = import.fill.find(column.name);
                return column.categories.empty() && (given == import.fill.end() || given->second != column.fill);
            })) {
            profile.preprocessing.clear();
        }
    } else {
        profile.scaling = data::computeStandardization(set.train, set.shape);
        if (set.has16BitImages) {
            nlohmann::json::parse(set.preprocessing).at("range").get_to(profile.levels);
        }
    }
    if (set.backbone) {
        profile.backbone = set.backbone->checksum;
        profile.pixelStatistics =
            std::exchange(profile.scaling, data::computeStandardization(set.features->train, set.features->shape));
    }
    return profile;
}

Result<void> checkCompatible(const std::string& name, const DatasetProfile& own, const std::string& other,
                             const DatasetProfile& theirs, const SharedRun& run)
{
    GOSSIP_TRY(checkSameClasses(name, own, other, theirs));
    GOSSIP_TRY(checkSameOffsets(name, own, other, theirs));
    if (own.backbone != theirs.backbone) {
        return error(GOSSIP_TEXT("%1 and %2 have different versions of the pretrained model %3. Install the same "
                                 "version of Gossip Lab on both, and run %4 there."),
                     {name, other, run.scenario.model.backbone, downloadCommand(run.scenario.model.backbone)});
    }
    if (own.preprocessing != theirs.preprocessing || (!own.columns.empty() && own.preprocessing.empty())) {
        return otherPreprocessingError(name, other);
    }
    if (own.shape != theirs.shape || !haveSameSize(own.scaling, theirs.scaling) ||
        !haveSameSize(own.pixelStatistics, theirs.pixelStatistics)) {
        return error(GOSSIP_TEXT("The sample sizes differ: %1 has %2, but %3 has %4."),
                     {name, formatSampleShape(own.shape), other, formatSampleShape(theirs.shape)});
    }
    if (!run.usesUserDataset && own.samples != theirs.samples) {
        return error(GOSSIP_TEXT("The data differs: the built-in dataset has %2 training samples on %1, but %4 on %3."),
                     {name, std::to_string(own.samples), other, std::to_string(theirs.samples)});
    }
    if (own.layout != theirs.layout) {
        std::string options = findProtocol(run.scenario.protocol.id)->sendsFragments ? " --set protocol.id=gosgd" : "";
        options += run.scenario.network.compression == Compression::int8 ? " --set network.compression=bf16" : "";
        return error(GOSSIP_TEXT("The processors of %1 and %2 lay the model out differently, and this protocol or int8 "
                                 "sends it in parts. Start all nodes with ONEDNN_MAX_CPU_ISA=AVX2, or send whole "
                                 "models by adding:%3"),
                     {name, other, options});
    }
    return {};
}

DatasetProfile mergeProfiles(const std::vector<DatasetProfile>& all)
{
    DatasetProfile whole = all.front();
    whole.samples = 0;
    for (const DatasetProfile& each : all) {
        whole.samples += each.samples;
    }
    whole.scaling = poolStatistics(all, &DatasetProfile::scaling, whole.samples);
    whole.pixelStatistics = poolStatistics(all, &DatasetProfile::pixelStatistics, whole.samples);
    const auto description = nlohmann::json::parse(whole.preprocessing, nullptr, false);
    for (std::size_t column = 0, input = 0; column < whole.columns.size() && input < whole.scaling.mean.size();
         input += std::max(1U, whole.columns[column++].categories)) {
        const ColumnSummary pooled = poolColumn(summariesOfColumn(all, column));
        const nlohmann::json offset = columnField(description, column, "offset");
        whole.scaling.mean[input] = float(pooled.mean - (offset.is_number() ? offset.get<double>() : 0.0));
        whole.scaling.deviation[input] = std::isnormal(float(pooled.deviation)) ? float(pooled.deviation) : 1.0F;
    }
    whole.columns.clear();
    whole.levels.clear();
    return whole;
}

Result<RunManifest> negotiateRun(RunManifest proposal, const AskNodes& ask)
{
    Result<Scenario> scenario = parseScenario(proposal.scenario);
    GOSSIP_TRY(scenario);
    if (proposal.usesUserDataset && !scenario->model.backbone.empty()) {
        proposal.scenario = toJson(withoutBackbone(*scenario));
    }
    Result<Answers> answers = askForProfiles(proposal, ask);
    GOSSIP_TRY(answers);
    if (const Result<void> same = checkCommonClasses(*answers); !same) {
        if (!proposal.studyFold || !proposal.usesUserDataset || !scenario->dataset.classes.empty()) {
            return same.error();
        }
        GOSSIP_TRY(checkClassesFitTogether(*answers, scenario->dataset.import.goodClass));
        scenario->dataset.classes = classesOfAll(*answers);
        std::ranges::sort(scenario->dataset.classes);
    }
    if (proposal.usesUserDataset) {
        agreeOnPreprocessing(scenario->dataset.import, answers->profiles);
        // The nodes load their data with the agreed settings now, so that none of them misses the start.
        if (const std::string agreed = toJson(*scenario); agreed != proposal.scenario) {
            proposal.scenario = agreed;
            GOSSIP_TRY(parseScenario(proposal.scenario));  // It now holds numbers from other PCs.
            answers = askForProfiles(proposal, ask);
            GOSSIP_TRY(answers);
        }
    }
    std::vector<DatasetProfile>& all = answers->profiles;
    const SharedRun run{0, *scenario, proposal.usesUserDataset};
    std::size_t place = 0;
    for (const auto& [name, process] : answers->nodes) {
        GOSSIP_TRY(checkCompatible(name, all[place++], answers->nodes.begin()->first, all.front(), run));
    }
    all.resize(run.usesUserDataset ? all.size() : 1);  // A built-in dataset is the same on all PCs.
    proposal.data = mergeProfiles(all);
    proposal.initialNodes = answers->nodes;
    return proposal;
}

}  // namespace gossip::remote

namespace gossip {

std::vector<std::string> absentPcs(const Scenario& scenario, const ClusterStatus& status)
{
    std::vector<std::string> names;
    for (const PcStatus& pc : status.pcs) {
        if (pc.metrics.state >= PcState::absent && pc.metrics.state != PcState::revoked) {
            names.push_back(pc.name);
        }
    }
    return scenario.nodes.hosts.empty() && scenario.nodes.minPeers == 0 ? names : std::vector<std::string>();
}

std::vector<LocalizedText> startNotes(const Scenario& scenario, const ClusterStatus& status)
{
    std::vector<LocalizedText> notes;
    Scenario real = scenario;
    if (const std::vector<std::string> keys = remote::dropSimulatedSettings(real); !keys.empty()) {
        notes.push_back({GOSSIP_TEXT("On several PCs the real network and clock replace these settings: %1."),
                         {formatNameList(keys)}});
    }
    const std::vector<std::string> pcs = status.connectedNodes();
    if (scenario.nodes.hosts.empty() && int(pcs.size()) > scenario.workers.count) {
        notes.push_back(
            {GOSSIP_TEXT(
                 "Only %1 of the %2 PCs take part, because each needs a worker. Raise workers.count to use all."),
             {std::to_string(scenario.workers.count), std::to_string(pcs.size())}});
    }
    return notes;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/session/agreement.h"

#include "core/checksum.h"

#include <gossip/core/string_utils.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/fields.h>
#include <gossip/scenario/parser.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>

namespace gossip::distributed {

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

/// Returns a checksum of each table column's name and categories. The value that replaces missing cells is left out,
/// because each PC chooses its own.
std::vector<std::uint32_t> columnChecksums(const Dataset& dataset)
{
    const auto json = nlohmann::json::parse(dataset.preprocessing, nullptr, false);
    std::vector<std::uint32_t> sums;
    for (const auto& column : json.contains("columns") ? json["columns"] : nlohmann::json()) {
        std::uint32_t& sum = sums.emplace_back();
        for (const char* key : {"name", "categories"}) {
            sum = checksum(column.value(key, nlohmann::json()).dump(), sum);
        }
    }
    return sums;
}

/// Replaces the placeholder scaling of a constant or binary column by its true mean and deviation, because the same
/// column may be neither constant nor binary on another PC. Also records binary columns.
void measureDegenerateColumn(const std::vector<float>& values, std::uint32_t column, DatasetProfile& profile)
{
    bool isConstant = true;
    bool isBinary = true;
    double mean = 0.0;
    for (std::size_t i = column; i < values.size(); i += profile.shape.size()) {
        isConstant = isConstant && values[i] == values[column];
        isBinary = isBinary && (values[i] == 0.0F || values[i] == 1.0F);
        mean += double(values[i]);
    }
    mean /= double(profile.samples);
    if (isConstant || isBinary) {
        profile.scaling.mean[column] = float(mean);
        profile.scaling.deviation[column] = isConstant ? 0.0F : float(std::sqrt(mean * (1.0 - mean)));
    }
    if (isBinary) {
        profile.binaryColumns.push_back(column);
    }
}

std::string formatSampleShape(const ImageShape& shape)
{
    return std::to_string(shape.channels) + " × " + std::to_string(shape.height) + " × " + std::to_string(shape.width);
}

}  // namespace

Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& pcs)
{
    if (scenario.clock == Clock::simulated) {
        GOSSIP_TRY(setFieldValue(scenario, "clock", "\"live\""));
    }
    scenario.clock = Clock::distributed;
    scenario.dataset.path.clear();
    scenario.dataset.import.exclude.clear();
    Groups& hosts = scenario.nodes.hosts;
    if (hosts.empty()) {
        hosts = assignWorkersToPcs(scenario, pcs);
    }
    const auto holdsServer = [](const auto& host) {
        return std::count(host.second.begin(), host.second.end(), kServerNode) > 0;
    };
    if (findProtocol(scenario.protocol.id)->hasServer && !hosts.empty() &&
        std::none_of(hosts.begin(), hosts.end(), holdsServer)) {
        hosts.front().second.push_back(kServerNode);
    }
    return checkScenario(scenario);
}

DatasetProfile profileDataset(const Dataset& set)
{
    DatasetProfile profile{set.classNames,       set.shape,
                           columnChecksums(set), 0,
                           set.train.count(),    data::computeStandardization(set.train, set.shape)};
    for (std::uint32_t column = 0; !set.train.values.empty() && column < set.shape.size(); ++column) {
        measureDegenerateColumn(set.train.values, column, profile);
    }
    return profile;
}

Result<void> checkCompatible(const std::string& name, const DatasetProfile& own, const std::string& other,
                             const DatasetProfile& theirs, bool usesUserDataset)
{
    if (own.classes != theirs.classes) {
        return error(GOSSIP_TEXT("Other classes: %1 has %2; %3 has %4. Give them the same names, or list the classes "
                                 "of all PCs in dataset.classes."),
                     {name, formatNameList(own.classes), other, formatNameList(theirs.classes)});
    }
    if (own.columns != theirs.columns) {
        const auto first = std::ranges::mismatch(own.columns, theirs.columns).in1 - own.columns.begin();
        return error(GOSSIP_TEXT("Other columns: %1 learns from %2, %3 from %4, and number %5 of them differs in its "
                                 "name or categories. Compare them by gossiplab-cli data."),
                     {name, std::to_string(own.columns.size()), other, std::to_string(theirs.columns.size()),
                      std::to_string(first + 1)});
    }
    if (own.shape != theirs.shape || own.scaling.mean.size() != theirs.scaling.mean.size() ||
        own.scaling.deviation.size() != theirs.scaling.deviation.size() ||
        own.scaling.mean.size() != own.scaling.deviation.size()) {
        return error(GOSSIP_TEXT("Other sizes: the samples of %1 are %2, those of %3 are %4. For pictures set "
                                 "dataset.import.size and dataset.import.colour."),
                     {name, formatSampleShape(own.shape), other, formatSampleShape(theirs.shape)});
    }
    if (!usesUserDataset && own.samples != theirs.samples) {
        return error(GOSSIP_TEXT("Other data: the shipped set has %2 training samples on %1, and %4 on %3."),
                     {name, std::to_string(own.samples), other, std::to_string(theirs.samples)});
    }
    if (own.layout != theirs.layout) {
        return error(GOSSIP_TEXT("The processors of %1 and %2 lay the model out differently, and this protocol or int8 "
                                 "sends it in parts. Take one that sends whole models, such as gosgd, or start all "
                                 "nodes with ONEDNN_MAX_CPU_ISA=AVX2."),
                     {name, other});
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
    const auto meanOf = [&](const auto& statistic) {
        double sum = 0.0;
        for (const DatasetProfile& each : all) {
            sum += double(each.samples) * statistic(each.scaling);
        }
        return sum / double(whole.samples);
    };
    for (std::size_t i = 0; i < whole.scaling.mean.size(); ++i) {
        const double mean = meanOf([i](const data::Standardization& own) { return double(own.mean[i]); });
        const double variance = meanOf([&](const data::Standardization& own) {
            return std::pow(own.deviation[i], 2) + std::pow(own.mean[i] - mean, 2);
        });
        const bool isBinary = std::ranges::all_of(
            all, [i](const DatasetProfile& each) { return std::ranges::binary_search(each.binaryColumns, i); });
        whole.scaling.mean[i] = isBinary ? 0.0F : float(mean);
        whole.scaling.deviation[i] = isBinary || variance == 0.0 ? 1.0F : float(std::sqrt(variance));
    }
    return whole;
}

}  // namespace gossip::distributed

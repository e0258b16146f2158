// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/partition.h"

#include "engine/core/philox.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numbers>
#include <numeric>
#include <span>
#include <string>
#include <utility>

namespace gossip::data {
namespace {

using SampleIndices = std::vector<std::uint32_t>;

SampleIndices shuffledIndices(std::size_t count, RandomStream& random)
{
    SampleIndices indices(count);
    std::iota(indices.begin(), indices.end(), 0U);
    random.shuffle(indices);
    return indices;
}

/// Returns the sample indices of each class, in random order.
std::vector<SampleIndices> indicesByClass(std::span<const std::uint16_t> labels, int classes, RandomStream& random)
{
    std::vector<SampleIndices> images(std::size_t(classes), SampleIndices{});
    for (std::size_t i = 0; i < labels.size(); ++i) {
        images[labels[i]].push_back(std::uint32_t(i));
    }
    for (SampleIndices& ofClass : images) {
        random.shuffle(ofClass);
    }
    return images;
}

/// Distributes \p images to the parts in proportion to \p shares, which sum to 1, by cutting at the rounded cumulative
/// shares.
void distributeByShare(const SampleIndices& images, const std::vector<double>& shares, WorkerParts& parts)
{
    double cumulative = 0.0;
    std::size_t begin = 0;
    for (std::size_t w = 0; w < shares.size(); ++w) {
        cumulative += shares[w];
        const bool isLast = w + 1 == shares.size();  // The last part takes the rest, whatever the rounding.
        const double cut = std::round(cumulative * double(images.size()));
        const std::size_t end = isLast ? images.size() : std::clamp(std::size_t(cut), begin, images.size());
        parts[w].insert(parts[w].end(), images.begin() + std::ptrdiff_t(begin), images.begin() + std::ptrdiff_t(end));
        begin = end;
    }
}

/// Distributes \p images round-robin to the workers in \p recipients. \p turn selects the first recipient, so that the
/// remainder of every class does not go to the same worker.
void distributeEqually(const SampleIndices& images, const std::vector<int>& recipients, std::size_t turn,
                       WorkerParts& parts)
{
    for (std::size_t i = 0; i < images.size(); ++i) {
        parts[std::size_t(recipients[(i + turn) % recipients.size()])].push_back(images[i]);
    }
}

/// Gives each of \p workers that has no samples one from the largest of their parts (the first, in a tie), as long as
/// that has one to spare.
void fillEmptyParts(WorkerParts& parts, const std::vector<int>& workers)
{
    const auto sizeOf = [&parts](int worker) { return parts[std::size_t(worker)].size(); };
    for (const int worker : workers) {
        if (sizeOf(worker) > 0) {
            continue;
        }
        SampleIndices& largest = parts[std::size_t(std::ranges::max(workers, {}, sizeOf))];
        if (largest.size() > 1) {
            parts[std::size_t(worker)].push_back(largest.back());
            largest.pop_back();
        }
    }
}

void fillEmptyParts(WorkerParts& parts)
{
    std::vector<int> all(parts.size());
    std::iota(all.begin(), all.end(), 0);
    fillEmptyParts(parts, all);
}

/// Returns the logarithm of a Gamma(alpha, 1) sample (Marsaglia and Tsang, "A simple method for generating gamma
/// variables", 2000). Logarithms are used because samples for a small alpha underflow a double.
double sampleLogGamma(double alpha, RandomStream& random)
{
    if (alpha < 1.0) {
        // The method needs alpha ≥ 1. For a uniform U, Gamma(alpha + 1) · U^(1/alpha) is distributed as Gamma(alpha).
        const double boost = std::log(1.0 - random.uniform()) / alpha;
        return sampleLogGamma(alpha + 1.0, random) + boost;
    }
    const double d = alpha - 1.0 / 3.0;
    const double c = 1.0 / std::sqrt(9.0 * d);
    while (true) {
        const double x = random.normal();
        const double root = 1.0 + c * x;
        if (root <= 0.0) {
            continue;
        }
        const double v = root * root * root;
        if (std::log(1.0 - random.uniform()) < 0.5 * x * x + d - d * v + d * std::log(v)) {
            return std::log(d * v);
        }
    }
}

/// Scales \p shares so that they sum to 1.
void normalizeShares(std::vector<double>& shares)
{
    const double sum = std::accumulate(shares.begin(), shares.end(), 0.0);
    for (double& share : shares) {
        share /= sum;
    }
}

/// Draws one share per worker from a symmetric Dirichlet distribution, by normalizing independent gamma samples.
std::vector<double> sampleDirichlet(double alpha, int workers, RandomStream& random)
{
    std::vector<double> shares(std::size_t(workers), 0.0);
    std::generate(shares.begin(), shares.end(), [&] { return sampleLogGamma(alpha, random); });
    const double largest = *std::max_element(shares.begin(), shares.end());
    for (double& share : shares) {
        share = std::exp(share - largest);
    }
    normalizeShares(shares);
    return shares;
}

WorkerParts partitionByDirichlet(double alpha, std::span<const std::uint16_t> labels, int classes, int workers,
                                 RandomStream& random)
{
    WorkerParts parts(std::size_t(workers), SampleIndices{});
    for (const SampleIndices& ofClass : indicesByClass(labels, classes, random)) {
        distributeByShare(ofClass, sampleDirichlet(alpha, workers, random), parts);
    }
    fillEmptyParts(parts);
    return parts;
}

WorkerParts partitionByQuantity(double exponent, std::size_t count, int workers, RandomStream& random)
{
    std::vector<double> shares(std::size_t(workers), 0.0);
    for (std::size_t w = 0; w < shares.size(); ++w) {
        shares[w] = std::pow(double(w + 1), -exponent);
    }
    normalizeShares(shares);
    WorkerParts parts(std::size_t(workers), SampleIndices{});
    distributeByShare(shuffledIndices(count, random), shares, parts);
    fillEmptyParts(parts);
    return parts;
}

/// Sorts the samples by class, cuts them into equal shards and deals those out at random (McMahan et al.,
/// "Communication-efficient learning of deep networks from decentralized data", 2017, section 3).
Result<WorkerParts> partitionByShards(int perWorker, std::span<const std::uint16_t> labels, int classes, int workers,
                                      RandomStream& random)
{
    const std::size_t shards = std::size_t(workers) * std::size_t(perWorker);
    if (labels.size() < shards) {
        return error(GOSSIP_TEXT("dataset.partition.shards_per_worker: %1 shards for each of %2 workers exceed the %3 "
                                 "training samples; use fewer shards or workers"),
                     {std::to_string(perWorker), std::to_string(workers), std::to_string(labels.size())});
    }
    SampleIndices sorted;
    for (const SampleIndices& ofClass : indicesByClass(labels, classes, random)) {
        sorted.insert(sorted.end(), ofClass.begin(), ofClass.end());
    }
    const SampleIndices order = shuffledIndices(shards, random);
    WorkerParts parts(std::size_t(workers), SampleIndices{});
    for (std::size_t i = 0; i < shards; ++i) {
        const std::size_t begin = order[i] * sorted.size() / shards;
        const std::size_t end = (order[i] + std::size_t{1}) * sorted.size() / shards;
        SampleIndices& part = parts[i / std::size_t(perWorker)];
        part.insert(part.end(), sorted.begin() + std::ptrdiff_t(begin), sorted.begin() + std::ptrdiff_t(end));
    }
    return parts;
}

/// Distributes each class equally among its recipients. Only a class without samples may have none.
WorkerParts distributeClasses(const std::vector<SampleIndices>& images, const std::vector<std::vector<int>>& recipients,
                              int workers)
{
    WorkerParts parts(std::size_t(workers), SampleIndices{});
    std::size_t turn = 0;
    for (std::size_t c = 0; c < images.size(); ++c) {
        if (!recipients[c].empty()) {
            distributeEqually(images[c], recipients[c], turn, parts);
            ++turn;
        }
    }
    return parts;
}

Result<WorkerParts> partitionByLabels(int perWorker, std::span<const std::uint16_t> labels, int classes, int workers,
                                      RandomStream& random)
{
    if (perWorker > classes) {
        return error(GOSSIP_TEXT("dataset.partition.labels_per_worker: %1 exceeds the %2 classes in the dataset"),
                     {std::to_string(perWorker), std::to_string(classes)});
    }
    // Each worker takes the classes with the fewest holders so far, breaking ties at random. The holder counts
    // therefore differ by at most one.
    std::vector<std::vector<int>> recipients(std::size_t(classes), std::vector<int>{});
    for (int w = 0; w < workers; ++w) {
        SampleIndices order = shuffledIndices(std::size_t(classes), random);
        std::stable_sort(order.begin(), order.end(),
                         [&](std::uint32_t a, std::uint32_t b) { return recipients[a].size() < recipients[b].size(); });
        for (int k = 0; k < perWorker; ++k) {
            recipients[order[std::size_t(k)]].push_back(w);
        }
    }
    // Too few workers get more classes than was asked for, because their number must not change the data.
    int turn = 0;
    for (std::vector<int>& ofClass : recipients) {
        if (ofClass.empty()) {
            ofClass.push_back(turn % workers);
            ++turn;
        }
    }
    return distributeClasses(indicesByClass(labels, classes, random), recipients, workers);
}

/// Returns the workers of the group called \p name, or null if there is no such group.
const std::vector<int>* findGroupMembers(const Groups& groups, const std::string& name)
{
    for (const auto& [groupName, members] : groups) {
        if (groupName == name) {
            return &members;
        }
    }
    return nullptr;
}

/// Returns the workers that hold each class, in ascending order. A worker is listed once for each of its sites that
/// holds the class.
Result<std::vector<std::vector<int>>> holdersOfClasses(const Scenario& scenario, int classes, int workers)
{
    std::vector<std::vector<int>> recipients(std::size_t(classes), std::vector<int>{});
    for (const auto& [name, held] : scenario.dataset.partition.classes) {
        const std::vector<int>* members = findGroupMembers(scenario.workers.groups, name);
        if (members == nullptr) {
            return error(GOSSIP_TEXT("dataset.partition.classes: site \"%1\" is not in workers.groups"), {name});
        }
        for (const int c : held) {
            if (c < 0 || c >= classes) {
                return error(
                    GOSSIP_TEXT(
                        "dataset.partition.classes.%1: class %2 does not exist; the dataset has classes 0 to %3"),
                    {name, std::to_string(c), std::to_string(classes - 1)});
            }
            const auto exists = [workers](int worker) { return worker >= 0 && worker < workers; };
            std::ranges::copy_if(*members, std::back_inserter(recipients[std::size_t(c)]), exists);
        }
    }
    for (std::vector<int>& ofClass : recipients) {
        std::sort(ofClass.begin(), ofClass.end());
    }
    return recipients;
}

/// Divides each class among the workers of the sites that hold it.
Result<WorkerParts> partitionByGroups(const Scenario& scenario, const Dataset& dataset, int workers,
                                      RandomStream& random)
{
    const auto classes = int(dataset.classNames.size());
    GOSSIP_TRY_ASSIGN(const auto recipients, holdersOfClasses(scenario, classes, workers));
    const std::vector<SampleIndices> images = indicesByClass(dataset.train.labels, classes, random);
    for (std::size_t c = 0; c < images.size(); ++c) {
        if (recipients[c].empty() && !images[c].empty()) {
            return error(GOSSIP_TEXT("dataset.partition.classes: no site holds class %1 (“%2”), so it would never be "
                                     "trained; add it to a site, or choose another data distribution"),
                         {std::to_string(c), dataset.classNames[c]});
        }
    }
    WorkerParts parts = distributeClasses(images, recipients, workers);
    for (auto [site, members] : scenario.workers.groups) {
        std::erase_if(members, [workers](int worker) { return worker >= workers; });
        fillEmptyParts(parts, members);
    }
    return parts;
}

/// The site of each training sample. `names` is empty if the dataset has no site information.
struct SampleSites {
    std::span<const std::uint16_t> ofSample;
    std::span<const std::string> names;
};

SampleSites sitesOfTrainingSamples(const Dataset& dataset)
{
    if (dataset.train.groups.size() < dataset.train.count()) {
        return {};
    }
    return {.ofSample = dataset.train.groups, .names = dataset.groupNames};
}

/// Returns the sample indices of each site, grouped by class and in random order within each class.
std::vector<SampleIndices> indicesBySite(const SampleSites& sites, const std::vector<SampleIndices>& images)
{
    std::vector<SampleIndices> ofSite(sites.names.size());
    for (const SampleIndices& ofClass : images) {
        for (const std::uint32_t image : ofClass) {
            ofSite[sites.ofSample[image]].push_back(image);
        }
    }
    return ofSite;
}

/// Assigns the samples of each site to the workers of the group with the same name.
Result<WorkerParts> partitionBySites(const Groups& groups, const SampleSites& sites,
                                     const std::vector<SampleIndices>& images, int workers)
{
    if (sites.names.empty()) {
        return error(GOSSIP_TEXT("dataset.partition.kind: \"sites\" requires data that records the site of each "
                                 "sample, and this data does not; choose another data distribution"));
    }
    for (const auto& [name, members] : groups) {
        if (std::find(sites.names.begin(), sites.names.end(), name) == sites.names.end()) {
            return error(GOSSIP_TEXT("workers.groups: no sample comes from site \"%1\"; the sites in the data are %2"),
                         {name, formatNameList(sites.names)});
        }
    }
    const std::vector<SampleIndices> ofSite = indicesBySite(sites, images);
    WorkerParts parts(std::size_t(workers), SampleIndices{});
    for (std::size_t site = 0; site < ofSite.size(); ++site) {
        const std::string& name = sites.names[site];
        if (const std::vector<int>* members = findGroupMembers(groups, name)) {
            distributeEqually(ofSite[site], *members, 0, parts);
        } else if (!ofSite[site].empty()) {
            return error(GOSSIP_TEXT("workers.groups: site \"%2\" has %1 training samples but no workers; partition "
                                     "kind sites requires workers for every site"),
                         {std::to_string(ofSite[site].size()), name});
        }
    }
    return parts;
}

/// Cuts the plane into one sector per worker. The sectors have equally many points instead of equal angles, so that no
/// worker is left without points, whatever the user has drawn.
/// \param points  The x and y of each sample.
WorkerParts partitionBySectors(std::span<const float> points, int workers)
{
    constexpr double kTurn = 2.0 * std::numbers::pi;
    std::vector<std::pair<double, std::uint32_t>> byAngle;
    for (std::uint32_t i = 0; i < points.size() / 2; ++i) {
        const auto x = double(points[2 * i]);
        const auto y = double(points[2 * i + 1]);
        // The angle runs clockwise from the top. Half a sector is added to center the first sector there.
        double angle = std::atan2(x, y) + kTurn / (2.0 * workers);
        if (angle < 0.0) {
            angle += kTurn;
        }
        byAngle.emplace_back(angle, i);
    }
    std::ranges::sort(byAngle);
    WorkerParts parts(std::size_t(workers), SampleIndices{});
    for (std::size_t i = 0; i < byAngle.size(); ++i) {
        parts[i * parts.size() / byAngle.size()].push_back(byAngle[i].second);
    }
    return parts;
}

Result<WorkerParts> partitionByKind(const Scenario& scenario, const Dataset& dataset, int workers)
{
    const std::span<const std::uint16_t> labels = dataset.train.labels;
    const auto classes = int(dataset.classNames.size());
    RandomStream random(scenario.seed, RandomPurpose::partition, 0);
    const PartitionSpec& spec = scenario.dataset.partition;
    switch (spec.kind) {
    case PartitionKind::dirichlet:
        return partitionByDirichlet(spec.alpha, labels, classes, workers, random);
    case PartitionKind::shards:
        return partitionByShards(spec.shardsPerWorker, labels, classes, workers, random);
    case PartitionKind::labels:
        return partitionByLabels(spec.labelsPerWorker, labels, classes, workers, random);
    case PartitionKind::quantity:
        return partitionByQuantity(spec.exponent, labels.size(), workers, random);
    case PartitionKind::groups:
        if (!dataset.fold) {
            return partitionByGroups(scenario, dataset, workers, random);
        }
        [[fallthrough]];  // A study has made the groups into sites.
    case PartitionKind::sites:
        return partitionBySites(scenario.workers.groups, sitesOfTrainingSamples(dataset),
                                indicesByClass(labels, classes, random), workers);
    case PartitionKind::regions:
        return partitionBySectors(dataset.train.values, workers);
    case PartitionKind::iid:
        break;
    }
    return partitionByQuantity(0.0, labels.size(), workers, random);  // The exponent 0 gives equal shares.
}

}  // namespace

Result<WorkerParts> partition(const Scenario& scenario, const Dataset& dataset, int workers)
{
    const std::span<const std::uint16_t> labels = dataset.train.labels;
    if (labels.size() < std::size_t(workers)) {
        return error(
            GOSSIP_TEXT(
                "%1 training samples are too few for %2 workers; each needs at least one, so use fewer workers"),
            {std::to_string(labels.size()), std::to_string(workers)});
    }
    if (isCentralized(scenario.protocol)) {
        SampleIndices all(labels.size());
        std::iota(all.begin(), all.end(), 0U);
        return WorkerParts{std::move(all)};
    }
    GOSSIP_TRY_ASSIGN(WorkerParts parts, partitionByKind(scenario, dataset, workers));
    for (std::size_t w = 0; w < parts.size(); ++w) {
        if (parts[w].empty()) {
            return error(GOSSIP_TEXT("dataset.partition: worker %1 would get no training samples; use fewer workers, "
                                     "or choose another data distribution"),
                         {scenario.workerName(int(w))});
        }
        std::ranges::sort(parts[w]);
    }
    return parts;
}

}  // namespace gossip::data

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/folds.h"

#include "engine/core/philox.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/nn/table_data.h"
#include "engine/scenario/migrations.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <numeric>
#include <set>

namespace gossip::study {

namespace {

/// Fails if the scenario's groups of workers are not sites that the data name. A study of invented sites would say
/// nothing about training together.
Result<void> checkGroupsAreSites(const Scenario& scenario, const Dataset& data)
{
    if (scenario.dataset.partition.kind != PartitionKind::groups) {
        return {};
    }
    for (const std::string& name : scenario.workers.names) {
        if (std::ranges::find(data.groupNames, name) == data.groupNames.end()) {
            return error(GOSSIP_TEXT("dataset.partition.kind: a study divides the data only by their sites, and they "
                                     "name no site “%1”. Choose \"iid\" for one model, or compare protocols instead."),
                         {name});
        }
    }
    return {};
}

/// Returns a number that no other sample of any split has.
std::uint64_t uniqueSampleNumber(LabeledSamples Dataset::*split, std::uint32_t index)
{
    std::uint64_t splitNumber = 0;
    if (split == &Dataset::validation) {
        splitNumber = 1;
    } else if (split == &Dataset::test) {
        splitNumber = 2;
    }
    return (splitNumber << 32U) + index;
}

/// A sample without an origin gets its unique number as its key and part. A sample of the test set goes into fold 0,
/// which assignFolds() replaces unless that test set was given.
Folds::Member memberOf(const Dataset& data, LabeledSamples Dataset::*split, std::uint32_t index)
{
    const LabeledSamples& samples = data.*split;
    const std::uint64_t number = uniqueSampleNumber(split, index);
    Folds::Member member{.split = split, .index = index, .label = samples.labels[index], .key = number, .part = number};
    if (!samples.origins.empty()) {
        member.key = samples.origins[index].key;
        member.part = samples.origins[index].part;
    }
    if (split == &Dataset::test) {
        member.fold = 0;
    }
    return member;
}

/// A held-out part that belongs to no site goes to one of the \p holders that train on its class, or else to any site.
std::size_t siteForUnassignedPart(std::uint64_t part, const std::set<std::size_t>& holders, std::size_t sites)
{
    if (holders.empty()) {
        return part % sites;
    }
    return *std::next(holders.begin(), std::ptrdiff_t(part % holders.size()));
}

/// Sorts the samples by their hashes, which shuffles them, and numbers the parts in that order.
void sortByContent(std::vector<Folds::Member>& members, const std::vector<std::string>& classes)
{
    std::ranges::stable_sort(members, {},
                             [&classes](const Folds::Member& each) { return std::tie(each.key, classes[each.label]); });
    std::map<std::uint64_t, std::uint64_t> numbers;
    for (Folds::Member& each : members) {
        each.part = numbers.try_emplace(each.part, numbers.size()).first->second;
    }
}

std::map<std::size_t, std::vector<Folds::Member>> byProduct(const Dataset& data, const std::vector<Folds::Member>& rows)
{
    std::map<std::size_t, std::vector<Folds::Member>> products;
    for (const Folds::Member& row : rows) {
        products[(data.*row.split).productOf(row.index)].push_back(row);
    }
    return products;
}

using PartMembers = std::vector<Folds::Member*>;

/// Counts what each fold holds, so that every class is spread evenly over the folds.
class FoldBalancer {
public:
    FoldBalancer(const std::vector<Folds::Member>& members, std::size_t classes) : m_classSizes(classes)
    {
        for (const Folds::Member& each : members) {
            ++m_classSizes[each.label];
        }
        m_samplesByClass.fill(std::vector<double>(classes));
    }

    void place(const PartMembers& part, std::size_t fold)
    {
        ++m_partCounts[fold];
        for (Folds::Member* each : part) {
            each->fold = int(fold);
            ++m_samplesByClass[fold][each->label];
        }
    }

    /// Returns the fold that has least of the classes of \p part, of which the rare ones weigh most. Among equal folds,
    /// it returns the one with the fewest parts.
    [[nodiscard]] std::size_t bestFoldFor(const PartMembers& part) const
    {
        std::array<std::pair<double, int>, kStudyFolds> loads{};
        for (std::size_t fold = 0; fold < loads.size(); ++fold) {
            double classLoad = 0.0;
            for (const Folds::Member* each : part) {
                // The aim is the least sum of (samples in the fold / size of the class)² over all folds and classes.
                // This term is proportional to the part of that sum's growth that depends on the chosen fold.
                classLoad += m_samplesByClass[fold][each->label] / std::pow(m_classSizes[each->label], 2);
            }
            loads[fold] = {classLoad, m_partCounts[fold]};
        }
        return std::size_t(std::ranges::min_element(loads) - loads.begin());
    }

private:
    std::vector<double> m_classSizes;
    std::array<std::vector<double>, kStudyFolds> m_samplesByClass;
    std::array<int, kStudyFolds> m_partCounts{};
};

/// Remembers the fold of each part, so that its samples at the next sites join it. A model that the sites train
/// together would otherwise be tested on a part that it has seen at another site.
class SharedFolds {
public:
    explicit SharedFolds(const Dataset& data) : m_data(data) {}

    void remember(const Folds::Site& site)
    {
        for (const Folds::Member& each : site.members) {
            if (const SampleOrigin* origin = originOf(each)) {
                m_foldOfPart.try_emplace(origin->part, each.fold);
            }
        }
    }

    /// Returns \p kept with the folds of those samples of \p site whose parts an earlier site has.
    [[nodiscard]] Folds::KeptFolds keptAt(const Folds::Site& site, Folds::KeptFolds kept = {}) const
    {
        for (const Folds::Member& each : site.members) {
            const SampleOrigin* origin = originOf(each);
            if (origin != nullptr && m_foldOfPart.contains(origin->part)) {
                kept[origin->content] = m_foldOfPart.at(origin->part);
            }
        }
        return kept;
    }

private:
    [[nodiscard]] const SampleOrigin* originOf(const Folds::Member& member) const
    {
        const std::vector<SampleOrigin>& origins = (m_data.*member.split).origins;
        return origins.empty() ? nullptr : &origins[member.index];
    }

    const Dataset& m_data;
    std::map<std::uint32_t, int> m_foldOfPart;
};

/// Replaces the imputed cells in one \p column of \p rows by the median of the others, if there are any.
void imputeMedianOfRows(Dataset& table, const std::vector<Folds::Member>& rows, std::size_t column)
{
    std::vector<double> known;
    std::vector<float*> missing;
    for (const Folds::Member& row : rows) {
        LabeledSamples& split = table.*row.split;
        const std::size_t cell = row.index * table.shape.size() + column;
        if (!split.origins.empty() && std::ranges::count(split.origins[row.index].imputedInputs, column) > 0) {
            missing.push_back(&split.values[cell]);
        } else {
            known.push_back(double(split.values[cell]));
        }
    }
    if (known.empty()) {
        return;
    }
    std::ranges::sort(known);
    for (float* cell : missing) {
        *cell = float(known[known.size() / 2]);
    }
}

/// Returns \p deviation, or 1 for a column that is practically constant.
float deviationForScaling(double mean, double deviation)
{
    constexpr double kMinRelativeDeviation = 1e-6;
    const bool varies = deviation > kMinRelativeDeviation * std::abs(mean) && std::isnormal(float(deviation));
    return varies ? float(deviation) : 1.0F;
}

/// Returns a fold that describes its samples as \p data does, but has none yet, and no classes.
Dataset emptyFoldOf(const Dataset& data)
{
    Dataset fold{data.id, data.shape, {}, {}, {}};
    fold.backbone = data.backbone;
    fold.import = data.import;
    fold.import.hasGivenTest = true;
    fold.fold.emplace();
    return fold;
}

}  // namespace

std::array<double, 2> exactStatistics(std::vector<double> numbers)
{
    const double mean = std::accumulate(numbers.begin(), numbers.end(), 0.0) / double(numbers.size());
    for (double& number : numbers) {
        number = (number - mean) * (number - mean);
    }
    return {mean, std::sqrt(std::accumulate(numbers.begin(), numbers.end(), 0.0) / double(numbers.size()))};
}

Result<Folds> Folds::make(const Scenario& scenario, const DatasetPtr& data, ColumnStatistics statistics,
                          const KeptFolds& kept)
{
    Folds folds;
    folds.m_data = data;
    folds.m_statistics = statistics;
    // ImportFindings::sourceBytes does not cover the test set, whose size is therefore extrapolated.
    const auto trained = double(data->train.count() + data->validation.count());
    folds.m_description = {.isTable = isTable(*data),
                           .ownSite = {},
                           .folds = data->import.hasGivenTest ? 1 : kStudyFolds,
                           .classes = data->classNames,
                           .goodClass = findGoodClass(data->classNames, scenario.dataset.import->goodClass),
                           .sites = {},
                           .sourceBytes =
                               double(data->import.sourceBytes) * (1.0 + double(data->test.count()) / trained),
                           .warnings = data->import.warnings};
    GOSSIP_TRY(folds.collectSites(scenario));
    folds.m_sharesFolds =
        !isTable(*data) && !hasEarlierPartRule(scenario.dataset) && !scenario.dataset.import->hasFoldsBySite;
    SharedFolds shared(*data);
    for (std::size_t i = 0; i < folds.m_sites.size(); ++i) {
        Site& site = folds.m_sites[i];
        SiteCounts& counts = folds.m_description.sites[i];
        sortByContent(site.members, data->classNames);
        if (!data->import.hasGivenTest) {
            folds.assignFolds(site, scenario.dataset.split.seed, shared.keptAt(site, kept));
        }
        if (folds.m_sharesFolds) {
            shared.remember(site);
        }
        folds.labelParts(site);
        folds.describe(site, counts);
        // If one fold tests all samples, its model has nothing to train on.
        const bool isAllInOneFold = std::ranges::all_of(
            site.members, [&site](const Member& each) { return each.fold >= 0 && each.fold == site.members[0].fold; });
        if (isAllInOneFold) {
            return error(GOSSIP_TEXT("All samples of %1 count as one part, so none can be tested. Add other parts, or "
                                     "check what names the part."),
                         {counts.name.empty() ? data->id : counts.name});
        }
    }
    if (isTable(*data)) {
        folds.imputeBySite();
    }
    if (data->backbone && folds.m_description.goodClass) {
        folds.addGaussians();
    }
    return folds;
}

void Folds::addGaussians()
{
    std::vector<std::vector<Gaussians::Image>> images;
    for (const Site& site : m_sites) {
        images.emplace_back();
        for (const Member& each : site.members) {
            const LabeledSamples& inputs = m_data->modelInputs().*each.split;
            images.back().push_back({.features = inputs.patches[each.index],
                                     .fold = each.fold,
                                     .isGood = each.label == m_description.goodClass,
                                     .part = each.part});
        }
    }
    m_gaussians = std::make_shared<Gaussians>(std::move(images), m_data->backbone->taps().size());
}

/// Gives each sample to a site.
Result<void> Folds::collectSites(const Scenario& scenario)
{
    const Dataset& all = *m_data;
    GOSSIP_TRY(checkGroupsAreSites(scenario, all));
    std::vector<std::string> names(1);  // Without sites, there is one that has no name.
    // By default, the partition gives all samples to that one site.
    Scenario division;
    if (isDividedBySites(scenario)) {
        names = scenario.workers.names;
        division = scenario;
    }
    GOSSIP_TRY_ASSIGN(const data::WorkerParts shards, data::partition(division, all, int(names.size())));
    m_sites.resize(names.size());
    std::vector<std::set<std::size_t>> holders(all.classNames.size());  // By class: the sites that train on it.
    for (std::size_t site = 0; site < names.size(); ++site) {
        m_description.sites.push_back({names[site]});
        for (const std::uint32_t i : shards[site]) {
            m_sites[site].members.push_back(memberOf(all, &Dataset::train, i));
            holders[all.train.labels[i]].insert(site);
        }
    }
    for (const auto split : {&Dataset::validation, &Dataset::test}) {
        const LabeledSamples& samples = all.*split;
        for (std::uint32_t i = 0; i < samples.count(); ++i) {
            const Member member = memberOf(all, split, i);
            const std::string group = samples.groups.empty() ? std::string() : all.groupNames[samples.groups[i]];
            auto site = std::size_t(std::ranges::find(names, group) - names.begin());
            if (site == names.size() || scenario.dataset.partition.kind != PartitionKind::sites) {
                site = siteForUnassignedPart(member.part, holders[member.label], names.size());
            }
            m_sites[site].members.push_back(member);
        }
    }
    return {};
}

/// Deals whole parts to the folds. Those of an earlier study keep their fold, and the others follow in random order.
void Folds::assignFolds(Site& site, std::uint64_t seed, const KeptFolds& kept) const
{
    std::vector<PartMembers> unplaced;  // By Member::part, until the empty ones are removed.
    for (Member& each : site.members) {
        unplaced.resize(std::max(unplaced.size(), each.part + 1));
        unplaced[each.part].push_back(&each);
    }
    FoldBalancer balancer(site.members, m_description.classes.size());
    if (!kept.empty()) {
        for (const Member& each : site.members) {
            const auto earlier = kept.find((data().*each.split).origins[each.index].content);
            PartMembers& part = unplaced[each.part];
            if (earlier != kept.end() && !part.empty()) {
                balancer.place(part, std::size_t(earlier->second));
                part.clear();
            }
        }
    }
    std::erase(unplaced, PartMembers());

    RandomStream random(seed, RandomPurpose::partition, 0);
    while (!unplaced.empty()) {
        std::swap(unplaced.back(), unplaced[random.below(std::uint32_t(unplaced.size()))]);
        balancer.place(unplaced.back(), balancer.bestFoldFor(unplaced.back()));
        unplaced.pop_back();
    }
}

void Folds::holdOutValidation(int fold, double share, std::uint64_t seed)
{
    const auto heldOutFifths = std::max(1L, std::lround(share * kStudyFolds));
    SharedFolds shared(*m_data);
    for (Site& site : m_sites) {
        Site training = site;
        std::erase_if(training.members, [fold](const Member& each) { return each.fold == fold; });
        assignFolds(training, seed, shared.keptAt(training));
        if (m_sharesFolds) {
            shared.remember(training);
        }
        auto dealt = training.members.begin();
        for (Member& each : site.members) {
            if (each.fold != fold && (dealt++)->fold < heldOutFifths) {
                each.fold = fold;
                each.isForValidation = true;
            }
        }
    }
    if (m_gaussians) {
        addGaussians();
    }
}

/// Sets Member::viewOf and Member::partLabel. A part has the label of its first view that is not good.
void Folds::labelParts(Site& site) const
{
    std::map<std::pair<std::uint64_t, int>, std::uint16_t> labels;  // A given split may divide a part.
    for (Member& each : site.members) {
        const std::vector<SampleOrigin>& origins = (data().*each.split).origins;
        const bool hasViews = !origins.empty() && origins[each.index].viewOf;
        // Without views, every sample adds an entry to `labels`, whose size is therefore a new number each time.
        each.viewOf = hasViews ? *origins[each.index].viewOf : labels.size();
        std::uint16_t& label = labels.try_emplace({each.viewOf, each.fold}, each.label).first->second;
        if (label == m_description.goodClass) {
            label = each.label;
        }
    }
    for (Member& each : site.members) {
        each.partLabel = labels.at({each.viewOf, each.fold});
    }
}

/// Fills in \p counts. The fingerprint and the site's secret are two different pieces of one hash of its samples.
void Folds::describe(Site& site, SiteCounts& counts) const
{
    const std::size_t classes = m_description.classes.size();
    counts.testSamples.assign(classes, 0);
    counts.testParts.assign(classes, 0);
    counts.trainingParts.assign(classes, 0);
    std::set<std::tuple<std::uint64_t, std::uint16_t, int>> seenParts;
    std::map<std::pair<std::uint64_t, int>, std::uint32_t> seenViews;
    std::string contents;
    for (const Member& each : site.members) {
        const bool isNewPart = seenParts.emplace(each.part, each.partLabel, each.fold).second;
        const std::uint32_t viewNumber = ++seenViews[{each.viewOf, each.fold}];
        const bool isTested = each.fold >= 0;
        const bool isTrainedOn = !isTested || m_description.folds > 1;
        counts.views = std::max(counts.views, viewNumber);
        if (isTested && viewNumber == 1) {
            ++counts.testSamples[each.partLabel];
        }
        if (isTested && isNewPart) {
            ++counts.testParts[each.partLabel];
        }
        if (isTrainedOn && isNewPart) {
            ++counts.trainingParts[each.partLabel];
        }
        contents +=
            std::to_string(each.key) + " " + m_description.classes[each.label] + " " + std::to_string(each.fold) + "\n";
    }
    constexpr std::size_t kDigits = 16;
    constexpr int kHexadecimal = 16;
    const std::string hash = weightsChecksum(contents);
    counts.fingerprint = hash.substr(0, kDigits);
    site.secret = std::stoull(hash.substr(kDigits, kDigits), nullptr, kHexadecimal);
}

/// Imputes a table's missing numbers again, within each site and product. The import has taken them from all rows,
/// which is far off where the nominal values differ.
void Folds::imputeBySite()
{
    const auto table = std::make_shared<Dataset>(*m_data);
    for (const Site& site : m_sites) {
        for (const auto& [product, rows] : byProduct(*m_data, site.members)) {
            for (std::size_t column = 0; column < table->shape.size(); ++column) {
                imputeMedianOfRows(*table, rows, column);
            }
        }
    }
    m_data = table;
}

/// Returns the mean and the deviation of each column of a table, over those of \p rows that are not in \p fold.
/// \param centerClass  If enough rows have this class, the mean is that of these rows only.
data::Standardization Folds::scalingOf(const std::vector<Member>& rows, int fold, std::optional<int> centerClass) const
{
    data::Standardization scaling;
    if (!m_description.isTable) {
        return scaling;
    }
    const std::size_t width = m_data->shape.size();
    for (std::size_t column = 0; column < width; ++column) {
        std::vector<double> numbers;
        std::vector<double> ofCenterClass;
        for (const Member& row : rows) {
            if (row.fold == fold) {
                continue;
            }
            numbers.push_back(double((data().*row.split).values[row.index * width + column]));
            if (row.label == centerClass) {
                ofCenterClass.push_back(numbers.back());
            }
        }
        const bool isFlag = std::ranges::all_of(numbers, [](double value) { return value == 0.0 || value == 1.0; });
        if (isFlag) {  // It stays as it is, because a rare 1 would become a huge value.
            scaling.mean.push_back(0.0F);
            scaling.deviation.push_back(1.0F);
            continue;
        }
        const auto [mean, deviation] = m_statistics(numbers);
        double center = mean;
        if (ofCenterClass.size() >= kStudyFolds) {
            center = m_statistics(ofCenterClass)[0];
        }
        scaling.mean.push_back(float(center));
        scaling.deviation.push_back(deviationForScaling(mean, deviation));
    }
    return scaling;
}

data::SiteScaling Folds::siteScaling(std::size_t site, int fold) const
{
    constexpr std::size_t kMinRowsForDeviation = 20;
    std::vector<Member> training = m_sites[site].members;
    std::erase_if(training, [fold](const Member& row) { return row.fold == fold; });
    // The mean of the good rows stands for the site's nominal values, which its defects must not shift.
    data::SiteScaling scaling = scalingOf(training, fold, m_description.goodClass);
    if (m_data->train.origins.empty() || !m_data->train.origins.front().product) {
        return scaling;
    }
    auto products = byProduct(*m_data, training);
    const auto isGood = [this](const Member& row) { return row.label == m_description.goodClass; };
    // A product's own deviation is the only scale that its rows have, so a site's defects must not widen it.
    for (auto& [product, rows] : products) {
        if (std::ranges::count_if(rows, isGood) >= kStudyFolds) {
            std::erase_if(rows, std::not_fn(isGood));
        }
    }
    const auto& largest = *std::ranges::max_element(products, {}, [](const auto& each) { return each.second.size(); });
    const std::vector<float> usual = scalingOf(largest.second, fold, std::nullopt).deviation;
    for (const auto& [product, rows] : products) {
        data::Standardization ofProduct = scalingOf(rows, fold, std::nullopt);
        if (rows.size() < kMinRowsForDeviation) {
            // A few rows may lie close together by chance, and all further ones would then look far off.
            for (std::size_t i = 0; i < usual.size(); ++i) {
                ofProduct.deviation[i] = std::max(ofProduct.deviation[i], usual[i]);
            }
        }
        scaling.byProduct.resize(product);  // The products that this site lacks stay empty.
        scaling.byProduct.push_back(std::move(ofProduct));
    }
    return scaling;
}

/// Appends the raw sample to \p samples, and the model's input to \p features. The input for a table's row is the row
/// twice; see TableInput::nominal. The first copy stays raw until the run applies StudyFold::tableScaling, and
/// the second is standardized here by \p scaling, which is that of the row's site and product.
void Folds::appendSample(const Member& member, const data::Standardization& scaling, LabeledSamples& samples,
                         LabeledSamples& features) const
{
    const LabeledSamples& source = data().*member.split;
    const std::size_t size = m_data->shape.size();
    if (m_data->backbone) {
        features.patches.push_back((m_data->modelInputs().*member.split).patches[member.index]);
    }
    if (!m_description.isTable) {
        const std::uint8_t* image = &source.pixels[member.index * size];
        samples.pixels.insert(samples.pixels.end(), image, image + size);
        return;
    }
    const float* row = &source.values[member.index * size];
    samples.values.insert(samples.values.end(), row, row + size);
    features.values.insert(features.values.end(), row, row + size);
    for (std::size_t i = 0; i < size; ++i) {
        features.values.push_back((row[i] - scaling.mean[i]) / scaling.deviation[i]);
    }
}

/// Returns true if the local model of \p site has an output for the class \p label.
bool Folds::hasLocalClass(std::size_t site, std::size_t label) const
{
    const std::vector<std::uint32_t>& parts = m_description.sites[site].trainingParts;
    const auto trainedClasses = std::ranges::count_if(parts, [](std::uint32_t count) { return count > 0; });
    if (trainedClasses == 1) {
        return true;  // A classifier needs more than one class, so the model gets all.
    }
    const auto hasLabel = [label](const Member& each) { return each.label == label; };
    return int(label) == m_description.goodClass || std::ranges::any_of(m_sites[site].members, hasLabel);
}

/// The data of one training, while they are collected.
struct Folds::TrainingData {
    StudyArm arm = StudyArm::gossip;  ///< It selects the Gaussians.
    int fold = 0;
    Dataset samples;
    Dataset features;                   ///< The same samples as the model receives them.
    std::vector<std::uint16_t> labels;  ///< Maps a class of the study to its index among the classes of this training.
};

void Folds::appendSite(std::size_t site, TrainingData& training) const
{
    const data::SiteScaling scaling = siteScaling(site, training.fold);
    const auto group = std::uint16_t(training.samples.groupNames.size());
    const auto append = [&](const Member& member, LabeledSamples& samples, LabeledSamples& features) {
        const std::size_t product = (data().*member.split).productOf(member.index);
        appendSample(member, scaling.of(product), samples, features);
        if (m_gaussians) {
            PatchFeatures& image = features.patches.back();
            image = m_gaussians->withHeat(site, training.arm, training.fold, image);
        }
        samples.labels.push_back(training.labels[member.label]);
        features.labels.push_back(training.labels[member.label]);
        samples.groups.push_back(group);
        features.groups.push_back(group);
        // Nothing reads the origins of the training samples, which would take more memory than the rows of a table.
        const std::vector<SampleOrigin>& origins = (data().*member.split).origins;
        if (!origins.empty() && &samples != &training.samples.train) {
            samples.origins.push_back(origins[member.index]);
            features.origins.push_back(origins[member.index]);
        }
    };
    const int testFold = training.fold == kAllData ? 0 : training.fold;
    const std::vector<Member>& members = m_sites[site].members;
    for (const Member& member : members) {
        if (member.fold != training.fold) {
            append(member, training.samples.train, training.features.train);
        }
        // A run needs a test set, so the site's last sample stands in if there is none so far.
        const bool standsIn = &member == &members.back() && training.samples.test.count() == 0;
        if (member.isForValidation) {
            append(member, training.samples.validation, training.features.validation);
        } else if (member.fold == testFold || standsIn) {
            append(member, training.samples.test, training.features.test);
        }
    }
    training.samples.groupNames.push_back(m_description.sites[site].name);
    SiteNorms& norms = training.samples.fold->sites.emplace_back(SiteNorms{scaling});
    if (m_gaussians) {
        norms.gaussian = m_gaussians->of(site, training.arm, training.fold);
    }
}

/// Returns the scaling of the first copy of a table's row, which is that of all \p sites of the training.
data::Standardization Folds::tableScalingOf(const std::vector<std::size_t>& sites, int fold) const
{
    std::vector<Member> rows;
    for (const std::size_t site : sites) {
        std::ranges::copy(m_sites[site].members, std::back_inserter(rows));
    }
    return scalingOf(rows, fold, std::nullopt);
}

DatasetPtr Folds::trainingSet(int fold, StudyArm arm, std::optional<std::size_t> onlySite) const
{
    const Dataset& inputs = m_data->modelInputs();
    TrainingData training{.arm = arm,
                          .fold = fold,
                          .samples = emptyFoldOf(*m_data),
                          .features = {inputs.id, inputs.shape, {}, {}, {}},
                          .labels = {}};
    Dataset& set = training.samples;
    for (std::size_t label = 0; label < m_description.classes.size(); ++label) {
        training.labels.push_back(std::uint16_t(set.classNames.size()));
        if (!onlySite || hasLocalClass(*onlySite, label)) {
            set.classNames.push_back(m_description.classes[label]);
        }
    }
    training.features.classNames = set.classNames;

    std::vector<std::size_t> sites;
    std::size_t samples = 0;
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        if (!onlySite || site == *onlySite) {
            sites.push_back(site);
            samples += m_sites[site].members.size();
        }
    }
    if (!m_description.isTable) {  // Growing would copy the images again and again.
        set.train.pixels.reserve(samples * m_data->shape.size());
        set.test.pixels.reserve(samples * m_data->shape.size());
    }
    for (const std::size_t site : sites) {
        appendSite(site, training);
    }
    const auto allSamples = double(m_data->train.count() + m_data->validation.count() + m_data->test.count());
    set.import.sourceBytes = std::uint64_t(m_description.sourceBytes * double(set.train.count()) / allSamples);
    if (m_description.isTable) {
        training.features.shape.channels *= 2;
        set.fold->tableScaling = tableScalingOf(sites, fold);
    }
    if (m_description.isTable || set.backbone) {
        set.features = std::make_shared<const Dataset>(std::move(training.features));
    }
    return std::make_shared<const Dataset>(std::move(set));
}

}  // namespace gossip::study

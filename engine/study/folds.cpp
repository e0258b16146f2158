// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/folds.h"

#include "engine/core/philox.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/nn/table_data.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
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
        if (std::ranges::count(data.groupNames, name) == 0) {
            return error(GOSSIP_TEXT("dataset.partition.kind: a study divides the data only by their sites, and they "
                                     "name no site “%1”. Choose \"iid\" for one model, or compare protocols instead."),
                         {name});
        }
    }
    return {};
}

Folds::Member memberOf(const Dataset& data, LabeledSamples Dataset::*split, std::uint32_t index)
{
    const LabeledSamples& samples = data.*split;
    const std::uint64_t number = index + (std::uint64_t(split == &Dataset::test         ? 2
                                                        : split == &Dataset::validation ? 1
                                                                                        : 0)
                                          << 32U);
    return {split,
            index,
            samples.labels[index],
            samples.keys.empty() ? number : samples.keys[index],
            samples.parts.empty() ? number : samples.parts[index],
            split == &Dataset::test ? 0 : -1};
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
    const auto trained = double(data->train.count() + data->validation.count());
    folds.m_description = {.isTable = isTable(*data),
                           .ownSite = {},
                           .folds = data->hasGivenTest ? 1 : kStudyFolds,
                           .classes = data->classNames,
                           .goodClass = findGoodClass(data->classNames, scenario.dataset.import.goodClass),
                           .sites = {},
                           .sourceBytes = double(data->sourceBytes) * (1.0 + double(data->test.count()) / trained),
                           .doubts = data->doubts};
    GOSSIP_TRY(folds.collectSites(scenario));
    for (std::size_t i = 0; i < folds.m_sites.size(); ++i) {
        Site& site = folds.m_sites[i];
        SiteCounts& counts = folds.m_description.sites[i];
        sortByContent(site.members, data->classNames);
        if (!data->hasGivenTest) {
            folds.assignFolds(site, scenario.dataset.split.seed, kept);
        }
        folds.labelParts(site);
        folds.describe(site, counts);
        if (std::ranges::count(site.members, 0, &Member::fold) == std::ssize(site.members)) {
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
            images.back().push_back({(m_data->modelInputs().*each.split).patches[each.index], each.fold,
                                     each.label == m_description.goodClass});
        }
    }
    m_gaussians = std::make_shared<Gaussians>(std::move(images));
}

/// A test part that belongs to no site goes to one of those that train on its class.
Result<void> Folds::collectSites(const Scenario& scenario)
{
    const Dataset& all = *m_data;
    GOSSIP_TRY(checkGroupsAreSites(scenario, all));
    const bool hasSites = isDividedBySites(scenario);
    const std::vector<std::string> names = hasSites ? scenario.workers.names : std::vector<std::string>(1);
    GOSSIP_TRY_ASSIGN(const data::WorkerParts shards,
                      data::partition(hasSites ? scenario : Scenario(), all, int(names.size())));
    m_sites.resize(names.size());
    std::vector<std::set<std::size_t>> holders(all.classNames.size());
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
            const std::set<std::size_t>& able = holders[member.label];
            auto site =
                std::size_t(std::ranges::find(names, samples.groups.empty() ? "" : all.groupNames[samples.groups[i]]) -
                            names.begin());
            if (site == names.size() || scenario.dataset.partition.kind != PartitionKind::sites) {
                site = able.empty() ? member.part % names.size()
                                    : *std::next(able.begin(), std::ptrdiff_t(member.part % able.size()));
            }
            m_sites[site].members.push_back(member);
        }
    }
    return {};
}

/// Deals whole parts, in random order, to the fold that has least of their classes, or else the fewest parts.
void Folds::assignFolds(Site& site, std::uint64_t seed, const KeptFolds& kept) const
{
    std::vector<double> classSizes(m_description.classes.size());
    std::vector<std::vector<Member*>> parts;
    for (Member& each : site.members) {
        ++classSizes[each.label];
        parts.resize(std::max(parts.size(), each.part + 1));
        parts[each.part].push_back(&each);
    }
    RandomStream random(seed, RandomPurpose::partition, 0);
    std::vector filled(kStudyFolds, std::vector<double>(classSizes.size()));
    std::array<std::pair<double, int>, kStudyFolds> loads{};
    const auto place = [&](const std::vector<Member*>& part, std::size_t fold) {
        ++loads[fold].second;
        for (Member* each : part) {
            each->fold = int(fold);
            ++filled[fold][each->label];
        }
    };
    for (const Member& each : site.members) {
        const auto earlier = kept.empty() ? kept.end() : kept.find((data().*each.split).contents[each.index]);
        if (earlier != kept.end() && !parts[each.part].empty()) {
            place(std::exchange(parts[each.part], {}), std::size_t(earlier->second));
        }
    }
    std::erase(parts, std::vector<Member*>());
    for (; !parts.empty(); parts.pop_back()) {
        std::swap(parts.back(), parts[random.below(std::uint32_t(parts.size()))]);
        for (std::size_t fold = 0; fold < loads.size(); ++fold) {
            loads[fold].first = 0.0;
            for (const Member* each : parts.back()) {
                loads[fold].first += filled[fold][each->label] / std::pow(classSizes[each->label], 2);
            }
        }
        place(parts.back(), std::size_t(std::ranges::min_element(loads) - loads.begin()));
    }
}

void Folds::labelParts(Site& site) const
{
    std::map<std::pair<std::uint64_t, int>, std::uint16_t> labels;  // A given split may divide a part.
    for (Member& each : site.members) {
        const std::vector<std::uint32_t>& viewOf = (data().*each.split).viewOf;
        each.viewOf = viewOf.empty() ? labels.size() : viewOf[each.index];
        std::uint16_t& label = labels.try_emplace({each.viewOf, each.fold}, each.label).first->second;
        label = label == m_description.goodClass ? each.label : label;
    }
    for (Member& each : site.members) {
        each.partLabel = labels.at({each.viewOf, each.fold});
    }
}

void Folds::describe(Site& site, SiteCounts& counts) const
{
    counts.testSamples = counts.testParts = counts.trainingParts =
        std::vector<std::uint32_t>(m_description.classes.size());
    std::set<std::tuple<std::uint64_t, std::uint16_t, int>> seen;
    std::map<std::pair<std::uint64_t, int>, std::uint32_t> views;
    std::string contents;
    for (const Member& each : site.members) {
        const bool isNewPart = seen.emplace(each.part, each.partLabel, each.fold).second;
        const std::uint32_t view = ++views[{each.viewOf, each.fold}];
        counts.views = std::max(counts.views, view);
        counts.testSamples[each.partLabel] += view == 1 && each.fold >= 0 ? 1 : 0;
        counts.testParts[each.partLabel] += isNewPart && each.fold >= 0 ? 1 : 0;
        counts.trainingParts[each.partLabel] += isNewPart && (each.fold < 0 || m_description.folds > 1) ? 1 : 0;
        contents +=
            std::to_string(each.key) + " " + m_description.classes[each.label] + " " + std::to_string(each.fold) + "\n";
    }
    const std::string hash = weightsChecksum(contents);
    counts.fingerprint = hash.substr(0, 16);
    site.secret = std::stoull(hash.substr(16, 16), nullptr, 16);
}

/// The import fills a missing number from all sites and products, which is far off where their nominal values differ.
void Folds::imputeBySite()
{
    const auto table = std::make_shared<Dataset>(*m_data);
    const std::size_t width = table->shape.size();
    std::vector<std::vector<Member>> groups;
    for (const Site& site : m_sites) {
        for (auto& [product, rows] : byProduct(*m_data, site.members)) {
            groups.push_back(std::move(rows));
        }
    }
    for (const std::vector<Member>& rows : groups) {
        for (std::size_t column = 0; column < width; ++column) {
            std::vector<double> numbers;
            std::vector<float*> missing;
            for (const Member& row : rows) {
                LabeledSamples& split = (*table).*row.split;
                const std::size_t cell = row.index * width + column;
                !split.isImputed.empty() && split.isImputed[cell] ? missing.push_back(&split.values[cell])
                                                                  : numbers.push_back(double(split.values[cell]));
            }
            std::ranges::sort(numbers);
            for (float* cell : missing) {
                *cell = numbers.empty() ? *cell : float(numbers[numbers.size() / 2]);
            }
        }
    }
    m_data = table;
}

data::Standardization Folds::scalingOf(const std::vector<Member>& rows, int fold, std::optional<int> centerClass) const
{
    data::Standardization scaling;
    const std::size_t width = m_description.isTable ? m_data->shape.size() : 0;
    for (std::size_t column = 0; column < width; ++column) {
        std::vector<double> numbers;
        std::vector<double> centering;
        for (const Member& row : rows) {
            if (row.fold != fold) {
                numbers.push_back(double((data().*row.split).values[row.index * width + column]));
                centering.insert(centering.end(), row.label == centerClass ? 1 : 0, numbers.back());
            }
        }
        // A flag stays as it is, because a rare 1 would become a huge value.
        const bool isFlag = std::ranges::all_of(numbers, [](double value) { return value == 0.0 || value == 1.0; });
        const auto [mean, deviation] = isFlag ? std::array{0.0, 1.0} : m_statistics(numbers);
        scaling.mean.push_back(float(isFlag || centering.size() < kStudyFolds ? mean : m_statistics(centering)[0]));
        scaling.deviation.push_back(
            deviation > 1e-6 * std::abs(mean) && std::isnormal(float(deviation)) ? float(deviation) : 1.0F);
    }
    return scaling;
}

data::SiteScaling Folds::siteScaling(std::size_t site, int fold) const
{
    constexpr std::size_t kMinRowsForDeviation = 20;
    std::vector<Member> training = m_sites[site].members;
    std::erase_if(training, [fold](const Member& row) { return row.fold == fold; });
    data::SiteScaling scaling = scalingOf(training, fold, m_description.goodClass);
    if (m_data->train.products.empty()) {
        return scaling;
    }
    auto products = byProduct(*m_data, training);
    // A product's own deviation is the only scale that its rows have, so a site's defects must not widen it.
    for (auto& [product, rows] : products) {
        if (std::ranges::count(rows, m_description.goodClass.value_or(-1), &Member::label) >= kStudyFolds) {
            std::erase_if(rows, [this](const Member& row) { return row.label != m_description.goodClass; });
        }
    }
    const auto& largest = *std::ranges::max_element(products, {}, [](const auto& each) { return each.second.size(); });
    const std::vector<float> usual = scalingOf(largest.second, fold, std::nullopt).deviation;
    for (const auto& [product, rows] : products) {
        scaling.byProduct.resize(product);
        auto& deviation = scaling.byProduct.emplace_back(scalingOf(rows, fold, std::nullopt)).deviation;
        // A few rows may lie close together by chance, and all further ones would then look far off.
        for (std::size_t i = 0; rows.size() < kMinRowsForDeviation && i < usual.size(); ++i) {
            deviation[i] = std::max(deviation[i], usual[i]);
        }
    }
    return scaling;
}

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

DatasetPtr Folds::trainingSet(int fold, std::optional<std::size_t> onlySite) const
{
    Dataset set{.id = m_data->id,
                .shape = m_data->shape,
                .classNames = {},
                .train = {},
                .test = {},
                .preprocessing = m_data->preprocessing,
                .labelColumn = m_data->labelColumn,
                .has16BitImages = m_data->has16BitImages,
                .backbone = m_data->backbone,
                .views = m_data->views};
    std::vector<std::uint16_t> labels;
    for (std::size_t label = 0; label < m_description.classes.size(); ++label) {
        labels.push_back(std::uint16_t(set.classNames.size()));
        const SiteCounts& own = m_description.sites[onlySite.value_or(0)];
        const bool hasOneClass = std::ranges::count(own.trainingParts, 0U) + 1 == std::ssize(own.trainingParts);
        if (!onlySite || hasOneClass || std::ranges::count(m_sites[*onlySite].members, label, &Member::label) > 0 ||
            int(label) == m_description.goodClass) {
            set.classNames.push_back(m_description.classes[label]);
        }
    }
    Dataset features{m_data->modelInputs().id, m_data->modelInputs().shape, set.classNames, {}, {}};
    std::vector<Member> rows;
    for (std::size_t site = onlySite.value_or(0); site <= onlySite.value_or(m_sites.size() - 1); ++site) {
        const data::SiteScaling scaling = siteScaling(site, fold);
        const auto add = [&](const Member& member, LabeledSamples Dataset::*split) {
            appendSample(member, scaling.of((data().*member.split).productOf(member.index)), set.*split,
                         features.*split);
            if (m_gaussians) {
                PatchFeatures& image = (features.*split).patches.back();
                image = m_gaussians->judged(site, onlySite ? StudyArm::local : StudyArm::gossip, fold, image);
            }
            (set.*split).labels.push_back(labels[member.label]);
            (features.*split).labels.push_back(labels[member.label]);
            (set.*split).groups.push_back(std::uint16_t(set.groupNames.size()));
        };
        for (const Member& member : m_sites[site].members) {
            rows.push_back(member);
            if (member.fold != fold) {
                add(member, &Dataset::train);
            }
            if (member.fold == fold % kAllData || (set.test.count() == 0 && &member == &m_sites[site].members.back())) {
                add(member, &Dataset::test);
            }
        }
        set.groupNames.push_back(m_description.sites[site].name);
    }
    if (m_description.isTable) {
        features.shape.channels *= 2;
        set.tableScaling = scalingOf(rows, fold, std::nullopt);
        const data::Standardization second = siteScaling(onlySite.value_or(0), fold);
        std::ranges::copy(second.mean, std::back_inserter(set.tableScaling.mean));
        std::ranges::copy(second.deviation, std::back_inserter(set.tableScaling.deviation));
    }
    if (m_description.isTable || set.backbone) {
        set.features = std::make_shared<const Dataset>(std::move(features));
    }
    return std::make_shared<const Dataset>(std::move(set));
}

}  // namespace gossip::study

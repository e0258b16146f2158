// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/agreement.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/learning/nn/table_data.h"
#include "engine/learning/scores/inspection.h"
#include "engine/scenario/parser.h"
#include "engine/study/recipe.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::remote {
namespace {

using Column = SiteOutline::Column;

/// Returns one input of the model for all \p rows, each of which has \p width inputs.
std::vector<double> valuesOfInput(const LabeledSamples& rows, std::size_t width, std::size_t input)
{
    std::vector<double> values;
    for (std::size_t i = input; i < rows.values.size(); i += width) {
        values.push_back(double(rows.values[i]));
    }
    return values;
}

/// Returns the categories of a text column, the usual one first, in the form of ImportSpec::categories.
std::vector<std::string> categoriesOf(const FeatureColumn& column)
{
    std::vector<std::string> categories = column.categories;
    const auto usual = categories.begin() + std::ptrdiff_t(column.usual);
    std::rotate(categories.begin(), usual, usual + 1);
    if (column.hasOthers) {
        categories.emplace_back(kOtherCategories);
    }
    return categories;
}

/// Returns the number of the model's inputs that \p column fills: one per category, or one for a number.
std::size_t inputCountOf(const Column& column)
{
    return std::max<std::size_t>(1, column.categories.size());
}

/// Returns the feature columns in the order of the model's inputs, or none if \p data is not a table.
std::vector<Column> columnsOf(const Dataset& data)
{
    const TablePreprocessing* table = data.import.preprocessing.table();
    if (table == nullptr) {
        return {};
    }
    std::vector<Column> columns;
    std::size_t input = 0;
    for (const FeatureColumn& each : table->columns) {
        Column& column = columns.emplace_back(Column{each.name, {}});
        // The import has subtracted this offset from large numbers with tiny differences, so it is added back.
        if (each.offset != 0.0) {
            std::vector<double> numbers = valuesOfInput(data.train, data.shape.size(), input);
            for (double& number : numbers) {
                number += each.offset;
            }
            column.nominal = summarizeColumn(std::move(numbers)).mean;
        }
        column.isProduct = column.name == table->productColumn;
        if (!each.isNumeric()) {
            column.categories = categoriesOf(each);
        }
        input += inputCountOf(column);
    }
    return columns;
}

/// Appends the class \p name unless it is listed already. It gets the spelling of the site \p own, if that has one.
void addClassOnce(std::vector<std::string>& classes, const std::string& name, const SiteOutline& own)
{
    if (findClassName(classes, name)) {
        return;
    }
    const std::optional<std::size_t> known = findClassName(own.classes, name);
    classes.push_back(known ? own.classes[*known] : name);
}

/// Returns the good class, if there is one, and then the others that have samples, as the site \p self names them.
std::vector<std::string> classesOfAll(const std::vector<SiteOutline>& sites, std::size_t self)
{
    const SiteOutline& own = sites[self];
    std::vector<std::string> classes;
    if (own.goodClass) {
        classes.push_back(own.classes[std::size_t(*own.goodClass)]);
    }
    for (const SiteOutline& site : sites) {
        for (std::size_t i = 0; i < site.classes.size(); ++i) {
            if (int(i) != site.goodClass && site.samples[i] > 0) {
                addClassOnce(classes, site.classes[i], own);
            }
        }
    }
    // If there are only good samples, the model still needs the empty class that the import has added.
    for (const SiteOutline& site : sites) {
        for (std::size_t i = 0; i < site.classes.size(); ++i) {
            if (classes.size() < 2 && int(i) != site.goodClass) {
                addClassOnce(classes, site.classes[i], own);
            }
        }
    }
    return classes;
}

/// Fails if \p site lacks something that \p other has, or has it in another form.
Result<void> checkSitesFit(const std::string& name, const SiteOutline& site, const std::string& otherName,
                           const SiteOutline& other)
{
    if (other.goodClass && !site.goodClass) {
        return error(GOSSIP_TEXT("%2 has a class of good parts, and %1 has none. Choose the good class on %1."),
                     {name, otherName});
    }
    if (other.goodClass && site.goodClass) {
        const std::string& good = other.classes[std::size_t(*other.goodClass)];
        const std::optional<std::size_t> same = findClassName(site.classes, good);
        if (same && int(*same) != site.goodClass) {
            return error(
                GOSSIP_TEXT("The class \"%3\" is the good one on %2, but not on %1. Check the good class on both."),
                {name, otherName, good});
        }
    }
    if (other.hasGivenTest && !site.hasGivenTest) {
        return error(GOSSIP_TEXT("Only one of %1 and %2 has a test set of its own. Give one to every site or to none."),
                     {otherName, name});
    }
    for (const Column& column : other.columns) {
        const auto same = std::ranges::find(site.columns, column.name, &Column::name);
        if (same == site.columns.end() || same->categories.empty() != column.categories.empty()) {
            return error(GOSSIP_TEXT("%2 uses the column \"%3\", and %1 has no such column. Give it the same name and "
                                     "kind of values on both, or leave it out."),
                         {name, otherName, column.name});
        }
        if ((same->nominal == 0.0) != (column.nominal == 0.0)) {
            return error(GOSSIP_TEXT("At only one of %1 and %2, the column \"%3\" has large numbers with tiny "
                                     "differences. Subtract the nominal value from it on all PCs."),
                         {name, otherName, column.name});
        }
    }
    return {};
}

bool haveCommonClass(const SiteOutline& site, const SiteOutline& other)
{
    return std::ranges::any_of(
        site.classes, [&other](const std::string& name) { return findClassName(other.classes, name).has_value(); });
}

/// Checks each pair of sites. Without a good class, a site that shares no class with any other is refused, because it
/// probably has other names for the same things.
Result<void> checkAllSitesFit(const StudyOffer& offer, const std::vector<SiteOutline>& sites)
{
    for (std::size_t i = 0; i < sites.size(); ++i) {
        bool sharesClass = sites[i].goodClass || sites.size() == 1;
        for (std::size_t k = 0; k < sites.size(); ++k) {
            GOSSIP_TRY(checkSitesFit(offer.members[i].name, sites[i], offer.members[k].name, sites[k]));
            if (!sharesClass && k != i) {
                sharesClass = haveCommonClass(sites[i], sites[k]);
            }
        }
        if (!sharesClass) {
            return error(GOSSIP_TEXT("No other site has any class of %1, which are %2. Give the same classes the same "
                                     "names on all PCs."),
                         {offer.members[i].name, formatNameList(sites[i].classes)});
        }
    }
    return {};
}

/// \p site must have a column of that name, as checkSitesFit() ensures.
const Column& siteColumnNamed(const SiteOutline& site, const std::string& name)
{
    return *std::ranges::find(site.columns, name, &Column::name);
}

/// Returns the categories that any site has in the column \p name. Those beyond kMaxCategories become kOtherCategories.
/// \param isProduct  Lifts that limit. Too many products are refused later, because they cannot share their nominal
/// values.
std::vector<std::string> categoriesOfAll(const std::vector<SiteOutline>& sites, const std::string& name, bool isProduct)
{
    std::vector<std::string> all;
    bool hasOthers = false;
    for (const SiteOutline& site : sites) {
        for (const std::string& category : siteColumnNamed(site, name).categories) {
            // A column without text in the training rows has only the empty category, which cannot be listed.
            const std::string listed = category.empty() ? "-" : category;
            if (std::ranges::find(all, listed) != all.end()) {
                continue;
            }
            const bool isFull = all.size() == kMaxCategories && !isProduct;
            if (listed == kOtherCategories || isFull) {
                hasOthers = true;
            } else {
                all.push_back(listed);
            }
        }
    }
    if (hasOthers) {
        all.emplace_back(kOtherCategories);
    }
    return all;
}

/// Gives every site the leader's order of the columns, and the categories of all.
void agreeOnColumns(ImportSpec& import, const std::vector<SiteOutline>& sites)
{
    import.columns.clear();
    import.categories.clear();
    for (const Column& column : sites.front().columns) {
        import.columns.push_back(column.name);
        if (column.nominal != 0.0) {
            import.fill[column.name] = column.nominal;  // The import subtracts it from a listed column.
        }
        // Among listed columns, the import would recognize that of the product only by its name.
        const bool isProduct = std::ranges::any_of(
            sites, [&column](const SiteOutline& site) { return siteColumnNamed(site, column.name).isProduct; });
        if (isProduct && import.productColumn.empty()) {
            import.productColumn = column.name;
        }
        std::vector<std::string> categories = categoriesOfAll(sites, column.name, isProduct);
        if (!categories.empty()) {
            import.categories.emplace_back(column.name, std::move(categories));
        }
    }
}

/// Chooses what loses no site's information: the largest size, and color if any site has it.
ImageShape agreeOnImages(ImportSpec& import, const std::vector<SiteOutline>& sites)
{
    const auto pixelsOf = [](const SiteOutline& site) { return site.shape.height * site.shape.width; };
    const bool hasColor = std::ranges::any_of(sites, [](const SiteOutline& site) { return site.shape.channels > 1; });
    ImageShape shape = std::ranges::max(sites, {}, pixelsOf).shape;
    shape.channels = hasColor ? 3 : 1;
    import.height = shape.height;
    import.width = shape.width;
    import.color = hasColor ? ImportColor::rgb : ImportColor::gray;
    return shape;
}

/// Returns true if the images are scored with a data::PatchGaussian, the distribution of the site's good patches. The
/// patch head then standardizes with that, so the sites need no common scaling.
bool usesGaussian(const Dataset& trainingSet)
{
    const std::vector<PatchFeatures>& images = trainingSet.modelInputs().train.patches;
    return !images.empty() && images.front().siteScaling;
}

/// Returns true if every input from \p firstInput on has the same value in all training rows.
bool areInputsConstantFrom(const Dataset& data, std::size_t firstInput)
{
    for (std::size_t input = firstInput; input < data.shape.size(); ++input) {
        const std::vector<double> values = valuesOfInput(data.train, data.shape.size(), input);
        if (std::ranges::min(values) != std::ranges::max(values)) {
            return false;
        }
    }
    return true;
}

/// Returns each site's summary of one input, from the columns of a table or else from the scaling.
std::vector<ColumnSummary> summariesOfInput(const std::vector<FoldProfile>& sites, std::size_t input)
{
    std::vector<ColumnSummary> summaries;
    for (const FoldProfile& site : sites) {
        if (site.scaling.mean.empty()) {
            summaries.push_back(site.columns[input]);
        } else {
            summaries.push_back({.count = site.samples,
                                 .mean = double(site.scaling.mean[input]),
                                 .deviation = double(site.scaling.deviation[input])});
        }
    }
    return summaries;
}

}  // namespace

void SiteOutline::serialize(Archive& archive)
{
    constexpr std::size_t kMaxNames = 4096;
    constexpr int kMaxSide = 1024;
    archive(classes, samples, goodClass, hasGivenTest, columns, shape.channels);
    archive.bounded(shape.height, 1, kMaxSide);
    archive.bounded(shape.width, 1, kMaxSide);
    const auto isShowable = [](const std::string& name) { return name == truncateForDisplay(name, kMaxNames); };
    const bool areClassesValid =
        samples.size() == classes.size() && std::size_t(goodClass.value_or(0)) < classes.size();
    const bool isWithinLimit = std::max(classes.size(), columns.size()) <= kMaxNames;
    archive.require(areClassesValid && isWithinLimit && std::ranges::all_of(classes, isShowable) &&
                    std::ranges::all_of(columns, isShowable, &Column::name));
}

SiteOutline outlineSite(const Dataset& data, const Scenario& own, StudyRecipe recipe)
{
    SiteOutline outline{.classes = data.classNames,
                        .samples = std::vector<std::uint32_t>(data.classNames.size()),
                        .goodClass = findGoodClass(data.classNames, own.dataset.import->goodClass),
                        .hasGivenTest = data.import.hasGivenTest,
                        .shape = recipe == StudyRecipe::fromScratch ? data.shape : ImageShape(),
                        .columns = columnsOf(data)};
    for (const LabeledSamples* split : {&data.train, &data.validation, &data.test}) {
        for (const std::uint16_t label : split->labels) {
            ++outline.samples[label];
        }
    }
    return outline;
}

DatasetPtr withConstantColumns(const DatasetPtr& data, Scenario& own, const std::vector<SiteOutline>& sites,
                               const std::function<Result<DatasetPtr>(const Scenario&)>& load)
{
    Scenario wider = own;
    ImportSpec& import = *wider.dataset.import;
    // This lists the site's own columns first, so the inputs of the added ones come after those of `data`.
    agreeOnColumns(import, {outlineSite(*data, own, StudyRecipe::linearTable)});
    const std::size_t ownColumns = import.columns.size();
    for (const SiteOutline& site : sites) {
        for (const Column& column : site.columns) {
            const bool isListed = std::ranges::count(import.columns, column.name) > 0;
            const bool isLeftOut = std::ranges::count(import.leaveOut, column.name) > 0;
            if (!isListed && !isLeftOut) {
                import.columns.push_back(column.name);
            }
        }
    }
    if (import.columns.size() == ownColumns) {
        return data;
    }
    const Result<DatasetPtr> widerData = load(wider);
    if (!widerData || !areInputsConstantFrom(**widerData, data->shape.size())) {
        return data;
    }
    own = wider;
    return *widerData;
}

Result<Scenario> agreeOnScenario(const StudyOffer& offer, std::size_t self, const Scenario& own,
                                 const std::vector<SiteOutline>& sites)
{
    constexpr std::size_t kMaxTitleLength = 40;
    GOSSIP_TRY(checkAllSitesFit(offer, sites));
    Scenario scenario;
    scenario.name = own.name;
    scenario.dataset = own.dataset;
    scenario.dataset.partition = {};
    scenario.dataset.classes = classesOfAll(sites, self);
    scenario.dataset.import->goodClass = sites[self].goodClass ? scenario.dataset.classes.front() : kNone;
    scenario.workers.count = int(sites.size());
    std::string title;
    std::size_t samples = 0;
    std::size_t defects = 0;
    for (std::size_t i = 0; i < sites.size(); ++i) {
        scenario.workers.names.push_back(offer.members[i].name);
        if (i > 0) {
            title += ", ";
        }
        title += offer.members[i].name;
        const std::size_t all = std::accumulate(sites[i].samples.begin(), sites[i].samples.end(), std::size_t{0});
        samples += all;
        defects += all - sites[i].samples[std::size_t(sites[i].goodClass.value_or(0))];
    }
    scenario.title = {{"en", truncateForDisplay(title, kMaxTitleLength)}};  // The name is of this PC's data only.

    agreeOnColumns(*scenario.dataset.import, sites);
    ImageShape shape;
    if (offer.recipe == StudyRecipe::fromScratch) {
        shape = agreeOnImages(*scenario.dataset.import, sites);
    }
    // Each training leaves out one of the folds.
    const std::size_t trainingSamples = samples * (kStudyFolds - 1) / kStudyFolds;
    applyRecipe(scenario, offer.isOfTables(), shape, trainingSamples);
    if (offer.needsBackbone()) {
        applyBackboneRecipe(scenario, sites[self].goodClass ? std::optional(defects) : std::nullopt);
    } else if (offer.recipe == StudyRecipe::neuralTable) {
        scenario.model.id = "mlp";
    }
    scenario.network.compression = Compression::bf16;
    return checkScenario(studyScenario(scenario));
}

void FoldProfile::serialize(Archive& archive)
{
    archive(process, scaling.mean, scaling.deviation, columns);
    archive.bounded(samples, 1, std::numeric_limits<std::uint32_t>::max());
}

FoldProfile profileFold(const Dataset& trainingSet)
{
    const LabeledSamples& rows = trainingSet.train;
    FoldProfile profile{.samples = rows.count(), .scaling = {}, .columns = {}};
    if (!isTable(trainingSet)) {
        const Dataset& inputs = trainingSet.modelInputs();
        if (!usesGaussian(trainingSet)) {
            profile.scaling = data::computeStandardization(inputs.train, inputs.shape);
        }
        return profile;
    }
    // Nothing is said about a text column, because the frequencies of its categories can amount to its cells.
    for (const Column& column : columnsOf(trainingSet)) {
        ColumnSummary summary;
        if (column.categories.empty()) {
            const std::size_t input = profile.columns.size();
            summary = summarizeColumn(valuesOfInput(rows, trainingSet.shape.size(), input));
        }
        profile.columns.insert(profile.columns.end(), inputCountOf(column), summary);
    }
    return profile;
}

std::optional<DatasetProfile> poolProfiles(const Dataset& trainingSet, const std::vector<FoldProfile>& sites)
{
    const FoldProfile own = profileFold(trainingSet);
    const std::size_t inputs = own.scaling.mean.size();
    DatasetProfile pooled;
    for (const FoldProfile& site : sites) {
        if (site.scaling.mean.size() != inputs || site.scaling.deviation.size() != inputs ||
            site.columns.size() != own.columns.size()) {
            return std::nullopt;
        }
        pooled.samples += site.samples;
    }
    // A study reads a table's row twice (see TableInput::nominal), and only the first copy gets the pooled
    // scaling. The second keeps mean 0 and deviation 1 here, and so do the features that a Gaussian has scored.
    pooled.scaling.mean.assign(std::size_t(trainingSet.modelInputs().shape.channels), 0.0F);
    pooled.scaling.deviation.assign(pooled.scaling.mean.size(), 1.0F);
    for (std::size_t i = 0; i < std::max(inputs, own.columns.size()); ++i) {
        const ColumnSummary whole = poolColumn(summariesOfInput(sites, i));
        if (!std::isfinite(float(whole.mean))) {
            return std::nullopt;
        }
        pooled.scaling.mean[i] = float(whole.mean);
        pooled.scaling.deviation[i] = std::isnormal(float(whole.deviation)) ? float(whole.deviation) : 1.0F;
    }
    // These only describe this site's images in its own export.
    pooled.scaling.leastContrast = own.scaling.leastContrast;
    if (trainingSet.backbone) {
        pooled.pixelStatistics = data::computeStandardization(trainingSet.train, trainingSet.shape);
    }
    return pooled;
}

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/site_evaluation.h"

#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/backbone/heat_map.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <span>
#include <utility>

namespace gossip::study {

namespace {

/// Converts a model's answer to an entry of Outputs.
/// \param classes  Those of the model. A local model may know fewer than the study.
double outputOf(const Prediction& answer, const std::vector<std::string>& classes, const StudyData& data)
{
    if (!data.goodClass) {
        return double(std::ranges::find(data.classes, classes[std::size_t(answer.label)]) - data.classes.begin());
    }
    const auto good = std::ranges::find(classes, data.classes[std::size_t(*data.goodClass)]);
    if (good == classes.end()) {
        return std::nan("");
    }
    return defectScore(answer.logits, int(good - classes.begin()));
}

/// An added image is named by its whole path, of which a report needs only the end.
std::string shownName(const std::filesystem::path& name)
{
    if (name.is_absolute()) {
        return (name.parent_path().filename() / name.filename()).generic_string();
    }
    return name.generic_string();
}

/// Sets the score, the answer and the heat map. A sample whose score is above its threshold gets the most probable kind
/// of defect.
void setAnswer(PredictedSample& sample, Prediction answer, const std::vector<std::string>& classes,
               const StudyData& data)
{
    if (data.goodClass) {
        sample.score = outputOf(answer, classes, data);
    } else {
        sample.score = double(std::ranges::max(answer.probabilities));
    }
    if (const auto good = std::ranges::find(classes, goodClassOf(data)); good != classes.end()) {
        // An infinite logit makes the good class lose or win, as the threshold has decided.
        const bool isRejected = sample.score > sample.threshold;
        answer.logits[std::size_t(good - classes.begin())] = isRejected ? -HUGE_VALF : HUGE_VALF;
        answer.label = int(std::ranges::max_element(answer.logits) - answer.logits.begin());
    }
    sample.answer = classes[std::size_t(answer.label)];
    sample.heat = std::move(answer.heat);
}

/// The page has room for nine images. Without defects, they all have the same outcome.
int examplesPerOutcome(const StudyData& data)
{
    return data.scoredDefects() > 0.0 ? 3 : 9;
}

bool doesModelFitData(const TrainedModel& model, const Dataset& data, bool isTable)
{
    const auto isKnown = [&data](const std::string& name) {
        return std::ranges::find(data.classNames, name) != data.classNames.end();
    };
    const bool hasSameSamples = model.sampleShape() == data.shape && (model.table() != nullptr) == isTable;
    const bool agreesOnBackbone = (model.patches() != nullptr) == bool(data.backbone);
    const bool hasSameFeatures = !data.backbone || model.network.input == data.features->shape;
    return hasSameSamples && agreesOnBackbone && hasSameFeatures && std::ranges::all_of(model.classNames, isKnown);
}

template <class T>
std::vector<T> valuesAtIndices(const std::vector<T>& values, const std::vector<std::size_t>& indices)
{
    std::vector<T> selected;
    selected.reserve(indices.size());
    for (const std::size_t i : indices) {
        selected.push_back(values[i]);
    }
    return selected;
}

/// Returns one answer for kScoresFile: a score, a class, or nothing if the model was not tested here.
std::string scoresCsvCell(const Outputs& outputs, std::size_t row, const StudyData& data)
{
    if (outputs.empty()) {
        return {};
    }
    if (data.goodClass) {
        return formatShortest(outputs[row]);
    }
    return csvField(data.classes[std::size_t(outputs[row])]);
}

/// Returns nullopt for a good part that passes, which is not worth showing.
std::optional<StudyImage::Outcome> outcomeOfExample(const StudyData& data, std::uint16_t label, double output,
                                                    double threshold)
{
    using enum StudyImage::Outcome;
    if (!data.goodClass) {
        return output == label ? found : missed;
    }
    if (data.scoredDefects() == 0.0) {
        return found;
    }
    const bool isRejected = output > threshold;
    if (label != data.goodClass) {
        return isRejected ? found : missed;
    }
    if (isRejected) {
        return falseAlarm;
    }
    return std::nullopt;
}

/// Names the first number of a row that was filled in, so that nobody takes it for a measurement.
LocalizedText missingCellText(const Dataset& data, const SampleOrigin& origin)
{
    if (origin.imputedInputs.empty()) {
        return {};
    }
    const FeatureColumn* column = data.import.preprocessing.table()->columns.data();
    for (std::size_t input = 0; input < origin.imputedInputs.front(); ++column) {
        input += column->width();
    }
    return {GOSSIP_TEXT("\"%1\" is missing, so a typical value was used"), {column->name}};
}

}  // namespace

SiteEvaluation::SiteEvaluation(const Study& study, std::size_t site, const Folds& folds, std::string folder)
    : m_study(study),
      m_site(site),
      m_folds(folds),
      m_siteInFolds(study.data.isOnSeveralNodes() ? 0 : site),
      m_folder(std::move(folder))
{
    std::map<std::uint64_t, std::uint32_t> parts;
    for (const Folds::Member& member : folds.site(m_siteInFolds).members) {
        if (member.fold >= 0 && member.fold < study.data.folds) {
            m_tested.push_back(member);
            m_outputs.labels.push_back(member.partLabel);
            m_outputs.parts.push_back(parts.try_emplace(member.part, parts.size()).first->second);
            m_outputs.folds.push_back(member.fold);
        }
    }
    m_outputs.local.resize(study.data.sites.size());
}

Result<ModelFilePtr> SiteEvaluation::load(Training training, std::size_t owner) const
{
    const std::string path = modelPath(m_folder, training, owner);
    GOSSIP_TRY_ASSIGN(TrainedModel model, readFoldModel(m_study, m_folder, training, owner));
    if (!doesModelFitData(model, m_folds.data(), m_study.data.isTable)) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {path, "input"});
    }
    if (model.gaussian() != nullptr) {
        model.patches()->features = model.networkScaling();  // The images bring the Gaussian of their own site.
    }
    // Whichever site has trained the model, it gets the scaling of the tested site, as its only and unnamed one.
    model.calibration = {.sites = {{.name = {}, .scaling = m_folds.siteScaling(m_siteInFolds, training.fold)}}};
    GOSSIP_TRY(selectSite(model, {}));
    return ModelFile::compile(std::move(model));
}

Prediction SiteEvaluation::predict(const ModelFile& model, StudyArm arm, const Folds::Member& sample) const
{
    const LabeledSamples& inputs = m_folds.data().modelInputs().*sample.split;
    if (!m_folds.gaussians()) {
        return model.predict(inputs, sample.index);
    }
    LabeledSamples image;
    image.patches = {m_folds.gaussians()->withHeat(m_siteInFolds, arm, sample.fold, inputs.patches[sample.index])};
    return model.predict(image, 0);
}

Result<void> SiteEvaluation::computeOutputs(StudyArm arm, std::size_t owner, Outputs& outputs)
{
    outputs.resize(m_tested.size());
    ArmPredictions predictions;
    predictions.bySample.resize(m_tested.size());
    for (int fold = 0; fold < m_study.data.folds; ++fold) {
        GOSSIP_TRY_ASSIGN(const ModelFilePtr model, load({arm, fold}, owner));
        predictions.classesByFold.push_back(model->classNames());
        for (std::size_t i = 0; i < m_tested.size(); ++i) {
            const Folds::Member& sample = m_tested[i];
            if (sample.fold == fold) {
                predictions.bySample[i] = predict(*model, arm, sample);
                outputs[i] = outputOf(predictions.bySample[i], model->classNames(), m_study.data);
            }
        }
    }
    if (!std::ranges::all_of(outputs, [](double value) { return std::isfinite(value); })) {
        return divergedError();
    }
    if (owner == m_site) {
        m_predictions[arm] = std::move(predictions);
    }
    return {};
}

std::vector<std::size_t> SiteEvaluation::worstViews(const Outputs& outputs) const
{
    std::map<std::uint64_t, std::size_t> rows;
    std::vector<std::size_t> worst;
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        const auto [row, isNew] = rows.try_emplace(m_tested[i].viewOf, worst.size());
        if (isNew) {
            worst.push_back(i);
        } else if (outputs[i] > outputs[worst[row->second]]) {
            worst[row->second] = i;
        }
    }
    return worst;
}

SiteOutputs SiteEvaluation::outputsByPart() const
{
    const auto worstOutputs = [this](const Outputs& outputs) { return valuesAtIndices(outputs, worstViews(outputs)); };
    // Each model has its own worst view of a part. The rows still line up, because worstViews() always lists the parts
    // in the same order, and all tested views of a part share its label, part number and fold.
    const std::vector<std::size_t> views = worstViews(m_outputs.together());
    SiteOutputs byPart;
    byPart.labels = valuesAtIndices(m_outputs.labels, views);
    byPart.parts = valuesAtIndices(m_outputs.parts, views);
    byPart.folds = valuesAtIndices(m_outputs.folds, views);
    byPart.centralized = worstOutputs(m_outputs.centralized);
    byPart.gossip = worstOutputs(m_outputs.gossip);
    for (const Outputs& outputs : m_outputs.local) {
        byPart.local.push_back(worstOutputs(outputs));
    }
    return byPart;
}

Result<void> SiteEvaluation::computeAllOutputs()
{
    if (m_study.hasArm(StudyArm::centralized)) {
        GOSSIP_TRY(computeOutputs(StudyArm::centralized, m_site, m_outputs.centralized));
    }
    if (!m_study.hasSites()) {
        return {};
    }
    GOSSIP_TRY(computeOutputs(StudyArm::gossip, m_site, m_outputs.gossip));
    const StudyData& data = m_study.data;
    for (std::size_t owner = 0; owner < data.sites.size(); ++owner) {
        const bool isTestedOnUnseenKinds = data.sharesLocalModels && !data.lackedKinds(owner).empty();
        if (owner == m_site || isTestedOnUnseenKinds) {
            GOSSIP_TRY(computeOutputs(StudyArm::local, owner, m_outputs.local[owner]));
        }
    }
    return {};
}

Result<SiteStatistics> SiteEvaluation::run(const std::function<bool()>& shouldContinue)
{
    GOSSIP_TRY(computeAllOutputs());
    SiteStatistics statistics =
        computeSiteStatistics(m_study, m_site, outputsByPart(), m_folds.site(m_siteInFolds).secret, shouldContinue);
    if (!shouldContinue()) {
        return stoppedError();
    }
    for (const StudyArm arm : kStudyArms) {
        SiteCurve& result = statistics.arms[std::size_t(arm)];
        result.scaling = m_folds.siteScaling(m_siteInFolds, m_study.exportedFold());
        if (m_folds.gaussians() && m_study.hasArm(arm)) {
            const data::PatchGaussian& gaussian = *m_folds.gaussians()->of(m_siteInFolds, arm, m_study.exportedFold());
            result.scaling = gaussian.scaling;
            result.heatScale = gaussian.heatScale;
        }
    }
    return statistics;
}

std::string scoresCsvHeader(const Study& study)
{
    std::vector<std::string> columns{"sample", "site", "part", "class", "fold"};
    if (study.hasArm(StudyArm::centralized)) {
        columns.emplace_back("centralized");
    }
    if (study.hasSites()) {
        columns.emplace_back("gossip");
        for (const SiteCounts& site : study.data.sites) {
            columns.push_back("local:" + site.name);
        }
    }
    return csvHeader(columns);
}

std::string SiteEvaluation::csvLines() const
{
    const StudyData& data = m_study.data;
    const SiteOutputs parts = outputsByPart();
    const std::vector<std::size_t> worst = worstViews(m_outputs.together());
    std::string text;
    for (std::size_t i = 0; i < worst.size(); ++i) {
        const Folds::Member& sample = m_tested[worst[i]];
        const std::vector<SampleOrigin>& origins = (m_folds.data().*sample.split).origins;
        const std::string name = origins.empty() ? std::to_string(sample.index) : origins[sample.index].name;
        text += csvField(name) + "," + csvField(data.sites[m_site].name) + "," + std::to_string(parts.parts[i] + 1) +
                "," + csvField(data.classes[sample.partLabel]) + "," + std::to_string(sample.fold + 1);
        if (m_study.hasArm(StudyArm::centralized)) {
            text += "," + scoresCsvCell(parts.centralized, i, data);
        }
        if (m_study.hasSites()) {
            text += "," + scoresCsvCell(parts.gossip, i, data);
            for (const Outputs& outputs : parts.local) {
                text += "," + scoresCsvCell(outputs, i, data);
            }
        }
        text += "\n";
    }
    return text;
}

const Outputs& SiteEvaluation::mainOutputs() const
{
    switch (m_study.mainArm()) {
    case StudyArm::local:
        return m_outputs.local[m_site];
    case StudyArm::gossip:
        return m_outputs.gossip;
    case StudyArm::centralized:
        break;
    }
    return m_outputs.centralized;
}

double SiteEvaluation::mainThreshold() const
{
    std::vector<double> goodScores;
    for (const std::size_t i : worstViews(mainOutputs())) {
        if (m_tested[i].partLabel == m_study.data.goodClass) {
            goodScores.push_back(mainOutputs()[i]);
        }
    }
    return thresholdFor(m_study.falseAlarmRate, goodScores);
}

void SiteEvaluation::appendPredictions(std::vector<PredictedSample>& predictions) const
{
    const StudyData& data = m_study.data;
    const ArmPredictions& answers = m_predictions.at(m_study.mainArm());
    const double threshold = mainThreshold();
    const std::size_t width = data.isTable ? m_folds.data().shape.size() : 0;
    std::size_t tested = 0;  // m_tested has the members with a fold, in the same order.
    for (const Folds::Member& member : m_folds.site(m_siteInFolds).members) {
        const LabeledSamples& split = m_folds.data().*member.split;
        const std::span row = std::span(split.values).subspan(member.index * width, width);
        PredictedSample sample{.name = split.origins[member.index].name,
                               .content = split.origins[member.index].content,
                               .site = data.sites[m_site].name,
                               // Member::viewOf is unique only within a site.
                               .part = (m_site << 32U) | member.viewOf,
                               .fold = data.folds > 1 ? member.fold : -1,
                               .label = data.classes[member.label],
                               .threshold = threshold,
                               .values = {row.begin(), row.end()},
                               .warning = missingCellText(m_folds.data(), split.origins[member.index])};
        if (member.fold >= 0 && data.hasThreshold(m_site)) {
            setAnswer(sample, answers.bySample[tested], answers.classesByFold[std::size_t(member.fold)], data);
            ++tested;
        }
        predictions.push_back(std::move(sample));
    }
}

StudyImage SiteEvaluation::exampleImage(std::size_t tested, StudyImage::Outcome outcome) const
{
    const Folds::Member& sample = m_tested[tested];
    std::vector<float> heat;
    const bool isMarked =
        m_study.data.goodClass ? mainOutputs()[tested] > mainThreshold() : outcome == StudyImage::Outcome::found;
    if (isMarked) {
        heat = m_predictions.at(m_study.mainArm()).bySample[tested].heat;
    }
    const ImageShape shape = m_folds.data().shape;
    const LabeledSamples& split = m_folds.data().*sample.split;
    const std::span pixels = std::span(split.pixels).subspan(sample.index * shape.size(), shape.size());
    StudyImage image{.outcome = outcome,
                     .caption = m_study.data.classes[sample.partLabel],
                     .shape = {3, shape.height, shape.width},
                     .pixels = withHeatMap(pixels, shape, heat)};
    if (m_study.hasSites()) {
        image.caption += " · " + m_study.data.sites[m_site].name;
    }
    if (!split.origins.empty()) {
        image.fileName = shownName(split.origins[sample.index].name);
    }
    return image;
}

StudyImages SiteEvaluation::examples() const
{
    constexpr std::size_t kMaxImages = 100;
    const StudyData& data = m_study.data;
    if (data.isTable || !data.hasThreshold(m_site)) {
        return {};
    }
    const Outputs& outputs = mainOutputs();
    std::vector<std::size_t> order = worstViews(outputs);
    if (data.scoredDefects() == 0.0) {
        std::ranges::stable_sort(order, std::greater(), [&outputs](std::size_t i) { return outputs[i]; });
    }
    const double threshold = mainThreshold();
    std::map<std::pair<StudyImage::Outcome, int>, int> countsByClass;
    StudyImages images;
    for (const std::size_t i : order) {
        const Folds::Member& sample = m_tested[i];
        const std::optional<StudyImage::Outcome> outcome =
            outcomeOfExample(data, sample.partLabel, outputs[i], threshold);
        if (!outcome) {
            continue;
        }
        int& count = countsByClass[{*outcome, sample.partLabel}];
        if (count < examplesPerOutcome(data) && images.size() < kMaxImages) {
            ++count;
            images.push_back(exampleImage(i, *outcome));
        }
    }
    return images;
}

StudyImages chooseExamples(const StudyData& data, std::span<const SiteEvaluation> sites)
{
    // Round n has the n-th image of each class at each site. The images are ordered by their outcome, their round, and
    // their place among their site's images of that round.
    std::multimap<std::tuple<StudyImage::Outcome, int, int>, StudyImage> ordered;
    for (const SiteEvaluation& site : sites) {
        std::map<std::pair<StudyImage::Outcome, std::string>, int> ofClass;
        std::map<std::pair<StudyImage::Outcome, int>, int> ofRound;
        for (const StudyImage& image : site.examples()) {
            const int round = ofClass[{image.outcome, image.caption}]++;
            const int placeInRound = ofRound[{image.outcome, round}]++;
            ordered.emplace(std::tuple(image.outcome, round, placeInRound), image);
        }
    }
    std::map<StudyImage::Outcome, int> taken;
    StudyImages images;
    for (const auto& [place, image] : ordered) {
        if (taken[image.outcome] < examplesPerOutcome(data)) {
            ++taken[image.outcome];
            images.push_back(image);
        }
    }
    return images;
}

}  // namespace gossip::study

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

/// A lone model may know fewer classes than the study.
double outputOf(const Prediction& answer, const std::vector<std::string>& classes, const StudyData& data)
{
    if (!data.goodClass) {
        return double(std::ranges::find(data.classes, classes[std::size_t(answer.label)]) - data.classes.begin());
    }
    const auto good = std::ranges::find(classes, data.classes[std::size_t(*data.goodClass)]);
    return good == classes.end() ? std::nan("") : defectScore(answer.logits, int(good - classes.begin()));
}

/// An added image is named by its whole path, of which a report needs only the end.
std::string shownName(const std::filesystem::path& name)
{
    return (name.is_absolute() ? name.parent_path().filename() / name.filename() : name).generic_string();
}

/// A sample whose score is above its threshold gets the most probable kind of defect.
void setAnswer(JudgedSample& sample, Prediction answer, const std::vector<std::string>& classes, const StudyData& data)
{
    sample.score = data.goodClass ? outputOf(answer, classes, data) : double(std::ranges::max(answer.probabilities));
    if (const auto good = std::ranges::find(classes, goodClassOf(data)); good != classes.end()) {
        answer.logits[std::size_t(good - classes.begin())] = sample.score > sample.threshold ? -HUGE_VALF : HUGE_VALF;
        answer.label = int(std::ranges::max_element(answer.logits) - answer.logits.begin());
    }
    sample.answer = classes[std::size_t(answer.label)];
    sample.heat = std::move(answer.heat);
}

/// The page has room for nine images.
int examplesPerOutcome(const StudyData& data)
{
    return data.scoredDefects() > 0.0 ? 3 : 9;
}

}  // namespace

SiteEvaluation::SiteEvaluation(const Study& study, std::size_t site, const Folds& folds, std::string folder)
    : m_study(study),
      m_site(site),
      m_folds(folds),
      m_siteInFolds(study.data.isOnSeveralPcs() ? 0 : site),
      m_folder(std::move(folder))
{
    std::map<std::uint64_t, std::uint32_t> parts;
    for (const Folds::Member& member : folds.site(m_siteInFolds).members) {
        if (member.fold >= 0) {
            m_tested.push_back(member);
            m_outputs.labels.push_back(member.partLabel);
            m_outputs.parts.push_back(parts.try_emplace(member.part, parts.size()).first->second);
            m_outputs.folds.push_back(member.fold);
        }
    }
    m_outputs.alone.resize(study.data.sites.size());
}

Result<ModelFilePtr> SiteEvaluation::load(Training training, std::size_t owner) const
{
    const std::string path = modelPath(m_folder, training, owner);
    GOSSIP_TRY_ASSIGN(TrainedModel model, readFoldModel(m_study, m_folder, training, owner));
    const Dataset& data = m_folds.data();
    const auto isKnown = [&data](const std::string& name) { return std::ranges::count(data.classNames, name) > 0; };
    if (model.sampleShape != data.shape || model.isTable != m_study.data.isTable ||
        bool(model.backbone) != bool(data.backbone) || (data.backbone && model.input != data.features->shape) ||
        !std::ranges::all_of(model.classNames, isKnown)) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {path, "input"});
    }
    model.whitening.clear();  // The images bring the Gaussian of their own site.
    model.sites = {{.name = {}, .scaling = m_folds.siteScaling(m_siteInFolds, training.fold)}};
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
    image.patches = {m_folds.gaussians()->judged(m_siteInFolds, arm, sample.fold, inputs.patches[sample.index])};
    return model.predict(image, 0);
}

Result<void> SiteEvaluation::answer(StudyArm arm, std::size_t owner, Outputs& outputs) const
{
    outputs.resize(m_tested.size());
    for (int fold = 0; fold < m_study.data.folds; ++fold) {
        GOSSIP_TRY_ASSIGN(const ModelFilePtr model, load({arm, fold}, owner));
        for (std::size_t i = 0; i < m_tested.size(); ++i) {
            if (const Folds::Member& sample = m_tested[i]; sample.fold == fold) {
                outputs[i] = outputOf(predict(*model, arm, sample), model->classNames(), m_study.data);
            }
        }
    }
    return std::ranges::all_of(outputs, [](double value) { return std::isfinite(value); }) ? Result<void>()
                                                                                           : divergedError();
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
    const auto reduce = [this](auto& values, const Outputs& ranking) {
        const auto all = std::exchange(values, {});
        std::ranges::transform(worstViews(ranking), std::back_inserter(values),
                               [&all](std::size_t i) { return all[i]; });
    };
    SiteOutputs parts = m_outputs;
    reduce(parts.labels, m_outputs.together());
    reduce(parts.parts, m_outputs.together());
    reduce(parts.folds, m_outputs.together());
    reduce(parts.centralized, m_outputs.centralized);
    reduce(parts.gossip, m_outputs.gossip);
    for (std::size_t owner = 0; owner < parts.alone.size(); ++owner) {
        reduce(parts.alone[owner], m_outputs.alone[owner]);
    }
    return parts;
}

Result<SiteTally> SiteEvaluation::run()
{
    const StudyData& data = m_study.data;
    GOSSIP_TRY(m_study.hasArm(StudyArm::centralized) ? answer(StudyArm::centralized, 0, m_outputs.centralized)
                                                     : Result<void>());
    GOSSIP_TRY(m_study.hasSites() ? answer(StudyArm::gossip, 0, m_outputs.gossip) : Result<void>());
    for (std::size_t owner = 0; m_study.hasSites() && owner < data.sites.size(); ++owner) {
        if (owner == m_site || (data.sharesLoneModels && !data.lackedKinds(owner).empty())) {
            GOSSIP_TRY(answer(StudyArm::local, owner, m_outputs.alone[owner]));
        }
    }
    SiteTally tally = tallySite(m_study, m_site, outputsByPart(), m_folds.site(m_siteInFolds).secret);
    for (const StudyArm arm : kStudyArms) {
        SiteCurve& result = tally.arms[std::size_t(arm)];
        result.scaling = m_folds.siteScaling(m_siteInFolds, m_study.exportedFold());
        if (m_folds.gaussians() && m_study.hasArm(arm)) {
            const data::PatchGaussian& gaussian = m_folds.gaussians()->of(m_siteInFolds, arm, m_study.exportedFold());
            result.scaling = gaussian.scaling;
            result.heatScale = gaussian.heatScale;
        }
    }
    return tally;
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
        const auto cell = [&](const Outputs& outputs) {
            return "," + (outputs.empty()  ? ""
                          : data.goodClass ? formatShortest(outputs[i])
                                           : csvField(data.classes[std::size_t(outputs[i])]));
        };
        const Folds::Member& sample = m_tested[worst[i]];
        const std::vector<std::string>& names = (m_folds.data().*sample.split).names;
        text += csvField(names.empty() ? std::to_string(sample.index) : names[sample.index]) + "," +
                csvField(data.sites[m_site].name) + "," + std::to_string(parts.parts[i] + 1) + "," +
                csvField(data.classes[sample.partLabel]) + "," + std::to_string(sample.fold + 1);
        text += m_study.hasArm(StudyArm::centralized) ? cell(parts.centralized) : "";
        if (m_study.hasSites()) {
            text += cell(parts.gossip);
            for (const Outputs& outputs : parts.alone) {
                text += cell(outputs);
            }
        }
        text += "\n";
    }
    return text;
}

const Outputs& SiteEvaluation::mainOutputs() const
{
    const StudyArm arm = m_study.mainArm();
    return arm == StudyArm::local    ? m_outputs.alone[m_site]
           : arm == StudyArm::gossip ? m_outputs.gossip
                                     : m_outputs.centralized;
}

double SiteEvaluation::mainThreshold() const
{
    std::vector<double> goodScores;
    for (const std::size_t i : worstViews(mainOutputs())) {
        goodScores.insert(goodScores.end(), m_tested[i].partLabel == m_study.data.goodClass ? 1 : 0, mainOutputs()[i]);
    }
    return thresholdFor(m_study.falseAlarmRate, goodScores);
}

Result<void> SiteEvaluation::appendJudged(std::vector<JudgedSample>& judged) const
{
    const StudyData& data = m_study.data;
    std::vector<ModelFilePtr> models;
    for (int fold = 0; fold < data.folds; ++fold) {
        GOSSIP_TRY_ASSIGN(const ModelFilePtr model, load({m_study.mainArm(), fold}, m_site));
        models.push_back(model);
    }
    const double threshold = mainThreshold();
    const std::size_t width = data.isTable ? m_folds.data().shape.size() : 0;
    for (const Folds::Member& member : m_folds.site(m_siteInFolds).members) {
        const LabeledSamples& split = m_folds.data().*member.split;
        const std::span row = std::span(split.values).subspan(member.index * width, width);
        JudgedSample& sample = judged.emplace_back(JudgedSample{.name = split.names[member.index],
                                                                .content = split.contents[member.index],
                                                                .site = data.sites[m_site].name,
                                                                .part = m_site << 32U | member.viewOf,
                                                                .fold = data.folds > 1 ? member.fold : -1,
                                                                .label = data.classes[member.label],
                                                                .threshold = threshold,
                                                                .values = {row.begin(), row.end()}});
        if (member.fold >= 0 && data.hasThreshold(m_site)) {
            const ModelFile& model = *models[std::size_t(member.fold)];
            setAnswer(sample, predict(model, m_study.mainArm(), member), model.classNames(), data);
        }
    }
    return {};
}

StudyImages SiteEvaluation::examples() const
{
    using enum StudyImage::Outcome;
    constexpr std::size_t kMaxImages = 100;
    const StudyData& data = m_study.data;
    const Dataset& set = m_folds.data();
    const StudyArm arm = m_study.mainArm();
    const Outputs& outputs = mainOutputs();
    std::vector<std::size_t> order = worstViews(data.isTable || !data.hasThreshold(m_site) ? Outputs() : outputs);
    const double threshold = mainThreshold();
    const bool hasDefects = data.scoredDefects() > 0.0;
    std::ranges::stable_sort(order, std::greater(), [&](std::size_t i) { return hasDefects ? 0.0 : outputs[i]; });
    std::map<std::pair<StudyImage::Outcome, int>, int> counts;
    StudyImages images;
    for (const std::size_t i : order) {
        const Folds::Member& sample = m_tested[i];
        const bool isGood = sample.partLabel == data.goodClass;
        const bool isHit = data.goodClass ? outputs[i] > threshold || !hasDefects : outputs[i] == sample.partLabel;
        const StudyImage::Outcome outcome = isGood && hasDefects ? falseAlarm : isHit ? found : missed;
        if ((isGood && !isHit) || ++counts[{outcome, sample.partLabel}] > examplesPerOutcome(data) ||
            images.size() == kMaxImages) {
            continue;
        }
        const Result<ModelFilePtr> model = load({arm, sample.fold}, m_site);
        const std::vector<float> heat = model && isHit ? predict(**model, arm, sample).heat : std::vector<float>();
        const std::vector<std::string>& names = (set.*sample.split).names;
        images.push_back(
            {outcome,
             data.classes[sample.partLabel] + (m_study.hasSites() ? " · " + data.sites[m_site].name : ""),
             {3, set.shape.height, set.shape.width},
             withHeatMap(
                 std::span((set.*sample.split).pixels).subspan(sample.index * set.shape.size(), set.shape.size()),
                 set.shape, heat),
             names.empty() ? "" : shownName(names[sample.index])});
    }
    return images;
}

StudyImages chooseExamples(const StudyData& data, std::span<const SiteEvaluation> sites)
{
    std::multimap<std::tuple<StudyImage::Outcome, int, int>, StudyImage> ordered;
    for (const SiteEvaluation& site : sites) {
        std::map<std::pair<StudyImage::Outcome, std::string>, int> ofClass;
        std::map<std::pair<StudyImage::Outcome, int>, int> ofRound;
        for (const StudyImage& image : site.examples()) {
            const int round = ofClass[{image.outcome, image.caption}]++;
            ordered.emplace(std::tuple(image.outcome, round, ofRound[{image.outcome, round}]++), image);
        }
    }
    std::array<int, 3> taken{};
    StudyImages images;
    for (const auto& [place, image] : ordered) {
        if (taken[std::size_t(image.outcome)]++ < examplesPerOutcome(data)) {
            images.push_back(image);
        }
    }
    return images;
}

}  // namespace gossip::study

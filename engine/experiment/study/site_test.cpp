// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/site_test.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/experiment/study/study_training.h"
#include "engine/learning/backbone/heat_map.h"
#include "engine/learning/model_files/onnx_reader.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>

namespace gossip::study {

namespace {

/// A lone model may know fewer classes than the study.
double outputOf(const Prediction& answer, const std::vector<std::string>& classes, const StudyData& data)
{
    if (!data.goodClass) {
        return double(std::ranges::find(data.classes, classes[std::size_t(answer.label)]) - data.classes.begin());
    }
    double good = NAN;
    double defect = -HUGE_VAL;
    for (std::size_t k = 0; k < classes.size(); ++k) {
        const auto logit = double(answer.logits[k]);
        if (classes[k] == data.classes[std::size_t(*data.goodClass)]) {
            good = logit;
        } else {
            defect = std::max(defect, logit) + std::log1p(std::exp(-std::abs(defect - logit)));
        }
    }
    return defect - good;
}

}  // namespace

SiteTest::SiteTest(const Study& study, std::size_t site, const Folds& folds, std::string folder)
    : m_study(study),
      m_site(site),
      m_folds(folds),
      m_siteInFolds(study.data.isOnSeveralPcs ? 0 : site),
      m_folder(std::move(folder))
{
    std::map<std::uint64_t, std::uint32_t> parts;
    for (const Folds::Member& member : folds.site(m_siteInFolds).members) {
        if (member.fold >= 0) {
            m_tested.push_back(member);
            m_outputs.labels.push_back(member.label);
            m_outputs.parts.push_back(parts.try_emplace(member.part, parts.size()).first->second);
            m_outputs.folds.push_back(member.fold);
        }
    }
    m_outputs.alone.resize(study.data.sites.size());
}

Result<ModelFilePtr> SiteTest::load(Training training, std::size_t owner) const
{
    const std::string path = modelPath(m_folder, training, owner);
    Result<io::TrainedModel> model = io::readModel(path);
    GOSSIP_TRY(model);
    const Dataset& data = m_folds.data();
    const auto isKnown = [&data](const std::string& name) { return std::ranges::count(data.classNames, name) > 0; };
    if (model->sampleShape != data.shape || model->isTable != m_study.data.isTable ||
        bool(model->backbone) != bool(data.backbone) || (data.backbone && model->input != data.features->shape) ||
        !std::ranges::all_of(model->classNames, isKnown)) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {path, "input"});
    }
    model->sites = {{.name = {}, .scaling = m_folds.siteScaling(m_siteInFolds, training.fold)}};
    GOSSIP_TRY(io::selectSite(*model, {}));
    return ModelFile::compile(std::move(*model));
}

Result<void> SiteTest::answer(StudyArm arm, std::size_t owner, Outputs& outputs) const
{
    outputs.resize(m_tested.size());
    for (int fold = 0; fold < m_study.data.folds; ++fold) {
        const Result<ModelFilePtr> model = load({arm, fold}, owner);
        GOSSIP_TRY(model);
        for (std::size_t i = 0; i < m_tested.size(); ++i) {
            if (const Folds::Member& sample = m_tested[i]; sample.fold == fold) {
                outputs[i] = outputOf((*model)->predict(m_folds.data().modelInputs().*sample.split, sample.index),
                                      (*model)->classNames(), m_study.data);
            }
        }
    }
    return std::ranges::all_of(outputs, [](double value) { return std::isfinite(value); }) ? Result<void>()
                                                                                           : divergedError();
}

Result<SiteTally> SiteTest::run()
{
    const StudyData& data = m_study.data;
    GOSSIP_TRY(answer(StudyArm::centralized, 0, m_outputs.centralized));
    GOSSIP_TRY(m_study.hasSites() ? answer(StudyArm::gossip, 0, m_outputs.gossip) : Result<void>());
    for (std::size_t owner = 0; m_study.hasSites() && owner < data.sites.size(); ++owner) {
        if (owner == m_site || (data.sharesLoneModels && !data.lackedKinds(owner).empty())) {
            GOSSIP_TRY(answer(StudyArm::local, owner, m_outputs.alone[owner]));
        }
    }
    SiteTally tally = tallySite(m_study, m_site, m_outputs, m_folds.site(m_siteInFolds).secret);
    for (SiteCurve& arm : tally.arms) {
        arm.scaling = m_folds.siteScaling(m_siteInFolds, m_study.exportedFold());
    }
    return tally;
}

std::string scoresCsvHeader(const Study& study)
{
    std::string line = "\xEF\xBB\xBFsample,site,part,class,fold,centralized";  // Excel needs the byte order mark.
    line += study.hasSites() ? ",gossip" : "";
    for (const SiteCounts& site : study.data.sites) {
        line += study.hasSites() ? "," + csvField("local:" + site.name) : "";
    }
    return line + "\n";
}

std::string SiteTest::csvLines() const
{
    const StudyData& data = m_study.data;
    std::string text;
    for (std::size_t i = 0; i < m_tested.size(); ++i) {
        const auto cell = [&](const Outputs& outputs) {
            return "," + (outputs.empty()  ? ""
                          : data.goodClass ? formatShortest(outputs[i])
                                           : csvField(data.classes[std::size_t(outputs[i])]));
        };
        const Folds::Member& sample = m_tested[i];
        const std::vector<std::string>& names = (m_folds.data().*sample.split).names;
        text += csvField(names.empty() ? std::to_string(sample.index) : names[sample.index]) + "," +
                csvField(data.sites[m_site].name) + "," + std::to_string(m_outputs.parts[i] + 1) + "," +
                csvField(data.classes[sample.label]) + "," + std::to_string(sample.fold + 1) +
                cell(m_outputs.centralized);
        if (m_study.hasSites()) {
            text += cell(m_outputs.gossip);
            for (const Outputs& outputs : m_outputs.alone) {
                text += cell(outputs);
            }
        }
        text += "\n";
    }
    return text;
}

StudyImages SiteTest::examples() const
{
    using enum StudyImage::Outcome;
    constexpr int kPerClass = 4;
    constexpr std::size_t kMaxImages = 100;
    const StudyData& data = m_study.data;
    const Dataset& set = m_folds.data();
    const StudyArm arm = m_study.mainArm();
    const Outputs& outputs = arm == StudyArm::local    ? m_outputs.alone[m_site]
                             : arm == StudyArm::gossip ? m_outputs.gossip
                                                       : m_outputs.centralized;
    std::vector<double> goodScores;
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        goodScores.insert(goodScores.end(), m_tested[i].label == data.goodClass ? 1 : 0, outputs[i]);
    }
    const double threshold = thresholdFor(m_study.falseAlarmRate, goodScores);
    std::map<std::pair<StudyImage::Outcome, int>, int> counts;
    StudyImages images;
    for (std::size_t i = 0;
         i < outputs.size() && images.size() < kMaxImages && !data.isTable && data.hasThreshold(m_site); ++i) {
        const Folds::Member& sample = m_tested[i];
        const bool isGood = sample.label == data.goodClass;
        const bool isHit = data.goodClass ? outputs[i] > threshold : outputs[i] == sample.label;
        const StudyImage::Outcome outcome = isGood ? falseAlarm : isHit ? found : missed;
        if ((isGood && !isHit) || ++counts[{outcome, sample.label}] > kPerClass) {
            continue;
        }
        const Result<ModelFilePtr> model = load({arm, sample.fold}, m_site);
        const std::vector<float> heat = model && isHit
                                            ? (*model)->predict(set.modelInputs().*sample.split, sample.index).heat
                                            : std::vector<float>();
        images.push_back(
            {outcome,
             data.classes[sample.label] + (m_study.hasSites() ? " · " + data.sites[m_site].name : ""),
             {3, set.shape.height, set.shape.width},
             withHeatMap(
                 std::span((set.*sample.split).pixels).subspan(sample.index * set.shape.size(), set.shape.size()),
                 set.shape, heat)});
    }
    return images;
}

StudyImages chooseExamples(std::span<const SiteTest> sites)
{
    std::multimap<std::tuple<StudyImage::Outcome, int, int>, StudyImage> ordered;
    for (const SiteTest& site : sites) {
        std::map<std::pair<StudyImage::Outcome, std::string>, int> ofClass;
        std::map<std::pair<StudyImage::Outcome, int>, int> ofRound;
        for (const StudyImage& image : site.examples()) {
            const int round = ofClass[{image.outcome, image.caption}]++;
            ordered.emplace(std::tuple(image.outcome, round, ofRound[{image.outcome, round}]++), image);
        }
    }
    std::array room{4, 2, 2};
    StudyImages images;
    for (const auto& [place, image] : ordered) {
        if (room[std::size_t(image.outcome)]-- > 0) {
            images.push_back(image);
        }
    }
    return images;
}

}  // namespace gossip::study

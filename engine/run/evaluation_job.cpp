// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation_job.h"

#include "engine/core/platform/system_info.h"

#include <algorithm>
#include <cassert>

namespace gossip {

EvaluationJob::EvaluationJob(std::shared_ptr<const nn::Net> net, std::shared_ptr<const TrainingData> data)
    : m_net(std::move(net)),
      m_data(std::move(data))
{}

std::size_t EvaluationJob::add(FlatArray parameters, const EvaluateOptions& options, const ChosenSamplesPtr& chosen)
{
    assert(m_next.load() == 0);
    const Dataset& data = m_data->dataset->modelInputs();
    const LabeledSamples& split = options.onValidation ? data.validation : data.test;
    std::span<const std::uint32_t> order = options.onValidation ? m_data->validationOrder : m_data->testOrder;
    if (chosen) {
        order = chosen->indices;
    } else if (options.samples != 0) {
        order = order.first(std::min(order.size(), std::size_t(options.samples)));
    }
    return addModel({.parameters = std::move(parameters),
                     .split = &split,
                     .order = order,
                     .chosen = chosen,
                     .keptMistakes = std::size_t(options.mistakes),
                     .keepsProbabilities = options.probabilities});
}

std::optional<std::size_t> EvaluationJob::addForChoice(FlatArray parameters, const ChosenSamplesPtr& validationSamples)
{
    if (!m_data->validationOrder.empty()) {
        return add(std::move(parameters), {.onValidation = true}, validationSamples);
    }
    const LabeledSamples& train = m_data->dataset->modelInputs().train;
    if (train.count() < m_data->samplesPerEpoch) {
        return std::nullopt;
    }
    constexpr std::size_t kMaxSamples = 4000;
    auto chosen = std::make_shared<ChosenSamples>(stratifiedOrder(train, m_net->classes()));
    chosen->indices.resize(std::min(chosen->indices.size(), kMaxSamples));
    return addModel({.parameters = std::move(parameters),
                     .split = &train,
                     .order = chosen->indices,
                     .chosen = chosen,
                     .keptMistakes = 0,
                     .keepsProbabilities = false});
}

std::shared_ptr<EvaluationJob> EvaluationJob::repeatedOnAllSamples(const std::set<std::size_t>& models,
                                                                   std::size_t surveyed) const
{
    auto repeated = std::make_shared<EvaluationJob>(m_net, m_data);
    repeated->m_cpuSeconds = cpuSeconds();
    for (std::size_t index = 0; index < m_models.size(); ++index) {
        Model model = m_models[index];
        if (models.contains(index)) {
            const bool isTest = model.split == &m_data->dataset->modelInputs().test;
            model.order = isTest ? m_data->testOrder : m_data->validationOrder;
            model.chosen = nullptr;
            model.keepsProbabilities = index == surveyed;
            repeated->addModel(std::move(model));
        } else {
            const Lock lock(m_mutex);
            const Lock repeatedLock(repeated->m_mutex);
            repeated->m_models.push_back(std::move(model));
            repeated->m_scores.push_back(m_scores[index]);
        }
    }
    return repeated;
}

std::size_t EvaluationJob::addModel(Model added)
{
    const std::size_t model = m_models.size();
    const std::span<const std::uint32_t> order = added.order;
    m_models.push_back(std::move(added));
    Score score{.scoring = ScoreAccumulator(m_net->classes())};
    if (m_models.back().keepsProbabilities) {
        score.probabilities.resize(order.size() * std::size_t(m_net->classes()));
    }
    if (m_data->detection) {
        score.logits.resize(order.size() * std::size_t(m_net->classes()));
    }
    {
        const Lock lock(m_mutex);
        m_scores.push_back(std::move(score));
    }
    const auto perChunk = std::size_t(m_net->options().inferenceBatch);
    for (std::size_t first = 0; first < order.size(); first += perChunk) {
        m_chunks.push_back({.model = model, .first = first, .count = int(std::min(perChunk, order.size() - first))});
    }
    return model;
}

bool EvaluationJob::runChunk(nn::ExecutionSlot& slot)
{
    const std::size_t taken = m_next.fetch_add(1);
    if (taken >= m_chunks.size()) {
        return false;
    }
    const double startedS = platform::threadCpuSeconds();
    const Chunk& chunk = m_chunks[taken];
    if (chunk.mapSide > 0) {
        Model& model = m_models[chunk.model];
        model.map = std::make_shared<const DecisionMap>(
            computeDecisionMap(*m_net, slot, m_data->gather, model.parameters, chunk.mapSide));
    } else {
        scoreSamples(chunk, slot);
    }
    m_cpuSeconds += platform::threadCpuSeconds() - startedS;
    ++m_chunksDone;
    return true;
}

void EvaluationJob::scoreSamples(const Chunk& chunk, nn::ExecutionSlot& slot)
{
    const Model& model = m_models[chunk.model];
    const auto images = model.order.subspan(chunk.first, std::size_t(chunk.count));
    const std::span<const float> logits = slot.infer(model.parameters, m_data->gather, *model.split, images);

    const auto classes = std::size_t(m_net->classes());
    ScoreAccumulator scoring(m_net->classes());
    std::vector<std::pair<std::size_t, Mistake>> mistakes;
    std::vector<float> probabilities;
    const bool isWeighted = model.chosen && !model.chosen->weights.empty();
    for (std::size_t i = 0; i < images.size(); ++i) {
        const int label = model.split->labels[images[i]];
        const std::span<const float> ofImage = logits.subspan(i * classes, classes);
        const int answer = scoring.add(ofImage, label, isWeighted ? model.chosen->weights[chunk.first + i] : 1);
        if (model.keepsProbabilities) {
            appendSoftmax(ofImage, probabilities);
        }
        if (answer != label && mistakes.size() < model.keptMistakes) {
            mistakes.emplace_back(chunk.first + i, Mistake{images[i], label, answer});
        }
    }
    const Lock lock(m_mutex);
    Score& score = m_scores[chunk.model];
    accumulateInOrder(score, chunk.first, std::move(scoring));
    mergeMistakes(score, mistakes, model.keptMistakes);
    if (m_data->detection) {
        std::ranges::copy(logits.first(images.size() * classes),
                          score.logits.begin() + std::ptrdiff_t(chunk.first * classes));
    }
    if (model.keepsProbabilities) {
        std::copy(probabilities.begin(), probabilities.end(),
                  score.probabilities.begin() + std::ptrdiff_t(chunk.first * classes));
    }
}

/// Accumulates chunks in sample order, regardless of completion order, so that the sum of the losses is always rounded
/// the same way.
void EvaluationJob::accumulateInOrder(Score& score, std::size_t first, ScoreAccumulator chunk) const
{
    score.early.emplace(first, std::move(chunk));
    while (!score.early.empty() && score.early.begin()->first == score.scored) {
        score.scoring.add(score.early.begin()->second);
        score.early.erase(score.early.begin());
        score.scored += std::size_t(m_net->options().inferenceBatch);
    }
}

/// Keeps the mistakes of the earliest samples, regardless of the order in which chunks complete.
void EvaluationJob::mergeMistakes(Score& score, const std::vector<std::pair<std::size_t, Mistake>>& found,
                                  std::size_t limit)
{
    const auto earlier = [](const auto& a, const auto& b) { return a.first < b.first; };
    const auto old = std::ptrdiff_t(score.mistakes.size());
    score.mistakes.insert(score.mistakes.end(), found.begin(), found.end());
    std::inplace_merge(score.mistakes.begin(), score.mistakes.begin() + old, score.mistakes.end(), earlier);
    score.mistakes.resize(std::min(score.mistakes.size(), limit));
}

bool EvaluationJob::isBehind(double passedS, double everyS, int threads) const
{
    constexpr double kDoneBy = 0.7;  // Fraction of the evaluation interval.
    const double done = shareDone();
    const bool isLate = done < passedS / (kDoneBy * everyS);
    // The whole job will cost cpuSeconds() / done, and all threads together have everyS × threads per interval. The
    // comparison is multiplied by `done`, which may be 0.
    const bool isAffordable = cpuSeconds() <= done * everyS * threads / 2.0;
    return isLate && isAffordable;
}

Evaluation EvaluationJob::result(std::size_t model) const
{
    const Lock lock(m_mutex);
    const Score& score = m_scores[model];
    Evaluation result = score.scoring.result();
    for (const auto& [place, mistake] : score.mistakes) {
        result.mistakes.push_back(mistake);
    }
    if (m_models[model].keepsProbabilities) {
        result.probabilities = score.probabilities;
        result.sampleIndices.assign(m_models[model].order.begin(), m_models[model].order.end());
    }
    if (m_data->detection) {
        const Model& evaluated = m_models[model];
        applyDetection(result, detect(*m_data->detection, *evaluated.split, evaluated.order, score.logits),
                       evaluated.keptMistakes);
    }
    return result;
}

}  // namespace gossip

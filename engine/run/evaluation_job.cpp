// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation_job.h"

#include "engine/core/platform/system_info.h"

#include <algorithm>

namespace gossip {

EvaluationJob::EvaluationJob(std::shared_ptr<const nn::Net> net, std::shared_ptr<const TrainingData> data)
    : m_net(std::move(net)),
      m_data(std::move(data))
{}

std::size_t EvaluationJob::add(FlatArray parameters, const EvaluateOptions& options)
{
    const Dataset& data = m_data->dataset->modelInputs();
    const std::span<const std::uint32_t> all = options.onValidation ? m_data->validationOrder : m_data->testOrder;
    const std::size_t wanted = options.samples == 0 ? all.size() : std::min(all.size(), std::size_t(options.samples));
    const std::size_t model = m_models.size();
    m_models.push_back({std::move(parameters), options.onValidation ? &data.validation : &data.test, all.first(wanted),
                        std::size_t(options.mistakes), options.probabilities});
    {
        const std::size_t probabilities = options.probabilities ? wanted * std::size_t(m_net->classes()) : 0;
        const Lock lock(m_mutex);
        m_scores.push_back({ScoreAccumulator(m_net->classes()), 0, {}, {}, std::vector<float>(probabilities)});
    }
    const auto perChunk = std::size_t(m_net->options().inferenceBatch);
    for (std::size_t first = 0; first < wanted; first += perChunk) {
        m_chunks.push_back({model, first, int(std::min(perChunk, wanted - first))});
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
    if (const Chunk& chunk = m_chunks[taken]; chunk.mapSide > 0) {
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
    for (std::size_t i = 0; i < images.size(); ++i) {
        const int label = model.split->labels[images[i]];
        const std::span<const float> ofImage = logits.subspan(i * classes, classes);
        const int answer = scoring.add(ofImage, label);
        if (model.keepsProbabilities) {
            appendSoftmax(ofImage, probabilities);
        }
        if (answer != label && mistakes.size() < model.keptMistakes) {
            mistakes.emplace_back(chunk.first + i, Mistake{images[i], label, answer});
        }
    }
    const Lock lock(m_mutex);
    Score& score = m_scores[chunk.model];
    add(score, chunk.first, std::move(scoring));
    mergeMistakes(score, mistakes, model.keptMistakes);
    if (model.keepsProbabilities) {
        std::copy(probabilities.begin(), probabilities.end(),
                  score.probabilities.begin() + std::ptrdiff_t(chunk.first * classes));
    }
}

/// Accumulates chunks in sample order, regardless of completion order, so that the sum of the losses is always rounded
/// the same way.
void EvaluationJob::add(Score& score, std::size_t first, ScoreAccumulator chunk) const
{
    score.early.emplace(first, std::move(chunk));
    for (auto next = score.early.begin(); next != score.early.end() && next->first == score.scored;
         next = score.early.erase(next)) {
        score.scoring.add(next->second);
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
    return done < passedS / (kDoneBy * everyS) && cpuSeconds() <= done * everyS * threads / 2.0;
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
    return result;
}

}  // namespace gossip

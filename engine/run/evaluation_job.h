// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/mutex.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/scores/score_accumulator.h"
#include "engine/run/decision_map.h"
#include "engine/run/metrics/records.h"
#include "engine/run/metrics/sample_chooser.h"
#include "engine/run/run.h"
#include "engine/run/workers/work.h"

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace gossip {

/// Evaluates several models on test or validation samples, in chunks that any thread with an nn::ExecutionSlot can
/// process.
///
/// Threading: runChunk() may be called concurrently from any threads; call result() only after isDone().
class EvaluationJob {
public:
    EvaluationJob(std::shared_ptr<const nn::Net> net, std::shared_ptr<const TrainingData> data);

    /// Adds a model. Must be called before the first runChunk().
    /// \param options  Its `progress` callback is ignored.
    /// \param chosen  If set, these samples replace those that \p options ask for.
    /// \return The index to pass to result().
    std::size_t add(FlatArray parameters, const EvaluateOptions& options, const ChosenSamplesPtr& chosen = {});
    /// Like add(), on the samples on which one of several models may be chosen: the validation set, or else training
    /// samples of all sites. Returns nullopt if this process has neither.
    std::optional<std::size_t> addForChoice(FlatArray parameters, const ChosenSamplesPtr& validationSamples);
    /// Returns a job that evaluates \p models again on all samples, and has this one's results for the others. This job
    /// must be done.
    /// \param surveyed  One of \p models, which is to have its probabilities.
    [[nodiscard]] std::shared_ptr<EvaluationJob> repeatedOnAllSamples(const std::set<std::size_t>& models,
                                                                      std::size_t surveyed) const;
    /// Also computes the decision map of \p model, with \p side cells in each direction. Must be called before the
    /// first runChunk().
    void addDecisionMap(std::size_t model, int side) { m_chunks.push_back({.model = model, .mapSide = side}); }
    /// Processes one chunk. Returns false if no chunk is left.
    bool runChunk(nn::ExecutionSlot& slot);
    /// Discards the chunks that have not begun. The job then has no result.
    void cancel() { m_next = m_chunks.size(); }
    [[nodiscard]] bool isDone() const { return m_chunksDone.load() == m_chunks.size(); }
    [[nodiscard]] double shareDone() const { return double(m_chunksDone.load()) / double(m_chunks.size()); }
    /// Returns true if, \p passedS after its start, the job must speed up to finish well before the next evaluation is
    /// due. A job that would need more than half of the threads' time per interval never counts as behind, because
    /// training has priority.
    [[nodiscard]] bool isBehind(double passedS, double everyS, int threads) const;
    [[nodiscard]] Evaluation result(std::size_t model) const;
    /// Returns null unless addDecisionMap() was called for \p model.
    [[nodiscard]] std::shared_ptr<const DecisionMap> decisionMap(std::size_t model) const
    {
        return m_models[model].map;
    }
    [[nodiscard]] const FlatArray& parameters(std::size_t model) const { return m_models[model].parameters; }
    [[nodiscard]] double cpuSeconds() const { return m_cpuSeconds.load(); }

private:
    struct Model {
        FlatArray parameters;
        const LabeledSamples* split;
        std::span<const std::uint32_t> order;  ///< Indices of the samples to evaluate, in order.
        ChosenSamplesPtr chosen;               ///< If set, it owns `order`.
        std::size_t keptMistakes;
        bool keepsProbabilities;
        std::shared_ptr<const DecisionMap> map = {};  ///< Only one chunk writes it, so it needs no lock.
    };
    /// The partial results of one model.
    struct Score {
        ScoreAccumulator scoring;
        std::size_t scored = 0;  ///< Number of leading samples included in `scoring`.
        /// Chunks finished out of order, keyed by first sample.
        std::map<std::size_t, ScoreAccumulator> early = {};
        /// Misclassified samples with their position in the evaluation order, ascending.
        std::vector<std::pair<std::size_t, Mistake>> mistakes = {};
        /// Shape samples × classes, in evaluation order; empty unless requested.
        std::vector<float> probabilities = {};
        std::vector<float> logits = {};  ///< Likewise, if TrainingData::detection needs them.
    };
    /// One unit of work: a batch of samples for one model, or its decision map.
    struct Chunk {
        std::size_t model = 0;
        std::size_t first = 0;  ///< A position in Model::order.
        int count = 0;
        int mapSide = 0;  ///< If positive, the chunk is the model's decision map and has no samples.
    };
    std::size_t addModel(Model added);
    void scoreSamples(const Chunk& chunk, nn::ExecutionSlot& slot);
    void accumulateInOrder(Score& score, std::size_t first, ScoreAccumulator chunk) const;
    static void mergeMistakes(Score& score, const std::vector<std::pair<std::size_t, Mistake>>& found,
                              std::size_t limit);

    std::shared_ptr<const nn::Net> m_net;
    std::shared_ptr<const TrainingData> m_data;
    std::vector<Model> m_models;
    std::vector<Chunk> m_chunks;
    std::atomic<std::size_t> m_next{0};
    std::atomic<std::size_t> m_chunksDone{0};
    std::atomic<double> m_cpuSeconds{0.0};
    mutable Mutex m_mutex;
    std::vector<Score> m_scores GOSSIP_GUARDED_BY(m_mutex);  // One per model.
};

}  // namespace gossip

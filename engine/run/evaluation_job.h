// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/work.h"
#include "core/aligned.h"
#include "metrics/scoring.h"
#include "nn/net.h"

#include <gossip/mutex.h>
#include <gossip/records.h>
#include <gossip/run.h>

#include <atomic>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace gossip {

/// Evaluates several models on test or validation pictures, in chunks that any thread with a slot may take.
///
/// Threading: runChunk() from every thread at once; result() after isDone().
class EvaluationJob {
public:
    EvaluationJob(std::shared_ptr<const nn::Net> net, std::shared_ptr<const TrainingData> data);

    /// Adds a model; before the first runChunk(). \param options  `progress` is not heeded
    /// \return its number in result()
    std::size_t add(FlatArray parameters, const EvaluateOptions& options);
    /// Works off one chunk. \return false when none is left to take
    bool runChunk(nn::Slot& slot);
    [[nodiscard]] bool isDone() const { return m_chunksDone.load() == m_chunks.size(); }
    [[nodiscard]] double shareDone() const { return double(m_chunksDone.load()) / double(m_chunks.size()); }
    /// Whether it has to hurry, \p passedS after its beginning, to be done well before the next one is due. One that
    /// would take more than half of the threads' time between two never has to: training comes first.
    [[nodiscard]] bool isBehind(double passedS, double everyS, int threads) const;
    [[nodiscard]] Evaluation result(std::size_t model) const;
    [[nodiscard]] const FlatArray& parameters(std::size_t model) const { return m_models[model].parameters; }
    [[nodiscard]] double cpuSeconds() const { return m_cpuSeconds.load(); }

private:
    struct Model {
        FlatArray parameters;
        const LabelledImages* part;
        std::span<const std::uint32_t> order;  ///< of looking at its pictures
        std::size_t keptMistakes;
        bool keepsProbabilities;
    };
    /// What is known so far of a model's answers.
    struct Score {
        metrics::Scoring scoring;
        std::size_t scored = 0;                         ///< first pictures that `scoring` has
        std::map<std::size_t, metrics::Scoring> early;  ///< of chunks done before their turn, by first picture
        /// With the picture's place in the order of looking, ascending.
        std::vector<std::pair<std::size_t, Mistake>> mistakes;
        std::vector<float> probabilities;  ///< in the order of looking × classes; empty unless asked for
    };
    struct Chunk {
        std::size_t model = 0;
        std::size_t first = 0;
        int count = 0;
    };
    void add(Score& score, std::size_t first, metrics::Scoring chunk) const;
    static void keep(Score& score, const std::vector<std::pair<std::size_t, Mistake>>& found, std::size_t most);

    std::shared_ptr<const nn::Net> m_net;
    std::shared_ptr<const TrainingData> m_data;
    std::vector<Model> m_models;
    std::vector<Chunk> m_chunks;
    std::atomic<std::size_t> m_next{0};
    std::atomic<std::size_t> m_chunksDone{0};
    std::atomic<double> m_cpuSeconds{0.0};
    mutable Mutex m_mutex;
    std::vector<Score> m_scores GUARDED_BY(m_mutex);  // one per model
};

}  // namespace gossip

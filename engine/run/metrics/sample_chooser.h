// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/scores/evaluation.h"

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace gossip {

/// Returns the evaluation order of a split; see TrainingData::testOrder. Images of one production lot or writer are
/// often adjacent, so the samples are shuffled first.
std::vector<std::uint32_t> stratifiedOrder(const LabeledSamples& split, int classes);

/// Some samples of a split, which stand for all of it.
struct ChosenSamples {
    std::vector<std::uint32_t> indices;
    std::vector<std::uint32_t> weights = {};  ///< How many samples each stands for. Empty if all count alike.
};
/// Null stands for all samples.
using ChosenSamplesPtr = std::shared_ptr<const ChosenSamples>;

/// Chooses the samples of a split on which the models are evaluated during a run.
///
/// Any fixed 500 samples are a point or two easier or harder than the whole split. So now and then, a survey evaluates
/// one model on all samples, and ranks those by its margin: how far the true class lies before the next. Neighbors in
/// that ranking form a stratum, of which one is chosen. The strata are smallest around a margin of 0, where similar
/// models differ (stratified sampling, with roughly Neyman's allocation).
class SampleChooser {
public:
    /// \param order  See TrainingData::testOrder. Like \p split, it must outlive this object.
    /// \param count  The number of samples to choose, or 0 for all.
    /// \param examples  These are always chosen, and come first.
    SampleChooser(const LabeledSamples& split, std::span<const std::uint32_t> order, std::size_t count, Metric metric,
                  std::vector<std::uint32_t> examples = {});

    [[nodiscard]] const ChosenSamplesPtr& chosen() const { return m_chosen; }
    /// Returns \p count samples of equal weight, for results that show counts.
    [[nodiscard]] ChosenSamplesPtr chooseEvenly(std::size_t count) const;
    /// Returns true if the run's \p evaluation, counted from 0, should come with a survey.
    [[nodiscard]] bool needsSurvey(std::uint64_t evaluation) const;
    /// Chooses anew, after one model has been evaluated on all samples with its probabilities.
    void addSurvey(const Evaluation& survey);

    void serialize(Archive& archive);

private:
    /// Returns the samples other than the examples, by class and then by margin.
    [[nodiscard]] std::vector<std::uint32_t> rankedSamples() const;
    [[nodiscard]] std::vector<double> inclusionProbabilities() const;
    void choose();

    const LabeledSamples& m_split;
    std::span<const std::uint32_t> m_order;
    std::size_t m_count;
    Metric m_metric;
    std::vector<std::uint32_t> m_examples;
    FlatArray m_margins;  ///< By sample. Empty before the first survey.
    ChosenSamplesPtr m_chosen;
};

}  // namespace gossip

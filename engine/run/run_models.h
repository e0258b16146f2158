// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/run/recorder.h"
#include "engine/run/run.h"

#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// What the processes of a distributed run have agreed on, so that all of them export the same file.
struct SharedModel {
    Scenario scenario;  ///< Without anything that is local to one PC.
    data::Standardization pixelStatistics;
    std::optional<FlatArray> parameters = {};    ///< The result of the final averaging. It becomes the output model.
    std::vector<std::string> missingSites = {};  ///< The PCs that the final averaging did not include.
};

/// The models of a run, during and after it: selects, evaluates and exports them.
/// Threading: thread-safe.
class RunModels {
public:
    /// All arguments must outlive this object.
    RunModels(const RunSetup& setup, const GroupView& group, const Recorder& recorder)
        : m_setup(setup),
          m_group(group),
          m_recorder(recorder)
    {}

    void setShared(SharedModel shared);
    /// From now on, the models name \p schedule as their scenario's, because the user has added to it. It has no
    /// effect on the models of a distributed run.
    void setInterventions(std::vector<Intervention> schedule);
    /// Fails if there is no such model in this process.
    [[nodiscard]] Result<FlatArray> parametersOf(ModelChoice choice) const;
    /// Returns nullopt if there is no network, the workers train alone or no model is left.
    [[nodiscard]] std::optional<FlatArray> finalOutputModel() const;
    /// Also counts a worker that crashed after it had diverged.
    [[nodiscard]] int countDivergedWorkers() const;
    /// Returns true if the run has no usable final model. The final record \p end is needed, because it also covers
    /// what happened after the last step, and models that are on other PCs.
    [[nodiscard]] bool hasOutputModelDiverged(const MetricsRow& end, const FinalModels& models) const;

    /// See Run::evaluate() and Run::trainedModel().
    [[nodiscard]] Result<Evaluation> evaluate(ModelChoice choice, const EvaluateOptions& options) const;
    [[nodiscard]] Result<TrainedModel> trainedModel(ModelChoice choice) const;
    /// Writes the models of a run that has ended without diverging. Every later export of the folder converts one of
    /// them.
    [[nodiscard]] Result<void> save(const FinalModels& models, const RunOptions& options, RunFolder& folder) const;

private:
    [[nodiscard]] Result<FlatArray> bestParameters() const;
    [[nodiscard]] Result<FlatArray> outputParameters() const;
    [[nodiscard]] bool isMarkedAsDiverged(ModelChoice choice) const;
    [[nodiscard]] FlatArray averageOf(const std::vector<int>& workers) const;
    /// Returns everything that a model file holds, except for what withParameters() adds: the parameters, the norms
    /// of a site and the thresholds.
    [[nodiscard]] TrainedModel describe(ModelChoice choice) const;
    void setOrigin(ModelChoice choice, TrainedModel& model) const;
    [[nodiscard]] TrainedModel withParameters(TrainedModel model, ModelChoice choice,
                                              const FlatArray& parameters) const;
    [[nodiscard]] std::size_t siteOf(ModelChoice choice) const;  ///< An index into Dataset::siteNorms.
    [[nodiscard]] Result<Evaluation> evaluateParameters(FlatArray parameters, const EvaluateOptions& options) const;

    const RunSetup& m_setup;
    const GroupView& m_group;
    const Recorder& m_recorder;
    mutable Mutex m_mutex;
    std::optional<SharedModel> m_shared GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Intervention> m_interventions GOSSIP_GUARDED_BY(m_mutex) = m_setup.scenario.interventions;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/onnx_writer.h"
#include "engine/remote/node/node_agent_impl.h"
#include "engine/run/folder/predictions.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::remote {

/// A node's part in a study: it tests the models of its last run, keeps their answers on disk, and reports counts.
///
/// Only the member who started a run may ask about it, and only after the policy's private steps. Each model of a run
/// is tested at one threshold only, because the answers at many thresholds would add up to the score of each sample.
/// Threading: use from the thread that runs NodeAgent::serve().
class SiteTester {
public:
    /// A run on the site's own data that has ended here, or in which a worker has diverged.
    struct LastRun {
        NodeAgent::Impl::CommandLogPtr log;
        Scenario scenario;  ///< With the path of this PC's data.
        DatasetPtr dataset;
        std::string folder;
        bool hasDiverged = false;
        bool isFinished = false;  ///< True if it has reached its limit, and no local model is still private.
        bool isAlone = false;
        bool sharesFinalModel = false;
        bool losesMessages = false;
        std::uint64_t bytesSent = 0;
    };

    SiteTester(NodeAgent::Impl& agent, const NodeOptions& options);

    void setLastRun(std::optional<LastRun> run) { m_last = std::move(run); }
    [[nodiscard]] bool hasLastRun() const { return m_last.has_value(); }
    /// Replies to a request, and records that in the audit log. It blocks while it evaluates a model.
    void answer(const StudyExchange::Call& question);

private:
    /// These return the body of the reply, or an error that can be sent to other PCs.
    Result<std::string> replyTo(const StudyExchange::Call& question);
    Result<std::string> describe();
    Result<std::string> releaseModel() const;
    Result<std::string> test(const StudyRequest& request, const MessageBody& body) const;
    Result<std::string> count(const StudyExchange::Call& question) const;

    [[nodiscard]] bool releasesModel() const;
    [[nodiscard]] Result<io::TrainedModel> ownModel() const;
    [[nodiscard]] Result<ModelPredictions> evaluate(const std::vector<float>& parameters) const;
    [[nodiscard]] std::string testFile(std::uint64_t run) const;
    [[nodiscard]] Error localError(const Error& why) const;
    [[nodiscard]] Error policyRefusal() const;

    NodeAgent::Impl& m_agent;
    const NodeOptions& m_options;
    const std::string m_name;
    std::optional<LastRun> m_last;
};

}  // namespace gossip::remote

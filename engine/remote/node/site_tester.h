// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/folds.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/remote/node/node_agent_impl.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::remote {

/// A node's part in a study: it keeps the models of each fold, trains alone, and reports sums over its samples.
/// Scores, images and heat maps stay in its folder.
///
/// Only the member who started a run may ask about it, and only after the policy's private steps. A study is tested
/// at one set of false-alarm rates only, because the thresholds at many would add up to the scores of all samples.
/// Threading: use from the thread that runs NodeAgent::serve().
class SiteTester {
public:
    /// A run on the site's own data that has ended here, or in which a worker has diverged.
    struct LastRun {
        NodeAgent::Impl::CommandLogPtr log;
        std::shared_ptr<const study::Folds> folds;
        std::string folder;
        bool hasDiverged = false;
        bool isFinished = false;  ///< True if it has reached its limit, and no local model is still private.
        bool sharesFinalModel = false;
        bool losesMessages = false;
        std::uint64_t bytesSent = 0;
        bool hasTrainedAlone = false;
    };

    SiteTester(NodeAgent::Impl& agent, const NodeOptions& options);

    /// Divides the site's data into folds. Fails, with an error that can be sent, while they raise an open question.
    [[nodiscard]] Result<study::Folds> divide(const CommandLog& log, const DatasetPtr& data) const;
    void setLastRun(std::optional<LastRun> run) { m_last = std::move(run); }
    [[nodiscard]] bool hasLastRun() const { return m_last.has_value(); }
    /// Replies to a request, and records that in the audit log. It blocks while it trains or tests.
    void answer(const StudyExchange::Call& question);

private:
    /// These return the body of the reply, or an error that can be sent to other PCs.
    Result<std::string> replyTo(const StudyExchange::Call& question);
    Result<std::string> describe();
    Result<std::string> sum(int fold) const;
    Result<std::string> pool(int fold, const std::string& sum) const;
    Result<std::string> trainAlone();
    Result<std::string> keep(std::uint32_t owner, const std::string& onnx) const;
    Result<std::string> test(const std::string& json) const;

    [[nodiscard]] Study ownStudy() const;
    [[nodiscard]] std::size_t ownHost() const { return std::size_t(*m_last->log->findHost(m_name)); }
    [[nodiscard]] std::string studyFolder(const CommandLog& log, const study::Folds& folds) const;
    [[nodiscard]] std::string studyFolder() const { return studyFolder(*m_last->log, *m_last->folds); }
    [[nodiscard]] std::string modelPath(StudyArm arm, std::size_t site) const;
    /// Returns \p outcome, or localError() if it is a failure.
    template <class T>
    [[nodiscard]] Result<T> local(Result<T> outcome) const
    {
        return outcome ? std::move(outcome) : localError(outcome.error());
    }
    [[nodiscard]] Error localError(const Error& why) const;
    [[nodiscard]] Error policyRefusal() const;

    NodeAgent::Impl& m_agent;
    const NodeOptions& m_options;
    const std::string m_name;
    std::optional<LastRun> m_last;
};

}  // namespace gossip::remote

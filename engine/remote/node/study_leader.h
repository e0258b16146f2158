// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/experiment_plan.h"
#include "engine/experiment/study/site_study.h"
#include "engine/remote/node/node_agent_impl.h"
#include "engine/remote/node/site_study_options.h"

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace gossip::remote {

/// Leads a study on several PCs. It starts one ordinary run after another. After each, it chooses the thresholds from
/// the sites' validation counts and has the sites test the models. After each seed, it collects their paired counts.
/// A run is recorded only when all this is done, so resuming repeats the run that was interrupted.
/// Threading: use from one thread. All replies are untrusted.
class StudyLeader {
public:
    /// The agents and the options must outlive this object.
    StudyLeader(NodeAgent& agent, NodeAgent::Impl& impl, const SiteStudyOptions& options, study::SiteStudy sites);

    /// Blocks until the study is complete. After a failure or cancellation, no run of the study is left running.
    Result<void> run();

private:
    using Call = StudyExchange::Call;

    Result<void> runSeeds();
    Result<void> start(const ExperimentPlan& plan, const Trial& trial);
    Result<void> train(const ExperimentPlan& plan, const Trial& trial);
    Result<std::vector<RunDescription>> describeRun();
    Result<void> learnAboutData(const std::vector<RunDescription>& descriptions);
    Result<void> chooseThresholds(const std::vector<RunDescription>& descriptions, study::SiteRun& run) const;
    Result<std::vector<MessageBody>> fetchModels(const study::SiteRun& run);
    Result<void> testModels(study::SiteRun& run, bool areReleased);
    Result<void> collectCounts();
    Result<void> save();
    void stopOwnRun();

    /// Sends every site the request that \p fill completes for it, and returns the bodies of the replies by site.
    /// Fails if a site leaves, or if the nodes are in a run that makes no progress.
    Result<std::vector<std::string>> askAll(StudyQuestion question,
                                            const std::function<void(std::size_t site, Call&)>& fill = {});
    [[nodiscard]] const std::string& siteName(std::size_t site) const { return m_sites.data.sites[site]; }
    [[nodiscard]] std::size_t siteCount() const { return m_sites.data.sites.size(); }

    NodeAgent& m_agent;
    NodeAgent::Impl& m_impl;
    const SiteStudyOptions& m_options;
    study::SiteStudy m_sites;
    NodeAgent::Impl::CommandLogPtr m_run;  ///< The run that this object has started last.
    std::size_t m_fewestRuns = 0;
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/run_history.h"

#include <algorithm>

namespace gossip::ui {

namespace {

/// Names the unnamed workers of a distributed run after their PCs, numbered where a PC hosts several.
void nameWorkersAfterPcs(gossip::Scenario& scenario)
{
    if (scenario.clock != gossip::Clock::distributed || !scenario.workers.names.empty()) {
        return;
    }
    std::vector<std::string> names(std::size_t(scenario.workers.count));
    for (const auto& [pc, nodes] : scenario.nodes.hosts) {
        const auto hosted = std::count_if(nodes.begin(), nodes.end(), [](int node) { return node >= 0; });
        int number = 0;
        for (const int node : nodes) {
            if (node >= 0 && node < scenario.workers.count) {
                names[std::size_t(node)] = hosted == 1 ? pc : pc + "-" + std::to_string(++number);
            }
        }
    }
    if (std::find(names.begin(), names.end(), std::string()) == names.end()) {
        scenario.workers.names = std::move(names);
    }
}

}  // namespace

RunHistory::RunHistory(RunSession* run, QObject* parent) : QObject(parent), m_run(run)
{
    connect(run, &RunSession::started, this, [this] { reset(m_run->scenario(), m_run->dataset()); });
    connect(run, &RunSession::updated, this, &RunHistory::addUpdate);
    connect(run, &RunSession::ended, this, [this] { m_tracker.finish(m_scenario, *m_run->summary()); });
}

void RunHistory::reset(const gossip::Scenario& scenario)
{
    reset(scenario, nullptr);
}

void RunHistory::reset(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    m_scenario = scenario;
    nameWorkersAfterPcs(m_scenario);
    m_dataset = dataset;
    m_tracker.start(scenario, dataset);
    m_recording.reset();
    m_workers.reset(scenario.workers.count, scenario.evaluation.metric);
    m_diagnostics.reset();
    m_momentS.reset();
    Q_EMIT wasReset();
}

void RunHistory::addUpdate(const gossip::RunUpdate& update)
{
    m_tracker.apply(update);
    m_recording.add(update, m_tracker.overview());
    m_workers.apply(update);
    for (const gossip::Record& record : update.delta.records) {
        m_diagnostics.add(record);
    }
    Q_EMIT updateAdded(update);
}

void RunHistory::lookBack(double timeS)
{
    if (isEmpty()) {
        return;
    }
    if (timeS >= newestS()) {
        return backToLive();
    }
    m_momentS = std::max(0.0, timeS);
    showMoment(m_recording.at(*m_momentS));
}

void RunHistory::lookBackBy(double seconds)
{
    lookBack(m_momentS.value_or(newestS()) - seconds);
}

void RunHistory::backToLive()
{
    if (m_momentS) {
        m_momentS.reset();
        showMoment(m_recording.newest());
    }
}

void RunHistory::showMoment(const RunRecording::Moment& moment)
{
    m_pastOverview = moment.overview;
    Q_EMIT momentChanged(moment.update);
}

}  // namespace gossip::ui

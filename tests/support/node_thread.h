// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/remote/node/node_agent.h"

#include <algorithm>
#include <thread>

namespace gossip::test {

/// Runs a cluster node in this process, on its own port and without discovery beacons.
struct NodeThread {
    /// \param data  the dataset that the node uses, whichever one the scenario names
    /// \param dataPath  if not empty, the node loads this user dataset instead
    NodeThread(const std::string& memberFile, const std::vector<std::string>& peers, const DatasetPtr& data = {},
               const std::string& dataPath = {})
        : station(std::move(*NodeAgent::open({.memberFile = memberFile, .peers = peers, .beacon = false, .port = 0}))),
          address("127.0.0.1:" + std::to_string(station->status().port)),
          thread([this, memberFile, data, dataPath](const std::stop_token& stop) {
              (void)station->serve({.dataPath = dataPath.empty() ? "/secret-folder" : dataPath,
                                    .folder = memberFile + "-secret-runs",
                                    .threads = 1,
                                    .load =
                                        [&](const Scenario& scenario) {
                                            return dataPath.empty() ? Result<DatasetPtr>(data)
                                                                    : datasets::load(scenario.dataset, {});
                                        },
                                    .notify = [](const LocalizedText&) {},
                                    .shouldContinue = [&stop] { return !stop.stop_requested(); }});
          })
    {}

    [[nodiscard]] PcMetrics pcMetrics() const
    {
        const ClusterStatus status = station->status();
        return std::ranges::find(status.pcs, status.self, &PcStatus::name)->metrics;
    }

    std::unique_ptr<NodeAgent> station;
    std::string address;
    std::jthread thread;
};

}  // namespace gossip::test

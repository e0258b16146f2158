// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/distributed/node_agent.h>

#include <algorithm>
#include <thread>

namespace gossip::test {

/// Runs a cluster node in this process, on its own port and without discovery beacons.
struct NodeThread {
    /// \param data  the dataset that the node uses, whichever one the scenario names
    NodeThread(const std::string& memberFile, const std::vector<std::string>& peers, const DatasetPtr& data = {})
        : station(std::move(*NodeAgent::open({.memberFile = memberFile, .peers = peers, .beacon = false, .port = 0}))),
          address("127.0.0.1:" + std::to_string(station->status().port)),
          thread([this, memberFile, data](const std::stop_token& stop) {
              (void)station->serve({.dataPath = "/secret-folder",
                                    .folder = memberFile + "-secret-runs",
                                    .threads = 1,
                                    .load = [data](const Scenario&) { return data; },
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

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/run_status.h"
#include "engine/scenario/scenario_document.h"

#include <chrono>
#include <string_view>

/// The live view of a run of the Lab. Only the leader can measure all of it, so it sends frames to the members. A frame
/// holds the whole present state, so any may be lost.
namespace gossip {

/// Returns the scenario of \p document for watching it on \p nodes: every node has a worker, the workers are named
/// after their nodes, and every record holds all of them. Fails if the members would not run it.
Result<Scenario> withWorkerPerNode(const ScenarioDocument& document, const std::vector<std::string>& nodes);

/// Makes the frames for Node::showToMembers(). Threading: one thread at a time.
class RunViewWriter {
public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr double kBytesPerSecond = 80'000.0;  ///< For each member. Larger frames come less often.

    /// Takes every update of the run. Returns a frame at most four times a second, and when the state changes.
    std::optional<std::string> add(const RunUpdate& update, Time now = std::chrono::steady_clock::now());

private:
    RunUpdate m_frame;
    Time m_due;
};

/// Turns frames into updates like those of the leader's run, but with fewer records. Threading: one thread at a time.
class RunViewReader {
public:
    explicit RunViewReader(const Scenario& scenario);

    /// Takes untrusted bytes. Returns false, and changes nothing, unless they are a frame that fits the scenario.
    bool add(std::string_view bytes);
    void add(Record record);        ///< It is ignored unless it is the latest.
    void drain(RunUpdate& update);  ///< Like Run::drain().

private:
    RunUpdate m_pending;
    double m_recordedS = -1.0;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/status_line.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"
#include "engine/run/time_left.h"

#include <optional>
#include <string>

namespace gossip::cli {

/// Shows the progress of a run on stderr. Each fault is printed on a line of its own. Not thread-safe.
class RunProgressPrinter {
public:
    /// \param scenario  Must outlive this object.
    RunProgressPrinter(const Scenario& scenario, bool quiet);

    /// Takes over the history of a resumed run without printing it.
    void restoreHistory(const RunUpdate& past);
    void update(const RunUpdate& update);
    void stopping() { m_status.showStopping(); }
    void finish() { m_status.clear(); }

private:
    void updateLatestEvaluation(const std::vector<Record>& records);
    void printEvent(const Event& event);
    [[nodiscard]] std::string statusText(const RunUpdate& update) const;
    [[nodiscard]] std::string workDoneText(const RunUpdate& update) const;
    [[nodiscard]] std::string qualityText() const;

    const Scenario& m_scenario;
    StatusLine m_status;
    /// The newest record with an accuracy or, for workloads without data, with a consensus distance.
    std::optional<Record> m_latestEvaluation;
    TimeLeft m_timeLeft;
};

}  // namespace gossip::cli

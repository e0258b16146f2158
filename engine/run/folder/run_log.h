// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/records.h"

#include <memory>
#include <string>

namespace gossip {

/// Writes log.jsonl in a run directory: one JSON object per line, stating what happened and when (see
/// resources/docs/files.md, "Log"). A resumed run appends to the existing log.
///
/// Logging never fails a run: if the file cannot be written, the entries are dropped.
/// Threading: one thread at a time.
class RunLog {
public:
    /// The approximate size at which the log is rotated to log.1.jsonl, which replaces the previous backup.
    static constexpr std::size_t kMaxFileBytes = 2'000'000;

    /// \param scenario  The text of scenario.json, whose checksum is logged.
    RunLog(const std::string& folder, LogLevel level, const std::string& scenario);
    ~RunLog();
    RunLog(const RunLog&) = delete;
    RunLog& operator=(const RunLog&) = delete;

    void add(const Event& event);
    void add(const MetricsRow& row);  ///< Logs the row only if it has an evaluation.
    void addSummary(const Summary& summary);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip

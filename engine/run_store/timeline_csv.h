// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "run_store/csv_builder.h"

#include <cstddef>
#include <string>
#include <vector>

/// Reads and writes timeline.csv, which records what each node did and when.
namespace gossip::io {

enum class Activity { step, wait, model, request, lost, rejected };

/// One step or wait of a node, or one of its messages from the time it was sent until its final status was known. The
/// server's index equals the number of workers.
struct TimelineSpan {
    double sinceS = 0.0;
    double untilS = 0.0;
    int node = 0;
    Activity activity = Activity::step;
    int peer = -1;  ///< The receiver of a message; -1 for a step or wait.
};

/// The size limit of timeline.csv, which corresponds to about 250,000 lines.
inline constexpr std::size_t kMaxTimelineBytes = 8'000'000;

/// Appends one line of timeline.csv.
/// \param workers  The number of workers, which is also the index of the server.
void appendTimelineRow(CsvBuilder& csv, const TimelineSpan& span, int workers);

/// The contents of timeline.csv.
struct Timeline {
    std::vector<TimelineSpan> spans;  ///< In the order in which they ended.
    bool isTruncated = false;         ///< True if the file reached its size limit before the run ended.
};
/// Reads timeline.csv up to its first invalid line. Returns an empty timeline if the file is missing.
Timeline readTimeline(const std::string& path, int workers);

}  // namespace gossip::io

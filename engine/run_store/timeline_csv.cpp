// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/timeline_csv.h"

#include "run_store/csv_reader.h"
#include "run_store/run_tables.h"

#include <cmath>
#include <filesystem>
#include <optional>
#include <system_error>

namespace gossip::io {

namespace {

constexpr double kMaxTimelineS = 1e9;

/// Rounds to whole microseconds, the resolution of traces. Otherwise live clocks would fill the file with meaningless
/// digits.
double roundToMicroseconds(double seconds)
{
    return std::round(seconds * 1e6) / 1e6;
}

std::optional<TimelineSpan> parseTimelineRow(const std::vector<std::string>& fields, int workers)
{
    std::optional<TimelineSpan> span = timelineTable().parse(fields);
    if (!span) {
        return std::nullopt;
    }
    const auto isNode = [workers](int node) { return node != kAllPeers && node < workers; };
    const auto index = [workers](int node) { return node == kServerNode ? workers : node; };
    const bool isMessage = span->activity != Activity::step && span->activity != Activity::wait;
    const bool inOrder = span->sinceS >= 0.0 && span->sinceS <= span->untilS && span->untilS <= kMaxTimelineS;
    if (!inOrder || !isNode(span->node) || (isMessage && !isNode(span->peer))) {
        return std::nullopt;
    }
    span->node = index(span->node);
    span->peer = isMessage ? index(span->peer) : -1;
    return span;
}

}  // namespace

void appendTimelineRow(CsvBuilder& csv, const TimelineSpan& span, int workers)
{
    const auto node = [workers](int index) { return index < 0 ? kAllPeers : index == workers ? kServerNode : index; };
    timelineTable().append(csv, {roundToMicroseconds(span.sinceS), roundToMicroseconds(span.untilS), node(span.node),
                                 span.activity, node(span.peer)});
}

Timeline readTimeline(const std::string& path, int workers)
{
    Timeline timeline;
    CsvReader reader(path);
    if (!reader.next() || !timelineTable().isHeader(reader.fields())) {
        return timeline;
    }
    while (reader.next()) {
        const std::optional<TimelineSpan> span = parseTimelineRow(reader.fields(), workers);
        if (!span || timeline.spans.size() > kMaxTimelineBytes / 10) {  // No line is shorter than 10 bytes.
            break;
        }
        timeline.spans.push_back(*span);
    }
    std::error_code unknown;
    const auto bytes = std::filesystem::file_size(path, unknown);
    timeline.isTruncated = !unknown && bytes >= kMaxTimelineBytes;
    return timeline;
}

}  // namespace gossip::io

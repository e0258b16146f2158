// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/timeline_csv.h"

#include "run_store/csv_headers.h"
#include "run_store/csv_reader.h"
#include "spec/enum_names.h"

#include <cmath>
#include <filesystem>
#include <optional>
#include <system_error>

namespace gossip {

template <>
struct EnumNames<exporters::Activity> {
    using Activity = exporters::Activity;
    static constexpr std::array<std::pair<Activity, const char*>, 6> kAll{{{Activity::step, "step"},
                                                                           {Activity::wait, "wait"},
                                                                           {Activity::model, "model"},
                                                                           {Activity::request, "request"},
                                                                           {Activity::lost, "lost"},
                                                                           {Activity::rejected, "rejected"}}};
};

}  // namespace gossip

namespace gossip::exporters {

namespace {

constexpr const char* kServerName = "server";
constexpr double kMaxTimelineS = 1e9;

/// Rounds to whole microseconds, the resolution of traces. Otherwise live clocks would fill the file with meaningless
/// digits.
double roundToMicroseconds(double seconds)
{
    return std::round(seconds * 1e6) / 1e6;
}

std::string timelineNodeName(int node, int workers)
{
    return node == workers ? kServerName : std::to_string(node);
}

/// Reads a node field and returns the worker's index, or \p workers for the server.
int readTimelineNode(FieldReader& in, const std::string& field, int workers)
{
    if (field == kServerName) {
        (void)in.text();
        return workers;
    }
    return int(in.integer(0, workers - 1));
}

std::optional<TimelineSpan> parseTimelineRow(const std::vector<std::string>& fields, int workers)
{
    FieldReader in(fields);
    TimelineSpan span;
    span.sinceS = in.number();
    span.untilS = in.number();
    if (fields.size() != 5) {
        return std::nullopt;
    }
    span.node = readTimelineNode(in, fields[2], workers);
    const std::optional<Activity> activity = enumFromName<Activity>(in.text());
    span.activity = activity.value_or(Activity::step);
    const bool isMessage = span.activity != Activity::step && span.activity != Activity::wait;
    if (isMessage) {
        span.peer = readTimelineNode(in, fields[4], workers);
    } else {
        (void)in.text();
    }
    const bool inOrder = span.sinceS >= 0.0 && span.sinceS <= span.untilS && span.untilS <= kMaxTimelineS;
    return activity && in.isDone() && inOrder ? std::optional(span) : std::nullopt;
}

}  // namespace

void appendTimelineRow(CsvBuilder& csv, const TimelineSpan& span, int workers)
{
    csv.field(roundToMicroseconds(span.sinceS))
        .field(roundToMicroseconds(span.untilS))
        .field(timelineNodeName(span.node, workers))
        .field(nameOf(span.activity))
        .field(span.peer < 0 ? "" : timelineNodeName(span.peer, workers))
        .endLine();
}

Timeline readTimeline(const std::string& path, int workers)
{
    Timeline timeline;
    CsvReader reader(path);
    if (!reader.next() || !reader.isHeader(kTimelineHeader)) {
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

}  // namespace gossip::exporters

// SPDX-License-Identifier: GPL-3.0-or-later
// Format: "Trace Event Format" of Chromium's catapult project. Slices are complete events (X), which need no matching
// end event. Messages can overlap, so they are asynchronous events (b, e) with unique ids.
#include "export/chrome_trace_writer.h"

#include "export/wait_attribution.h"
#include "run_store/timeline_csv.h"

#include <gossip/core/atomic_file.h>
#include <gossip/model_io/provenance.h>
#include <gossip/network/active_faults.h>
#include <gossip/network/event_format.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/run_files.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

namespace gossip::io {

namespace {

/// An interval during which a node computed, waited or was down.
struct TraceSlice {
    double sinceS = 0.0;
    double untilS = 0.0;
    int node = 0;
    std::string name;
};

/// Returns \p text as a JSON string literal.
std::string jsonStringLiteral(const std::string& text)
{
    return nlohmann::json(text).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
}

bool scenarioHasServer(const Scenario& scenario)
{
    const ProtocolInfo* protocol = findProtocol(scenario.protocol.id);
    return protocol != nullptr && protocol->hasServer;
}

/// Returns a node's thread id. Perfetto reserves 0 for the idle thread and the process id (1) for the main thread.
int traceThreadId(int node)
{
    return node + 2;
}

/// Returns the intervals during which nodes were down: from a crash or divergence until the node rejoined.
std::vector<TraceSlice> downtimes(const RunFiles& run)
{
    const int workers = run.scenario.workers.count;
    const int nodes = workers + (scenarioHasServer(run.scenario) ? 1 : 0);
    ActiveFaults faults(run.scenario, nodes > workers);
    std::vector<TraceSlice> all;
    std::map<int, double> downSince;
    for (const Event& event : run.events) {
        (void)faults.replay(event);
        for (int node = 0; node < nodes; ++node) {
            if (faults.isDown(node)) {
                downSince.try_emplace(node, event.timeS);
            }
        }
        const int eventNode = event.worker == kServerNode ? workers : event.worker.value_or(-1);
        if (event.kind == EventKind::diverged && eventNode >= 0) {
            downSince.try_emplace(eventNode, event.timeS);
        } else if (const auto down = downSince.find(eventNode);
                   event.kind == EventKind::rejoined && down != downSince.end()) {
            all.push_back({down->second, event.timeS, eventNode, "is down"});
            downSince.erase(down);
        }
    }
    const double endS = run.records.empty() ? 0.0 : run.records.back().metrics.timeS;
    for (const auto& [node, sinceS] : downSince) {
        all.push_back({sinceS, endS, node, "is down"});
    }
    return all;
}

/// Collects trace events and serializes them in chronological order.
class ChromeTraceBuilder {
public:
    explicit ChromeTraceBuilder(const Scenario& scenario) : m_scenario(scenario), m_workers(scenario.workers.count) {}

    [[nodiscard]] std::string nodeName(int node) const
    {
        const bool isNumber = node < m_workers && m_scenario.workers.names.empty();
        return (isNumber ? "worker " : "") + m_scenario.workerName(node == m_workers ? kServerNode : node);
    }

    /// Adds the slices. Slices of one thread must not overlap, so a slice that would start during another one is
    /// delayed until that one ends. (A worker can be told to wait while it is still computing.)
    void add(std::vector<TraceSlice> slices)
    {
        std::stable_sort(slices.begin(), slices.end(),
                         [](const TraceSlice& a, const TraceSlice& b) { return a.sinceS < b.sinceS; });
        std::map<int, double> freeS;
        for (const TraceSlice& slice : slices) {
            double& free = freeS[slice.node];
            const double beginS = std::max(slice.sinceS, free);
            if (slice.untilS > beginS) {
                m_events.push_back({beginS, Rank::slices, 'X', slice.node, internName(slice.name), 0, slice.untilS});
                free = slice.untilS;
            }
        }
    }

    void add(const TimelineSpan& message)
    {
        const auto statusSuffix = message.activity == Activity::lost       ? ", lost"
                                  : message.activity == Activity::rejected ? ", rejected"
                                  : message.activity == Activity::request  ? ", a request"
                                                                           : "";
        const std::size_t name = internName("to " + nodeName(message.peer) + statusSuffix);
        const std::uint64_t id = ++m_messageCount;
        m_events.push_back({message.sinceS, Rank::departures, 'b', message.node, name, id});
        m_events.push_back({message.untilS, Rank::arrivals, 'e', message.node, name, id});
        if (message.activity == Activity::model) {  // The arrow leads into the step that mixes the model.
            m_events.push_back({message.sinceS, Rank::departures, 's', message.node, internName("message"), id});
            m_events.push_back({message.untilS, Rank::arrivals, 'f', message.peer, internName("message"), id});
        }
    }

    void add(const Event& event)
    {
        const std::string name = eventKindName(event) + (event.subject == "run" ? "" : " " + event.subject);
        m_events.push_back({event.timeS, Rank::slices, 'i', 0, internName(name)});
    }

    /// Returns the trace as JSON.
    /// \param provenance  The result of provenanceJson().
    std::string serialize(const std::string& provenance)
    {
        std::stable_sort(m_events.begin(), m_events.end(), [](const TraceEvent& a, const TraceEvent& b) {
            return a.timeS != b.timeS ? a.timeS < b.timeS : a.rank < b.rank;
        });
        std::string all =
            "{\"displayTimeUnit\":\"ms\",\"otherData\":" + provenance + ",\"traceEvents\":[\n" + metadataEvents();
        for (const TraceEvent& event : m_events) {
            appendEvent(all, event);
        }
        return all + "\n]}\n";
    }

private:
    /// Orders simultaneous events, so that a message departs from the step that ends at that time and arrives at the
    /// step that begins then.
    enum class Rank : std::uint8_t { departures, arrivals, slices };
    struct TraceEvent {
        double timeS = 0.0;
        Rank rank = Rank::slices;
        char phase = 'X';
        int node = 0;
        std::size_t name = 0;
        std::uint64_t id = 0;  ///< For messages.
        double untilS = 0.0;   ///< For slices.
    };

    std::size_t internName(const std::string& name)
    {
        const auto [found, isNew] = m_nameIndices.try_emplace(name, m_names.size());
        if (isNew) {
            m_names.push_back(jsonStringLiteral(name));
        }
        return found->second;
    }

    [[nodiscard]] std::string metadataEvents() const
    {
        const std::string clock = m_scenario.clock == Clock::simulated ? " (simulated time)" : " (real time)";
        std::string all = R"({"ph":"M","name":"process_name","pid":1,"args":{"name":)" +
                          jsonStringLiteral(m_scenario.name + clock) + "}}";
        for (int node = 0; node < m_workers + (scenarioHasServer(m_scenario) ? 1 : 0); ++node) {
            const std::string thread = R"(,"pid":1,"tid":)" + std::to_string(traceThreadId(node)) + R"(,"args":{)";
            all += ",\n{\"ph\":\"M\",\"name\":\"thread_name\"" + thread +
                   "\"name\":" + jsonStringLiteral(nodeName(node)) + "}}";
            all += ",\n{\"ph\":\"M\",\"name\":\"thread_sort_index\"" + thread +
                   "\"sort_index\":" + std::to_string(node) + "}}";
        }
        return all;
    }

    void appendEvent(std::string& all, const TraceEvent& event) const
    {
        constexpr double kMicroseconds = 1e6;
        char text[160];
        std::snprintf(text, sizeof(text), ",\n{\"ph\":\"%c\",\"pid\":1,\"tid\":%d,\"ts\":%lld,\"name\":", event.phase,
                      traceThreadId(event.node), std::llround(event.timeS * kMicroseconds));
        all += text + m_names[event.name];
        if (event.phase == 'X') {
            const auto duration =
                std::llround(event.untilS * kMicroseconds) - std::llround(event.timeS * kMicroseconds);
            all += ",\"dur\":" + std::to_string(duration) + "}";
        } else if (event.phase == 'i') {
            all += ",\"s\":\"p\"}";
        } else {
            all += ",\"cat\":\"message\",\"id\":" + std::to_string(event.id) + "}";
        }
    }

    const Scenario& m_scenario;
    const int m_workers;
    std::vector<TraceEvent> m_events;
    std::vector<std::string> m_names;  ///< As JSON string literals.
    std::map<std::string, std::size_t> m_nameIndices;
    std::uint64_t m_messageCount = 0;
};

}  // namespace

Result<std::vector<LocalizedText>> writeChromeTrace(const std::string& folder, const std::string& path)
{
    const Result<RunFiles> run = readRunFolder(folder);
    GOSSIP_TRY(run);
    const std::string file = (std::filesystem::path(folder) / "timeline.csv").string();
    const Timeline timeline = readTimeline(file, run->scenario.workers.count);
    if (timeline.spans.empty()) {
        return error(GOSSIP_TEXT("The run in %1 has no timeline of computing, waiting and sending. Run it again with "
                                 "recording.timeline switched on."),
                     {folder});
    }
    ChromeTraceBuilder trace(run->scenario);
    const WaitAttribution attribution(timeline.spans, run->scenario.workers.count);
    for (const TimelineSpan& span : timeline.spans) {
        if (span.peer >= 0) {
            trace.add(span);
        }
    }
    std::vector<TraceSlice> slices = downtimes(*run);
    for (const TimelineSpan& span : timeline.spans) {
        if (span.peer >= 0) {
            continue;
        }
        const std::optional<int> cause = attribution.causeOf(span);
        const std::string what = span.activity == Activity::step ? "computes"
                                 : !cause                        ? "waits"
                                                                 : "waits for " + trace.nodeName(*cause);
        slices.push_back({span.sinceS, span.untilS, span.node, what});
    }
    trace.add(std::move(slices));
    for (const Event& event : run->events) {
        trace.add(event);
    }
    const std::string provenance = provenanceJson(run->scenario, std::filesystem::path(path).parent_path().string());
    GOSSIP_TRY(platform::writeFileAtomically(path, trace.serialize(provenance)));
    std::vector<LocalizedText> notes;
    if (timeline.isTruncated) {
        notes.push_back({GOSSIP_TEXT("The trace ends before the run did, because timeline.csv was full (8 MB)."), {}});
    }
    return notes;
}

}  // namespace gossip::io

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/run_log.h"

#include "engine/core/checksum.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/spec/enum_names.h"
#include "engine/exchange/network/event_format.h"
#include "engine/learning/nn/versions.h"
#include "engine/run/metrics/run_state_names.h"

#include <nlohmann/json.hpp>
#include <spdlog/logger.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/rotating_file_sink.h>

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

using Json = nlohmann::ordered_json;
using spdlog::level::level_enum;

level_enum levelOf(LogLevel level)
{
    switch (level) {
    case LogLevel::debug:
        return level_enum::debug;
    case LogLevel::info:
        return level_enum::info;
    case LogLevel::warning:
        return level_enum::warn;
    case LogLevel::error:
        return level_enum::err;
    case LogLevel::off:
        return level_enum::off;
    }
    return level_enum::off;
}

bool endsRun(EventKind kind)
{
    return kind == EventKind::finished || kind == EventKind::stopped || kind == EventKind::stalled ||
           kind == EventKind::failed;
}

level_enum levelOf(const Event& event)
{
    const bool isWarning = event.kind == EventKind::diverged || event.kind == EventKind::rejected;
    return isWarning ? level_enum::warn : level_enum::info;
}

level_enum levelOf(RunState outcome)
{
    switch (outcome) {
    case RunState::failed:
        return level_enum::err;
    case RunState::stalled:
        return level_enum::warn;
    default:
        return level_enum::info;
    }
}

/// Returns the value of the key "what", such as "run.paused".
std::string logEntryName(const Event& event)
{
    if (event.subject == "run") {
        return "run." + eventKindName(event);
    }
    if (event.intervention) {
        return "fault." + eventKindName(event);
    }
    return "worker." + eventKindName(event);
}

}  // namespace

struct RunLog::Impl {
    std::unique_ptr<spdlog::logger> logger;  // Null if logging is off or the file cannot be opened.

    Impl(const std::string& folder, LogLevel level)
    {
        if (level == LogLevel::off) {
            return;
        }
        try {
            const std::string path = (std::filesystem::path(folder) / "log.jsonl").string();
            logger = std::make_unique<spdlog::logger>(
                "run", std::make_shared<spdlog::sinks::rotating_file_sink_st>(path, kMaxFileBytes, 1));
        } catch (const spdlog::spdlog_ex&) {
            return;
        }
        logger->set_formatter(std::make_unique<spdlog::pattern_formatter>(
            R"({"at":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v)", spdlog::pattern_time_type::utc, "\n"));
        logger->set_level(levelOf(level));
        // Flush every entry, so that the log is complete if the process is killed.
        logger->flush_on(level_enum::trace);
        logger->set_error_handler([](const std::string&) {});
    }

    void write(level_enum level, const Json& line) const
    {
        if (logger && logger->should_log(level)) {
            const std::string text = line.dump(-1, ' ', false, Json::error_handler_t::replace);
            // The pattern already writes the opening brace.
            logger->log(level, spdlog::string_view_t(text.data() + 1, text.size() - 1));
        }
    }
};

RunLog::RunLog(const std::string& folder, LogLevel level, const std::string& scenario)
    : m_impl(std::make_unique<Impl>(folder, level))
{
    m_impl->write(level_enum::info, {{"what", "program.began"},
                                     {"versions", versions()},
                                     {"machine", platform::cpuDescription()},
                                     {"scenario", formatChecksum(checksum(scenario))}});
}

RunLog::~RunLog() = default;

void RunLog::add(const Event& event)
{
    const bool isOfRun = event.subject == "run";
    if (isOfRun && endsRun(event.kind)) {
        return;  // addSummary() logs the end in more detail.
    }
    Json line{{"time_s", event.timeS}, {"what", logEntryName(event)}};
    if (!isOfRun) {
        line["subject"] = event.subject;
    }
    if (const Json detail = Json::parse(event.detail, nullptr, false); detail.is_object()) {
        line.update(detail);
    }
    m_impl->write(levelOf(event), line);
}

void RunLog::add(const MetricsRow& row)
{
    if (row.testAccuracy && !row.repeatsScores) {
        m_impl->write(level_enum::debug, {{"time_s", row.timeS},
                                          {"what", "evaluation"},
                                          {"steps", row.steps},
                                          {"test_accuracy", *row.testAccuracy},
                                          {"test_loss", row.testLoss.value_or(0.0)},
                                          {"consensus_distance", row.consensusDistance.value_or(0.0)},
                                          {"bytes_sent", row.bytesSent}});
    }
}

void RunLog::addSummary(const Summary& summary)
{
    Json line{{"time_s", summary.final.metrics.timeS}, {"what", "run.ended"},
              {"outcome", nameOf(summary.outcome)},    {"stopped_by", nameOf(summary.stoppedBy)},
              {"reason", summary.reason.str()},        {"steps", summary.final.metrics.steps},
              {"wall_s", summary.wallSeconds}};
    if (summary.outcome == RunState::failed) {
        line["failure"] = nameOf(summary.failure);
    }
    m_impl->write(levelOf(summary.outcome), line);
}

}  // namespace gossip

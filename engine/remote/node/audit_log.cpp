// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/audit_log.h"

#include "engine/core/platform/files.h"
#include "engine/core/text/format.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <limits>

namespace gossip::remote {

namespace {

/// Formats a request as one line of JSON. Without a time, the line identifies the repeats of the request.
std::string auditLine(const AuditRecord& request, const std::string& time = {})
{
    nlohmann::ordered_json line{{"at", time},
                                {"sender", request.sender},
                                {"address", request.address},
                                {"request", request.request},
                                {"outcome", request.outcome}};
    line.update(request.details);
    return line.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

/// The file is opened each time, so that a log that has been archived is followed by a new one.
Result<void> appendAuditLines(const std::string& path, const std::string& lines)
{
    std::error_code missing;
    const std::uint64_t size = std::filesystem::file_size(path, missing);
    GOSSIP_TRY_ASSIGN(platform::AppendFile file,
                      missing ? platform::AppendFile::create(path) : platform::AppendFile::resume(path, {size}));
    // A line that a power failure has torn must not spoil the next one.
    std::ifstream earlier(path, std::ios::binary);
    const bool isTorn = !missing && size > 0 && platform::readAt(earlier, size - 1, 1) != "\n";
    return file.append(isTorn ? "\n" + lines : lines);
}

}  // namespace

nlohmann::ordered_json auditedMembers(const std::vector<transport::Member>& members)
{
    nlohmann::ordered_json keys;
    for (const transport::Member& member : members) {
        keys[member.name] = transport::toHex(member.key);
    }
    return keys;
}

AuditLog::~AuditLog()
{
    closeWindows(std::numeric_limits<double>::infinity());
}

Result<void> AuditLog::open(const std::string& path)
{
    const Lock lock(m_mutex);
    m_path = path;
    return flush();
}

void AuditLog::record(const AuditRecord& request, double nowS)
{
    const Lock lock(m_mutex);
    if (countRepeat(request)) {
        return;
    }
    if (takeAllowance(request, nowS)) {
        writeAndOpenWindow(request, nowS);
        return;
    }
    const AuditRecord excess{.sender = request.sender, .request = request.request, .outcome = "too-many"};
    if (!countRepeat(excess)) {
        writeAndOpenWindow(excess, nowS);
    }
}

void AuditLog::writeAndOpenWindow(const AuditRecord& request, double nowS)
{
    m_windows[auditLine(request)] = {.request = request, .endsAtS = nowS + kWindowS};
    (void)append(request);  // After a failure, the line is kept for the next attempt.
}

Result<void> AuditLog::write(const AuditRecord& request)
{
    const Lock lock(m_mutex);
    GOSSIP_TRY(flush());  // Makes room for the line.
    Result<void> written = append(request);
    m_unwritten.clear();  // The caller does not go on after a failure, so the line must not appear later.
    return written;
}

void AuditLog::closeWindows(double nowS)
{
    const Lock lock(m_mutex);
    for (auto each = m_windows.begin(); each != m_windows.end();) {
        Window& window = each->second;
        if (nowS < window.endsAtS) {
            ++each;
            continue;
        }
        if (window.repeats > 0) {
            window.request.details["repeats"] = window.repeats;
            (void)append(window.request);
        }
        each = m_windows.erase(each);
    }
}

bool AuditLog::countRepeat(const AuditRecord& request)
{
    const auto window = m_windows.find(auditLine(request));
    if (window == m_windows.end()) {
        return false;
    }
    ++window->second.repeats;
    return true;
}

bool AuditLog::takeAllowance(const AuditRecord& request, double nowS)
{
    Allowance& allowance = m_allowances[request.request + " " + request.outcome + " " + request.sender];
    const double recoveredLines = std::max(0.0, nowS - allowance.atS) / kSecondsPerLine;
    allowance.lines = std::min(kMaxAllowance, allowance.lines + recoveredLines);
    allowance.atS = nowS;
    if (allowance.lines < 1.0) {
        return false;
    }
    --allowance.lines;
    return true;
}

Result<void> AuditLog::append(const AuditRecord& request)
{
    constexpr std::size_t kMaxUnwrittenBytes = 1 << 20;
    if (m_unwritten.size() < kMaxUnwrittenBytes) {
        m_unwritten += auditLine(request, formatUtcNow("%FT%TZ"));
    }
    return flush();
}

Result<void> AuditLog::flush()
{
    if (m_path.empty()) {
        return {};
    }
    GOSSIP_TRY(appendAuditLines(m_path, m_unwritten));
    m_unwritten.clear();
    return {};
}

}  // namespace gossip::remote

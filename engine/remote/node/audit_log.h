// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/core/result.h"
#include "engine/remote/transport/membership.h"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace gossip::remote {

/// One line of an AuditLog, without its time.
struct AuditRecord {
    std::string sender = {};   ///< A member's name, or empty if it is unknown.
    std::string address = {};  ///< Empty if it is unknown.
    std::string request;       ///< The kind of request. Like `outcome`, it must come from a small, fixed set.
    std::string outcome;
    nlohmann::ordered_json details = nlohmann::ordered_json::object();
};

/// Returns the public key of each member by its name.
nlohmann::ordered_json auditedMembers(const std::vector<transport::Member>& members);

/// The file audit.jsonl of a PC. Lines are only ever appended, each by a single write, so that killing the process
/// loses nothing but counts of repeats. The file may be moved away at any time.
///
/// A request is written at once. Its repeats within kWindowS are counted and written as one more line. Each sender has
/// an allowance of lines for each kind of request and outcome; beyond it, requests are counted in lines with the
/// outcome "too-many". A flood therefore grows the file slowly and visibly, and hides neither other members nor other
/// kinds.
/// Threading: thread-safe. Times are those of transport::steadyS().
class AuditLog {
public:
    static constexpr double kWindowS = 600.0;
    static constexpr double kMaxAllowance = 300.0;   ///< In lines.
    static constexpr double kSecondsPerLine = 60.0;  ///< The allowance recovers by one line in this time.

    AuditLog() = default;
    ~AuditLog();  ///< Writes the outstanding counts.
    AuditLog(const AuditLog&) = delete;
    AuditLog& operator=(const AuditLog&) = delete;

    /// Begins to append to the file at \p path, starting with what has been recorded so far.
    Result<void> open(const std::string& path);
    /// Records a request. If the file cannot be written, a limited amount is kept for the next attempt.
    void record(const AuditRecord& request, double nowS);
    /// Writes a line regardless of repeats and allowances. Fails unless the line is in the file.
    Result<void> write(const AuditRecord& request);
    /// Writes the counts of the windows that have ended. Call it regularly.
    void closeWindows(double nowS);

private:
    struct Window {
        AuditRecord request;
        double endsAtS = 0.0;
        std::uint64_t repeats = 0;
    };
    struct Allowance {
        double lines = kMaxAllowance;
        double atS = 0.0;
    };

    /// If the same request has an open window, counts this one there and returns true.
    bool countRepeat(const AuditRecord& request) GOSSIP_REQUIRES(m_mutex);
    /// Takes one line from the sender's allowance, which is a token bucket. Returns false if it is empty.
    bool takeAllowance(const AuditRecord& request, double nowS) GOSSIP_REQUIRES(m_mutex);
    void writeAndOpenWindow(const AuditRecord& request, double nowS) GOSSIP_REQUIRES(m_mutex);
    Result<void> append(const AuditRecord& request) GOSSIP_REQUIRES(m_mutex);
    Result<void> flush() GOSSIP_REQUIRES(m_mutex);

    Mutex m_mutex;
    std::string m_path GOSSIP_GUARDED_BY(m_mutex);
    std::string m_unwritten GOSSIP_GUARDED_BY(m_mutex);
    std::map<std::string, Window> m_windows GOSSIP_GUARDED_BY(m_mutex);  ///< By the text of the request.
    std::map<std::string, Allowance> m_allowances GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/members.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// Bytes between the processes of a cluster's members. Knows nothing of runs.
namespace gossip::transport {

/// Tells a process from every other, also from earlier ones of the same member (its incarnation); never 0.
using ProcessId = std::uint64_t;

/// Two connections to each process, so that a large model keeps nothing small waiting.
enum class Lane : std::uint8_t { control, bulk };

struct Letter {
    std::string head;                              ///< transport/form.h
    std::shared_ptr<const std::string> body = {};  ///< values of a model; null: none
};

/// Another process, which has proved whose it is.
struct Contact {
    ProcessId process = 0;
    std::string name = {};
    Roles roles = {};
    bool isNode = true;  ///< false: it observes or controls
    std::string host = {};
};

/// Carries letters: each whole or not at all, those of one lane in order while a connection lasts. When connections
/// change, letters may be lost or overtaken.
class Wire {
public:
    virtual ~Wire() = default;
    /// Returns at once. What is for nobody who is there is lost. Only from the thread that receives.
    virtual void send(ProcessId to, Lane lane, Letter letter) = 0;
    /// Ends that thread's wait for letters. From any thread.
    virtual void wake() = 0;
};

/// Seconds of a steady clock, from some instant.
double steadyS();
/// Seconds since 1970, as this PC's calendar has it.
double calendarS();
/// 64 bits that nobody can foresee, never 0.
std::uint64_t randomId();

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/command.h"
#include "cluster/directory.h"
#include "data/batches.h"
#include "transport/wire.h"

#include <gossip/station.h>

#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

/// All that PCs say to each other. None of it has a place for a sample, a file's name or a path.
namespace gossip::distributed {

using transport::ProcessId;

/// [s] No time in a letter is later.
inline constexpr double kLatestS = 1e9;
/// Of one worker.
inline constexpr std::uint64_t kMostSteps = 1'000'000'000'000;

// --- of stations ---

/// Heartbeat of a member's process; its letter names the newest run that it knows.
struct Presence {
    PcFigures figures{PcState::idle, {}, 0, 0, 0, {}};
    std::uint64_t serial = 0;  ///< of that run
    std::uint64_t orders = 0;  ///< Chronicle::digest()
    double timeS = 0.0;
};

/// What has to agree between PCs, and what is pooled.
struct DataFacts {
    std::vector<std::string> classes;
    ImageShape shape;
    std::vector<std::uint32_t> columns;  ///< of a table, a checksum of what each means
    std::uint32_t layout = 0;            ///< checksum of where each parameter lies in memory; 0: it does not matter
    std::uint64_t samples = 0;           ///< for training
    data::Scaling scaling;               ///< of one PC's table as measured, so maybe 0
    std::vector<std::uint32_t> switches = {};  ///< columns of nothing but 0 and 1
};

/// What defines a run. Without founders it is a proposal, which nodes answer.
struct Charter {
    std::uint64_t serial = 0;  ///< a later run has a higher one
    std::string scenario;      ///< JSON
    bool isOnOwnData = false;
    DataFacts data = {};
    std::map<std::string, ProcessId> founders = {};  ///< whose workers begin with a sum-weight; all others rejoin
    std::string signature = {};  ///< a controller's, of its letter without this: nodes only pass it on
};
struct Answer {
    std::variant<DataFacts, Message> factsOrProblem;
};
/// Another process of the receiver's member is a node already.
struct Taken {};

enum class Flow : std::uint8_t { pause, resume, step, stop, reached };
using Instruction = std::variant<Wish, Flow, std::vector<Fault>>;  ///< the last: a new timeline
struct Order {
    std::uint64_t id = 0;
    double atS = 0.0;
    Instruction what;
    std::uint64_t after = 0;  ///< the newest that its giver knew: none is obeyed before that
};
using Orders = std::vector<Order>;

// --- of couriers: pushes are numbered from 1 for each pair of processes ---

/// The values are the letter's body.
struct Push {
    std::uint64_t number = 0;
    std::uint64_t oldest = 0;  ///< unsettled number: the receiver may forget earlier ones
    std::string message;       ///< Codec
    std::uint64_t cut = 0;     ///< the newest that its sender had made, see Look
};
/// What has not come of the pushes up to this one is to be refused.
struct Fence {
    std::uint64_t number = 0;
};
/// Of the pushes up to `seen` these were taken, and no other ever will be.
struct Receipt {
    std::uint64_t seen = 0;
    std::vector<std::uint64_t> taken;
};
/// Before a large push.
struct Offer {
    std::uint64_t number = 0;
};
struct Grant {
    std::uint64_t number = 0;
};
using Dispatch = std::variant<Push, Fence, Receipt, Offer, Grant>;

// --- of parts ---

/// Sum-weight, and what it stands for.
struct Mass {
    double weight = 0.0;
    double value = 0.0;  ///< Σ w·x of the first parameter, where that is finite

    void add(double w, std::span<const float> x)
    {
        weight += w;
        value += !x.empty() && std::isfinite(x.front()) ? w * double(x.front()) : 0.0;
    }
};

/// A process's sum-weight at one instant: held + gone = initial + received − sent.
struct Balance {
    double initial = 0.0;
    Mass held;
    double gone = 0.0;
    std::map<ProcessId, Mass> given;  ///< sent − received
};

/// What only observers are told.
struct Details {
    std::vector<ExchangeRow> exchanges;  ///< from its nodes, so far
    std::vector<std::uint64_t> bytesByNode;
    std::map<int, double> accuracies;  ///< of its workers on its own test pictures
    std::uint64_t rejected = 0;
    std::vector<Event> events;  ///< these three since the last report
    std::vector<LossSample> losses;
    std::vector<MessageTrace> messages;
};

/// drained: it steps no more, and all that it has sent is settled. left: it has ended, while the run goes on.
enum class Phase : std::uint8_t { waiting, running, drained, ended, left };

struct Report {
    Phase phase = Phase::waiting;
    double timeS = 0.0;
    std::uint64_t orders = 0;
    double stampS = 0.0;          ///< by the sender's steady clock
    std::optional<double> echoS;  ///< the receiver's newest stamp, and the time since that came
    std::uint64_t deafTo = 0;
    std::uint64_t cut = 0;
    std::vector<NodeReport> nodes;
    std::vector<std::uint64_t> steps;
    std::optional<Balance> balance;  ///< once it has ended
    std::optional<Details> details;
};

/// Asks for the models of a process's nodes, or for their sketches.
struct Look {
    std::uint64_t id = 0;
    bool wantsModels = false;
    /// Of an observer, higher than any before; 0: none. A node takes models and balance now, unless it has done so
    /// before it took a push with that number: so nothing counts as received that does not count as sent (Lai and Yang
    /// 1987).
    std::uint64_t cut = 0;
};
/// One of them, as the letter's body.
struct Sight {
    std::uint64_t look = 0;
    std::optional<int> node;              ///< empty: no more will come
    std::optional<Balance> balance = {};  ///< then, at the cut
};

using Text = std::variant<Presence, Charter, Answer, Taken, Orders, Dispatch, Report, Look, Sight>;
struct Head {
    std::uint64_t run = 0;
    Text text;
};
std::string write(const Head& head);
/// Empty: it is none. What numbers stand for is still to be checked.
std::optional<Head> readHead(std::string_view bytes);

/// Why a letter was refused, as it is counted; null: it was not.
using Refusal = const char*;
inline constexpr Refusal kMalformed = "malformed";
inline constexpr Refusal kNotAllowed = "not-allowed";

using Body = std::shared_ptr<const std::string>;

/// Sends the letters of one run, and counts their bytes.
struct Post {
    transport::Wire& wire;
    std::uint64_t run = 0;
    std::uint64_t bytes = 0;

    void send(ProcessId to, Text text, transport::Lane lane = transport::Lane::control, Body body = {});
};

}  // namespace gossip::distributed

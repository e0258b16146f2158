// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <type_traits>
#include <utility>
#include <vector>

/// Adds protocols to the catalog, so that scenarios and comparisons can name them like the built-in ones.
namespace gossip {

/// The inputs from which a protocol's expected traffic is computed. There are at least two workers.
struct TrafficInputs : RunConstants {
    double neighbors;     ///< Mean number of out-neighbors in one round.
    double allNeighbors;  ///< Mean number of out-neighbors over all rounds together.
};

/// Returns the traffic of so many equally large messages per step.
inline ExpectedTraffic trafficOf(double messages, double bytesPerMessage)
{
    return {messages, messages * bytesPerMessage};
}

/// Adjusts the traffic of one step for a protocol that keeps sending without waiting. All messages that it sends during
/// one latency then exist at once.
inline ExpectedTraffic withoutWaiting(ExpectedTraffic step, const TrafficInputs& run)
{
    // A limited link holds the sender back; see Worker::linkIsFree().
    if (run.stepS > 0.0 && run.network.bandwidthMbps == 0.0) {
        const double steps = std::max(1.0, 1e-3 * run.network.latencyMs / run.stepS);
        step.messagesAtOnce *= steps;
        step.modelsAtOnce *= steps;
    }
    return step;
}

/// Everything that the engine needs to know of a protocol. Start with makeEntry().
/// Threading: the functions may be called on several threads at once.
struct ProtocolEntry {
    ProtocolInfo info;
    /// Returns the mean traffic of one worker step, without headers. If empty, no traffic is predicted.
    std::function<ExpectedTraffic(const ProtocolSpec&, const TrafficInputs&)> traffic;
    /// Creates one worker's instance, never null.
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> make;
    std::span<const HeaderType* const> headerTypes = {};  ///< Those of the workers and of the server.
    /// Creates the server's instance. Set if and only if `info.hasServer` is.
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> makeServer = {};
    /// Changes other scenario settings that the protocol's parameters determine. May be empty.
    std::function<void(Scenario&)> adaptScenario = {};
};

/// Creates an instance of \p Class, whose constructor takes its options (unless it has none), and may take the number
/// of workers after them.
template <class Class>
std::unique_ptr<Protocol> makeInstance(const ProtocolSpec& spec, [[maybe_unused]] int workers)
{
    using Options = typename Class::Options;
    if constexpr (std::is_constructible_v<Class, Options, int>) {
        return std::make_unique<Class>(OptionKeys::read<Options>(spec), workers);
    } else if constexpr (std::is_empty_v<Options>) {
        return std::make_unique<Class>();
    } else {
        return std::make_unique<Class>(OptionKeys::read<Options>(spec));
    }
}

/// Returns the entry of the protocol \p Class, with the keys of its options as `info.parameters`.
/// \param traffic  See ProtocolEntry::traffic.
template <class Class>
ProtocolEntry makeEntry(ProtocolInfo info,
                        ExpectedTraffic (*traffic)(const typename Class::Options&, const TrafficInputs&) = nullptr)
{
    using Options = typename Class::Options;
    info.parameters = OptionKeys::list(Options());
    const auto trafficOfSpec = [traffic](const ProtocolSpec& spec, const TrafficInputs& inputs) {
        if (traffic == nullptr) {
            return ExpectedTraffic();
        }
        return traffic(OptionKeys::read<Options>(spec), inputs);
    };
    return {.info = std::move(info),
            .traffic = trafficOfSpec,
            .make = makeInstance<Class>,
            .headerTypes = Class::Headers::kAll};
}

/// Returns the entries that built_in.cpp lists.
std::vector<ProtocolEntry> builtInEntries();

/// Appends a protocol to the catalog of this process. Call it at the start of main().
///
/// The catalog closes when it is first read, whether by protocols() or findProtocol() or indirectly, for example by
/// parsing a scenario. It never changes afterwards, so pointers into it stay valid and reading it needs no lock.
///
/// Fails without changing anything if
/// - the id is taken, or is not 1 to 40 lowercase letters, digits and hyphens that begin with a letter (ids appear in
///   key paths and folder names);
/// - the label or `make` is missing, or `makeServer` does not agree with `info.hasServer`;
/// - a parameter's key is repeated, is one of the scenario's own (`id`, `timeout_s` and those of `protocol_overrides`)
///   or is not formed like an id with underscores for hyphens, or its default is out of range;
/// - the catalog is closed.
///
/// Threading: thread-safe.
Result<void> registerProtocol(ProtocolEntry entry);

}  // namespace gossip

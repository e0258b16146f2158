// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/fault.h"

#include <optional>
#include <string_view>
#include <vector>

/// The table of fault kinds. Scenario files, events, reports and the window take their knowledge of a kind from it. A
/// new kind needs an enumerator at the end of FaultKind, a row in fault_kinds.cpp and its effect in ActiveFaults.
/// All functions are thread-safe.
namespace gossip {

/// The members of Fault that only some kinds use.
enum class FaultField {
    workers,
    direction,  ///< `from` and `to`, which name a single link as an alternative to `workers`.
    groups,
    factor,
    linkSettings,  ///< Latency, jitter, bandwidth and both kinds of loss, of which at least one must be set.
    probability,
    mode,
    duration  ///< `forS`. A kind without it cannot be timed.
};

/// What a fault acts on. The window lists the kinds in this order.
enum class FaultTarget {
    workers,       ///< The listed workers themselves.
    connectivity,  ///< Which replicas can reach each other. A later fault replaces an earlier one completely.
    links,         ///< The settings of links. Faults of different kinds with this target override each other.
    protocol       ///< A protocol setting of the listed workers, or else of all. Charts do not show it as a failure.
};

/// Selects the color and icon of a fault in charts, reports and the timeline.
enum class FaultStyle { neutral, failure, slowdown, cut };

/// The English texts of a fault, marked with GOSSIP_TEXT. The placeholders are optional. In `mark` and `band`, %1 is
/// the probability if the kind takes one, and otherwise the affected workers.
struct FaultTexts {
    const char* label = "";  ///< The name of the kind in the fault editor.
    const char* mark = "";   ///< The label on the timeline. For a single link, %1 and %2 are its ends.
    const char* band = "";   ///< The label of the period in which the fault is active, in charts and reports.
    const char* began = "";  ///< The event log's entry for the start; %1 is the factor, probability or link settings.
    const char* ended = "";  ///< The event log's entry for the end.
};

/// One row of the table.
struct FaultKindInfo {
    FaultKind kind = FaultKind::crash;
    const char* name = "";  ///< The name in scenario files, events.csv and log.jsonl.
    FaultTarget target = FaultTarget::workers;
    std::vector<FaultField> required = {};
    std::vector<FaultField> optional = {};
    /// The kinds that a recovery of this kind ends (see isRecovery()): for its workers if it takes any, or else
    /// entirely.
    std::vector<FaultKind> ends = {};
    FaultStyle style = FaultStyle::neutral;
    FaultTexts texts = {};  ///< See also faultTextsOf().

    [[nodiscard]] bool needs(FaultField field) const;  ///< True if the field is required.
    [[nodiscard]] bool takes(FaultField field) const;  ///< True if the field is required or optional.
};

/// Returns all rows, in the order of FaultKind.
const std::vector<FaultKindInfo>& faultKinds();
/// Returns all kinds, ordered by target as the window lists them.
std::vector<FaultKind> faultKindsByTarget();
const FaultKindInfo& faultKindInfo(FaultKind kind);
/// Returns the kind with the given name, or nullopt if there is none.
std::optional<FaultKind> findFaultKind(std::string_view name);

/// Returns true if \p fault ends other faults instead of becoming active itself. A kind that takes a factor does so
/// only with the factor 1.
bool isRecovery(const Fault& fault);
/// Returns the texts of the fault's kind, with more specific ones where the fault's settings call for them.
FaultTexts faultTextsOf(const Fault& fault);

}  // namespace gossip

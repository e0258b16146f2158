// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/intervention.h"

#include <optional>
#include <string_view>
#include <vector>

/// The table of intervention kinds. Scenario files, events, reports and the window take their knowledge of a kind from
/// it. A new kind needs an enumerator at the end of InterventionKind, a row in intervention_kinds.cpp and its effect in
/// ActiveInterventions. All functions are thread-safe.
namespace gossip {

/// The members of Intervention that only some kinds use.
enum class InterventionField {
    workers,
    direction,  ///< `from` and `to`, which name a single link as an alternative to `workers`.
    groups,
    site,
    factor,
    linkSettings,  ///< The values that a single link can have. At least one of these or the next must be set.
    siteSettings,  ///< Those that only a site can have, and `pc`.
    probability,
    mode,
    duration  ///< `forS`. A kind without it cannot be timed.
};

/// What an intervention acts on. The window lists the kinds in this order.
enum class InterventionTarget {
    workers,       ///< The listed workers themselves.
    connectivity,  ///< Which replicas can reach each other. A later intervention replaces an earlier one completely.
    links,         ///< The settings of links. Interventions of different kinds with this target override each other.
    protocol       ///< A protocol setting of the listed workers, or else of all. Charts do not show it as a failure.
};

/// Selects the color and icon of an intervention in charts, reports and the timeline.
enum class InterventionStyle { neutral, failure, slowdown, cut };

/// The English texts of an intervention, marked with GOSSIP_TEXT. The placeholders are optional. In `mark` and `band`,
/// %1 is the probability if the kind takes one, and otherwise the affected workers.
struct InterventionTexts {
    const char* label = "";  ///< The name of the kind in the intervention editor.
    const char* mark = "";   ///< The label on the timeline. For a single link, %1 and %2 are its ends.
    const char* band = "";   ///< The label of the period in which the intervention is active, in charts and reports.
    const char* began = "";  ///< The event log's entry for the start; %1 is the factor, probability or link settings.
    const char* ended = "";  ///< The event log's entry for the end.
};

/// One row of the table.
struct InterventionKindInfo {
    InterventionKind kind = InterventionKind::crash;
    const char* name = "";  ///< The name in scenario files, events.csv and log.jsonl.
    InterventionTarget target = InterventionTarget::workers;
    std::vector<InterventionField> required = {};
    std::vector<InterventionField> optional = {};
    /// The kinds that a recovery of this kind ends (see isRecovery()): for its workers if it takes any, or else
    /// entirely.
    std::vector<InterventionKind> ends = {};
    InterventionStyle style = InterventionStyle::neutral;
    InterventionTexts texts = {};  ///< See also interventionTextsOf().

    [[nodiscard]] bool needs(InterventionField field) const;  ///< True if the field is required.
    [[nodiscard]] bool takes(InterventionField field) const;  ///< True if the field is required or optional.
};

/// Returns all rows, in the order of InterventionKind.
const std::vector<InterventionKindInfo>& interventionKinds();
/// Returns all kinds, ordered by target as the window lists them.
std::vector<InterventionKind> interventionKindsByTarget();
const InterventionKindInfo& interventionKindInfo(InterventionKind kind);
/// Returns the kind with the given name, or nullopt if there is none.
std::optional<InterventionKind> findInterventionKind(std::string_view name);

/// Returns true if \p intervention ends other interventions instead of becoming active itself. A kind that takes a
/// factor does so only with the factor 1.
bool isRecovery(const Intervention& intervention);
/// Returns the texts of the intervention's kind, with more specific ones where the intervention's settings call for
/// them.
InterventionTexts interventionTextsOf(const Intervention& intervention);

}  // namespace gossip

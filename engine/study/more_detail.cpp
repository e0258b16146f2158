// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/more_detail.h"

#include "engine/learning/backbone/backbone.h"

#include <algorithm>

namespace gossip {

std::optional<Scenario> inMoreDetail(const Study& study)
{
    constexpr int kMaxSide = 73 * Backbone::kPatchSide;  // The most whole patches that dataset.import.size allows.
    Scenario detailed = study.scenario;
    ImportSpec& import = detailed.dataset.import;
    import.height = std::min(2 * import.height, kMaxSide);
    import.width = std::min(2 * import.width, kMaxSide);
    const bool mayHelp = study.isComplete() && study.hasHeatMaps() && !study.data.doubts.shrinking.text.empty() &&
                         std::ranges::any_of(study.missesByKind(study.mainArm()),
                                             [](const KindResult& kind) { return kind.missed > 0; });
    const bool isPossible =
        !study.data.isOnSeveralPcs() && import.height > 0 && checkBackboneImages({1, import.height, import.width});
    return mayHelp && isPossible ? std::optional(detailed) : std::nullopt;
}

}  // namespace gossip

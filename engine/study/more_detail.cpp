// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/more_detail.h"

#include "engine/core/spec/import_spec.h"
#include "engine/learning/backbone/backbone.h"

#include <algorithm>

namespace gossip {

std::optional<Scenario> inMoreDetail(const Study& study)
{
    const bool areImagesShrunk = !study.data.warnings.shrinking.text.empty();
    if (!study.isComplete() || !study.hasHeatMaps() || !areImagesShrunk || study.data.isOnSeveralNodes()) {
        return std::nullopt;
    }
    const auto hasMisses = [](const KindResult& kind) { return kind.missed > 0; };
    if (std::ranges::none_of(study.missesByKind(study.mainArm()), hasMisses)) {
        return std::nullopt;
    }
    Scenario detailed = study.scenario;
    ImportSpec& import = *detailed.dataset.import;
    import.height = std::min(2 * import.height, Backbone::kMaxImportSide);
    import.width = std::min(2 * import.width, Backbone::kMaxImportSide);
    if (import.height <= 0 || !checkBackboneImages({1, import.height, import.width})) {
        return std::nullopt;
    }
    return detailed;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/more_detail.h"

#include "engine/core/spec/import_spec.h"
#include "engine/learning/backbone/backbone.h"

#include <algorithm>

namespace gossip {

std::optional<Scenario> inMoreDetail(const Study& study)
{
    if (!study.isComplete() || !study.hasHeatMaps() || !study.data.warnings.areImagesShrunk() ||
        study.data.isOnSeveralNodes()) {
        return std::nullopt;
    }
    const auto hasMisses = [](const KindResult& kind) { return kind.missed > 0; };
    if (std::ranges::none_of(study.missesByKind(study.mainArm()), hasMisses)) {
        return std::nullopt;
    }
    Scenario detailed = study.scenario;
    ImportSpec& import = *detailed.dataset.import;
    if (import.height <= 0) {
        return std::nullopt;
    }
    const int area = import.height * import.width;
    import.height = std::min(2 * import.height, Backbone::kMaxImportSide);
    import.width = std::min(2 * import.width, Backbone::kMaxImportSide);
    if (!checkBackboneImages({1, import.height, import.width})) {
        constexpr int kMaxPatches = (Backbone::kMaxGridSide - 1) * (Backbone::kMaxGridSide - 1);  // Rounding adds some.
        const auto [height, width] = sizeForPatches(import.height, import.width, kMaxPatches);
        import.height = height;
        import.width = width;
    }
    const bool isWorthTheTime = 2 * import.height * import.width >= 3 * area;
    if (!isWorthTheTime || !checkBackboneImages({1, import.height, import.width})) {
        return std::nullopt;
    }
    return detailed;
}

}  // namespace gossip

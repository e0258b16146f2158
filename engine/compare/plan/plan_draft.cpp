// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/plan/plan_draft.h"

#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/keys/keys.h"

#include <algorithm>
#include <utility>

namespace gossip::compare {

PlanDraft::PlanDraft(Json comparisonFile, std::string baseFolder, const DataLoader& load)
    : file(std::move(comparisonFile)),
      folder(std::move(baseFolder))
{
    if (load) {
        datasets.emplace(load);
    }
}

Result<void> PlanDraft::changeCommon(const Settings& settings)
{
    GOSSIP_TRY_ASSIGN(plan.scenario, plan.scenario.with(settings));
    return {};
}

bool PlanDraft::setsForAllVariants(const std::string& key) const
{
    return std::ranges::count(commonSettings, key, keyOfSetting) > 0;
}

Result<void> PlanDraft::requireRoomFor(double factor) const
{
    const double count = factor * double(variants.size());
    if (count > double(kMaxVariants)) {
        return error(GOSSIP_TEXT("This would compare %1 variants, but the limit is %2"),
                     {formatForError(count), std::to_string(kMaxVariants)});
    }
    return {};
}

Result<DatasetPtr> PlanDraft::datasetOf(const Scenario& scenario)
{
    if (!datasets) {
        return DatasetPtr();
    }
    return datasets->get(scenario);
}

bool isProtocolKey(const std::string& protocol, const std::string& key)
{
    const scenario::Key* found = scenario::findKey(key, protocol);
    return found != nullptr && found->belongsToProtocol();
}

Error setInTwoWays(const std::string& key)
{
    constexpr std::size_t kMaxShownLength = 200;
    return error(GOSSIP_TEXT("%1 is set in two ways; remove one of them"), {truncateForDisplay(key, kMaxShownLength)});
}

Result<std::string> readProtocolId(const Json& id, const std::string& path)
{
    GOSSIP_TRY(readChoice(id, path, scenario::idsOf(protocols())));
    return id.get<std::string>();
}

}  // namespace gossip::compare

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/site_policy.h"

#include "engine/core/system/system_info.h"
#include "engine/core/text/string_utils.h"

namespace gossip {

std::uint64_t defaultMemoryLimitMb()
{
    constexpr std::uint64_t kIfUnknown = 4000;
    const double total = platform::systemMemory().total;
    return total > 0.0 ? std::uint64_t(total / 2e6) : kIfUnknown;
}

LocalizedText describePolicy(const SitePolicy& policy)
{
    const auto namesOr = [](const std::vector<std::string>& names, const char* otherwise) {
        return names.empty() ? translatable(otherwise) : TextArgument(formatNameList(names));
    };
    return {GOSSIP_TEXT("Site policy: controllers %1; min_batch %2; min_steps %3; columns %4; label_columns %5; "
                        "memory_mb %6; share_lone_model %7"),
            {namesOr(policy.controllers, GOSSIP_TEXT("all with that role")), std::to_string(policy.minBatch),
             std::to_string(policy.minSteps), namesOr(policy.columns, GOSSIP_TEXT("not restricted")),
             namesOr(policy.labelColumns, GOSSIP_TEXT("only the detected one")), std::to_string(policy.memoryMb),
             policy.sharesLoneModel ? "true" : "false"}};
}

}  // namespace gossip

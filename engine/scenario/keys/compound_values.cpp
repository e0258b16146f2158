// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/keys/compound_values.h"

namespace gossip::scenario {

ValueFormat<Groups> groupsFormat(const ValueFormat<std::vector<int>>& members)
{
    return mapOf<Groups>(members, kMaxNameLength);
}

ValueFormat<std::vector<std::string>> namesFormat(std::size_t maxCount, std::size_t maxLength)
{
    return distinctListOf(textOf(1, maxLength), maxCount);
}

}  // namespace gossip::scenario

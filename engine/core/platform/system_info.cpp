// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/system_info.h"

namespace gossip::platform {

std::string cpuDescription()
{
    const int cores = coreCount();
    return processorName() + ", " + std::to_string(cores) + (cores == 1 ? " core" : " cores");
}

}  // namespace gossip::platform

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/version.h"

namespace gossip {

std::string programVersion()
{
    return GOSSIP_VERSION;
}

Error newerVersionError(const std::string& name)
{
    return error(
        GOSSIP_TEXT("%1 is from a newer version of Gossip Lab, and was not changed. Update Gossip Lab to open it."),
        {name});
}

}  // namespace gossip

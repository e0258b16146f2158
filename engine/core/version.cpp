// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/version.h"

namespace gossip {

std::string programVersion()
{
    return GOSSIP_VERSION;
}

}  // namespace gossip

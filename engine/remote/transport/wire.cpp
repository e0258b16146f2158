// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/wire.h"

#include <chrono>
#include <random>

namespace gossip::transport {

double steadyS()
{
    return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

std::uint64_t randomId()
{
    std::random_device source;
    return std::uniform_int_distribution<std::uint64_t>(1)(source);
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>

namespace gossip::ui {

/// The protocols that the window lists first. The others are under "More".
inline constexpr std::array kCommonProtocols = {"gosgd",     "update-gossip", "local-sgd",
                                                "allreduce", "easgd",         "isolated"};

}  // namespace gossip::ui

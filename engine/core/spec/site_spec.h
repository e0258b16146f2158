// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/link.h"

#include <optional>

/// The `pc` and `sites` sections of a scenario: how the PCs behave, and what a site has of its own.
namespace gossip {

/// How the PC of a site behaves, from best to worst. Checkpoints and wire messages store the numeric values.
enum class PcKind { alwaysOn, slow, busy, switchedOff };

/// The PCs of all sites (`pc`). The server is always on. A share is one of the time, and a length is a mean.
struct PcSpec {
    PcKind kind = PcKind::alwaysOn;
    double slowFactor = 4.0;  ///< Of a slow PC, and of a busy one during its spells.
    double busyShare = 0.3;
    double busyS = 3.0;
    double offShare = 0.2;
    double offS = 5.0;
};

/// The link and the PC of one site (`sites`). What is unset follows `network` and `pc`.
struct SiteSpec : LinkChange {
    std::optional<PcKind> pc = {};

    bool operator==(const SiteSpec&) const = default;
};

}  // namespace gossip

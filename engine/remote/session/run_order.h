// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <cstdint>

/// Which of two runs is the newer. A serial number alone cannot say, because it comes from one PC's clock.
namespace gossip::remote {

/// Returns true if the issuer of \p manifest knew of the run \p earlier.
bool followsRun(const RunManifest& manifest, std::uint64_t earlier);

/// A run's id and manifest.
struct RunReference {
    std::uint64_t id;
    const RunManifest& manifest;
};
/// Returns true if a process should give up the run \p current for \p offered. A run that names the other as earlier
/// wins. Otherwise the higher serial wins, except that a serial from the future loses to any other, and never
/// interrupts a run that is active.
/// \param nowS  This PC's calendar time in seconds since 1970.
bool replacesRun(RunReference offered, RunReference current, bool isCurrentActive, double nowS);

}  // namespace gossip::remote

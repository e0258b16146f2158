// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace gossip::test {

/// How long a test waits for a condition. Under ThreadSanitizer on an older PC, a run can take over a minute.
inline constexpr int kPatienceMs = 240000;

}  // namespace gossip::test

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace gossip::test {

/// How long a test waits for a condition. Qt's default of 5 s is too short on a busy PC or under a sanitizer.
inline constexpr int kPatienceMs = 60000;

}  // namespace gossip::test

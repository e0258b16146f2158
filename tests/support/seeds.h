// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <algorithm>

namespace gossip::test {

/// Returns how many of \p wanted random cases to run. GOSSIP_TEST_SEEDS limits the number, to keep sanitizer runs
/// short.
inline int seeds(int wanted)
{
    const int most = qEnvironmentVariableIntValue("GOSSIP_TEST_SEEDS");
    return most > 0 ? std::min(most, wanted) : wanted;
}

}  // namespace gossip::test

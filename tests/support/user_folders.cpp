// SPDX-License-Identifier: GPL-3.0-or-later
// A test that is started without CTest must not use the developer's backbones and caches either.
#include "engine/core/platform/process.h"

#include <cstdlib>

namespace {

[[gnu::constructor]] void useFoldersOfTheBuild()
{
#ifdef _WIN32
    gossip::prepareProcess();
    _putenv_s("LOCALAPPDATA", GOSSIP_BIN_DIR "/../tests/user_data");
#else
    setenv("XDG_DATA_HOME", GOSSIP_BIN_DIR "/../tests/user_data", 0);
    setenv("XDG_CACHE_HOME", GOSSIP_BIN_DIR "/../tests/user_cache", 0);
    setenv("XDG_DATA_DIRS", "/usr/share", 0);
#endif
}

}  // namespace

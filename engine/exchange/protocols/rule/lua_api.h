// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// lua.hpp declares C linkage, which is wrong for a Lua that was compiled as C++.
#ifdef GOSSIP_LUA_IS_C
#include <lua.hpp>
#else
#include <lauxlib.h>
#include <lua.h>
#include <lualib.h>
#endif

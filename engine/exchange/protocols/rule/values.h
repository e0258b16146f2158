// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/exchange/protocols/rule/sandbox.h"

#include <span>
#include <string>

/// The values of a rule: numbers, vectors and tables. Vectors are immutable and live in Lua's memory, where its
/// collector and the sandbox's limit see them. Nothing here depends on addresses or on Lua's order of keys.
///
/// All functions must be called within Sandbox::run(). `at` is an index into Lua's stack.
namespace gossip::rule {

/// Defines the operators of vectors, and adds dot, norm, pairs, ipairs and math to the table on top of the stack.
/// \param random  Replaces math.random.
void openValues(Sandbox& sandbox, lua_CFunction random);

/// These return the value at \p at, and fail if it is of another kind or is not finite.
/// \param neededBy  The name of the function or variable that needs the value, for the error message.
double numberAt(Sandbox& sandbox, int at, const char* neededBy);
std::span<const float> finiteVectorAt(Sandbox& sandbox, int at, const char* neededBy);

/// Pushes a copy of \p values, which must have Sandbox::vectorSize() elements.
void pushVector(Sandbox& sandbox, std::span<const float> values);

/// Returns true for the values that a checkpoint can hold.
bool isData(lua_State* lua, int at);

/// Returns the value as `print` shows it.
std::string displayText(Sandbox& sandbox, int at);

/// Saves the table on top of the stack with all that it contains, or loads into it. What was shared stays shared.
/// Saving fails if anything is not data.
void serializeTable(Sandbox& sandbox, Archive& archive);

}  // namespace gossip::rule

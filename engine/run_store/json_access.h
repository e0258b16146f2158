// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <nlohmann/json.hpp>

namespace gossip::io {

/// Returns the member \p key of \p object, or a null value if there is none or \p object is not an object.
inline const nlohmann::json& memberOrNull(const nlohmann::json& object, const char* key)
{
    static const nlohmann::json none;
    const auto found = object.find(key);
    return found != object.end() ? *found : none;
}

}  // namespace gossip::io

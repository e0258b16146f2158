// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

/// Reads numbers from JSON that may have been tampered with.
namespace gossip {

/// Returns a non-negative integer from untrusted JSON. Throws the library's exception for any other type. The library's
/// own conversion would accept values such as 1e37, which is undefined behavior.
template <class Json>
std::uint64_t jsonUnsigned(const Json& value)
{
    return value.template get_ref<const std::uint64_t&>();
}

}  // namespace gossip

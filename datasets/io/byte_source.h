// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

namespace gossip::datasets {

/// Reads a file sequentially and transparently decompresses gzip, including multi-member files. Input is untrusted:
/// only regular files are opened, and no more is decompressed than is requested.
class ByteSource {
public:
    /// Opens \p path. Fails if it is missing, not a regular file or not readable.
    static Result<std::unique_ptr<ByteSource>> open(const std::string& path);
    ~ByteSource();

    /// Fills \p bytes and returns the number of bytes read, which is less than bytes.size() only at the end of the
    /// content. Fails if the gzip data is damaged or truncated.
    Result<std::size_t> read(std::span<std::uint8_t> bytes);
    /// Returns an upper bound on the content size in bytes, for validating the sizes that headers claim.
    [[nodiscard]] std::uint64_t maxContentSize() const;

private:
    struct Impl;
    explicit ByteSource(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip::datasets

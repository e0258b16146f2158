// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

namespace gossip::datasets {

/// A file that looks like an image but has not been read yet.
struct ImageFile {
    std::string name;  ///< Path relative to the source: UTF-8, NFC, with forward slashes.
    std::uint64_t bytes = 0;
    /// Modification time in nanoseconds since 1970. Zip archives store whole seconds, so there the fraction is used to
    /// distinguish versions.
    std::int64_t modifiedNs = 0;
    std::int64_t changeTime = 0;  ///< See TreeFile::changeTime.
};

/// The images of a folder, list or archive, which are listed up front and read on demand.
class ImageFiles {
public:
    virtual ~ImageFiles() = default;
    /// Returns the files sorted by name, regardless of their order on disk. Only locateFiles() keeps a given order.
    [[nodiscard]] virtual const std::vector<ImageFile>& files() const = 0;
    /// Receives a file's index and content. It returns false to stop the visit.
    using Visitor = std::function<bool(std::size_t number, Result<std::vector<std::uint8_t>> content)>;
    /// Passes the content of the \p wanted files (ascending indices) to \p visitor on the calling thread, in whichever
    /// order is cheapest.
    /// An unreadable file is passed to the visitor as an error. An error returned by this function aborts the import.
    virtual Result<void> visit(std::span<const std::size_t> wanted, const Visitor& visitor) const = 0;
};

}  // namespace gossip::datasets

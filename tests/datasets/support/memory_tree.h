// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/file_tree.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace gossip::test {

/// An in-memory folder of user data. A file has the content that `contents` holds for its name, or is empty.
class MemoryTree final : public datasets::FileTree {
public:
    explicit MemoryTree(datasets::FileListing listing) : FileTree(std::move(listing)) {}

    std::map<std::string, std::vector<std::uint8_t>> contents;

    Result<void> visit(std::span<const std::size_t> wanted, const datasets::ImageFiles::Visitor& visitor) const override
    {
        for (const std::size_t number : wanted) {
            const auto content = contents.find(m_listing.files[number].name);
            if (!visitor(number, content == contents.end() ? std::vector<std::uint8_t>() : content->second)) {
                break;
            }
        }
        return {};
    }
};

}  // namespace gossip::test

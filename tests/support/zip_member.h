// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/zip_archive.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace gossip::test {

/// Returns the contents of one member of a zip archive, such as an .xlsx file, or an empty string if it is unreadable.
inline std::string zipMember(const std::string& path, std::string_view name)
{
    const auto archive = datasets::ZipArchive::open(path, 1000);
    if (!archive) {
        return {};
    }
    const std::vector<datasets::ZipEntry>& entries = (*archive)->entries();
    const auto member = std::ranges::find(entries, name, &datasets::ZipEntry::name);
    if (member == entries.end()) {
        return {};
    }
    const auto content = (*archive)->read(std::size_t(member - entries.begin()));
    return content ? std::string(content->begin(), content->end()) : std::string();
}

}  // namespace gossip::test

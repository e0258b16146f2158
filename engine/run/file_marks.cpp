// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/file_marks.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kFixedMarks = 7;
constexpr const char* kMoreMarksTag = "more marks";

/// Looks ahead with a copy of the archive, which leaves the original where it is.
bool isTagNext(Archive ahead)
{
    std::string text;
    ahead(text);
    return text == kMoreMarksTag;
}

}  // namespace

void serializeFileMarks(Archive& archive, std::vector<platform::FileMark>& marks)
{
    std::vector<platform::FileMark> padded = marks;
    for (std::size_t i = 0; i < kFixedMarks || (archive.isLoading() ? isTagNext(archive) : i < marks.size()); ++i) {
        if (i >= kFixedMarks) {
            std::string tag = kMoreMarksTag;
            archive(tag);
        }
        padded.resize(std::max(padded.size(), i + 1));
        archive(padded[i].size, padded[i].checksum);
    }
    if (archive.isLoading()) {
        marks = std::move(padded);
    }
}

}  // namespace gossip

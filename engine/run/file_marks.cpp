// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/file_marks.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace gossip {

namespace {

constexpr std::size_t kFixedMarks = 7;
constexpr const char* kMoreMarksTag = "more marks";

}  // namespace

void saveFileMarks(StateWriter& out, std::vector<platform::FileMark> marks)
{
    marks.resize(std::max(marks.size(), kFixedMarks));
    for (std::size_t i = 0; i < marks.size(); ++i) {
        if (i >= kFixedMarks) {
            out.text(kMoreMarksTag);
        }
        out.integer(marks[i].size);
        out.integer(marks[i].checksum);
    }
}

std::vector<platform::FileMark> loadFileMarks(StateReader& in)
{
    const auto skipTag = [&in] {
        StateReader ahead = in;  // Looking ahead with a copy leaves `in` unchanged if something else follows.
        return ahead.text() == kMoreMarksTag && in.text() == kMoreMarksTag;
    };
    std::vector<platform::FileMark> marks;
    while (marks.size() < kFixedMarks || skipTag()) {
        platform::FileMark& mark = marks.emplace_back();
        mark.size = in.integer<std::uint64_t>();
        mark.checksum = in.integer<std::uint32_t>();
    }
    return marks;
}

}  // namespace gossip

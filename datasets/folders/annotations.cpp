// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/annotations.h"

#include "datasets/io/file_names.h"

#include <gossip/core/string_utils.h>

#include <unordered_set>

namespace gossip::datasets {

std::string findAnnotationFile(std::span<const std::string> sidecars, std::span<const std::string_view> images)
{
    constexpr std::size_t kMaxImagesPerFile = 10;  // Often only the images with defects are annotated.
    std::unordered_set<std::string_view> stems;
    for (const std::string_view image : images) {
        stems.insert(stemOf(image));
    }
    std::size_t paired = 0;
    std::string example;
    for (const std::string& name : sidecars) {
        const std::string lower = toLowerAscii(name);
        const auto mentions = [&lower](const char* word) { return lower.find(word) != std::string::npos; };
        if (stems.contains(stemOf(name))) {
            example = paired++ == 0 ? name : example;
        } else if (!lower.ends_with(".txt") && (mentions("annotation") || mentions("instances") || mentions("coco"))) {
            return name;
        }
    }
    return paired * kMaxImagesPerFile >= images.size() ? example : "";
}

}  // namespace gossip::datasets

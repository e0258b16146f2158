// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <span>
#include <string>
#include <string_view>

/// Recognizes the annotation files of datasets for object detection by their names.
namespace gossip::datasets {

/// Returns one of the \p sidecars if they annotate the \p images, or an empty string. YOLO, Pascal VOC and LabelMe name
/// one file after each image, and COCO has one JSON file for all.
std::string findAnnotationFile(std::span<const std::string> sidecars, std::span<const std::string_view> images);

}  // namespace gossip::datasets

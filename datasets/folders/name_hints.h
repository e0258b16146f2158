// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <optional>
#include <string_view>

/// What the words in a folder or file name suggest. Case, character width, and other words around a known one do not
/// matter.
namespace gossip::datasets {

enum class NameHint {
    verdict,    ///< "OK", "bad_parts", 不良品
    className,  ///< "scratch", "type3", キズ
    site,       ///< "plantA", "line 2", 大阪工場
    view,       ///< "front", "cam1", 裏面
    lot,        ///< A date, or a numbered lot or part: "2024-01-05", "lot12"
    serial,     ///< Three or more digits in a row.
    container,  ///< Says only that there are images: "Imgs", "JPEGImages", "DSC"
    mask,       ///< "ground_truth", "_mask"
    thumbnail,
    overlay,    ///< "_result", "heatmap"
    unlabeled,  ///< "unlabeled", "seg_pred"
    unknown     ///< "unknown" or "thumbs", which are rarely classes.
};

bool suggests(std::string_view name, NameHint hint);

/// Returns the split that a folder name mentions: "train2017", "seg_test", "Training Set", 学習用. Unlike
/// splitFromName(), it also matches names such as "test_tube", so the folders beside it must confirm the result.
std::optional<Split> splitFromFolderName(std::string_view name);

}  // namespace gossip::datasets

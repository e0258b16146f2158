// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/preprocessing.h"

#include <cstdint>
#include <string>
#include <vector>

namespace gossip {

/// The numbers of samples that the user's corrections concern.
struct CorrectionCounts {
    std::uint32_t changed = 0;
    std::uint32_t leftOut = 0;
    std::uint32_t added = 0;

    bool operator==(const CorrectionCounts&) const = default;
};

/// The warnings and assumptions that must accompany results from a dataset.
struct DataWarnings {
    std::vector<LocalizedText> toFix = {};        ///< Open questions that have no safe answer.
    std::vector<LocalizedText> general = {};      ///< The warnings of any kind, the most harmful first.
    std::vector<LocalizedText> assumptions = {};  ///< The safe answers to open questions, and what the user confirmed.
    LocalizedText shortcut = {};                  ///< Why the result may look better than it is. It may be empty.
    LocalizedText shrinking = {};                 ///< Says how much the images are shrunk, if small defects may vanish.
    bool isSynthetic = false;
    CorrectionCounts corrections = {};  ///< Correcting only a model's mistakes flatters it.
    bool hasSpareDetail = false;        ///< True if the files have clearly more pixels than the samples.

    /// Returns true if cropping the images, or a larger size, would show the model more.
    [[nodiscard]] bool areImagesShrunk() const { return hasSpareDetail || !shrinking.text.empty(); }
};

/// How several images, such as those of three cameras, make up one part. The part has the score of its worst view.
struct ViewRule {
    /// A regular expression that finds the view in the path of an image. It is empty if only a list names the views.
    std::string pattern = {};
    int count = 1;  ///< The number of views that a complete part has.
};

/// What the import has found out about a dataset. For built-in data, most of it keeps its default.
struct ImportFindings {
    Preprocessing preprocessing = {};  ///< It is stored in the run folder and in exported models.
    ViewRule views = {};
    /// The size of the source files of the training and validation samples. A row of a table counts as an equal share
    /// of its file.
    std::uint64_t sourceBytes = 0;
    /// Tables and image lists only: the column whose cells are the class names. For classes from file names, it is the
    /// pattern.
    std::string labelColumn = {};
    /// False if the test set was drawn at random, and neither given by the source nor by the order in time.
    bool hasGivenTest = true;
    bool has16BitImages = false;
    DataWarnings warnings = {};
};

}  // namespace gossip

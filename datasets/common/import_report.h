// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What an import found in a user's images or table, and what became of each sample.
namespace gossip::datasets {

enum class SourceKind { folders, list, table, known };  ///< `known` is a standard format: IDX files or CIFAR-10.

/// The subset of a dataset that a sample is assigned to.
enum class Split { training, validation, test, excluded };

/// One file or table row, and the split that it was assigned to.
struct SampleReport {
    std::string name;        ///< Path relative to the source: UTF-8, NFC, with forward slashes.
    std::string foundClass;  ///< Class given by the source; empty if it gives none.
    int label = -1;          ///< Index into ImportReport::classNames, or -1 if excluded.
    int group = -1;          ///< Index into ImportReport::groupNames, or -1 for none.
    Split part = Split::excluded;
    std::size_t indexInSplit = 0;  ///< Index within its split of ImportResult::data.
    LocalizedText reason = {};     ///< Why the sample was excluded; empty if it is used.
    std::int64_t copyOf = -1;  ///< Index of the first sample with the same decoded content, or -1 if this is the first.
};

inline constexpr double kMaxSimilarPairDifference = 0.4;  ///< Beyond this, unrelated images match too.

/// Two images that look alike, as indices into ImportReport::samples.
struct SimilarPair {
    std::size_t one = 0;
    std::size_t other = 0;
    double difference = 0.0;  ///< 1 minus the correlation of their fine detail, up to kMaxSimilarPairDifference.
};

/// The number of samples of one class in each split.
struct ClassReport {
    std::string name;
    std::size_t training = 0;
    std::size_t validation = 0;
    std::size_t test = 0;
};

/// The number of images that have one original size, in pixels.
struct SizeReport {
    int height = 0;
    int width = 0;
    std::size_t count = 0;
};

/// A larger sample size, in pixels, for images that are shrunk too much.
struct SizeOffer {
    int height = 0;
    int width = 0;
    double factor = 0.0;     ///< ShrinkReport::factor at this size.
    double timeRatio = 0.0;  ///< Estimated training time relative to the current size, from the number of pixels.
};

/// Describes images that are scaled down so far that small defects may vanish.
struct ShrinkReport {
    int height = 0;  ///< Of a typical affected image, in original pixels.
    int width = 0;
    double factor = 0.0;      ///< Original pixels per sample pixel, along one axis.
    std::size_t example = 0;  ///< Index into ImportReport::samples of an affected image, a defect if there is one.
    std::optional<SizeOffer> offer;  ///< Absent if no much larger size is practical.
};

/// One column of a table or list, and its role.
struct ColumnReport {
    enum class Role { number, category, label, file, group, split, excluded };
    std::string name;
    Role role = Role::number;
    std::size_t missing = 0;            ///< Number of empty cells.
    std::size_t distinct = 0;           ///< Number of distinct values.
    std::vector<std::string> examples;  ///< Values of the first rows as read; every column has the same number.
    bool isPartOfLabel = false;         ///< True for one of several flags that together give the class away.
};

/// One level of the folder hierarchy, and its role.
struct FolderLevelReport {
    FolderRole role = FolderRole::ignore;
    std::size_t distinct = 0;           ///< Number of distinct folder names.
    std::vector<std::string> examples;  ///< The first few names.
};

/// Settings that answer a warning. The command line prints them as options, and the window offers a button.
struct WarningAnswer {
    LocalizedText label;                ///< The text of the button.
    std::vector<std::string> settings;  ///< Each has the form KEY=VALUE.
};

/// A problem or an assumption that the user should know about before training.
struct DataWarning {
    enum class Kind {
        unreadable,  ///< Files that look like images but cannot be read.
        copies,      ///< Exact duplicates, which are kept in the same split.
        nearCopies,
        conflict,  ///< Identical content in two classes.
        leak,      ///< Identical content, or one lot, in both training and test data.
        smallClass,
        tooFewSamples,  ///< Too few defects, or samples of a class, to learn from or to test with.
        shrunkImages,   ///< Small defects may vanish in scaling; see ImportReport::shrinking.
        emptyClass,
        shortcut,       ///< Brightness, size or date alone predicts the class.
        tellingColumn,  ///< Target leakage: a single column predicts the label.
        rowNumber,      ///< A column that only numbers or identifies the rows.
        ambiguous,      ///< The source can be read in two plausible ways, and the user should choose.
        labels,         ///< Labels are blank, were merged, or name no known good class.
        oddCells,       ///< Cells of a numeric column that are not plain measurements.
        ignoredData,    ///< Content that is not used, such as masks or further pages of an image.
        assumed         ///< An automatic choice, such as the encoding, the decimal separator or the class column.
    };
    Kind kind = Kind::assumed;
    bool serious = false;  ///< True if the results would be misleading.
    LocalizedText text;
    std::vector<std::size_t> samples = {};  ///< Indices into ImportReport::samples; the members of a pair are adjacent.
    /// For a question about the folders: the values of ImportSpec::levels that answer it. The first one is in use.
    std::vector<std::vector<FolderRole>> readings = {};
    std::vector<WarningAnswer> answers = {};  ///< The last arguments of `text` are their options; see withAnswers().
};

/// Everything that an import found in a source and decided about it.
struct ImportReport {
    SourceKind kind = SourceKind::folders;
    std::string source;  ///< The path as given in the scenario.
    std::vector<std::string> foundClasses;
    std::vector<std::string> classNames;  ///< Class names after merging.
    std::vector<std::string> groupNames;
    std::vector<ClassReport> classes;
    std::vector<SizeReport> sizes;          ///< Original image sizes, most frequent first.
    std::optional<ShrinkReport> shrinking;  ///< Present if there is a warning of the kind `shrunkImages`.
    std::vector<FolderLevelReport> levels;  ///< For images in folders, from the outermost level.
    std::string classPattern;               ///< The pattern in use, if file names give the classes.
    std::vector<ColumnReport> columns;
    std::optional<TextFormat> text;  ///< The format in which a table or list was read, with every "auto" resolved.
    std::vector<SampleReport> samples;
    /// The images that are most like another one, closest first, whether or not they count as near duplicates.
    std::vector<SimilarPair> similarPairs;
    bool isSplitByTime = false;
    std::vector<DataWarning> warnings;
    std::size_t passedOver = 0;  ///< Number of irrelevant files skipped, such as Thumbs.db and readme files.
    std::string goodClass;       ///< The non-defective class; empty if none is known.
    /// A scenario that is ready to run; see proposeScenario().
    Scenario proposal;
};

}  // namespace gossip::datasets

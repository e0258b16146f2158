// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The values that the steps of an import pass on. The steps are: scan the source, make the manifest by applying the
/// roles of its folders or columns, decode the images, and split and check the samples.
namespace gossip::datasets {

enum class SourceKind { folders, list, table, known };  ///< `known` is a standard format: IDX files or CIFAR-10.

/// The subset of a dataset that a sample is assigned to.
/// The order matters: where copies or the samples of one part lie in several splits, the later split wins.
enum class Split { training, validation, test, excluded };

/// One image or table row.
/// A site is a place, such as a factory, that trains on its own samples. A part is the physical object, or the lot,
/// that several samples show. A view is one of the images that different cameras take of a part.
struct Sample {
    /// The path relative to the source (UTF-8, NFC, with forward slashes), or the name of the row. It is unique.
    std::string name;
    std::string foundClass = {};  ///< The cleaned class name, before classes are merged.
    std::string site = {};        ///< The cleaned site name. Either all usable samples have one, or none has.
    std::string part = {};        ///< The samples of one part or lot stay in one split. Empty if it stands alone.
    std::optional<Split> givenSplit = {};
    LocalizedText reason = {};      ///< Why the sample is not used; empty if it is.
    std::uint64_t contentHash = 0;  ///< Equal for duplicates. Images get it when they are decoded.
    std::uint64_t bytes = 0;        ///< The size of the file, or a row's share of its table.
    /// Equal for rows with the same inputs. Such rows are duplicates, and share `contentHash`, only if their columns
    /// have so many values that a match by chance is unlikely. Rows of three yes/no columns, for example, are not.
    std::uint64_t cellHash = 0;
    std::string view = {};    ///< The camera or side that the image shows; empty unless its part has several.
    std::string viewOf = {};  ///< Equal for the views of one part, which get one verdict. Empty without a view.

    // The remaining members are set by buildDataset().
    int label = -1;  ///< Index into ImportReport::classes, or -1 if the sample is not used.
    Split split = Split::excluded;
    std::size_t indexInSplit = 0;  ///< Index within its split of the dataset.

    [[nodiscard]] bool isUsable() const { return reason.text.empty(); }
    /// Returns true if the sample is part of the dataset. It is false until the labels have been assigned.
    [[nodiscard]] bool isUsed() const { return label >= 0; }
    [[nodiscard]] bool isView() const { return !viewOf.empty(); }
};

/// One level of the folder hierarchy, and its role.
struct FolderLevel {
    FolderRole role = FolderRole::ignore;
    std::size_t distinct = 0;           ///< Number of distinct folder names.
    std::vector<std::string> examples;  ///< The first few names.
    /// True if it has its role only as long as the settings leave the part open, so that it must be stored with that.
    bool dependsOnOpenPart = false;
};

/// One column of a table or list, and its role.
struct Column {
    /// A product column names the type of a part, such as "M6" or "M8". A study measures the numeric columns from the
    /// nominal values of that type, which are the means of its good parts.
    /// The roles of the model's inputs come first, which isInput() relies on.
    enum class Role { number, category, product, label, file, site, part, split, unused };
    std::string name;
    Role role = Role::number;
    LocalizedText reason = {};  ///< Why the column is unused, unless the user has said so.

    [[nodiscard]] bool isInput() const { return role <= Role::product; }
};

/// Some fields of the names of images, in ascending order. The folder is 0, and the file name begins with 1.
using FieldNumbers = std::vector<std::size_t>;

/// Shows which fields of the names of images identify the part.
struct NameFields {
    /// A few names, cut into equally many fields. There are none if the names cannot be cut, or if folders or a list
    /// give the parts.
    std::vector<std::vector<std::string>> examples = {};
    FieldNumbers part = {};      ///< Empty if the names give no part, or if a regular expression finds it.
    LocalizedText meaning = {};  ///< A sentence on the parts that the names give; empty if they give none.
    std::string pattern = {};    ///< The value of `dataset.import.part_pattern` for them, unless it is an expression.
};

/// How a source is read. It is known even if no dataset can be made with these roles, so that they can be changed.
struct Layout {
    SourceKind kind = SourceKind::folders;
    std::vector<FolderLevel> levels = {};  ///< For images in folders, from the outermost level.
    std::string classPattern = {};         ///< The pattern in use, if file names give the classes.
    NameFields names = {};                 ///< For images.
    // The rest is for lists and tables.
    std::vector<Column> columns = {};
    TextFormat text = {};                  ///< With every "auto" resolved.
    std::vector<std::string> sheets = {};  ///< Empty unless the file is a workbook.
    /// The first rows of the (first) file as cells, from row 1, so including the header and what is above it.
    std::vector<std::vector<std::string>> preview = {};
};

/// Something that only the user can know. A question is asked until the settings answer it.
/// To block means that the question is listed in DataWarnings::toFix; a safe one is only listed as an assumption.
struct Question {
    enum class Kind {
        classColumn,
        classes,
        sites,
        goodClass,
        timeOrder,
        part,
        masks,
        similarImages,
        leak,
        format,
        crop
    };
    struct Choice {
        LocalizedText label;                ///< The text of the button.
        std::vector<std::string> settings;  ///< As for `--set`: each has the form KEY=VALUE.
    };
    Kind kind = Kind::sites;
    LocalizedText text;           ///< Such as "Are these folders sites?"
    LocalizedText detail;         ///< What was found, and why the answer matters.
    std::vector<Choice> choices;  ///< The first is in use until the question is answered.
    bool isSafe = false;          ///< True if the first choice cannot mislead, so the question does not block.
    std::vector<std::size_t> samples = {};  ///< Indices of samples that illustrate the question.
    /// States the first choice in a sentence. A safe question needs it if its text cannot be understood by itself.
    LocalizedText assumption = {};
    ImageArea area = {};  ///< The rectangle to draw on its samples, unless it is the whole image.
};

/// A problem with the data that the user should know about before training.
struct DataWarning {
    /// From the most harmful to the least.
    enum class Kind {
        leak,           ///< Identical content, or one part, in both training and test data.
        conflict,       ///< Identical content in two classes or sites, or sites without a common class.
        shortcut,       ///< Brightness, size or date alone predicts the class.
        unusedSamples,  ///< Files or rows that cannot be used.
        tooFewSamples,  ///< Too few samples of a class to learn from or to test with.
        shrunkImages,   ///< Small defects may vanish in scaling.
        changedData,    ///< Cells were filled in, spellings were merged or pixel values were clipped.
        unusedData      ///< Columns, files or pages that are not used.
    };
    Kind kind = Kind::unusedData;
    bool serious = false;  ///< True if the results would be misleading.
    LocalizedText text;
    std::vector<std::size_t> samples = {};        ///< Indices of the samples concerned.
    std::optional<Question::Choice> remedy = {};  ///< Settings that ease the problem, if there are any.
};

/// The result of applying the roles to a source: one sample per image or row, in the order of the source.
struct Manifest {
    std::vector<Sample> samples;
    std::vector<Question> questions = {};
    std::vector<DataWarning> warnings = {};
    std::string viewPattern = {};  ///< The pattern in use, if paths give the views of a part.
    bool isUnsorted = false;       ///< True if nothing gives the images a class, so that all have kDefaultGoodClass.
};

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/dataset_spec.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/image_area.h"

#include <array>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// The section `dataset.import` of a scenario. Only the code that reads its options includes this header.
namespace gossip {

inline constexpr std::size_t kMaxPartPatternLength = 200;

enum class ImportColor { automatic, gray, rgb };
enum class ImportRange { automatic, full };
enum class MissingValues { fill, drop };
/// What the folders at one depth stand for. `label` is the class; the images of a `part` stay in one split.
/// A `kind` of defect replaces the class of the images that have such a folder and are not good.
enum class FolderRole { site, split, label, part, ignore, kind };

/// Class names, each with the names of the source classes that are merged into it.
using MergedClasses = std::vector<std::pair<std::string, std::vector<std::string>>>;

/// How to parse a table or an image list. With "auto", the setting is proposed from the file.
struct TextFormat {
    std::string encoding = "auto";   ///< "UTF-8", "UTF-16" or "CP932".
    std::string separator = "auto";  ///< The cell separator: ",", ";" or "tab".
    std::string decimal = "auto";    ///< The decimal sign: "." or ",".
    int headerRow = 0;               ///< The row that names the columns, counted from 1; 0 proposes it.
    std::string sheet = {};          ///< The sheet of a workbook; if empty, it is proposed.

    bool operator==(const TextFormat&) const = default;
};

/// As a column, a pattern, the image list or the good class of an ImportSpec, this says that there is none, while an
/// empty text leaves it open. As the label of a sample in a review or a correction, it means "leave the sample out".
inline constexpr const char* kNone = "(none)";

inline constexpr std::size_t kMaxCategories = 32;  ///< Per column; less frequent values share one "other" category.
/// In a list of ImportSpec::categories, this stands for all values that are not listed.
inline constexpr const char* kOtherCategories = "*";

/// How the images or tables of a user dataset are converted to samples. Column, class and file names are UTF-8.
///
/// A setting that is left open is "proposed": the import derives it from the data. A "part" is one inspected piece. It
/// may have several samples, such as images from different sides (its "views"), which all stay in one split.
struct ImportSpec {
    int height = 0;  ///< Sample height in pixels. If height and width are 0, the size is derived from the data.
    int width = 0;
    ImportColor color = ImportColor::automatic;
    ImageArea crop;                  ///< The part of each image that is used. It is cut out before scaling.
    ImportFit fit = ImportFit::pad;  ///< How images with a different aspect ratio are fitted.
    /// With `automatic`, 10- and 12-bit data in 16-bit files are scaled by the range that the whole dataset uses.
    ImportRange range = ImportRange::automatic;
    /// If not empty, the two pixel values that become black and white in images of more than 8 bits. It takes
    /// precedence over `range`.
    std::vector<double> pixelRange;
    /// The role of each folder level, from the outermost. If empty, the roles are proposed from the names.
    std::vector<FolderRole> levels;
    /// A regular expression for file names, whose single capture group yields the class. It may be empty.
    std::string classPattern;
    /// The fields of the names that identify the part, such as "field2" or "folder+field1", or such an expression.
    std::string partPattern;
    /// True for the stored work of version 3.1 or 4.0 with a partPattern of its own. Those versions dealt each site's
    /// parts to the folds alone, even if another site had the same part.
    bool hasFoldsBySite = false;
    /// A regular expression that finds the view in the path of an image. Images whose paths differ only in its last
    /// match are views of one part. If it is empty, it is proposed. With kNone, every image is a part of its own.
    std::string viewPattern;
    Answer skipMasks = Answer::unanswered;      ///< Whether the files that are named like masks are left out.
    Answer filesAreSites = Answer::unanswered;  ///< For several tables: whether each file is one site.
    std::string list;  ///< The CSV list of the images, relative to the source. It may be empty or kNone.
    /// The columns of a list or table that have a role. An empty name is proposed, and kNone means that there is none.
    std::string fileColumn;
    std::string labelColumn;
    std::string siteColumn;
    std::string partColumn;
    std::string splitColumn;    ///< With kNone, a split that folders or the names of tables give is ignored too.
    std::string productColumn;  ///< For tables: the column that names the type of each part, such as "M6" or "M8".
    std::vector<std::string> leaveOut;  ///< Table columns that are not used as features.
    /// Table columns that the user has confirmed as legitimate features, although they look like a leak or an ID.
    std::vector<std::string> confirmed;
    /// The table columns that are used as features, in this order. If empty, they are detected. With them, the encoding
    /// of a table does not depend on the layout and the text format of its file.
    std::vector<std::string> columns;
    /// The categories of text columns, by column name. A column that is not listed gets those that occur in it. The
    /// first category replaces empty cells. Other values are refused unless the list includes kOtherCategories.
    std::vector<std::pair<std::string, std::vector<std::string>>> categories;
    /// The numbers that replace missing cells, by column name. A column that is not listed gets its median.
    std::map<std::string, double> fill;
    MissingValues missing = MissingValues::fill;
    TextFormat text;
    /// Merges source classes and drops those not listed. If empty, all classes are kept unchanged.
    MergedClasses classes;
    std::vector<std::string> exclude;  ///< Files to skip, relative to the source.
    std::string goodClass;             ///< The defect-free class or kNone. If empty, it is proposed from the names.
    std::string corrections;           ///< The path of a list of corrected labels; see datasets::Corrections.
    /// If not empty, the names of the only images or rows that are read, as if the source had no others. It has no
    /// scenario key: a study on several PCs sets it to read the samples of a consent from a source that has grown.
    std::set<std::string> only;
};

template <>
struct EnumNames<ImportColor> {
    static constexpr std::array<std::pair<ImportColor, const char*>, 3> kAll{
        {{ImportColor::automatic, "auto"}, {ImportColor::gray, "gray"}, {ImportColor::rgb, "rgb"}}};
};

template <>
struct EnumNames<ImportFit> {
    static constexpr std::array<std::pair<ImportFit, const char*>, 3> kAll{
        {{ImportFit::pad, "pad"}, {ImportFit::stretch, "stretch"}, {ImportFit::cut, "cut"}}};
};

template <>
struct EnumNames<ImportRange> {
    static constexpr std::array<std::pair<ImportRange, const char*>, 2> kAll{
        {{ImportRange::automatic, "auto"}, {ImportRange::full, "full"}}};
};

template <>
struct EnumNames<MissingValues> {
    static constexpr std::array<std::pair<MissingValues, const char*>, 2> kAll{
        {{MissingValues::fill, "fill"}, {MissingValues::drop, "drop"}}};
};

template <>
struct EnumNames<FolderRole> {
    static constexpr std::array<std::pair<FolderRole, const char*>, 6> kAll{{{FolderRole::site, "site"},
                                                                             {FolderRole::split, "split"},
                                                                             {FolderRole::label, "class"},
                                                                             {FolderRole::kind, "kind"},
                                                                             {FolderRole::part, "part"},
                                                                             {FolderRole::ignore, "ignore"}}};
};

}  // namespace gossip

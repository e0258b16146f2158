// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

/// The `dataset` section of a scenario: which data is used, and how it is imported, split and partitioned.
namespace gossip {

enum class PartitionKind { iid, dirichlet, shards, labels, quantity, groups, sites };
enum class ImportKind { automatic, folders, list, table };
enum class ImportColor { automatic, gray, rgb };
enum class ImportFit { pad, stretch, cut };
enum class ImportRange { automatic, full };
enum class MissingValues { fill, drop };
enum class SplitKind { given, random, group, time };
enum class GroupSource { column, folder, pattern };
/// What the folders at one depth stand for. `label` is the class; the images of a `part` stay in one split.
enum class FolderRole { site, split, label, part, ignore };

/// Named lists of worker indices, in the order in which they were written.
using Groups = std::vector<std::pair<std::string, std::vector<int>>>;

/// How the training set is divided among the workers (`dataset.partition`).
struct PartitionSpec {
    PartitionKind kind = PartitionKind::iid;
    double alpha = 0.5;       ///< For `dirichlet`: the concentration; smaller values are more skewed.
    int shardsPerWorker = 2;  ///< For `shards`.
    int labelsPerWorker = 2;  ///< For `labels`.
    double exponent = 1.0;    ///< For `quantity`: the share of worker k is proportional to (k+1)^-exponent.
    Groups classes;           ///< For `groups`: maps a group name to the classes that the group holds.
    /// Manual assignments, valid with any kind: maps a class to the workers that share it, replacing the assignment
    /// made by `kind`.
    std::map<int, std::vector<int>> holders;
};

/// Class names, each with the names of the source classes that are merged into it.
using MergedClasses = std::vector<std::pair<std::string, std::vector<std::string>>>;

/// How to parse a CSV table or image list. The value "auto" means that the setting is detected.
struct TextFormat {
    std::string encoding = "auto";   ///< An encoding name known to iconv, such as UTF-8 or CP932.
    std::string separator = "auto";  ///< The cell separator: ",", ";", "|", "tab" or "space".
    std::string decimal = "auto";    ///< The decimal separator: "." or ",".
    std::string header = "auto";     ///< Whether the first row holds the column names: "yes" or "no".
    std::string sheet = {};          ///< The sheet of a workbook; if empty, it is detected.
};

inline constexpr std::size_t kMaxCategories = 32;  ///< Per column; less frequent values share one "other" category.
/// In a list of ImportSpec::categories, this stands for all values that are not listed.
inline constexpr const char* kOtherCategories = "*";

/// How the images or tables of a user dataset are converted to samples. Column, class and file names are UTF-8.
struct ImportSpec {
    ImportKind kind = ImportKind::automatic;
    int height = 0;  ///< Sample height in pixels. If height and width are 0, the size is derived from the data.
    int width = 0;
    ImportColor color = ImportColor::automatic;
    ImportFit fit = ImportFit::pad;  ///< How images with a different aspect ratio are fitted.
    /// With `automatic`, 10- and 12-bit data in 16-bit files are scaled by the range that the whole dataset uses.
    ImportRange range = ImportRange::automatic;
    /// If not empty, the two pixel values that become black and white in images of more than 8 bits. It takes
    /// precedence over `range`.
    std::vector<double> pixelRange;
    /// The role of each folder level, from the outermost. If empty, the roles are proposed from the names.
    std::vector<FolderRole> levels;
    /// A regular expression for file names whose single capture group yields the class. If empty, classes are taken
    /// from file names only if the folders give none.
    std::string classPattern;
    std::string list;        ///< The label list, relative to the source. If empty, it is searched for.
    std::string fileColumn;  ///< For lists and tables. An empty column name is detected automatically.
    std::string labelColumn;
    std::string groupColumn;
    std::string splitColumn;
    std::vector<std::string> leaveOut;  ///< Table columns that are not used as features.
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
    std::string goodClass;  ///< The defect-free class. If empty, it is detected by its name, and there may be none.
};

/// How a user dataset is split into training, validation and test samples. The split depends only on the sample names
/// and on `seed`, never on the run's seed. A standard dataset uses only `validationShare` and `seed`.
struct SplitSpec {
    /// `given` follows the source's folders or split column, and is random where they specify nothing, except that a
    /// time series is then split by time.
    SplitKind kind = SplitKind::given;
    double testShare = 0.2;
    double validationShare = 0.0;
    std::uint64_t seed = 1;
    /// For `group`: identifies the samples that must stay in the same split.
    GroupSource groupFrom = GroupSource::folder;
    std::string pattern;  ///< A regular expression for file names whose single capture group yields the group name.
    /// Keeps near duplicates, including flipped and rotated copies, and known parts or lots in one split.
    bool keepSimilarTogether = true;
    std::string timeColumn;  ///< For `time`: the column that orders the rows. If empty, it is detected.
};

/// Parameters of the synthetic dataset "surface".
struct SurfaceSpec {
    int count = 3000;  ///< Number of images, training and test combined.
    int sites = 3;
    double noise = 0.01;     ///< Standard deviation of the sensor noise, as a fraction of full brightness.
    double imbalance = 1.0;  ///< Number of defect-free images per defective image.
};

/// The dataset of a run and how it is prepared (`dataset`).
struct DatasetSpec {
    std::string id = "fashion-mnist";
    std::string path;    ///< Directory or archive of a dataset. If empty, `id` selects one from the catalog.
    int trainLimit = 0;  ///< Maximum number of training images to use; 0 uses all.
    int testLimit = 0;
    PartitionSpec partition;
    double labelNoise = 0.0;  ///< Fraction of training labels that are replaced by a random other class.
    std::map<int, double> labelNoiseByWorker;  ///< Replaces `labelNoise` for individual workers.
    ImportSpec import;
    SplitSpec split;
    SurfaceSpec surface;
    /// For a user dataset: the model's classes in order, including any that have no samples here. If empty, the classes
    /// found in the data are used.
    std::vector<std::string> classes;
    /// Mean and standard deviation of each channel or feature. If empty, they are computed from the data.
    std::vector<std::array<double, 2>> scaling;
};

}  // namespace gossip

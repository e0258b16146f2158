// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

/// The `dataset` section of a scenario: which data is used, and how it is imported, split and partitioned.
namespace gossip {

/// data::partition() in engine/learning/data/partition.h describes each kind.
enum class PartitionKind { iid, dirichlet, shards, labels, quantity, groups, sites, regions };
enum class PointsShape { spiral, rings, clusters, drawn };
/// The user's answer to a question of the import.
enum class Answer { unanswered, yes, no };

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
};

struct ImportSpec;

/// Holds an ImportSpec by value, as std::indirect of C++26 does, but needs only its declaration. Nearly every source
/// includes this header, and so would otherwise be compiled again whenever an option of the import changes.
class IndirectImportSpec {
public:
    IndirectImportSpec();
    IndirectImportSpec(const IndirectImportSpec& other);
    IndirectImportSpec& operator=(const IndirectImportSpec& other);
    ~IndirectImportSpec();

    ImportSpec& operator*() { return *m_value; }
    const ImportSpec& operator*() const { return *m_value; }
    ImportSpec* operator->() { return m_value.get(); }
    const ImportSpec* operator->() const { return m_value.get(); }

private:
    std::unique_ptr<ImportSpec> m_value;  ///< Never null.
};

/// How a user dataset is split into training, validation and test samples. A split that the source gives is kept. The
/// split depends only on the data and these settings, never on the run's seed. A standard dataset uses only
/// `validationShare` and `seed`.
struct SplitSpec {
    double testShare = 0.2;
    double validationShare = 0.0;  ///< A share of the training data.
    std::uint64_t seed = 1;
    /// Whether near duplicates count as one part. They do unless the answer is no.
    Answer keepSimilarTogether = Answer::unanswered;
    /// For tables: whether the rows are in time order. If so, the last rows of each site are tested.
    Answer isInTimeOrder = Answer::unanswered;
    /// If it is not 0, the run is that fold of a study, counted from 1. It then has the test set and the model of that
    /// fold; see study_fold.h.
    int fold = 0;
};

/// Parameters of the synthetic dataset "surface".
struct SurfaceSpec {
    int count = 3000;  ///< Number of images, training and test combined.
    int sites = 3;
    double noise = 0.01;     ///< Standard deviation of the sensor noise, as a fraction of full brightness.
    double imbalance = 1.0;  ///< Number of defect-free images per defective image.
};

/// The id of the playground's dataset: points of two classes in the square from -1 to 1.
inline constexpr const char* kPointsId = "points";
inline constexpr std::size_t kMaxDrawnPoints = 2000;

struct LabeledPoint {
    double x = 0.0;
    double y = 0.0;  ///< It grows upward.
    int label = 0;   ///< 0 or 1.

    bool operator==(const LabeledPoint&) const = default;
};

/// Parameters of the dataset kPointsId.
struct PointsSpec {
    PointsShape shape = PointsShape::spiral;
    std::vector<LabeledPoint> drawn;  ///< For PointsShape::drawn.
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
    IndirectImportSpec import;                 ///< See import_spec.h.
    SplitSpec split;
    SurfaceSpec surface;
    PointsSpec points;
    /// For a user dataset: the model's classes in order, including any that have no samples here. If empty, the classes
    /// found in the data are used.
    std::vector<std::string> classes;
    /// Mean and standard deviation of each channel or feature. If empty, they are computed from the data.
    std::vector<std::array<double, 2>> scaling;

    [[nodiscard]] bool isPoints() const { return id == kPointsId && path.empty(); }
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/review/review.h"
#include "engine/study/study_model.h"

#include <future>
#include <map>

/// The parts of a review that read the user's files. They block, and any thread may call them.
namespace gossip {

struct PredictedFiles {
    PredictedSamples predictions;
    std::vector<LocalizedText> problems;  ///< One for each file or row that cannot be classified, and for each note.
    bool usesSiteOfBatch = false;         ///< False if every sample is a row that names one of the study's sites.
};

/// Groups \p paths by their site. A path belongs to a site if one of its last three components has that site's name,
/// and is otherwise listed under an empty name. A folder that holds only folders of sites is replaced by these.
std::map<std::string, std::vector<std::string>> sortBySite(const std::vector<std::string>& paths,
                                                           const std::vector<std::string>& sites);

/// Files, folders and archives, and the model of their site. A row that names its site gets the model of that one.
struct NewFiles {
    StudyModel model;
    std::vector<std::string> paths;
};

/// Classifies the files exactly as the exported models do. If \p progress cancels, it returns the answers so far, and
/// no error.
Result<PredictedFiles> predictFiles(const Study& study, const std::string& folder, const std::vector<NewFiles>& batches,
                                    const datasets::LoadProgress& progress);

/// The original images of the samples that a review had when this object was made. Copies share the list of files,
/// which is made on the first read.
class ReviewImages {
public:
    explicit ReviewImages(const Review& review);

    struct Original {
        enum class State { present, missing, changed };
        State state = State::missing;
        ImageShape shape = {};
        std::vector<std::uint8_t> pixels = {};  ///< Planar. Empty unless it is the image that the model saw.
    };
    /// Calls \p receive once for each of \p indices, in any order, until it returns false.
    /// \param side  Larger images are scaled down until their longer side has this many pixels.
    void read(std::vector<std::size_t> indices, int side,
              const std::function<bool(std::size_t index, Original original)>& receive) const;

private:
    std::shared_future<std::shared_ptr<const datasets::ImageFiles>> m_files;
    std::vector<std::uint64_t> m_contents;
    Preprocessing m_preprocessing;
};

}  // namespace gossip

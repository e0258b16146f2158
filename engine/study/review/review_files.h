// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/study/review/review.h"
#include "engine/study/study_model.h"

#include <future>
#include <map>

/// The parts of a review that read the user's files. They block, and any thread may call them.
namespace gossip {

struct JudgedFiles {
    JudgedSamples judged;
    std::vector<LocalizedText> problems;  ///< One for each file or row that cannot be judged, and for each note.
};

/// Sorts \p paths by the site that a folder among their last three names, or each of their subfolders, is named after.
/// The others are listed under an empty name.
std::map<std::string, std::vector<std::string>> sortBySite(const std::vector<std::string>& paths,
                                                           const std::vector<std::string>& sites);

/// Files, folders and archives, and the model of their site.
struct NewFiles {
    StudyModel model;
    std::vector<std::string> paths;
};

/// Judges the files exactly as the exported models do.
Result<JudgedFiles> judgeFiles(const Study& study, const std::string& folder, const std::vector<NewFiles>& batches,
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
        std::vector<std::uint8_t> pixels = {};  ///< Planar. Empty unless it is the image that was judged.
    };
    /// Calls \p receive once for each of \p indices, in any order, until it returns false.
    /// \param side  Larger images are scaled down until their longer side has this many pixels.
    void read(std::vector<std::size_t> indices, int side,
              const std::function<bool(std::size_t index, Original original)>& receive) const;

private:
    std::shared_future<std::shared_ptr<const datasets::ImageFiles>> m_files;
    std::vector<std::uint64_t> m_contents;
    std::string m_preprocessing;
};

}  // namespace gossip

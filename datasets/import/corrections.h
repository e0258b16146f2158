// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/images/image_source.h"
#include "datasets/images/sources/located_files.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/data/dataset.h"

#include <map>

/// The labels that a user has corrected. They are kept in one CSV list, so that the user's files stay as they are.
namespace gossip::datasets {

/// One row of the list: the true class of a sample, or of a new image that is added to the data.
struct Correction {
    FileLocation location;  ///< The name of the sample. Only a new image, which is not among the data, has a source.
    std::string label;      ///< The true class, or kNone if the sample is left out.
    std::string was = {};   ///< The class with which it was first studied; empty if it is not known.
    std::string site = {};  ///< Of a new image.

    [[nodiscard]] bool isForNewImage() const { return !location.source.empty(); }
    [[nodiscard]] bool leavesOut() const { return label == kNone; }
    /// Returns false if it confirms a label, or gives a new image its first.
    [[nodiscard]] bool isChange() const
    {
        const bool isFirstLabel = isForNewImage() && was.empty();
        return label != was && !isFirstLabel;
    }
};

/// A correction belongs to a Sample::contentHash, so it follows a file that is renamed or copied, and never applies to
/// another image that takes its name. Only a row that a user has written without the hash has 0 and a name instead.
using CorrectionKey = std::pair<std::uint64_t, std::string>;
using Corrections = std::map<CorrectionKey, Correction>;

/// Reads an untrusted list. A single invalid row fails it, because skipping the row would lose a correction. Blocks.
Result<Corrections> readCorrections(const std::string& path);
/// Writes atomically. Blocks.
Result<void> writeCorrections(const Corrections& corrections, const std::string& path);
/// Returns null if the sample has no correction.
const Corrections::value_type* findCorrection(const Corrections& corrections, std::uint64_t content,
                                              const std::string& name);

/// Returns the class that the samples of the class \p found become, which is \p found unless it is merged.
std::string mergedClassOf(const std::string& found, const MergedClasses& merged);

/// Appends the confirmed new images to \p scan.
void addNewImages(ImageScan& scan, const Corrections& corrections);
/// Changes the found classes of the samples, which must have their hashes, and warns of corrections that fit none.
/// \param options  Receives the samples to exclude and, if classes are merged, the new classes.
CorrectionCounts applyCorrections(const Corrections& corrections, ImportReport& report, ImportSpec& options);

}  // namespace gossip::datasets

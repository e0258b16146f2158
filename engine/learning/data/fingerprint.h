// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::data {

/// Returns a 64-bit checksum of the pixels of each image, in the order of \p images. It is the same on every processor.
/// The result is empty for a table.
std::vector<std::uint64_t> imageChecksums(const LabeledSamples& images);

/// Identifies a dataset by its contents, regardless of its location: sizes, class names and a CRC-32 of all samples,
/// labels and sites. Nothing else decides whether two runs had the same data.
class DatasetFingerprint {
public:
    /// Creates the empty fingerprint of a run without data.
    DatasetFingerprint() = default;
    /// Reads all samples once, at more than 1 GB/s.
    explicit DatasetFingerprint(const Dataset& dataset);

    /// Checks that \p current matches this fingerprint of the run in \p folder. The error describes the difference.
    /// Only the fields that both have are compared, so an empty fingerprint matches any other.
    [[nodiscard]] Result<void> verifyMatches(const DatasetFingerprint& current, const std::string& folder) const;
    /// Returns a one-line description for summary.json, or an empty string if there is no data.
    [[nodiscard]] std::string str() const;
    /// Returns the part of a result of str() that describes the test samples, or an empty string if it has none.
    [[nodiscard]] static std::string testSamplesIn(const std::string& description);
    void serialize(Archive& archive);

private:
    std::vector<std::string> m_fields;  ///< One entry for each of kFingerprintFields, or empty.
};

}  // namespace gossip::data

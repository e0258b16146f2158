// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/common/load_progress.h"
#include "datasets/images/image_source.h"
#include "datasets/images/image_store.h"
#include "datasets/import/corrections.h"
#include "datasets/import/parts.h"
#include "datasets/tables/table_source.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/data/dataset.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::datasets {

/// A loaded dataset and its report.
struct LoadedData {
    Dataset data;
    ImportReport report = {};  ///< For user datasets only. It has no proposal.
    /// For user images only. A file has the same index as its sample in the report.
    std::shared_ptr<const ImageFiles> files = {};
};

/// Runs the steps of an import: scan, manifest, decode, and split and check. It keeps the results of the slow steps for
/// as long as the settings that they depend on are unchanged, so what it returns never depends on earlier settings.
/// It does not notice changes on disk, not even in the list of corrections; use a new object to read those.
/// Threading: use each object on one thread at a time.
class UserSource {
public:
    /// Reads the images or the tables at `dataset.path`.
    Result<LoadedData> read(const DatasetSpec& spec, const LoadProgress& progress);
    /// Returns the layout that the last call found, even if it failed, and forgets it.
    Layout takeLayout();
    /// Returns true if the last call found both workbooks and text tables. A Layout describes only the first table.
    [[nodiscard]] bool mixesTableFormats() const;

private:
    Result<void> scan(const DatasetSpec& spec, const LoadProgress& progress);
    Result<void> scanAnew(const DatasetSpec& spec, const LoadProgress& progress);
    Result<void> decode(const DatasetSpec& spec, const LoadProgress& progress);
    Result<void> findSimilar(const std::vector<Sample>& samples, const LoadProgress& progress);
    Result<LoadedData> readImages(const DatasetSpec& spec, const LoadProgress& progress);
    Result<LoadedData> readWithLevelOfViews(DatasetSpec spec, std::size_t level, const LoadProgress& progress);
    Result<LoadedData> readByEarlierRule(DatasetSpec spec, const LoadProgress& progress);
    Result<LoadedData> readTables(const DatasetSpec& spec, const LoadProgress& progress);
    Result<Dataset> buildCorrected(ImportReport& report, std::span<const SamplePair> similar, DatasetSpec spec,
                                   const LoadProgress& progress) const;
    [[nodiscard]] ImportReport reportOf(Manifest manifest, const DatasetSpec& spec) const;

    Layout m_layout;
    DatasetSpec m_scannedWith;
    Corrections m_corrections;
    std::optional<ImageScan> m_images;
    std::optional<TableScan> m_tables;
    std::optional<AnalyzedTable> m_analyzed;  ///< It points into m_tables.
    std::optional<DataWarning> m_unusedFiles;
    ImportSpec m_decodedWith;
    std::optional<DecodedImages> m_decoded;
    /// The site and class of each sample in the last search for similar images. It is empty for an unusable sample.
    std::vector<std::string> m_searchedClasses;
    std::vector<SamplePair> m_similar;
};

}  // namespace gossip::datasets

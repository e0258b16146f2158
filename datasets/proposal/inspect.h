// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/import.h"
#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/scenario/scenario_document.h"

#include <memory>

namespace gossip {

namespace datasets {
class UserSource;
}

/// Imports a dataset again and again while the user changes its settings. It keeps the scan, the decoded images and the
/// similar pairs while their settings are unchanged, so a changed role repeats only the manifest and the split. Use a
/// new Importer to see files that have changed.
/// Threading: use each object on one thread at a time.
class Importer {
public:
    /// Scans the source, decodes it (or reads it from the cache) and splits it. Calling load() with the proposal's
    /// `dataset` gives the same data. It blocks, so do not call it on the GUI thread.
    /// \param scenario  Its `dataset` specifies what to read and how; the rest is the basis of the proposal. With
    ///                  `model.backbone`, the recipe for a backbone is proposed; see requestModel().
    Result<datasets::ImportResult>
    inspect(const Scenario& scenario, const datasets::LoadProgress& progress = {},
            datasets::ValidationPolicy policy = datasets::ValidationPolicy::fromScenario);

    /// Returns the layout that the last inspect() found, even if it failed. It is empty if the source was unreadable.
    [[nodiscard]] const datasets::Layout& layout() const { return m_layout; }

private:
    std::shared_ptr<datasets::UserSource> m_source;
    datasets::Layout m_layout;
};

/// Calls Importer::inspect() on a new Importer.
Result<datasets::ImportResult>
inspectDataset(const Scenario& scenario, const datasets::LoadProgress& progress = {},
               datasets::ValidationPolicy policy = datasets::ValidationPolicy::fromScenario);

/// Loads the same data as load(), with the warnings that inspectDataset() would give. The result has no proposal,
/// and its report is empty unless the data is a user dataset.
/// Threading: blocks, so do not call it on the GUI thread.
Result<datasets::ImportResult> loadWithWarnings(const DatasetSpec& spec, const datasets::LoadProgress& progress = {});

}  // namespace gossip

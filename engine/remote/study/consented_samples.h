// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <compare>
#include <functional>

/// A consent covers the samples that a site had when it was given, whatever happens to its files afterward.
namespace gossip::remote {

/// One image or row. This record never leaves its PC.
struct ConsentedSample {
    std::uint64_t key = 0;  ///< See SampleOrigin::key. For a table, it depends on the order of the model's inputs.
    std::string label;
    std::string name;

    auto operator<=>(const ConsentedSample&) const = default;
    void serialize(Archive& archive) { archive(key, label, name); }
};
using ConsentedSamples = std::vector<ConsentedSample>;  ///< In ascending order.

/// Returns the samples of all splits of \p data.
ConsentedSamples listSamples(const Dataset& data);

struct ConsentedData {
    DatasetPtr data;        ///< Null if a consented sample is gone or has changed.
    bool hasGrown = false;  ///< True if the source has further samples, which `data` lacks.
};

/// Loads exactly the \p samples, even from a source that grows meanwhile or has them in another order. It blocks, and
/// calls \p load up to four times. Fails if the source cannot be read.
/// \param own  The scenario with which \p samples were listed.
/// \param wanted  Says how to load them. It names the same source.
Result<ConsentedData> loadConsentedData(const ConsentedSamples& samples, const Scenario& own, const Scenario& wanted,
                                        const std::function<Result<DatasetPtr>(const Scenario&)>& load);

}  // namespace gossip::remote

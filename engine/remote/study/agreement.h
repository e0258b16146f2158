// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"
#include "engine/remote/study/shared_columns.h"

#include <functional>

/// How the sites of a study arrive at one model and one scaling. Every site computes that for itself, from what all
/// have told about their data. What other sites have told is untrusted.
namespace gossip::remote {

/// What a site tells about its data before it computes any features.
struct SiteOutline {
    struct Column {
        std::string name;
        std::vector<std::string> categories;  ///< In the form of ImportSpec::categories; empty for numbers.
        /// The rounded mean of large numbers with tiny differences, and otherwise 0. All sites subtract the same one.
        double nominal = 0.0;
        bool isProduct = false;  ///< See ImportSpec::productColumn.

        void serialize(Archive& archive) { archive(name, categories, nominal, isProduct); }
    };
    std::vector<std::string> classes;
    std::vector<std::uint32_t> samples;  ///< By class.
    std::optional<int> goodClass;
    bool hasGivenTest = false;
    ImageShape shape;             ///< Only for images from which a model learns without a backbone.
    std::vector<Column> columns;  ///< Only for a table.

    void serialize(Archive& archive);
};
/// \param own  The scenario from which \p data were loaded.
SiteOutline outlineSite(const Dataset& data, const Scenario& own, StudyRecipe recipe);

/// The import leaves out a column that is the same in all rows, which it need not be at other sites. This returns the
/// site's table with such columns of \p sites, and adds them to \p own. No other column is ever added.
/// \param data  The result of \p load for \p own.
DatasetPtr withConstantColumns(const DatasetPtr& data, Scenario& own, const std::vector<SiteOutline>& sites,
                               const std::function<Result<DatasetPtr>(const Scenario&)>& load);

/// Returns the scenario of the study at the site \p self. Apart from the sizes of all sites' data, only the offer's
/// recipe decides the training. The classes are in the same order at all sites, each with the site's own name for it.
/// Fails, naming two sites, if their data do not fit together.
/// \param own  Supplies the name and the dataset.
Result<Scenario> agreeOnScenario(const StudyOffer& offer, std::size_t self, const Scenario& own,
                                 const std::vector<SiteOutline>& sites);

/// What a site tells about one whole training set.
struct FoldProfile {
    ProcessId process = 0;
    std::uint64_t samples = 0;
    data::Standardization scaling;       ///< Of the model's inputs. It is empty for a table and with a Gaussian.
    std::vector<ColumnSummary> columns;  ///< For each input of a table.

    void serialize(Archive& archive);
};
/// Describes this site's training set of one fold.
FoldProfile profileFold(const Dataset& trainingSet);
/// Returns the profile of all sites' samples together, or nullopt if one of \p sites does not fit \p trainingSet.
std::optional<DatasetProfile> poolProfiles(const Dataset& trainingSet, const std::vector<FoldProfile>& sites);

}  // namespace gossip::remote

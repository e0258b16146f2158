// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Keeps the cells of a site's table on its PC. Class names, categories and column names, which are cells too if the
/// first row is no header, come only from the scenario.
namespace gossip::remote {

/// A feature column of a loaded table.
struct TableColumn {
    std::string name;
    std::vector<std::string> categories;  ///< In the form of ImportSpec::categories; empty for a column of numbers.
    double fill = 0.0;                    ///< For a column of numbers, like `offset`.
    double offset = 0.0;                  ///< Has been subtracted from the dataset's values.
    bool isPartOfLabel = false;           ///< True for one of several flags that together give the class away.
};
/// Returns the feature columns in the order of the model's inputs, or none if \p data is not a table.
std::vector<TableColumn> tableColumnsOf(const Dataset& data);

/// For a controller: fills in the feature columns and the label column from its own copy of the data, unless the
/// scenario names them. Fails with the --set options if that copy has classes or categories that are not listed.
Result<Scenario> withColumnsOfLocalTable(Scenario scenario, const Dataset& data);

/// For a node: fails if \p data has names from cells that \p spec does not list. The error can be sent to other PCs.
/// \param notify  Receives the names, for the user of this PC only.
Result<void> checkValuesAreListed(const DatasetSpec& spec, const std::string& pc, const Dataset& data,
                                  const std::function<void(const LocalizedText&)>& notify);

/// For a node that cannot load its data: if \p why says that they do not fit what \p spec lists, returns an error that
/// says so with names from \p spec only, and can therefore be sent to other PCs.
std::optional<Error> describeMisfit(const Error& why, const DatasetSpec& spec, const std::string& pc);

}  // namespace gossip::remote

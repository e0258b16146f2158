// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "engine/core/spec/enum_names.h"

#include <string>

/// Writes what an import has found in formats that other programs can read.
namespace gossip {

template <>
struct EnumNames<datasets::Column::Role> {
    using enum datasets::Column::Role;
    static constexpr std::array<std::pair<datasets::Column::Role, const char*>, 9> kAll{{{number, "number"},
                                                                                         {category, "category"},
                                                                                         {product, "product"},
                                                                                         {label, "class"},
                                                                                         {file, "file"},
                                                                                         {site, "site"},
                                                                                         {part, "part"},
                                                                                         {split, "split"},
                                                                                         {unused, "unused"}}};
};

/// Returns the split assignment of every sample as CSV with the columns name, class, site, part, split and reason.
std::string splitAssignmentCsv(const datasets::ImportReport& report);

/// Returns the whole report as JSON, including the split assignment.
std::string importReportJson(const datasets::ImportReport& report);

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "engine/core/spec/enum_names.h"

#include <string>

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

}  // namespace gossip

namespace gossip::datasets {

/// Returns the split assignment of every sample as CSV with the columns name, class, site, part, split and reason.
std::string splitAssignmentCsv(const ImportReport& report);

/// Returns the whole report as JSON, including the split assignment.
std::string toJson(const ImportReport& report);

}  // namespace gossip::datasets

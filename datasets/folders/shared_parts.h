// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// Tells the parts that pass several cameras, sites or days from those that merely have the same number there.
namespace gossip::datasets {

/// Returns true if equal \p names in different \p places cannot be explained by each place counting for itself. Either
/// they are codes that no counter would give, or they have the same classes, in an order that is no mere habit.
/// \param samples  All are usable.
/// \param names  One for each sample, which may be empty.
/// \param places  One for each sample, equal for those of one place.
bool nameTheSameParts(std::span<const Sample> samples, std::span<const std::string> names,
                      std::span<const std::uint32_t> places);

/// Returns the level of folders that was proposed as the sites, if nearly all parts were photographed in each of its
/// folders. Those are then cameras, stations or kinds of lighting.
/// \param report  proposeParts() has given it its parts.
/// \param givenLevels  The number of levels whose roles the settings give.
std::optional<std::size_t> findLevelOfViews(const ImportReport& report, std::size_t givenLevels);

/// Returns the roles of the levels up to \p level, which gets \p role.
std::vector<FolderRole> rolesUpTo(const Layout& layout, std::size_t level, FolderRole role);

/// Returns the safe question that says why a result of findLevelOfViews() is ignored.
Question askAboutLevelOfViews(const Layout& layout, std::size_t level);

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/io/file_tree.h"

#include <cstddef>
#include <optional>
#include <set>
#include <string>

/// Accounts for the files of a source that an import does not use. The program cannot know what it has not understood,
/// so a file is taken to matter unless there is a reason to think otherwise.
namespace gossip::datasets {

/// From this number on, images that are left out may be a class or a site rather than stray files such as a logo.
inline constexpr std::size_t kMinOmittedImages = 3;

/// Returns a serious warning that names the files, by type, that are neither images nor documents or programs. There
/// is none if \p options confirm how to read the source.
/// \param accountedFor  The files that are used, or that another warning names.
/// \param kind  How the source is read, which the user can confirm.
std::optional<DataWarning> findUnusedFiles(const FileListing& listing, const std::set<std::string>& accountedFor,
                                           ImportKind kind, const ImportSpec& options);

}  // namespace gossip::datasets

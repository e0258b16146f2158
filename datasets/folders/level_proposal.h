// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/folders/folder_levels.h"

#include <vector>

/// Proposes a role for each folder level, from the names of the folders and from how they repeat.
namespace gossip::datasets {

/// How much the names of a level look like classes.
enum class ClassEvidence {
    none,      ///< No level tells images apart.
    contrary,  ///< They look like dates, lots, sites or cameras.
    neutral,
    named  ///< They include a verdict or the names of defects.
};

struct LevelProposal {
    FolderRoles roles;
    ClassEvidence evidence = ClassEvidence::none;  ///< For the class level of `roles`.
    std::vector<FolderRoles> alternatives;         ///< Other plausible readings, between which the user should choose.
    FolderRoles rolesWithoutClass;                 ///< The roles for the case that file names give the classes.
};

LevelProposal proposeLevels(const ImageFolders& folders);

}  // namespace gossip::datasets

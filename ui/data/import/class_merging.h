// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/dataset_spec.h>

#include <string>
#include <vector>

/// Operations for merging and excluding the classes of a user dataset, independent of widgets.
/// In an ImportSpec, an empty class list means all classes as found. Here every class is listed with its members
/// (source classes), and an excluded source class belongs to no class.
namespace gossip::ui {

using ClassNameList = std::vector<std::string>;

/// Returns the active classes, in the order in which their first members were found.
gossip::MergedClasses activeClasses(const gossip::ImportSpec& import, const ClassNameList& found);

/// Stores \p classes in \p import, or an empty list if they equal the classes as found. A renamed good class stays the
/// good class; one that no longer exists is cleared.
void setClasses(gossip::ImportSpec& import, const gossip::MergedClasses& classes, const ClassNameList& found);

/// Moves the source classes \p members into the class \p into, which is created if necessary.
gossip::MergedClasses moveToClass(const gossip::MergedClasses& classes, const ClassNameList& members,
                                  const std::string& into);

/// Like moveToClass(), but also renames \p into after its members ("Cracking + Hot-Spot") unless the user has named it.
gossip::MergedClasses mergeClasses(const gossip::MergedClasses& classes, const ClassNameList& members,
                                   const std::string& into);

/// Removes the source classes \p members from their classes, which excludes them.
gossip::MergedClasses excludeClasses(const gossip::MergedClasses& classes, const ClassNameList& members);

/// Makes each of the source classes \p members a class of its own again, even if it was excluded. If only one of OK and
/// NG remains and it has a single member, it gets that member's name back.
gossip::MergedClasses unmergeClasses(const gossip::MergedClasses& classes, const ClassNameList& members);

/// Returns two classes: OK with the source classes \p good, and NG with all other active ones.
gossip::MergedClasses binaryClasses(const gossip::MergedClasses& classes, const ClassNameList& good);

inline constexpr auto kOkClassName = "OK";
inline constexpr auto kNgClassName = "NG";

}  // namespace gossip::ui

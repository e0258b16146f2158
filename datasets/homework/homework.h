// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>
#include <vector>

namespace gossip::datasets {

/// What one student has handed in.
struct Submission {
    std::string student;
    /// The text of the student's rule, or why there is not exactly one.
    Result<std::string> rule;
    std::string ruleFile = {};  ///< The path of its file within the homework. It is empty without a rule.
};

struct Homework {
    std::vector<Submission> submissions;  ///< One for each student, sorted by name.
    std::vector<std::string> passedOver;  ///< The files that are no rules, or copies of one. Junk is not listed.
};

/// Reads the untrusted homework of a class, and blocks meanwhile. A single folder or zip file holds the whole class.
/// Otherwise each of \p paths belongs to one student.
/// - A student has a folder, a zip file, or a .lua or .json file, and is named after it.
/// - Moodle's names, such as "Ada Byron_17_assignsubmission_file", give the student of any file or folder. So do
///   those of Canvas and Blackboard, and of the latter only the last attempt counts.
/// - A folder of several students, such as a section of the class, gives each a row.
/// - A zip file within a student's zip file is passed over.
///
/// Fails if a path is missing or cannot be listed, or if there is no student. No student's file makes it fail.
/// \param ignored  A file that is left out, such as the grades of an earlier call. May be empty.
Result<Homework> readHomework(const std::vector<std::string>& paths, const std::string& ignored = {});

}  // namespace gossip::datasets

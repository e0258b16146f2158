// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/homework/homework.h"

#include "datasets/homework/handed_in_files.h"
#include "datasets/io/file_names.h"
#include "engine/core/json/json_document.h"
#include "engine/core/text/string_utils.h"
#include "engine/scenario/rule_file.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <ranges>
#include <regex>
#include <set>

namespace gossip::datasets {

namespace {

/// This many rule files and zip files of a student are opened, so that no one can keep the lecturer waiting.
constexpr std::size_t kMaxOpenedFiles = 20;

struct Student {
    std::string name;
    std::string number = {};  ///< The learning platform's, which tells namesakes apart.

    bool operator<(const Student& other) const { return std::tie(name, number) < std::tie(other.name, other.number); }
};

std::string_view topEntryOf(const HandedInFile& file)
{
    return std::string_view(file.path).substr(0, file.path.find('/'));
}

bool isInFolder(const HandedInFile& file)
{
    return file.isFolder || file.path.find('/') != std::string::npos;
}

bool mayHoldRule(const HandedInFile& file)
{
    const std::string extension = lowercaseExtension(file.path);
    return file.read && (extension == "lua" || extension == "json");
}

/// Reads a name such as "Ada Byron_17_assignsubmission_file_rule.lua".
std::optional<Student> studentInMoodleName(std::string_view entry)
{
    constexpr std::string_view kMark = "_assignsubmission_";
    const std::size_t end = entry.find(kMark);
    const std::size_t beforeNumber = entry.substr(0, end).rfind('_');
    if (end == std::string_view::npos || beforeNumber == std::string_view::npos) {
        return std::nullopt;
    }
    if (entry.rfind(kMark) != end) {  // Someone has put the mark into a name, perhaps to pose as another student.
        return Student{std::string(entry)};
    }
    return Student{std::string(entry.substr(0, beforeNumber)),
                   std::string(entry.substr(beforeNumber + 1, end - beforeNumber - 1))};
}

/// The outermost of Moodle's names counts, however deep it lies.
std::optional<Student> moodleStudentOf(const HandedInFile& file)
{
    for (const std::string_view entry : pathComponents(file.path)) {
        if (std::optional<Student> student = studentInMoodleName(entry)) {
            return student;
        }
    }
    return std::nullopt;
}

bool hasMoodleNames(const HandedInFiles& files)
{
    return std::ranges::any_of(files, [](const HandedInFile& file) { return moodleStudentOf(file).has_value(); });
}

/// Reads a name such as "byronada_LATE_101_9001_rule.lua", which has the numbers of the student and of the file.
std::optional<Student> studentInCanvasName(std::string_view entry)
{
    static const std::regex kName(R"(([^_]{1,100})_(?:LATE_|late_)?(\d{3,20})_\d{3,20}_)");
    std::match_results<std::string_view::const_iterator> match;
    if (!std::regex_search(entry.begin(), entry.end(), match, kName, std::regex_constants::match_continuous)) {
        return std::nullopt;
    }
    return Student{match[1], match[2]};
}

/// A name such as "HW8_ada_attempt_2027-01-04-10-00-00_rule.lua".
struct BlackboardName {
    std::string owner;  ///< The assignment and the user. Either may have underscores.
    std::string time;   ///< Later ones are greater.
};

std::optional<BlackboardName> blackboardNameOf(const HandedInFile& file)
{
    static const std::regex kName(R"((.{1,200}?)_attempt_(\d{4}(?:-\d\d){5}))");
    std::smatch match;
    if (isInFolder(file) || !std::regex_search(file.path, match, kName, std::regex_constants::match_continuous)) {
        return std::nullopt;
    }
    return BlackboardName{match[1], match[2]};
}

/// Returns nullopt for a loose file that cannot be homework, such as the task sheet.
std::optional<Student> studentOf(const HandedInFile& file)
{
    if (std::optional<Student> named = moodleStudentOf(file)) {
        return named;
    }
    if (isInFolder(file)) {
        return Student{std::string(topEntryOf(file))};
    }
    if (const std::optional<BlackboardName> name = blackboardNameOf(file)) {
        return Student{name->owner.substr(name->owner.rfind('_') + 1), name->owner};
    }
    if (std::optional<Student> named = studentInCanvasName(file.path)) {
        return named;
    }
    if (mayHoldRule(file) || isZipName(file.path)) {
        return Student{std::string(stemOf(file.path))};
    }
    return std::nullopt;
}

std::size_t countStudents(const HandedInFiles& files)
{
    std::set<std::optional<Student>> students;
    std::ranges::transform(files, std::inserter(students, students.end()), studentOf);
    students.erase(std::nullopt);
    return students.size();
}

/// Replaces the zip files that are downloads from Moodle by their content.
HandedInFiles withMoodleDownloadsOpened(const HandedInFiles& files)
{
    HandedInFiles opened;
    for (const HandedInFile& file : files) {
        const bool mayBeDownload = file.read && isZipName(file.path) && !isInFolder(file) && !moodleStudentOf(file);
        const Result<HandedInFiles> content = mayBeDownload ? listHandedInFiles(file) : HandedInFiles();
        if (content && hasMoodleNames(*content)) {
            opened.insert(opened.end(), content->begin(), content->end());
        } else {
            opened.push_back(file);
        }
    }
    return opened;
}

/// Removes the entries of the folders around Moodle's names, such as those of groups, because they are no students.
HandedInFiles withoutGroupFolders(HandedInFiles files)
{
    std::set<std::string, std::less<>> groups;
    for (const HandedInFile& file : files) {
        if (moodleStudentOf(file)) {
            groups.emplace(topEntryOf(file));
        }
    }
    std::erase_if(files, [&groups](const HandedInFile& file) {
        return file.isFolder && !moodleStudentOf(file) && groups.contains(topEntryOf(file));
    });
    return files;
}

/// Zipping or unpacking often wraps a class in further folders. A single folder is taken for that, and not for the only
/// student, if there are several students in it.
HandedInFiles withoutWrappingFolders(const HandedInFiles& files)
{
    constexpr int kMaxWrappings = 3;
    HandedInFiles inner = files;
    for (int depth = 0; depth < kMaxWrappings && countStudents(inner) == 1 && !hasMoodleNames(inner); ++depth) {
        std::erase_if(inner, [](const HandedInFile& file) { return file.isFolder && topEntryOf(file) == file.path; });
        for (HandedInFile& file : inner) {
            file.path.erase(0, file.path.find('/') + 1);
        }
    }
    return countStudents(inner) > 1 ? inner : files;
}

/// Returns the folders that hold several students, such as a section of the class or those who were late. A student's
/// own folder may have several rules too, so the rest of the class must suggest it, and the names in it must be unique.
std::set<std::string> findFoldersOfStudents(const HandedInFiles& files)
{
    std::map<std::string, std::set<std::string>> holdersOfRules;  // By the entry at the top; empty for a loose file.
    std::set<std::string> withRuleOfTheirOwn;
    for (const HandedInFile& file : files) {
        if (const auto path = pathComponents(file.path); mayHoldRule(file) || isZipName(file.path)) {
            std::set<std::string>& holders = holdersOfRules[std::string(path[0])];
            if (path.size() > 1) {
                holders.emplace(stemOf(path[1]));
            }
            if (path.size() == 2) {
                withRuleOfTheirOwn.emplace(path[0]);
            }
        }
    }
    std::multiset<std::string> allNames;
    for (const std::set<std::string>& holders : std::views::values(holdersOfRules)) {
        allNames.insert(holders.begin(), holders.end());
    }
    const auto hasSeveralNames = [&allNames](const std::set<std::string>& holders) {
        return holders.size() > 1 &&
               std::ranges::all_of(holders, [&](const auto& name) { return allNames.count(name) == 1; });
    };
    const auto looseFiles = std::ranges::count(std::views::values(holdersOfRules), std::set<std::string>());
    const bool areFilesStudents =
        2 * looseFiles > std::ssize(holdersOfRules) ||
        (holdersOfRules.size() > 1 && std::ranges::all_of(std::views::values(holdersOfRules), hasSeveralNames));
    std::set<std::string> folders;
    for (const auto& [top, holders] : holdersOfRules) {
        if (hasSeveralNames(holders) && (areFilesStudents || !withRuleOfTheirOwn.contains(top))) {
            folders.insert(top);
        }
    }
    return folders;
}

/// A student in one of the \p groups is named like "Section A/ada".
std::optional<Student> studentInGroupsOf(HandedInFile file, const std::set<std::string>& groups)
{
    const std::string top(topEntryOf(file));
    if (!groups.contains(top) || moodleStudentOf(file)) {
        return studentOf(file);
    }
    file.path.erase(0, top.size() + 1);
    std::optional<Student> student = file.path.empty() ? std::nullopt : studentOf(file);
    if (student) {
        student->name.insert(0, top + '/');
    }
    return student;
}

/// Moves the files of all but the last attempt, which Blackboard also delivers, to \p passedOver.
void passOverEarlierAttempts(HandedInFiles& files, std::vector<std::string>& passedOver)
{
    const auto timeOf = [](const HandedInFile& file) { return blackboardNameOf(file).value_or(BlackboardName()).time; };
    const std::string last = std::ranges::max(files | std::views::transform(timeOf));
    std::erase_if(files, [&](const HandedInFile& file) {
        if (timeOf(file) < last) {
            passedOver.push_back(file.path);
        }
        return timeOf(file) < last;
    });
}

Result<HandedInFiles> listClass(const std::vector<std::string>& paths, const std::string& ignored)
{
    std::error_code unreadable;
    for (const std::string& path : paths) {
        if (!std::filesystem::exists(path, unreadable)) {
            return error(GOSSIP_TEXT("There is no file or folder %1"), {path});
        }
    }
    const bool isOneContainer =
        paths.size() == 1 && (std::filesystem::is_directory(paths.front(), unreadable) || isZipName(paths.front()));
    GOSSIP_TRY_ASSIGN(const HandedInFiles files,
                      isOneContainer ? listHandedInFiles(paths.front(), ignored) : listHandedInFiles(paths, ignored));
    return withoutWrappingFolders(withoutGroupFolders(withMoodleDownloadsOpened(files)));
}

Result<std::string> ruleIn(const HandedInFile& file)
{
    const std::string name(fileNameOf(file.path));
    const Result<std::vector<std::uint8_t>> content = file.read(kMaxDocumentBytes);
    if (!content) {
        return error(GOSSIP_TEXT("%1: %2"), {name, content.error().message});
    }
    return ruleInFile(std::string(content->begin(), content->end()), name);
}

/// Looks through the files of one student.
class RuleSearch {
public:
    /// \param passedOver  Receives the files that are no rules.
    explicit RuleSearch(std::vector<std::string>& passedOver) : m_passedOver(passedOver) {}

    void add(const HandedInFile& file)
    {
        if (!file.read || !isZipName(file.path) || ++m_openedZips > kMaxOpenedFiles) {
            addPlainFile(file);
            return;
        }
        const Result<HandedInFiles> content = listHandedInFiles(file);
        if (!content) {
            passOver(file, content.error());
            return;
        }
        for (const HandedInFile& each : *content) {
            addPlainFile(each);
        }
    }

    [[nodiscard]] Submission result(const std::string& student) const
    {
        if (std::max(m_openedRules, m_openedZips) > kMaxOpenedFiles) {
            return {student,
                    error(GOSSIP_TEXT("There are more than %1 files that may hold a rule, so none was graded."),
                          {std::to_string(kMaxOpenedFiles)})};
        }
        if (m_files.size() > 1) {
            return {student,
                    error(GOSSIP_TEXT("There are several rules, so none was graded: %1"), {formatNameList(m_files)})};
        }
        if (m_files.empty()) {
            return {student, m_problem.value_or(error(GOSSIP_TEXT("There is no rule, which is a .lua file.")))};
        }
        return {student, *m_rules.begin(), m_firstPath};
    }

private:
    void addPlainFile(const HandedInFile& file)
    {
        if (!mayHoldRule(file)) {
            passOver(file, std::nullopt);
            return;
        }
        const std::string name(fileNameOf(file.path));
        if (++m_openedRules > kMaxOpenedFiles) {
            return;
        }
        const Result<std::string> rule = ruleIn(file);
        if (!rule) {
            passOver(file, rule.error());
        } else if (!m_rules.insert(*rule).second) {  // A copy of a rule is not a second one.
            passOver(file, std::nullopt);
        } else {
            m_files.push_back(name);
            m_firstPath = m_firstPath.empty() ? file.path : m_firstPath;
        }
    }

    void passOver(const HandedInFile& file, const std::optional<Error>& problem)
    {
        if (!file.isFolder) {
            m_passedOver.push_back(file.path);
        }
        if (!m_problem) {
            m_problem = problem;
        }
    }

    std::vector<std::string>& m_passedOver;
    std::size_t m_openedZips = 0;
    std::size_t m_openedRules = 0;
    std::set<std::string> m_rules;
    std::vector<std::string> m_files;  ///< The names of the files with different rules.
    std::string m_firstPath;
    std::optional<Error> m_problem;  ///< Why the first file that should have held a rule does not.
};

}  // namespace

Result<Homework> readHomework(const std::vector<std::string>& paths, const std::string& ignored)
{
    GOSSIP_TRY_ASSIGN(const HandedInFiles files, listClass(paths, ignored));
    Homework homework;
    std::map<Student, HandedInFiles> filesByStudent;
    std::map<std::string, std::set<std::string>> numbersByName;
    const std::set<std::string> groups = findFoldersOfStudents(files);
    for (const HandedInFile& file : files) {
        if (const std::optional<Student> student = studentInGroupsOf(file, groups)) {
            filesByStudent[*student].push_back(file);
            numbersByName[student->name].insert(student->number);
        } else if (!file.isFolder) {
            homework.passedOver.push_back(file.path);
        }
    }
    if (filesByStudent.empty()) {
        return error(GOSSIP_TEXT("No homework was found. Each student needs a folder, a zip file or a .lua file."));
    }
    for (auto& [student, own] : filesByStudent) {
        passOverEarlierAttempts(own, homework.passedOver);
        RuleSearch search(homework.passedOver);
        for (const HandedInFile& file : own) {
            search.add(file);
        }
        const bool needsNumber = numbersByName[student.name].size() > 1 && !student.number.empty();
        homework.submissions.push_back(
            search.result(needsNumber ? student.name + " (" + student.number + ")" : student.name));
    }
    return homework;
}

}  // namespace gossip::datasets

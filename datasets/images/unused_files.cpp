// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/unused_files.h"

#include "datasets/common/warning_answers.h"
#include "datasets/io/file_names.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string_view>
#include <vector>

namespace gossip::datasets {
namespace {

bool isDocumentOrProgram(std::string_view path)
{
    static constexpr auto kEndings =
        std::to_array<std::string_view>({"md", "rst", "pdf", "doc", "docx", "ppt", "pptx", "bib", "cff", "url", "lnk",
                                         "py", "ipynb", "m", "sh", "bat"});
    static constexpr auto kWords =
        std::to_array<std::string_view>({"readme", "read me", "license", "licence", "copying", "citation", "changelog",
                                         "sample_submission", "はじめに", "お読み", "~$"});
    const std::string name = toLowerAscii(fileNameOf(path));
    return std::ranges::count(kEndings, std::string_view(lowercaseExtension(name))) > 0 ||
           std::ranges::any_of(kWords, [&name](std::string_view word) { return name.starts_with(word); });
}

}  // namespace

std::optional<DataWarning> findUnusedFiles(const FileListing& listing, const std::set<std::string>& accountedFor,
                                           ImportKind kind, const ImportSpec& options)
{
    constexpr std::size_t kMaxNamedPerType = 3;
    if (options.kind != ImportKind::automatic || !options.list.empty()) {
        return std::nullopt;
    }
    std::map<std::string, std::vector<std::string_view>> byType;
    const auto consider = [&](const std::string& name) {
        if (!looksLikeImage(name) && !isDocumentOrProgram(name) && !accountedFor.contains(name)) {
            byType[lowercaseExtension(fileNameOf(name))].push_back(name);
        }
    };
    std::ranges::for_each(listing.files, consider, &TreeFile::name);
    std::ranges::for_each(listing.otherFiles, consider);
    if (byType.empty()) {
        return std::nullopt;
    }
    // A single list must not disappear among a thousand annotation files, so every type gets its example.
    std::vector<std::string> examples;
    std::size_t count = 0;
    for (const auto& [type, names] : byType) {
        count += names.size();
        examples.insert(examples.end(), names.begin(),
                        names.size() > kMaxNamedPerType ? names.begin() + 1 : names.end());
    }
    const std::string kindName = kind == ImportKind::folders ? "folders" : kind == ImportKind::list ? "list" : "table";
    return withAnswers(
        {DataWarning::Kind::ignoredData,
         true,
         {GOSSIP_TEXT("Files that are not used: %1, such as %2. If they hold samples, labels or a split, "
                      "unpack them, or convert them to PNG images or a CSV table. Otherwise move them "
                      "away, or confirm with %3"),
          {std::to_string(count), formatNameList(examples)}}},
        {{{GOSSIP_TEXT("Ignore the files"), {}}, {"dataset.import.kind=" + kindName}}});
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_names.h"

#include "datasets/io/ascii.h"
#include "datasets/io/text_encoding.h"
#include "datasets/io/unicode_normalization.h"

#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>

#include <algorithm>
#include <array>
#include <limits>

namespace gossip::datasets {
namespace {

template <std::size_t N>
bool isOneOf(std::string_view word, const std::array<std::string_view, N>& words)
{
    return std::find(words.begin(), words.end(), word) != words.end();
}

std::string replaceNonAscii(std::string name)
{
    std::replace_if(
        name.begin(), name.end(), [](char c) { return !isAscii(c); }, '?');
    return name;
}

/// Converts a name to lower case and removes word separators.
std::string normalizeKeyword(std::string_view name)
{
    std::string word = toLowerAscii(name);
    std::erase_if(word, [](char c) { return c == ' ' || c == '-' || c == '_' || c == '.'; });
    return word;
}

}  // namespace

void normalizeNames(std::vector<std::string>& names, const std::string& source)
{
    std::string unknown;  // The names that are not valid UTF-8, one per line.
    std::vector<std::size_t> which;
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (validUtf8Length(names[i]) < names[i].size()) {
            std::replace(names[i].begin(), names[i].end(), '\n', '?');
            unknown += names[i] + '\n';
            which.push_back(i);
        }
    }
    if (!which.empty()) {
        const std::span bytes(reinterpret_cast<const std::uint8_t*>(unknown.data()), unknown.size());
        const Result<DecodedText> decoded = decodeText(bytes, "auto", source);
        std::string_view rest = decoded ? std::string_view(decoded->text) : std::string_view();
        const bool whole = std::size_t(std::count(rest.begin(), rest.end(), '\n')) == which.size();
        for (const std::size_t i : which) {
            const std::size_t end = rest.find('\n');
            names[i] = whole ? std::string(rest.substr(0, end)) : replaceNonAscii(names[i]);
            rest.remove_prefix(whole ? end + 1 : 0);
        }
    }
    for (std::string& name : names) {
        name = truncateForDisplay(normalizeNfc(name), std::numeric_limits<std::size_t>::max());
    }
}

std::string lowercaseExtension(std::string_view name)
{
    const std::size_t dot = name.rfind('.');
    return dot == std::string_view::npos || dot == 0 ? "" : toLowerAscii(name.substr(dot + 1));
}

bool isJunkFileName(std::string_view name)
{
    static constexpr auto kNames =
        std::to_array<std::string_view>({"thumbs.db",       "ehthumbs.db",
                                         "desktop.ini",     "$recycle.bin",
                                         "recycler",        "system volume information",  // Windows
                                         "__macosx",        "network trash folder",
                                         "temporary items",  // macOS
                                         "@eadir",          "@tmp",
                                         "@sharebin",       "#recycle",
                                         "#snapshot",  // Synology
                                         "@recycle",        "@recently-snapshot",
                                         "@__thumb",        "@transcode",  // QNAP
                                         "trashbox",        "~snapshot",
                                         "lost+found",      "__pycache__"});
    return name.empty() || name.front() == '.' || isOneOf(toLowerAscii(name), kNames);
}

bool looksLikeImage(std::string_view name)
{
    // Includes unsupported phone and camera formats, because skipping those files silently would mislead the user.
    static constexpr auto kEndings = std::to_array<std::string_view>(
        {"jpg", "jpeg",  "jpe", "jfif", "pjp",  "pjpeg", "png", "bmp",  "dib", "pgm", "ppm", "pbm", "pnm",
         "tif", "tiff",  "gif", "webp", "heic", "heif",  "hif", "avif", "jp2", "j2k", "jxl", "dng", "cr2",
         "cr3", "nef",   "arw", "tga",  "orf",  "rw2",   "raf", "raw",  "jpf", "jpx", "j2c", "jxr", "jls",
         "dcm", "dicom", "psd", "exr",  "fits", "pfm",   "pam", "qoi",  "btf", "apng"});
    name = fileNameOf(name);
    // Some programs write images without an extension: "0012" counts as an image, "README" does not.
    const bool number = std::ranges::all_of(name, isAsciiDigit);
    return number || isOneOf(lowercaseExtension(name), kEndings);
}

bool looksLikePlainText(std::string_view name)
{
    static constexpr auto kEndings = std::to_array<std::string_view>({"txt", "dat", "log", "json", "jsonl"});
    return isOneOf(lowercaseExtension(name.substr(0, name.size() - (lowercaseExtension(name) == "gz" ? 3 : 0))),
                   kEndings);
}

bool looksLikeTable(std::string_view name)
{
    static constexpr auto kEndings = std::to_array<std::string_view>({"csv", "tsv", "tab", "xlsx", "xlsm"});
    if (fileNameOf(name).starts_with("~$")) {
        return false;  // Excel's lock file for a workbook that is open.
    }
    if (looksLikePlainText(name)) {
        return true;
    }
    const std::string ending = lowercaseExtension(name);
    return isOneOf(ending == "gz" ? lowercaseExtension(name.substr(0, name.size() - 3)) : ending, kEndings);
}

bool looksLikeJson(std::string_view name)
{
    const std::string ending = lowercaseExtension(name);
    return ending == "json" || ending == "jsonl";
}

std::optional<Split> splitFromName(std::string_view name)
{
    static constexpr auto kTraining =
        std::to_array<std::string_view>({"train", "training", "trainset", "trainingset", "学習", "訓練"});
    static constexpr auto kTest =
        std::to_array<std::string_view>({"test", "testing", "testset", "評価", "テスト", "試験"});
    static constexpr auto kValidation =
        std::to_array<std::string_view>({"val", "valid", "validation", "validationset", "dev", "検証"});
    std::string word = normalizeKeyword(name);
    for (const std::string_view tail : {"用データ", "データ", "用"}) {
        if (word.size() > tail.size() && word.ends_with(tail)) {
            word.resize(word.size() - tail.size());
        }
    }
    if (isOneOf(word, kTraining)) {
        return Split::training;
    }
    if (isOneOf(word, kTest)) {
        return Split::test;
    }
    return isOneOf(word, kValidation) ? std::optional(Split::validation) : std::nullopt;
}

bool looksLikeSplitColumn(std::string_view name)
{
    static constexpr auto kNames = std::to_array<std::string_view>(
        {"isvalid", "isval", "isvalidation", "istest", "istrain", "istraining", "istrainingimage", "partition", "fold",
         "kfold", "cvfold", "split", "splitid", "datasplit", "traintest", "traintestsplit", "subset", "分割"});
    return isOneOf(normalizeKeyword(name), kNames);
}

bool looksLikeSidecar(std::string_view name)
{
    return isOneOf(lowercaseExtension(name), std::to_array<std::string_view>({"txt", "xml", "json"}));
}

std::string_view folderPartOf(std::string_view path)
{
    return path.substr(0, path.rfind('/') + 1);
}

std::string_view fileNameOf(std::string_view path)
{
    return path.substr(path.rfind('/') + 1);
}

std::string_view stemOf(std::string_view path)
{
    const std::string_view file = fileNameOf(path);
    return file.substr(0, file.rfind('.'));
}

std::vector<std::string_view> pathComponents(std::string_view path)
{
    std::vector<std::string_view> parts;
    while (!path.empty()) {
        const std::size_t end = std::min(path.find('/'), path.size());
        parts.push_back(path.substr(0, end));
        path.remove_prefix(std::min(end + 1, path.size()));
    }
    return parts;
}

std::string joinPathComponents(const std::vector<std::string_view>& parts)
{
    std::string path;
    for (const std::string_view part : parts) {
        path += path.empty() ? "" : "/";
        path += part;
    }
    return path;
}

std::unordered_set<std::string> excludedNames(const ImportSpec& options)
{
    std::unordered_set<std::string> names;
    for (const std::string& name : options.exclude) {
        names.insert(normalizeNfc(name));
    }
    return names;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_names.h"

#include "datasets/io/unicode_normalization.h"
#include "engine/core/platform/junk_files.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/text_encoding.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <array>
#include <limits>

namespace gossip::datasets {
namespace {

std::string replaceNonAscii(std::string name)
{
    std::replace_if(
        name.begin(), name.end(), [](char c) { return !isAscii(c); }, '?');
    return name;
}

/// Converts the names that are not valid UTF-8. They are decoded as the lines of one text, because a single name is too
/// short to reveal its encoding. If that fails, question marks replace their non-ASCII bytes.
void decodeLegacyNames(std::vector<std::string>& names)
{
    std::vector<std::string*> legacyNames;
    std::string lines;
    for (std::string& name : names) {
        if (validUtf8Length(name) < name.size()) {
            std::replace(name.begin(), name.end(), '\n', '?');
            lines += name + '\n';
            legacyNames.push_back(&name);
        }
    }
    if (legacyNames.empty()) {
        return;
    }
    Result<DecodedText> decoded = decodeText(lines);
    if (!decoded) {  // A name, unlike a table, cannot be saved again.
        decoded = decodeText(lines, "CP1252");
    }
    if (!decoded || std::ranges::count(decoded->text, '\n') != std::ssize(legacyNames)) {
        for (std::string* name : legacyNames) {
            *name = replaceNonAscii(*name);
        }
        return;
    }
    std::string_view rest = decoded->text;
    for (std::string* name : legacyNames) {
        const std::size_t end = rest.find('\n');
        *name = rest.substr(0, end);
        rest.remove_prefix(end + 1);
    }
}

}  // namespace

void normalizeNames(std::vector<std::string>& names)
{
    decodeLegacyNames(names);
    for (std::string& name : names) {
        // With this limit nothing is cut off; the call replaces the control characters.
        name = truncateForDisplay(normalizeNfc(name), std::numeric_limits<std::size_t>::max());
    }
}

std::optional<std::string> sanitizeEntryPath(std::string name, bool allowBackslashes)
{
    if (allowBackslashes) {
        std::replace(name.begin(), name.end(), '\\', '/');
    }
    std::string tidy;
    for (const std::string_view part : pathComponents(name)) {
        if (part.empty() || part == ".") {
            continue;
        }
        if (platform::isJunkFileName(part)) {  // Also matches "..".
            return std::nullopt;
        }
        if (!tidy.empty()) {
            tidy += '/';
        }
        tidy += part;
    }
    if (tidy.empty()) {
        return std::nullopt;
    }
    return tidy;
}

bool looksLikeImage(std::string_view name)
{
    // Includes unsupported phone and camera formats, because skipping those files silently would mislead the user.
    static constexpr auto kExtensions = std::to_array<std::string_view>(
        {"jpg", "jpeg",  "jpe", "jfif", "pjp",  "pjpeg", "png", "bmp",  "dib", "pgm", "ppm", "pbm", "pnm",
         "tif", "tiff",  "gif", "webp", "heic", "heif",  "hif", "avif", "jp2", "j2k", "jxl", "dng", "cr2",
         "cr3", "nef",   "arw", "tga",  "orf",  "rw2",   "raf", "raw",  "jpf", "jpx", "j2c", "jxr", "jls",
         "dcm", "dicom", "psd", "exr",  "fits", "pfm",   "pam", "qoi",  "btf", "apng"});
    name = fileNameOf(name);
    // Some programs write images without an extension: "0012" counts as an image, "README" does not.
    const bool isNumber = std::ranges::all_of(name, isAsciiDigit);
    return isNumber || std::ranges::contains(kExtensions, lowercaseExtension(name));
}

bool looksLikeTable(std::string_view name)
{
    static constexpr auto kExtensions = std::to_array<std::string_view>({"csv", "tsv", "xlsx", "xlsm"});
    if (lowercaseExtension(name) == "gz") {
        name.remove_suffix(std::string_view(".gz").size());
    }
    return std::ranges::contains(kExtensions, lowercaseExtension(name));
}

std::string_view folderPartOf(std::string_view path)
{
    // Without a slash, npos + 1 wraps around to 0. fileNameOf() relies on that too.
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

std::unordered_set<std::string> excludedNames(const ImportSpec& options)
{
    std::unordered_set<std::string> names;
    for (const std::string& name : options.exclude) {
        names.insert(normalizeNfc(name));
    }
    return names;
}

}  // namespace gossip::datasets

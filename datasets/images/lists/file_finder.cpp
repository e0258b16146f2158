// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/lists/file_finder.h"

#include "datasets/io/file_names.h"
#include "datasets/io/unicode_normalization.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <iterator>
#include <limits>
#include <utility>

namespace gossip::datasets {
namespace {

/// Returns the path in a cell with forward slashes, and without the query of a URL.
std::string pathInCell(std::string_view cell)
{
    if (const std::size_t local = cell.find("?d="); local != std::string_view::npos) {
        cell.remove_prefix(local + 3);  // This is how Label Studio refers to local files.
    } else if (cell.find("://") != std::string_view::npos) {
        cell = cell.substr(0, cell.find('?'));
    }
    std::string path = normalizeNfc(cell);
    for (std::size_t yen = path.find("¥"); yen != std::string::npos; yen = path.find("¥", yen)) {
        path.replace(yen, std::string_view("¥").size(), "/");  // Some Japanese programs convert the backslash to this.
    }
    std::ranges::replace(path, '\\', '/');
    return path;
}

std::string percentDecoded(std::string_view text)
{
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i) {
        unsigned char byte = 0;
        const char* digits = text.data() + i + 1;
        const bool isEscape =
            text[i] == '%' && i + 2 < text.size() && std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2;
        plain += !isEscape ? text[i] : byte == '\\' ? '/' : char(byte);
        i += isEscape ? 2 : 0;
    }
    return plain;
}

/// Removes the eight hexadecimal digits and the hyphen that Label Studio puts before the name of an uploaded file.
std::string withoutUploadPrefix(std::string path)
{
    constexpr std::size_t kDigits = 8;
    const std::size_t name = path.rfind('/') + 1;
    if (path.find_first_not_of("0123456789abcdef", name) == name + kDigits && path[name + kDigits] == '-') {
        path.erase(name, kDigits + 1);
    }
    return path;
}

bool hasImageExtension(std::string_view path)
{
    const std::string_view name = fileNameOf(path);
    return name.find('.') != std::string_view::npos && looksLikeImage(name);
}

/// Returns the keys of the trailing parts of a path: the name, the name with its folder, and so on. A stem is compared
/// like a class name, because spreadsheets turn 007 into 7.
std::vector<std::string> trailingKeys(std::string_view path, bool asStem)
{
    constexpr std::size_t kMaxParts = 8;
    const std::string folded =
        foldCaseAndWidth(asStem && hasImageExtension(path) ? path.substr(0, path.rfind('.')) : path);
    const std::vector<std::string_view> parts = pathComponents(folded);
    std::vector<std::string> keys;
    for (auto part = parts.rbegin(); part != parts.rend() && keys.size() < kMaxParts; ++part) {
        keys.push_back(!keys.empty() ? std::string(*part) + '/' + keys.back()
                       : asStem      ? classKey(*part)
                                     : std::string(*part));
    }
    return keys;
}

}  // namespace

bool namesImageFile(std::string_view cell)
{
    return hasImageExtension(pathInCell(cell));
}

std::optional<Split> splitInWordsOf(std::string_view name)
{
    while (!name.empty()) {
        const std::string_view word = name.substr(0, name.find_first_of(" _-.0123456789"));
        if (const std::optional<Split> split =
                toLowerAscii(word) == "trainval" ? Split::training : splitFromName(word)) {
            return split;
        }
        name.remove_prefix(std::min(word.size() + 1, name.size()));
    }
    return std::nullopt;
}

FileFinder::FileFinder(const std::vector<TreeFile>& files) : m_files(files)
{
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (looksLikeTable(files[i].name)) {
            continue;
        }
        m_paths.emplace(files[i].name, i);
        for (const bool asStem : {false, true}) {
            for (std::string& key : trailingKeys(files[i].name, asStem)) {
                (asStem ? m_stems : m_names)[std::move(key)].push_back(i);
            }
        }
    }
}

FileMatch FileFinder::find(std::string_view cell, const FileContext& context) const
{
    const std::string path = pathInCell(cell);
    for (const std::string& exact : {std::string(context.folder) + path, path}) {
        const std::string plain = std::filesystem::path(exact).lexically_normal().string();
        if (const auto found = m_paths.find(plain); found != m_paths.end()) {
            return {found->second, std::numeric_limits<std::size_t>::max()};
        }
    }
    std::vector<std::string> spellings{path, percentDecoded(path)};
    spellings.push_back(withoutUploadPrefix(spellings.back()));
    spellings.erase(std::unique(spellings.begin(), spellings.end()), spellings.end());
    const std::vector<std::size_t>* best = nullptr;
    std::size_t closeness = 0;
    for (const std::string& spelling : spellings) {
        for (const bool asStem : {false, true}) {
            const Index& index = asStem ? m_stems : m_names;
            const std::vector<std::string> keys = trailingKeys(spelling, asStem);
            for (std::size_t parts = 1; parts <= keys.size(); ++parts) {
                const auto found = index.find(keys[parts - 1]);
                if (const std::size_t fit = 2 * parts - (asStem ? 1 : 0); found != index.end() && fit > closeness) {
                    best = &found->second;
                    closeness = fit;
                }
            }
        }
    }
    constexpr std::size_t kMaxNamesakes = 200;  // Keeps the time for a list linear.
    return {best != nullptr && best->size() <= kMaxNamesakes ? chooseAmong(*best, context) : std::nullopt, closeness};
}

/// Prefers the files below the list's folder, then those in a folder of the row's split, then those in one of its
/// class.
std::optional<std::size_t> FileFinder::chooseAmong(std::vector<std::size_t> files, const FileContext& context) const
{
    const auto prefer = [&](const auto& fits) {
        std::vector<std::size_t> fitting;
        if (files.size() > 1) {
            std::ranges::copy_if(files, std::back_inserter(fitting),
                                 [&](std::size_t i) { return fits(m_files[i].name); });
        }
        if (!fitting.empty()) {
            files = std::move(fitting);
        }
    };
    const auto preferFolder = [&](const auto& fits) {
        prefer([&](std::string_view name) { return std::ranges::any_of(pathComponents(folderPartOf(name)), fits); });
    };
    prefer([&](std::string_view name) { return name.starts_with(context.folder); });
    preferFolder([&](std::string_view folder) { return context.split && splitInWordsOf(folder) == context.split; });
    preferFolder([&](std::string_view folder) { return classKey(folder) == classKey(context.label); });
    return files.size() == 1 ? std::optional(files.front()) : std::nullopt;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/image_source.h"
#include "datasets/io/file_tree.h"
#include "engine/core/spec/import_spec.h"
#include "tests/fuzz/fuzz_target.h"

#include <algorithm>
#include <memory>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

namespace gossip::fuzz {

/// Checks that all names are printable and cannot escape the archive.
inline void mustBeSound(const datasets::FileListing& listing)
{
    for (const datasets::TreeFile& file : listing.files) {
        const std::string path = "/" + file.name + "/";
        must(isOneLine(file.name) && path.find("//") == std::string::npos && path.find("/../") == std::string::npos);
    }
    must(std::is_sorted(listing.files.begin(), listing.files.end(),
                        [](const datasets::TreeFile& a, const datasets::TreeFile& b) { return a.name < b.name; }));
}

/// Makes the manifest of a source, and checks that its samples and questions are as promised.
inline void readImages(const datasets::Source& source, const ImportSpec& options = {})
{
    const auto scan = datasets::scanImages(source, {});
    const Result<datasets::ImageManifest> found = scan ? datasets::manifestOf(*scan, options) : scan.error();
    if (!found) {
        mustBeOneSentence(found.error().message);
        return;
    }
    const std::vector<datasets::ImageFile>& files = found->files->files();
    const std::vector<datasets::Sample>& samples = found->manifest.samples;
    must(samples.size() >= files.size());
    for (std::size_t i = 0; i < samples.size(); ++i) {
        must(i < files.size() ? samples[i].name == files[i].name : !samples[i].isUsable());
        must(!samples[i].isUsable() || !samples[i].foundClass.empty());
    }
    for (const datasets::Question& question : found->manifest.questions) {
        must(!question.choices.empty());
    }
}

/// Lists an archive, reads every file in it, and looks for images in folders of classes.
inline void readArchive(const std::string& path)
{
    auto opened = datasets::openFileTree(path, {});
    if (!opened) {
        mustBeOneSentence(opened.error().message);
        return;
    }
    const std::shared_ptr<const datasets::FileTree> tree = std::move(*opened);
    const std::vector<datasets::TreeFile>& files = tree->listing().files;
    mustBeSound(tree->listing());
    std::vector<std::size_t> all(files.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    const Result<void> visited = tree->visit(all, [&files](std::size_t number, const auto& content) {
        if (content) {
            must(content->size() <= files[number].bytes);
        } else {
            mustBeOneSentence(content.error().message);
        }
        return true;
    });
    if (!visited) {
        mustBeOneSentence(visited.error().message);
    }
    readImages({tree, true});
}

}  // namespace gossip::fuzz

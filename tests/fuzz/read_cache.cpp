// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_cache.h"
#include "tests/fuzz/fuzz_target.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cstring>

using namespace gossip;

static constexpr const char* kSource = "source";

/// Returns the path of the only cache file.
static QString cacheFilePath()
{
    const QDir cache(fuzz::ownFolder().filePath(QStringLiteral("gossiplab")));
    return cache.filePath(cache.entryList(QDir::Files).value(0));
}

/// The seed is a cache file without its checksum.
std::vector<QByteArray> fuzz::seeds()
{
    qputenv("XDG_CACHE_HOME", ownFolder().path().toUtf8());
    datasets::DecodedImages images;
    images.shape = {1, 2, 2};
    images.metadata.resize(3);
    images.metadata[1].rejection = error("%1 is no image", {"b.png"}).message;
    images.metadata[2].pixels.isClipped = true;
    images.pixels.resize(12, 7);
    images.preprocessing = defaultPreprocessing(images.shape);
    must(bool(datasets::writeImageCache(kSource, 7, images)));
    QFile file(cacheFilePath());
    must(file.open(QIODevice::ReadOnly));
    return {file.readAll().chopped(4)};
}

static bool isSound(const datasets::DecodedImages& images, std::size_t files)
{
    return images.metadata.size() == files && images.shape.size() > 0 &&
           images.pixels.size() == files * images.shape.size();
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const QByteArray seed = fuzz::seeds().front();  // Creates the cache file.
    static const std::string name = "gossiplab/" + QFileInfo(cacheFilePath()).fileName().toStdString();
    // Requests what the header claims and supplies a valid checksum, because the reader would otherwise stop there.
    std::array<std::uint64_t, 3> head{};  // The header holds the format, the key and the file count.
    std::memcpy(head.data(), data, std::min(size, sizeof(head)));
    const auto sum = std::uint32_t(crc32_z(0, data, size));
    std::vector<std::uint8_t> content(data, data + size);
    for (const std::uint32_t written : {sum, ~sum}) {
        content.resize(size + sizeof(written));
        std::memcpy(&content[size], &written, sizeof(written));
        fuzz::written(name.c_str(), content);
        const auto kept = datasets::readImageCache(kSource, head[1], std::size_t(head[2]));
        fuzz::must(!kept || (written == sum && isSound(*kept, std::size_t(head[2]))));
    }
    return 0;
}

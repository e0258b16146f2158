// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>
#include <QMap>

#include <cstdint>
#include <vector>

/// Builds little-endian TIFF files without libtiff.
namespace tiff_files {

enum Tag : std::uint16_t {
    subfileType = 254,
    width = 256,
    height = 257,
    bits = 258,
    compression = 259,
    photometric = 262,
    stripOffsets = 273,
    channels = 277,
    stripBytes = 279,
    planar = 284,
    tileWidth = 322,
    tileHeight = 323,
    tileOffsets = 324,
    tileBytes = 325,
    sampleFormat = 339
};
using Tags = QMap<Tag, int>;

struct Page {
    QByteArray data;  ///< One strip or tile, or one for each channel of a planar image.
    Tags tags = {};   ///< Those that differ from 32 × 32 uncompressed gray pixels of 16 bits.
};

/// Converts numbers to the bytes of another type.
template <class Number>
QByteArray packed(const std::vector<double>& values)
{
    QByteArray bytes;
    for (const double value : values) {
        const auto number = Number(value);
        bytes.append(reinterpret_cast<const char*>(&number), sizeof number);
    }
    return bytes;
}

inline QByteArray tiff(const QList<Page>& pages)
{
    const auto shorts = [](const std::vector<double>& values) { return packed<std::uint16_t>(values); };
    const auto offset = [](qsizetype value) { return packed<std::uint32_t>({double(value)}); };
    QByteArray file("II*\0", 4);
    for (const Page& page : pages) {
        Tags tags{{width, 32}, {height, 32}, {bits, 16}, {compression, 1}, {photometric, 1}, {channels, 1}};
        tags.insert(page.tags);
        QMap<Tag, std::vector<double>> entries;
        for (const Tag tag : tags.keys()) {
            entries[tag] = {double(tags[tag])};
        }
        const int blocks = tags.value(planar) == 2 ? tags[channels] : 1;
        const qsizetype blockBytes = page.data.size() / blocks;
        for (int block = 0; block < blocks; ++block) {
            entries[tags.contains(tileWidth) ? tileOffsets : stripOffsets].push_back(
                double(file.size() + 4 + block * blockBytes));
            entries[tags.contains(tileWidth) ? tileBytes : stripBytes].push_back(double(blockBytes));
        }
        QByteArray data = page.data;
        QByteArray directory = shorts({double(entries.size())});
        for (const Tag tag : entries.keys()) {
            QByteArray value = shorts(entries[tag]).leftJustified(4, '\0');
            if (value.size() > 4) {
                const qsizetype at = file.size() + 4 + data.size();
                data += value;
                value = offset(at);
            }
            directory += shorts({double(tag), 3}) + offset(qsizetype(entries[tag].size())) + value;
        }
        file += offset(file.size() + 4 + data.size()) + data + directory;
    }
    return file + offset(0);
}

}  // namespace tiff_files

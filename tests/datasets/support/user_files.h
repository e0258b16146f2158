// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/datasets/support/cifar_files.h"

#include <QByteArray>
#include <QDir>
#include <QList>

#include <zlib.h>

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>

/// Builds small folders and archives of user images.
namespace user_files {

struct File {
    QByteArray name;  ///< Relative path, as the raw bytes of the file system or archive.
    QByteArray content = {};
};
using Files = QList<File>;

/// Returns a 16 × 16 grayscale PGM image of brightness \p base that differs for each \p seed.
inline QByteArray image(int seed, int base = 60)
{
    QByteArray bytes = "P5 16 16 255\n";
    std::uint32_t state = std::uint32_t(seed) * 2654435761U + 1U;
    for (int i = 0; i < 16 * 16; ++i) {
        state = state * 1664525U + 1013904223U;
        bytes.append(char(base + int(state >> 25U)));
    }
    return bytes;
}

/// Returns \p count images named "<folder>/<n>.pgm", which differ from those of any other \p seed.
inline Files images(const QByteArray& folder, int count, int seed, int base = 60)
{
    Files files;
    for (int i = 0; i < count; ++i) {
        files.append({folder + "/" + QByteArray::number(i) + ".pgm", image(1000 * seed + i, base)});
    }
    return files;
}

inline constexpr int kPitX = 801;  ///< The left edge of the pit in wideImages(), in pixels.
inline constexpr int kPitY = 148;

/// Returns \p count smoothly shaded PGM images of 1130 × 460 pixels, optionally with a black pit of 5 × 5 pixels.
inline Files wideImages(const QByteArray& folder, int count, bool withPit)
{
    Files files;
    for (int i = 0; i < count; ++i) {
        QByteArray row;
        for (int x = 0; x < 1130 + 460; ++x) {
            row.append(char(140 + std::abs((x / 3 + 7 * i) % 80 - 40)));
        }
        QByteArray pixels;
        for (int y = 0; y < 460; ++y) {
            pixels += row.mid(y, 1130);
        }
        for (int y = kPitY; withPit && y < kPitY + 5; ++y) {
            pixels.replace(1130 * y + kPitX, 5, QByteArray(5, '\0'));
        }
        files.append({folder + "/" + QByteArray::number(i) + ".pgm", "P5 1130 460 255\n" + pixels});
    }
    return files;
}

/// Writes the files with system calls, so that their names may be in any encoding.
inline void write(const QDir& folder, const Files& files)
{
    for (const File& file : files) {
        const QByteArray path = folder.path().toUtf8() + "/" + file.name;
        const std::filesystem::path place(path.toStdString());
        std::filesystem::create_directories(file.name.endsWith('/') ? place : place.parent_path());
        if (!file.name.endsWith('/')) {
            std::ofstream(place, std::ios::binary).write(file.content.data(), file.content.size());
        }
    }
}

template <class Number>
QByteArray littleEndianBytes(Number value)
{
    QByteArray bytes;
    for (std::size_t i = 0; i < sizeof(Number); ++i) {
        bytes.append(char(std::uint64_t(value) >> (8 * i)));
    }
    return bytes;
}

/// The metadata of a zip entry, which tests can falsify.
struct ZipTraits {
    bool packed = true;
    std::uint16_t flags = 0;
    std::uint16_t otherMethod = 0;  ///< Replaces the real compression method.
    std::uint32_t attributes = 0;   ///< Unix file attributes, such as those of a link.
    std::uint32_t claimedSize = 0;  ///< Replaces the real size.
};

inline QByteArray zip(const Files& files, const ZipTraits& traits = {})
{
    QByteArray all;
    QByteArray list;
    for (const File& file : files) {
        QByteArray content = file.content;
        if (traits.packed) {
            content = qCompress(file.content).mid(6).chopped(4);  // Strips Qt's size and zlib's framing.
        }
        const std::uint16_t usualMethod = traits.packed ? 8 : 0;
        const std::uint16_t method = traits.otherMethod != 0 ? traits.otherMethod : usualMethod;
        const auto sum =
            std::uint32_t(crc32(0, reinterpret_cast<const Bytef*>(file.content.data()), uInt(file.content.size())));
        const std::uint32_t size = traits.claimedSize != 0 ? traits.claimedSize : std::uint32_t(file.content.size());
        const QByteArray common =
            littleEndianBytes(std::uint16_t(20)) + littleEndianBytes(traits.flags) + littleEndianBytes(method) +
            littleEndianBytes(std::uint16_t(0)) + littleEndianBytes(std::uint16_t(0x5A21)) + littleEndianBytes(sum) +
            littleEndianBytes(std::uint32_t(content.size())) + littleEndianBytes(size) +
            littleEndianBytes(std::uint16_t(file.name.size())) + littleEndianBytes(std::uint16_t(0));
        list += QByteArray("PK\1\2") + littleEndianBytes(std::uint16_t(0x0314)) + common +
                littleEndianBytes(std::uint16_t(0)) + littleEndianBytes(std::uint32_t(0)) +
                littleEndianBytes(std::uint32_t(traits.attributes << 16U)) +
                littleEndianBytes(std::uint32_t(all.size())) + file.name;
        all += QByteArray("PK\3\4") + common + file.name + content;
    }
    return all + list + QByteArray("PK\5\6") + QByteArray(4, '\0') + littleEndianBytes(std::uint16_t(files.size())) +
           littleEndianBytes(std::uint16_t(files.size())) + littleEndianBytes(std::uint32_t(list.size())) +
           littleEndianBytes(std::uint32_t(all.size())) + littleEndianBytes(std::uint16_t(0));
}

inline QByteArray tar(const Files& files)
{
    QByteArray bytes;
    for (const File& file : files) {
        bytes += file.name.endsWith('/') ? cifarfiles::tarHeader(file.name, 0, '5')
                                         : cifarfiles::tarFile(file.name, file.content);
    }
    return bytes + cifarfiles::tarEnd();
}

}  // namespace user_files

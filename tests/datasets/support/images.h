// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/image_files.h"

#include <QBuffer>
#include <QByteArray>
#include <QImage>
#include <QtTest>

#include <atomic>
#include <memory>
#include <utility>
#include <vector>

/// Generates image files for tests.
namespace gossip::images {

inline std::vector<std::uint8_t> bytesOf(const QByteArray& content)
{
    return {content.begin(), content.end()};
}

inline QByteArray written(const QImage& image, const char* format, int quality = 100)
{
    QByteArray content;
    QBuffer buffer(&content);
    buffer.open(QIODevice::WriteOnly);
    return image.save(&buffer, format, quality) ? content : QByteArray();
}

/// Returns an image whose colors vary from pixel to pixel and depend on \p seed.
inline QImage colourful(int width, int height, int seed = 0)
{
    QImage image(width, height, QImage::Format_RGB32);
    for (int y = 0; y < height; ++y) {
        for (int x = 0; x < width; ++x) {
            image.setPixel(x, y,
                           qRgb((5 * x + 31 * seed) % 256, (7 * y + 17 * seed) % 256, (3 * x + 2 * y + seed) % 256));
        }
    }
    return image;
}

/// Adds an EXIF orientation to a JPEG file.
inline QByteArray withExifOrientation(const QByteArray& jpeg, char orientation)
{
    QByteArray exif = QByteArray("\xFF\xE1\0\x22"
                                 "Exif\0\0"
                                 "II*\0\x08\0\0\0"
                                 "\x01\0"
                                 "\x12\x01\x03\0\x01\0\0\0o\0\0\0"
                                 "\0\0\0\0",
                                 36);
    exif[exif.indexOf('o')] = orientation;
    return jpeg.left(2) + exif + jpeg.mid(2);
}

/// An image source whose files are held in memory.
class MemoryFiles final : public datasets::ImageFiles {
public:
    void add(const std::string& name, const QByteArray& content, std::int64_t changeTime = 1)
    {
        m_files.push_back({name, std::uint64_t(content.size()), changeTime});
        m_contents.push_back(content);
    }
    /// Makes a file look as if it had been deleted after it was listed.
    void lose(std::size_t number) { m_contents[number] = QByteArray(); }
    void touch(std::size_t number) { ++m_files[number].modifiedNs; }

    [[nodiscard]] const std::vector<datasets::ImageFile>& files() const override { return m_files; }
    Result<void> visit(std::span<const std::size_t> wanted, const Visitor& visitor) const override
    {
        for (const std::size_t number : wanted) {
            ++*m_reads;
            const QByteArray& content = m_contents[number];
            auto read =
                content.isNull() ? Result<std::vector<std::uint8_t>>(error("The file is gone")) : bytesOf(content);
            if (!visitor(number, std::move(read))) {
                break;
            }
        }
        return {};
    }
    [[nodiscard]] int reads() const { return *m_reads; }
    [[nodiscard]] const QByteArray& content(std::size_t number) const { return m_contents[number]; }

private:
    std::vector<datasets::ImageFile> m_files;
    std::vector<QByteArray> m_contents;
    std::shared_ptr<std::atomic<int>> m_reads = std::make_shared<std::atomic<int>>(0);
};

}  // namespace gossip::images

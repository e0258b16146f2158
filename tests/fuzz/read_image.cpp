// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/preprocessing.h"
#include "tests/datasets/support/images.h"
#include "tests/datasets/support/tiff_files.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    const QImage image = images::colourful(12, 9);
    std::vector<QByteArray> seeds;
    for (const char* kind : {"jpeg", "png", "bmp", "ppm", "tiff", "webp"}) {
        seeds.push_back(images::written(image, kind, 90));
    }
    seeds.push_back(images::written(image.convertToFormat(QImage::Format_RGBA64), "png"));
    seeds.push_back(images::written(image.convertToFormat(QImage::Format_Indexed8), "png"));
    seeds.push_back("P5 12 9 4095 " + QByteArray(216, '\x05'));
    seeds.push_back("P2 2 2 4095 1 20 300 4000");
    using namespace tiff_files;
    const QByteArray data = seeds.front().leftJustified(1536, 'x', true);
    for (Tags tags : {Tags{{bits, 12}}, Tags{{bits, 32}, {sampleFormat, 3}}, Tags{{sampleFormat, 2}, {photometric, 0}},
                      Tags{{photometric, 2}, {channels, 3}, {planar, 2}}, Tags{{tileWidth, 16}, {tileHeight, 16}},
                      Tags{{bits, 8}, {photometric, 5}, {channels, 4}}, Tags{{bits, 8}, {compression, 7}}}) {
        tags.insert({{width, 12}, {height, 9}});
        seeds.push_back(tiff({{data, tags}, {data, tags}}));
    }
    seeds.push_back(images::written(image.convertToFormat(QImage::Format_Indexed8), "tiff"));
    // An EXIF chunk with an orientation. The reader does not need its checksum.
    seeds.push_back(images::written(image, "png")
                        .insert(33, QByteArray::fromHex("00000016 65584966 4d4d002a 00000008 0001 0112 0003 00000001"
                                                        "00060000 00000000")));
    return seeds;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const ImagePreprocessing how = defaultPreprocessing({3, 16, 16});
    static const ImagePreprocessing deep{.shape = {3, 16, 16}, .levels = {-0.5, 4095}};
    LocalizedText warning;
    const auto sample = datasets::applyPreprocessing(size % 2 == 0 ? how : deep, {data, size}, &warning);
    if (sample) {
        fuzz::must(sample->size() == 768);
    } else {
        fuzz::mustBeOneSentence(sample.error().message);
    }
    return 0;
}

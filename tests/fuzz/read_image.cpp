// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/preprocessing.h"
#include "tests/datasets/support/images.h"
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
    return seeds;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const std::string how = datasets::defaultPreprocessing({3, 16, 16});
    const auto sample = datasets::applyPreprocessing(how, {data, size});
    if (sample) {
        fuzz::must(sample->size() == 768);
    } else {
        fuzz::mustBeOneSentence(sample.error().message);
    }
    return 0;
}

// SPDX-License-Identifier: GPL-3.0-or-later
// For backbone.py: answers each line of the standard input with the CPU-seconds that a model takes for one image.
#include "engine/learning/model_files/model_file.h"

#include <algorithm>
#include <ctime>
#include <iostream>
#include <random>
#include <string>

int main(int count, char** arguments)
{
    const auto model = gossip::ModelFile::read(count == 2 ? arguments[1] : "");
    if (!model) {
        std::cerr << model.error().str() << "\nusage: model_time MODEL.onnx\n";
        return 2;
    }
    gossip::LabeledSamples image;
    image.pixels.resize((*model)->shape().size());
    std::ranges::generate(image.pixels, [random = std::mt19937()]() mutable { return std::uint8_t(random()); });
    for (std::string line; std::getline(std::cin, line);) {
        const std::clock_t began = std::clock();
        static_cast<void>((*model)->predict(image, 0));
        std::cout << double(std::clock() - began) / CLOCKS_PER_SEC << std::endl;
    }
}

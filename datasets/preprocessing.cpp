// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/preprocessing.h"

#include "datasets/own/decode_sample.h"
#include "datasets/own/json_numbers.h"

#include <nlohmann/json.hpp>

namespace gossip::datasets {
namespace {

using nlohmann::json;

const char* fitName(ImportFit fit)
{
    switch (fit) {
    case ImportFit::stretch:
        return "stretch";
    case ImportFit::cut:
        return "cut";
    default:
        return "pad";
    }
}

json pictureDocument(const Preprocessing& how)
{
    return {{"kind", "pictures"},       {"height", how.shape.height},
            {"width", how.shape.width}, {"colour", how.shape.channels == 1 ? "grey" : "rgb"},
            {"fit", fitName(how.fit)},  {"range", {how.black, how.white}}};
}

bool canBeDone(const Preprocessing& how)
{
    const auto isSide = [](int pixels) { return pixels > 0 && pixels <= kLargestSampleSide; };
    return isSide(how.shape.height) && isSide(how.shape.width) && how.black >= 0 && how.black < how.white &&
           how.white <= 0xFFFF;
}

/// Throws where something is missing or of another type.
Preprocessing fromDocument(const json& document)
{
    Preprocessing how;
    how.shape.channels = document.at("colour") == "rgb" ? 3 : 1;
    how.shape.height = int(wholeNumber(document.at("height")));
    how.shape.width = int(wholeNumber(document.at("width")));
    for (const ImportFit fit : {ImportFit::stretch, ImportFit::cut}) {
        how.fit = document.at("fit") == fitName(fit) ? fit : how.fit;
    }
    how.black = int(wholeNumber(document.at("range").at(0)));
    how.white = int(wholeNumber(document.at("range").at(1)));
    return how;
}

}  // namespace

std::string toJson(const Preprocessing& preprocessing)
{
    return pictureDocument(preprocessing).dump();
}

Result<Preprocessing> parsePreprocessing(std::string_view text)
{
    try {
        const json document = json::parse(text);
        // What was read must say the same again: nothing is unknown, misspelt or rounded.
        if (const Preprocessing how = fromDocument(document); canBeDone(how) && pictureDocument(how) == document) {
            return how;
        }
    } catch (const json::exception&) {  // told below
    }
    return error(GOSSIP_TEXT("How the pictures were prepared is written in a way that this version does not know"));
}

Result<std::vector<std::uint8_t>> applyPreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> file)
{
    const Result<Preprocessing> how = parsePreprocessing(preprocessing);
    if (!how) {
        return how.error();
    }
    const Result<LookedAt> looked = lookAt(file, {how->shape.height, how->shape.width}, how->fit);
    if (!looked) {
        return looked.error();
    }
    std::vector<std::uint8_t> sample(how->shape.size());
    writeSample(looked->small, *how, sample);
    return sample;
}

std::string preprocessingFor(const ImageShape& shape)
{
    Preprocessing how;
    how.shape = shape;
    return toJson(how);
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/preprocessing.h"
#include "datasets/tables/table_values.h"
#include "tests/datasets/support/tables.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

static std::span<const std::uint8_t> bytesOf(std::string_view text)
{
    return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

constexpr std::string_view kTable = "length,place,class\n1.5,north,ok\n2,south,ng\n3,north,ok\n7,,ng\n4,south,ok\n";

std::vector<QByteArray> fuzz::seeds()
{
    return {
        QByteArray::fromStdString(
            toJson(test::trainingSetFromTable(QByteArray(kTable.data(), kTable.size())).import.preprocessing)),
        QByteArray::fromStdString(toJson(Preprocessing{defaultPreprocessing({3, 4, 4})})),
        R"({"kind":"images","height":4,"width":5,"colour":"grey","fit":"cut","range":[0,4095]})",
        R"({"kind":"images","height":4,"width":5,"colour":"rgb","fit":"pad","range":[-0.5,2],"pixel_types":["float"]})"};
}

/// Parses the preprocessing description of a model file and applies it to one image and one table.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const Preprocessing how = parsePreprocessing({reinterpret_cast<const char*>(data), size}).value_or(Preprocessing());
    static const std::string image = "P5 4 4 4095 " + std::string(32, '\5');
    if (how.images() != nullptr) {
        if (const auto sample = datasets::applyPreprocessing(*how.images(), bytesOf(image)); !sample) {
            fuzz::mustBeOneSentence(sample.error().message);
        }
    }
    if (how.table() == nullptr) {
        return 0;
    }
    const auto rows = datasets::applyTablePreprocessing(*how.table(), bytesOf(kTable), "a.csv");
    if (rows) {
        const LabeledSamples& samples = rows->samples;
        fuzz::must(samples.count() > 0 && samples.count() == rows->rowNumbers.size() &&
                   samples.values.size() % samples.count() == 0);
    } else {
        fuzz::mustBeOneSentence(rows.error().message);
    }
    return 0;
}

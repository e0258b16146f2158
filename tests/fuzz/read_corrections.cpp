// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/corrections.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    return {"sample,class,was,source,site,content\nok/1.png,dent,good,,,x1f\n2.png,good,,/new,A,xabcdef0123456789\n",
            "sample;class\n\"a;b.png\";'=dent\n部品.png;良品\n"};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string path = fuzz::written("corrections.csv", {data, size});
    const Result<datasets::Corrections> read = datasets::readCorrections(path);
    if (!read) {
        fuzz::mustBeOneSentence(read.error().message);
        return 0;
    }
    // Review rewrites the list at every key press, which must lose nothing.
    fuzz::must(bool(datasets::writeCorrections(*read, path)));
    const Result<datasets::Corrections> again = datasets::readCorrections(path);
    fuzz::must(again && again->size() == read->size());
    return 0;
}

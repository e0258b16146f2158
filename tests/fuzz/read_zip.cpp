// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/datasets/support/user_files.h"
#include "tests/fuzz/fuzzed_archive.h"

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    const ownfiles::Files files = ownfiles::images("ok", 2, 1) + ownfiles::images("ng", 2, 2);
    return {ownfiles::zip(files), ownfiles::zip(files, {.packed = false}),
            ownfiles::zip({{"\x83\x5C\\\x95\x5C.png", "x"}, {"b/", ""}})};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    fuzz::readArchive(fuzz::written("a.zip", {data, size}));
    return 0;
}

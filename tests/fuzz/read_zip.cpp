// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/datasets/support/user_files.h"
#include "tests/fuzz/fuzzed_archive.h"

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    const user_files::Files files = user_files::images("ok", 2, 1) + user_files::images("ng", 2, 2);
    return {user_files::zip(files), user_files::zip(files, {.packed = false}),
            user_files::zip({{"\x83\x5C\\\x95\x5C.png", "x"}, {"b/", ""}})};
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    fuzz::readArchive(fuzz::written("a.zip", {data, size}));
    return 0;
}

// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/datasets/support/user_files.h"
#include "tests/fuzz/fuzzed_archive.h"

#include <cstdio>

using namespace gossip;

std::vector<QByteArray> fuzz::seeds()
{
    const user_files::Files files = user_files::images("ok", 2, 1) + user_files::images("ng", 2, 2);
    return {user_files::tar(files), idxfiles::gzip(user_files::tar(files)),
            user_files::tar({{"\x83\x5C/\x95\x5C.png", "x"}, {"b/", ""}})};
}

/// Repairs the header checksums, because most mutations break one and the reader would stop there.
static void repairHeaderChecksums(std::vector<std::uint8_t>& tar)
{
    constexpr std::size_t kBlock = 512;
    constexpr std::size_t kSum = 148;
    for (std::size_t begin = 0; begin + kBlock <= tar.size(); begin += kBlock) {
        const auto header = std::span(tar).subspan(begin, kBlock);
        if (header[257] == 'u' && header[258] == 's') {
            std::fill_n(header.begin() + kSum, 8, std::uint8_t{' '});
            std::snprintf(reinterpret_cast<char*>(&header[kSum]), 8, "%06o",
                          std::accumulate(header.begin(), header.end(), 0U));
        }
    }
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    std::vector<std::uint8_t> tar(data, data + size);
    repairHeaderChecksums(tar);
    fuzz::readArchive(fuzz::written("a.tar", tar));
    return 0;
}

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

namespace gossip::datasets {
namespace {

using SamplePair = std::pair<std::size_t, std::size_t>;

constexpr int kHashBits = 64;
constexpr std::size_t kMaxComparisons = 500'000'000;  ///< Takes about one second.

struct HashedSample {
    std::uint64_t perceptualHash;
    std::size_t sample;
};

/// Returns chunk \p k of a hash that is divided into \p parts chunks of equal length.
std::uint64_t hashChunk(std::uint64_t hash, int parts, int k)
{
    const int length = kHashBits / parts;
    return length == kHashBits ? hash : (hash >> unsigned(k * length)) & ((std::uint64_t{1} << unsigned(length)) - 1);
}

/// Finds pairs in order of Hamming distance by multi-index hashing. Two hashes that differ in fewer than n bits agree
/// in at least one of n chunks, so only samples with an equal chunk are compared, starting with the longest chunks.
class NearDuplicateSearch {
public:
    NearDuplicateSearch(std::vector<HashedSample> all, int bits, std::size_t maxPairs)
        : m_all(std::move(all)),
          m_found(std::size_t(bits) + 1),
          m_maxPairs(maxPairs)
    {}

    std::vector<SamplePair> run()
    {
        int from = 0;
        for (const int parts : {1, 4, 8, 16}) {
            const int to = std::min(parts - 1, int(m_found.size()) - 1);
            for (int k = 0; k < parts && from <= to; ++k) {
                compareEqualChunks(parts, k, from, to);
            }
            from = std::max(from, to + 1);
            if (count() >= m_maxPairs) {
                break;
            }
        }
        std::vector<SamplePair> pairs;
        for (std::vector<SamplePair>& each : m_found) {
            std::sort(each.begin(), each.end());
            pairs.insert(pairs.end(), each.begin(), each.end());
        }
        pairs.resize(std::min(pairs.size(), m_maxPairs));
        return pairs;
    }

private:
    [[nodiscard]] std::size_t count() const
    {
        std::size_t sum = 0;
        for (const std::vector<SamplePair>& each : m_found) {
            sum += each.size();
        }
        return sum;
    }

    void compareEqualChunks(int parts, int k, int from, int to)
    {
        const auto key = [&](const HashedSample& each) { return hashChunk(each.perceptualHash, parts, k); };
        std::sort(m_all.begin(), m_all.end(), [&](const HashedSample& a, const HashedSample& b) {
            return std::pair(key(a), a.sample) < std::pair(key(b), b.sample);
        });
        for (std::size_t i = 0; i < m_all.size(); ++i) {
            for (std::size_t j = i + 1; j < m_all.size() && key(m_all[i]) == key(m_all[j]); ++j) {
                if (++m_compared > kMaxComparisons || m_found[std::size_t(from)].size() >= m_maxPairs) {
                    return;
                }
                addPairIfNear(m_all[i], m_all[j], parts, k, from, to);
            }
        }
    }

    void addPairIfNear(const HashedSample& a, const HashedSample& b, int parts, int k, int from, int to)
    {
        const std::uint64_t differing = a.perceptualHash ^ b.perceptualHash;
        const int bits = std::popcount(differing);
        if (bits < from || bits > to || m_found[std::size_t(bits)].size() >= m_maxPairs) {
            return;
        }
        for (int earlier = 0; earlier < k; ++earlier) {
            if (hashChunk(differing, parts, earlier) == 0) {
                return;  // The pair was already found through that chunk.
            }
        }
        m_found[std::size_t(bits)].emplace_back(std::min(a.sample, b.sample), std::max(a.sample, b.sample));
    }

    std::vector<HashedSample> m_all;
    std::vector<std::vector<SamplePair>> m_found;  ///< Indexed by Hamming distance.
    std::size_t m_maxPairs;
    std::size_t m_compared = 0;
};

}  // namespace

std::vector<SamplePair> findNearDuplicates(const ImportReport& report, int bits, std::size_t maxPairs)
{
    std::vector<HashedSample> used;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        if (report.samples[i].label >= 0) {
            used.push_back({report.samples[i].perceptualHash, i});
        }
    }
    return NearDuplicateSearch(std::move(used), std::clamp(bits, 0, kMaxNearDuplicateBits), maxPairs).run();
}

}  // namespace gossip::datasets

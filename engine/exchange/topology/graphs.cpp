// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/topology/graphs.h"

#include "engine/core/philox.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <string>

namespace gossip::topology {

namespace {

constexpr int kMaxDraws = 100;

/// Formats \p number with up to six decimals, and without trailing zeros beyond the first decimal.
std::string formatProbability(double number)
{
    std::string digits = std::to_string(number);
    digits.erase(digits.find_last_not_of('0') + 1);
    if (digits.back() == '.') {
        digits += '0';
    }
    return digits;
}

AdjacencyLists withoutLinks(int workers)
{
    return AdjacencyLists(std::size_t(workers));
}

void connect(AdjacencyLists& links, int a, int b)
{
    links[std::size_t(a)].push_back(b);
    links[std::size_t(b)].push_back(a);
}

/// Sorts each adjacency list and removes duplicates and self-loops.
void normalizeLinks(AdjacencyLists& links)
{
    for (std::size_t i = 0; i < links.size(); ++i) {
        auto& list = links[i];
        std::sort(list.begin(), list.end());
        list.erase(std::unique(list.begin(), list.end()), list.end());
        list.erase(std::remove(list.begin(), list.end(), int(i)), list.end());
    }
}

/// Returns the first worker that cannot be reached from worker 0, if any.
std::optional<int> unreachedFromFirst(const AdjacencyLists& links)
{
    std::vector<bool> seen(links.size(), false);
    std::vector<int> queue{0};
    seen[0] = true;
    for (std::size_t next = 0; next < queue.size(); ++next) {
        for (const int to : links[std::size_t(queue[next])]) {
            if (!seen[std::size_t(to)]) {
                seen[std::size_t(to)] = true;
                queue.push_back(to);
            }
        }
    }
    const auto missing = std::find(seen.begin(), seen.end(), false);
    if (missing == seen.end()) {
        return std::nullopt;
    }
    return int(missing - seen.begin());
}

/// Links each pair (i, j), i > j, with the given probability. Skips directly from one selected pair to the next
/// (Batagelj and Brandes 2005), so the cost is proportional to the number of links.
AdjacencyLists drawPairs(int workers, double probability, RandomStream& random)
{
    AdjacencyLists links = withoutLinks(workers);
    const double logMiss = std::log1p(-probability);
    double column = -1.0;  // A double, because a skip can be huge.
    int row = 1;
    while (row < workers) {
        double skipped = 0.0;  // The number of pairs before the next selected one is geometrically distributed.
        if (probability < 1.0) {
            skipped = std::floor(std::log1p(-random.uniform()) / logMiss);
        }
        column += 1.0 + skipped;
        while (row < workers && column >= row) {
            column -= row;
            ++row;
        }
        if (row < workers) {
            connect(links, row, int(column));
        }
    }
    normalizeLinks(links);
    return links;
}

/// Links each worker to its \p degree nearest neighbors on a ring, and then moves the far end of each link to a random
/// worker with probability \p rewire.
AdjacencyLists drawRewired(int workers, int degree, double rewire, RandomStream& random)
{
    AdjacencyLists links = withoutLinks(workers);
    const auto linked = [&](int a, int b) {
        const auto& list = links[std::size_t(a)];
        return std::find(list.begin(), list.end(), b) != list.end();
    };
    for (int hop = 1; hop <= degree / 2; ++hop) {
        for (int i = 0; i < workers; ++i) {
            connect(links, i, (i + hop) % workers);
        }
    }
    for (int hop = 1; hop <= degree / 2; ++hop) {
        for (int i = 0; i < workers; ++i) {
            const bool keepsLink = random.uniform() >= rewire;
            const bool isLinkedToAll = links[std::size_t(i)].size() >= std::size_t(workers - 1);
            if (keepsLink || isLinkedToAll) {
                continue;
            }
            int to = i;
            while (to == i || linked(i, to)) {
                to = int(random.below(std::uint32_t(workers)));
            }
            const int old = (i + hop) % workers;
            std::erase(links[std::size_t(i)], old);
            std::erase(links[std::size_t(old)], i);
            connect(links, i, to);
        }
    }
    normalizeLinks(links);
    return links;
}

/// Redraws until the graph is connected. Each attempt uses its own random stream.
template <class Draw>
std::optional<AdjacencyLists> drawConnected(std::uint64_t seed, Draw draw)
{
    for (int attempt = 0; attempt < kMaxDraws; ++attempt) {
        RandomStream random(seed, RandomPurpose::topology, std::uint32_t(attempt));
        AdjacencyLists links = draw(random);
        if (!unreachedFromFirst(links)) {
            return links;
        }
    }
    return std::nullopt;
}

Error tooManyLinksError(const char* key, int workers)
{
    return error(GOSSIP_TEXT("%1: too many links for %2 workers. Use at most %3 links, or the topology \"complete\"."),
                 {key, std::to_string(workers), std::to_string(kMaxLinks)});
}

}  // namespace

AdjacencyLists ring(int workers)
{
    AdjacencyLists links = withoutLinks(workers);
    for (int i = 0; i < workers; ++i) {
        connect(links, i, (i + 1) % workers);
    }
    normalizeLinks(links);
    return links;
}

int torusRows(int workers)
{
    int rows = int(std::sqrt(double(workers)));
    while (rows > 1 && workers % rows != 0) {
        --rows;
    }
    return rows;
}

Result<AdjacencyLists> torus(int workers)
{
    const int rows = torusRows(workers);
    if (rows < 2) {
        return error(GOSSIP_TEXT("topology.id: a torus needs rows and columns, which %1 workers cannot form. Use a "
                                 "workers.count that is not prime, such as 4, 6, 8, 9 or 16."),
                     {std::to_string(workers)});
    }
    const int columns = workers / rows;
    AdjacencyLists links = withoutLinks(workers);
    for (int i = 0; i < workers; ++i) {
        const int row = i / columns;
        const int column = i % columns;
        connect(links, i, row * columns + (column + 1) % columns);
        connect(links, i, (row + 1) % rows * columns + column);
    }
    normalizeLinks(links);
    return links;
}

AdjacencyLists exponential(int workers, HopDirection direction)
{
    AdjacencyLists links = withoutLinks(workers);
    for (int i = 0; i < workers; ++i) {
        for (int hop = 1; hop < workers; hop *= 2) {
            const int offset = direction == HopDirection::forward ? hop : workers - hop;
            links[std::size_t(i)].push_back((i + offset) % workers);
        }
    }
    return links;
}

AdjacencyLists star(int workers)
{
    AdjacencyLists links = withoutLinks(workers);
    for (int i = 1; i < workers; ++i) {
        connect(links, 0, i);
    }
    return links;
}

Result<AdjacencyLists> erdosRenyi(int workers, double probability, std::uint64_t seed)
{
    // This is twice the threshold ln(n)/n, above which a large random graph is almost surely connected.
    const double byDefault = std::min(1.0, 2.0 * std::log(double(workers)) / workers);
    const double effective = probability > 0.0 ? probability : byDefault;
    if (effective * double(workers) * double(workers - 1) > double(kMaxLinks)) {
        return tooManyLinksError("topology.edge_probability", workers);
    }
    std::optional<AdjacencyLists> links =
        drawConnected(seed, [&](RandomStream& random) { return drawPairs(workers, effective, random); });
    if (!links) {
        return error(
            GOSSIP_TEXT("topology.edge_probability: with %1, none of %2 random graphs of %3 workers was connected. Use "
                        "a higher value, such as %4, or 0 for the default."),
            {formatProbability(effective), std::to_string(kMaxDraws), std::to_string(workers),
             formatProbability(byDefault)});
    }
    return *std::move(links);
}

Result<AdjacencyLists> smallWorld(int workers, int degree, double rewire, std::uint64_t seed)
{
    if (degree % 2 != 0 || degree >= workers) {
        return error(
            GOSSIP_TEXT(
                "topology.degree: %1 is not allowed for %2 workers. Use an even number below the number of workers."),
            {std::to_string(degree), std::to_string(workers)});
    }
    if (double(degree) * workers > double(kMaxLinks)) {
        return tooManyLinksError("topology.degree", workers);
    }
    std::optional<AdjacencyLists> links =
        drawConnected(seed, [&](RandomStream& random) { return drawRewired(workers, degree, rewire, random); });
    if (!links) {
        return error(
            GOSSIP_TEXT("topology.rewire: with %1 and degree %2, none of %3 random graphs of %4 workers was connected. "
                        "Lower the rewiring probability or raise the degree."),
            {formatProbability(rewire), std::to_string(degree), std::to_string(kMaxDraws), std::to_string(workers)});
    }
    return *std::move(links);
}

Result<AdjacencyLists> edgeList(int workers, const std::vector<std::pair<int, int>>& edges)
{
    AdjacencyLists links = withoutLinks(workers);
    std::set<std::pair<int, int>> seen;
    for (std::size_t k = 0; k < edges.size(); ++k) {
        const auto [from, to] = edges[k];
        const std::string where = "topology.edges[" + std::to_string(k) + "]";
        const int lower = std::min(from, to);
        const int higher = std::max(from, to);
        if (lower < 0 || higher >= workers) {
            const int unknown = lower < 0 ? lower : higher;
            return error(GOSSIP_TEXT("%1: worker %2 does not exist; the workers are numbered 0 to %3"),
                         {where, std::to_string(unknown), std::to_string(workers - 1)});
        }
        if (from == to) {
            return error(GOSSIP_TEXT("%1: worker %2 cannot be linked to itself"), {where, std::to_string(from)});
        }
        if (!seen.insert(edges[k]).second) {
            return error(GOSSIP_TEXT("%1: the link from %2 to %3 is listed twice"),
                         {where, std::to_string(from), std::to_string(to)});
        }
        links[std::size_t(from)].push_back(to);
    }
    normalizeLinks(links);
    return links;
}

AdjacencyLists reversed(const AdjacencyLists& links)
{
    AdjacencyLists back(links.size());
    for (std::size_t from = 0; from < links.size(); ++from) {
        for (const int to : links[from]) {
            back[std::size_t(to)].push_back(int(from));
        }
    }
    return back;
}

std::optional<std::pair<int, int>> findUnreachablePair(const AdjacencyLists& links)
{
    if (const std::optional<int> to = unreachedFromFirst(links)) {
        return std::pair(0, *to);
    }
    if (const std::optional<int> from = unreachedFromFirst(reversed(links))) {
        return std::pair(*from, 0);
    }
    return std::nullopt;
}

}  // namespace gossip::topology

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/worker_sample.h"

#include "engine/run/workers/group_view.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// Workers that are alike, and how many of them are tested.
struct Stratum {
    std::vector<int> workers;
    std::size_t tested = 1;

    /// The stratum with the highest priority gets the next tested worker, as in the Sainte-Laguë method.
    [[nodiscard]] double priority() const { return double(workers.size()) / (double(tested) + 0.5); }
};

/// Divides each of \p strata into the workers that have equal \p traits, which are indexed by worker.
template <class Trait>
std::vector<Stratum> dividedStrata(const std::vector<Stratum>& strata, const std::vector<Trait>& traits)
{
    std::vector<Stratum> divided;
    for (const Stratum& stratum : strata) {
        std::map<Trait, Stratum> parts;
        for (const int worker : stratum.workers) {
            parts[traits[std::size_t(worker)]].workers.push_back(worker);
        }
        for (auto& [trait, part] : parts) {
            divided.push_back(std::move(part));
        }
    }
    return divided;
}

std::vector<Stratum> strataOf(std::vector<int> workers, const GroupSnapshot& snapshot, const Groups& sites,
                              std::size_t limit)
{
    std::vector<std::vector<std::size_t>> sitesOf(snapshot.rows.size());
    for (std::size_t site = 0; site < sites.size(); ++site) {
        for (const int worker : sites[site].second) {
            sitesOf[std::size_t(worker)].push_back(site);
        }
    }
    std::vector<std::size_t> islandOf(snapshot.rows.size());
    for (std::size_t island = 0; island < snapshot.islands.size(); ++island) {
        for (const int worker : snapshot.islands[island]) {
            islandOf[std::size_t(worker)] = island;
        }
    }
    std::vector<double> speedOf;
    speedOf.reserve(snapshot.rows.size());
    for (const WorkerRow& row : snapshot.rows) {
        speedOf.push_back(row.speed);
    }

    std::vector<Stratum> strata = dividedStrata({Stratum{std::move(workers)}}, sitesOf);
    const auto divideIfFew = [&](const auto& traits) {
        std::vector<Stratum> divided = dividedStrata(strata, traits);
        if (divided.size() <= limit) {
            strata = std::move(divided);
        }
    };
    divideIfFew(islandOf);
    divideIfFew(speedOf);
    return strata;
}

}  // namespace

WorkerSample sampleWorkers(const GroupSnapshot& snapshot, const Groups& sites, std::size_t limit)
{
    std::vector<int> candidates = snapshot.living;
    if (candidates.size() > limit) {
        std::erase_if(candidates, [&](int worker) { return !snapshot.rows[std::size_t(worker)].isScored; });
    }
    WorkerSample sample;
    if (candidates.size() <= limit) {
        for (const int worker : candidates) {
            sample[worker] = 1.0;
        }
        return sample;
    }
    std::vector<Stratum> strata = strataOf(candidates, snapshot, sites, limit);
    const std::size_t tested = std::max(limit, strata.size());
    for (std::size_t allotted = strata.size(); allotted < tested; ++allotted) {
        ++std::ranges::max_element(strata, {}, &Stratum::priority)->tested;
    }
    for (const Stratum& stratum : strata) {
        const std::size_t size = stratum.workers.size();
        const double weight = double(size * tested) / double(stratum.tested * candidates.size());
        for (std::size_t i = 0; i < stratum.tested; ++i) {
            sample[stratum.workers[i * size / stratum.tested]] = weight;
        }
    }
    return sample;
}

}  // namespace gossip

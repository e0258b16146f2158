// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <string>
#include <vector>

/// The sites of a worker. With fewer workers than sites, a worker is listed in several of `workers.groups`, and holds
/// the data of all of them.
namespace gossip {

/// Returns all that can have a link and a PC of its own: the sites of `workers.groups`, and then each worker that is in
/// none, under its name or its number.
Groups allSites(const WorkersSpec& workers);
/// Returns the workers of the entry of allSites() with this \p name, or none if there is no such entry.
std::vector<int> workersOfSite(const WorkersSpec& workers, const std::string& name);

/// Returns the names of the sites that list \p worker, in the order of `workers.groups`.
std::vector<std::string> sitesOfWorker(const WorkersSpec& workers, int worker);

/// Returns true if any worker holds several sites. Its result is then not that of a site alone.
bool hasWorkerWithSeveralSites(const WorkersSpec& workers);

/// Returns the name of a worker that holds \p sites, such as "B+C".
std::string nameAfterSites(const std::vector<std::string>& sites);

}  // namespace gossip

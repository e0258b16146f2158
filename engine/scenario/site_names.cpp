// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/site_names.h"

#include "engine/core/spec/worker_sites.h"

#include <algorithm>
#include <utility>

namespace gossip::scenario {

void renameSites(Scenario& scenario, const std::function<std::optional<std::string>(const std::string&)>& newName)
{
    for (const auto& [site, own] : std::exchange(scenario.sites, {})) {
        if (const std::optional<std::string> name = newName(site)) {
            scenario.sites[*name] = own;
        }
    }
    const auto namesSite = [](const Intervention& change) { return change.kind == InterventionKind::site; };
    for (Intervention& change : scenario.interventions) {
        if (namesSite(change)) {
            change.site = newName(change.site).value_or("");
        }
    }
    std::erase_if(scenario.interventions,
                  [&](const Intervention& change) { return namesSite(change) && change.site.empty(); });
}

void adaptToSiteNames(Scenario& scenario, const WorkersSpec& before)
{
    const Groups sites = allSites(scenario.workers);
    renameSites(scenario, [&](const std::string& name) -> std::optional<std::string> {
        auto site = std::ranges::find(sites, name, &Groups::value_type::first);
        if (site == sites.end()) {
            site = std::ranges::find(sites, workersOfSite(before, name), &Groups::value_type::second);
        }
        return site == sites.end() ? std::nullopt : std::optional(site->first);
    });
}

}  // namespace gossip::scenario

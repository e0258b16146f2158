// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/intervention.h"
#include "engine/core/spec/site_spec.h"

#include <string>

namespace gossip {

/// Returns the intervention that gives \p site the values that are set in \p values. An empty name stands for all
/// sites.
inline Intervention changeOfSite(const std::string& site, const SiteSpec& values)
{
    Intervention change;
    static_cast<SiteSpec&>(change) = values;
    change.kind = site.empty() ? InterventionKind::network : InterventionKind::site;
    change.site = site;
    return change;
}

}  // namespace gossip

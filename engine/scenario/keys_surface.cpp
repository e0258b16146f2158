// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

namespace gossip::scenario {

void addSurfaceKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "dataset.surface.count", {100, 100000},
        {GOSSIP_TEXT("Surface: pictures"),
         GOSSIP_TEXT("For the synthetic set surface: how many pictures are made; a fifth is for testing.")},
        [](auto& s) -> auto& { return s.dataset.surface.count; }));
    keys.push_back(valueKey(
        "dataset.surface.plants", {1, 3},
        {GOSSIP_TEXT("Surface: plants"),
         GOSSIP_TEXT("For surface: how many plants the pictures come from. Each has its own lighting and mostly its "
                     "own kinds of defects.")},
        [](auto& s) -> auto& { return s.dataset.surface.sites; }));
    keys.push_back(valueKey(
        "dataset.surface.noise", {0, 0.5},
        {GOSSIP_TEXT("Surface: camera noise"),
         GOSSIP_TEXT("For surface: deviation of the camera's noise, as a share of full brightness.")},
        [](auto& s) -> auto& { return s.dataset.surface.noise; }));
    keys.push_back(valueKey(
        "dataset.surface.imbalance", {0.1, 1000},
        {GOSSIP_TEXT("Surface: good for each defective"),
         GOSSIP_TEXT("For surface: how many pictures without a defect there are for each with one.")},
        [](auto& s) -> auto& { return s.dataset.surface.imbalance; }));
}

}  // namespace gossip::scenario

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/keys.h"

namespace gossip::scenario {

void addSurfaceKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "dataset.surface.count", {100, 100000},
        {GOSSIP_TEXT("Surface: images"),
         GOSSIP_TEXT("Number of images generated for the synthetic surface dataset. One fifth is used for testing.")},
        [](auto& s) -> auto& { return s.dataset.surface.count; }));
    keys.push_back(valueKey(
        "dataset.surface.plants", {1, 3},
        {GOSSIP_TEXT("Surface: sites"),
         GOSSIP_TEXT(
             "Number of sites in the surface dataset. Each has its own lighting and mostly its own defect types.")},
        [](auto& s) -> auto& { return s.dataset.surface.sites; }));
    keys.push_back(valueKey(
        "dataset.surface.noise", {0, 0.5},
        {GOSSIP_TEXT("Surface: camera noise"),
         GOSSIP_TEXT(
             "Standard deviation of the camera noise in the surface dataset, as a fraction of full brightness.")},
        [](auto& s) -> auto& { return s.dataset.surface.noise; }));
    keys.push_back(valueKey(
        "dataset.surface.imbalance", {0.1, 1000},
        {GOSSIP_TEXT("Surface: good parts per defect"),
         GOSSIP_TEXT("Number of good images per defective image in the surface dataset.")},
        [](auto& s) -> auto& { return s.dataset.surface.imbalance; }));
}

}  // namespace gossip::scenario

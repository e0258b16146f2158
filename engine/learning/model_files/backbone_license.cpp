// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/backbone_license.h"

#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/exported_texts.h"

namespace gossip {

std::string backboneLicense(const TrainedModel& model)
{
    if (model.patches() == nullptr || model.lacksBackbone()) {
        return {};
    }
    // The checksum also identifies weights that the user has given as a file with another name.
    const bool isDinoV2 = model.patches()->backbone->checksum == findPretrainedBackbone(kDefaultBackbone)->checksum;
    return isDinoV2 ? kDinoV2License : "";
}

}  // namespace gossip

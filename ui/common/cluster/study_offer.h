// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_agent.h"

#include <functional>
#include <memory>

namespace gossip::ui {

/// A study that waits for the user to connect the PCs on which it is to run.
struct StudyOffer {
    Scenario scenario;
    DatasetPtr localData;  ///< Null if the study has already begun.
    /// Starts or resumes the study. The scenario has the classes and categories that the user has listed.
    std::function<void(std::shared_ptr<NodeAgent>, const Scenario&)> start;
};

}  // namespace gossip::ui

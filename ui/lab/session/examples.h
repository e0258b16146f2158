// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/scenario/scenario_document.h"

#include <QString>

#include <vector>

namespace gossip::ui {

/// A bundled scenario that the Lab offers.
struct LabExample {
    ScenarioDocument document;
    QString advice;  ///< One translated sentence on what to watch.
};

/// Reads the Lab's examples, beginning with the default. A file that is missing from the installation is left out, and
/// the result is never empty.
std::vector<LabExample> labExamples();

}  // namespace gossip::ui

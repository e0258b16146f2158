// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/data_outline.h"
#include "engine/remote/node/site_policy.h"
#include "engine/run/run_setup.h"

#include <cstdint>
#include <string>
#include <vector>

/// The rules of a SitePolicy. Their errors are sent to other PCs, so they name keys, limits, columns and the --set
/// options that help, but never a cell value or a file. \p site is the name of the PC whose policy applies.
namespace gossip::remote {

/// Checks that the member \p issuer may start runs.
Result<void> checkIssuer(const std::string& site, const SitePolicy& policy, const std::string& issuer);

/// Checks the batch size, and the label noise, with which a single sample can be given a class of its own.
Result<void> checkBatches(const std::string& site, const SitePolicy& policy, const Scenario& scenario);

/// Checks that the stop limits leave each worker \p minSteps steps, and that the model does not depend on only a few of
/// these steps.
/// \param samples  The training samples of all PCs. If 0, which means unknown, what depends on epochs is not checked.
Result<void> checkRunLength(const std::string& site, std::uint64_t minSteps, const Scenario& scenario,
                            std::uint64_t samples);

/// Checks the roles of the columns.
/// \param wanted  The outline of the site's data with the settings \p spec.
/// \param detected  Their outline with default settings, which no scenario can influence.
Result<void> checkColumns(const std::string& site, const SitePolicy& policy, const DatasetSpec& spec,
                          const DataOutline& wanted, const DataOutline& detected);

/// Checks that each local worker of \p setup, a training run on the site's data, learns from enough samples.
Result<void> checkSamples(const std::string& site, const SitePolicy& policy, const RunSetup& setup);

/// Returns the settings (KEY=VALUE) that give each PC of \p scenario one worker.
std::vector<std::string> oneWorkerPerPc(const Scenario& scenario);

}  // namespace gossip::remote

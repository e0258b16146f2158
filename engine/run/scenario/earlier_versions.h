// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"

/// Lets the scenario files of earlier versions load.
namespace gossip::scenario {

/// Erases from \p document the keys and protocols of earlier versions that no longer exist, where they have no effect.
/// Returns an error that names the first one that the scenario really uses.
Result<void> dropRemovedFeatures(Json& document);

/// Erases the default delivery of the selected protocol from a file that spells out every key, as the records of runs
/// do and all files of version 2.0 did. It would otherwise hold for the other protocols too. Such a file is recognized
/// by having both the delivery and the timeout.
void dropSpelledOutDefaults(Json& document);

/// Gives the parameters of the selected protocol to the others that have them, as the comparisons of version 2.0 did.
/// Their stored plans would otherwise describe other runs than their folders hold.
void shareParametersAsVersion2(Json& document);

/// Returns the key \p path as it is spelled today.
std::string currentSpelling(const std::string& path);

/// Returns an error if the key \p path is a parameter of an earlier version that no longer exists.
Result<void> refuseRemovedParameter(const std::string& path);

/// Returns an error if \p id names a protocol of an earlier version that no longer exists.
Result<void> refuseRemovedProtocol(const Json& id);

}  // namespace gossip::scenario

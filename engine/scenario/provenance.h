// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/core/version.h"

#include <optional>
#include <string>
#include <string_view>

/// Records which scenario an exported image, table, model or report came from. Each file embeds one JSON document named
/// kProvenanceName in its format's metadata. The document holds the program version and the scenario.
namespace gossip {

/// Returns the provenance document for a file in \p folder (the current directory if empty). The folder determines how
/// the path of a user dataset is written (see toPortableJson()). The result is one line of ASCII without < > &, so it
/// can be embedded unescaped in PNG text, in SVG's <metadata id="gossiplab"> and in XMP.
std::string provenanceJson(const Scenario& resolved, const std::string& folder);

/// Wraps a provenance document in an XMP packet for PDF files, as QPdfWriter::setDocumentXmpMetadata() expects it.
std::string provenanceXmp(std::string_view document);

/// Returns the scenario in an untrusted provenance document, or nullopt if it has no valid one. It tells which settings
/// a model needs in order to be trained further.
std::optional<Scenario> scenarioInProvenance(std::string_view document);

}  // namespace gossip

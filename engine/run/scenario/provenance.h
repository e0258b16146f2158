// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/core/version.h"

#include <optional>
#include <string>
#include <string_view>

/// Records which scenario an exported image, table, model or report came from. Each file embeds one JSON document named
/// kProvenanceName in its format's metadata. The document holds the scenario, the program version and a checksum of
/// both.
namespace gossip {

/// Returns the provenance document for a file in \p folder (the current directory if empty). The folder determines how
/// the path of a user dataset is written (see toPortableJson()). The result is one line of ASCII without < > &, so it
/// can be embedded unescaped in PNG text, in SVG's <metadata id="gossiplab"> and in XMP.
std::string provenanceJson(const Scenario& resolved, const std::string& folder);

/// Wraps a provenance document in an XMP packet for PDF files, as QPdfWriter::setDocumentXmpMetadata() expects it.
std::string provenanceXmp(std::string_view document);

/// The contents of a provenance document.
struct Provenance {
    enum class State { unchanged, changed, fromNewerVersion };
    Scenario scenario;    ///< The resolved scenario.
    std::string version;  ///< The version of the program that wrote the file. Empty if read from a run directory.
    State state = State::unchanged;
};

/// Parses an untrusted provenance document.
/// \param folder  The directory of the file that contained it.
Result<Provenance> readProvenance(std::string_view document, const std::string& folder);

/// Extracts the provenance from any file that this program wrote, whatever its format. For a run directory, or a CSV
/// file in one, it uses the directory's scenario. Fails if there is none. Memory use is bounded regardless of the file
/// size.
Result<Provenance> provenanceOf(const std::string& path);

/// Returns a warning if the document was modified or was written by a newer version, and otherwise nullopt.
std::optional<LocalizedText> provenanceWarning(const Provenance& provenance);

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/onnx_writer.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

/// The metadata that a model file stores next to its graph, so that this program can load it again.
namespace gossip {

using Metadata = std::map<std::string, std::string>;  ///< The values are plain text or JSON.

/// Returns the entries `schema_version`, `class_names`, `gossiplab` (see provenanceJson()), `layers` (as in a
/// scenario), `input` (the size, crop and normalization that the graph also applies before the first layer) and, if
/// present, `preprocessing` and `inspection`. A backbone adds `backbone` (its name, checksum, blocks and precision),
/// `pixel_statistics`, and, if the file lacks it, `backbone_source`. A study's model has `sites` and `site`, and
/// `prototypes` counts those of each block: first of the Gaussian, and then of each site.
Metadata metadataOf(TrainedModel model);

/// The tensors of a model file that belong to a PatchInput.
struct PatchTensors {
    std::vector<float> backbone;
    std::vector<float> whitening;   ///< Empty unless the model has a Gaussian.
    std::vector<float> prototypes;  ///< Those of the Gaussian, and then those of each site.
};

/// Fails if a newer version of the program has written \p metadata in a format of its own. Without `schema_version`,
/// they have the first one.
/// \param source  The file's name for the error.
Result<void> checkModelVersion(const Metadata& metadata, const std::string& source);

/// Restores the fields of \p model that metadataOf() stored. The network's `dims` and `parameters` are not changed.
/// \return The name of the first missing or invalid entry, or an empty string on success.
std::string applyMetadata(const Metadata& metadata, TrainedModel& model, PatchTensors tensors = {});

/// Returns a serialized `checksum` metadata entry to append to the ONNX file \p bytes. This works because fields
/// appended to a Protocol Buffers message become part of it.
std::string checksumTrailer(std::string_view bytes);

}  // namespace gossip

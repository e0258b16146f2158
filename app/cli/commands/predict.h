// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {

enum class PredictionFormat { text, json, csv };

/// Arguments of the `predict` command.
struct PredictArguments {
    std::string model;               ///< An ONNX file written by a run or exported from the GUI.
    std::vector<std::string> files;  ///< Images, folders or tables.
    std::optional<double> threshold;
    PredictionFormat format = PredictionFormat::text;
    bool quiet = false;
};

/// Prints a trained model's prediction for every file, one line each.
/// \return The exit code: kExitFailed if a file could not be read or the user pressed Ctrl-C.
int predictCommand(const PredictArguments& arguments);

}  // namespace gossip::cli

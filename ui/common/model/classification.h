// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/inference/predictor.h"

#include <QImage>
#include <QStringList>

#include <functional>
#include <string>
#include <vector>

namespace gossip::ui {

/// What a model says about the user's files: counts over all samples, and the first samples in full.
struct Classification {
    struct Sample {
        datasets::SamplePrediction prediction;
        QString file;  ///< Without the folder.
        QImage image;  ///< As the model receives it. Null for a table row and for an unreadable file.
    };
    std::vector<Sample> firstSamples;
    std::vector<std::string> classNames;
    std::vector<std::size_t> countByClass;
    std::size_t total = 0;
    std::size_t goodCount = 0;  ///< Without a good class, both counts are 0.
    std::size_t defectCount = 0;
    std::size_t unreadable = 0;
    std::size_t withWarning = 0;
    std::vector<LocalizedText> notes;  ///< About the model, and about what was skipped in the first tables.
};

/// Classifies files, folders and archives with the inspection rule that the model carries. Blocks; may be called from
/// any thread.
/// \param progress  Receives the finished fraction. If it returns false, the result is incomplete.
Classification classifyFiles(const ModelFilePtr& model, const QStringList& paths,
                             const std::function<bool(double share)>& progress);

}  // namespace gossip::ui

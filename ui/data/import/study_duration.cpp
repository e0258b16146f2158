// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/study_duration.h"

#include <gossip/nn/table_data.h>

#include <QThread>

#include <algorithm>

namespace gossip::ui {

namespace {

// Work is counted in multiply-adds.
constexpr double kWorkPerCoreSecond = 2e10;
constexpr double kBackboneWorkPerPixel = 28e3;  // The backbone needs 1.4 billion for 224 × 224 pixels.
constexpr double kCnnTrainingWorkPerPixel = 5e3;
constexpr double kDenseTrainingWorkPerSample = 3e5;  // For a head or a table, including the overhead of a step.
constexpr double kRunsPerStudy = 15.0;               // Three approaches with five seeds each.
constexpr double kLearningRateSearchFactor = 1.6;

}  // namespace

double estimateStudySeconds(const Scenario& scenario, const Dataset& dataset)
{
    const bool hasBackbone = !scenario.model.backbone.empty();
    const double pixels = double(dataset.shape.height) * double(dataset.shape.width);
    const auto images = double(dataset.train.count() + dataset.validation.count() + dataset.test.count());
    const double features = hasBackbone ? images * pixels * kBackboneWorkPerPixel : 0.0;

    const double perSample =
        hasBackbone || isTable(dataset) ? kDenseTrainingWorkPerSample : pixels * kCnnTrainingWorkPerPixel;
    const double runs = kRunsPerStudy * (dataset.validation.count() > 0 ? kLearningRateSearchFactor : 1.0);
    const double training = runs * double(scenario.stop.steps) * scenario.training.batch * perSample;

    const double cores = std::clamp(double(QThread::idealThreadCount()), 1.0, kRunsPerStudy);
    return (features + training) / (kWorkPerCoreSecond * cores);
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/trial_result.h"
#include "engine/core/spec/scenario.h"
#include "engine/report/figure.h"
#include "engine/run/metrics/ranking.h"

#include <string>
#include <vector>

/// The learning curves of every kind of comparison: the mean and its 95 % confidence interval over the seeds.
namespace gossip::report {

enum class CurveMetric { accuracy, loss, consensusDistance, averagingError };
enum class CurveAxis { time, traffic };

/// The runs of one protocol or setting, which differ only in the seed.
struct CurveGroup {
    LocalizedText name;
    std::string protocol;
    std::vector<std::vector<CurvePoint>> seeds;  ///< One curve per seed.
};

/// The curves that one chart compares.
struct CurveSet {
    std::vector<CurveGroup> groups;
    Metric metric = Metric::accuracy;
    double targetAccuracy = 0.0;  ///< 0 if there is none.
    bool isSimulated = false;     ///< True if all times are virtual.
};

/// Returns the mean over the seeds, with its interval if there are enough of them. The seeds are interpolated linearly.
/// The result covers only the range that all seeds cover, because a mean of the longer runs alone would be biased.
std::vector<Point> meanCurve(const CurveGroup& group, CurveMetric metric, CurveAxis axis);

/// Returns the curve that shows \p quality over the course of a run.
CurveMetric curveMetricOf(Quality quality);

/// Returns the translatable name of \p metric. The accuracy is named after \p score.
std::string curveMetricTitle(CurveMetric metric, Metric score);

/// Returns a chart with one line per group, in their order. The x axis is logarithmic if the lines differ so much in
/// length that the short ones would be squeezed.
LineFigure curveFigure(const CurveSet& curves, CurveMetric metric, CurveAxis axis = CurveAxis::time);

}  // namespace gossip::report

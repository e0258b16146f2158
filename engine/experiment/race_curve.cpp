// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/race_curve.h"

#include <algorithm>

namespace gossip::race {

namespace {

double meanWaitS(const std::vector<WorkerRow>& rows)
{
    double sum = 0.0;
    for (const WorkerRow& row : rows) {
        sum += row.waitedS;
    }
    return rows.empty() ? 0.0 : sum / double(rows.size());
}

RacePoint makeRacePoint(const Record& record, double accuracy)
{
    const MetricsRow& row = record.metrics;
    return {row.timeS,
            row.steps,
            row.epochs,
            row.messagesSent,
            row.bytesSent,
            meanWaitS(record.workers),
            accuracy,
            row.workerAccuracyMin,
            row.workerAccuracyMean,
            row.consensusDistance};
}

}  // namespace

void appendToCurve(const std::vector<Record>& records, Metric metric, TargetAccuracyMonitor& goal, RaceRun& run)
{
    for (const Record& record : records) {
        run.waitedS = meanWaitS(record.workers);
        if (const auto accuracy = attainableAccuracy(record, metric)) {
            run.curve.push_back(makeRacePoint(record, *accuracy));
            goal.add(record);
        }
    }
    if (const auto reached = goal.reached(); reached && !run.target) {
        run.target = *std::find_if(run.curve.begin(), run.curve.end(),
                                   [&](const RacePoint& point) { return point.timeS == reached->timeS; });
    }
}

}  // namespace gossip::race

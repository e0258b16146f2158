// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/run/metrics/derived_metrics.h"

namespace gossip::metrics {

/// A TargetAccuracyMonitor that can be saved in a checkpoint and restored, even if the resumed run has a different
/// target.
class TargetTracker : public TargetAccuracyMonitor {
public:
    using TargetAccuracyMonitor::TargetAccuracyMonitor;

    /// Saves only what says when a row was taken and what it had cost, because summarize() reads nothing else from
    /// reached(). After loading, the other fields of these rows have their defaults. The target and the metric are not
    /// saved, because they come from the scenario of the resumed run.
    void serialize(Archive& archive)
    {
        const auto serializeReached = [&](Reached& each) {
            archive.bounded(each.accuracy, 0.0, 1.0);
            archive.anyNumber(each.row.timeS);
            archive(each.row.steps);
            archive.anyNumber(each.row.epochs);
            archive(each.row.bytesSent, each.row.messagesSent);
            archive.bounded(each.row.version, 3, kResultVersion);
        };
        archive.sequence(m_confirmed, serializeReached);
        archive(m_exchanges);
        archive.sequence(m_candidates, [&](Candidate& each) {
            serializeReached(each.reached);
            archive(each.exchangesBefore);
        });
    }
};

}  // namespace gossip::metrics

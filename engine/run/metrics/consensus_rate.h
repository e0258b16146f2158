// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/run/metrics/records.h"

#include <cmath>
#include <optional>

namespace gossip::metrics {

/// Measures how fast workers converge to consensus when they only communicate. The result is the geometric mean of the
/// factor by which the consensus distance shrinks per round, where a round is as many steps as there are workers. It
/// covers the rows from the first one until the distance falls below 1/10,000 of its initial value, where rounding
/// errors start to matter.
class ConsensusRate {
public:
    /// Adds a row. Rows must be added in chronological order.
    void add(const MetricsRow& row, int workers)
    {
        if (m_ended || !row.consensusDistance) {
            return;
        }
        const Point now{double(row.steps) / workers, *row.consensusDistance};
        if (!m_first) {
            m_first = now;
            m_last = now;
            return;
        }
        m_ended = !(now.distance > kRelativeCutoff * m_first->distance);  // NaN also ends the measurement.
        if (!m_ended) {
            m_last = now;
        }
    }
    /// Returns the contraction factor per round, or nullopt if the distance did not decrease or had already fallen
    /// below the cutoff in the second row.
    [[nodiscard]] std::optional<double> perRound() const
    {
        if (!m_first || !(m_last.distance < m_first->distance) || m_last.round <= m_first->round) {
            return std::nullopt;
        }
        return std::pow(m_last.distance / m_first->distance, 1.0 / (m_last.round - m_first->round));
    }

    void serialize(Archive& archive)
    {
        archive(m_ended);
        archive.optional(m_first, [&](Point& first) {
            archive.anyNumber(first.round, first.distance, m_last.round, m_last.distance);
        });
    }

private:
    struct Point {
        double round = 0.0;
        double distance = 0.0;
    };
    static constexpr double kRelativeCutoff = 1e-4;
    std::optional<Point> m_first;
    Point m_last;
    bool m_ended = false;
};

}  // namespace gossip::metrics

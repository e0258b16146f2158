// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/state_stream.h>
#include <gossip/metrics/derived_metrics.h>

namespace gossip::metrics {

/// A TargetAccuracyMonitor that can be saved in a checkpoint and restored, even if the resumed run has a different
/// target.
class TargetTracker : public TargetAccuracyMonitor {
public:
    using TargetAccuracyMonitor::TargetAccuracyMonitor;

    void save(StateWriter& out) const
    {
        out.integer(std::uint64_t(m_confirmed.size()));
        for (const Reached& each : m_confirmed) {
            saveOne(out, each);
        }
        out.flag(m_latest.has_value());
        if (m_latest) {
            saveOne(out, *m_latest);
        }
    }
    void load(StateReader& in)
    {
        m_confirmed.resize(in.count(kSavedBytes));
        for (Reached& each : m_confirmed) {
            each = loadOne(in);
        }
        m_latest = in.flag() ? std::optional(loadOne(in)) : std::nullopt;
    }

private:
    static constexpr std::size_t kSavedBytes = 5 * 8;

    static void saveOne(StateWriter& out, const Reached& each)
    {
        out.number(each.accuracy);
        out.number(each.row.timeS);
        out.integer(each.row.steps);
        out.number(each.row.epochs);
        out.integer(each.row.bytesSent);
    }
    static Reached loadOne(StateReader& in)
    {
        Reached each;
        each.accuracy = in.number(0.0, 1.0);
        each.row.timeS = in.number();
        each.row.steps = in.integer<std::uint64_t>();
        each.row.epochs = in.number();
        each.row.bytesSent = in.integer<std::uint64_t>();
        return each;
    }
};

}  // namespace gossip::metrics

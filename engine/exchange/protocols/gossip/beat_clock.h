// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// What a worker tells a peer about time. None of it is trusted.
struct BeatStamp {
    double clock = 0.0;  ///< The sender's clock [beats].
    float beats = 1.0F;  ///< The beats since its previous update.
    float paceS = 0.0F;  ///< Its time per step, plus its usual delay to a peer.
    /// The sender's time, and the receiver's time as it seems to the sender, or 0 if it has not heard it. They give the
    /// round trip, like the timestamps of TCP. Both count from the start of the run, and wrap around [µs].
    std::uint32_t sentUs = 0;
    std::uint32_t echoUs = 0;

    void serialize(Archive& archive);
};

/// One worker's clock in update gossip. It counts beats since the run began, and stands still while the worker waits.
///
/// The beat is the median of all workers' paces, so they agree on it. It grows to half the pace of the slowest worker,
/// but at most fourfold, so no single one dictates it. Peers that are gone still count, so that a worker that is
/// left alone does not outrun the others.
///
/// The clocks stay together. One that is behind a peer's stamp runs a quarter faster. One that is far from the
/// majority, as after a crash or a partition, is set to theirs.
///
/// Threading: one thread at a time.
class BeatClock {
public:
    /// One update counts for at most so many beats, however long the worker has taken.
    static constexpr double kMaxBeatsPerUpdate = 8.0;
    /// A lead over a peer counts up to this [beats]. Clocks that are further apart have lost touch.
    static constexpr double kMaxLead = 16.0;

    /// \param fixedBeatS  The beat, or 0 if the workers are to agree on one.
    BeatClock(int workers, double fixedBeatS);

    /// Lets the clock run from \p nowS on, at the start and after a wait.
    void start(double nowS) { m_runsSinceS = nowS; }
    void stop() { m_runsSinceS.reset(); }
    /// Counts the step that has just ended. Returns true if a beat is complete.
    bool finishStep(double nowS);
    /// Returns the beats that have passed since the last call, and agrees on the length of the next ones.
    /// \param self  The number of this worker.
    float finishBeat(int self);
    /// Returns the stamp of the beat that has just been finished, for a message to \p peer.
    [[nodiscard]] BeatStamp stampFor(int peer, double nowS) const;

    /// Notes the stamp of the newest update of \p peer.
    void hear(int peer, const BeatStamp& stamp, double nowS);
    /// Notes the stamp of the newest update of \p maker, which \p relay has passed on.
    void hearThrough(int maker, int relay, const BeatStamp& stamp, double nowS);
    /// Sets the clock to that of others, who have gone on without this worker.
    void jumpTo(double beats, int self);

    [[nodiscard]] double beats() const { return m_beats; }
    [[nodiscard]] double beatS() const { return m_beatS; }  ///< It is 0 until the first step has ended.
    /// Returns how far this clock is past the latest update of \p worker, who may be this one [beats]. It is negative
    /// if that worker's clock is ahead.
    [[nodiscard]] double leadOver(int worker) const { return m_beats - m_workers[std::size_t(worker)].updatedAt; }
    /// Returns the lead at which the next update of \p peer is overdue: about three beats and four round trips.
    [[nodiscard]] double allowedLead(int peer) const;
    [[nodiscard]] bool isOverdue(int peer) const { return leadOver(peer) > allowedLead(peer); }

    void serialize(Archive& archive);

private:
    /// The least of the latest 8 to 16 delays. Updates that a dropout or a retransmission has held back say nothing
    /// about the usual delay, but a queue that stays does.
    struct RecentMinimum {
        double value = 0.0;
        double ofLatest = 0.0;  ///< The least since the last eight were complete.
        std::uint32_t count = 0;

        void add(double sample);
        void serialize(Archive& archive);
    };
    /// What this worker knows of the latest update of a worker.
    struct Known {
        double updatedAt = 0.0;  ///< When it was made, on this clock.
        double heardAt = 0.0;    ///< When it arrived, on this clock.
        /// By how much this clock was ahead of its stamp then [beats]. It is empty for this worker, and for a peer that
        /// has not been heard yet.
        std::optional<double> lag;
        RecentMinimum delayS;
        double paceS = 0.0;
        std::uint32_t offsetUs = 0;  ///< The time in its stamp, minus this worker's time at its arrival.
    };

    /// Returns \p measure of each peer that is being heard.
    template <class Measure>
    std::vector<double> ofHeardPeers(Measure measure) const;
    /// Returns the part of the way to the most advanced peer that the clock makes up during so many \p beats.
    double catchUp(double beats);
    void joinMajority();
    void agreeOnBeat();

    double m_fixedBeatS;
    std::vector<Known> m_workers;
    double m_beats = 0.0;
    double m_unfinishedBeats = 0.0;      ///< Since the last call of finishBeat().
    double m_finishedBeats = 1.0;        ///< What that call has returned.
    std::optional<double> m_runsSinceS;  ///< The time at which the clock showed m_beats; empty while it stands still.
    double m_stepS = 0.0;                ///< A running mean over about ten steps.
    double m_paceS = 0.0;
    double m_beatS = 0.0;  ///< It is 0 until the first step has ended.
};

}  // namespace gossip

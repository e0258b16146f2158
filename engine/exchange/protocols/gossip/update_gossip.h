// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/sparse_code.h"
#include "engine/exchange/protocols/gossip/attendance.h"
#include "engine/exchange/protocols/gossip/beat_clock.h"
#include "engine/exchange/protocols/gossip/update_history.h"
#include "engine/exchange/protocols/protocol.h"

#include <optional>
#include <vector>

namespace gossip {

/// Update gossip, our own combination of known parts. It sends to all peers, whatever the topology, and keeps an array
/// for each, so it suits tens of workers and not thousands.
///
/// 1. Beats. A worker gives the mean gradient of one beat (see BeatClock) to its optimizer. The update counts for the
///    beats that have passed, so that a straggler's data keep their share. The worker adds it to its residual e, sends
///    q = quantizeLargest(e) to all peers and keeps e ← e − q (error feedback).
/// 2. Prediction. Its model x is the PredictedModel, and it takes its gradient at x + e/M. With non-IID data, an update
///    is mostly a steady pull toward one site's classes, and the pulls cancel only in their sum. The prediction keeps
///    that sum complete while updates are under way (compare the cached gradients of DuDe-ASGD, arXiv 2405.16966). With
///    IID data, a worker's own slope predicts better, because it is not a delay old (compare Zhu et al.: "Delayed
///    Gradient Averaging", NeurIPS 2021).
/// 3. Going on. A majority goes on without the workers that it does not hear (see Attendance). Whenever one leaves or
///    returns, all clear their momentum, whose pulls no longer cancel. Any other worker waits, and after a while begins
///    a history of its own (see UpdateHistory).
/// 4. Catching up. A worker that may lack updates sends its Tally to one peer after the other (anti-entropy; Demers et
///    al.: "Epidemic Algorithms for Replicated Database Maintenance", 1987). The peer supplies them from its log, or
///    sends its whole sum if that is shorter. Of two histories, the one with more updates replaces the other.
class UpdateGossip : public Protocol {
public:
    /// Whose slope predicts a peer's updates.
    enum class Prediction { peers, own };

    struct Options : SparseOptions {
        Prediction prediction = Prediction::peers;
        double beatMs = 0.0;

        Options() : SparseOptions{.density = 0.035} {}
        void describe(OptionKeys& keys);
    };

    /// The code of the first two kinds is an update, and that of the others a Tally.
    enum class Kind : std::uint8_t {
        update,    ///< The sender has just made it.
        supplied,  ///< It comes from the sender's log, and has its maker's stamp.
        status,    ///< It goes to the peers that may get no updates, and shows that the sender is there.
        ask,
        answer,  ///< It follows the updates that an ask has drawn.
        sum,     ///< It answers an ask or a state request with the sum as its values.
    };
    struct Header {
        BeatStamp stamp = {};
        std::uint32_t history = 0;
        std::uint32_t number = 0;  ///< Of an update.
        std::uint32_t digest = 0;  ///< UpdateChain::Update::previousDigest, or the checksum of a sum.
        std::uint16_t maker = 0;   ///< Of an update.
        Kind kind = Kind::update;

        void serialize(Archive& archive);
    };
    using Headers = HeaderTypes<Header>;

    UpdateGossip(const Options& options, int workers);

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] bool averagesOnlySharedModels(const RunConstants&) const override { return true; }
    [[nodiscard]] const WorkerSet* presentWorkers() const override { return &m_attendance.present(); }
    void serialize(Archive& archive) override;

private:
    // --- Training, in update_gossip.cpp ---
    void startIfNew(Worker& worker);
    /// Turns the gradients of the beat into an update that counts for so many \p beats, and adds it to e.
    void addUpdateToResidual(Worker& worker, float beats);
    void sendUpdate(Worker& worker);
    /// Returns the beats of \p maker whose updates have to be predicted.
    [[nodiscard]] double missingBeats(const Worker& worker, int maker) const;
    /// Sets x to the shared model at this worker's clock.
    void predictSharedModel(Worker& worker);
    void refreshAttendance(const Worker& worker);
    /// Returns true if the worker has to wait. If that has lasted too long, it goes on alone instead.
    bool mustWait(Worker& worker);
    void goOnAlone(Worker& worker);
    void beginWait(Worker& worker);
    void resumeIfPossible(Worker& worker);
    void rejoin(Worker& worker, const Message* sum);

    // --- Messages, in update_gossip_messages.cpp ---
    [[nodiscard]] bool isValidUpdate(const Message& message) const;
    /// Returns nullopt unless \p message is a valid one of a kind that has a tally.
    [[nodiscard]] std::optional<Tally> tallyOf(const Message& message) const;
    void receiveUpdate(Worker& worker, const Message& message);
    void receiveTally(Worker& worker, const Message& message, const Tally& tally);
    void hear(const Worker& worker, int peer, const BeatStamp& stamp);
    /// Merges the sum in \p message with this worker's, or else replaces that if it \p mayReplace.
    void adoptSum(const Worker& worker, const Message& message, const Tally& tally, bool mayReplace);
    void send(Worker& worker, int to, Header header, OutgoingMessage outgoing) const;
    void sendTally(Worker& worker, int to, Kind kind) const;
    /// Sends the statuses and the ask that are due.
    void keepInTouch(Worker& worker);
    void askIfDue(Worker& worker);
    void answerAsk(Worker& worker, int asker, const Tally& tally) const;
    /// Returns true if a peer may have updates of \p maker that will not arrive by themselves.
    [[nodiscard]] bool isWanted(const Worker& worker, int maker) const;
    /// Returns true if \p peer has sent something lately. Nothing but statuses is queued for the others.
    [[nodiscard]] bool isInTouch(const Worker& worker, int peer) const;
    [[nodiscard]] bool isRival(int peer) const { return m_attendance.isRival(peer, m_history.id()); }
    [[nodiscard]] double statusPeriodS() const;
    /// Returns the longest wait for an answer. Unlike Worker::timeoutS(), it is never endless.
    [[nodiscard]] static double answerS(const Worker& worker);

    Options m_options;
    BeatClock m_clock;
    UpdateHistory m_history;  ///< It is empty until the worker first steps or receives.
    Attendance m_attendance;
    FlatArray m_residual;   ///< e
    FlatArray m_gradients;  ///< Their sum over the current beat. Without an optimizer, the sum of the steps.
    std::uint32_t m_gradientCount = 0;
    /// By maker: the count of its updates when it ceased to be heard. It is empty while the maker is heard.
    std::vector<std::optional<std::uint32_t>> m_countAtSilence;
    WorkerSet m_momentumOf;  ///< The workers that were present while the momentum has built up.

    bool m_isWaiting = false;
    std::uint32_t m_waitCount = 0;         ///< Distinguishes the current timer from those of earlier waits.
    std::optional<double> m_heldUpSinceS;  ///< Since when there has been a reason to wait.
    double m_ignoresRivalsUntilS = 0.0;
    double m_nextStatusS = 0.0;
    double m_askedS = 0.0;
    int m_askedPeer = 0;
    bool m_awaitsAnswer = false;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/update_gossip.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <limits>
#include <ranges>
#include <utility>

namespace gossip {

void UpdateGossip::Options::describe(OptionKeys& keys)
{
    SparseOptions::describe(keys);
    keys.add(prediction,
             {.key = "prediction",
              .label = GOSSIP_TEXT("Prediction"),
              .help = GOSSIP_TEXT("Whose recent updates stand in for those that are under way. A worker’s own "
                                  "updates suit only IID data, and it then never waits."),
              .choices = {"peers", "own"}});
    keys.add(beatMs, {.key = "beat_ms",
                      .maximum = 1e6,
                      .unit = "ms",
                      .label = GOSSIP_TEXT("Beat"),
                      .help = GOSSIP_TEXT("Time between two updates of a worker. With 0, the workers agree on "
                                          "about one step plus one network delay.")});
}

UpdateGossip::UpdateGossip(const Options& options, int workers)
    : m_options(options),
      m_clock(workers, 1e-3 * options.beatMs),
      m_history(workers),
      m_attendance(workers),
      m_countAtSilence(std::size_t(workers)),
      m_momentumOf(m_attendance.present())
{}

// --- Beats and the prediction (rules 1 and 2) ---

void UpdateGossip::startIfNew(Worker& worker)
{
    if (m_history.isEmpty()) {
        m_history.begin(worker.parameters());
        m_residual.assign(worker.parameters().size(), 0.0F);
        m_gradients = m_residual;
        m_clock.start(worker.nowS());
    }
}

void UpdateGossip::beforeStep(Worker& worker)
{
    startIfNew(worker);
    predictSharedModel(worker);
    worker.setGradientPoint(worker.parameters(), m_residual, 1.0F / float(worker.workers()));
    WorkerOptimizer* optimizer = worker.optimizer();
    if (optimizer == nullptr) {  // afterStep() adds x again, which leaves the step.
        addScaled(m_gradients, worker.parameters(), -1.0F);
        return;
    }
    if (m_momentumOf != m_attendance.present()) {
        m_momentumOf = m_attendance.present();
        optimizer->reset();
    }
    optimizer->deferUpdate();
}

void UpdateGossip::afterStep(Worker& worker)
{
    startIfNew(worker);
    WorkerOptimizer* optimizer = worker.optimizer();
    addScaled(m_gradients, optimizer != nullptr ? optimizer->gradient() : worker.parameters(), 1.0F);
    ++m_gradientCount;
    if (!m_clock.finishStep(worker.nowS()) || !worker.linkIsFree(std::size_t(worker.workers()))) {
        return;
    }
    addUpdateToResidual(worker, m_clock.finishBeat(worker.id()));
    refreshAttendance(worker);
    // Until its own earlier updates are back, a restarted worker does not know the number of its next one.
    if (m_history.chainOf(worker.id()).gap() == 0) {
        sendUpdate(worker);
    }
    predictSharedModel(worker);
    worker.seeSharedModel();
    if (mustWait(worker)) {
        beginWait(worker);
    } else {
        keepInTouch(worker);
    }
}

void UpdateGossip::addUpdateToResidual(Worker& worker, float beats)
{
    const float share = 1.0F / float(std::exchange(m_gradientCount, 0));
    if (WorkerOptimizer* optimizer = worker.optimizer()) {
        std::ranges::transform(m_gradients, optimizer->gradient().begin(), [share](float sum) { return share * sum; });
        // The optimizer updates a copy of x, for which m_gradients is free now.
        const std::span<const float> x = worker.parameters();
        std::ranges::copy(x, m_gradients.begin());
        optimizer->applyDeferred(m_gradients, optimizer->learningRate());
        addScaled(m_gradients, x, -1.0F);
        addScaled(m_residual, m_gradients, beats);
    } else {
        addScaled(m_residual, m_gradients, beats * share);
    }
    std::ranges::fill(m_gradients, 0.0F);
}

void UpdateGossip::sendUpdate(Worker& worker)
{
    const int self = worker.id();
    SparseVector update = quantizeLargest(m_residual, m_options.valueCount(worker.run().parameterCount));
    update.addTo(m_residual, -1.0F);
    worker.applyCorruption(update.values);
    const auto code = std::make_shared<const std::string>(encodeSparse(update, m_residual.size()));

    // The worker adds the code to its own sum too, so that it gets what the others get.
    const auto [count, digest] = m_history.chainOf(self).applied();
    m_history.add(self, count + 1, {code, digest, m_clock.stampFor(self, worker.nowS())}, true);
    // Each worker begins with its successor, so that no downlink gets several updates at once.
    for (int hop = 1; hop < worker.workers(); ++hop) {
        const int to = (self + hop) % worker.workers();
        if (isInTouch(worker, to) && !isRival(to)) {
            send(worker, to,
                 {.stamp = m_clock.stampFor(to, worker.nowS()),
                  .number = count + 1,
                  .digest = digest,
                  .maker = std::uint16_t(self)},
                 {.content = MessageContent::encoded, .code = code});
        }
    }
}

double UpdateGossip::missingBeats(const Worker& worker, int maker) const
{
    const UpdateChain& chain = m_history.chainOf(maker);
    const double allowed = m_clock.allowedLead(maker);
    // A silent site has gone on for as long as it was allowed to. Those updates may still arrive, and then replace
    // their prediction one for one.
    if (const std::optional<std::uint32_t> count = m_countAtSilence[std::size_t(maker)]) {
        return std::clamp(allowed - (double(chain.applied().count) - *count), 0.0, allowed);
    }
    return maker == worker.id() ? m_clock.leadOver(maker)
                                : std::clamp(m_clock.leadOver(maker) + chain.gap(), -allowed, allowed);
}

void UpdateGossip::predictSharedModel(Worker& worker)
{
    const PredictedModel& model = m_history.model();
    std::ranges::copy(model.sum(), worker.parameters().begin());
    for (int maker = 0; maker < worker.workers(); ++maker) {
        model.addPrediction(worker.parameters(), m_options.prediction == Prediction::own ? worker.id() : maker,
                            float(missingBeats(worker, maker)));
    }
}

// --- Going on (rule 3) ---

void UpdateGossip::refreshAttendance(const Worker& worker)
{
    m_attendance.refresh(worker, m_clock, m_history.id());
    for (int maker = 0; maker < worker.workers(); ++maker) {
        std::optional<std::uint32_t>& count = m_countAtSilence[std::size_t(maker)];
        if (m_attendance.isHeard(maker)) {
            count.reset();
        } else if (!count) {
            count = m_history.chainOf(maker).applied().count;
        }
    }
}

bool UpdateGossip::mustWait(Worker& worker)
{
    constexpr double kPatienceInTimeouts = 5.0;
    const auto isFarBehind = [&](int maker) {
        const std::uint32_t gap = m_history.chainOf(maker).gap();
        return gap > 0 && m_attendance.isHeard(maker) &&
               (maker == worker.id() || m_clock.leadOver(maker) + gap > m_clock.allowedLead(maker));
    };
    const auto hasWay = [&](int peer) {
        return isRival(peer) && isInTouch(worker, peer) && m_attendance.givesWayTo(peer, m_history.updateCount());
    };
    const auto all = std::views::iota(0, worker.workers());
    const bool givesWay = worker.nowS() >= m_ignoresRivalsUntilS && std::ranges::any_of(all, hasWay);
    if (!givesWay && m_attendance.hasQuorum() && std::ranges::none_of(all, isFarBehind)) {
        m_heldUpSinceS.reset();
        return false;
    }
    const double patienceS = kPatienceInTimeouts * answerS(worker);
    m_heldUpSinceS = m_heldUpSinceS.value_or(worker.nowS());
    if (worker.nowS() < *m_heldUpSinceS + patienceS) {
        return givesWay || m_options.prediction == Prediction::peers;
    }
    if (givesWay) {  // That rival does not supply its sum.
        m_ignoresRivalsUntilS = worker.nowS() + patienceS;
    }
    goOnAlone(worker);
    return false;
}

void UpdateGossip::goOnAlone(Worker& worker)
{
    // A worker that restarts from a checkpoint draws the same numbers again, but hardly at the same time.
    m_history.fork(worker.random()() ^ m_clock.stampFor(worker.id(), worker.nowS()).sentUs);
    m_attendance.goOnAlone();
    refreshAttendance(worker);
    m_heldUpSinceS.reset();
}

void UpdateGossip::beginWait(Worker& worker)
{
    m_isWaiting = true;
    m_clock.stop();
    worker.wait();
    m_nextStatusS = worker.nowS();  // The others need to know at once whom this worker misses.
    keepInTouch(worker);
    worker.startTimer(statusPeriodS(), ++m_waitCount);
}

void UpdateGossip::resumeIfPossible(Worker& worker)
{
    refreshAttendance(worker);
    if (!mustWait(worker)) {
        m_isWaiting = false;
        m_clock.start(worker.nowS());
        worker.resume();
    }
}

// --- Faults and checkpoints ---

void UpdateGossip::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer && notice.token == m_waitCount && m_isWaiting) {
        resumeIfPossible(worker);
        if (m_isWaiting) {
            m_nextStatusS = worker.nowS();
            keepInTouch(worker);
            worker.startTimer(statusPeriodS(), m_waitCount);
        }
    } else if (notice.kind == Notice::crashed) {
        std::ranges::fill(m_residual, 0.0F);
        std::ranges::fill(m_gradients, 0.0F);
        m_gradientCount = 0;
        m_isWaiting = false;
        m_heldUpSinceS.reset();
        m_awaitsAnswer = false;
    } else if (notice.kind == Notice::rejoined) {
        rejoin(worker, notice.message);
    }
}

void UpdateGossip::rejoin(Worker& worker, const Message* sum)
{
    startIfNew(worker);
    m_clock.start(worker.nowS());
    m_attendance.restart(worker.nowS());
    if (const std::optional<Tally> tally = sum != nullptr ? tallyOf(*sum) : std::nullopt) {
        m_attendance.note(*sum, sum->header.as<Header>().history, &*tally, worker.nowS());
        adoptSum(worker, *sum, *tally, true);
    }
    refreshAttendance(worker);
    predictSharedModel(worker);
    if (mustWait(worker)) {
        beginWait(worker);
    }
}

void UpdateGossip::serialize(Archive& archive)
{
    archive(m_clock, m_history, m_attendance);
    archive.parameters(m_residual);
    archive.parameters(m_gradients);
    archive.require(m_history.isEmpty() || (!m_residual.empty() && !m_gradients.empty()));
    archive.bounded(m_gradientCount, 0, std::numeric_limits<std::int32_t>::max());
    for (std::optional<std::uint32_t>& count : m_countAtSilence) {
        archive(count);
    }
    m_momentumOf.serialize(archive, archive.replicaCount());
    archive(m_isWaiting, m_waitCount, m_heldUpSinceS, m_ignoresRivalsUntilS, m_nextStatusS, m_askedS, m_awaitsAnswer);
    archive.replica(m_askedPeer);
}

ProtocolEntry updateGossipEntry()
{
    const auto traffic = [](const UpdateGossip::Options& options, const TrafficInputs& run) {
        const double beatS = options.beatMs > 0.0 ? 1e-3 * options.beatMs : run.stepS + 1e-3 * run.network.latencyMs;
        const double beatsPerStep = run.stepS > 0.0 ? std::min(1.0, run.stepS / beatS) : 1.0;
        const ExpectedTraffic updates = options.updateTraffic(run);
        // The most messages are under way at the start, when a beat is still one step.
        ExpectedTraffic step = withoutWaiting({.messages = beatsPerStep * updates.messages,
                                               .bytes = beatsPerStep * updates.bytes,
                                               .messagesAtOnce = updates.messages,
                                               .modelsAtOnce = 0.0},
                                              run);
        // These are the slopes, the sum, the residual and the gradients. The workers of a process share the logged
        // codes.
        step.modelsAtOnce += run.workers + 3;
        return step;
    };
    ProtocolEntry entry = makeEntry<UpdateGossip>(
        {.id = "update-gossip",
         .label = GOSSIP_TEXT("Update gossip"),
         .help = GOSSIP_TEXT("Each worker sends the largest values of its updates to all peers, and predicts the "
                             "updates that are still under way. The majority goes on without a silent site, which "
                             "later catches up exactly. It ignores the topology, and suits tens of workers, not "
                             "thousands."),
         .source = "after Wang et al. 2024, arXiv 2405.16966; Demers et al. 1987",
         .followsTopology = false,
         .reliable = true,
         .sharesOneModel = true},
        traffic);
    // The updates have their own code, and a worker that catches up needs the exact sum.
    entry.adaptScenario = [](Scenario& scenario) { scenario.network.compression = Compression::none; };
    return entry;
}

}  // namespace gossip

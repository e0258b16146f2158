// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/checkpoint/checkpoint_migration.h"

#include "engine/core/archive.h"
#include "engine/core/checksum.h"
#include "engine/core/little_endian.h"
#include "engine/core/philox.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/exchange/network/link_traffic.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/clocks/event_queue.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/workers/replica.h"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <ranges>
#include <span>
#include <utility>
#include <vector>

namespace gossip {
namespace {

// --- The layout of the parameters ---
// Up to version 5, the array held each tensor as the kernels for the writer's processor wanted it. Only a checksum of
// that layout was stored, so the layout is found by trying those that were in use.

/// One tensor of [outputs][inputs][positions] values, stored in blocks of so many inputs and outputs.
struct BlockedTensor {
    std::size_t outputs = 1;
    std::size_t inputs = 1;
    std::size_t positions = 1;
    std::size_t inputBlock = 1;
    std::size_t outputBlock = 1;

    [[nodiscard]] std::size_t count() const { return outputs * inputs * positions; }

    /// Returns the room that it takes, which ends at a cache line.
    [[nodiscard]] std::size_t storedCount() const
    {
        constexpr std::size_t kFloatsPerCacheLine = 16;
        return roundedUp(roundedUp(outputs, outputBlock) * roundedUp(inputs, inputBlock) * positions,
                         kFloatsPerCacheLine);
    }

    /// Returns where the value with the row-major index \p plain is stored.
    [[nodiscard]] std::size_t placeOf(std::size_t plain) const
    {
        const std::size_t position = plain % positions;
        const std::size_t input = plain / positions % inputs;
        const std::size_t output = plain / positions / inputs;
        const std::size_t inputBlocks = roundedUp(inputs, inputBlock) / inputBlock;
        const std::size_t block = (output / outputBlock * inputBlocks + input / inputBlock) * positions + position;
        return (block * inputBlock + input % inputBlock) * outputBlock + output % outputBlock;
    }

    static std::size_t roundedUp(std::size_t count, std::size_t block) { return (count + block - 1) / block * block; }
};

using BlockedLayout = std::vector<BlockedTensor>;

enum class WriterProcessor { avx512, avx2, older };

std::vector<BlockedTensor> convolutionLayouts(const std::vector<int>& dims, WriterProcessor processor)
{
    const auto filters = std::size_t(dims[0]);
    const auto channels = std::size_t(dims[1]);
    const auto taps = std::size_t(dims[2]) * std::size_t(dims[3]);
    const std::size_t lanes = processor == WriterProcessor::avx512 && filters > 8 ? 16 : 8;
    std::vector<BlockedTensor> layouts{{filters, channels, taps, channels, lanes}};
    if (processor == WriterProcessor::older) {
        layouts.append_range(
            std::to_array<BlockedTensor>({{filters, channels, taps, 8, 8}, {filters, channels, taps}}));
    }
    return layouts;
}

/// The likeliest come first, because the checksum cannot tell all layouts of a tiny tensor apart.
/// \param channels  Those of the image that the layer reads, or else the number of its inputs.
std::vector<BlockedTensor> linearLayouts(const std::vector<int>& dims, std::size_t channels)
{
    const auto units = std::size_t(dims[0]);
    const auto inputs = std::size_t(dims[1]);
    std::vector<BlockedTensor> layouts{{units, inputs, 1, 1, units}, {units, inputs}};
    for (const auto& [inputBlock, outputBlock] :
         {std::pair(16UZ, 16UZ), {16, 32}, {16, 64}, {8, 8}, {8, 16}, {8, 24}}) {
        layouts.push_back({units, inputs, 1, inputBlock, outputBlock});
    }
    if (channels < inputs) {
        for (const std::size_t inputBlock : {channels, 8UZ, 16UZ}) {
            layouts.push_back({units, channels, inputs / channels, inputBlock, 1});
            layouts.push_back({units, channels, inputs / channels, inputBlock, units});
        }
    }
    return layouts;
}

/// Finds the layout that has a given size and checksum. The checksum is that of the signs of a model from seed 1.
class LayoutSearch {
public:
    LayoutSearch(const nn::Net& net, std::size_t storedCount, std::uint32_t sum)
        : m_net(net),
          m_storedCount(storedCount),
          m_checksum(sum)
    {
        RandomStream random(1, RandomPurpose::init, 0);
        m_signs.resize(net.parameterCount());
        std::ranges::generate(m_signs, [&random] { return random.uniform() < 0.5 ? '-' : '+'; });
    }

    std::optional<BlockedLayout> find()
    {
        for (const WriterProcessor processor :
             {WriterProcessor::avx512, WriterProcessor::avx2, WriterProcessor::older}) {
            if (complete(processor, 0, 0)) {
                return m_layout;
            }
        }
        return std::nullopt;
    }

private:
    /// Extends m_layout to all tensors. Those that it has take \p storedCount floats, and have the checksum \p sum.
    bool complete(WriterProcessor processor, std::size_t storedCount, std::uint32_t sum)
    {
        if (m_layout.size() == m_net.parameters().size() || storedCount > m_storedCount) {
            return storedCount == m_storedCount && sum == m_checksum;
        }
        const std::size_t offset = m_net.parameters()[m_layout.size()].offset;
        for (const BlockedTensor& tensor : candidates(processor)) {
            std::string signs(tensor.storedCount(), '+');
            for (std::size_t i = 0; i < tensor.count(); ++i) {
                signs[tensor.placeOf(i)] = m_signs[offset + i];
            }
            m_layout.push_back(tensor);
            if (complete(processor, storedCount + signs.size(), checksum(signs, sum))) {
                return true;
            }
            m_layout.pop_back();
        }
        return false;
    }

    /// Returns the layouts that the next tensor can have.
    [[nodiscard]] std::vector<BlockedTensor> candidates(WriterProcessor processor) const
    {
        const auto earlier = std::span(m_net.parameters()).first(m_layout.size());
        const nn::ParameterView& view = m_net.parameters()[m_layout.size()];
        auto channels = std::size_t(m_net.options().input.channels);
        for (const auto& [other, layout] : std::views::zip(earlier, m_layout)) {
            if (other.dims == view.dims && (view.dims.size() == 4 || layout.positions == 1)) {
                return {layout};
            }
            channels = std::size_t(other.dims.front());
        }
        switch (view.dims.size()) {
        case 4:
            return convolutionLayouts(view.dims, processor);
        case 2:
            return linearLayouts(view.dims, channels);
        default:
            return {{.outputs = view.count()}};
        }
    }

    const nn::Net& m_net;
    std::size_t m_storedCount;
    std::uint32_t m_checksum;
    std::string m_signs;  ///< In plain order.
    BlockedLayout m_layout;
};

// --- The state ---

// The sizes of the parts that are skipped [bytes].
constexpr std::size_t kNumberBytes = 8;
constexpr std::size_t kRandomStreamBytes = 9;

/// Returns the bytes with which the section \p name begins.
std::string markerOf(std::string_view name)
{
    std::string marker(kNumberBytes, '\0');
    marker.front() = char(name.size());
    return marker.append(name);
}

void skipSequence(Archive& archive, std::size_t bytesEach)
{
    archive.readBytes(archive.count(0, bytesEach) * bytesEach);
}

void copyBytes(Archive& from, Archive& to, std::size_t count)
{
    for (char byte : from.readBytes(count)) {
        to(byte);
    }
}

/// Version 3 counted the payload and a fixed header. The messages of a link are taken to have been of equal size.
void recountTrafficOfVersion3(ExchangeRow& link)
{
    constexpr std::uint64_t kEarlierHeaderBytes = 64;
    link.payloadBytes = link.bytes - std::min(link.bytes, kEarlierHeaderBytes * link.sent);
    const auto messages = double(std::max<std::uint64_t>(link.sent, 1));
    const double bytes = double(link.sent) * messageTrafficBytes(double(link.payloadBytes) / messages);
    link.bytes = std::uint64_t(std::min(bytes, 1e18));
}

/// Reads the sections of a checkpoint of the versions 3 to 5, in their order.
class EarlierStateReader {
public:
    EarlierStateReader(const EarlierCheckpoint& earlier, const RunSetup& setup)
        : m_earlier(earlier),
          m_setup(setup),
          m_scenario(setup.effective),
          m_protocol(*findProtocol(m_scenario.protocol.id)),
          m_replicas(m_scenario.workers.count + (m_protocol.hasServer ? 1 : 0)),
          m_in(Archive::forLoadingPart(earlier.state))
    {}

    Result<MigratedCheckpoint> read()
    {
        // These follow all that a user's rule has stored, so no text of the rule is taken for them.
        const std::size_t agenda = m_earlier.state.rfind(markerOf("agenda"));
        const std::string_view clockName = m_scenario.clock == Clock::simulated ? "virtual time" : "clock";
        const std::size_t clock = m_earlier.state.rfind(markerOf(clockName), agenda);

        readGroup();
        readNetwork();
        readInterventions();
        readReplicas(m_earlier.state.substr(0, clock));
        seek(clock);
        m_in.section(clockName);
        readClock();
        seek(m_earlier.state.find(markerOf("timeline"), agenda));
        readTimeline();
        std::string records = convertRecords();
        GOSSIP_TRY(m_in.end());
        alignModels();
        return MigratedCheckpoint{std::move(m_point), std::move(records)};
    }

private:
    [[nodiscard]] bool predates(int version) const { return m_earlier.version < version; }
    [[nodiscard]] std::size_t position() const { return std::size_t(m_in.unread().data() - m_earlier.state.data()); }
    /// Skips to \p place in the state. Reading fails if that has been passed, or is `npos`.
    void seek(std::size_t place) { m_in.readBytes(place - position()); }

    template <class T>
    T next()
    {
        T value{};
        m_in(value);
        return value;
    }

    void readGroup()
    {
        m_in.section("cluster");
        m_in.require(next<std::size_t>() == std::size_t(m_replicas));
        m_storedCount = m_in.count(0, sizeof(float));
        if (m_setup.net) {
            const std::optional<BlockedLayout> layout =
                LayoutSearch(*m_setup.net, m_storedCount, m_earlier.layout).find();
            m_in.require(layout.has_value());
            m_layout = layout.value_or(BlockedLayout());
        } else {
            m_in.require(m_storedCount == m_setup.work->parameterCount());
            m_layout = {{.outputs = m_storedCount}};
        }
        m_in.readBytes(kNumberBytes);
        m_in(m_point.steps);
        m_in.readBytes(7 * kNumberBytes);
    }

    FlatArray readModel()
    {
        FlatArray stored(m_storedCount);
        m_in.floats(stored);
        FlatArray plain;
        std::size_t offset = 0;
        for (const BlockedTensor& tensor : m_layout) {
            for (std::size_t i = 0; i < tensor.count(); ++i) {
                plain.push_back(stored[offset + tensor.placeOf(i)]);
            }
            offset += tensor.storedCount();
        }
        return plain;
    }

    void skipLinks()
    {
        constexpr std::size_t kConnectionBytes = 2 * sizeof(int) + 11 * kNumberBytes + 1;
        m_in.readBytes(2 * kNumberBytes);
        for (int replica = 0; replica < m_replicas; ++replica) {
            m_in.readBytes(2 * kRandomStreamBytes + 5 * kNumberBytes);
            skipSequence(m_in, kNumberBytes);
        }
        for (int list = 0; list <= m_scenario.workers.count; ++list) {
            for (std::size_t left = m_in.count(0, kConnectionBytes); left > 0; --left) {
                m_in.readBytes(kConnectionBytes);
                skipSequence(m_in, (predates(5) ? 3 : 7) * kNumberBytes);
                m_in.readBytes(kNumberBytes);
            }
        }
        skipSequence(m_in, kNumberBytes);
    }

    void readNetwork()
    {
        m_in.section("network");
        skipLinks();
        m_in.sequence(m_point.traffic, [&](ExchangeRow& link) {
            m_in.bounded(link.from, 0, m_replicas - 1);
            m_in.bounded(link.to, kAllPeers, m_replicas - 1);
            m_in(link.sent, link.delivered, link.lost, link.bytes);
            if (predates(4)) {
                recountTrafficOfVersion3(link);
            } else {
                m_in(link.payloadBytes);
            }
            if (link.to == kAllPeers) {  // The receivers are unknown, and get as much as they send on average.
                link.to = link.from;
            }
        });
        m_in.readBytes((predates(4) ? 4 : 5) * kNumberBytes);
    }

    Intervention readIntervention()
    {
        const int lowestReplica = m_protocol.hasServer ? kServerReplica : 0;
        Intervention fault;
        m_in.seconds(fault.atS);
        m_in.enumeration(fault.kind, interventionKinds().back().kind);
        for (std::optional<double>* setting :
             {&fault.forS, &fault.latencyMs, &fault.jitterMs, &fault.bandwidthMbps, &fault.packetLoss, &fault.loss}) {
            const auto isSet = next<bool>();
            m_in.seconds(setting->emplace());
            if (!isSet) {
                setting->reset();
            }
        }
        m_in.boundedSequence(fault.workers, lowestReplica, m_replicas - 1);
        for (int* endpoint : {&fault.from, &fault.to}) {
            m_in.bounded(*endpoint, kNoReplica, m_replicas - 1);
            m_in.require(*endpoint != kServerReplica || m_protocol.hasServer);
        }
        m_in.sequence(fault.groups,
                      [&](std::vector<int>& group) { m_in.boundedSequence(group, lowestReplica, m_replicas - 1); });
        m_in.bounded(fault.factor, 0.0, kMaxTimeS);
        m_in.bounded(fault.probability, 0.0, 1.0);
        m_in.enumeration(fault.mode, CorruptMode::labelFlip);
        if (!predates(5)) {
            m_in(fault.site, fault.isRandom);
            m_in.optional(fault.dropouts, [&](double& share) { m_in.bounded(share, 0.0, kMaxFaultShare); });
            m_in.optional(fault.pc, [&](PcKind& pc) { m_in.enumeration(pc, PcKind::switchedOff); });
        }
        return fault;
    }

    void readInterventions()
    {
        m_in.section("disturbances");
        m_in.sequence(m_point.interventions, [&](InterventionInstance& each) {
            m_in(each.id);
            const auto isActive = next<bool>();
            double endedS = 0.0;
            m_in.seconds(endedS);
            each.endedS = isActive ? each.endedS : endedS;
            each.intervention = readIntervention();
            if (const Intervention& fault = each.intervention; fault.kind == InterventionKind::dropout) {
                each.silence = Silence().withDropout(fault.atS, fault.forS.value_or(0.0), 0.0);
            }
        });
    }

    /// Skips the fields of a message that follow its values, and returns true if they are valid.
    bool skipEndOfMessage(Archive& archive) const
    {
        RoutedMessage message;
        archive.setReplicaCount(m_replicas);
        archive.setHeaderTypes(headerTypesOf(m_scenario.protocol));
        archive.enumeration(message.content, MessageContent::stateRequest);
        archive(message.senderStep, message.weight, message.header);
        serializeMembership(archive, message.members);
        archive.enumeration(message.mergePolicy, MergePolicy::bySum);
        archive(message.payloadBytes, message.senderIncarnation, message.id, message.attempts);
        archive.seconds(message.sentS, message.deadlineS);
        return !archive.failed() && message.mergePolicy != MergePolicy::never && message.attempts > 0;
    }

    /// Skips a message that awaits its retransmission. If an earlier one had the same sender, a flag says whether the
    /// values are left out. That one may be in the state of a protocol, so each of the three forms is tried.
    void skipUnsentMessage()
    {
        m_in.readBytes(2 * sizeof(int) + 1 + kNumberBytes);
        const std::size_t valueBytes = sizeof(float) * std::min(next<std::size_t>(), m_storedCount);
        for (const std::size_t bytes : {valueBytes, 1 + valueBytes, 1UZ}) {
            Archive rest = Archive::forLoadingPart(m_in.unread());
            rest.readBytes(bytes);
            if (skipEndOfMessage(rest)) {
                m_in.readBytes(m_in.unread().size() - rest.unread().size());
                return;
            }
        }
        m_in.require(false);
    }

    /// Reads a replica's section up to its model, which the state of its optimizer and its protocol follow.
    void readStartOfReplica(ResumePoint::Replica& replica)
    {
        m_in.enumeration(m_states.emplace_back(), ReplicaState::diverged);
        m_in.readBytes(kNumberBytes + 2 + kNumberBytes);
        m_in.seconds(replica.waitedS);
        m_in.require(!next<bool>());  // A model waits only for a step that is being computed, which none was.
        skipSequence(m_in, sizeof(int));
        skipSequence(m_in, sizeof(int));
        for (std::size_t left = m_in.count(0); left > 0 && !m_in.failed(); --left) {
            skipUnsentMessage();
        }
        replica.model = readModel();
    }

    /// Returns the number that begins \p bytesBefore the place \p end of the state.
    [[nodiscard]] std::uint64_t numberBefore(std::size_t end, std::size_t bytesBefore) const
    {
        const bool exists = bytesBefore <= end && end <= m_earlier.state.size();
        return exists ? fromLittleEndian(m_earlier.state, end - bytesBefore, kNumberBytes) : 0;
    }

    /// Returns how far the steps of a replica are from the \p end of its section. Its running average lies in between.
    [[nodiscard]] std::size_t bytesFromSteps(std::size_t end) const
    {
        const std::size_t timeoutBytes = predates(5) ? 0 : sizeof(std::uint32_t) + kNumberBytes;
        std::size_t bytes = 6 * kNumberBytes + timeoutBytes;
        if (m_scenario.usesRunningAverage()) {
            const bool hasModel = numberBefore(end, 4 * kNumberBytes + timeoutBytes) > 0;
            bytes += 1 + (hasModel ? sizeof(float) * m_storedCount : 0) + 4 * kNumberBytes;
        }
        return bytes;
    }

    void readEndOfReplica(ResumePoint::Replica& replica, std::size_t end)
    {
        seek(end - bytesFromSteps(end));
        m_in(replica.steps);
        m_in.readBytes(5 * kNumberBytes);
        if (m_scenario.usesRunningAverage()) {
            FlatArray model = next<bool>() ? readModel() : FlatArray();
            Archive converted = Archive::forSaving();
            converted.parameters(model);
            copyBytes(m_in, converted, 4 * kNumberBytes);
            const std::string bytes = converted.finish();
            ArrayPool arrays(m_setup.work->parameterCount());
            Archive archive = Archive::forLoading(bytes);
            archive.setArrayPool(arrays);
            archive(replica.average.emplace(m_scenario.workers.count));
            m_in.require(!archive.failed());
        }
        seek(end);
    }

    /// Returns where the section of the last replica ends, in a \p group that goes on with counters for each replica.
    [[nodiscard]] std::size_t endOfLastReplica(std::string_view group) const
    {
        if (predates(4)) {
            return group.rfind(markerOf("restarts and obstacles"));
        }
        const std::size_t bytesEach = 5 * kNumberBytes + (predates(5) ? 1 : 2);
        const std::size_t latest = group.size() - 3 * kNumberBytes - std::size_t(m_replicas) * bytesEach;
        // A replica that is replacing its model has one more number there. The sum of the steps shows how many are.
        const auto stepsOf = std::views::transform(&ResumePoint::Replica::steps);
        const std::uint64_t steps =
            m_point.steps - std::ranges::fold_left(m_point.replicas | stepsOf, 0UZ, std::plus());
        for (std::size_t replacing = 0; replacing <= std::size_t(m_replicas); ++replacing) {
            const std::size_t end = latest - replacing * kNumberBytes;
            if (numberBefore(end, bytesFromSteps(end)) == steps) {
                return end;
            }
        }
        return std::string_view::npos;
    }

    /// Returns where the section of \p replica begins. A user's rule may have stored its name as a text, but not
    /// followed by the fields of a replica.
    [[nodiscard]] std::size_t startOfReplica(int replica) const
    {
        const std::string marker = markerOf("worker " + std::to_string(replica));
        std::size_t place = m_earlier.state.find(marker, position());
        while (place != std::string_view::npos) {
            Archive fields = Archive::forLoadingPart(m_earlier.state.substr(place + marker.size()));
            ReplicaState state{};
            std::uint32_t incarnation = 0;
            std::uint32_t zero = 0;
            bool flag = false;
            double timeS = 0.0;
            fields.enumeration(state, ReplicaState::diverged);
            fields(incarnation, zero, flag, flag);
            fields.seconds(timeS, timeS);
            fields(flag);
            if (!fields.failed() && zero == 0 && !flag) {
                break;
            }
            place = m_earlier.state.find(marker, place + 1);
        }
        return place;
    }

    /// \param group  The state up to the section of the clock.
    void readReplicas(std::string_view group)
    {
        for (int id = 0; id < m_replicas && !m_in.failed(); ++id) {
            m_in.section("worker " + std::to_string(id));
            ResumePoint::Replica& replica = m_point.replicas.emplace_back();
            readStartOfReplica(replica);
            readEndOfReplica(replica, id + 1 < m_replicas ? startOfReplica(id + 1) : endOfLastReplica(group));
        }
    }

    void readClock()
    {
        if (m_scenario.clock == Clock::simulated) {
            m_point.nowS = toSeconds(next<Ticks>());
        } else {
            m_in(m_point.nowS);
        }
        m_in.require(m_point.nowS >= 0.0 && m_point.nowS <= kMaxTimeS);
    }

    void readTimeline()
    {
        m_in.section("timeline");
        m_in.sequence(m_point.timeline, [&](Intervention& fault) {
            m_in.readBytes(sizeof(Ticks));
            fault = readIntervention();
        });
        std::erase_if(m_point.timeline, [](const Intervention& fault) { return fault.isRandom; });
    }

    /// Copies a number of elements, and returns it.
    std::size_t copyCount(Archive& out) { return out.count(m_in.count(0)); }

    void convertTarget(Archive& out)
    {
        const auto convertRow = [&] {
            copyBytes(m_in, out, 6 * kNumberBytes);
            int version = predates(5) ? m_earlier.version : next<int>();
            out(version);
        };
        for (std::size_t left = copyCount(out); left > 0; --left) {
            convertRow();
        }
        const auto convertExchanges = [&] {
            std::uint64_t exchanges = predates(4) ? 0 : next<std::uint64_t>();
            out(exchanges);
        };
        convertExchanges();
        // Version 3 kept at most one of these rows.
        const std::size_t rows = predates(4) ? out.count(std::size_t(next<bool>())) : copyCount(out);
        for (std::size_t row = 0; row < rows; ++row) {
            convertRow();
            convertExchanges();
        }
    }

    /// Converts the models from before the losses of workers. Version 3 kept only the first.
    void convertLastCompleteModels(Archive& out)
    {
        struct Period {
            int connected = 0;
            double timeS = 0.0;
            FlatArray model = {};
        };
        const auto readPeriod = [&](int connected) {
            return Period{connected, next<double>(), next<bool>() ? readModel() : FlatArray()};
        };
        m_in.section("last complete model");
        const int connected = next<int>();
        const int lostWorkers = next<int>();
        m_in.require(lostWorkers >= 0 && lostWorkers <= connected);
        std::vector periods{readPeriod(connected)};
        if (lostWorkers > 0 && !m_in.failed() && predates(4)) {
            periods.push_back({.connected = connected - lostWorkers});
        } else if (lostWorkers > 0) {
            for (int left = next<int>(); left > 1 && !m_in.failed(); --left) {
                periods.push_back(readPeriod(next<int>()));
            }
        }
        out.sequence(periods, [&out](Period& period) { out(period.connected, period.timeS, period.model); });
    }

    std::string convertRecords()
    {
        Archive out = Archive::forSaving();
        m_in.section("recorder");
        out.section("recorder");
        convertTarget(out);
        copyBytes(m_in, out, 1);
        if (out.flag(next<bool>())) {  // These are the two points that give the rate of consensus.
            copyBytes(m_in, out, 4 * kNumberBytes);
        }
        copyBytes(m_in, out, 5 * kNumberBytes);
        if (out.flag(next<bool>())) {  // This is the model with the best validation score.
            copyBytes(m_in, out, kNumberBytes);
            FlatArray best = readModel();
            out.floats(best);
        }
        convertLastCompleteModels(out);
        // The samples of the evaluations, which version 5 has added, are unchanged.
        out.flag(m_setup.data && !predates(5));
        copyBytes(m_in, out, m_in.unread().size());
        return out.finish();
    }

    /// Gives the mean of the running workers to those that would not get it from a fresh protocol.
    void alignModels()
    {
        std::vector<FlatArray> running;
        for (const auto& [replica, state] : std::views::zip(m_point.replicas, m_states)) {
            if (state == ReplicaState::running) {
                running.push_back(replica.model);
            }
        }
        if (running.empty()) {
            return;
        }
        const FlatArray mean =
            metrics::averageModels(running, std::views::iota(0UZ, running.size()) | std::ranges::to<std::vector>());
        for (auto&& [replica, state] : std::views::zip(m_point.replicas, m_states)) {
            if (state == ReplicaState::rejoining || (state == ReplicaState::running && m_protocol.sharesOneModel)) {
                replica.model = mean;
            }
        }
    }

    const EarlierCheckpoint& m_earlier;
    const RunSetup& m_setup;
    const Scenario& m_scenario;
    const ProtocolInfo& m_protocol;
    const int m_replicas;
    Archive m_in;
    std::size_t m_storedCount = 0;  ///< The length of the writer's parameter array.
    BlockedLayout m_layout;
    std::vector<ReplicaState> m_states;  ///< By replica.
    ResumePoint m_point;
};

}  // namespace

Result<MigratedCheckpoint> migrateCheckpoint(const EarlierCheckpoint& earlier, const RunSetup& setup)
{
    return EarlierStateReader(earlier, setup).read();
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
// Measures sending models over the loopback interface at three levels: plain ZeroMQ with CURVE, the Wire on top of it,
// and a complete push from the Transport to the receiver's inbox and its acknowledgment. With one model in flight, the
// time is the round-trip latency.
#include "engine/remote/session/reliable_channel.h"
#include "engine/remote/transport/encrypted_mesh.h"
#include "tests/support/group_rig.h"

#include <benchmark/benchmark.h>
#include <zmq.hpp>

#include <filesystem>
#include <thread>

using namespace gossip;
using namespace gossip::transport;

namespace {

/// Times the transfers after a warm-up that allocates the memory.
void timeModels(benchmark::State& state, const std::function<void()>& untilNextHasArrived)
{
    for (int first = 0; first < 6; ++first) {
        untilNextHasArrived();
    }
    for (auto each : state) {
        untilNextHasArrived();
    }
    state.SetBytesProcessed(state.iterations() * state.range(0));
}

/// Measures plain ZeroMQ, including the assembly of the model into one contiguous buffer.
void middleware(benchmark::State& state)
{
    const auto model = std::make_shared<const std::string>(std::size_t(state.range(0)), 'x');
    const auto frameBytes = std::size_t(state.range(2));
    const NodeMembership keys = NodeMembership::create();
    zmq::context_t ofReceiver = makeZmqContext();
    zmq::context_t ofSender = makeZmqContext();
    Socket to(ofReceiver, zmq::socket_type::dealer);
    Socket from(ofSender, zmq::socket_type::dealer);
    to.set(zmq::sockopt::curve_server, 1);
    to.set(zmq::sockopt::curve_secretkey, keys.secret);
    to.bind("tcp://127.0.0.1:*");
    from.set(zmq::sockopt::sndhwm, 0);
    from.set(zmq::sockopt::curve_serverkey, keys.ownKey());
    from.set(zmq::sockopt::curve_publickey, keys.ownKey());
    from.set(zmq::sockopt::curve_secretkey, keys.secret);
    from.connect(to.lastEndpoint());
    const std::jthread receiver([&](const std::stop_token& stop) {
        for (std::string whole; !stop.stop_requested(); Socket::waitFor({&to}, 0.05)) {
            for (auto frames = to.receive(); !frames.empty(); frames = to.receive()) {
                if (whole.append(frames.front().to_string_view()).size() == model->size()) {
                    to.send({}, "!");
                    whole.clear();
                }
            }
        }
    });
    int modelsInFlight = 0;
    timeModels(state, [&] {
        for (; modelsInFlight < state.range(1); ++modelsInFlight) {
            for (std::size_t first = 0; first < model->size(); first += frameBytes) {
                from.send({}, std::string_view(*model).substr(first, frameBytes), model);
            }
        }
        for (--modelsInFlight; from.receive().empty();) {
            Socket::waitFor({&from}, 1.0);
        }
    });
}

struct Pc {
    Pc(const Scenario& scenario, int number, const MeshOptions& options)
        : other(1 - number),
          mesh(std::move(*EncryptedMesh::open(options))),
          codec(scenario, std::size_t(scenario.dimension)),
          reliableChannel({*mesh}, {0, 1}, 2),
          serial({scenario,
                  makeWorkFactory(scenario, nullptr, nullptr),
                  listener,
                  ledger,
                  {{0, 1}, number, &reliableChannel}})
    {
        mesh->maxBodyBytes = codec.maxBodyBytes();
    }
    ~Pc() { reliableChannel.close(); }
    void pollOnce()
    {
        const auto arrivals = mesh->receive(0.02);
        Outbox none;
        const remote::ReliableChannel::CallContext now{serial.group(), codec, 0.0, none};
        if (const auto contacts = mesh->connectedPeers(); !contacts.empty() && !std::exchange(isUp, true)) {
            reliableChannel.onNodeUp(other, contacts.begin()->first, now);
        }
        for (const auto& [from, message] : arrivals) {
            reliableChannel.handleMessage(
                other, from.process, std::get<remote::ChannelMessage>(remote::decodeEnvelope(message.header)->payload),
                message.body, now);
        }
        reliableChannel.processOutgoing(now);
    }

    int other;
    bool isUp = false;
    std::unique_ptr<EncryptedMesh> mesh;
    remote::ModelCodec codec;
    remote::ReliableChannel reliableChannel;
    test::Listener listener;
    test::FullLedger ledger{0};
    test::SerialScheduler serial;
};

/// Returns the options of a leader and of its member. Neither saves anything.
std::array<MeshOptions, 2> twoPcs()
{
    std::array<MeshOptions, 2> pcs;
    for (MeshOptions& pc : pcs) {
        pc = {std::filesystem::temp_directory_path() / std::to_string(randomId()), NodeMembership::create(), {}, {}, 0};
        pcs[0].membership.add("PC", pc.membership.ownKey());
    }
    pcs[1].membership.members = pcs[0].membership.members;
    return pcs;
}

MeshOptions dialing(MeshOptions member, const EncryptedMesh& leader)
{
    member.membership.leaderAddress = "127.0.0.1:" + std::to_string(leader.port());
    member.membership.isAddressGiven = true;
    return member;
}

void wire(benchmark::State& state)
{
    const std::array<MeshOptions, 2> pcs = twoPcs();
    const auto model = std::make_shared<const std::string>(std::size_t(state.range(0)), 'x');
    const auto to = std::move(*EncryptedMesh::open(pcs[0]));
    const auto from = std::move(*EncryptedMesh::open(dialing(pcs[1], *to)));
    to->maxBodyBytes = model->size();
    const std::jthread receiver([&](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            for (const EncryptedMesh::ReceivedMessage& arrival : to->receive(0.02)) {
                to->send(arrival.from.process, Lane::control, {"!"});
            }
        }
    });
    while (from->connectedPeers().empty()) {
        from->receive(0.02);
    }
    std::int64_t sent = 0;
    std::int64_t answered = 0;
    std::int64_t counted = 0;
    timeModels(state, [&] {
        for (; sent < counted + state.range(1); ++sent) {
            from->send(to->process(), Lane::bulk, {"", model});
        }
        for (++counted; answered < counted;) {
            answered += std::ssize(from->receive(0.02));
        }
    });
}

void push(benchmark::State& state)
{
    const std::array<MeshOptions, 2> pcs = twoPcs();
    const Scenario scenario = [&] {
        Scenario two = test::vectorScenario(Workload::averaging, 2, 1, 0.0, 1);
        two.dimension = int(state.range(0) / 4);
        return two;
    }();
    Pc to(scenario, 1, pcs[0]);
    Pc from(scenario, 0, dialing(pcs[1], *to.mesh));
    const std::jthread receiver([&](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            to.pollOnce();
        }
    });
    while (!from.isUp) {
        from.pollOnce();
    }
    WorkerGroup& group = from.serial.group();
    std::uint64_t sent = 0;
    std::uint64_t arrived = 0;
    timeModels(state, [&] {
        for (; sent < arrived + std::uint64_t(state.range(1)); ++sent) {
            RoutedMessage message;
            message.to = 1;
            message.parameters = group.arrays().acquire();
            message.count = message.parameters->size();
            message.payloadBytes = std::size_t(state.range(0));
            from.reliableChannel.send(std::move(message));
        }
        for (++arrived; group.network().totals().delivered < arrived;) {
            from.pollOnce();
        }
    });
}

const std::vector<std::int64_t> kModelBytes{250'000, 1'400'000, 50'000'000};
// The arguments are the model size in bytes, the number of models in flight, and the frame size in bytes.
BENCHMARK(middleware)->ArgsProduct({kModelBytes, {1, 4}, {1 << 16, 1 << 18}})->UseRealTime();
BENCHMARK(wire)->ArgsProduct({kModelBytes, {1, 4}})->UseRealTime();
BENCHMARK(push)->ArgsProduct({kModelBytes, {1, 4}})->UseRealTime();

}  // namespace

BENCHMARK_MAIN();

// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that a PC reads from the network before it, or the sender, has been admitted.
#include "engine/remote/transport/connection.h"
#include "engine/remote/transport/discovery.h"
#include "engine/remote/transport/invitation.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/fuzz/with_checksum.h"

using namespace gossip;
using namespace gossip::transport;

static NodeMembership leader()
{
    return {std::string(kKeyBytes, 's'), {{"A", std::string(kKeyBytes, 'a')}, {"PC", std::string(kKeyBytes, 'b')}}};
}

std::vector<QByteArray> fuzz::seeds()
{
    std::vector<QByteArray> all{"K7QM-3XWP-9TDA-42HF", "[fe80::1%eth0]:47800", "plant-a.example:9"};
    for (const std::string& bytes :
         {encodeFrame(KeepAlive{1, Lane::control, 9, JoinRequest{7, "名古屋"}}), encodeFrame(JoinRefusal::full),
          encodeFrame(MemberList{leader().members, {{"10.0.0.2:9", leader().members[1].key}}}),
          encodeFrame(MessageStart{"header", 3}), discoveryQuery(),
          encodeAnnouncement({leader().secret, std::string(kSaltBytes, 'x')})}) {
        all.push_back(QByteArray::fromStdString(bytes));
    }
    return all;
}

/// The checksum leaves out the program's name and version, with which a frame begins.
static std::string checkedFrame(const std::string& frame)
{
    return fuzz::withChecksum(frame, frame.find(' ', sizeof "gossiplab") + 1);
}

static void knock(const std::string& frame)
{
    static const Invitation fresh(leader().members[0].key, 0.0);
    Invitation invitation = fresh;
    NodeMembership membership = leader();
    const std::optional<ControlFrame> decoded = decodeFrame(frame);
    KeepAlive greeting =
        decoded && std::holds_alternative<KeepAlive>(*decoded) ? std::get<KeepAlive>(*decoded) : KeepAlive();
    const bool isAdmitted = !invitation.admit(frame, std::string(kKeyBytes, 'c'), "10.0.0.2", membership, 1.0);
    fuzz::must(membership.members.size() == (isAdmitted ? 3U : 2U));
    fuzz::must(!isAdmitted || greeting.join->token == fresh.code().token);
    if (greeting.join && !isAdmitted) {  // The token is random, so it is filled in to let the name be read.
        greeting.join->token = fresh.code().token;
        (void)invitation.admit(encodeFrame(greeting), std::string(kKeyBytes, 'c'), "10.0.0.2", membership, 1.0);
    }
    fuzz::must(isValidMemberList(membership.members) && fuzz::isOneLine(membership.members.back().name));
    if (const MemberList* list = decoded ? std::get_if<MemberList>(&*decoded) : nullptr) {
        for (const auto& [address, key] : list->keyByAddress) {
            (void)translatePassedAddress(address, "fe80::1%eth0");
        }
    }
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string bytes(data, data + size);
    knock(bytes);
    knock(checkedFrame(bytes));

    // A joining PC reads the frames of a leader that has only proved its key.
    static zmq::context_t context;
    static Socket socket(context, zmq::socket_type::pair);
    Connection connection(socket, {});
    const BufferPool buffers;
    (void)connection.receiveFrame(checkedFrame(bytes), 1000, buffers);
    (void)connection.receiveFrame(bytes.substr(0, 3), 1000, buffers);

    if (const std::optional<Announcement> answer = decodeAnnouncement(bytes)) {
        fuzz::must(encodeAnnouncement(*answer) == bytes && bytes.size() <= discoveryQuery().size());
        (void)fingerprintOf(answer->key, answer->salt);
    }
    if (const Result<JoinCode> code = JoinCode::parse(bytes)) {
        fuzz::must(JoinCode::parse(code->text())->text() == code->text());
    }
    if (const Result<std::string> address = normalizeAddress(bytes)) {
        fuzz::must(*normalizeAddress(*address) == *address && std::stoi(portOf(*address)) > 0);
    }
    return 0;
}

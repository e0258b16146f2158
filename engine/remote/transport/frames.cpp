// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/frames.h"

#include "engine/core/archive.h"
#include "engine/core/spec/scenario.h"

namespace gossip::transport {

// clang-format off
static void serialize(Archive& a, Lane& v) { a.enumeration(v, Lane::bulk); }
static void serialize(Archive& a, JoinRequest& v) { a(v.token, v.name); }
static void serialize(Archive& a, KeepAlive& v) { a(v.process, v.lane, v.port, v.join, v.stampS, v.echoS); }
static void serialize(Archive& a, JoinRefusal& v) { a.enumeration(v, JoinRefusal::full); }
static void serialize(Archive& a, MessageStart& v) { a(v.header, v.bodyBytes); }
// clang-format on

static void serialize(Archive& archive, MemberList& list)
{
    archive(list.members, list.keyByAddress);
    archive.require(isValidMemberList(list.members) && list.keyByAddress.size() <= std::size_t{4} * kMaxMembers);
}

namespace {

/// Every frame starts with these bytes, in all wire versions.
constexpr std::string_view kFrameMagic = "gossiplab ";

std::string versionPrefix()
{
    return std::string(kFrameMagic) + std::to_string(kWireVersion) + "." + std::to_string(kStateVersion) + " ";
}

}  // namespace

std::string encodeFrame(const ControlFrame& frame)
{
    return versionPrefix() + toBytes(frame);
}

std::optional<ControlFrame> decodeFrame(std::string_view bytes)
{
    const std::string prefix = versionPrefix();
    if (!bytes.starts_with(prefix)) {
        return std::nullopt;
    }
    return fromBytes<ControlFrame>(bytes.substr(prefix.size()));
}

bool isOfOtherVersion(std::string_view bytes)
{
    return bytes.starts_with(kFrameMagic) && !bytes.starts_with(versionPrefix());
}

}  // namespace gossip::transport

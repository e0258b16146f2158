// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"
#include "engine/remote/transport/member_list.h"

#include <cstdint>
#include <string>
#include <vector>

/// Signatures of manifests and log entries. Nodes forward both, so the connection says nothing about who issued them.
namespace gossip::remote {

/// A member in the act of signing. Both functions fill in `issuer` and `signature`.
struct Issuer {
    std::string name;
    transport::Signer signer;

    [[nodiscard]] RunManifest sign(std::uint64_t run, RunManifest manifest) const;
    [[nodiscard]] LogEntry sign(std::uint64_t run, LogEntry entry) const;
};

/// Who has signed a manifest or a log entry.
enum class SignedBy : std::uint8_t {
    nobodyEntitled,    ///< The signature is wrong, or not that of a controller with the issuer's name.
    formerController,  ///< Its membership is revoked or expired. Whether it signed before that cannot be told.
    controller,
};
SignedBy checkIssuer(std::uint64_t run, RunManifest manifest, const std::vector<transport::Member>& members);
SignedBy checkIssuer(std::uint64_t run, LogEntry entry, const std::vector<transport::Member>& members);

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/issuer.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {

namespace {

SignedBy findSigner(const Envelope& message, const std::string& name, const std::string& signature,
                    const std::vector<transport::Member>& members)
{
    const std::string content = encodeEnvelope(message);
    const auto signer = std::ranges::find_if(members, [&](const transport::Member& each) {
        return each.name == name && each.roles.controller &&
               transport::verifySignature(content, signature, each.verifier);
    });
    return signer == members.end()        ? SignedBy::nobodyEntitled
           : signer->isRevokedOrExpired() ? SignedBy::formerController
                                          : SignedBy::controller;
}

}  // namespace

RunManifest Issuer::sign(std::uint64_t run, RunManifest manifest) const
{
    manifest.issuer = name;
    manifest.signature.clear();
    manifest.signature = signer.sign(encodeEnvelope({run, manifest}));
    return manifest;
}

LogEntry Issuer::sign(std::uint64_t run, LogEntry entry) const
{
    entry.issuer = name;
    entry.signature.clear();
    entry.signature = signer.sign(encodeEnvelope({run, LogEntries{entry}}));
    return entry;
}

SignedBy checkIssuer(std::uint64_t run, RunManifest manifest, const std::vector<transport::Member>& members)
{
    const std::string signature = std::exchange(manifest.signature, {});
    return findSigner({run, manifest}, manifest.issuer, signature, members);
}

SignedBy checkIssuer(std::uint64_t run, LogEntry entry, const std::vector<transport::Member>& members)
{
    const std::string signature = std::exchange(entry.signature, {});
    return findSigner({run, LogEntries{entry}}, entry.issuer, signature, members);
}

}  // namespace gossip::remote

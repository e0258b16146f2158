// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/parser.h"

#include <string>
#include <string_view>

/// Decides which settings hold for which protocol. The documents that these functions edit are objects, but need not be
/// valid scenarios; resolve() reports their mistakes.
namespace gossip::scenario {

/// Returns the protocol that \p document selects, or null if the catalog does not have it.
const ProtocolInfo* protocolOf(const Json& document);

/// Returns the key that \p name stands for in the `protocol_overrides` of \p protocol, or null.
const Key* findOverridableKey(const std::string& protocol, const std::string& name);
Json writeOverrides(const ProtocolOverrides& overrides);
Result<ProtocolOverrides> readOverrides(const Json& json, const std::string& path);

/// Changes the protocol of \p document. Forms, comparisons, lessons and `--set` all switch it here.
///
/// Only the user's choices carry over. A parameter, timeout or delivery that is at the old protocol's default is not a
/// choice, even if a file spells it out. A parameter passes only to one with the same key and label that allows its
/// value, because a key alone, such as `rho`, means different things in different papers.
/// \param earlier  The choices that were made for earlier protocols.
/// \return These and the choices for the old protocol.
ChosenParameters switchProtocol(Json& document, const Json& id, ChosenParameters earlier = {});

/// Makes the document's value of the key \p path hold for all protocols by removing their overrides of it.
void dropOverrides(Json& document, std::string_view path);

/// If the parameter \p path was deliberately set to its default, gives that value to the protocols that have another
/// default, as an override. It would not reach them otherwise; see switchProtocol().
void shareChosenDefault(Json& document, const std::string& path);

/// Returns the valid \p scenario with the overrides of its protocol applied and all others removed.
Result<Scenario> withOwnOverrides(const Scenario& scenario);

}  // namespace gossip::scenario

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/archive.h"
#include "engine/core/sum_weight.h"
#include "engine/exchange/protocols/message_header.h"
#include "engine/exchange/protocols/worker_set.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace gossip {

/// Size on the wire of a sum-weight that accompanies parameters [bytes].
inline constexpr std::size_t kWeightBytes = 8;

/// The kind of payload in a message, as far as the engine needs to know.
enum class MessageContent : std::uint8_t {
    model,         ///< A complete model. A worker that is rejoining after a crash may restore its state from it.
    part,          ///< Values that are not a usable model on their own: a slice, a difference, a sum.
    headerOnly,    ///< No values; only the header.
    encoded,       ///< No values; bytes that the protocol has encoded itself, in `code`.
    stateRequest,  ///< No values; a rejoining worker asks for a model. Sent by the engine only.
};

/// Whether a lost message may be merged with another message of the same sender that is waiting for retransmission.
/// Merging bounds the sender's memory however long a network partition lasts.
enum class MergePolicy : std::uint8_t {
    never,     ///< Every message is retransmitted separately.
    byWeight,  ///< Sums w and w·x over all such messages of the sender; the result goes to the newest one's receiver.
    bySum,     ///< Sums the values of messages that have the same receiver.
};

/// The set of workers that take part in a collective average, as known to the sender of a message.
struct Membership {
    std::uint32_t version = 0;  ///< Increases with every change of the set.
    /// When separated groups meet again, the model state with the higher precedence wins; see precedenceOf().
    std::uint32_t precedence = 0;
    WorkerSet workers;  ///< Never empty.

    /// Returns the precedence of a model state shared by \p workers. A larger group takes precedence; between groups of
    /// equal size, the one that contains worker 0 does.
    [[nodiscard]] static std::uint32_t precedenceOf(const WorkerSet& workers);
    /// Creates an immutable membership, which any number of messages can share.
    [[nodiscard]] static std::shared_ptr<const Membership> make(std::uint32_t version, std::uint32_t precedence,
                                                                WorkerSet workers);
};

/// A message that a protocol passes to Worker::send(). It is meant for designated initializers:
///
///     worker.send({.to = neighbor, .values = worker.parameters()});
struct OutgoingMessage {
    int to = 0;                          ///< Replica number of the receiver.
    std::span<const float> values = {};  ///< The payload, copied during send(). May be empty.
    SumWeight weight = {};               ///< Sum-weight that accompanies the values; zero if the protocol uses none.
    MessageContent content = MessageContent::model;
    MessageHeader header = {};  ///< One of the structs in Protocol::Headers, or nothing.
    std::size_t offset = 0;     ///< Index in the parameter array at which `values` begin.
    /// Payload size on the wire. By default, the size of the values or the code, plus kWeightBytes for a weight.
    std::optional<std::size_t> bytes = {};
    bool exact = false;  ///< If true, the scenario's lossy compression is not applied to the values.
    /// Reliable delivery stops retransmitting after this time [s]; 0 means never. A message with a sum-weight does not
    /// expire: it is retransmitted further, or its weight goes back to the sender.
    double deliveryTimeoutS = 0.0;
    /// Merging is allowed only for whole arrays without a delivery timeout.
    MergePolicy mergePolicy = MergePolicy::never;
    std::shared_ptr<const Membership> members = {};  ///< Optional group membership; delivered unchanged.
    /// The payload of MessageContent::encoded, which all receivers share: at most four bytes per parameter, or 4 KiB if
    /// that is more. It is neither compressed nor corrupted; see Worker::applyCorruption(). A model may have a short
    /// code beside its values.
    std::shared_ptr<const std::string> code = {};
};

/// A message as a protocol receives it. The fields that it shares with OutgoingMessage have the same meaning.
///
/// Worker::mix() uses the values and records their staleness. A protocol that takes them from a function with "raw" in
/// its name calls Worker::recordMix() itself.
class Message {
public:
    int from = 0;
    int to = 0;
    std::uint64_t senderStep = 0;  ///< Number of local steps that the sender had completed.
    SumWeight weight;
    MessageContent content = MessageContent::model;
    MessageHeader header;
    std::shared_ptr<const Membership> members;

    [[nodiscard]] bool hasValues() const { return parameters != nullptr; }
    [[nodiscard]] std::size_t valueCount() const { return count; }
    /// Returns true if the message carries a complete parameter array.
    [[nodiscard]] bool isWhole() const { return parameters && count == parameters.get_deleter().pool->arraySize(); }
    /// Returns an array that begins with the valueCount() values, or an empty one if there are none.
    [[nodiscard]] std::span<float> rawValues() const { return parameters ? *parameters : std::span<float>(); }
    /// Returns OutgoingMessage::code, which may be null.
    [[nodiscard]] const std::shared_ptr<const std::string>& rawCode() const { return code; }
    /// Returns the array to its pool and keeps the other fields.
    void dropValues();
    /// Merges \p other into this message. Both must carry values, and \p policy must allow merging.
    void merge(const Message& other, MergePolicy policy);
    void serialize(Archive& archive);

protected:
    friend class Worker;

    ArrayPool::PooledArray parameters;  ///< A copy taken when the message was sent; null if it carries no values.
    std::size_t offset = 0;             ///< Index in the parameter array to which the first value belongs.
    std::size_t count = 0;              ///< Number of valid values.
    std::shared_ptr<const std::string> code;
};

/// Saves or loads a membership that may be null.
void serializeMembership(Archive& archive, std::shared_ptr<const Membership>& members);
/// Saves or loads the payload of an encoded message, which is never null.
void serializeCode(Archive& archive, std::shared_ptr<const std::string>& code);
/// Saves or loads messages. Loading fails if one of them carries no values.
void serializeMessagesWithValues(Archive& archive, std::vector<Message>& messages);

}  // namespace gossip

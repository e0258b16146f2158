// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace gossip::transport {

/// Limits the memory of what is queued for sending, in case a peer asks for much and reads little. Copies of a
/// budget count the same buffers.
/// Threading: one thread at a time, but a charged buffer may be released on any thread and may outlive the budget.
class SendBudget {
public:
    using Buffer = std::shared_ptr<const std::string>;
    static constexpr std::size_t kMaxBytes = std::size_t{32} << 20U;

    /// chargeFrame() and chargeBody() return a pointer to the same bytes, which count for as long as it is shared.
    [[nodiscard]] Buffer chargeFrame(Buffer frame) const { return charge(std::move(frame), m_frames); }
    [[nodiscard]] Buffer chargeBody(Buffer body) const { return charge(std::move(body), m_bodies); }
    [[nodiscard]] bool isExceeded() const
    {
        return m_frames->bytes > kMaxBytes || (m_bodies->bytes > kMaxBytes && m_bodies->count > maxBodies);
    }

    /// This many message bodies may be queued whatever their size. The default suffices for any run.
    std::size_t maxBodies = 256;

private:
    struct Amount {
        std::atomic<std::size_t> count{0};
        std::atomic<std::size_t> bytes{0};
    };

    static Buffer charge(Buffer buffer, const std::shared_ptr<Amount>& amount)
    {
        constexpr std::size_t kBookkeepingBytes = 256;
        const std::string* const contents = buffer.get();
        const std::size_t bytes = contents->size() + kBookkeepingBytes;
        ++amount->count;
        amount->bytes += bytes;
        // The deleter keeps the original buffer alive, and refunds its bytes when the last copy is released.
        return {contents, [buffer = std::move(buffer), amount, bytes](const std::string*) {
                    --amount->count;
                    amount->bytes -= bytes;
                }};
    }

    std::shared_ptr<Amount> m_frames = std::make_shared<Amount>();
    std::shared_ptr<Amount> m_bodies = std::make_shared<Amount>();
};

}  // namespace gossip::transport

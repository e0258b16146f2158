// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/result.h"
#include "engine/exchange/protocols/rule/lua_api.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::rule {

/// One worker's Lua interpreter, which has no library at all, and limits on its work and its memory.
///
/// Work is counted in Lua instructions, so that a rule fails at the same place on every PC. A few instructions can be
/// made arbitrarily slow, for example by colliding table keys, so the CPU time of a call is limited as well. A limit
/// per call alone would let a run take hours, so all hooks also share a budget that grows with every step.
///
/// Threading: use from one thread at a time.
class Sandbox {
public:
    /// Beyond its share of the run's memory, a worker may keep this many vectors, however large they are.
    static constexpr int kFreeVectors = 8;

    /// \param workers  The number of sandboxes that share the limits of the run.
    explicit Sandbox(int workers);
    Sandbox(const Sandbox&) = delete;
    Sandbox& operator=(const Sandbox&) = delete;

    /// Replaces the interpreter by an empty one. It must be called before run().
    void reset();
    /// Calls \p body with an empty stack and a fresh allowance of work. Every use of lua() must be inside such a call.
    /// Throws ProtocolFailure if the rule fails, and again at every further call until reset().
    template <class Body>
    void run(const Body& body)
    {
        runErased(std::cref(body));  // A reference needs no allocation.
    }
    /// Like run(), but the work also counts against the budget that lasts for the whole run.
    template <class Body>
    void runOnBudget(const Body& body)
    {
        m_isOnBudget = true;
        run(body);
        m_isOnBudget = false;
    }
    /// Adds the work that one step may take on average to the budget.
    void grantStep();
    void serializeBudget(Archive& archive);
    [[nodiscard]] lua_State* lua() const { return m_lua.get(); }

    /// Makes a function that takes an \p Owner, or a member function of it, callable from Lua. Lua would swallow its
    /// exceptions, so they are carried past the interpreter.
    template <auto kFunction, class Owner = Sandbox>
    static int callable(lua_State* state)
    {
        // reset() has stored the sandbox's address in the space that Lua reserves for its host.
        Sandbox& sandbox = **static_cast<Sandbox**>(lua_getextraspace(state));
        try {
            return std::invoke(kFunction, static_cast<Owner&>(sandbox));
        } catch (const std::exception&) {
            sandbox.m_failure = std::current_exception();
        }
        lua_pushnil(state);
        return lua_error(state);
    }

    /// Throws a ProtocolFailure for the line that is being executed, or for \p line if that is given.
    [[noreturn]] void fail(const char* text, std::vector<TextArgument> arguments = {}, int line = 0) const;
    /// Accounts for the work of this many instructions, and fails if a limit is exceeded.
    void spend(std::int64_t instructions);
    void spendVectorOperation();
    /// Fails if the memory limit is exceeded even after a garbage collection.
    void checkMemory();
    /// Returns the share of the memory limit that is in use.
    [[nodiscard]] double memoryShare() const { return double(m_bytes) / double(memoryLimit()); }

    [[nodiscard]] std::size_t vectorSize() const { return m_vectorSize; }
    void setVectorSize(std::size_t floats) { m_vectorSize = floats; }

private:
    /// Lua's allocator. It refuses only long texts, and requests so large that one instruction would far exceed the
    /// memory limit. checkMemory() enforces the limit itself.
    static void* allocate(void* sandbox, void* block, std::size_t oldBytes, std::size_t bytes);
    void runErased(const std::function<void()>& body);
    int callBody();
    int countInstructions();  ///< Lua calls this at regular intervals of instructions.
    /// Throws the exception that corresponds to Lua's error \p status.
    void explainFailure(int status) const;
    [[noreturn]] void failForMemory() const;
    [[nodiscard]] std::int64_t vectorOperationCost() const;
    [[nodiscard]] bool isOutOfTime();
    [[nodiscard]] std::size_t memoryLimit() const;
    void collectGarbage();

    const int m_sharingWorkers;
    const std::int64_t m_instructionsPerCall;
    const std::size_t m_ownBytes;  ///< This worker's share of the run's memory.
    std::size_t m_vectorSize = 0;
    std::int64_t m_budget;  ///< In instructions.
    bool m_isOnBudget = false;

    const std::function<void()>* m_body = nullptr;
    std::int64_t m_instructionsLeft = 0;
    std::chrono::steady_clock::time_point m_callStart;
    std::optional<double> m_cpuDeadlineS;
    std::size_t m_bytes = 0;
    std::size_t m_liveBytes = 0;  ///< After the latest full collection.
    bool m_hasRefusedText = false;
    std::exception_ptr m_failure;
    /// It comes last, because its allocator uses the other members.
    std::unique_ptr<lua_State, decltype(&lua_close)> m_lua{nullptr, lua_close};
};

}  // namespace gossip::rule

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/rule/sandbox.h"

#include "engine/core/platform/system_info.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/rule/lua_errors.h"

#include <algorithm>
#include <cstdlib>
#include <new>
#include <utility>

namespace gossip::rule {

namespace {

// Each limit has a value for one worker and one for all workers together.
constexpr std::int64_t kMaxInstructions = 1'000'000;
constexpr std::int64_t kMaxRunInstructions = 50'000'000;
constexpr std::size_t kMaxOwnBytes = 16U << 20U;
constexpr std::size_t kMaxRunBytes = 64U << 20U;

constexpr int kInstructionsPerCheck = 100;
constexpr int kMaxCallDepth = 200;
constexpr std::size_t kMaxTextBytes = 1024;  // Copying and comparing a text counts as one instruction.

constexpr std::int64_t kMaxBudget = std::int64_t{1} << 60;

}  // namespace

Sandbox::Sandbox(int workers)
    : m_sharingWorkers(workers),
      m_instructionsPerCall(std::min(kMaxInstructions, kMaxRunInstructions / workers)),
      m_ownBytes(std::min(kMaxOwnBytes, kMaxRunBytes / std::size_t(workers))),
      m_budget(2 * m_instructionsPerCall)
{}

void Sandbox::grantStep()
{
    constexpr std::int64_t kInstructionsPerStep = 20'000;
    // These suffice to send to every worker and to merge what each of them sends.
    constexpr int kOwnOperations = 50;
    constexpr int kOperationsPerPeer = 10;
    constexpr int kMaxPeers = 128;
    const int operations = kOwnOperations + kOperationsPerPeer * std::min(m_sharingWorkers, kMaxPeers);
    m_budget = std::min(m_budget + kInstructionsPerStep + operations * vectorOperationCost(), kMaxBudget);
}

void Sandbox::serializeBudget(Archive& archive)
{
    archive.bounded(m_budget, 0, kMaxBudget);
}

void Sandbox::reset()
{
    m_lua.reset();
    m_failure = nullptr;
    m_liveBytes = 0;
    m_lua.reset(lua_newstate(allocate, this));
    if (!m_lua) {
        throw std::bad_alloc();
    }
    *static_cast<Sandbox**>(lua_getextraspace(lua())) = this;
}

void* Sandbox::allocate(void* sandbox, void* block, std::size_t oldBytes, std::size_t bytes)
{
    Sandbox& self = *static_cast<Sandbox*>(sandbox);
    const std::size_t held = block != nullptr ? oldBytes : 0;  // For a new block, Lua passes the type instead.
    if (bytes == 0) {
        std::free(block);
        self.m_bytes -= held;
        return nullptr;
    }
    const bool isNewText = block == nullptr && oldBytes == LUA_TSTRING;
    self.m_hasRefusedText = isNewText && bytes > kMaxTextBytes;
    // m_bytes includes garbage, so the factor leaves a margin within which checkMemory() can collect it first.
    const bool isFarOverLimit = bytes > held && self.m_bytes + bytes > 3 * self.memoryLimit();
    if (self.m_hasRefusedText || isFarOverLimit) {
        return nullptr;
    }
    void* moved = std::realloc(block, bytes);
    if (moved != nullptr) {
        self.m_bytes += bytes - held;
    }
    return moved;
}

void Sandbox::runErased(const std::function<void()>& body)
{
    if (m_failure) {
        std::rethrow_exception(m_failure);
    }
    m_body = &body;
    m_instructionsLeft = m_instructionsPerCall;
    m_callStart = std::chrono::steady_clock::now();
    m_cpuDeadlineS.reset();
    const lua_Hook count = [](lua_State* state, lua_Debug*) { callable<&Sandbox::countInstructions>(state); };
    lua_sethook(lua(), count, LUA_MASKCOUNT, kInstructionsPerCheck);
    lua_pushcfunction(lua(), callable<&Sandbox::callBody>);
    // Unlike lua_pcall(), this leaves the call stack in place after an error, so that every error has its line.
    int results = 0;
    const int status = lua_resume(lua(), nullptr, 0, &results);
    if (status != LUA_OK) {
        try {
            explainFailure(status);
        } catch (const std::exception&) {
            m_failure = std::current_exception();
            throw;
        }
    }
}

int Sandbox::callBody()
{
    (*m_body)();
    lua_settop(lua(), 0);
    // Left to itself, Lua collects so rarely that every idle worker would keep several temporary vectors.
    constexpr std::size_t kNegligibleBytes = 8192;
    if (m_bytes > m_liveBytes + m_liveBytes / 4 + kNegligibleBytes) {
        collectGarbage();
    }
    return 0;
}

void Sandbox::explainFailure(int status) const
{
    if (m_failure) {
        std::rethrow_exception(m_failure);
    }
    if (status == LUA_ERRMEM && m_hasRefusedText) {
        fail(GOSSIP_TEXT("A text in a rule can have about 1,000 bytes at most."));
    }
    if (status == LUA_ERRMEM) {
        failForMemory();
    }
    const char* message = lua_type(lua(), -1) == LUA_TSTRING ? lua_tostring(lua(), -1) : "";
    const LocalizedText why = explainRuntimeError(message);
    fail(why.text.c_str(), why.arguments);
}

void Sandbox::failForMemory() const
{
    constexpr std::size_t kPlentyOfModels = 1000;  // With room for this many models, the likely cause is a leak.
    const std::size_t modelBytes = m_vectorSize * sizeof(float);
    if (modelBytes == 0 || memoryLimit() / modelBytes > kPlentyOfModels) {
        fail(GOSSIP_TEXT("The rule keeps too much in memory. Look for a table that grows without end."));
    }
    fail(GOSSIP_TEXT("The rule keeps too much in memory: each of the %1 workers has room for %2 models, including "
                     "intermediate results. Keep fewer, or use fewer workers or a smaller model."),
         {std::to_string(m_sharingWorkers), std::to_string(memoryLimit() / modelBytes)});
}

void Sandbox::fail(const char* text, std::vector<TextArgument> arguments, int line) const
{
    // Unless a line is given, take that of the innermost Lua function. Functions written in C++ have none.
    lua_Debug frame;
    for (int level = 0; line <= 0 && lua_getstack(lua(), level, &frame) != 0; ++level) {
        lua_getinfo(lua(), "l", &frame);
        line = frame.currentline;
    }
    throw ProtocolFailure(RuleError{std::max(line, 0), {text, std::move(arguments)}}.toError());
}

int Sandbox::countInstructions()
{
    lua_Debug frame;
    const bool isTooDeep = lua_getstack(lua(), kMaxCallDepth, &frame) != 0;
    if (isTooDeep) {
        fail(GOSSIP_TEXT("A function keeps calling itself and never returns."));
    }
    spend(kInstructionsPerCheck);
    return 0;
}

void Sandbox::spend(std::int64_t instructions)
{
    m_instructionsLeft -= instructions;
    if (m_instructionsLeft < 0 || isOutOfTime()) {
        fail(GOSSIP_TEXT("The rule does too much work at once. Look for a loop that never ends."));
    }
    if (m_isOnBudget) {
        if (instructions > m_budget) {
            fail(GOSSIP_TEXT("The rule does too much work per step. Shorten its loops, or send fewer messages."));
        }
        m_budget -= instructions;
    }
    checkMemory();
}

void Sandbox::spendVectorOperation()
{
    spend(vectorOperationCost());
}

std::int64_t Sandbox::vectorOperationCost() const
{
    constexpr std::int64_t kOverhead = 10;
    constexpr std::size_t kFloatsPerInstruction = 128;
    constexpr std::int64_t kMinOperations = 50;  // Even the largest model gets enough for a sensible rule.
    return std::min(kOverhead + std::int64_t(m_vectorSize / kFloatsPerInstruction),
                    m_instructionsPerCall / kMinOperations);
}

/// Only CPU time counts, because a busy or suspended PC is not the rule's fault. The CPU clock is slow to read, so it
/// is consulted only once a call has lasted for a while.
bool Sandbox::isOutOfTime()
{
    constexpr std::chrono::milliseconds kUnmeasured(50);
    constexpr double kBaseS = 0.5;
    constexpr double kPerElementS = 5e-8;  // A few operations on a very large model take that long.
    constexpr double kMaxS = 1.5;
    if (std::chrono::steady_clock::now() - m_callStart < kUnmeasured) {
        return false;
    }
    const double cpuS = platform::threadCpuSeconds();
    if (!m_cpuDeadlineS) {
        m_cpuDeadlineS = cpuS + std::min(kBaseS + kPerElementS * double(m_vectorSize), kMaxS);
    }
    return cpuS > *m_cpuDeadlineS;
}

std::size_t Sandbox::memoryLimit() const
{
    return m_ownBytes + kFreeVectors * m_vectorSize * sizeof(float);
}

void Sandbox::checkMemory()
{
    // The margin keeps a rule that stays just below the limit from causing a collection at every check.
    const std::size_t limit = memoryLimit();
    if (m_bytes > limit + limit / 8) {
        collectGarbage();
        if (m_bytes > limit) {
            failForMemory();
        }
    }
}

void Sandbox::collectGarbage()
{
    lua_gc(lua(), LUA_GCCOLLECT);
    m_liveBytes = m_bytes;
}

}  // namespace gossip::rule

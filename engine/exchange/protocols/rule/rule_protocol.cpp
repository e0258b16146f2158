// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_document.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/registration.h"
#include "engine/exchange/protocols/rule/lua_errors.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/exchange/protocols/rule/rule_syntax.h"
#include "engine/exchange/protocols/rule/values.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace gossip::rule {

namespace {

constexpr std::size_t kMaxInbox = 64;
constexpr int kMaxSendsPerStep = 128;
/// The messages of a run may fill this much memory, and a few more per worker may exist however large they are.
constexpr std::size_t kMaxMessageMemory = 256U << 20U;
constexpr std::size_t kFreeMessages = 4;
constexpr double kMinWeight = 1e-300;  // Lost messages would otherwise halve every w down to zero.
constexpr double kMaxWeight = 1e100;

// The rule's table of globals stays empty, so that every access is seen. Its variables are in two tables of Lua's
// registry: the data, which checkpoints save, and the code, which running the top level restores.
constexpr const char* kDataTable = "data";
constexpr const char* kCodeTable = "code";

const std::vector<std::string>& hookNames()
{
    static const std::vector<std::string> names{"on_start", "on_receive", "before_step", "after_step"};
    return names;
}

bool isOneOf(std::string_view name, std::initializer_list<std::string_view> names)
{
    return std::ranges::count(names, name) > 0;
}

/// Estimates from a few elements how far a rule moves x toward a received vector, for the staleness.
class ShareEstimate {
public:
    explicit ShareEstimate(std::span<const float> x) : m_stride(x.size() / kSamples + 1)
    {
        for (std::size_t i = 0; i * m_stride < x.size(); ++i) {
            m_before[i] = double(x[i * m_stride]);
        }
    }

    /// Returns the s in [0, 1] for which \p x is closest to (1 − s) · x before + s · \p received.
    [[nodiscard]] double shareOf(std::span<const float> received, std::span<const float> x) const
    {
        double moved = 0.0;
        double whole = 0.0;
        for (std::size_t i = 0; i * m_stride < x.size(); ++i) {
            const double gap = double(received[i * m_stride]) - m_before[i];
            moved += gap * (double(x[i * m_stride]) - m_before[i]);
            whole += gap * gap;
        }
        return whole > 0.0 ? std::clamp(moved / whole, 0.0, 1.0) : 0.0;
    }

private:
    static constexpr std::size_t kSamples = 64;
    std::size_t m_stride;
    std::array<double, kSamples> m_before{};
};

/// Adds the model whose mixing with \p share would have led from \p before to \p after. For plain gossip, that is the
/// received model. For a rule that clips it, it is the clipped one, so the average does not undo the rule's defense.
void addAcceptedModel(RunningAverage& average, FlatArray before, std::span<const float> after, double share)
{
    constexpr double kMinShare = 1e-3;  // A smaller one would magnify the rounding errors of the move.
    mixInto(before, after, float(1.0 / std::max(share, kMinShare)));
    average.addPeerModel(before);
}

/// Runs the user's rule for one worker; ruleReference() is its contract. The rule's hooks run only between steps, so
/// messages wait in an inbox. The engine's side of faults, such as answering a worker that rejoins, is as in GoSGD.
class RuleProtocol final : public Protocol, public Sandbox {
public:
    struct Options {
        double probability = kDefaultGossipProbability;
        void describe(OptionKeys& keys) { keys.add(probability, probabilityKey()); }
    };
    /// Marks a message that the rule has sent, and holds its numbers. NaN stands for a number that was not given.
    struct Header {
        std::array<double, 2> numbers{std::nan(""), std::nan("")};
        void serialize(Archive& archive) { archive.anyNumber(numbers[0], numbers[1]); }
    };
    using Headers = HeaderTypes<Header>;

    RuleProtocol(const ProtocolSpec& spec, int workers)
        : Sandbox(workers),
          m_source(withReproducibleLength(scriptOf(spec))),
          m_workers(workers),
          m_probability(OptionKeys::read<Options>(spec).probability),
          m_linesLeft(kMaxPrintedLines / workers)
    {
        runTopLevel();
    }

    void beforeStep(Worker& worker) override
    {
        m_sends = 0;
        setVectorSize(worker.parameters().size());
        grantStep();
        if (m_hasCrashed) {
            m_hasCrashed = false;
            // Running the top level resets the variables. It also gives w its first value, which would create weight.
            const std::optional<double> rejoinedWeight = m_weight;
            runTopLevel();
            m_weight = rejoinedWeight;
        }
        if (!m_hasStarted) {
            m_hasStarted = true;
            callHook(worker, "on_start");
        }
        deliverInbox(worker);
        callHook(worker, "before_step");
    }

    void afterStep(Worker& worker) override
    {
        ++m_steps;
        callHook(worker, "after_step");
        // A trial checkpoint after steps 1, 2, 4, … reveals early if the rule keeps something that cannot be saved. It
        // is skipped if the data are large, because it would delay the failure of a rule that is filling its memory.
        constexpr double kMaxTrialShare = 0.2;
        if (std::has_single_bit(m_steps) && memoryShare() < kMaxTrialShare) {
            Archive trial = Archive::forSaving();
            serializeData(trial);
        }
    }

    void receive(Worker&, Message message) override
    {
        if (!message.isWhole()) {
            return;  // Only a damaged checkpoint has such a message.
        }
        // A full inbox drops the message, unless the rule has a sum-weight, which must not be lost.
        if (m_inbox.size() < kMaxInbox) {
            m_inbox.push_back(std::move(message));
        } else if (m_weight) {
            m_inbox.back().merge(message, MergePolicy::byWeight);
        }
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        if (notice.kind == Notice::crashed) {
            m_inbox.clear();
            if (m_hasStarted) {
                m_hasStarted = false;
                m_hasCrashed = true;
            }
        }
        if (m_weight && (notice.kind == Notice::crashed || notice.kind == Notice::rejoined)) {
            // The notice of a crash has the weight 0, so this also discards the weight of a crashed worker.
            m_weight = std::min(notice.weight.value(), kMaxWeight);
        } else if (notice.kind == Notice::returned) {
            // Without its header, the message is mixed by weight and not shown to the rule.
            notice.message->header = {};
            receive(worker, std::move(*notice.message));
        } else if (notice.kind == Notice::probabilitySet) {
            m_probability = notice.probability;
        }
    }

    void sendState(Worker& worker, int rejoiner) override
    {
        if (m_weight) {
            *m_weight /= 2.0;
        }
        worker.send({.to = rejoiner, .values = worker.parameters(), .weight = SumWeight(m_weight.value_or(0.0))});
    }

    [[nodiscard]] ProtocolState state() const override
    {
        ProtocolState shown{.inbox = int(m_inbox.size()),
                            .probability = m_probability,
                            .ruleGotMessages = m_gotMessages,
                            .ruleChangedModel = m_changedModel};
        if (m_weight) {
            shown.weight = SumWeight(*m_weight);
            for (const Message& message : m_inbox) {
                shown.conserved.push_back(&message);
            }
        }
        return shown;
    }

    void serialize(Archive& archive) override
    {
        archive(m_steps, m_hasStarted, m_hasCrashed, m_inbox);
        archive.require(m_inbox.size() <= kMaxInbox && std::ranges::all_of(m_inbox, &Message::isWhole));
        archive.bounded(m_probability, 0.0, 1.0);
        archive.bounded(m_sends, 0, kMaxSendsPerStep);
        archive.bounded(m_mostSends, 0, kMaxSendsPerStep);
        archive.bounded(m_linesLeft, 0, kMaxPrintedLines / m_workers);
        archive(m_lines);
        archive.require(m_lines.size() <= kMaxPrintedLines / std::size_t(m_workers));
        if (m_weight) {
            archive.bounded(*m_weight, 0.0, kMaxWeight);
        }
        serializeBudget(archive);
        archive(m_gotMessages, m_changedModel);
        setVectorSize(archive.arrayPool().arraySize());
        try {
            serializeData(archive);
        } catch (const ProtocolFailure&) {
            if (!archive.isLoading()) {
                throw;
            }
            archive.require(false);
        }
    }

private:
    // --- Calling the rule ---

    /// Runs the top level in a new interpreter. It sees no Worker, so it has the same effect every time.
    void runTopLevel()
    {
        // Lua's lists of functions end with an empty entry, so each array is one longer than its initializer.
        static constexpr std::array<luaL_Reg, 3> kAccess{
            {{"__index", callable<&RuleProtocol::getGlobal, RuleProtocol>},
             {"__newindex", callable<&RuleProtocol::setGlobal, RuleProtocol>}}};
        static constexpr std::array<luaL_Reg, 6> kFunctions{
            {{"send", callable<&RuleProtocol::send, RuleProtocol>},
             {"neighbors", callable<&RuleProtocol::neighbors, RuleProtocol>},
             {"random_neighbor", callable<&RuleProtocol::anyNeighbor, RuleProtocol>},
             {"random", callable<&RuleProtocol::random, RuleProtocol>},
             {"print", callable<&RuleProtocol::print, RuleProtocol>}}};
        reset();
        m_worker = nullptr;
        run([&] {
            pushTable(kCodeTable);
            luaL_setfuncs(lua(), kFunctions.data(), 0);
            openValues(*this, callable<&RuleProtocol::random, RuleProtocol>);
            // Route every access to a global variable through getGlobal() and setGlobal().
            lua_pushglobaltable(lua());
            lua_newtable(lua());
            luaL_setfuncs(lua(), kAccess.data(), 0);
            lua_setmetatable(lua(), -2);
            // The mode "t" accepts only source text. Lua does not verify bytecode, which could escape the sandbox.
            if (luaL_loadbufferx(lua(), m_source.data(), m_source.size(), kChunkName, "t") != LUA_OK) {
                lua_error(lua());
            }
            lua_call(lua(), 0, 0);
            const auto isDefined = [&](const std::string& hook) { return pushVariable(kCodeTable, hook.c_str()); };
            if (std::ranges::none_of(hookNames(), isDefined)) {
                fail(GOSSIP_TEXT("The rule does nothing, because it has none of these functions: %1."),
                     {commaSeparated(hookNames())});
            }
        });
    }

    /// Calls a function of the rule, if it defines it. \p message is given only for on_receive.
    void callHook(Worker& worker, const char* hook, const Message* message = nullptr)
    {
        m_worker = &worker;
        m_sender.reset();
        if (message != nullptr) {
            m_sender = message->from;
        }
        showLines();
        runOnBudget([&] {
            if (pushVariable(kCodeTable, hook)) {
                int argumentCount = 0;
                if (message != nullptr) {
                    argumentCount = pushArguments(*message);
                }
                lua_call(lua(), argumentCount, 0);
            } else if (message != nullptr) {
                fail(GOSSIP_TEXT("A message has arrived, but the rule has no function on_receive(j, x_j)."));
            }
        });
        if (m_weight) {
            addWeight(std::exchange(m_unsentWeight, 0.0));
        }
    }

    /// Pushes the arguments of on_receive, and returns their number.
    int pushArguments(const Message& message)
    {
        const int before = lua_gettop(lua());
        lua_pushinteger(lua(), message.from);
        pushVector(*this, message.rawValues());
        if (m_weight) {
            lua_pushnumber(lua(), message.weight.value());
        }
        for (const double number : message.header.as<Header>().numbers) {
            if (!std::isnan(number)) {
                lua_pushnumber(lua(), number);
            }
        }
        return lua_gettop(lua()) - before;
    }

    /// Hands the messages of the rule to on_receive, and mixes in the others by weight.
    void deliverInbox(Worker& worker)
    {
        for (const Message& message : m_inbox) {
            if (message.header.is<Header>()) {
                deliver(worker, message);
            } else if (m_weight) {  // This is weight that has come back, or a late answer to a rejoin.
                worker.mix(message, SumWeight::share(message.weight, SumWeight(*m_weight)));
                addWeight(message.weight.value());
            }
        }
        m_inbox.clear();
    }

    void deliver(Worker& worker, const Message& message)
    {
        m_gotMessages = true;
        const std::span<const float> x = worker.parameters();
        const ShareEstimate estimate(x);
        const std::optional<double> weightBefore = m_weight;
        RunningAverage* average = worker.runningAverage();
        FlatArray before;
        if (average != nullptr) {
            before.assign(x.begin(), x.end());
        }
        callHook(worker, "on_receive", &message);
        const double share = estimate.shareOf(message.rawValues(), x);
        worker.recordMix(message.from, message.senderStep, share);
        if (average != nullptr && !std::ranges::equal(before, x)) {
            addAcceptedModel(*average, std::move(before), x, std::max(share, usualShareSince(weightBefore)));
        }
    }

    /// Returns the share that GoSGD would have given the latest message, or ½ if that has brought no weight.
    [[nodiscard]] double usualShareSince(std::optional<double> weightBefore) const
    {
        const bool hasGained = weightBefore && *m_weight > *weightBefore;
        return hasGained ? 1.0 - *weightBefore / *m_weight : 0.5;
    }

    void addWeight(double more) { m_weight = std::clamp(*m_weight + more, kMinWeight, kMaxWeight); }

    void serializeData(Archive& archive)
    {
        run([&] {
            if (archive.isLoading()) {
                lua_newtable(lua());
                lua_setfield(lua(), LUA_REGISTRYINDEX, kDataTable);
            }
            pushTable(kDataTable);
            serializeTable(*this, archive);
        });
    }

    // --- Variables ---

    void pushTable(const char* name) { luaL_getsubtable(lua(), LUA_REGISTRYINDEX, name); }

    /// Pushes the entry \p name of one of the two tables of variables. Returns false if it is nil.
    bool pushVariable(const char* table, const char* name)
    {
        pushTable(table);
        return lua_getfield(lua(), -1, name) != LUA_TNIL;
    }

    /// Fails outside a hook.
    /// \param neededBy  The name of the function or variable that exists only inside hooks.
    void requireHook(const char* neededBy) const
    {
        if (m_worker == nullptr) {
            fail(GOSSIP_TEXT("“%1” exists only inside functions. Move this line into function on_start() ... end."),
                 {neededBy});
        }
    }

    /// Returns the worker during a hook, and otherwise fails like requireHook().
    Worker& workerFor(const char* neededBy) const
    {
        requireHook(neededBy);
        return *m_worker;
    }

    /// Lua calls this when the rule reads a global variable, with the name as argument 2.
    int getGlobal()
    {
        const char* name = luaL_checkstring(lua(), 2);
        const std::string_view variable = name;
        if (variable == "x") {
            pushVector(*this, workerFor(name).parameters());
        } else if (variable == "w" && m_weight) {
            lua_pushnumber(lua(), *m_weight);
        } else if (variable == "workers") {
            lua_pushinteger(lua(), m_workers);
        } else if (variable == "id") {
            lua_pushinteger(lua(), workerFor(name).id());
        } else if (variable == "time") {
            lua_pushnumber(lua(), workerFor(name).nowS());
        } else if (variable == "p") {
            requireHook(name);
            lua_pushnumber(lua(), m_probability);
        } else if (variable == "step") {
            requireHook(name);
            lua_pushinteger(lua(), lua_Integer(m_steps));
        } else if (!pushVariable(kCodeTable, name) && !pushVariable(kDataTable, name)) {
            failForUnknownName(name);
        }
        return 1;
    }

    [[noreturn]] void failForUnknownName(const char* name) const
    {
        const bool isOfLuaLibrary = isOneOf(name, {"table", "string", "io", "os", "require", "load", "pcall", "error",
                                                   "assert", "type", "next", "tostring", "tonumber", "setmetatable"});
        if (isOfLuaLibrary) {
            fail(GOSSIP_TEXT("“%1” is not available in a rule."), {name});
        }
        fail(GOSSIP_TEXT("“%1” has no value. Check its spelling, or give it a value at the top of the rule."), {name});
    }

    /// Lua calls this when the rule assigns to a global variable, with the name as argument 2 and the value as 3.
    int setGlobal()
    {
        const char* name = luaL_checkstring(lua(), 2);
        const std::string_view variable = name;
        if (variable == "x") {
            const std::span<float> x = workerFor(name).parameters();
            const std::span<const float> assigned = finiteVectorAt(*this, 3, name).first(x.size());
            m_changedModel = m_changedModel || !std::ranges::equal(assigned, x);
            std::ranges::copy(assigned, x.begin());
        } else if (variable == "w") {
            if (!m_weight && m_worker != nullptr) {
                fail(GOSSIP_TEXT("Give the weight w its first value at the top of the rule: w = 1 / workers."));
            }
            m_weight = weightAt(3, name);
        } else if (variable == "X") {  // The rule would run, but never change the model.
            fail(GOSSIP_TEXT("The model is “x”, in lowercase. Lua tells capital letters from small ones."));
        } else if (isOneOf(name, {"p", "id", "workers", "step", "time"}) || pushVariable(kCodeTable, name)) {
            fail(GOSSIP_TEXT("The name “%1” is already taken and cannot be changed. Choose another one."), {name});
        } else {
            const bool isCode = !isData(lua(), 3);
            if (isCode) {
                checkFunction(name);
            }
            pushTable(isCode ? kCodeTable : kDataTable);
            lua_pushvalue(lua(), 3);
            lua_setfield(lua(), -2, name);
        }
        return 0;
    }

    /// Checks the function that setGlobal() is about to store. A checkpoint would miss one that a hook creates, and the
    /// local variables that a function keeps.
    void checkFunction(const std::string& name)
    {
        if (m_worker != nullptr) {
            fail(GOSSIP_TEXT("“%1” is given a function inside another function. Look for a missing “end” above, or for "
                             "missing brackets."),
                 {name});
        }
        // Lua calls the outer local variables that a function uses its upvalues. _ENV is the one through which it
        // reaches the global variables.
        for (int i = 1; const char* kept = lua_getupvalue(lua(), 3, i); ++i) {
            lua_pop(lua(), 1);
            if (std::string_view(kept) != "_ENV") {
                fail(GOSSIP_TEXT("This function uses “%1”, which is “local” further up. Remove that word there, "
                                 "because only ordinary variables last from step to step."),
                     {kept});
            }
        }
        const std::string hook = closestKey(name, hookNames());
        if (!hook.empty() && hook != name) {
            fail(GOSSIP_TEXT("The program never calls “%1”. Did you mean “%2”?"), {name, hook});
        }
    }

    double weightAt(int at, const char* neededBy)
    {
        const double weight = numberAt(*this, at, neededBy);
        if (weight < 0.0 || weight > kMaxWeight) {
            fail(GOSSIP_TEXT("A weight must not be negative or keep growing. What is sent must be subtracted from w."));
        }
        return weight;
    }

    // --- What the rule can call ---
    // These find their arguments on Lua's stack. They push their results, and return how many those are.

    int random()
    {
        constexpr double kMaxChoices = 1e9;
        RandomStream& stream = workerFor("random").random();
        if (lua_gettop(lua()) == 0) {
            lua_pushnumber(lua(), stream.uniform());
            return 1;
        }
        const double choices = numberAt(*this, 1, "random");
        const bool isValidCount = choices >= 1.0 && choices <= kMaxChoices && choices == std::floor(choices);
        if (lua_gettop(lua()) > 1 || !isValidCount) {
            fail(GOSSIP_TEXT("Write random(), or random(n) with a whole number n of at least 1."));
        }
        lua_pushinteger(lua(), 1 + stream.below(std::uint32_t(choices)));
        return 1;
    }

    int anyNeighbor()
    {
        const std::optional<int> neighbor = randomNeighbor(workerFor("random_neighbor"));
        if (neighbor) {
            lua_pushinteger(lua(), *neighbor);
        } else {
            lua_pushboolean(lua(), 0);
        }
        return 1;
    }

    int neighbors()
    {
        const Neighbors all = workerFor("neighbors").neighbors();
        spend(std::int64_t(all.size()));
        lua_createtable(lua(), int(all.size()), 0);
        for (lua_Integer position = 0; const int neighbor : all) {
            lua_pushinteger(lua(), neighbor);
            lua_rawseti(lua(), -2, ++position);
        }
        return 1;
    }

    /// Returns the first argument of send(), or nullopt if it is the false of random_neighbor().
    std::optional<int> receiver(const Worker& worker)
    {
        if (lua_isboolean(lua(), 1) && lua_toboolean(lua(), 1) == 0) {
            return std::nullopt;
        }
        if (lua_isnoneornil(lua(), 1)) {
            fail(GOSSIP_TEXT("“send” needs a worker's id first, but got a missing value (nil). Lists such as "
                             "neighbors() start at 1."));
        }
        const double to = numberAt(*this, 1, "send");
        const Neighbors all = worker.neighbors();
        const bool isReply = m_sender && to == *m_sender;
        const auto isReceiver = [to](int neighbor) { return to == neighbor; };
        if (!isReply && std::none_of(all.begin(), all.end(), isReceiver)) {
            fail(GOSSIP_TEXT("Worker %1 cannot send to %2, which is not one of its neighbors(). Ids start at 0."),
                 {std::to_string(worker.id()), displayText(*this, 1)});
        }
        return int(to);
    }

    /// Returns a header with the optional numbers of send(), which follow the receiver, the vector and any weight.
    Header headerFromArguments()
    {
        Header header;
        const int firstNumber = m_weight ? 4 : 3;
        const int count = lua_gettop(lua()) + 1 - firstNumber;
        if (count < 0) {
            fail(GOSSIP_TEXT("A rule that has the weight w must send a part of it: send(j, x, w)."));
        }
        if (count > int(header.numbers.size())) {
            fail(GOSSIP_TEXT("A message can carry one vector, the weight and two more numbers at most."));
        }
        for (int i = 0; i < count; ++i) {
            header.numbers[std::size_t(i)] = numberAt(*this, firstNumber + i, "send");
        }
        return header;
    }

    int send()
    {
        Worker& worker = workerFor("send");
        const std::optional<int> to = receiver(worker);
        const std::span<const float> values = finiteVectorAt(*this, 2, "send");
        const Header header = headerFromArguments();
        const double weight = m_weight ? weightAt(3, "send") : 0.0;
        countMessage(worker);
        if (!to || !worker.linkIsFreeTo(*to, std::size_t(m_mostSends))) {
            // The weight returns only after the hook, so that the rule may subtract it before or after it sends.
            m_unsentWeight += weight;
            lua_pushboolean(lua(), 0);
            return 1;
        }

        // A worker that rejoins adopts a model, and must not take any other vector for one.
        const bool isModel = std::memcmp(values.data(), worker.parameters().data(), values.size_bytes()) == 0;
        OutgoingMessage outgoing{.to = *to,
                                 .values = values,
                                 .weight = SumWeight(weight),
                                 .content = isModel ? MessageContent::model : MessageContent::part,
                                 .header = header};
        // Either merging or a timeout bounds the memory of reliable delivery.
        constexpr double kDeliveryTimeoutS = 10.0;
        // Merging would lose the numbers of one message, and is meaningful only for weighted models.
        const bool hasNumbers = !std::isnan(header.numbers.front());
        if (weight > 0.0 && isModel && !hasNumbers) {
            outgoing.mergePolicy = MergePolicy::byWeight;
        } else {
            outgoing.deliveryTimeoutS = kDeliveryTimeoutS;
        }
        worker.send(outgoing);
        lua_pushboolean(lua(), 1);
        return 1;
    }

    /// Fails if one more message is too many for this step, or for the memory.
    void countMessage(const Worker& worker)
    {
        constexpr std::size_t kMinBytes = 4096;  // Tiny messages are limited by the time that they take instead.
        const std::size_t bytes = std::max(kMinBytes, vectorSize() * sizeof(float));
        if (m_sends == kMaxSendsPerStep) {
            fail(GOSSIP_TEXT("A worker can send %1 messages per step at most."), {std::to_string(kMaxSendsPerStep)});
        }
        if (worker.messagesInMemory() > kMaxMessageMemory / bytes + kFreeMessages * std::size_t(m_workers)) {
            fail(GOSSIP_TEXT("Too many messages are on their way at once. Send less often or to fewer workers."));
        }
        ++m_sends;
        m_mostSends = std::max(m_mostSends, m_sends);
    }

    int print()
    {
        if (m_linesLeft == 0) {
            return 0;
        }
        --m_linesLeft;
        std::string line;
        constexpr std::size_t kMaxBytes = 4 * kMaxPrintedCharacters;  // UTF-8 takes up to four bytes per character.
        for (int at = 1; at <= lua_gettop(lua()) && line.size() < kMaxBytes; ++at) {
            if (at > 1) {
                line += ' ';
            }
            line += displayText(*this, at);
        }
        m_lines.push_back(truncateForDisplay(line, kMaxPrintedCharacters));
        showLines();
        return 0;
    }

    /// Passes the printed lines on. Those of the top level wait for the first hook, because only a hook has a worker.
    void showLines()
    {
        if (m_worker != nullptr) {
            for (const std::string& line : std::exchange(m_lines, {})) {
                m_worker->print(line);
            }
        }
    }

    const std::string m_source;
    const int m_workers;
    double m_probability;
    std::optional<double> m_weight;  ///< The sum-weight w, if the rule has one.
    std::uint64_t m_steps = 0;
    bool m_hasStarted = false;
    bool m_hasCrashed = false;  ///< True while the interpreter still has the variables from before a crash.
    bool m_gotMessages = false;
    bool m_changedModel = false;
    std::vector<Message> m_inbox;
    int m_sends = 0;      ///< In this step.
    int m_mostSends = 0;  ///< In any step. The link counts as free while it has room for that many messages.
    int m_linesLeft;      ///< The number of lines that the rule may still print.
    std::vector<std::string> m_lines;  ///< Printed lines that have not been passed on yet.

    // These are valid during a hook.
    Worker* m_worker = nullptr;   ///< Null at the top level.
    std::optional<int> m_sender;  ///< The sender of the message that the rule is handling.
    double m_unsentWeight = 0.0;  ///< The weight of messages that could not be sent. It returns to w after the hook.
};

}  // namespace

}  // namespace gossip::rule

namespace gossip {

ProtocolEntry ruleEntry()
{
    using rule::RuleProtocol;
    return {.info = {.id = kRuleId,
                     .label = GOSSIP_TEXT("Your rule"),
                     .help = GOSSIP_TEXT("A gossip rule that you write yourself, in a few lines of Lua. It starts as "
                                         "GoSGD."),
                     .parameters = OptionKeys::list(RuleProtocol::Options()),
                     .singleNodeReason = GOSSIP_TEXT("Your rule (rule) runs on one PC only: a rule is a program, and "
                                                     "is never run on another person's PC.")},
            // The traffic is unknown, but the memory check must cover what the limits allow.
            .traffic =
                [](const ProtocolSpec&, const TrafficInputs&) {
                    return ExpectedTraffic{.messagesAtOnce = rule::kFreeMessages,
                                           .modelsAtOnce = rule::kFreeMessages + rule::Sandbox::kFreeVectors};
                },
            .make = [](const ProtocolSpec& spec, int workers) { return std::make_unique<RuleProtocol>(spec, workers); },
            .headerTypes = RuleProtocol::Headers::kAll};
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/rule/values.h"

#include "engine/core/text/format.h"
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/rule/rule.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>
#include <unordered_map>
#include <variant>
#include <vector>

namespace gossip::rule {

namespace {

constexpr const char* kVectorType = "vector";

bool isVector(lua_State* lua, int at)
{
    return luaL_testudata(lua, at, kVectorType) != nullptr;
}

/// Returns the kind of a value as error messages call it.
TextArgument kindAt(lua_State* lua, int at)
{
    switch (lua_type(lua, at)) {
    case LUA_TNUMBER:
        return translatable(GOSSIP_TEXT("a number"));
    case LUA_TBOOLEAN:
        return translatable(GOSSIP_TEXT("true or false"));
    case LUA_TSTRING:
        return translatable(GOSSIP_TEXT("a text"));
    case LUA_TTABLE:
        return translatable(GOSSIP_TEXT("a table"));
    case LUA_TNONE:
    case LUA_TNIL:
        return translatable(GOSSIP_TEXT("a missing value (nil)"));
    default:
        return translatable(isVector(lua, at) ? GOSSIP_TEXT("a vector") : GOSSIP_TEXT("a function"));
    }
}

void requireKind(Sandbox& sandbox, bool isRight, int at, const char* neededBy, const char* wanted)
{
    if (!isRight) {
        sandbox.fail(GOSSIP_TEXT("“%1” needs %2 here, but got %3."),
                     {neededBy, translatable(wanted), kindAt(sandbox.lua(), at)});
    }
}

void requireFinite(Sandbox& sandbox, bool isFinite)
{
    if (!isFinite) {
        sandbox.fail(GOSSIP_TEXT("A value is infinite or not a number (NaN). Look for a division by zero, or for "
                                 "values that keep growing."));
    }
}

// --- Vectors ---
// The functions that Lua calls find their arguments on its stack, from index 1. They push their results, and return
// how many those are.

std::span<float> vectorAt(Sandbox& sandbox, int at, const char* neededBy)
{
    requireKind(sandbox, isVector(sandbox.lua(), at), at, neededBy, GOSSIP_TEXT("a vector"));
    return {static_cast<float*>(lua_touserdata(sandbox.lua(), at)), sandbox.vectorSize()};
}

std::span<float> pushUninitializedVector(Sandbox& sandbox)
{
    void* values = lua_newuserdatauv(sandbox.lua(), sandbox.vectorSize() * sizeof(float), 0);
    luaL_setmetatable(sandbox.lua(), kVectorType);
    return {static_cast<float*>(values), sandbox.vectorSize()};
}

template <char kSign>
int refuseOperands(Sandbox& sandbox)
{
    sandbox.fail(GOSSIP_TEXT("“%1” cannot combine %2 and %3. With vectors u and v and a number a, you can write u + v, "
                             "u - v, a * v, v / a and dot(u, v)."),
                 {std::string(1, kSign), kindAt(sandbox.lua(), 1), kindAt(sandbox.lua(), 2)});
}

template <char kSign>
int addVectors(Sandbox& sandbox)
{
    if (!isVector(sandbox.lua(), 1) || !isVector(sandbox.lua(), 2)) {
        return refuseOperands<kSign>(sandbox);
    }
    sandbox.spendVectorOperation();
    const std::span<const float> u = vectorAt(sandbox, 1, "");
    const std::span<const float> v = vectorAt(sandbox, 2, "");
    std::transform(u.begin(), u.end(), v.begin(), pushUninitializedVector(sandbox).begin(),
                   [](float a, float b) { return kSign == '+' ? a + b : a - b; });
    return 1;
}

int pushScaled(Sandbox& sandbox, int at, double factor)
{
    requireFinite(sandbox, std::abs(factor) <= double(std::numeric_limits<float>::max()));
    sandbox.spendVectorOperation();
    const std::span<const float> v = vectorAt(sandbox, at, "");
    std::ranges::transform(v, pushUninitializedVector(sandbox).begin(), [a = float(factor)](float b) { return a * b; });
    return 1;
}

int multiplyVector(Sandbox& sandbox)
{
    const bool isVectorFirst = isVector(sandbox.lua(), 1);
    const int vector = isVectorFirst ? 1 : 2;
    const int factor = isVectorFirst ? 2 : 1;
    if (lua_type(sandbox.lua(), factor) != LUA_TNUMBER) {
        return refuseOperands<'*'>(sandbox);
    }
    return pushScaled(sandbox, vector, lua_tonumber(sandbox.lua(), factor));
}

int divideVector(Sandbox& sandbox)
{
    if (lua_type(sandbox.lua(), 2) != LUA_TNUMBER) {
        return refuseOperands<'/'>(sandbox);
    }
    return pushScaled(sandbox, 1, 1.0 / lua_tonumber(sandbox.lua(), 2));
}

int negateVector(Sandbox& sandbox)
{
    return pushScaled(sandbox, 1, -1.0);
}

int vectorNorm(Sandbox& sandbox)
{
    sandbox.spendVectorOperation();
    lua_pushnumber(sandbox.lua(), std::sqrt(squaredNorm(vectorAt(sandbox, 1, "norm"))));
    return 1;
}

int dotProduct(Sandbox& sandbox)
{
    sandbox.spendVectorOperation();
    const std::span<const float> u = vectorAt(sandbox, 1, "dot");
    const std::span<const float> v = vectorAt(sandbox, 2, "dot");
    lua_pushnumber(sandbox.lua(),
                   std::inner_product(u.begin(), u.end(), v.begin(), 0.0, std::plus(), std::multiplies<double>()));
    return 1;
}

// --- Tables ---

/// A value that has no identity, and can therefore be sorted.
using Scalar = std::variant<bool, lua_Integer, double, std::string>;

Scalar scalarAt(Sandbox& sandbox, int at)
{
    lua_State* lua = sandbox.lua();
    switch (lua_type(lua, at)) {
    case LUA_TBOOLEAN:
        return lua_toboolean(lua, at) != 0;
    case LUA_TNUMBER:
        if (lua_isinteger(lua, at) != 0) {
            return Scalar(lua_tointeger(lua, at));
        }
        return Scalar(lua_tonumber(lua, at));
    case LUA_TSTRING:
        return std::string(lua_tostring(lua, at), lua_rawlen(lua, at));
    default:
        sandbox.fail(GOSSIP_TEXT("The keys of a table must be numbers or texts, but one is %1."), {kindAt(lua, at)});
    }
}

void pushScalar(lua_State* lua, const Scalar& value)
{
    if (const auto* text = std::get_if<std::string>(&value)) {
        lua_pushlstring(lua, text->data(), text->size());
    } else if (const auto* real = std::get_if<double>(&value)) {
        lua_pushnumber(lua, *real);
    } else if (const auto* whole = std::get_if<lua_Integer>(&value)) {
        lua_pushinteger(lua, *whole);
    } else {
        lua_pushboolean(lua, int(std::get<bool>(value)));
    }
}

/// Returns the number by which a key is sorted. Whole numbers and fractions are sorted together, before all other keys.
double sortingNumber(const Scalar& key)
{
    if (const auto* whole = std::get_if<lua_Integer>(&key)) {
        return double(*whole);
    }
    if (const auto* real = std::get_if<double>(&key)) {
        return *real;
    }
    return HUGE_VAL;
}

/// Returns the keys of a table in a reproducible order. Lua's own order differs between processes.
std::vector<Scalar> sortedKeys(Sandbox& sandbox, int table)
{
    std::vector<Scalar> keys;
    lua_pushnil(sandbox.lua());
    while (lua_next(sandbox.lua(), table) != 0) {  // This pushes a key and its value.
        keys.push_back(scalarAt(sandbox, -2));
        lua_pop(sandbox.lua(), 1);
    }
    std::ranges::sort(keys, [](const Scalar& a, const Scalar& b) {
        if (sortingNumber(a) != sortingNumber(b)) {
            return sortingNumber(a) < sortingNumber(b);
        }
        return a < b;
    });
    return keys;
}

/// The iterator of pairs(). It returns the next key and its value, or nothing at the end.
int nextPair(lua_State* lua)
{
    constexpr int kTable = lua_upvalueindex(1);
    constexpr int kKeys = lua_upvalueindex(2);
    constexpr int kPosition = lua_upvalueindex(3);
    lua_Integer position = lua_tointeger(lua, kPosition);
    do {  // Skip the entries that the body of the rule's loop has removed.
        lua_settop(lua, 0);
        ++position;
        if (lua_rawgeti(lua, kKeys, position) == LUA_TNIL) {
            return 0;
        }
        lua_pushvalue(lua, 1);
    } while (lua_rawget(lua, kTable) == LUA_TNIL);
    lua_pushinteger(lua, position);
    lua_replace(lua, kPosition);
    return 2;
}

/// Implements pairs(), in the order of sortedKeys().
int sortedPairs(Sandbox& sandbox)
{
    constexpr std::int64_t kInstructionsPerKey = 10;
    lua_State* lua = sandbox.lua();
    requireKind(sandbox, lua_istable(lua, 1), 1, "pairs", GOSSIP_TEXT("a table"));
    lua_settop(lua, 1);
    const std::vector<Scalar> keys = sortedKeys(sandbox, 1);
    sandbox.spend(kInstructionsPerKey * std::int64_t(keys.size()));
    lua_createtable(lua, int(keys.size()), 0);
    for (lua_Integer position = 0; const Scalar& key : keys) {
        pushScalar(lua, key);
        lua_rawseti(lua, 2, ++position);
    }
    lua_pushinteger(lua, 0);
    // The table, its sorted keys and the position 0 become the three upvalues (captured variables) of nextPair().
    lua_pushcclosure(lua, nextPair, 3);
    return 1;
}

/// The iterator of ipairs(). It returns the next index and its value, or only nil at the end.
int nextListEntry(lua_State* lua)
{
    const lua_Integer index = luaL_intop(+, luaL_checkinteger(lua, 2), 1);
    lua_pushinteger(lua, index);
    const bool isAtEnd = lua_geti(lua, 1, index) == LUA_TNIL;
    return isAtEnd ? 1 : 2;
}

/// Implements ipairs().
int listPairs(Sandbox& sandbox)
{
    requireKind(sandbox, lua_istable(sandbox.lua(), 1), 1, "ipairs", GOSSIP_TEXT("a table"));
    lua_pushcfunction(sandbox.lua(), nextListEntry);
    lua_pushvalue(sandbox.lua(), 1);
    lua_pushinteger(sandbox.lua(), 0);
    return 3;
}

/// Implements `#`; see withReproducibleLength(). It finds an entry that is followed by nil, by bisection.
/// The table is argument 2, because the call comes from `true^t`.
int listLength(Sandbox& sandbox)
{
    lua_State* lua = sandbox.lua();
    requireKind(sandbox, lua_istable(lua, 2), 2, "#", GOSSIP_TEXT("a table"));
    const auto has = [lua](lua_Integer index) {
        lua_settop(lua, 2);
        return lua_rawgeti(lua, 2, index) != LUA_TNIL;
    };
    lua_Integer present = 0;
    lua_Integer absent = 1;
    while (absent <= LUA_MAXINTEGER / 2 && has(absent)) {
        present = absent;
        absent *= 2;
    }
    while (absent - present > 1) {
        const lua_Integer middle = std::midpoint(present, absent);
        if (has(middle)) {
            present = middle;
        } else {
            absent = middle;
        }
    }
    lua_pushinteger(lua, present);
    return 1;
}

// --- Printing ---

constexpr int kPrintedDigits = 6;

/// Returns the first few elements in parentheses.
std::string briefVectorText(std::span<const float> values)
{
    constexpr std::size_t kShownElements = 3;
    std::string text;
    for (const float value : values.first(std::min(values.size(), kShownElements))) {
        if (!text.empty()) {
            text += ", ";
        }
        text += formatSignificant(double(value), kPrintedDigits);
    }
    if (values.size() > kShownElements) {
        text += ", …";
    }
    return "(" + text + ")";
}

/// Returns the text of a value, but not of the entries of a table.
std::string briefText(Sandbox& sandbox, int at)
{
    lua_State* lua = sandbox.lua();
    if (isVector(lua, at)) {
        return briefVectorText(vectorAt(sandbox, at, ""));
    }
    switch (lua_type(lua, at)) {
    case LUA_TNUMBER:
        if (lua_isinteger(lua, at) != 0) {
            return std::to_string(lua_tointeger(lua, at));
        }
        return formatSignificant(lua_tonumber(lua, at), kPrintedDigits);
    case LUA_TBOOLEAN:
        return lua_toboolean(lua, at) != 0 ? "true" : "false";
    case LUA_TSTRING:
        return lua_tostring(lua, at);
    default:
        return luaL_typename(lua, at);
    }
}

// --- Checkpoints ---

/// Saves or loads a graph of tables and vectors. They are numbered from 1 as they are met and handled in that order,
/// so that neither cycles nor deep nesting need recursion.
class GraphSerializer {
public:
    GraphSerializer(Sandbox& sandbox, Archive& archive) : m_sandbox(sandbox), m_lua(sandbox.lua()), m_archive(archive)
    {}

    void serializeRoot()
    {
        lua_newtable(m_lua);
        m_objects = lua_gettop(m_lua);
        lua_pushvalue(m_lua, -2);
        addObject();
        for (lua_Integer number = 1; number <= m_count && !m_archive.failed(); ++number) {
            lua_settop(m_lua, m_objects);
            if (lua_rawgeti(m_lua, m_objects, number) == LUA_TTABLE) {
                serializeEntries(m_objects + 1);
            } else {
                m_archive.floats(vectorAt(m_sandbox, -1, ""));
            }
        }
    }

private:
    /// Gives the object on top of the stack the next number.
    void addObject()
    {
        ++m_count;
        m_numbers[lua_topointer(m_lua, -1)] = m_count;
        lua_pushvalue(m_lua, -1);
        lua_rawseti(m_lua, m_objects, m_count);
    }

    void serializeEntries(int table)
    {
        std::vector<Scalar> keys;
        if (!m_archive.isLoading()) {
            keys = sortedKeys(m_sandbox, table);
        }
        m_archive.sequence(keys, [&](Scalar& key) {
            serializeScalar(key);
            lua_settop(m_lua, table);
            pushScalar(m_lua, key);
            if (m_archive.isLoading()) {
                loadValue();
                lua_rawset(m_lua, table);
                m_sandbox.checkMemory();
            } else {
                lua_rawget(m_lua, table);
                saveValue();
            }
        });
    }

    void serializeScalar(Scalar& value)
    {
        // A variable may well hold infinity, which the archive accepts only on request.
        if (m_archive.flag(std::holds_alternative<double>(value))) {
            if (m_archive.isLoading()) {
                value.emplace<double>();
            }
            m_archive.anyNumber(std::get<double>(value));
        } else {
            m_archive(value);
        }
    }

    /// Saves the value on top of the stack. Of a table or a vector it saves only a reference; serializeRoot() saves the
    /// contents later.
    void saveValue()
    {
        if (!isData(m_lua, -1)) {
            lua_Debug function{};
            if (lua_isfunction(m_lua, -1)) {
                lua_getinfo(m_lua, ">S", &function);
            }
            m_sandbox.fail(GOSSIP_TEXT("A table that lasts from step to step cannot hold a function."), {},
                           function.linedefined);
        }
        const bool isObject = m_archive.flag(lua_istable(m_lua, -1) || isVector(m_lua, -1));
        if (!isObject) {
            Scalar value = scalarAt(m_sandbox, -1);
            serializeScalar(value);
            return;
        }
        const auto known = m_numbers.find(lua_topointer(m_lua, -1));
        const bool isKnown = m_archive.flag(known != m_numbers.end());
        if (isKnown) {
            m_archive(known->second);
            return;
        }
        m_archive.flag(lua_istable(m_lua, -1));
        addObject();
    }

    /// Pushes what saveValue() has saved.
    void loadValue()
    {
        const bool isObject = loadFlag();
        if (!isObject) {
            Scalar value;
            serializeScalar(value);
            pushScalar(m_lua, value);
            return;
        }
        const bool isKnown = loadFlag();
        if (isKnown) {
            lua_Integer number = 0;
            m_archive.bounded(number, 1, m_count);
            lua_rawgeti(m_lua, m_objects, number);
            return;
        }
        const bool isTable = loadFlag();
        if (isTable) {
            lua_newtable(m_lua);
        } else {
            pushUninitializedVector(m_sandbox);
        }
        addObject();
    }

    bool loadFlag() { return m_archive.flag(false); }

    Sandbox& m_sandbox;
    lua_State* m_lua;
    Archive& m_archive;
    int m_objects = 0;  ///< The place on the stack of the list of all objects.
    lua_Integer m_count = 0;
    std::unordered_map<const void*, lua_Integer> m_numbers;
};

// --- Setting up the interpreter ---
// Lua's lists of functions end with an empty entry, so each array is one longer than its initializer.

void defineVectorOperators(lua_State* lua)
{
    static constexpr std::array<luaL_Reg, 7> kOperators{{{"__add", Sandbox::callable<addVectors<'+'>>},
                                                         {"__sub", Sandbox::callable<addVectors<'-'>>},
                                                         {"__mul", Sandbox::callable<multiplyVector>},
                                                         {"__div", Sandbox::callable<divideVector>},
                                                         {"__unm", Sandbox::callable<negateVector>},
                                                         {"__pow", Sandbox::callable<refuseOperands<'^'>>}}};
    luaL_newmetatable(lua, kVectorType);
    luaL_setfuncs(lua, kOperators.data(), 0);
    lua_pop(lua, 1);
}

/// Defines `true^t` as the length of t; see withReproducibleLength().
void defineLengthOperator(lua_State* lua)
{
    lua_pushboolean(lua, 1);
    lua_newtable(lua);
    lua_pushcfunction(lua, Sandbox::callable<listLength>);
    lua_setfield(lua, -2, "__pow");
    lua_setmetatable(lua, -2);
    lua_pop(lua, 1);
}

/// Adds `math` to the table on top of the stack.
void addMathLibrary(lua_State* lua, lua_CFunction random)
{
    // The library stands behind a read-only object, because a checkpoint would miss what a rule stored in it.
    lua_newuserdatauv(lua, 0, 0);
    lua_newtable(lua);
    luaopen_math(lua);
    lua_pushcfunction(lua, random);
    lua_setfield(lua, -2, "random");
    lua_pushnil(lua);
    lua_setfield(lua, -2, "randomseed");
    lua_setfield(lua, -2, "__index");
    lua_setmetatable(lua, -2);
    lua_setfield(lua, -2, "math");
}

}  // namespace

void openValues(Sandbox& sandbox, lua_CFunction random)
{
    static constexpr std::array<luaL_Reg, 5> kFunctions{{{"dot", Sandbox::callable<dotProduct>},
                                                         {"norm", Sandbox::callable<vectorNorm>},
                                                         {"pairs", Sandbox::callable<sortedPairs>},
                                                         {"ipairs", Sandbox::callable<listPairs>}}};
    lua_State* lua = sandbox.lua();
    luaL_setfuncs(lua, kFunctions.data(), 0);
    defineVectorOperators(lua);
    defineLengthOperator(lua);
    addMathLibrary(lua, random);
}

double numberAt(Sandbox& sandbox, int at, const char* neededBy)
{
    requireKind(sandbox, lua_type(sandbox.lua(), at) == LUA_TNUMBER, at, neededBy, GOSSIP_TEXT("a number"));
    const double value = lua_tonumber(sandbox.lua(), at);
    requireFinite(sandbox, std::isfinite(value));
    return value;
}

std::span<const float> finiteVectorAt(Sandbox& sandbox, int at, const char* neededBy)
{
    sandbox.spendVectorOperation();
    const std::span<const float> values = vectorAt(sandbox, at, neededBy);
    requireFinite(sandbox, allFinite(values));
    return values;
}

void pushVector(Sandbox& sandbox, std::span<const float> values)
{
    sandbox.spendVectorOperation();
    std::copy_n(values.data(), values.size(), pushUninitializedVector(sandbox).data());
}

bool isData(lua_State* lua, int at)
{
    return !lua_isfunction(lua, at) && (lua_isuserdata(lua, at) == 0 || isVector(lua, at));
}

std::string displayText(Sandbox& sandbox, int at)
{
    lua_State* lua = sandbox.lua();
    if (!lua_istable(lua, at)) {
        return briefText(sandbox, at);
    }
    const std::vector<Scalar> keys = sortedKeys(sandbox, at);
    sandbox.spend(std::int64_t(keys.size()));
    std::string text;
    for (std::size_t i = 0; i < keys.size() && text.size() < kMaxPrintedCharacters; ++i) {
        if (i > 0) {
            text += ", ";
        }
        pushScalar(lua, keys[i]);
        text += "[" + briefText(sandbox, -1) + "] = ";
        lua_rawget(lua, at);
        text += briefText(sandbox, -1);
        lua_pop(lua, 1);
    }
    return "{" + text + "}";
}

void serializeTable(Sandbox& sandbox, Archive& archive)
{
    GraphSerializer(sandbox, archive).serializeRoot();
}

}  // namespace gossip::rule

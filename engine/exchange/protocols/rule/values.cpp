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

void requireKind(Sandbox& sandbox, bool isRight, int at, const char* user, const char* wanted)
{
    if (!isRight) {
        sandbox.fail(GOSSIP_TEXT("“%1” needs %2 here, but got %3."),
                     {user, translatable(wanted), kindAt(sandbox.lua(), at)});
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

std::span<float> vectorAt(Sandbox& sandbox, int at, const char* user)
{
    requireKind(sandbox, isVector(sandbox.lua(), at), at, user, GOSSIP_TEXT("a vector"));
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
    const int factor = isVector(sandbox.lua(), 1) ? 2 : 1;
    return lua_type(sandbox.lua(), factor) == LUA_TNUMBER
               ? pushScaled(sandbox, 3 - factor, lua_tonumber(sandbox.lua(), factor))
               : refuseOperands<'*'>(sandbox);
}

int divideVector(Sandbox& sandbox)
{
    return lua_type(sandbox.lua(), 2) == LUA_TNUMBER ? pushScaled(sandbox, 1, 1.0 / lua_tonumber(sandbox.lua(), 2))
                                                     : refuseOperands<'/'>(sandbox);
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
        return lua_isinteger(lua, at) != 0 ? Scalar(lua_tointeger(lua, at)) : Scalar(lua_tonumber(lua, at));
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

/// Lua's own order of the keys differs between processes.
std::vector<Scalar> sortedKeys(Sandbox& sandbox, int table)
{
    std::vector<Scalar> keys;
    for (lua_pushnil(sandbox.lua()); lua_next(sandbox.lua(), table) != 0; lua_pop(sandbox.lua(), 1)) {
        keys.push_back(scalarAt(sandbox, -2));
    }
    const auto numberOf = [](const Scalar& key) {  // Whole numbers and fractions are sorted together, and come first.
        const auto* whole = std::get_if<lua_Integer>(&key);
        const auto* real = std::get_if<double>(&key);
        return whole != nullptr ? double(*whole) : real != nullptr ? *real : HUGE_VAL;
    };
    std::ranges::sort(keys, [&](const Scalar& a, const Scalar& b) {
        return numberOf(a) != numberOf(b) ? numberOf(a) < numberOf(b) : a < b;
    });
    return keys;
}

/// The iterator of pairs(). Its upvalues are the table, the list of its keys and the position in that list.
int nextPair(lua_State* lua)
{
    lua_Integer position = lua_tointeger(lua, lua_upvalueindex(3));
    do {  // The loop's body may have removed entries.
        lua_settop(lua, 0);
        if (lua_rawgeti(lua, lua_upvalueindex(2), ++position) == LUA_TNIL) {
            return 0;
        }
        lua_pushvalue(lua, 1);
    } while (lua_rawget(lua, lua_upvalueindex(1)) == LUA_TNIL);
    lua_pushinteger(lua, position);
    lua_replace(lua, lua_upvalueindex(3));
    return 2;
}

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
    lua_pushcclosure(lua, nextPair, 3);
    return 1;
}

int listPairs(Sandbox& sandbox)
{
    requireKind(sandbox, lua_istable(sandbox.lua(), 1), 1, "ipairs", GOSSIP_TEXT("a table"));
    lua_pushcfunction(sandbox.lua(), [](lua_State* lua) {
        const lua_Integer index = luaL_intop(+, luaL_checkinteger(lua, 2), 1);
        lua_pushinteger(lua, index);
        return lua_geti(lua, 1, index) == LUA_TNIL ? 1 : 2;
    });
    lua_pushvalue(sandbox.lua(), 1);
    lua_pushinteger(sandbox.lua(), 0);
    return 3;
}

/// Implements `#`; see withReproducibleLength(). It finds an entry that is followed by nil, by bisection.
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
        (has(middle) ? present : absent) = middle;
    }
    lua_pushinteger(lua, present);
    return 1;
}

/// Returns the text of a value, but not of the entries of a table.
std::string briefText(Sandbox& sandbox, int at, std::size_t parameters)
{
    constexpr int kDigits = 6;
    constexpr std::size_t kShownElements = 3;
    lua_State* lua = sandbox.lua();
    if (isVector(lua, at)) {
        std::string text;
        for (const float value : vectorAt(sandbox, at, "").first(std::min(parameters, kShownElements))) {
            text += (text.empty() ? "" : ", ") + formatSignificant(double(value), kDigits);
        }
        return "(" + text + (parameters > kShownElements ? ", …)" : ")");
    }
    switch (lua_type(lua, at)) {
    case LUA_TNUMBER:
        return lua_isinteger(lua, at) != 0 ? std::to_string(lua_tointeger(lua, at))
                                           : formatSignificant(lua_tonumber(lua, at), kDigits);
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
        m_numbers[lua_topointer(m_lua, -1)] = ++m_count;
        lua_pushvalue(m_lua, -1);
        lua_rawseti(m_lua, m_objects, m_count);
    }

    void serializeEntries(int table)
    {
        std::vector<Scalar> keys = m_archive.isLoading() ? std::vector<Scalar>() : sortedKeys(m_sandbox, table);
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
            m_archive.anyNumber(m_archive.isLoading() ? value.emplace<double>() : std::get<double>(value));
        } else {
            m_archive(value);
        }
    }

    /// Saves the value on top of the stack.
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
        if (!m_archive.flag(lua_istable(m_lua, -1) || isVector(m_lua, -1))) {
            Scalar value = scalarAt(m_sandbox, -1);
            return serializeScalar(value);
        }
        const auto known = m_numbers.find(lua_topointer(m_lua, -1));
        if (m_archive.flag(known != m_numbers.end())) {
            return m_archive(known->second);
        }
        m_archive.flag(lua_istable(m_lua, -1));
        addObject();
    }

    /// Pushes what saveValue() has saved.
    void loadValue()
    {
        if (!m_archive.flag(false)) {
            Scalar value;
            serializeScalar(value);
            return pushScalar(m_lua, value);
        }
        if (m_archive.flag(false)) {
            lua_Integer number = 0;
            m_archive.bounded(number, 1, m_count);
            lua_rawgeti(m_lua, m_objects, number);
            return;
        }
        if (m_archive.flag(false)) {
            lua_newtable(m_lua);
        } else {
            pushUninitializedVector(m_sandbox);
        }
        addObject();
    }

    Sandbox& m_sandbox;
    lua_State* m_lua;
    Archive& m_archive;
    int m_objects = 0;  ///< The place on the stack of the list of all objects.
    lua_Integer m_count = 0;
    std::unordered_map<const void*, lua_Integer> m_numbers;
};

}  // namespace

void openValues(Sandbox& sandbox, lua_CFunction random)
{
    static constexpr std::array<luaL_Reg, 7> kOperators{{{"__add", Sandbox::callable<addVectors<'+'>>},
                                                         {"__sub", Sandbox::callable<addVectors<'-'>>},
                                                         {"__mul", Sandbox::callable<multiplyVector>},
                                                         {"__div", Sandbox::callable<divideVector>},
                                                         {"__unm", Sandbox::callable<negateVector>},
                                                         {"__pow", Sandbox::callable<refuseOperands<'^'>>}}};
    static constexpr std::array<luaL_Reg, 5> kFunctions{{{"dot", Sandbox::callable<dotProduct>},
                                                         {"norm", Sandbox::callable<vectorNorm>},
                                                         {"pairs", Sandbox::callable<sortedPairs>},
                                                         {"ipairs", Sandbox::callable<listPairs>}}};
    lua_State* lua = sandbox.lua();
    luaL_setfuncs(lua, kFunctions.data(), 0);
    luaL_newmetatable(lua, kVectorType);
    luaL_setfuncs(lua, kOperators.data(), 0);
    lua_pop(lua, 1);

    lua_pushboolean(lua, 1);
    lua_newtable(lua);
    lua_pushcfunction(lua, Sandbox::callable<listLength>);
    lua_setfield(lua, -2, "__pow");
    lua_setmetatable(lua, -2);
    lua_pop(lua, 1);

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

double numberAt(Sandbox& sandbox, int at, const char* user)
{
    requireKind(sandbox, lua_type(sandbox.lua(), at) == LUA_TNUMBER, at, user, GOSSIP_TEXT("a number"));
    const double value = lua_tonumber(sandbox.lua(), at);
    requireFinite(sandbox, std::isfinite(value));
    return value;
}

std::span<const float> finiteVectorAt(Sandbox& sandbox, int at, const char* user)
{
    sandbox.spendVectorOperation();
    const std::span<const float> values = vectorAt(sandbox, at, user);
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

std::string displayText(Sandbox& sandbox, int at, std::size_t parameters)
{
    lua_State* lua = sandbox.lua();
    if (!lua_istable(lua, at)) {
        return briefText(sandbox, at, parameters);
    }
    const std::vector<Scalar> keys = sortedKeys(sandbox, at);
    sandbox.spend(std::int64_t(keys.size()));
    std::string text;
    for (std::size_t i = 0; i < keys.size() && text.size() < kMaxPrintedCharacters; ++i) {
        pushScalar(lua, keys[i]);
        text += (i == 0 ? "[" : ", [") + briefText(sandbox, -1, parameters) + "] = ";
        lua_rawget(lua, at);
        text += briefText(sandbox, -1, parameters);
        lua_pop(lua, 1);
    }
    return "{" + text + "}";
}

void serializeTable(Sandbox& sandbox, Archive& archive)
{
    GraphSerializer(sandbox, archive).serializeRoot();
}

}  // namespace gossip::rule

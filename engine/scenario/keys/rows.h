// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/value_format.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/scenario/keys/keys.h"

#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// Names a nested member of Scenario, such as `training.batch`. The result is a plain function pointer, so that the
/// templates below are compiled once per type and not once per key.
#define GOSSIP_MEMBER(name) (+[](Scenario& whole) { return &whole.name; })

/// The vocabulary in which the files keys_*.cpp write the key table.
namespace gossip::scenario {

using Entry = FieldInfo::Entry;
using Reported = FieldInfo::Reported;
using Type = FieldInfo::Type;

template <class T>
using Member = T* (*)(Scenario&);

/// Moves a value that was read to \p target, or passes its error on.
template <class T>
Result<void> store(Result<T> value, T& target)
{
    GOSSIP_TRY(value);
    target = std::move(*value);
    return {};
}

/// Appends rows to a table. A returned reference is valid until the next row is added.
class Rows {
public:
    explicit Rows(Keys& table) : m_table(table) {}

    /// Returns an appender that applies Key::onlyIf() to each of its rows.
    [[nodiscard]] Rows onlyIf(Requirement requirement) const;
    /// Returns an appender to the same table without this one's requirements.
    [[nodiscard]] Rows unconditional() const { return Rows(m_table); }

    /// Adds a key that does not map to a single member, or whose format depends on earlier keys.
    Key& custom(const std::string& path, Key::Reader read, Key::Writer write) const;

    template <class T>
    Key& value(const char* path, Member<T> member, const ValueFormat<T>& format) const
    {
        const auto read = [=](const Json& json, const std::string& where, Scenario& s) {
            return store(format.read(json, where), *member(s));
        };
        // The cast is safe, because a Member only computes an address.
        return custom(path, read, [=](const Scenario& s) { return format.write(*member(const_cast<Scenario&>(s))); });
    }

    template <class T>
    Key& number(const char* path, Member<T> member, double minimum, double maximum) const
    {
        return value(path, member, numberIn<T>(minimum, maximum))
            .takes(std::is_integral_v<T> ? Type::integer : Type::number, minimum, maximum);
    }

    /// Adds a key for an enumeration that has EnumNames.
    template <class E>
    Key& choice(const char* path, Member<E> member) const
    {
        const auto read = [member](const Json& json, const std::string& where, Scenario& s) -> Result<void> {
            GOSSIP_TRY_ASSIGN(const std::size_t index, readChoice(json, where, allEnumNames<E>()));
            *member(s) = EnumNames<E>::kAll[index].first;
            return {};
        };
        const auto write = [member](const Scenario& s) { return Json(nameOf(*member(const_cast<Scenario&>(s)))); };
        return custom(path, read, write).takes(allEnumNames<E>());
    }

    Key& choice(const char* path, Member<std::string> member, const std::vector<std::string>& choices) const;
    Key& flag(const char* path, Member<bool> member) const;
    /// Adds a text of \p minimum to \p maximum characters.
    Key& text(const char* path, Member<std::string> member, std::size_t minimum, std::size_t maximum) const;

    /// Adds a list of names, which need no quotation marks after `--set`.
    template <class T>
    Key& names(const char* path, Member<T> member, const ValueFormat<T>& format) const
    {
        return value(path, member, format).takes(Type::text).enteredAs(Entry::list);
    }

private:
    Keys& m_table;
    std::vector<Requirement> m_requirements;
};

Requirement trainsModel();  ///< Rules out the workloads without data.
Requirement hasUserData();  ///< Rules out the built-in datasets.
/// Returns a requirement that depends on the protocol. A scenario may keep a value that fails it, because a comparison
/// runs the same scenario with other protocols, which may use the value.
Requirement protocolUsesIt(Condition holds, const char* reason);
Requirement dividesData();  ///< Rules out centralized training.

/// Requires that the protocol does not overwrite \p member. To find out, this tries two different values, \p a and
/// \p b, and checks that they still differ after adaptToProtocol().
template <class T>
Requirement protocolLeaves(Member<T> member, T a, T b, const char* reason)
{
    const auto holds = [=](const Scenario& scenario) {
        const auto resultOf = [&](T value) {
            Scenario running = scenario;
            *member(running) = value;
            adaptToProtocol(running);
            return *member(running);
        };
        return resultOf(a) != resultOf(b);
    };
    return protocolUsesIt(holds, reason);
}

// Each of these functions appends the keys of one part of the document.
void addGeneralKeys(const Rows& rows);  ///< From schema_version to workload_options.
void addDatasetKeys(const Rows& rows);
void addImportKeys(const Rows& rows);  ///< dataset.import, split, classes, scaling
void addModelKeys(const Rows& rows);
void addTrainingKeys(const Rows& rows);
void addWorkersKeys(const Rows& rows);
void addExchangeKeys(const Rows& rows);  ///< protocol, topology, network
void addDropoutKeys(const Rows& rows);
void addSiteKeys(const Rows& rows);  ///< pc, sites
void addRunKeys(const Rows& rows);   ///< From faults to nodes.

}  // namespace gossip::scenario

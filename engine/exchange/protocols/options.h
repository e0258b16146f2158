// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/parameter_info.h"
#include "engine/core/spec/protocol_spec.h"

#include <type_traits>
#include <utility>
#include <vector>

namespace gossip {

/// The scenario key of one option. The fields mean the same as in ParameterInfo.
struct OptionKey {
    const char* key;
    double minimum = 0.0;
    double maximum = 1.0;  ///< Ignored if there are choices.
    const char* unit = "";
    const char* label;
    const char* help;
    std::vector<const char*> choices = {};  ///< For an enumeration, the names of its enumerators in their order.
    std::vector<const char*> onlyFor = {};
    const char* replacedBy = "";
};

/// Binds the members of a protocol's options to scenario keys. A struct lists them once, in a function that serves both
/// to describe the keys and to read their values. A member's type and initial value are those of its key:
///
///     struct Options {
///         int tau = 10;
///         void describe(OptionKeys& keys) { keys.add(tau, localStepsKey()); }
///     };
class OptionKeys {
public:
    /// Returns the keys of \p options as forms, help texts and the parser need them.
    template <class Options>
    static std::vector<ParameterInfo> list(Options options)
    {
        OptionKeys keys;
        options.describe(keys);
        return std::move(keys.m_listed);
    }
    /// Returns \p options with the values that \p spec gives, which must be within their ranges.
    template <class Options>
    static Options read(const ProtocolSpec& spec, Options options = {})
    {
        OptionKeys keys;
        keys.m_spec = &spec;
        options.describe(keys);
        return options;
    }

    /// \param member  A double, an integer, a bool or an enumeration.
    template <class T>
    void add(T& member, const OptionKey& key)
    {
        member = static_cast<T>(valueOf(key, static_cast<double>(member), !std::is_floating_point_v<T>));
    }

private:
    /// While reading, returns the value that the scenario gives, or else the default. While listing, records the key
    /// and returns the default.
    double valueOf(const OptionKey& key, double defaultValue, bool isInteger);

    const ProtocolSpec* m_spec = nullptr;  ///< Null while the keys are being listed.
    std::vector<ParameterInfo> m_listed;
};

inline constexpr double kDefaultGossipProbability = 0.02;
/// The key `probability`. Faults change its value during a run through Notice::probabilitySet.
OptionKey probabilityKey();
/// The key `tau`: the number of local steps between two communication rounds.
OptionKey localStepsKey();

}  // namespace gossip

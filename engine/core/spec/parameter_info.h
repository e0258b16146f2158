// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace gossip {

/// Describes one parameter of a protocol or topology.
struct ParameterInfo {
    std::string key;  ///< The JSON key inside `protocol` or `topology`.
    double minimum = 0.0;
    double maximum = 1.0;
    double defaultValue = 0.0;
    bool integer = false;
    std::string unit;
    std::string label;  ///< Display name, marked with GOSSIP_TEXT.
    std::string help;   ///< Help text, marked with GOSSIP_TEXT.
    /// If not empty, the allowed JSON strings; the parameter's value is an index into this list.
    std::vector<std::string> choices = {};
    /// If not empty, the parameter applies only when the nearest preceding parameter with `choices` is set to one of
    /// these strings.
    std::vector<std::string> onlyFor = {};
    std::string replacedBy = {};  ///< If not empty, the parameter applies only while the one with this key is 0.
};

}  // namespace gossip

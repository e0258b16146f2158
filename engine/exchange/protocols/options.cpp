// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/options.h"

#include "engine/core/result.h"

namespace gossip {

double OptionKeys::valueOf(const OptionKey& key, double defaultValue, bool isInteger)
{
    if (m_spec != nullptr) {
        const auto given = m_spec->parameters.find(key.key);
        return given == m_spec->parameters.end() ? defaultValue : given->second;
    }
    double maximum = key.maximum;
    if (!key.choices.empty()) {
        maximum = double(key.choices.size() - 1);
    }
    m_listed.push_back({.key = key.key,
                        .minimum = key.minimum,
                        .maximum = maximum,
                        .defaultValue = defaultValue,
                        .integer = isInteger,
                        .unit = key.unit,
                        .label = key.label,
                        .help = key.help,
                        .choices = {key.choices.begin(), key.choices.end()},
                        .onlyFor = {key.onlyFor.begin(), key.onlyFor.end()},
                        .replacedBy = key.replacedBy});
    return defaultValue;
}

OptionKey probabilityKey()
{
    return {.key = "probability",
            .label = GOSSIP_TEXT("Gossip probability"),
            .help = GOSSIP_TEXT("Probability p that a worker gossips with a random peer after a step. Higher values "
                                "keep the models closer but use more bandwidth.")};
}

OptionKey localStepsKey()
{
    return {.key = "tau",
            .minimum = 1,
            .maximum = 1e6,
            .label = GOSSIP_TEXT("Local steps τ"),
            .help = GOSSIP_TEXT(
                "Local steps between communication rounds. More steps save bandwidth but let the models drift apart.")};
}

}  // namespace gossip

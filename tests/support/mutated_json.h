// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/random_scenario.h"

#include <string>
#include <vector>

/// Applies random damage to JSON documents for fuzz tests.
namespace gossip::tests {

/// Returns a value that a parser is likely to mishandle.
inline Json oddValue(RandomScenario& random)
{
    static const std::vector<Json> odd = {Json(),
                                          Json::object(),
                                          Json::array(),
                                          true,
                                          0,
                                          1,
                                          -1,
                                          7,
                                          8,
                                          2147483648LL,
                                          -9223372036854775807LL,
                                          18446744073709551615ULL,
                                          1e308,
                                          5e-324,
                                          -0.0,
                                          0.5,
                                          1.5,
                                          "",
                                          "live",
                                          "server",
                                          "groups",
                                          "cosine",
                                          "\xF0\x9F\x98\x80",
                                          "a\x01",
                                          Json::array({Json::array()}),
                                          Json{{"A", {0}}},
                                          Json::array({0, 1, 2, 3}),
                                          Json{{"kind", "lognormal"}, {"sigma", 1}},
                                          std::string(300, 'x')};
    return odd[std::size_t(random.integer(0, int(odd.size()) - 1))];
}

inline Json* randomNode(Json& json, RandomScenario& random)
{
    Json* at = &json;
    while (at->is_structured() && !at->empty() && random.integer(0, 4) != 0) {
        auto child = at->begin();
        std::advance(child, random.integer(0, int(at->size()) - 1));
        at = &*child;
    }
    return at;
}

inline std::string mutateStructure(Json json, RandomScenario& random)
{
    for (int i = random.integer(1, 2); i > 0; --i) {
        Json* node = randomNode(json, random);
        const int how = random.integer(0, 3);
        if (how == 0 && node->is_object() && !node->empty()) {
            auto gone = node->begin();
            std::advance(gone, random.integer(0, int(node->size()) - 1));
            node->erase(gone);
        } else if (how == 1 && node->is_object()) {
            (*node)[random.pick({"kind", "id", "batch", "workers", "A", "x.y", "", "groups", "for_s", "layers"})] =
                oddValue(random);
        } else if (how == 2 && node->is_array() && !node->empty()) {
            node->push_back(node->front());
        } else if (node->is_number() && random.coin()) {
            *node = node->get<double>() * random.integer(-1, 3);
        } else {
            *node = oddValue(random);
        }
    }
    return json.dump();
}

inline std::string mutateBytes(std::string text, RandomScenario& random)
{
    for (int i = random.integer(1, 4); i > 0 && !text.empty(); --i) {
        const auto at = std::size_t(random.integer(0, int(text.size()) - 1));
        switch (random.integer(0, 4)) {
        case 0:
            text[at] = char(random.integer(0, 255));
            break;
        case 1:
            text.erase(at, std::size_t(random.integer(1, 20)));
            break;
        case 2:
            text.insert(at, random.pick({"[", "]", "{", "}", "\"", ",", ":", "-", "1e999", "\\u0000", "\\ud800", "NaN",
                                         "9", "0.", "null"}));
            break;
        case 3:
            text.insert(at, text.substr(at / 2, std::size_t(random.integer(1, 60))));
            break;
        default:
            text.resize(at);
        }
    }
    return text;
}

}  // namespace gossip::tests

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/checksum.h"
#include "engine/exchange/protocols/rule/example_texts.h"
#include "engine/exchange/protocols/rule/rule.h"

namespace gossip {

const std::vector<RuleExample>& ruleExamples()
{
    static const std::vector<RuleExample> examples = [] {
        const auto example = [texts = rule::exampleTexts()](const std::string& id, const char* title) {
            return RuleExample{id, title, texts.at(id), texts.at("ja/" + id)};
        };
        return std::vector{
            example("gosgd", GOSSIP_TEXT("GoSGD")), example("halving", GOSSIP_TEXT("Gossip without weights")),
            example("by_age", GOSSIP_TEXT("Merge by age")), example("epidemic", GOSSIP_TEXT("Epidemic Learning")),
            example("clipped", GOSSIP_TEXT("GoSGD with clipping"))};
    }();
    return examples;
}

const std::string& scriptOf(const ProtocolSpec& spec)
{
    return spec.script.empty() ? ruleExamples().front().text : spec.script;
}

std::string ruleLabel(const std::string& script)
{
    for (const RuleExample& example : ruleExamples()) {
        if (script == example.text || script == example.japaneseText) {
            return example.title;
        }
    }
    return "#" + formatChecksum(checksum(script));
}

const std::vector<RuleReferenceRow>& ruleReference()
{
    static const std::vector<RuleReferenceRow> rows{
        {"function after_step()", GOSSIP_TEXT("Called after each training step. Every worker runs its own copy.")},
        {"function on_receive(j, x_j, ...)",
         GOSSIP_TEXT("Called before the next step for each message from worker j, with what send was given.")},
        {"x", GOSSIP_TEXT("This worker's model, a vector. Assign to x to change it.")},
        {"u + v, u - v, a * v, v / a", GOSSIP_TEXT("Arithmetic on vectors u and v and a number a. 0 * x is zero.")},
        {"dot(u, v), norm(v)", GOSSIP_TEXT("The inner product and the length. Single elements cannot be read.")},
        {"send(j, v, a, b)", GOSSIP_TEXT("Sends a vector and up to two numbers to neighbor j, or back to the sender. "
                                         "Never waits; returns false if the link is busy.")},
        {"w, send(j, v, w_j, a, b)",
         GOSSIP_TEXT("If the rule sets the weight w at its top, each message carries a weight w_j. Subtract it from w "
                     "when sending, and add it when receiving. A busy link gives it back.")},
        {"random_neighbor(), neighbors()",
         GOSSIP_TEXT("One neighbor's id (false if there is none), or a list of all.")},
        {"p", GOSSIP_TEXT("The slider Gossip probability, from 0 to 1.")},
        {"id, workers, step, time",
         GOSSIP_TEXT("This worker's id (from 0), the number of workers, its completed steps, and the seconds so far.")},
        {"random(), random(n)", GOSSIP_TEXT("A random number from 0 to 1, or a whole one from 1 to n.")},
        {"function before_step()", GOSSIP_TEXT("Called before each step, after on_receive.")},
        {"function on_start()", GOSSIP_TEXT("Called first, and again after a crash, which resets all variables. "
                                            "Outside functions, x, id, p, step, time and random do not exist yet.")},
        {"n = 0, local n = 0",
         GOSSIP_TEXT("A variable set at the top lasts from step to step. A local one belongs inside a function.")},
        {"t = {}, t[1] = x, #t",
         GOSSIP_TEXT("A table of numbers, vectors or tables. Lists start at 1; #t is their length; nil is no entry.")},
        {"if a ~= b then ... else ... end",
         GOSSIP_TEXT("Conditions use == ~= < <= > >= and or not. % is the remainder.")},
        {"for i = 1, n do ... end", GOSSIP_TEXT("Counts from 1 to n.")},
        {"for k, v in pairs(t) do ... end",
         GOSSIP_TEXT("Visits each key and value of a table, in the order of the keys.")},
        {"math.sqrt(a), math.min(a, b)", GOSSIP_TEXT("Also max, abs, floor, exp, log and the rest of Lua's math.")},
        {"print(a, b)",
         GOSSIP_TEXT("Shows values, up to 2,000 lines in a run. Nothing else of Lua's library exists.")}};
    return rows;
}

}  // namespace gossip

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
        {"function after_step()", GOSSIP_TEXT("Called after each training step, on every worker.")},
        {"function on_receive(j, x_j, ...)", GOSSIP_TEXT("Called for each message from worker j.")},
        {"x", GOSSIP_TEXT("This worker's model, a vector that you can assign to.")},
        {"u + v, u - v, a * v, v / a", GOSSIP_TEXT("Arithmetic on vectors u and v and a number a.")},
        {"dot(u, v), norm(v)", GOSSIP_TEXT("The inner product and the length.")},
        {"send(j, v, a, b)", GOSSIP_TEXT("Sends a vector and up to two numbers; never waits.")},
        {"random_neighbor(), neighbors()", GOSSIP_TEXT("One neighbor's id, or a list of all.")},
        {"p", GOSSIP_TEXT("The slider Gossip probability, from 0 to 1.")},
        {"id, workers, step, time", GOSSIP_TEXT("Own id from 0, worker count, steps done, seconds.")},
        {"random(), random(n)", GOSSIP_TEXT("A number from 0 to 1, or a whole one from 1 to n.")},
        {"print(a, b), math.sqrt(a)", GOSSIP_TEXT("As in Lua, of whose library only math exists.")},
        {"w, send(j, v, w_j, a, b)",
         GOSSIP_TEXT("If the rule sets the weight w at its top, each message carries a weight w_j. To keep the mean, "
                     "subtract it from w when sending, and add it when receiving.")},
        {"if not send(j, x) then ... end", GOSSIP_TEXT("Nothing is sent while earlier messages still fill the link's "
                                                       "bandwidth. The weight then returns to w by itself.")},
        {"send(j, x, 1)", GOSSIP_TEXT("on_receive may answer its sender. Send a number that tells an answer from a "
                                      "request, or the two will never stop.")},
        {"function before_step()",
         GOSSIP_TEXT("Called after the messages and before the step. With old = x here, x - old in after_step is the "
                     "step's update: the gradient times minus the learning rate.")},
        {"function on_start()", GOSSIP_TEXT("Called first, and again after a crash, which resets all variables. "
                                            "Outside functions, x, id, p, step, time and random do not exist yet.")},
        {"n = 0",
         GOSSIP_TEXT("A variable lasts from step to step. Inside a function, local n = 0 makes one that does not.")},
        {"t = {}, t[1] = x, #t", GOSSIP_TEXT("A table, whose lists start at 1 and have the length #t. A stored vector "
                                             "is a copy, and its elements cannot be read.")},
        {"if a ~= b then ... else ... end", GOSSIP_TEXT("Conditions use == ~= < <= > >= and or not. Even 0 counts as "
                                                        "true, so write step % 10 == 0 for every tenth step.")},
        {"for i = 1, n do ... end", GOSSIP_TEXT("Counts from 1 to n.")},
        {"for k, v in pairs(t) do ... end",
         GOSSIP_TEXT("Visits each key and value of a table, in the order of the keys.")}};
    return rows;
}

}  // namespace gossip

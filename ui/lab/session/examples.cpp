// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/examples.h"

#include "ui/common/bundled_files.h"
#include "ui/common/session/scenario_io.h"

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

struct LabExample {
    const char* name;
    const char* rival;
};

// resources/scenarios/README.md tells how the rivals were chosen and tuned.
constexpr std::array<LabExample, 8> kLabExamples{{{"lab-factories", "isolated"},
                                                  {"lab-unstable-sites", "allreduce"},
                                                  {"lab-full-speed", ""},
                                                  {"playground", "isolated"},
                                                  {"lab-slow-pc", "allreduce"},
                                                  {"lab-unreliable-network", "local-sgd"},
                                                  {"lab-many-workers", "easgd"},
                                                  {"lab-averaging", "gossip-average"}}};

}  // namespace

std::optional<ScenarioDocument> bundledScenario(const char* name)
{
    QString ignored;
    return readScenario(bundledPath(QStringLiteral("scenarios/%1.json").arg(QLatin1String(name))), &ignored);
}

std::vector<ScenarioDocument> labExamples()
{
    std::vector<ScenarioDocument> examples;
    for (const LabExample& example : kLabExamples) {
        if (const std::optional<ScenarioDocument> scenario = bundledScenario(example.name)) {
            examples.push_back(*scenario);
        }
    }
    if (examples.empty()) {
        examples.emplace_back();
    }
    return examples;
}

bool isLabExample(const Scenario& scenario)
{
    return std::ranges::any_of(kLabExamples,
                               [&scenario](const LabExample& each) { return scenario.name == each.name; });
}

std::string exampleRival(const Scenario& scenario)
{
    const auto example =
        std::ranges::find_if(kLabExamples, [&scenario](const LabExample& each) { return scenario.name == each.name; });
    return example == kLabExamples.end() ? "" : example->rival;
}

}  // namespace gossip::ui

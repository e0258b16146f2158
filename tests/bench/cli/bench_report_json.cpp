// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/cli/bench_report.h"

#include <nlohmann/json.hpp>

namespace gossip::cli {
namespace {

using Json = nlohmann::ordered_json;

Json stepJson(const bench::StepTime& step)
{
    return {{"model", step.model},
            {"batch", step.batch},
            {"step_s", step.stepS},
            {"images_per_second", step.batch / step.stepS},
            {"physical_limit_s", step.physicalLimitS > 0.0 ? Json(step.physicalLimitS) : Json()},
            {"gather_s", step.gatherS},
            {"update_s", step.updateS}};
}

Json evaluationJson(const bench::EvaluationTime& time)
{
    return {{"model", time.model}, {"images", time.images}, {"seconds", time.seconds}};
}

Json exchangeJson(const bench::ExchangeThroughput& time)
{
    return {{"bytes", time.bytes},
            {"push", time.push},
            {"copy", time.copy},
            {"mix", time.mix},
            {"plain", time.plain},
            {"check", time.check},
            {"mix_to_plain", time.mix / time.plain}};
}

Json simulatorJson(const bench::SimulatorThroughput& time)
{
    return {{"workers", time.workers},
            {"numbers", time.numbers},
            {"events_per_second", time.rate},
            {"limit", time.limit},
            {"ratio_to_limit", time.rate / time.limit}};
}

Json gossipJson(const bench::GossipCost& cost)
{
    return {{"workers", cost.workers},
            {"probability", cost.probability},
            {"isolated_images_per_second", cost.isolated},
            {"gossip_images_per_second", cost.gossip},
            {"exchange_share", cost.exchangeShare}};
}

Json scalingJson(const bench::ScalingReport& scaling)
{
    Json rows = Json::array();
    for (const bench::ScalingRow& row : scaling.rows) {
        rows.push_back({{"workers", row.workers},
                        {"threads", row.threads},
                        {"images_per_second", row.imagesPerSecond},
                        {"cores", row.cores},
                        {"steps_each", row.stepsEach},
                        {"fewest_to_most_steps", row.fairness}});
    }
    return {{"model", scaling.model}, {"rows", std::move(rows)}, {"bare_gain", scaling.baselineSpeedup}};
}

Json evaluationCostJson(const bench::EvaluationCost& cost)
{
    return {{"workers", cost.workers},
            {"images_per_second_without", cost.without},
            {"images_per_second_with", cost.with},
            {"interval_s", cost.intervalS}};
}

Json memoryJson(const bench::MemoryReport& memory)
{
    return {{"model", memory.model},     {"parameters", memory.parameters},
            {"worker", memory.worker},   {"worker_computed", memory.workerComputed},
            {"slot", memory.slot},       {"slot_computed", memory.slotComputed},
            {"workers", memory.workers}, {"peak", memory.peak}};
}

Json systemNoiseJson(const bench::BackgroundLoad& quiet)
{
    return {{"spread", quiet.spread},
            {"others_cores", quiet.othersCores},
            {"stolen_share", quiet.stolenShare},
            {"switches", quiet.switches},
            {"seconds", quiet.seconds}};
}

template <class Values, class Convert>
Json listJson(const Values& values, Convert convert)
{
    Json list = Json::array();
    for (const auto& value : values) {
        list.push_back(convert(value));
    }
    return list;
}

}  // namespace

std::string benchJson(const bench::BenchReport& report)
{
    Json json{{"complete", report.isComplete},
              {"machine", report.machine},
              {"threads", report.threads},
              {"versions", report.versions}};
    json["multiply_adds_per_second"] = Json::object();
    for (const bench::MultiplyAddRate& rate : report.multiplyAdds) {
        json["multiply_adds_per_second"][rate.vectors] = rate.perSecond;
    }
    json["steps"] = listJson(report.steps, stepJson);
    json["evaluations"] = listJson(report.evaluations, evaluationJson);
    json["exchanges"] = listJson(report.exchanges, exchangeJson);
    json["simulator"] = report.simulator ? simulatorJson(*report.simulator) : Json();
    json["gossip"] = report.gossip ? gossipJson(*report.gossip) : Json();
    json["scaling"] = listJson(report.scaling, scalingJson);
    json["evaluation_costs"] = listJson(report.evaluationCosts, evaluationCostJson);
    json["memory"] = report.memory ? memoryJson(*report.memory) : Json();
    json["quiet"] = systemNoiseJson(report.quiet);
    return json.dump(2) + "\n";
}

}  // namespace gossip::cli

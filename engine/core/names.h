// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/records.h>
#include <gossip/scenario.h>

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// The word of every enumerator, in JSON and in the run folder's files.
namespace gossip {

template <class E>
struct Names;

template <>
struct Names<Workload> {
    static constexpr std::array<std::pair<Workload, const char*>, 3> kAll{
        {{Workload::training, "training"}, {Workload::averaging, "averaging"}, {Workload::randomWalk, "random-walk"}}};
};

template <>
struct Names<StartPattern> {
    static constexpr std::array<std::pair<StartPattern, const char*>, 4> kAll{{{StartPattern::random, "random"},
                                                                               {StartPattern::spike, "spike"},
                                                                               {StartPattern::camps, "camps"},
                                                                               {StartPattern::ramp, "ramp"}}};
};

template <>
struct Names<PartitionKind> {
    static constexpr std::array<std::pair<PartitionKind, const char*>, 7> kAll{{{PartitionKind::iid, "iid"},
                                                                                {PartitionKind::dirichlet, "dirichlet"},
                                                                                {PartitionKind::shards, "shards"},
                                                                                {PartitionKind::labels, "labels"},
                                                                                {PartitionKind::quantity, "quantity"},
                                                                                {PartitionKind::groups, "groups"},
                                                                                {PartitionKind::sites, "sites"}}};
};

template <>
struct Names<Metric> {
    static constexpr std::array<std::pair<Metric, const char*>, 2> kAll{
        {{Metric::accuracy, "accuracy"}, {Metric::balancedAccuracy, "balanced_accuracy"}}};
};

template <>
struct Names<ImportKind> {
    static constexpr std::array<std::pair<ImportKind, const char*>, 4> kAll{{{ImportKind::automatic, "auto"},
                                                                             {ImportKind::folders, "folders"},
                                                                             {ImportKind::list, "list"},
                                                                             {ImportKind::table, "table"}}};
};

template <>
struct Names<ImportColour> {
    static constexpr std::array<std::pair<ImportColour, const char*>, 3> kAll{
        {{ImportColour::automatic, "auto"}, {ImportColour::grey, "grey"}, {ImportColour::rgb, "rgb"}}};
};

template <>
struct Names<ImportFit> {
    static constexpr std::array<std::pair<ImportFit, const char*>, 3> kAll{
        {{ImportFit::pad, "pad"}, {ImportFit::stretch, "stretch"}, {ImportFit::cut, "cut"}}};
};

template <>
struct Names<ImportRange> {
    static constexpr std::array<std::pair<ImportRange, const char*>, 2> kAll{
        {{ImportRange::automatic, "auto"}, {ImportRange::full, "full"}}};
};

template <>
struct Names<MissingValues> {
    static constexpr std::array<std::pair<MissingValues, const char*>, 2> kAll{
        {{MissingValues::fill, "fill"}, {MissingValues::drop, "drop"}}};
};

template <>
struct Names<SplitKind> {
    static constexpr std::array<std::pair<SplitKind, const char*>, 3> kAll{
        {{SplitKind::given, "given"}, {SplitKind::random, "random"}, {SplitKind::group, "group"}}};
};

template <>
struct Names<GroupSource> {
    static constexpr std::array<std::pair<GroupSource, const char*>, 3> kAll{
        {{GroupSource::column, "column"}, {GroupSource::folder, "folder"}, {GroupSource::pattern, "pattern"}}};
};

template <>
struct Names<Schedule> {
    static constexpr std::array<std::pair<Schedule, const char*>, 3> kAll{
        {{Schedule::constant, "constant"}, {Schedule::step, "step"}, {Schedule::cosine, "cosine"}}};
};

template <>
struct Names<Precision> {
    static constexpr std::array<std::pair<Precision, const char*>, 3> kAll{
        {{Precision::f32, "f32"}, {Precision::bf16, "bf16"}, {Precision::automatic, "auto"}}};
};

template <>
struct Names<FaultKind> {
    static constexpr std::array<std::pair<FaultKind, const char*>, 9> kAll{{{FaultKind::crash, "crash"},
                                                                            {FaultKind::rejoin, "rejoin"},
                                                                            {FaultKind::slow, "slow"},
                                                                            {FaultKind::partition, "partition"},
                                                                            {FaultKind::heal, "heal"},
                                                                            {FaultKind::link, "link"},
                                                                            {FaultKind::network, "network"},
                                                                            {FaultKind::corrupt, "corrupt"},
                                                                            {FaultKind::probability, "probability"}}};
};

template <>
struct Names<CorruptMode> {
    static constexpr std::array<std::pair<CorruptMode, const char*>, 5> kAll{{{CorruptMode::nan, "nan"},
                                                                              {CorruptMode::noise, "noise"},
                                                                              {CorruptMode::signFlip, "sign-flip"},
                                                                              {CorruptMode::scale, "scale"},
                                                                              {CorruptMode::labelFlip, "label-flip"}}};
};

template <>
struct Names<Optimizer> {
    static constexpr std::array<std::pair<Optimizer, const char*>, 2> kAll{
        {{Optimizer::sgd, "sgd"}, {Optimizer::adamw, "adamw"}}};
};

template <>
struct Names<RunState> {
    static constexpr std::array<std::pair<RunState, const char*>, 7> kAll{{{RunState::running, "running"},
                                                                           {RunState::paused, "paused"},
                                                                           {RunState::stopping, "stopping"},
                                                                           {RunState::finished, "finished"},
                                                                           {RunState::stopped, "stopped"},
                                                                           {RunState::stalled, "stalled"},
                                                                           {RunState::failed, "failed"}}};
};

template <>
struct Names<FailureKind> {
    static constexpr std::array<std::pair<FailureKind, const char*>, 6> kAll{{{FailureKind::other, "other"},
                                                                              {FailureKind::diverged, "diverged"},
                                                                              {FailureKind::memory, "memory"},
                                                                              {FailureKind::diskFull, "disk_full"},
                                                                              {FailureKind::folder, "folder"},
                                                                              {FailureKind::data, "data"}}};
};

template <>
struct Names<Compression> {
    static constexpr std::array<std::pair<Compression, const char*>, 3> kAll{
        {{Compression::none, "none"}, {Compression::bf16, "bf16"}, {Compression::int8, "int8"}}};
};

template <>
struct Names<Clock> {
    static constexpr std::array<std::pair<Clock, const char*>, 3> kAll{
        {{Clock::live, "live"}, {Clock::simulated, "simulated"}, {Clock::distributed, "distributed"}}};
};

template <>
struct Names<Evaluator> {
    static constexpr std::array<std::pair<Evaluator, const char*>, 2> kAll{
        {{Evaluator::observer, "observer"}, {Evaluator::local, "local"}}};
};

template <>
struct Names<LayerKind> {
    static constexpr std::array<std::pair<LayerKind, const char*>, 7> kAll{{{LayerKind::linear, "linear"},
                                                                            {LayerKind::convolution, "convolution"},
                                                                            {LayerKind::relu, "relu"},
                                                                            {LayerKind::maxPool, "max-pool"},
                                                                            {LayerKind::averagePool, "average-pool"},
                                                                            {LayerKind::flatten, "flatten"},
                                                                            {LayerKind::dropout, "dropout"}}};
};

template <class E>
std::string nameOf(E value)
{
    for (const auto& [each, name] : Names<E>::kAll) {
        if (each == value) {
            return name;
        }
    }
    return {};
}

template <class E>
std::optional<E> valueOf(const std::string& name)
{
    for (const auto& [each, eachName] : Names<E>::kAll) {
        if (name == eachName) {
            return each;
        }
    }
    return std::nullopt;
}

template <class E>
std::vector<std::string> allNames()
{
    std::vector<std::string> names;
    for (const auto& [each, name] : Names<E>::kAll) {
        names.emplace_back(name);
    }
    return names;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The string names of enumerators, as used in JSON and in the files of a run folder.
namespace gossip {

/// Returns true if \p Value has a name in the source code. GCC and Clang print any other value as a cast: "(Color)3".
template <auto Value>
constexpr bool isEnumerator()
{
    return std::string_view(__PRETTY_FUNCTION__).find("Value = (") == std::string_view::npos;
}

/// Returns the number of enumerators of the scoped enumeration \p E, which must be numbered from 0 without gaps.
template <class E, std::size_t Counted = 0>
constexpr std::size_t enumeratorCount()
{
    if constexpr (isEnumerator<E(Counted)>()) {
        return enumeratorCount<E, Counted + 1>();
    } else {
        return Counted;
    }
}

/// Specialized for each enumeration; `kAll` lists its enumerators with their names. The functions below do not compile
/// if one is missing.
template <class E>
struct EnumNames;

template <>
struct EnumNames<Workload> {
    static constexpr std::array<std::pair<Workload, const char*>, 3> kAll{
        {{Workload::training, "training"}, {Workload::averaging, "averaging"}, {Workload::randomWalk, "random-walk"}}};
};

template <>
struct EnumNames<StartPattern> {
    static constexpr std::array<std::pair<StartPattern, const char*>, 4> kAll{{{StartPattern::random, "random"},
                                                                               {StartPattern::spike, "spike"},
                                                                               {StartPattern::camps, "camps"},
                                                                               {StartPattern::ramp, "ramp"}}};
};

template <>
struct EnumNames<PartitionKind> {
    static constexpr std::array<std::pair<PartitionKind, const char*>, 8> kAll{{{PartitionKind::iid, "iid"},
                                                                                {PartitionKind::dirichlet, "dirichlet"},
                                                                                {PartitionKind::shards, "shards"},
                                                                                {PartitionKind::labels, "labels"},
                                                                                {PartitionKind::quantity, "quantity"},
                                                                                {PartitionKind::groups, "groups"},
                                                                                {PartitionKind::sites, "sites"},
                                                                                {PartitionKind::regions, "regions"}}};
};

template <>
struct EnumNames<PointsShape> {
    static constexpr std::array<std::pair<PointsShape, const char*>, 4> kAll{{{PointsShape::spiral, "spiral"},
                                                                              {PointsShape::rings, "rings"},
                                                                              {PointsShape::clusters, "clusters"},
                                                                              {PointsShape::drawn, "drawn"}}};
};

template <>
struct EnumNames<Metric> {
    static constexpr std::array<std::pair<Metric, const char*>, 3> kAll{
        {{Metric::accuracy, "accuracy"},
         {Metric::balancedAccuracy, "balanced_accuracy"},
         {Metric::detectionRate, "detection_rate"}}};
};

template <>
struct EnumNames<Answer> {
    static constexpr std::array<std::pair<Answer, const char*>, 3> kAll{
        {{Answer::unanswered, "ask"}, {Answer::yes, "yes"}, {Answer::no, "no"}}};
};

template <>
struct EnumNames<Schedule> {
    static constexpr std::array<std::pair<Schedule, const char*>, 5> kAll{{{Schedule::constant, "constant"},
                                                                           {Schedule::step, "step"},
                                                                           {Schedule::cosine, "cosine"},
                                                                           {Schedule::linear, "linear"},
                                                                           {Schedule::wsd, "wsd"}}};
};

template <>
struct EnumNames<Sampling> {
    static constexpr std::array<std::pair<Sampling, const char*>, 2> kAll{
        {{Sampling::shuffle, "shuffle"}, {Sampling::balanced, "balanced"}}};
};

template <>
struct EnumNames<Precision> {
    static constexpr std::array<std::pair<Precision, const char*>, 2> kAll{
        {{Precision::int8, "int8"}, {Precision::float32, "float32"}}};
};

template <>
struct EnumNames<CorruptMode> {
    static constexpr std::array<std::pair<CorruptMode, const char*>, 5> kAll{{{CorruptMode::nan, "nan"},
                                                                              {CorruptMode::noise, "noise"},
                                                                              {CorruptMode::signFlip, "sign-flip"},
                                                                              {CorruptMode::scale, "scale"},
                                                                              {CorruptMode::labelFlip, "label-flip"}}};
};

template <>
struct EnumNames<PcKind> {
    static constexpr std::array<std::pair<PcKind, const char*>, 4> kAll{{{PcKind::alwaysOn, "always-on"},
                                                                         {PcKind::slow, "slow"},
                                                                         {PcKind::busy, "busy"},
                                                                         {PcKind::switchedOff, "switched-off"}}};
};

template <>
struct EnumNames<Optimizer> {
    static constexpr std::array<std::pair<Optimizer, const char*>, 2> kAll{
        {{Optimizer::sgd, "sgd"}, {Optimizer::adamw, "adamw"}}};
};

template <>
struct EnumNames<FailureKind> {
    static constexpr std::array<std::pair<FailureKind, const char*>, 8> kAll{
        {{FailureKind::other, "other"},
         {FailureKind::diverged, "diverged"},
         {FailureKind::memory, "memory"},
         {FailureKind::diskFull, "disk_full"},
         {FailureKind::folder, "folder"},
         {FailureKind::data, "data"},
         {FailureKind::alreadyFinished, "already_finished"},
         {FailureKind::rule, "rule"}}};
};

template <>
struct EnumNames<Compression> {
    static constexpr std::array<std::pair<Compression, const char*>, 3> kAll{
        {{Compression::none, "none"}, {Compression::bf16, "bf16"}, {Compression::int8, "int8"}}};
};

template <>
struct EnumNames<Clock> {
    static constexpr std::array<std::pair<Clock, const char*>, 3> kAll{
        {{Clock::live, "live"}, {Clock::simulated, "simulated"}, {Clock::distributed, "distributed"}}};
};

template <>
struct EnumNames<Evaluator> {
    static constexpr std::array<std::pair<Evaluator, const char*>, 2> kAll{
        {{Evaluator::observer, "observer"}, {Evaluator::local, "local"}}};
};

/// Returns true if EnumNames has exactly one entry for each enumerator of \p E.
template <class E>
constexpr bool namesAllEnumerators()
{
    for (std::size_t number = 0; number < enumeratorCount<E>(); ++number) {
        if (std::ranges::count(EnumNames<E>::kAll, E(number), &std::pair<E, const char*>::first) != 1) {
            return false;
        }
    }
    return EnumNames<E>::kAll.size() == enumeratorCount<E>();
}

/// Returns the name of an enumerator, or an empty string if \p value is not an enumerator.
template <class E>
std::string nameOf(E value)
{
    static_assert(namesAllEnumerators<E>());
    for (const auto& [each, name] : EnumNames<E>::kAll) {
        if (each == value) {
            return name;
        }
    }
    return {};
}

/// Returns the enumerator with the given name, or nullopt if there is none.
template <class E>
std::optional<E> enumFromName(const std::string& name)
{
    static_assert(namesAllEnumerators<E>());
    for (const auto& [each, eachName] : EnumNames<E>::kAll) {
        if (name == eachName) {
            return each;
        }
    }
    return std::nullopt;
}

/// Returns the names of all enumerators of \p E.
template <class E>
std::vector<std::string> allEnumNames()
{
    static_assert(namesAllEnumerators<E>());
    std::vector<std::string> names;
    for (const auto& [each, name] : EnumNames<E>::kAll) {
        names.emplace_back(name);
    }
    return names;
}

}  // namespace gossip

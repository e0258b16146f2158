// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/enum_names.h"
#include "engine/run/metrics/records.h"

#include <array>
#include <utility>

/// The words that stand for the enumerations of records.h in the files of a run folder.
namespace gossip {

template <>
struct EnumNames<RunState> {
    static constexpr std::array<std::pair<RunState, const char*>, 7> kAll{{{RunState::running, "running"},
                                                                           {RunState::paused, "paused"},
                                                                           {RunState::stopping, "stopping"},
                                                                           {RunState::finished, "finished"},
                                                                           {RunState::stopped, "stopped"},
                                                                           {RunState::stalled, "stalled"},
                                                                           {RunState::failed, "failed"}}};
};

template <>
struct EnumNames<StoppedBy> {
    static constexpr std::array<std::pair<StoppedBy, const char*>, 10> kAll{
        {{StoppedBy::unknown, ""},
         {StoppedBy::epochs, "epochs"},
         {StoppedBy::seconds, "seconds"},
         {StoppedBy::steps, "steps"},
         {StoppedBy::targetAccuracy, "target_accuracy"},
         {StoppedBy::user, "user"},
         {StoppedBy::stall, "stall"},
         {StoppedBy::divergence, "divergence"},
         {StoppedBy::rule, "rule"},
         {StoppedBy::error, "error"}}};
};

template <>
struct EnumNames<RunWarning> {
    static constexpr std::array<std::pair<RunWarning, const char*>, 8> kAll{
        {{RunWarning::undelivered, "undelivered"},
         {RunWarning::partialAveraging, "partial-averaging"},
         {RunWarning::forgetting, "forgetting"},
         {RunWarning::notLearned, "not-learned"},
         {RunWarning::seenTestImages, "seen-test-images"},
         {RunWarning::droppedClasses, "dropped-classes"},
         {RunWarning::classOrder, "class-order"},
         {RunWarning::ruleWithoutEffect, "rule-without-effect"}}};
};

template <>
struct EnumNames<KeptModel> {
    static constexpr std::array<std::pair<KeptModel, const char*>, 3> kAll{
        {{KeptModel::mean, "mean"}, {KeptModel::best, "best"}, {KeptModel::beforeLoss, "before-loss"}}};
};

template <>
struct EnumNames<DeliveryObstacle> {
    static constexpr std::array<std::pair<DeliveryObstacle, const char*>, 5> kAll{
        {{DeliveryObstacle::partition, "partition"},
         {DeliveryObstacle::dropout, "dropout"},
         {DeliveryObstacle::crash, "crash"},
         {DeliveryObstacle::loss, "loss"},
         {DeliveryObstacle::delay, "delay"}}};
};

}  // namespace gossip

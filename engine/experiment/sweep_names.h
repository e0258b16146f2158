// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "spec/enum_names.h"

#include <gossip/experiment/experiment_plan.h>

/// The names of the enumerators as they appear in a specification.
namespace gossip {

template <>
struct EnumNames<ExperimentKind> {
    static constexpr std::array<std::pair<ExperimentKind, const char*>, 3> kAll{
        {{ExperimentKind::race, "race"}, {ExperimentKind::sweep, "sweep"}, {ExperimentKind::study, "study"}}};
};

template <>
struct EnumNames<SweepKind> {
    static constexpr std::array<std::pair<SweepKind, const char*>, 3> kAll{
        {{SweepKind::grid, "grid"}, {SweepKind::list, "list"}, {SweepKind::random, "random"}}};
};

template <>
struct EnumNames<SweepMeasure> {
    static constexpr std::array<std::pair<SweepMeasure, const char*>, 3> kAll{
        {{SweepMeasure::timeToTarget, "time_to_target"},
         {SweepMeasure::bytesToTarget, "bytes_to_target"},
         {SweepMeasure::accuracy, "accuracy"}}};
};

}  // namespace gossip

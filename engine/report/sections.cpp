// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include <gossip/catalogue.h>
#include <gossip/findings.h>
#include <gossip/station.h>
#include <gossip/traffic.h>

#include <algorithm>
#include <utility>

namespace gossip::report {

double RunView::lengthS() const
{
    return last().timeS;
}

const MetricsRow& RunView::last() const
{
    return files.records.back().metrics;
}

std::optional<double> RunView::accuracy() const
{
    for (auto record = files.records.rbegin(); record != files.records.rend(); ++record) {
        if (const auto accuracy = attainableAccuracy(*record, scenario().evaluation.metric)) {
            return accuracy;
        }
    }
    return std::nullopt;
}

std::optional<RunView::AtGoal> RunView::atGoal() const
{
    if (files.summary) {
        return files.summary->timeToTargetS
                   ? std::optional(AtGoal{*files.summary->timeToTargetS, files.summary->bytesToTarget.value_or(0)})
                   : std::nullopt;
    }
    GoalWatch watch(scenario());
    for (const Record& record : files.records) {
        watch.add(record);
    }
    const std::optional<MetricsRow> row = watch.reached();
    return row ? std::optional(AtGoal{row->timeS, row->bytesSent}) : std::nullopt;
}

double RunView::allReduceBytes() const
{
    const std::optional<double> model = files.summary && files.summary->modelParameters > 0
                                            ? std::optional(4.0 * double(files.summary->modelParameters))
                                            : modelBytes(scenario(), nullptr, last().bytesSent, last().messagesSent);
    return model ? gossip::allReduceBytes(scenario().workers.count, *model, last().steps) : 0.0;
}

std::uint64_t RunView::testPictures() const
{
    std::uint64_t pictures = 0;
    if (files.summary && files.summary->evaluation) {
        for (const auto& row : files.summary->evaluation->confusion) {
            for (const std::uint64_t count : row) {
                pictures += count;
            }
        }
    }
    return pictures;
}

Message seedOf(const std::vector<RunView>& runs)
{
    return {GOSSIP_TEXT("Of the runs with seed %1."), {std::to_string(runs.front().scenario().seed)}};
}

Result<RunView> readRun(const std::string& folder)
{
    Result<RunFiles> files = readRunFolder(folder);
    if (!files) {
        return files.error();
    }
    if (files->records.empty()) {
        return error(GOSSIP_TEXT("%1 holds a run that broke off before anything was recorded; there is nothing to "
                                 "report."),
                     {folder});
    }
    if (Result<void> whole = needWholeRun(files->scenario, folder); !whole) {
        return whole.error();
    }
    RunView run{.folder = folder, .files = std::move(*files), .inspection = readInspection(folder), .effects = {}};
    run.effects = effectsOf(run.files);
    return run;
}

}  // namespace gossip::report

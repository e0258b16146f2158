// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/data/partition.h>

#include "data/batches.h"

#include <gossip/core/string_utils.h>
#include <gossip/protocols/catalog.h>

namespace gossip {

namespace {

Result<ClassMatrix> countClasses(const Result<data::WorkerParts>& parts, std::span<const std::uint16_t> labels,
                                 int classes)
{
    GOSSIP_TRY(parts);
    ClassMatrix counts(parts->size(), std::vector<std::uint32_t>(std::size_t(classes), 0));
    for (std::size_t worker = 0; worker < parts->size(); ++worker) {
        for (const std::uint32_t image : (*parts)[worker]) {
            ++counts[worker][labels[image]];
        }
    }
    return counts;
}

}  // namespace

Result<ClassMatrix> classCounts(const Scenario& scenario, const Dataset& dataset)
{
    return countClasses(data::partition(scenario, dataset, effectiveWorkerCount(scenario)), dataset.train.labels,
                        int(dataset.classNames.size()));
}

Result<ClassMatrix> classCounts(const Scenario& scenario, std::span<const std::uint16_t> labels, int classes)
{
    return countClasses(data::partition(scenario, labels, classes, effectiveWorkerCount(scenario)), labels, classes);
}

std::optional<LocalizedText> unusedClassesWarning(const ClassMatrix& counts, std::span<const std::uint16_t> labels,
                                                  std::span<const std::string> classNames)
{
    std::vector<std::uint64_t> left(classNames.size(), 0);
    for (const std::uint16_t label : labels) {
        ++left[label];
    }
    for (const std::vector<std::uint32_t>& worker : counts) {
        for (std::size_t label = 0; label < worker.size(); ++label) {
            left[label] -= worker[label];
        }
    }
    std::vector<std::string> names;
    std::uint64_t images = 0;
    for (std::size_t label = 0; label < left.size(); ++label) {
        if (left[label] > 0) {
            names.push_back(classNames[label]);
            images += left[label];
        }
    }
    if (names.empty()) {
        return std::nullopt;
    }
    return LocalizedText{GOSSIP_TEXT("No worker is assigned %1, so %2 of %3 training samples are unused."),
                         {formatNameList(names), std::to_string(images), std::to_string(labels.size())}};
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

/// Fake import results for testing the window without real files.
namespace gossip::fake {

struct UserDatasetSpec {
    std::vector<std::pair<std::string, int>> classes = {{"good", 20}, {"scratch", 10}, {"dent", 10}};
    std::vector<std::string> sites = {};  ///< Images are assigned to the sites in turn.
    int side = 8;
    std::vector<datasets::DataWarning> warnings = {};
    double proposedShare = 0.0;  ///< The proposed validation fraction.
    std::vector<datasets::SimilarPair> similarPairs = {};
};

/// Returns the class that a found class is merged into by the scenario's list, or -1 if there is none.
inline int classAfterMerging(const MergedClasses& classes, const std::string& found)
{
    for (std::size_t i = 0; i < classes.size(); ++i) {
        if (std::find(classes[i].second.begin(), classes[i].second.end(), found) != classes[i].second.end()) {
            return int(i);
        }
    }
    return -1;
}

/// Fakes the inspection of a dataset. Every fifth image of a class is a test image, and the one before it is a
/// validation image if any are requested. All pixels of an image equal its index.
inline Result<datasets::ImportResult>
inspectFakeDataset(const UserDatasetSpec& userData, const Scenario& requested,
                   datasets::ValidationPolicy validationPolicy = datasets::ValidationPolicy::fromScenario)
{
    datasets::ImportResult import;
    datasets::ImportReport& report = import.report;
    auto data = std::make_shared<Dataset>();
    data->id = "own";
    data->shape = {1, userData.side, userData.side};
    MergedClasses classes = requested.dataset.import.classes;
    for (const auto& [name, count] : userData.classes) {
        report.foundClasses.push_back(name);
        if (requested.dataset.import.classes.empty()) {
            classes.push_back({name, {name}});
        }
    }
    if (classes.size() < 2) {
        return error("There is only one class. Take in another one.");
    }
    for (const auto& [name, members] : classes) {
        report.classNames.push_back(name);
        report.classes.push_back({name, 0, 0, 0});
    }
    const double share = validationPolicy == datasets::ValidationPolicy::proposed
                             ? userData.proposedShare
                             : requested.dataset.split.validationShare;
    report.source = requested.dataset.path;
    report.groupNames = userData.sites;
    report.sizes = {{480, 640, 30}, {600, 800, 10}};
    report.goodClass = "good";
    report.warnings = userData.warnings;
    report.similarPairs = userData.similarPairs;
    const auto& exclude = requested.dataset.import.exclude;
    for (const auto& [name, count] : userData.classes) {
        for (int i = 0; i < count; ++i) {
            datasets::SampleReport sample;
            sample.name = name + "/" + std::to_string(i) + ".png";
            sample.foundClass = name;
            sample.label = classAfterMerging(classes, name);
            sample.group = userData.sites.empty() ? -1 : i % int(userData.sites.size());
            const bool isExcluded = std::find(exclude.begin(), exclude.end(), sample.name) != exclude.end();
            if (sample.label >= 0 && !isExcluded) {
                const bool isTest = i % 5 == 4;
                const bool isValidation = share > 0.0 && i % 5 == 3;
                LabeledSamples& part = isTest ? data->test : isValidation ? data->validation : data->train;
                datasets::ClassReport& counts = report.classes[std::size_t(sample.label)];
                sample.part = isTest         ? datasets::Split::test
                              : isValidation ? datasets::Split::validation
                                             : datasets::Split::training;
                sample.indexInSplit = part.count();
                part.labels.push_back(std::uint16_t(sample.label));
                part.pixels.insert(part.pixels.end(), data->shape.size(), std::uint8_t(i));
                ++(isTest ? counts.test : isValidation ? counts.validation : counts.training);
            } else {
                sample.label = -1;
                sample.reason.text = isExcluded ? "excluded manually" : "its class is left out";
            }
            report.samples.push_back(sample);
        }
    }
    data->classNames = report.classNames;
    data->groupNames = userData.sites;
    import.data = data;
    report.proposal = requested;
    report.proposal.dataset.split.validationShare = share;
    report.proposal.model = {"softmax", {}};
    report.proposal.training.batch = 16;
    report.proposal.workers.count = 4;
    return import;
}

}  // namespace gossip::fake

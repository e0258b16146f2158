// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/dataset.h>
#include <gossip/records.h>
#include <gossip/scenario.h>

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// What follows from a scenario and from what was measured, worked out once for files, window and command line.
/// Accuracies are 0–1.
namespace gossip {

/// Whether any worker ever sends: not with protocols that have no exchange, nor at exchange probability 0.
bool exchanges(const ProtocolSpec& protocol);

/// The classes that each of `workers.groups` holds where classes are divided by groups.
std::vector<std::set<int>> classesOfGroups(const Scenario& scenario);

/// Highest accuracy that a group which never hears of the others can reach: the share of test pictures whose class it
/// holds, for the group that holds most. Nothing unless the data are split by groups or sites, nor where a site has
/// every class.
/// \param dataset  may be null: then all classes count the same, and of sites nothing is known
std::optional<double> onePlantLimit(const Scenario& scenario, const DatasetPtr& dataset);

/// Highest accuracy that this scenario can come to, however long it runs; nothing where no limit is known.
std::optional<double> accuracyLimit(const Scenario& scenario, const DatasetPtr& dataset);

/// The first number that each worker holds at the beginning; empty where pictures are learnt from.
std::vector<double> startValues(const Scenario& scenario);

/// What to call each island: the group that its workers belong to, even while some of the group are down, else its
/// workers' names joined by "+".
std::vector<std::string> islandNames(const std::vector<std::vector<int>>& islands, const Scenario& scenario);
std::vector<std::string> islandNames(const std::vector<GroupRow>& islands, const Scenario& scenario);

/// Whether every island is all of one group that live: then people speak of groups that are apart.
bool areGroups(const std::vector<std::vector<int>>& islands, const Scenario& scenario);

/// On how many test pictures accuracies are measured.
struct TestedPictures {
    int outputModel = 0;
    int singleWorkers = 0;
};
/// \param testPictures  that the data set holds, after test_limit
TestedPictures testedPictures(const EvaluationSpec& evaluation, int testPictures);

/// What a person should know of how precision was settled: what was chosen and why, or that another choice is faster.
std::optional<Message> precisionNote(const PrecisionFinding& found);

/// What protocol.merge has done in a run; empty: nothing.
std::optional<Message> mergeNote(const Summary& summary);

/// A simple key as this scenario takes it: where another key narrows its range, the narrower one.
/// Null for paths that are none.
std::optional<FieldInfo> fieldOf(const Scenario& scenario, std::string_view path);

/// Tells when a goal was reached: at the first evaluation that reaches it and whose successor does, too.
class GoalWatch {
public:
    /// Without a goal, which is never reached.
    GoalWatch() = default;
    /// For the scenario's goal, in its `evaluation.metric`; workloads without accuracy have none.
    explicit GoalWatch(const Scenario& scenario);

    /// Records come in order of time; those without an evaluation do not count.
    void add(const Record& record);
    [[nodiscard]] double goal() const { return m_goal; }
    /// The row that reached it, once confirmed.
    [[nodiscard]] std::optional<MetricsRow> reached() const;

protected:
    struct Reached {
        double accuracy = 0.0;
        MetricsRow row;
    };
    double m_goal = 0.0;  ///< attainable accuracy
    Metric m_metric = Metric::accuracy;
    /// Rows that were confirmed, each at a higher accuracy than all before: known for every goal, since a run that goes
    /// on may have another.
    std::vector<Reached> m_confirmed;
    std::optional<Reached> m_newest;
};

}  // namespace gossip

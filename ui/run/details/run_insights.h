// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/run_status.h>
#include <gossip/spec/scenario.h>

#include <QAbstractListModel>
#include <QString>

#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

/// An observation from a run's measured metrics, linked to the event that preceded it. `kind` determines which fields
/// are used.
struct Insight {
    enum class Kind {
        driftApart,  ///< The consensus distance rose after a partition.
        islandAccuracyFell,
        islandAccuracyStalled,
        islandAccuracyRose,  ///< These three: the local models' accuracy on island `name` since a partition.
        recoveredAfterHeal,  ///< The local models' accuracy rose after reconnection.
        accuracyHeldAfterCrash,
        accuracyFellAfterCrash,  ///< These two: the averaged model's accuracy since workers `name` crashed.
        othersKeptPace,
        othersSlowed,      ///< These two: the other workers' steps per second since workers `name` became slow.
        learningRateFell,  ///< The consensus distance fell after a learning rate decay.
        messagesLost,  ///< The fraction of messages lost since the network changed, and the accuracy before and after.
        frequencyChanged,  ///< The consensus distance since the exchange probability changed to `fraction`.
        targetReached,
        siteLimitPassed,  ///< These two: the averaged model passed the accuracy `fraction` after `bytes` of traffic.
        diverged,
        rejected  ///< Worker `name` rejected a message from sender `other`.
    };
    Kind kind = Kind::driftApart;
    double atS = 0.0;        ///< Time of the triggering event.
    double observedS = 0.0;  ///< Time at which the metrics showed the effect.
    std::string name;
    std::string other;
    double before = 0.0;  ///< An accuracy (0–1), a distance or steps per second, depending on `kind`.
    double after = 0.0;
    double fraction = 0.0;
    std::uint64_t bytes = 0;
};

/// Returns the insight as one or two sentences in the UI language.
QString insightText(const Insight& insight);

/// Derives insights from the updates of a run. The effect of a fault is reported only if no other fault intervened, and
/// only with values that were measured. The class has no widgets.
///
/// Threading: GUI thread only.
class InsightDetector {
public:
    void start(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    /// Processes an update and returns the new insights. Those derived from records come first, oldest first, followed
    /// by those that events report directly.
    std::vector<Insight> apply(const gossip::RunUpdate& update);

private:
    /// The latest value of every metric that insights compare.
    struct Sample {
        double timeS = 0.0;
        double epochs = 0.0;
        std::optional<double> accuracy;  ///< Accuracy of the averaged model, if that model could be formed.
        std::optional<double> distance;
        std::vector<std::optional<double>> workers;  ///< Accuracy of each worker's local model.
        std::uint64_t sent = 0;
        std::uint64_t lost = 0;
    };
    /// The workers' step counts at one time.
    struct StepCounts {
        double timeS = 0.0;
        std::vector<std::uint64_t> workers;
    };
    /// A fault or other change whose effect has not been assessed yet.
    struct PendingChange {
        enum class Type { partition, heal, crash, slow, learningRate, network, probability };
        Type type = Type::partition;
        double atS = 0.0;
        std::vector<int> workers;
        double probability = 0.0;
        Sample before;
        std::vector<double> stepRatesBefore;  ///< Steps per second of each worker.
    };

    void process(const gossip::Event& event);
    void beginObserving(PendingChange::Type type, double atS, const gossip::Fault& fault);
    void process(const gossip::Record& record, std::vector<Insight>& insights);
    void updateSample(const gossip::Record& record);
    void detectMilestones(const gossip::Record& record, std::vector<Insight>& insights);
    void detectLearningRateDecay(double epochsBefore);
    void conclude(const gossip::Record& record, std::vector<Insight>& insights) const;
    void concludePartition(const gossip::Record& record, std::vector<Insight>& insights) const;
    void concludeSlowdown(std::vector<Insight>& insights) const;
    [[nodiscard]] Insight makeInsight(Insight::Kind kind) const;
    [[nodiscard]] std::vector<double> stepRates(double sinceS) const;
    [[nodiscard]] std::string namesOf(const std::vector<int>& workers) const;

    gossip::Scenario m_scenario;
    std::optional<double> m_siteLimit;
    Sample m_latest;
    std::deque<StepCounts> m_recentSteps;  ///< Covers the last few seconds.
    std::optional<PendingChange> m_pending;
    std::vector<Insight> m_eventInsights;  ///< Insights that follow directly from events.
    gossip::TargetAccuracyMonitor m_target;
    bool m_limitReported = false;
};

/// A list model of one run's insights, oldest first. Rows are only appended. Qt::UserRole holds the time of the
/// triggering event in seconds.
class InsightModel : public QAbstractListModel {
    Q_OBJECT
public:
    using QAbstractListModel::QAbstractListModel;

    void begin(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void apply(const gossip::RunUpdate& update);
    void retranslate();

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

private:
    InsightDetector m_detector;
    std::vector<Insight> m_insights;
};

}  // namespace gossip::ui

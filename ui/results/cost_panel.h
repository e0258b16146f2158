// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/inspection.h>

#include <QFrame>
#include <QLabel>

#include <array>
#include <optional>

namespace gossip::ui {

class RunSession;

/// The "What it would cost" panel. For inspection data, it first compares the cost of the model's mistakes with the
/// cost of no inspection. For users who rent machines, it shows the time to the target accuracy, the traffic, the total
/// cost and the cost of outages. The prices are those of the PriceStore.
class CostPanel : public QFrame {
    Q_OBJECT
public:
    explicit CostPanel(RunSession* run, QWidget* parent = nullptr);

    /// Sets the inspection outcome whose cost is shown.
    /// \param line The expected outcome on the production line, or nullopt if there is no inspection yet.
    void setInspectionOutcome(const std::optional<gossip::ProductionForecast>& line);
    /// Returns the displayed results, one string per label.
    [[nodiscard]] QStringList texts() const;

private:
    void makeLayout();
    void reset();
    [[nodiscard]] QString mistakesText() const;
    void refresh();
    void retranslate();

    RunSession* m_run;
    gossip::CostEstimator m_meter;
    std::optional<gossip::ProductionForecast> m_inspectionOutcome;
    QLabel* m_title;
    QLabel* m_mistakes;
    std::array<QLabel*, 4> m_resultLabels{};  ///< Target accuracy, traffic, cost and outages.
};

}  // namespace gossip::ui

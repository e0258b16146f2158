// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/records.h"

#include <QWidget>

#include <cstdint>
#include <optional>
#include <string>

class QLabel;

namespace gossip::ui {

class ChartContents;
class LabSession;
class TimeChart;
struct LabMoment;

/// The Lab's headline with the current score, and its three charts: accuracy, loss and parameter divergence.
class LabCharts : public QWidget {
    Q_OBJECT
public:
    explicit LabCharts(const LabSession& lab, QWidget* parent = nullptr);

    /// Shows the session's runs as they are now.
    /// \param momentS  The time that the user points at, or nullopt for the present.
    void refresh(std::optional<double> momentS);
    /// Names the metric that a lesson asks about; see LessonStep::charted. Unless it is empty or can be read from the
    /// accuracy, one chart of its time series in all runs replaces the two lower charts at the next refresh().
    void setObservedMetric(const std::string& metric) { m_observedMetric = metric; }
    /// With a \p budget, that chart shows the messages sent instead.
    void setMessageBudget(std::optional<std::uint64_t> budget) { m_messageBudget = budget; }

Q_SIGNALS:
    void timePicked(std::optional<double> timeS);  ///< See TimeChart::timePicked().

private:
    void refreshObserved(const ChartContents& contents);
    [[nodiscard]] QString invitation() const;
    [[nodiscard]] QString headline(const LabMoment& moment) const;

    const LabSession& m_lab;
    QLabel* m_headline;
    QLabel* m_lossTitle;
    QLabel* m_divergenceTitle;
    QLabel* m_observedTitle;
    QWidget* m_lossPanel;
    QWidget* m_lowerRow;
    TimeChart* m_main;
    TimeChart* m_loss;
    TimeChart* m_divergence;
    TimeChart* m_observed;
    std::string m_observedMetric;
    std::optional<std::uint64_t> m_messageBudget;
};

}  // namespace gossip::ui

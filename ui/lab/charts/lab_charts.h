// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <QWidget>

#include <optional>

class QLabel;

namespace gossip::ui {

class LabSession;
class TimeChart;

/// The Lab's large number and its three charts: accuracy, loss and parameter divergence.
class LabCharts : public QWidget {
    Q_OBJECT
public:
    explicit LabCharts(const LabSession& lab, QWidget* parent = nullptr);

    /// Shows the session's runs as they are now.
    /// \param momentS  The time that the user points at, or nullopt for the present.
    void refresh(std::optional<double> momentS);

Q_SIGNALS:
    void timePicked(std::optional<double> timeS);  ///< See TimeChart::timePicked().

private:
    [[nodiscard]] QString headline(const Record* record) const;

    const LabSession& m_lab;
    QLabel* m_headline;
    QLabel* m_lossTitle;
    QLabel* m_divergenceTitle;
    QWidget* m_lossPanel;
    TimeChart* m_main;
    TimeChart* m_loss;
    TimeChart* m_divergence;
};

}  // namespace gossip::ui

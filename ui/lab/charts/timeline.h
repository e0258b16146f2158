// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QWidget>

namespace gossip::ui {

/// Shows the latest steps of each worker of some runs as blocks on a common time axis. The gaps are waits.
class Timeline : public QWidget {
    Q_OBJECT
public:
    explicit Timeline(QWidget* parent = nullptr);

    void setRuns(std::vector<LabRunPtr> runs);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] static QString titleOf(const LabRun& run);
    [[nodiscard]] double spanS() const;

    std::vector<LabRunPtr> m_runs;
};

}  // namespace gossip::ui

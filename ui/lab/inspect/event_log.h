// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/exchange/interventions/events.h"

#include <QTreeWidget>

#include <vector>

namespace gossip::ui {

/// A table of a run's events, oldest first. Those of random faults are folded into one last row.
class EventLog : public QTreeWidget {
    Q_OBJECT
public:
    EventLog(const std::vector<Event>& events, const Scenario& scenario, QWidget* parent = nullptr);
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/network/events.h>
#include <gossip/spec/scenario.h>

#include <QAbstractTableModel>

#include <deque>
#include <vector>

namespace gossip::ui {

/// Returns a translated description of the event, for example "Went down".
QString eventText(const gossip::Event& event);

/// Returns what the event concerns, for example "A-1, A-2", "network" or "run".
QString eventSubject(const gossip::Event& event, const gossip::Scenario& scenario);

/// A table model of one run's events, oldest first. Rows are only appended; beyond kMaxEvents the oldest are dropped
/// (events.csv keeps all of them).
///
/// Threading: GUI thread only.
class EventLogModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Time, What, Subject, ColumnCount };
    static constexpr int kMaxEvents = 5000;

    using QAbstractTableModel::QAbstractTableModel;

    void begin(const gossip::Scenario& scenario);  ///< Clears the log for a new run.
    void append(const std::vector<gossip::Event>& events);
    void retranslate();
    [[nodiscard]] int rowAt(double timeS) const;  ///< Returns the row of the nearest event, or -1 if the log is empty.

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

private:
    gossip::Scenario m_scenario;
    std::deque<gossip::Event> m_events;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/dataset_loader.h"
#include "ui/bridge/run_session.h"
#include "ui/bridge/scenario_document.h"

#include <set>

namespace gossip::ui {

/// The scenario being edited, the run being watched, and the way from the one to the other. Lives on the window's
/// thread.
class Lab : public QObject {
    Q_OBJECT
public:
    explicit Lab(QObject* parent = nullptr);

    [[nodiscard]] ScenarioDocument* document() { return &m_document; }
    [[nodiscard]] RunSession* run() { return &m_run; }
    [[nodiscard]] DatasetLoader& data() { return m_data; }
    /// What the window is about now: the scenario of an active run, else the one being edited.
    [[nodiscard]] const gossip::Scenario& scenario() const;

    /// What keeps runs from beginning: an entry that is not allowed (also races and saving), a race or a search under
    /// way (each also the other), own data in front that cannot be learnt from yet, a pupil's guess that is not made
    /// yet.
    enum class Obstacle { invalidEntry, race, search, data, guess };
    Q_ENUM(Obstacle)
    void setObstacle(Obstacle what, bool stands);
    [[nodiscard]] bool has(Obstacle what) const { return m_obstacles.contains(what); }
    /// Whether what somebody wants now cannot be because of it; then refused() says so.
    [[nodiscard]] bool isHinderedBy(Obstacle what);
    /// No run is active, and nothing hinders one.
    [[nodiscard]] bool mayBegin();

public Q_SLOTS:
    void start();  ///< runs the scenario being edited
    void step();   ///< one step of every worker; starts the run paused if there is none
    /// Goes on with a run that broke off, from its checkpoint; its scenario becomes the one being edited.
    void goOn(const QString& folder);

Q_SIGNALS:
    /// What is being typed counts now: who has such fields takes it into the document, or sets an obstacle.
    void entriesWanted();
    void refused(gossip::ui::Lab::Obstacle why);
    void arisen(gossip::ui::Lab::Obstacle what);
    void cleared(gossip::ui::Lab::Obstacle what);  ///< it is no more

private:
    std::set<Obstacle> m_obstacles;
    DatasetLoader m_data;
    ScenarioDocument m_document;
    RunSession m_run{m_data};
};

}  // namespace gossip::ui

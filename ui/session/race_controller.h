// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race.h>

#include <QObject>
#include <QString>

#include <memory>
#include <vector>

namespace gossip::ui {

class DatasetLoader;

/// Starts, polls and stops a race for the GUI. Threading and ownership are the same as for RunSession.
class RaceController : public QObject {
    Q_OBJECT
public:
    enum class Phase { idle, loading, racing, stopping };
    Q_ENUM(Phase)

    /// \param data  Must outlive this object.
    explicit RaceController(DatasetLoader& data, QObject* parent = nullptr);
    ~RaceController() override;

    [[nodiscard]] Phase phase() const;
    [[nodiscard]] bool isActive() const { return phase() != Phase::idle; }
    /// The latest lane states of the current or last race.
    [[nodiscard]] const std::vector<gossip::RaceRun>& lanes() const;
    /// The result of the last race, or null if it has not ended.
    [[nodiscard]] const gossip::RaceResult* result() const;
    [[nodiscard]] const gossip::Scenario& scenario() const;  ///< The scenario of the current or last race.
    [[nodiscard]] const gossip::RaceOptions& options() const;
    [[nodiscard]] double elapsedS() const;  ///< Wall-clock seconds since the race started.

public Q_SLOTS:
    /// Loads the data and starts a race. Does nothing if a race is active.
    /// \param options  Its folder is replaced by a new one under runsFolder().
    void start(const gossip::Scenario& scenario, gossip::RaceOptions options);
    void stop();

Q_SIGNALS:
    void phaseChanged(gossip::ui::RaceController::Phase phase);
    void loadProgress(double share);
    void updated();  ///< Emitted several times a second during a race.
    void ended();    ///< Emitted once result() is available.
    void failed(const QString& message);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/demo.h"
#include "ui/lab/session/lab_session.h"

#include <QObject>

#include <map>

namespace gossip::ui {

/// The course of the guided demo. Nothing in it is staged: every number comes from a run that it makes. The scenes can
/// be visited in any order, and each starts the runs that it needs.
///
/// Threading: GUI thread only.
class DemoSession : public QObject {
    Q_OBJECT
public:
    enum class Scene { problem, alone, together, breakIt, race, result };

    DemoSession(DatasetLoader& loader, ScenarioDocument threeFactories, QObject* parent = nullptr);

    [[nodiscard]] Scene scene() const { return m_scene; }
    void goTo(Scene wanted);
    [[nodiscard]] LabSession& lab(DemoRun run) { return m_parts.at(run).lab; }
    [[nodiscard]] double target() const { return m_scenario.scenario().effectiveTargetAccuracy(); }
    /// Returns the errors alone or together after kDemoSteps, once they are known.
    [[nodiscard]] std::optional<DemoErrors> errors(DemoRun run) const { return m_parts.at(run).errors; }

    [[nodiscard]] DemoRun currentRace() const { return m_race; }
    /// Starts a race. Each repetition has the next seed, so that the audience sees how much chance matters.
    void startRace(DemoRun race);
    /// Returns gossip and its rival in the latest such race that was decided without a fault, or nothing.
    [[nodiscard]] const std::vector<LabRunPtr>& decided(DemoRun race) const { return m_parts.at(race).decided; }

Q_SIGNALS:
    void changed();
    void failed(const QString& message);

private:
    struct Part {
        explicit Part(DatasetLoader& loader) : lab(loader) {}
        LabSession lab;
        std::uint64_t starts = 0;
        std::optional<DemoErrors> errors;
        std::vector<LabRunPtr> decided;
        BackgroundJob testing;
    };
    void start(DemoRun run);
    void watch(DemoRun run);

    ScenarioDocument m_scenario;
    std::map<DemoRun, Part> m_parts;
    Scene m_scene = Scene::problem;
    DemoRun m_race = DemoRun::badRace;
};

}  // namespace gossip::ui

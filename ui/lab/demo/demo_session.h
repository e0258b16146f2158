// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/demo_report.h"
#include "ui/lab/session/lab_session.h"

#include <QObject>

#include <map>

namespace gossip::ui {

/// The scenes and runs of the guided demo. Nothing in it is staged: every number comes from a run that it makes, or
/// from the races that were measured beforehand. The scenes can be visited in any order, and each starts the runs that
/// it needs.
///
/// Threading: GUI thread only.
class DemoSession : public QObject {
    Q_OBJECT
public:
    /// The story ends with the reasons for and against gossip. The race is for an audience that asks for more.
    enum class Scene { problem, alone, together, breakIt, result, why, race };

    DemoSession(DatasetLoader& loader, ScenarioDocument threeFactories, DemoRaces races, QObject* parent = nullptr);

    [[nodiscard]] Scene scene() const { return m_scene; }
    void goTo(Scene wanted);
    [[nodiscard]] LabSession& lab(DemoRun run) { return m_sceneRuns.at(run).lab; }
    [[nodiscard]] LabSession& shownLab();  ///< Returns the session of the scene's run or race.
    /// Returns what \p run has achieved, once it has ended and been tested. The broken run is not tested.
    [[nodiscard]] const std::optional<DemoOutcome>& outcome(DemoRun run) const { return m_sceneRuns.at(run).outcome; }
    /// Starts the broken run or the race again with a fresh seed, so that the audience sees how much chance matters.
    void runAgain();

    /// Returns the races that were measured on the same network as the live race.
    [[nodiscard]] const MeasuredRaces& races() const { return m_hasLoss ? m_races.withLoss : m_races.withoutLoss; }
    [[nodiscard]] bool hasLoss() const { return m_hasLoss; }
    void setLoss(bool hasLoss);  ///< Chooses the network, and starts its typical race.

    [[nodiscard]] std::optional<report::DemoEnding> ending() const;  ///< Nullopt until both outcomes are known.
    [[nodiscard]] std::array<report::Section, 2> prosAndCons() const { return report::gossipProsAndCons(m_races); }
    /// Saves the handout as a PDF, in the background. It requires an ending().
    void saveHandout(const QString& path);

Q_SIGNALS:
    void changed();                                ///< The scene, its run, races() or outcome() have changed.
    void failed(const QString& message);           ///< The demo cannot go on.
    void handoutFinished(const QString& message);  ///< Says where the handout is, or why it could not be saved.

private:
    /// One of the three runs before the race.
    struct SceneRun {
        explicit SceneRun(DatasetLoader& loader) : lab(loader) {}
        LabSession lab;
        bool hasStarted = false;
        std::optional<DemoOutcome> outcome;
        BackgroundJob testing;
    };
    void start(LabSession& session, const Result<ScenarioDocument>& scenario);
    void startOnce(DemoRun run);
    void pauseBrokenRunUnlessShown();
    void testModels(DemoRun run, const LabRun& ended);

    ScenarioDocument m_scenario;
    DemoRaces m_races;
    std::map<DemoRun, SceneRun> m_sceneRuns;
    LabSession m_race;
    Scene m_scene = Scene::problem;
    bool m_hasLoss = true;
    BackgroundJob m_saving;
};

}  // namespace gossip::ui

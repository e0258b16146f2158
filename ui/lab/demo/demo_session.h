// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"
#include "ui/common/background_job.h"
#include "ui/lab/session/lab_session.h"

namespace gossip::ui {

/// The course of the guided demo. Its first scenes are phases of one real run, and nothing in it is staged: the
/// factories train with a gossip probability of 0 until the presenter lets them exchange models. The last scene shows a
/// study that was computed in advance.
///
/// Threading: GUI thread only.
class DemoSession : public QObject {
    Q_OBJECT
public:
    enum class Scene { problem, alone, together, breakIt, result };

    /// \param together  The scenario with the gossip probability of the later scenes.
    DemoSession(DatasetLoader& loader, const Scenario& together, QObject* parent = nullptr);

    [[nodiscard]] LabSession& lab() { return m_lab; }
    [[nodiscard]] Scene scene() const { return m_scene; }
    /// Goes to the next scene. If the factories have not finished training alone, it waits for that, because a
    /// comparison with half-trained models would flatter gossip.
    void advance();
    [[nodiscard]] bool isWaitingToAdvance() const { return m_isWaiting; }
    /// Returns the time and the score, from 0 to 100, at which the factories ended training alone.
    [[nodiscard]] std::optional<QPointF> levelAlone() const { return m_levelAlone; }
    [[nodiscard]] const Result<Study>& study() const { return m_study; }
    /// Returns the images of study(). They are made in the background, and changed() announces them.
    [[nodiscard]] const StudyImages& images() const { return m_images; }

Q_SIGNALS:
    void changed();
    void finished();  ///< The presenter has advanced past the last scene.

private:
    void loadImages();
    void watchTrainingAlone();

    LabSession m_lab;
    std::string m_probability;  ///< As JSON.
    Scene m_scene = Scene::problem;
    bool m_isWaiting = false;
    std::optional<QPointF> m_levelAlone;
    Result<Study> m_study;
    StudyImages m_images;
    BackgroundJob m_loading;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui

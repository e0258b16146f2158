// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/sources/run_source.h"

#include <QObject>

#include <cstdint>
#include <memory>
#include <optional>

namespace gossip {
class Node;
struct JoinedRun;
struct NodeStatus;
}  // namespace gossip

namespace gossip::ui {

class LabLesson;
class NodeSession;

/// Decides where the Lab runs: on this PC, on the PCs that it leads, or as a member in the run of another. It watches
/// the connection to the other PCs, and its signals tell LabSession what follows for the runs.
///
/// Threading: GUI thread only.
class LabPcs : public QObject {
    Q_OBJECT
public:
    /// \param lesson  Must outlive this object.
    explicit LabPcs(const LabLesson& lesson) : m_lesson(lesson) {}

    /// Lets the Lab run on the PCs of \p session, and follow the runs of their leader. \p session must outlive this
    /// object. status() and node() may be called only afterward.
    void attach(const NodeSession& session);
    [[nodiscard]] const NodeStatus& status() const;
    [[nodiscard]] const std::shared_ptr<Node>& node() const;
    /// Returns the round-trip time of the slowest link between the connected PCs, if there are any.
    [[nodiscard]] std::optional<double> slowestRoundTripMs() const;
    /// Fails if the Lab leads other PCs, and they or their links cannot run \p document with \p protocol.
    [[nodiscard]] Result<void> checkCanRun(const ScenarioDocument& document, const std::string& protocol) const;

    /// A lesson always runs on this PC. A leader goes back to its members when the lesson ends.
    [[nodiscard]] LabPlace place() const;
    [[nodiscard]] bool isFollowing() const { return m_place == LabPlace::following; }
    /// Ends the active run, and puts the later ones on the connected PCs. This PC must be their leader.
    void lead() { moveTo(LabPlace::leading); }
    /// Ends this PC's part in the active run.
    void returnToThisPc() { moveTo(LabPlace::thisPc); }
    /// Like returnToThisPc() for a PC that follows, but without signals, for a caller that has ended the run itself.
    void stopFollowing();

Q_SIGNALS:
    /// The active run must end. The leader's runs and this PC's own belong to different experiments, so
    /// \p changesExperiment is true if the Lab begins or ceases to follow.
    void aboutToMove(bool changesExperiment);
    void moved();
    void leaderRunBegan();                                  ///< The Lab is about to follow. A lesson must end at once.
    void followRequested(const gossip::JoinedRun& joined);  ///< Emitted after leaderRunBegan() and moved().
    void linksChanged();                                    ///< The answers of checkCanRun() may have changed.
    void statusChanged();  ///< Emitted several times a second while the Lab is on several PCs.

private:
    void moveTo(LabPlace next);
    void onSessionChanged();
    [[nodiscard]] bool hasLostRole() const;
    void followNewRun();

    const LabLesson& m_lesson;
    const NodeSession* m_session = nullptr;
    std::vector<std::vector<std::string>> m_missingLinks;  ///< By node, as of the last linksChanged().
    LabPlace m_place = LabPlace::thisPc;
    std::optional<std::uint64_t> m_followedRunId;  ///< Of the leader's latest run, which is followed only once.
};

}  // namespace gossip::ui

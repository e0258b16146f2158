// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/gossip_by_hand.h"
#include "engine/lessons/lesson.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace gossip::ui {

/// What a student has done in "Gossip by hand". It outlives the widgets that show it.
///
/// Threading: GUI thread only.
class ByHandSession : public QObject {
    Q_OBJECT
public:
    enum class Step { average, push, weights, chance };

    ByHandSession();

    /// Begins with the first step and the usual numbers. \p lesson continues with models after the last step.
    void open(const Lesson& lesson);
    void close();
    [[nodiscard]] const std::optional<Lesson>& lesson() const { return m_lesson; }  ///< Unset while it is closed.

    [[nodiscard]] Step step() const { return m_step; }
    [[nodiscard]] const GossipByHand& gossip() const { return m_gossip; }
    /// These three go back to the numbers at the start.
    void goTo(Step step);
    void startAgain();
    /// \param value  At most GossipByHand::kMaxValue in magnitude.
    void setStartValue(std::size_t worker, double value);

    /// The first pick chooses the sender, and the second makes the move. Picking the sender again takes it back.
    void pick(std::size_t worker);
    [[nodiscard]] std::optional<std::size_t> sender() const { return m_sender; }
    void undo();

    void setDropsNext(bool drops);  ///< Lets the next move by hand lose its message.
    [[nodiscard]] bool dropsNext() const { return m_dropsNext; }
    /// Lets chance make the moves until the workers agree. If they agree already, they start again.
    void setPlaying(bool isOn);
    [[nodiscard]] bool isPlaying() const { return m_timer.isActive(); }
    void setProbability(double probability);  ///< That of a worker's push at each tick of Step::chance.
    [[nodiscard]] double probability() const { return m_probability; }

Q_SIGNALS:
    void changed();

private:
    static constexpr GossipByHand::Values kUsualStart{0.0, 4.0, 8.0, 20.0};

    void playOneTurn();

    std::optional<Lesson> m_lesson;
    Step m_step = Step::average;
    GossipByHand::Values m_start = kUsualStart;
    GossipByHand m_gossip{GossipByHand::Rule::average, kUsualStart, 0};
    std::optional<std::size_t> m_sender;
    bool m_dropsNext = false;
    double m_probability = 0.5;
    QTimer m_timer;
};

}  // namespace gossip::ui

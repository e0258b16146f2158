// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lessons/by_hand_session.h"

#include <QRandomGenerator>
#include <cassert>

namespace gossip::ui {

namespace {

GossipByHand::Rule ruleOfStep(ByHandSession::Step step)
{
    switch (step) {
    case ByHandSession::Step::average:
        return GossipByHand::Rule::average;
    case ByHandSession::Step::push:
        return GossipByHand::Rule::push;
    case ByHandSession::Step::weights:
    case ByHandSession::Step::chance:
        break;
    }
    return GossipByHand::Rule::weightedPush;
}

}  // namespace

ByHandSession::ByHandSession()
{
    connect(&m_timer, &QTimer::timeout, this, &ByHandSession::playOneTurn);
}

void ByHandSession::open(const Lesson& lesson)
{
    m_lesson = lesson;
    m_start = kUsualStart;
    goTo(Step::average);
}

void ByHandSession::close()
{
    m_lesson.reset();
    setPlaying(false);
}

void ByHandSession::goTo(Step step)
{
    m_step = step;
    startAgain();
}

void ByHandSession::startAgain()
{
    m_gossip = GossipByHand(ruleOfStep(m_step), m_start, QRandomGenerator::global()->generate64());
    m_dropsNext = false;
    setPlaying(false);
}

void ByHandSession::setStartValue(std::size_t worker, double value)
{
    assert(worker < m_start.size());
    m_start[worker] = value;
    startAgain();
}

void ByHandSession::pick(std::size_t worker)
{
    m_timer.stop();
    if (!m_sender) {
        m_sender = worker;
    } else if (const std::size_t sender = *std::exchange(m_sender, std::nullopt); sender != worker) {
        m_gossip.move(sender, worker, std::exchange(m_dropsNext, false));
    }
    Q_EMIT changed();
}

void ByHandSession::undo()
{
    m_gossip.undo();
    setPlaying(false);
}

void ByHandSession::setDropsNext(bool drops)
{
    m_timer.stop();
    m_dropsNext = drops;
    Q_EMIT changed();
}

void ByHandSession::setPlaying(bool isOn)
{
    constexpr int kTickMs = 400;
    constexpr int kQuickMoveMs = 60;
    m_sender.reset();
    m_timer.stop();
    if (isOn && m_gossip.agreedValue()) {
        startAgain();
    }
    if (isOn) {
        m_dropsNext = false;
        m_timer.start(m_step == Step::chance ? kTickMs : kQuickMoveMs);
    }
    Q_EMIT changed();
}

void ByHandSession::setProbability(double probability)
{
    m_probability = probability;
    Q_EMIT changed();
}

void ByHandSession::playOneTurn()
{
    if (m_step == Step::chance) {
        m_gossip.tick(m_probability);
    } else {
        m_gossip.moveAtRandom();
    }
    if (m_gossip.agreedValue()) {
        m_timer.stop();
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui

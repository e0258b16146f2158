// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lessons/by_hand_session.h"

#include <QCoreApplication>
#include <QString>

namespace gossip::ui {

/// The sentences and numbers of "Gossip by hand", in the current language.
class ByHandTexts {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ByHandTexts)
public:
    /// The three lines below the workers.
    struct Account {
        QString action;           ///< Who has sent what, or what to do next.
        QString arithmetic = {};  ///< How the receiver gets its new number.
        QString effect = {};      ///< What that does to the sum.
    };

    /// \param session  Must outlive this object.
    explicit ByHandTexts(const ByHandSession& session) : m_session(session), m_gossip(session.gossip()) {}

    static QString stepName(ByHandSession::Step step);
    static QString workerName(std::size_t worker);
    static QString weight(const SumWeight& weight);
    [[nodiscard]] QString number(double value) const;
    /// Writes out a worker's weight times its number.
    [[nodiscard]] QString product(const GossipByHand::Holding& holding) const;

    [[nodiscard]] QString task() const;
    [[nodiscard]] QString conclusion() const;  ///< It is empty until the student has made the workers agree.
    [[nodiscard]] Account account() const;

private:
    using Move = GossipByHand::Move;

    [[nodiscard]] QString operand(double value) const;
    [[nodiscard]] QString result(double value, std::initializer_list<GossipByHand::Holding> operands) const;
    [[nodiscard]] QString plainAverage(const Move& move) const;
    [[nodiscard]] QString gainAndLoss(const Move& move) const;
    [[nodiscard]] Account accountOfAverage(const Move& move) const;
    [[nodiscard]] Account accountOfPush(const Move& move) const;
    [[nodiscard]] Account accountOfWeightedPush(const Move& move) const;
    [[nodiscard]] QString prompt() const;

    const ByHandSession& m_session;
    const GossipByHand& m_gossip;
};

}  // namespace gossip::ui

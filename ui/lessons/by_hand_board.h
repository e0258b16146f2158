// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lessons/by_hand_session.h"

#include <QWidget>

#include <array>

class QAbstractButton;
class QLineEdit;

namespace gossip::ui {

/// The four workers of "Gossip by hand": a card to click and a field for the first number of each, and above them an
/// arrow for each message of the last turn.
class ByHandBoard : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the board.
    explicit ByHandBoard(ByHandSession& session);

Q_SIGNALS:
    void refused(const QString& reason);  ///< A typed value cannot be used, and the earlier one stays.

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void takeTypedValue(std::size_t worker);
    void refresh();
    void paintMessage(QPainter& painter, const GossipByHand::Move& move) const;

    ByHandSession& m_session;
    std::array<QAbstractButton*, GossipByHand::kWorkers> m_cards{};
    std::array<QLineEdit*, GossipByHand::kWorkers> m_fields{};
};

}  // namespace gossip::ui

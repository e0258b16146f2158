// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <string>
#include <vector>

class QGridLayout;
class QLabel;
class QPushButton;

namespace gossip::ui {

class PcSession;

/// A card for each PC with its state, below the problem of this PC's connection, if it has one.
class PcList : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the list.
    PcList(PcSession& session, bool offersRemoval);

private:
    struct Card {
        std::string pc;
        QWidget* frame;
        QLabel* dot;
        QLabel* name;
        QLabel* state;
        QLabel* detail;
        QPushButton* remove;
    };
    Card makeCard(const std::string& pc);
    void refresh();

    PcSession& m_session;
    bool m_offersRemoval;
    QLabel* m_problem;
    QGridLayout* m_grid;
    std::vector<Card> m_cards;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <string>
#include <vector>

class QGridLayout;
class QLabel;
class QPushButton;

namespace gossip {
struct ClusterNodeStatus;
}

namespace gossip::ui {

class NodeSession;

/// A card for each PC with its state, below this PC's own error and the problem of its connection, if it has any.
class NodeList : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the list.
    NodeList(NodeSession& session, bool offersRemoval);

private:
    struct Card {
        std::string nodeName;
        QWidget* frame;
        QLabel* dot;
        QLabel* name;
        QLabel* state;
        QLabel* detail;
        QLabel* roundTrips;
        QPushButton* tryAgain;
        QPushButton* goOn;
        QPushButton* remove;
    };
    Card makeCard(const std::string& nodeName);
    void remove(std::string nodeName);
    void refresh();
    void refreshCard(const Card& card, const ClusterNodeStatus& node, bool holdsUpStudy);

    NodeSession& m_session;
    bool m_offersRemoval;
    QLabel* m_problem;
    QLabel* m_ownFailure;
    QPushButton* m_consentAgain;
    QGridLayout* m_grid;
    std::vector<Card> m_cards;
};

}  // namespace gossip::ui

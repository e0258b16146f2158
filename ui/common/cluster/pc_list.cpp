// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/cluster/pc_list.h"

#include "ui/common/cluster/pc_session.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"

#include <QGridLayout>
#include <QPushButton>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kMaxWideCards = 6;  // More PCs get small cards, so that a class of 30 fits on the screen.
constexpr int kSmallCardColumns = 3;
constexpr Px kPcNameWidth(150);

}  // namespace

PcList::PcList(PcSession& session, bool offersRemoval)
    : m_session(session),
      m_offersRemoval(offersRemoval),
      m_problem(makePlainLabel({}, "error")),
      m_grid(new QGridLayout)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_problem);
    column->addLayout(m_grid);
    m_grid->setSpacing(6);
    connect(&session, &PcSession::changed, this, &PcList::refresh);
    refresh();
}

PcList::Card PcList::makeCard(const std::string& pc)
{
    const Card card{pc,
                    new QFrame(this),
                    new QLabel,
                    makePlainLabel({}, "title"),
                    makePlainLabel({}),
                    makePlainLabel({}, "muted"),
                    new QPushButton(tr("Remove"))};
    card.dot->setTextFormat(Qt::RichText);
    setRole(card.frame, "panel");
    setRole(card.remove, "link");
    card.frame->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    card.remove->setAccessibleName(tr("Remove %1").arg(QString::fromStdString(pc)));
    connect(card.remove, &QPushButton::clicked, this, [this, pc] { m_session.remove(pc); });
    const bool isWide = m_session.status().pcs.size() <= kMaxWideCards;
    const int margin = isWide ? 12 : 4;
    auto* grid = new QGridLayout(card.frame);
    grid->setContentsMargins(14, margin, 8, margin);
    grid->setVerticalSpacing(0);
    grid->addWidget(card.dot, 0, 0);
    grid->addWidget(card.name, 0, 1);
    grid->addWidget(card.state, 0, 2);
    grid->addWidget(card.remove, 0, 3);
    grid->addWidget(card.detail, 1, isWide ? 2 : 1, 1, -1);
    grid->setColumnMinimumWidth(1, kPcNameWidth.rounded() * (isWide ? 3 : 2) / 2);
    grid->setColumnStretch(2, 1);
    const int columns = isWide ? 1 : kSmallCardColumns;
    m_grid->addWidget(card.frame, int(m_cards.size()) / columns, int(m_cards.size()) % columns);
    return card;
}

void PcList::refresh()
{
    const NodeStatus& status = m_session.status();
    m_problem->setText(engineText(status.problem));
    m_problem->setVisible(!status.problem.text.empty());
    if (!std::ranges::equal(m_cards, status.pcs, {}, &Card::pc, &PcStatus::name)) {
        for (const Card& card : std::exchange(m_cards, {})) {
            delete card.frame;
        }
        for (const PcStatus& pc : status.pcs) {
            m_cards.push_back(makeCard(pc.name));
        }
    }
    for (std::size_t i = 0; i < m_cards.size(); ++i) {
        const Card& card = m_cards[i];
        const PcStatus& pc = status.pcs[i];
        const auto& [state, progress] = std::tie(pc.metrics.state, pc.metrics.progress);
        const bool hasFailed = state >= PcState::refused;
        const bool isAwaited = state >= PcState::downloading && state <= PcState::preparing;
        const QColor color = hasFailed ? theme().failed : isAwaited ? theme().slow : theme().running;
        const QString name = QString::fromStdString(pc.name);
        card.dot->setText(QStringLiteral("<font color='%1'>●</font>").arg(color.name()));
        card.name->setText(pc.name == status.self ? tr("%1 (this PC)").arg(name) : name);
        card.state->setText(engineText(pc.stateText()) + (progress ? tr(" · ") + percentText(progress, 0) : QString()));
        setRole(card.state, hasFailed ? "error" : isAwaited ? "warning" : "");
        card.detail->setText(engineText(pc.detailText()));
        card.detail->setVisible(!card.detail->text().isEmpty() &&
                                (m_cards.size() <= kMaxWideCards || state == PcState::refused));
        card.remove->setVisible(m_offersRemoval && status.isLeader && pc.name != status.self);
    }
}

}  // namespace gossip::ui

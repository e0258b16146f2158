// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lessons/by_hand_board.h"

#include "ui/common/display_text.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/theme.h"
#include "ui/lessons/by_hand_texts.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QLineEdit>
#include <QPainter>
#include <QPainterPath>
#include <QShortcut>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr Px kArrowLaneHeight(44);
constexpr Px kCardHeaderHeight(56);
constexpr Px kCardLineHeight(26);

/// One worker. Its bar is as high as its number and as wide as its weight, so the areas of all four add up to the sum.
class ByHandCard : public QAbstractButton {
public:
    ByHandCard(const ByHandSession& session, std::size_t worker) : m_session(session), m_worker(worker)
    {
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::TabFocus);
    }

    [[nodiscard]] QSize sizeHint() const override { return {Px(180).rounded(), Px(170).rounded()}; }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const ByHandTexts texts(m_session);
        const GossipByHand::Holding& holding = m_session.gossip().holdings()[m_worker];
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        paintFrame(painter);

        QRectF rest = QRectF(rect()).adjusted(Px(14), Px(4), -Px(14), -Px(10));
        const QRectF header(rest.topLeft(), QSizeF(rest.width(), kCardHeaderHeight));
        rest.setTop(header.bottom());
        painter.setPen(theme().muted);
        painter.setFont(uiFont(26, true));
        painter.drawText(header, Qt::AlignLeft | Qt::AlignVCenter, ByHandTexts::workerName(m_worker));
        painter.setPen(theme().ink);
        painter.setFont(uiFont(42, true));
        painter.drawText(header, Qt::AlignRight | Qt::AlignVCenter, texts.number(double(holding.value)));

        if (m_session.gossip().rule() == GossipByHand::Rule::weightedPush) {
            const QString weight = ByHandBoard::tr("weight %1").arg(ByHandTexts::weight(holding.weight));
            paintLastLine(painter, rest, texts.product(holding));
            paintLastLine(painter, rest, weight);
        }
        paintBar(painter, rest.adjusted(0.0, Px(2), 0.0, -Px(4)), holding);
    }

private:
    void paintFrame(QPainter& painter) const
    {
        QPen pen(theme().border, 1.5);
        if (m_session.sender() == m_worker) {
            pen = QPen(theme().primary, 5.0);
        } else if (hasFocus()) {
            pen = QPen(theme().ink, 2.5);
        }
        painter.setPen(pen);
        painter.setBrush(theme().background);
        painter.drawRoundedRect(QRectF(rect()).adjusted(3.0, 3.0, -3.0, -3.0), 10.0, 10.0);
    }

    /// Takes a line from the bottom of \p rest for \p text, which shrinks to fit.
    static void paintLastLine(QPainter& painter, QRectF& rest, const QString& text)
    {
        QFont font = uiFont(19);
        const double width = QFontMetricsF(font).horizontalAdvance(text);
        if (width > rest.width()) {
            font.setPixelSize(std::max(1, int(font.pixelSize() * rest.width() / width)));
        }
        rest.setBottom(rest.bottom() - kCardLineHeight);
        painter.setFont(font);
        painter.drawText(QRectF(rest.bottomLeft(), QSizeF(rest.width(), kCardLineHeight)), Qt::AlignCenter, text);
    }

    void paintBar(QPainter& painter, const QRectF& area, const GossipByHand::Holding& holding) const
    {
        // An average never leaves the range of the first numbers, so all cards keep this scale.
        const GossipByHand& gossip = m_session.gossip();
        const auto [lowest, highest] = std::ranges::minmax(gossip.start(), {}, &GossipByHand::Holding::value);
        const double bottom = std::min(0.0, double(lowest.value));
        const double span = std::max(std::max(0.0, double(highest.value)) - bottom, 0.01);
        const auto yOf = [&](double value) { return area.bottom() - area.height() * (value - bottom) / span; };

        const double width = std::max(1.0, area.width() * holding.weight.value() / GossipByHand::kWorkers);
        const QRectF bar(QPointF(area.center().x() - width / 2.0, yOf(double(holding.value))),
                         QPointF(area.center().x() + width / 2.0, yOf(0.0)));
        painter.fillRect(bar.normalized(), theme().primary);
        painter.setPen(QPen(theme().border, 1.5));
        painter.drawLine(QLineF(area.left(), yOf(0.0), area.right(), yOf(0.0)));
        painter.setPen(QPen(theme().ink, 2.0, Qt::DashLine));
        painter.drawLine(QLineF(area.left(), yOf(gossip.trueMean()), area.right(), yOf(gossip.trueMean())));
    }

    const ByHandSession& m_session;
    std::size_t m_worker;
};

/// Draws the head of an arrow that comes from \p from and ends at \p tip.
void paintArrowHead(QPainter& painter, const QPointF& from, const QPointF& tip)
{
    QLineF barb(tip, from);
    barb.setLength(Px(15));
    const double angle = barb.angle();
    for (const double spread : {-28.0, 28.0}) {
        barb.setAngle(angle + spread);
        painter.drawLine(barb);
    }
}

}  // namespace

ByHandBoard::ByHandBoard(ByHandSession& session) : m_session(session)
{
    auto* grid = new QGridLayout(this);
    grid->setHorizontalSpacing(14);
    grid->setVerticalSpacing(2);
    for (std::size_t worker = 0; worker < m_cards.size(); ++worker) {
        const QString name = ByHandTexts::workerName(worker);
        m_cards[worker] = new ByHandCard(session, worker);
        m_cards[worker]->setAccessibleName(tr("Worker %1").arg(name));
        grid->addWidget(m_cards[worker], 0, int(worker));
        grid->setColumnStretch(int(worker), 1);
        const auto pick = [this, worker] { m_session.pick(worker); };
        connect(m_cards[worker], &QAbstractButton::clicked, this, pick);
        auto* key = new QShortcut(QKeySequence(name), this);
        key->setAutoRepeat(false);
        connect(key, &QShortcut::activated, this, pick);
    }
    // The fields are made after all cards, so that Tab goes from card to card.
    for (std::size_t worker = 0; worker < m_fields.size(); ++worker) {
        m_fields[worker] = new QLineEdit;
        m_fields[worker]->setAccessibleName(tr("First number of %1").arg(ByHandTexts::workerName(worker)));
        m_fields[worker]->setAlignment(Qt::AlignRight);
        auto* label = new QLabel(tr("Starts with"));
        setRole(label, "muted");
        auto* row = new QHBoxLayout;
        row->setContentsMargins(4, 0, 4, 0);
        row->setSpacing(8);
        row->addWidget(label);
        row->addWidget(m_fields[worker], 1);
        grid->addLayout(row, 1, int(worker));
        connect(m_fields[worker], &QLineEdit::editingFinished, this, [this, worker] { takeTypedValue(worker); });
        // The letters pick workers again only once the focus has left the field.
        connect(m_fields[worker], &QLineEdit::returnPressed, this, [this] { setFocus(); });
    }
    connect(&session, &ByHandSession::changed, this, &ByHandBoard::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ByHandBoard::refresh);
    refresh();
}

void ByHandBoard::takeTypedValue(std::size_t worker)
{
    QLineEdit* field = m_fields[worker];
    if (!field->isModified()) {
        return;
    }
    field->setModified(false);
    const std::optional<double> value = parseTypedNumber(field->text().replace(u'−', u'-'));
    if (value && std::abs(*value) <= GossipByHand::kMaxValue) {
        m_session.setStartValue(worker, *value);
        return;
    }
    refresh();
    Q_EMIT refused(tr("Type a number from −%1 to %1.").arg(fixedText(GossipByHand::kMaxValue, 0)));
}

void ByHandBoard::refresh()
{
    const ByHandTexts texts(m_session);
    const GossipByHand& gossip = m_session.gossip();
    layout()->setContentsMargins(0, kArrowLaneHeight.rounded(), 0, 0);
    for (std::size_t worker = 0; worker < m_cards.size(); ++worker) {
        m_cards[worker]->setAccessibleDescription(texts.number(double(gossip.holdings()[worker].value)));
        m_cards[worker]->update();
        const QString first = texts.number(double(gossip.start()[worker].value));
        if (!m_fields[worker]->isModified() && m_fields[worker]->text() != first) {
            m_fields[worker]->setText(first);
        }
    }
    update();
}

void ByHandBoard::paintEvent(QPaintEvent*)
{
    if (m_session.sender()) {
        return;
    }
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const GossipByHand::Move& move : m_session.gossip().movesOfLastTurn()) {
        paintMessage(painter, move);
    }
}

void ByHandBoard::paintMessage(QPainter& painter, const GossipByHand::Move& move) const
{
    // An arrow leaves and arrives off center, on the side of the other worker, so that arrows rarely share an end.
    const double distance = double(move.to) - double(move.from);
    const auto topOf = [this](std::size_t worker, double shift) {
        const QRectF card = m_cards[worker]->geometry();
        return QPointF(card.center().x() + shift * card.width(), card.top());
    };
    const double shift = (move.to > move.from ? 0.25 : -0.15) / std::abs(distance);
    const QPointF start = topOf(move.from, shift);
    const QPointF end = topOf(move.to, -shift);
    const double rise = kArrowLaneHeight * (0.75 + 0.15 * std::abs(distance));
    const QPointF aboveStart = start + QPointF((end.x() - start.x()) * 0.08, -rise);
    const QPointF aboveEnd = end + QPointF((start.x() - end.x()) * 0.08, -rise);
    QPainterPath path(start);
    path.cubicTo(aboveStart, aboveEnd, end);

    const Qt::PenStyle style = move.isLost ? Qt::DotLine : Qt::SolidLine;
    painter.setPen(QPen(move.isLost ? theme().failed : theme().primary, Px(4), style, Qt::RoundCap));
    painter.drawPath(path);
    if (!move.isLost) {
        paintArrowHead(painter, aboveEnd, end);
    }
    if (m_session.gossip().rule() == GossipByHand::Rule::average) {
        paintArrowHead(painter, aboveStart, start);
    }
}

}  // namespace gossip::ui

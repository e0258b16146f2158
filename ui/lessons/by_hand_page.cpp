// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lessons/by_hand_page.h"

#include "ui/common/display_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lessons/by_hand_board.h"
#include "ui/lessons/by_hand_texts.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QSlider>

#include <cmath>

namespace gossip::ui {

namespace {

constexpr Px kTotalsWidth(190);
constexpr Px kProbabilitySliderWidth(160);

QLabel* makeByHandLine(Qt::Alignment alignment)
{
    QLabel* label = makeRoleLabel({}, nullptr);
    label->setTextFormat(Qt::PlainText);
    label->setAlignment(alignment);
    return label;
}

/// The label keeps its height whatever it says, so that the workers do not move away from under the pointer.
void showInLines(QLabel* label, const QString& text, const QFont& font, int lines)
{
    label->setFont(font);
    label->setFixedHeight(lines * QFontMetrics(font).lineSpacing() + 2);
    label->setText(text);
}

void shrinkToOneLine(QLabel* label)
{
    QFont font = label->font();
    while (font.pixelSize() > 1 && QFontMetrics(font).horizontalAdvance(label->text()) >= label->width()) {
        font.setPixelSize(font.pixelSize() - 1);
    }
    label->setFont(font);
}

}  // namespace

ByHandPage::ByHandPage(ByHandSession& session)
    : m_session(session),
      m_title(new QLabel(tr("Gossip by hand"))),
      m_steps(new QButtonGroup(this)),
      m_task(makeByHandLine(Qt::AlignLeft | Qt::AlignTop)),
      m_action(makeByHandLine(Qt::AlignCenter)),
      m_arithmetic(makeByHandLine(Qt::AlignCenter)),
      m_effect(makeByHandLine(Qt::AlignCenter)),
      m_undo(new QPushButton(tr("Undo"))),
      m_startAgain(new QPushButton(tr("Start again"))),
      m_drop(new QCheckBox(tr("Drop the next message"))),
      m_play(new QPushButton),
      m_probability(new QSlider(Qt::Horizontal)),
      m_probabilityText(new QLabel),
      m_count(new QLabel),
      m_next(new QPushButton)
{
    setRole(this, "sheet");
    auto* board = new ByHandBoard(session);
    setFocusProxy(board);  // The keys of the workers work at once, and Tab goes to the first of them.
    auto* middle = new QHBoxLayout;
    middle->setSpacing(24);
    middle->addWidget(board, 1);
    middle->addLayout(makeTotals());

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(32, 8, 32, 10);
    column->setSpacing(0);
    column->addLayout(makeHeadingRow());
    column->addSpacing(4);
    column->addWidget(m_task);
    column->addLayout(middle, 1);
    column->addSpacing(6);
    column->addWidget(m_action);
    column->addWidget(m_arithmetic);
    column->addWidget(m_effect);
    column->addSpacing(6);
    column->addLayout(makeControls());

    connect(board, &ByHandBoard::refused, this, [this](const QString& reason) {
        setRole(m_action, "error");
        m_action->setText(reason);
    });
    connect(&session, &ByHandSession::changed, this, &ByHandPage::refresh);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &ByHandPage::refresh);
    refresh();
}

QLayout* ByHandPage::makeHeadingRow()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_title, 1);
    for (int index = 0; index <= int(ByHandSession::Step::chance); ++index) {
        const QString name = ByHandTexts::stepName(ByHandSession::Step(index));
        auto* step = new QPushButton(QStringLiteral("%1  %2").arg(index + 1).arg(name));
        setRole(step, "step");
        step->setCheckable(true);
        step->setAccessibleName(name);
        step->setShortcut(QKeySequence(QStringLiteral("Alt+%1").arg(index + 1)));
        m_steps->addButton(step, index);
        row->addWidget(step);
    }
    auto* leave = new QPushButton(tr("Leave lesson"));
    row->addWidget(leave);
    connect(m_steps, &QButtonGroup::idClicked, this, [this](int index) { m_session.goTo(ByHandSession::Step(index)); });
    connect(leave, &QPushButton::clicked, &m_session, &ByHandSession::close);
    return row;
}

QLayout* ByHandPage::makeTotals()
{
    auto* column = new QVBoxLayout;
    column->setSpacing(0);
    column->addStretch(1);
    for (Total& total : m_totals) {
        total = {new QLabel, new QLabel};
        setRole(total.title, "muted");
        column->addWidget(total.title);
        column->addWidget(total.value);
    }
    column->addStretch(1);
    return column;
}

QLayout* ByHandPage::makeControls()
{
    m_undo->setShortcut(QKeySequence::Undo);
    m_probability->setRange(0, 100);
    m_probability->setSingleStep(5);
    m_probability->setAccessibleName(tr("Gossip probability"));
    setRole(m_count, "muted");
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    for (QWidget* control :
         std::initializer_list<QWidget*>{m_undo, m_startAgain, m_play, m_drop, m_probability, m_probabilityText}) {
        row->addWidget(control);
    }
    row->addStretch(1);
    row->addWidget(m_count);
    row->addWidget(m_next);
    connect(m_undo, &QPushButton::clicked, &m_session, &ByHandSession::undo);
    connect(m_startAgain, &QPushButton::clicked, &m_session, &ByHandSession::startAgain);
    connect(m_play, &QPushButton::clicked, this, [this] { m_session.setPlaying(!m_session.isPlaying()); });
    connect(m_drop, &QCheckBox::clicked, &m_session, &ByHandSession::setDropsNext);
    connect(m_probability, &QSlider::valueChanged, this,
            [this](int percent) { m_session.setProbability(percent / 100.0); });
    connect(m_next, &QPushButton::clicked, this, &ByHandPage::goOn);
    return row;
}

void ByHandPage::goOn()
{
    if (m_session.step() == ByHandSession::Step::chance) {
        Q_EMIT modelsRequested();
    } else {
        m_session.goTo(ByHandSession::Step(int(m_session.step()) + 1));
    }
}

void ByHandPage::resizeEvent(QResizeEvent*)
{
    refreshTexts();
}

void ByHandPage::hideEvent(QHideEvent*)
{
    if (m_session.isPlaying()) {
        m_session.setPlaying(false);
    }
}

void ByHandPage::refresh()
{
    m_title->setFont(uiFont(20, true));
    m_steps->button(int(m_session.step()))->setChecked(true);
    refreshTexts();
    refreshTotals();
    refreshControls();
}

void ByHandPage::refreshTexts()
{
    const ByHandTexts texts(m_session);
    const QString conclusion = texts.conclusion();
    const bool isDone = !conclusion.isEmpty();
    showInLines(m_task, isDone ? conclusion : texts.task(), uiFont(20, isDone), 3);
    const ByHandTexts::Account account = texts.account();
    setRole(m_action, "");
    showInLines(m_action, account.action, uiFont(20), 1);
    showInLines(m_arithmetic, account.arithmetic, uiFont(34, true), 1);
    shrinkToOneLine(m_arithmetic);
    showInLines(m_effect, account.effect, uiFont(20), 1);
}

void ByHandPage::refreshTotals()
{
    const ByHandTexts texts(m_session);
    const GossipByHand& gossip = m_session.gossip();
    const auto show = [](const Total& total, const QString& title, const QString& value, bool hasChanged) {
        total.title->setFont(uiFont(18));
        total.title->setFixedWidth(kTotalsWidth.rounded());
        total.title->setText(title);
        setRole(total.value, hasChanged ? "error" : "");
        total.value->setFont(uiFont(36, true));
        total.value->setAccessibleName(title);
        total.value->setText(value);
    };
    const bool hasWeights = gossip.rule() == GossipByHand::Rule::weightedPush;
    const double sum = gossip.sumOf(gossip.holdings());
    show(m_totals[0], hasWeights ? tr("Weighted sum") : tr("Sum"), texts.number(sum),
         sum != gossip.sumOf(gossip.start()));
    show(m_totals[1], tr("Total weight"), numberText(gossip.totalWeight(), 3), gossip.hasLostMessage());
    show(m_totals[2], tr("True mean (dashed)"), texts.number(gossip.trueMean()), false);
    m_totals[1].title->setVisible(hasWeights);
    m_totals[1].value->setVisible(hasWeights);
}

void ByHandPage::refreshControls()
{
    const ByHandSession::Step step = m_session.step();
    const GossipByHand& gossip = m_session.gossip();
    const bool isByChance = step == ByHandSession::Step::chance;
    const bool isDone = gossip.turns() > 0 && gossip.agreedValue();
    m_drop->setVisible(step == ByHandSession::Step::weights);
    m_drop->setChecked(m_session.dropsNext());

    // Pushes only come ever closer, so it would take dozens of clicks to make the numbers equal.
    m_play->setVisible(step != ByHandSession::Step::average);
    if (m_session.isPlaying()) {
        m_play->setText(tr("Pause"));
    } else {
        m_play->setText(isByChance ? tr("Start") : tr("Push until they agree"));
    }
    setRole(m_play, isByChance && !isDone ? "primary" : "");
    const QSignalBlocker blocker(m_probability);
    m_probability->setValue(int(std::lround(100.0 * m_session.probability())));
    m_probability->setFixedWidth(kProbabilitySliderWidth.rounded());
    m_probability->setVisible(isByChance);
    m_probabilityText->setText(tr("Gossip probability %1").arg(percentText(m_session.probability(), 0)));
    m_probabilityText->setVisible(isByChance);

    m_count->setText(isByChance ? tr("Ticks: %1 · Messages: %2").arg(gossip.turns()).arg(gossip.moves().size())
                                : tr("Moves: %1").arg(gossip.turns()));
    m_next->setText(isByChance ? tr("Now with models") : tr("Next"));
    setRole(m_next, isDone ? "primary" : "");
    for (QWidget* control :
         std::initializer_list<QWidget*>{m_undo, m_startAgain, m_play, m_drop, m_probabilityText, m_count, m_next}) {
        control->setFont(uiFont(16));
    }
}

}  // namespace gossip::ui

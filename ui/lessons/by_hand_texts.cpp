// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lessons/by_hand_texts.h"

#include "ui/common/display_text.h"

#include <QLocale>
#include <algorithm>
#include <cmath>

namespace gossip::ui {

using ByHandStep = ByHandSession::Step;

QString ByHandTexts::stepName(ByHandStep step)
{
    switch (step) {
    case ByHandStep::average:
        return tr("Two average");
    case ByHandStep::push:
        return tr("One way");
    case ByHandStep::weights:
        return tr("Weights");
    case ByHandStep::chance:
        break;
    }
    return tr("Chance");
}

QString ByHandTexts::workerName(std::size_t worker)
{
    return QChar(char16_t(u'A' + worker));
}

QString ByHandTexts::weight(const SumWeight& weight)
{
    return numberText(weight.value(), 3);
}

QString ByHandTexts::number(double value) const
{
    return numberText(m_gossip.rounded(value), 7).replace(u'-', u'−');
}

QString ByHandTexts::operand(double value) const
{
    return m_gossip.rounded(value) < 0.0 ? QString(u'(' + number(value) + u')') : number(value);
}

/// Returns the end of an equation. It has an equals sign only if neither \p value nor an operand is shown rounded.
QString ByHandTexts::result(double value, std::initializer_list<GossipByHand::Holding> operands) const
{
    const auto isShownExactly = [this](double each) {
        return std::abs(each - m_gossip.rounded(each)) <= 1e-6 * std::abs(each);
    };
    const auto isHoldingExact = [&](const GossipByHand::Holding& each) {
        return isShownExactly(double(each.value)) && QLocale().toDouble(weight(each.weight)) == each.weight.value();
    };
    const bool isExact = isShownExactly(value) && std::ranges::all_of(operands, isHoldingExact);
    return (isExact ? QStringLiteral(" = ") : QStringLiteral(" ≈ ")) + number(value);
}

QString ByHandTexts::product(const GossipByHand::Holding& holding) const
{
    return QStringLiteral("%1 × %2").arg(weight(holding.weight), operand(double(holding.value))) +
           result(holding.weighted(), {holding});
}

QString ByHandTexts::task() const
{
    switch (m_session.step()) {
    case ByHandStep::average:
        return tr(
            "Four workers, each a computer, hold one number each. All want to know the mean of the four, but no one "
            "collects the numbers. They can only talk in pairs, and that is called gossip. Click two workers, and "
            "both take their average. Can you make all four equal in four moves?");
    case ByHandStep::push:
        return tr(
            "To average, a worker must wait for the other’s reply. A push needs none: the sender sends its number, "
            "and only the receiver takes the average. Click a sender and then a receiver, and watch the sum. Do "
            "they still find the true mean?");
    case ByHandStep::weights:
        return tr("Weights repair the push. A weight says how much a number counts, and a push carries half of the "
                  "sender’s. The receiver adds up weight × number of both, divides by the two weights together, and "
                  "keeps them. Push D to A, and watch weight × number, the area of each bar.");
    case ByHandStep::chance:
        break;
    }
    return tr("In a real network, no one chooses the pairs. At each tick of the clock, every worker decides by chance "
              "whether to push, and to whom. The gossip probability says how often it does. Click Start, and move the "
              "slider.");
}

QString ByHandTexts::conclusion() const
{
    const std::optional<double> value = m_gossip.agreedValue();
    if (!value || m_gossip.turns() == 0) {
        return {};
    }
    const QString agreed = number(*value);
    const QString mean = number(m_gossip.trueMean());
    const QString sum = number(m_gossip.sumOf(m_gossip.holdings()));
    if (m_session.step() == ByHandStep::average) {
        return tr("All hold %1, the true mean. What one worker gains, the other loses, so the sum is still %2. Four "
                  "equal "
                  "numbers with that sum can only be the true mean.")
            .arg(agreed, sum);
    }
    if (m_session.step() == ByHandStep::push && m_gossip.agreesOnTrueMean()) {
        return tr("All hold %1, the true mean, but only by luck: a push can change the sum. Start again, and push in "
                  "another order.")
            .arg(agreed);
    }
    if (m_session.step() == ByHandStep::push) {
        return tr("All hold %1, but the true mean is %2. The receiver changes and the sender does not, so nothing "
                  "makes up "
                  "for the change, and the sum drifts. Whoever sends most, and earliest, counts too much.")
            .arg(agreed, mean);
    }
    if (m_gossip.hasLostMessage()) {
        return tr("All hold %1, and the true mean is %2. A dropped message takes its weight and its part of the "
                  "weighted "
                  "sum with it. The workers find the mean of what is left: %3 ÷ %4.")
            .arg(agreed, mean, sum, numberText(m_gossip.totalWeight(), 3));
    }
    if (m_session.step() == ByHandStep::weights) {
        return tr("All hold %1, the true mean, without a single reply. The sender gives up exactly what the receiver "
                  "gets, "
                  "so the weighted sum stays %2 and the total weight 4. This rule is called GoSGD. Now start again, "
                  "and "
                  "drop a message.")
            .arg(agreed, sum);
    }
    return tr("All hold %1, the true mean, although no one was in charge. A higher probability needs fewer ticks, but "
              "sends more at each. A model that learns from data is just a long list of numbers, and gossip averages "
              "each of them in the same way.")
        .arg(agreed);
}

QString ByHandTexts::prompt() const
{
    const std::optional<std::size_t> sender = m_session.sender();
    if (m_session.step() == ByHandStep::average) {
        return sender ? tr("Who averages with %1?").arg(workerName(*sender))
                      : tr("Click two workers, or press two of the keys A, B, C and D.");
    }
    if (sender) {
        return tr("To whom does %1 push?").arg(workerName(*sender));
    }
    if (m_session.step() != ByHandStep::chance) {
        return tr("Click the sender first, and then the receiver.");
    }
    return m_gossip.turns() > 0 ? tr("No one has pushed at this tick.") : QString();
}

ByHandTexts::Account ByHandTexts::account() const
{
    const std::span<const Move> moves = m_gossip.movesOfLastTurn();
    if (moves.empty() || m_session.sender()) {
        return {prompt()};
    }
    switch (m_gossip.rule()) {
    case GossipByHand::Rule::average:
        return accountOfAverage(moves.back());
    case GossipByHand::Rule::push:
        return accountOfPush(moves.back());
    case GossipByHand::Rule::weightedPush:
        break;
    }
    return accountOfWeightedPush(moves.back());
}

QString ByHandTexts::plainAverage(const Move& move) const
{
    const GossipByHand::Holding& own = move.before[move.to];
    const GossipByHand::Holding& sent = move.before[move.from];
    return QStringLiteral("(%1 + %2) ÷ 2").arg(number(double(sent.value)), operand(double(own.value))) +
           result(double(move.after[move.to].value), {own, sent});
}

/// Says what passes between the two workers under a rule that keeps the sum.
QString ByHandTexts::gainAndLoss(const Move& move) const
{
    const double gain = move.after[move.to].weighted() - move.before[move.to].weighted();
    const std::size_t gainer = gain < 0.0 ? move.from : move.to;
    const std::size_t loser = gain < 0.0 ? move.to : move.from;
    return tr("%1 gains %3 and %2 loses %3").arg(workerName(gainer), workerName(loser), number(std::abs(gain)));
}

ByHandTexts::Account ByHandTexts::accountOfAverage(const Move& move) const
{
    return {tr("%1 and %2 both take their average.").arg(workerName(move.from), workerName(move.to)),
            plainAverage(move),
            tr("%1, so the sum stays %2.").arg(gainAndLoss(move), number(m_gossip.sumOf(move.after)))};
}

ByHandTexts::Account ByHandTexts::accountOfPush(const Move& move) const
{
    const QString sender = workerName(move.from);
    const QString receiver = workerName(move.to);
    const QString before = number(m_gossip.sumOf(move.before));
    const QString after = number(m_gossip.sumOf(move.after));
    const QString effect =
        before == after
            ? tr("The two numbers were already alike, so the sum stays %1.").arg(after)
            : tr("%1 changes and %2 does not, so the sum goes from %3 to %4.").arg(receiver, sender, before, after);
    return {tr("%1 pushes its number to %2, which takes the average.").arg(sender, receiver), plainAverage(move),
            effect};
}

ByHandTexts::Account ByHandTexts::accountOfWeightedPush(const Move& move) const
{
    const GossipByHand::Holding& own = move.before[move.to];
    const GossipByHand::Holding& sent = move.after[move.from];  // The sender keeps as much as it sends.
    const QString action =
        tr("%1 pushes its number %3 to %2, with half of its weight: %4.")
            .arg(workerName(move.from), workerName(move.to), number(double(sent.value)), weight(sent.weight));
    const QString sum = number(m_gossip.sumOf(move.after));
    if (move.isLost) {
        return {action, tr("Lost: %1").arg(product(sent)),
                tr("The message never arrives, so the weighted sum is now %1, and the total weight %2.")
                    .arg(sum, numberText(m_gossip.totalWeight(), 3))};
    }
    const QString average =
        QStringLiteral("(%1 × %2 + %3 × %4) ÷ (%1 + %3)")
            .arg(weight(own.weight), operand(double(own.value)), weight(sent.weight), operand(double(sent.value)));
    return {action, average + result(double(move.after[move.to].value), {own, sent}),
            tr("In weight × number, %1, so the weighted sum stays %2.").arg(gainAndLoss(move), sum)};
}

}  // namespace gossip::ui

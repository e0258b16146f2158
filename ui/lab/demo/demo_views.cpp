// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/demo/demo_views.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "ui/common/display_text.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/charts/timeline.h"
#include "ui/lab/session/run_texts.h"

#include <QGridLayout>
#include <QLabel>

namespace gossip::ui {

namespace {

QLabel* makeDemoLabel()
{
    auto* label = new QLabel;
    label->setTextFormat(Qt::RichText);
    label->setWordWrap(true);
    label->setAlignment(Qt::AlignTop);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    return label;
}

/// Returns one paragraph. Muted text is regular, and all other text is bold.
QString demoLine(const QString& text, double size, const QColor& color = theme().muted)
{
    return QStringLiteral("<div style='font-size:%1px; color:%2; font-weight:%3'>%4</div>")
        .arg(QString::number(Px(size).rounded()), color.name(), QString::number(color == theme().muted ? 400 : 700),
             text);
}

/// Returns the time and the traffic to the target.
std::array<QString, 2> spentOnTarget(const LabRun& run)
{
    const std::optional<Transfer> spent = run.toTarget();
    if (!spent) {
        return {RaceCard::tr("not reached"), RaceCard::tr("not reached")};
    }
    return {RunTexts::evaluationTime(run, spent->seconds), byteCountText(spent->bytes)};
}

}  // namespace

RaceCard::RaceCard(QWidget* parent)
    : QFrame(parent),
      m_title(makeDemoLabel()),
      m_timeline(new Timeline(Timeline::Size::large))
{
    setRole(this, "panel");
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(20, 10, 20, 8);
    grid->addWidget(m_title, 0, 0, 1, 3);
    grid->addWidget(m_timeline, 1, 0, 1, 3);
    for (std::size_t i = 0; i < m_numbers.size(); ++i) {
        grid->addWidget(m_numbers[i] = makeDemoLabel(), 2, int(i));
    }
}

QString RaceCard::sideOf(const LabRun& run)
{
    return isGossip(run.scenario.protocol.id) ? tr("Gossip") : tr("Synchronous");
}

void RaceCard::showRun(const LabRunPtr& run)
{
    const QColor color = curveColor(run->color);
    const QString target = compactPercentText(run->scenario.effectiveTargetAccuracy());
    const RunStatus& status = run->latest().status;
    const bool isThere = run->toTarget().has_value();
    const auto [time, traffic] =
        isThere ? spentOnTarget(*run)
                : std::array{tr("%1 s").arg(fixedText(status.timeS, 1)), byteCountText(status.bytesSent)};
    m_title->setText(demoLine(RunTexts::protocolName(run->scenario.protocol.id), 22, color));
    m_timeline->setRuns({run});
    m_numbers[0]->setText(demoLine(time, 32, color) +
                          demoLine((isThere ? tr("to reach %1") : tr("and still below %1")).arg(target), 15));
    m_numbers[1]->setText(demoLine(percentText(run->shareWaited(), 0), 32, color) +
                          demoLine(tr("waiting since the start"), 15));
    m_numbers[2]->setText(demoLine(traffic, 32, color) +
                          demoLine(isThere ? tr("sent to reach %1").arg(target) : tr("sent so far"), 15));
}

DemoResultView::DemoResultView(QWidget* parent) : QWidget(parent), m_needs(makeDemoLabel())
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSpacing(22);
    for (std::size_t i = 0; i < m_answers.size(); ++i) {
        auto* card = new QFrame;
        setRole(card, "panel");
        (new QGridLayout(card))->addWidget(m_answers[i] = makeDemoLabel());
        card->layout()->setContentsMargins(24, 20, 24, 12);
        grid->addWidget(card, 0, int(i));
        grid->setColumnStretch(int(i), 1);
    }
    grid->addWidget(m_needs, 1, 0, 1, 3);
    grid->setRowStretch(0, 5);
    grid->setRowStretch(1, 2);
}

void DemoResultView::refresh(const DemoSession& demo)
{
    const auto answer = [](const QString& own, const QString& other, const QString& note) {
        return demoLine(own, 72, theme().primary) + demoLine(other, 26, theme().ink) +
               demoLine(QStringLiteral("<br>") + note, 21);
    };
    std::array<QString, 3> answers;
    answers.fill(demoLine(tr("Still training…"), 18));
    if (const auto alone = demo.errors(DemoRun::alone), together = demo.errors(DemoRun::together); alone && together) {
        answers[0] = answer(percentText(together->missed), tr("Alone: %1").arg(percentText(alone->missed)),
                            tr("After the same number of steps. False alarms: %1, and %2 alone.")
                                .arg(percentText(together->falseAlarms), percentText(alone->falseAlarms)));
    }
    const std::vector<LabRunPtr>& bad = demo.decided(DemoRun::badRace);
    const std::vector<LabRunPtr>& good = demo.decided(DemoRun::goodRace);
    for (std::size_t i = 0; i < 2 && !bad.empty(); ++i) {
        QString note = i == 0 ? tr("Simulated, on the bad network.")
                              : tr("Gossip sends only the largest changes, which synchronous training could do too.");
        if (i == 0 && !good.empty()) {
            note += QStringLiteral("<br>") + tr("On the good one: %1, and %2 synchronously.")
                                                 .arg(spentOnTarget(*good[0])[0], spentOnTarget(*good[1])[0]);
        }
        answers[i + 1] = answer(spentOnTarget(*bad[0])[i], tr("Synchronous: %1").arg(spentOnTarget(*bad[1])[i]), note);
    }
    const QString target = compactPercentText(demo.target());
    const std::array titles = {tr("Missed defects"), tr("Time to %1 accuracy").arg(target),
                               tr("Traffic to %1 accuracy").arg(target)};
    for (std::size_t i = 0; i < answers.size(); ++i) {
        m_answers[i]->setText(demoLine(titles[i], 24, theme().ink) + answers[i]);
    }
    m_needs->setText(demoLine(tr("What it takes to start"), 24, theme().ink) +
                     demoLine(tr("One existing PC per factory, without a GPU."), 22) +
                     demoLine(tr("No server. If a link fails, the others go on."), 22) +
                     demoLine(tr("The images stay in their factory. Only what the models learn is sent."), 22));
}

}  // namespace gossip::ui

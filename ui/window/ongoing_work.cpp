// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/window/ongoing_work.h"

#include <QDir>
#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

OngoingWork::OngoingWork(Lab* lab, RaceLab* race, SweepLab* search, QWidget* window)
    : QObject(window),
      m_lab(lab),
      m_race(race),
      m_search(search),
      m_window(window)
{
    // Not at once: others still have to hear of the end.
    connect(m_lab->run(), &RunSession::phaseChanged, this, &OngoingWork::look, Qt::QueuedConnection);
    connect(m_race, &RaceLab::phaseChanged, this, &OngoingWork::look, Qt::QueuedConnection);
    connect(m_search, &SweepLab::phaseChanged, this, &OngoingWork::look, Qt::QueuedConnection);
}

void OngoingWork::look()
{
    if (m_next && !m_lab->run()->isActive()) {
        std::exchange(m_next, nullptr)();
    }
    if (!isActive()) {
        Q_EMIT ended();
    }
}

bool OngoingWork::mayEnd(const QString& wish) const
{
    if (m_lab->run()->isUnderWay()) {
        return ask(m_lab->run()->isShared() ? tr("End the recording here? The other PCs go on with the run.")
                                            : tr("A run is going on. End it?"),
                   m_lab->run()->folder(), wish, tr("Keep running"));
    }
    if (m_race->phase() == RaceLab::Phase::racing) {
        return ask(tr("A race is going on. End it?"), QString::fromStdString(m_race->options().folder), wish,
                   tr("Keep racing"));
    }
    if (m_search->phase() == SweepLab::Phase::running || m_search->phase() == SweepLab::Phase::paused) {
        return ask(tr("A search is going on. End it?"), m_search->folder(), wish, tr("Keep searching"));
    }
    return true;
}

bool OngoingWork::ask(const QString& sentence, const QString& folder, const QString& wish, const QString& keep) const
{
    QMessageBox box(QMessageBox::Question, tr("Gossip Lab"), sentence, QMessageBox::NoButton, m_window);
    box.setInformativeText(
        tr("What it has done so far stays in its folder:\n%1").arg(QDir::toNativeSeparators(folder)));
    const QPushButton* yes = box.addButton(wish, QMessageBox::DestructiveRole);
    QPushButton* no = box.addButton(keep, QMessageBox::RejectRole);
    box.setDefaultButton(no);
    box.exec();  // the run goes on meanwhile
    return box.clickedButton() == yes;
}

void OngoingWork::end()
{
    m_lab->run()->leave();
    m_race->stop();
    m_search->stop();
}

void OngoingWork::makeRoomForRun(const QString& wish, const std::function<void()>& then)
{
    if (m_lab->run()->isUnderWay() && !mayEnd(wish)) {
        return;
    }
    if (!m_lab->run()->isActive()) {  // perhaps it ended while the person thought
        return then();
    }
    m_next = then;
    m_lab->run()->leave();
}

}  // namespace gossip::ui

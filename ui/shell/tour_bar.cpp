// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/tour_bar.h"

#include "ui/common/explain_control.h"
#include "ui/common/language.h"
#include "ui/common/theme/role.h"
#include "ui/common/theme/spotlight.h"
#include "ui/common/theme/theme.h"

#include <QGridLayout>

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

struct TourStepInfo {
    const char* control;
    const char* heading;
    const char* text;
};

constexpr std::array<TourStepInfo, 4> kTourSteps = {{
    {"start", QT_TRANSLATE_NOOP("gossip::ui::TourBar", "A first look, 1/3: start the run"),
     QT_TRANSLATE_NOOP("gossip::ui::TourBar", "Two plants each have pictures of only half of ten kinds of clothing. "
                                              "Can their machines learn all ten? Press the blue button, or F5.")},
    {"accuracyChart", QT_TRANSLATE_NOOP("gossip::ui::TourBar", "A first look, 2/3: they learn from each other"),
     QT_TRANSLATE_NOOP("gossip::ui::TourBar", "Each dot is a model, not an image, but can reveal data (no differential "
                                              "privacy). When the lines pass the limit of one plant, press [Next].")},
    {"cut", QT_TRANSLATE_NOOP("gossip::ui::TourBar", "A first look, 3/3: cut the line"),
     QT_TRANSLATE_NOOP("gossip::ui::TourBar", "What if the network between the plants fails? Try it: press the button "
                                              "with the ring around it, below the map.")},
    {"restore", QT_TRANSLATE_NOOP("gossip::ui::TourBar", "You have cut the line, and nobody waits"),
     QT_TRANSLATE_NOOP(
         "gossip::ui::TourBar",
         "Each plant learns on by itself and forgets what only the other knows. [Restore all] joins them again.")},
}};

}  // namespace

TourBar::TourBar(Workspace* workspace, QWidget* container)
    : QFrame(container),
      m_workspace(workspace),
      m_spotlight(new Spotlight(container)),
      m_heading(new QLabel(this)),
      m_text(new QLabel(this)),
      m_next(new QPushButton(this)),
      m_leave(new QPushButton(this))
{
    setRole(this, "offer");
    setRole(m_leave, "quiet");
    m_spotlight->setObjectName(QStringLiteral("tourLight"));
    m_next->setObjectName(QStringLiteral("tourNext"));
    m_leave->setObjectName(QStringLiteral("tourClose"));
    m_text->setWordWrap(true);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(14, 4, 8, 4);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(0, 1);
    grid->addWidget(m_heading, 0, 0);
    grid->addWidget(m_text, 1, 0);
    grid->addWidget(m_next, 0, 1, 2, 1);
    grid->addWidget(m_leave, 0, 2, 2, 1);
    connect(m_leave, &QPushButton::clicked, this, &TourBar::dismiss);
    connect(m_next, &QPushButton::clicked, this, [this] {
        Q_EMIT pageRequested(m_step == Step::done ? Page::learn : Page::run);
        m_step == Step::done ? dismiss() : goTo(Step::cut);
    });
    connect(workspace->run(), &RunSession::phaseChanged, this, &TourBar::syncWithRun);
    connect(workspace->run(), &RunSession::updated, this, &TourBar::syncWithRun);
    connect(workspace->document(), &ScenarioDocument::changed, this,
            &TourBar::dismiss);  // The tour's texts describe the unmodified example.
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &TourBar::refresh);
    onLanguageChange(this, [this] { refresh(); });
    refresh();
    hide();
}

void TourBar::begin()
{
    show();
    Q_EMIT pageRequested(Page::run);
    goTo(Step::start);
}

void TourBar::dismiss()
{
    m_spotlight->turnOff();
    hide();
}

void TourBar::syncWithRun()
{
    if (isHidden()) {
        return;
    }
    const RunSession& run = *m_workspace->run();
    const auto& faults = run.latest().status.faults;
    const bool isCut = run.isInProgress() && faults && faults->isPartitioned();
    if (m_step == Step::done && !isCut) {
        return dismiss();
    }
    const Step reached = isCut ? Step::done : !run.isInProgress() ? Step::start : std::max(m_step, Step::watch);
    if (reached != m_step) {
        goTo(reached);
    }
}

void TourBar::goTo(Step step)
{
    m_step = step;
    m_spotlight->turnOn(parentWidget()->findChild<QWidget*>(QLatin1String(kTourSteps[std::size_t(step)].control)), {});
    refresh();
}

void TourBar::refresh()
{
    const bool isDone = m_step == Step::done;
    m_heading->setFont(uiFont(14, true));
    m_heading->setText(tr(kTourSteps[std::size_t(m_step)].heading));
    m_text->setText(tr(kTourSteps[std::size_t(m_step)].text));
    m_next->setVisible(isDone || m_step == Step::watch);
    m_next->setText(isDone ? tr("To the lessons") : tr("Next"));
    m_leave->setText(isDone ? tr("Close") : tr("Skip the tour"));
    explainControl(m_next, m_next->text(),
                   tr("Goes on to the next stop of the tour. After the last one it leads to the lessons."));
    explainControl(m_leave, m_leave->text(), tr("Ends the tour; a run goes on. Help ▸ A first look begins it again."));
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/data_page.h"

#include "ui/data/data_session.h"
#include "ui/data/import/import_page.h"
#include "ui/data/study/study_screen.h"

#include <QStackedWidget>
#include <QTabBar>
#include <QVBoxLayout>

namespace gossip::ui {

DataPage::DataPage(DataSession& session, QWidget* parent)
    : QWidget(parent),
      m_session(session),
      m_steps(new QTabBar(this)),
      m_screens(new QStackedWidget(this)),
      m_study(new StudyScreen(session.study(), m_screens))
{
    auto* check = new ImportPage(&session.importSession(), m_screens);
    m_screens->addWidget(check);
    m_screens->addWidget(m_study);
    m_steps->addTab(tr("Check the data"));
    m_steps->addTab(tr("The result"));
    m_steps->setAccessibleName(tr("Step of the study"));
    m_steps->setDrawBase(false);
    m_steps->setUsesScrollButtons(false);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_steps, 0, Qt::AlignHCenter);
    column->addWidget(m_screens, 1);
    refresh();

    connect(check, &ImportPage::failed, this, &DataPage::failed);
    connect(check, &ImportPage::labRequested, this, [this] { Q_EMIT labRequested(m_session.prepareTraining()); });
    connect(check, &ImportPage::trainingRequested, this,
            [this] { Q_EMIT trainingRequested(m_session.prepareTraining()); });
    connect(check, &ImportPage::studyRequested, this, [this] {
        if (!m_session.startStudy()) {
            Q_EMIT failed(tr("A study is running. Wait for it to finish, or cancel it."));
        }
    });
    connect(m_study, &StudyScreen::trainingRequested, this, &DataPage::trainingRequested);
    connect(m_study, &StudyScreen::dataRequested, this, [this] { m_session.setStep(DataSession::Step::check); });
    connect(m_steps, &QTabBar::currentChanged, this,
            [this](int index) { m_session.setStep(DataSession::Step(index)); });
    connect(&session, &DataSession::stepChanged, this, &DataPage::refresh);
    connect(&session.study(), &StudySession::changed, this, &DataPage::refresh);
}

QList<QPushButton*> DataPage::exportButtons() const
{
    const bool showsResult = m_session.step() == DataSession::Step::result && m_session.study().hasResults();
    return showsResult ? m_study->exportButtons() : QList<QPushButton*>();
}

void DataPage::refresh()
{
    const StudySession& study = m_session.study();
    m_steps->setVisible(m_session.step() == DataSession::Step::result || study.isActive() || study.study());
    m_steps->setCurrentIndex(int(m_session.step()));
    m_screens->setCurrentIndex(int(m_session.step()));
}

}  // namespace gossip::ui

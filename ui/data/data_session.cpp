// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/data_session.h"

#include "ui/common/recent_files.h"
#include "ui/common/session/dataset_loader.h"

#include <gossip/backbone/pretrained.h>

namespace gossip::ui {

DataSession::DataSession(DatasetLoader& loader, QObject* parent)
    : QObject(parent),
      m_loader(loader),
      m_import(kDefaultBackbone),
      m_study(loader)
{
    connect(&m_study.experiment(), &ExperimentController::phaseChanged, this,
            [this](ExperimentController::Phase phase) {
                if (phase == ExperimentController::Phase::running) {
                    addRecentFile(RecentKind::experiments, m_study.experiment().folder());
                }
            });
}

void DataSession::setStep(Step next)
{
    m_step = next;
    Q_EMIT stepChanged();
}

void DataSession::openData(const QString& path, const QStringList& folders)
{
    m_import.openPath(path, folders);
    setStep(Step::check);
}

bool DataSession::openStudy(const QString& folder)
{
    const bool isOpen = m_study.open(folder);
    setStep(Step::result);
    return isOpen;
}

bool DataSession::startStudy()
{
    m_loader.store(m_import.found()->report.proposal.dataset, m_import.found()->data);
    addRecentFile(RecentKind::data, m_import.path());
    const bool hasStarted = m_study.start(m_import.scenario());
    setStep(Step::result);
    return hasStarted;
}

}  // namespace gossip::ui

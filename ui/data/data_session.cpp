// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/data_session.h"

#include "engine/experiment/proposal/inspect.h"
#include "engine/experiment/study/more_detail.h"
#include "engine/learning/backbone/pretrained.h"
#include "ui/common/recent_files.h"
#include "ui/common/session/dataset_loader.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace gossip::ui {

DataSession::DataSession(DatasetLoader& loader, QObject* parent)
    : QObject(parent),
      m_import(kDefaultBackbone),
      m_study(loader)
{
    connect(&m_import, &ImportSession::changed, &m_study, &StudySession::close);
    connect(&m_study, &StudySession::pcsRequested, this, &DataSession::offerToResumeOnPcs);
}

DataSession::Step DataSession::step() const
{
    return std::clamp(m_step, firstStep(), lastStep());
}

DataSession::Step DataSession::firstStep() const
{
    return m_study.study() && m_import.isEmpty() ? Step::result : Step::check;
}

DataSession::Step DataSession::lastStep() const
{
    return m_study.isEmpty() ? Step::check : m_study.models().empty() ? Step::result : Step::exporting;
}

void DataSession::setStep(Step next)
{
    if (next < firstStep() && !m_study.isActive()) {
        m_study.close();
    }
    m_step = next;
    Q_EMIT stepChanged();
}

bool DataSession::openData(const QString& path, const QStringList& folders)
{
    if (m_study.isActive()) {
        return false;
    }
    m_import.openPath(path, folders);
    return true;
}

bool DataSession::openStudy(const QString& folder)
{
    const bool isShown = !m_study.folder().isEmpty() && QFileInfo(folder) == QFileInfo(m_study.folder());
    if (!isShown && m_study.isActive()) {
        return false;
    }
    if (!isShown) {
        m_import.close();
        m_study.open(folder);
    }
    setStep(Step::result);
    return true;
}

void DataSession::startStudy()
{
    addRecentFile(RecentKind::data, m_import.path());
    m_study.start(m_import.scenario(), m_import.falseAlarmRate());
    setStep(Step::result);
}

void DataSession::repeatWithCorrections()
{
    m_study.start(m_study.study()->scenario, m_study.study()->falseAlarmRate);
    setStep(Step::result);
}

void DataSession::repeatInMoreDetail()
{
    m_study.start(*inMoreDetail(*m_study.study()), m_study.study()->falseAlarmRate);
}

void DataSession::offerStudyOnPcs()
{
    const auto start = [this](const std::shared_ptr<NodeAgent>& agent, const Scenario& scenario) {
        m_study.start(scenario, m_import.falseAlarmRate(), agent);
        setStep(Step::result);
    };
    Q_EMIT pcsRequested({m_import.scenario(), m_import.found()->data, start});
}

void DataSession::offerToResumeOnPcs()
{
    const auto resume = [this](const std::shared_ptr<NodeAgent>& agent, const Scenario&) {
        m_study.resumeOnPcs(agent);
    };
    Q_EMIT pcsRequested({m_study.study()->scenario, nullptr, resume});
}

bool DataSession::canRepeatWithNetwork() const
{
    return m_study.hasResults() && !m_study.isActive() && m_import.isReady() && !m_study.study()->data.isOnSeveralPcs &&
           m_study.study()->data.isTable && m_study.study()->isLinear();
}

void DataSession::repeatWithNetwork()
{
    (void)m_import.choose("model.id", R"("mlp")");  // Every table allows it.
    startStudy();
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/data_session.h"

#include "engine/learning/backbone/pretrained.h"
#include "engine/study/more_detail.h"
#include "engine/study/proposal/model_decision.h"
#include "engine/study/study_folder.h"
#include "ui/common/recent_files.h"
#include "ui/common/session/dataset_loader.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace gossip::ui {

DataSession::DataSession(DatasetLoader& loader, PcSession& pcs)
    : m_pcs(pcs),
      m_import(kDefaultBackbone),
      m_study(loader, pcs)
{
    connect(&m_import, &ImportSession::edited, &m_study, &StudySession::close);
    connect(&m_import, &ImportSession::changed, this, &DataSession::fitOfferAndData);
    connect(&pcs, &PcSession::changed, this, &DataSession::followPcs);
    connect(&pcs, &PcSession::nodeChanged, this, [this] {
        m_confirmedPcs.clear();
        m_offer = Error();
        m_step = m_step == Step::consent ? Step::check : m_step;
        Q_EMIT stepChanged();
    });
}

DataSession::Step DataSession::step() const
{
    // The consent outlasts a withdrawn request. Otherwise a click meant for it would start a study on this PC alone.
    return m_step == Step::consent ? m_step : std::clamp(m_step, firstStep(), lastStep());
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
    if (!showsStudy() && !m_study.isActive()) {
        m_import.refreshCorrections();
    }
    fitOfferAndData();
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
    m_study.repeat(m_study.study()->scenario);
    setStep(Step::result);
}

void DataSession::repeatInMoreDetail()
{
    m_study.repeat(*inMoreDetail(*m_study.study()));
}

void DataSession::followPcs()
{
    const NodeStatus& status = m_pcs.status();
    if (status.isLeader) {
        // A leader that was closed during a study shows it again, since the other PCs wait for it.
        if (std::exchange(m_seenApproval, status.approvedFolder) != status.approvedFolder && m_study.isEmpty() &&
            m_import.isEmpty() && isStudyFolder(status.approvedFolder)) {
            openStudy(QString::fromStdString(status.approvedFolder));
            Q_EMIT calledByOtherPcs();
        }
        return;
    }
    const bool isOpen = status.offer && status.approvedFolder.empty() && !m_study.isActiveOnPcs();
    if (isOpen ? !m_offer || *m_offer != *status.offer : bool(m_offer)) {
        m_offer = isOpen ? Result<StudyOffer>(*status.offer) : Error();
        Q_EMIT stepChanged();
    }
    if (isOpen && std::exchange(m_shownOffer, m_offer->id) != m_offer->id) {
        setStep(Step::consent);
        Q_EMIT calledByOtherPcs();
    }
    if ((!m_study.isActive() || m_study.isActiveOnPcs()) &&
        std::exchange(m_seenApproval, status.approvedFolder) != status.approvedFolder) {
        resumeOnPcs();
    }
}

/// The leader's offer follows its data, and a member's data follow the offer.
void DataSession::fitOfferAndData()
{
    if (!m_confirmedPcs.empty()) {
        const Result<StudyRecipe> recipe = m_import.isReady() ? recipeOf(m_import.scenario()) : Error();
        m_offer = recipe ? m_pcs.node()->makeOffer(m_confirmedPcs, *recipe, m_import.falseAlarmRate()) : recipe.error();
    } else if (step() == Step::consent && m_offer && m_offer->needsBackbone() && m_import.isReady() &&
               !m_study.isActive() && m_import.requested().model.backbone.empty() &&
               !datasets::decideModel(m_import.found()->report, kDefaultBackbone).backbone.empty()) {
        m_import.setBackbone(kDefaultBackbone);
    }
}

bool DataSession::lacksBackbone() const
{
    return m_offer && m_offer->needsBackbone() && !datasets::isBackboneInstalled(kDefaultBackbone);
}

void DataSession::askOtherPcs()
{
    m_confirmedPcs = m_pcs.status().connectedNames();
    setStep(Step::consent);
    Q_EMIT calledByOtherPcs();
}

void DataSession::takePart(bool sharesLoneModel)
{
    const Consent consent{*std::exchange(m_offer, Error()), sharesLoneModel};
    m_confirmedPcs.clear();
    addRecentFile(RecentKind::data, m_import.path());
    m_study.start(m_import.scenario(), consent.offer.falseAlarmRate, consent);
    setStep(Step::result);
}

void DataSession::decline()
{
    if (std::exchange(m_confirmedPcs, {}).empty() && m_offer) {
        m_pcs.node()->decline();
    }
    m_offer = Error();
    setStep(firstStep());
}

void DataSession::resumeOnPcs()
{
    if (m_pcs.status().approvedFolder.empty() || m_study.isActive()) {
        return;
    }
    if (!m_study.isApproved()) {
        m_import.close();
    }
    m_study.resumeOnPcs();
    setStep(Step::result);
    Q_EMIT calledByOtherPcs();
}

bool DataSession::canRepeatWithNetwork() const
{
    return m_study.hasResults() && !m_study.isActive() && !m_study.study()->data.isOnSeveralPcs() &&
           m_study.study()->data.isTable && m_study.study()->isLinear();
}

void DataSession::repeatWithNetwork()
{
    Scenario scenario = m_study.study()->scenario;
    scenario.model.id = "mlp";  // Every table allows it.
    m_study.repeat(scenario);
}

}  // namespace gossip::ui

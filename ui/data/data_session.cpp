// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/data_session.h"

#include "datasets/proposal/model_decision.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/study/more_detail.h"
#include "engine/study/study_folder.h"
#include "ui/common/recent_files.h"
#include "ui/common/session/dataset_loader.h"

#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <cassert>

namespace gossip::ui {

DataSession::DataSession(DatasetLoader& loader, NodeSession& pcs)
    : m_pcs(pcs),
      m_import(kDefaultBackbone),
      m_study(loader, pcs)
{
    connect(&m_import, &ImportSession::edited, &m_study, &StudySession::close);
    connect(&m_import, &ImportSession::changed, this, &DataSession::fitOfferAndData);
    // The leader may resume between two polls, so that the approval is never seen to lapse.
    connect(&m_study, &StudySession::pausedByLeader, this, [this] { m_seenApproval.clear(); });
    connect(&pcs, &NodeSession::changed, this, &DataSession::followPcs);
    connect(&pcs, &NodeSession::nodeChanged, this, &DataSession::forgetOffer);
}

DataSession::Step DataSession::step() const
{
    // The consent screen stays when the leader withdraws its request. Otherwise a click that was meant for that
    // screen would start a study on this PC alone.
    if (m_step == Step::consent) {
        return m_step;
    }
    return std::clamp(m_step, firstStep(), lastStep());
}

DataSession::Step DataSession::firstStep() const
{
    const bool isReopened = m_study.study() && m_import.isEmpty();
    return isReopened ? Step::result : Step::check;
}

DataSession::Step DataSession::lastStep() const
{
    if (m_study.isEmpty()) {
        return Step::check;
    }
    if (m_study.models().empty()) {
        return Step::result;
    }
    return Step::exporting;
}

void DataSession::setStep(Step next)
{
    assert(QThread::currentThread() == thread());
    if (next < firstStep() && !m_study.isActive()) {
        m_study.close();
    }
    m_step = next;
    // The user may have corrected labels in the review, and the next study must start with them.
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
    if (!isShown) {
        if (m_study.isActive()) {
            return false;
        }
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
    assert(m_study.study().has_value());
    m_study.repeat(m_study.study()->scenario);
    setStep(Step::result);
}

void DataSession::repeatInMoreDetail()
{
    assert(m_study.study().has_value());
    m_study.repeat(*inMoreDetail(*m_study.study()));
}

Result<StudyOffer> DataSession::offer() const
{
    if (const auto* own = std::get_if<OwnRequest>(&m_request)) {
        return own->offer;
    }
    if (const auto* leaders = std::get_if<LeadersRequest>(&m_request)) {
        return leaders->offer;
    }
    return Error();
}

bool DataSession::offerNeedsBackbone() const
{
    const Result<StudyOffer> offered = offer();
    return offered && offered->needsBackbone();
}

void DataSession::forgetOffer()
{
    m_request = NoRequest();
    if (m_step == Step::consent) {
        m_step = Step::check;
    }
    Q_EMIT stepChanged();
}

void DataSession::followPcs()
{
    if (m_pcs.status().isLeader) {
        reopenApprovedStudy();
        return;
    }
    followOfferOfLeader();
    // A member resumes a study that its user has already consented to, without asking again. While a study of its own
    // runs, the approval is not noted, so that it still counts as new afterwards.
    const bool runsLocalStudy = m_study.isActive() && !m_study.isActiveOnPcs();
    if (!runsLocalStudy && noteApproval()) {
        resumeOnPcs();
    }
}

/// Remembers the folder of the approved study, and returns true if it has changed.
bool DataSession::noteApproval()
{
    const std::string& folder = m_pcs.status().approvedFolder;
    const bool hasChanged = folder != m_seenApproval;
    m_seenApproval = folder;
    return hasChanged;
}

/// A leader that was closed during a study shows it again, since the other PCs wait for it.
void DataSession::reopenApprovedStudy()
{
    if (!noteApproval()) {
        return;
    }
    const std::string& folder = m_pcs.status().approvedFolder;
    if (m_study.isEmpty() && m_import.isEmpty() && isStudyFolder(folder)) {
        openStudy(QString::fromStdString(folder));
        Q_EMIT calledByOtherPcs();
    }
}

/// On a member, keeps the offer that awaits an answer, and shows the consent screen when a new one arrives.
void DataSession::followOfferOfLeader()
{
    const NodeStatus& status = m_pcs.status();
    const bool awaitsAnswer = status.offer && status.approvedFolder.empty() && !m_study.isActiveOnPcs();
    if (!awaitsAnswer) {
        if (offer()) {
            m_request = NoRequest();
            Q_EMIT stepChanged();
        }
        return;
    }
    if (const Result<StudyOffer> shown = offer(); !shown || *shown != *status.offer) {
        m_request = LeadersRequest{*status.offer};
        Q_EMIT stepChanged();
    }
    if (status.offer->id != m_shownOffer) {
        m_shownOffer = status.offer->id;
        setStep(Step::consent);
        Q_EMIT calledByOtherPcs();
    }
}

/// Keeps the offer and the checked data consistent. The leader makes its offer from its data, and a member switches to
/// the backbone that the offer needs.
void DataSession::fitOfferAndData()
{
    if (auto* own = std::get_if<OwnRequest>(&m_request)) {
        own->offer = makeOffer(own->pcs);
    } else if (shouldSwitchToBackbone()) {
        m_import.setBackbone(kDefaultBackbone);
    }
}

/// The error is empty while the data are not ready.
Result<StudyOffer> DataSession::makeOffer(const std::vector<std::string>& pcs)
{
    if (!m_import.isReady()) {
        return Error();
    }
    GOSSIP_TRY_ASSIGN(const StudyRecipe recipe, recipeOf(m_import.scenario()));
    return m_pcs.node()->makeOffer(pcs, recipe, m_import.falseAlarmRate());
}

/// Returns true if the offer that is shown needs a backbone, which the checked data can use but do not use yet.
bool DataSession::shouldSwitchToBackbone() const
{
    const bool isBackboneAskedFor = step() == Step::consent && offerNeedsBackbone();
    const bool canChangeData = m_import.isReady() && !m_study.isActive();
    if (!isBackboneAskedFor || !canChangeData || !m_import.requested().model.backbone.empty()) {
        return false;
    }
    return !decideModel(m_import.found()->report, kDefaultBackbone).backbone.empty();
}

bool DataSession::lacksBackbone() const
{
    return offerNeedsBackbone() && !isBackboneInstalled(kDefaultBackbone);
}

void DataSession::askOtherPcs()
{
    if (std::vector<std::string> pcs = m_pcs.status().connectedNames(); !pcs.empty()) {
        m_request = OwnRequest{std::move(pcs)};
    } else {
        m_request = NoRequest();
    }
    setStep(Step::consent);
    Q_EMIT calledByOtherPcs();
}

void DataSession::takePart(bool sharesLocalModel)
{
    const Consent consent{*offer(), sharesLocalModel};
    m_request = NoRequest();
    addRecentFile(RecentKind::data, m_import.path());
    m_study.start(m_import.scenario(), consent.offer.falseAlarmRate, consent);
    setStep(Step::result);
}

void DataSession::decline()
{
    if (std::holds_alternative<LeadersRequest>(m_request)) {
        m_pcs.node()->decline();
    }
    m_request = NoRequest();
    setStep(firstStep());
}

void DataSession::resumeOnPcs()
{
    if (m_pcs.status().approvedFolder.empty() || m_study.isActive()) {
        return;
    }
    // The approved study is about to replace what is shown, and the checked data may not be its data.
    if (!m_study.isApproved()) {
        m_import.close();
    }
    m_study.resumeOnPcs();
    setStep(Step::result);
    Q_EMIT calledByOtherPcs();
}

bool DataSession::canRepeatWithNetwork() const
{
    if (!m_study.hasResults() || m_study.isActive()) {
        return false;
    }
    const Study& finished = *m_study.study();
    return !finished.data.isOnSeveralNodes() && finished.data.isTable && finished.isLinear();
}

void DataSession::repeatWithNetwork()
{
    Scenario scenario = m_study.study()->scenario;
    scenario.model.id = "mlp";  // Every table allows it.
    m_study.repeat(scenario);
}

}  // namespace gossip::ui

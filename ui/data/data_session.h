// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"
#include "ui/data/review/watch_session.h"
#include "ui/data/study/model_choice.h"
#include "ui/data/study/study_session.h"

#include <QObject>
#include <variant>

namespace gossip::ui {

/// The state of the page "Your data": the data being checked, their study, the model in use, and the step that is
/// shown. All of them belong to the same data: changing the data closes the study, and opening a study closes the data.
/// The data must therefore not be changed while a study is active.
///
/// Threading: GUI thread only.
class DataSession : public QObject {
    Q_OBJECT
public:
    enum class Step { check, result, review, exporting, consent };  ///< The last is reached only if isAsked().

    /// Both arguments must outlive the session.
    DataSession(DatasetLoader& loader, NodeSession& pcs);

    [[nodiscard]] NodeSession& pcs() { return m_pcs; }
    [[nodiscard]] ImportSession& importSession() { return m_import; }
    [[nodiscard]] StudySession& study() { return m_study; }
    [[nodiscard]] const StudySession& study() const { return m_study; }
    [[nodiscard]] ModelChoice& modelChoice() { return m_model; }
    [[nodiscard]] WatchSession& watch() { return m_watch; }
    [[nodiscard]] Step step() const;
    [[nodiscard]] bool showsStudy() const { return step() != Step::check && step() != Step::consent; }
    /// These two bound the steps that have something to show. A reopened study has no data to check.
    [[nodiscard]] Step firstStep() const;
    [[nodiscard]] Step lastStep() const;
    void setStep(Step next);  ///< Step::check closes a reopened study, unless it is active.

    /// These two change nothing and return false while another study is active.
    bool openData(const QString& path, const QStringList& folders = {});  ///< See ImportSession::openPath().
    bool openStudy(const QString& folder);

    void startStudy();  ///< The checked data must be ready, and no study may be active.
    /// Returns true if the study of a table has used the proposed linear model.
    [[nodiscard]] bool canRepeatWithNetwork() const;
    void repeatWithNetwork();      ///< Repeats that study with a multilayer perceptron.
    void repeatInMoreDetail();     ///< inMoreDetail() must offer it.
    void repeatWithCorrections();  ///< The study's review must have some. It works without the checked data.

    /// Returns true while a study on several PCs awaits the consent of this PC's user.
    [[nodiscard]] bool isAsked() const { return !std::holds_alternative<NoRequest>(m_request); }
    /// Returns that study. The leader has none until its data are ready, and the error may be empty.
    [[nodiscard]] Result<StudyOffer> offer() const;
    [[nodiscard]] bool lacksBackbone() const;  ///< True if the offer needs a pretrained model that is not installed.
    void askOtherPcs();                        ///< Confirms the connected PCs, and asks for the leader's own consent.
    void takePart(bool sharesLocalModel);      ///< There must be an offer, and the conditions of startStudy() apply.
    void decline();                            ///< A member refuses the offer; the leader gives up its own.
    void resumeOnPcs();                        ///< Resumes NodeStatus::approvedFolder, unless a study is active.

Q_SIGNALS:
    void stepChanged();       ///< Is also emitted when isAsked() or offer() change.
    void calledByOtherPcs();  ///< The page now shows a consent or a resumed study, which the user should see.

private:
    struct NoRequest {};
    /// This PC leads, and asks its own user before it asks the others.
    struct OwnRequest {
        std::vector<std::string> pcs;
        Result<StudyOffer> offer = Error();
    };
    /// The leader asks this PC.
    struct LeadersRequest {
        StudyOffer offer;
    };
    using Request = std::variant<NoRequest, OwnRequest, LeadersRequest>;

    [[nodiscard]] bool offerNeedsBackbone() const;
    void forgetOffer();
    void followPcs();
    bool noteApproval();
    void reopenApprovedStudy();
    void followOfferOfLeader();
    void fitOfferAndData();
    Result<StudyOffer> makeOffer(const std::vector<std::string>& pcs);
    [[nodiscard]] bool shouldSwitchToBackbone() const;

    NodeSession& m_pcs;
    ImportSession m_import;
    StudySession m_study;
    ModelChoice m_model{m_study};
    WatchSession m_watch{m_study};
    Step m_step = Step::check;
    Request m_request;
    std::uint64_t m_shownOffer = 0;  ///< The ID of the latest offer shown, so that each is shown only once.
    std::string m_seenApproval;      ///< The latest approved folder, so that a failed study is not resumed forever.
};

}  // namespace gossip::ui

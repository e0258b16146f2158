// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/cluster/study_offer.h"
#include "ui/data/import/import_session.h"
#include "ui/data/study/model_choice.h"
#include "ui/data/study/study_session.h"

#include <QObject>

namespace gossip::ui {

/// The state of the page "Your data": the data being checked, their study, the model in use, and the step that is
/// shown. All of them belong to the same data: changing the data closes the study, and opening a study closes the data.
/// The data must therefore not be changed while a study is active.
///
/// Threading: GUI thread only.
class DataSession : public QObject {
    Q_OBJECT
public:
    enum class Step { check, result, review, exporting };

    /// \param loader  Must outlive the session.
    explicit DataSession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] ImportSession& importSession() { return m_import; }
    [[nodiscard]] StudySession& study() { return m_study; }
    [[nodiscard]] const StudySession& study() const { return m_study; }
    [[nodiscard]] ModelChoice& modelChoice() { return m_model; }
    [[nodiscard]] Step step() const;
    /// These two bound the steps that have something to show. A reopened study has no data to check.
    [[nodiscard]] Step firstStep() const;
    [[nodiscard]] Step lastStep() const;
    void setStep(Step next);  ///< Step::check closes a reopened study, unless it is active.

    /// These two change nothing and return false while another study is active.
    bool openData(const QString& path, const QStringList& folders = {});  ///< See ImportSession::openPath().
    bool openStudy(const QString& folder);

    void startStudy();       ///< The checked data must be ready, and no study may be active.
    void offerStudyOnPcs();  ///< Emits pcsRequested() for the checked data, which must be ready.
    /// Returns true if the study of a table has used the proposed linear model and the table is still open.
    [[nodiscard]] bool canRepeatWithNetwork() const;
    void repeatWithNetwork();
    void repeatInMoreDetail();     ///< inMoreDetail() must offer it.
    void repeatWithCorrections();  ///< The study's review must have some. It works without the checked data.

Q_SIGNALS:
    void stepChanged();
    void pcsRequested(const gossip::ui::StudyOffer& offer);  ///< Asks to let the user connect the PCs of a study.

private:
    void offerToResumeOnPcs();

    ImportSession m_import;
    StudySession m_study;
    ModelChoice m_model{m_study};
    Step m_step = Step::check;
};

}  // namespace gossip::ui

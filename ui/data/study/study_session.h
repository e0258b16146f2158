// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/summary_writer.h"
#include "engine/study/study.h"
#include "engine/study/study_driver.h"
#include "engine/study/study_model.h"
#include "ui/common/background_job.h"
#include "ui/common/cluster/node_session.h"
#include "ui/common/forms/network_dialog.h"

#include <QElapsedTimer>
#include <QObject>
#include <QString>

#include <cstddef>
#include <memory>
#include <optional>

namespace gossip {
class Review;
}

namespace gossip::ui {

class DatasetLoader;

/// The study that the window shows. It starts, cancels, resumes and opens studies, and keeps study() up to date with
/// the study's folder.
///
/// Threading: lives on the GUI thread. Data and results are read on background threads.
class StudySession : public QObject {
    Q_OBJECT
public:
    struct Progress {
        enum class Stage { reading, training, stopping };
        Stage stage = Stage::reading;
        double share = 0.0;                      ///< Of the stage.
        std::optional<double> secondsLeft = {};  ///< In the stage.
    };

    /// Both arguments must outlive this object.
    StudySession(DatasetLoader& loader, NodeSession& pcs);

    /// Returns the results so far. Unset until the folder has been read for the first time.
    [[nodiscard]] const std::optional<Study>& study() const { return m_contents.study; }
    [[nodiscard]] const StudyImages& images() const { return m_contents.images; }
    /// See studyModels().
    [[nodiscard]] const std::vector<StudyModel>& models() const { return m_contents.models; }
    [[nodiscard]] const std::shared_ptr<Review>& review() const { return m_contents.review; }  ///< Null without models.
    [[nodiscard]] bool hasResults() const { return study() && study()->isComplete(); }
    [[nodiscard]] const QString& folder() const { return m_folder; }
    [[nodiscard]] const QString& failure() const { return m_failure; }  ///< Empty unless something went wrong.
    [[nodiscard]] bool isEmpty() const { return m_folder.isEmpty() && m_failure.isEmpty() && !isActive(); }
    [[nodiscard]] bool isActive() const { return m_running.isBusy(); }
    [[nodiscard]] bool isActiveOnPcs() const { return isActive() && m_usesPcs; }
    [[nodiscard]] bool hasFailedOnPcs() const { return m_usesPcs && !m_failure.isEmpty(); }
    /// Returns true if this is the unfinished study on several PCs that this PC has consented to.
    [[nodiscard]] bool isApproved() const;
    [[nodiscard]] bool isReading() const { return m_reading.isBusy(); }
    [[nodiscard]] const Progress& progress() const { return m_progress; }
    [[nodiscard]] bool canResume() const;

    // The next four functions replace the study, which must not be active.

    /// A study starts with the prices that were entered for the previous study of the same data.
    /// \param consent  For a study on several PCs, which needs a node.
    void start(const Scenario& scenario, double falseAlarmRate, const std::optional<Consent>& consent = {});
    /// Starts a study of \p scenario with the false-alarm rate, the prices and the corrections of study().
    void repeat(Scenario scenario);
    void open(const QString& folder);  ///< Needs neither the data nor permission to write.
    void close();

    void cancel();  ///< Keeps the finished runs, so that the study can be resumed.
    void resume();
    void resumeOnPcs();  ///< Shows and resumes NodeStatus::approvedFolder. No study may be active.
    /// Stores \p prices in the study's folder, and computes the results again.
    void setPrices(const ProductionAssumptions& prices);
    /// Lets "My network…" store Study::network. The study must have results and a firstFoldScenario().
    [[nodiscard]] NetworkDialog::Target networkTarget();

Q_SIGNALS:
    void replaced();  ///< The study has been closed, or another one started or opened. It is followed by changed().
    void changed();   ///< Anything but the progress may have changed.
    void progressed();
    void pausedByLeader();  ///< The study has ended here, and waits for the leader to resume it.

private:
    struct Contents {
        std::optional<Study> study;
        StudyImages images;
        std::vector<StudyModel> models;
        std::shared_ptr<Review> review = {};
    };
    void begin(const StudyOptions& options, const std::optional<Consent>& consent);
    void run(StudyOptions options, bool usesPcs, const std::optional<Consent>& consent = {});
    Result<Study> runInBackground(StudyOptions options, Node* node, const std::optional<Consent>& consent,
                                  const std::stop_token& stop);
    void showContents(Contents contents, const Result<Study>& outcome);
    void setProgress(Progress::Stage stage, double share);
    BackgroundJob::Completion readFolder(const QString& path, const Result<Study>& outcome);

    DatasetLoader& m_loader;
    NodeSession& m_pcs;
    /// True if the study was last started or resumed on several PCs. It outlasts the run for hasFailedOnPcs(), so
    /// open() resets it: an unreadable folder is no failure of the PCs.
    bool m_usesPcs = false;
    QString m_folder;
    QString m_failure;
    Contents m_contents;
    Progress m_progress;
    QElapsedTimer m_stageClock;
    double m_firstShare = 0.0;  ///< Where m_stageClock started.
    FolderReservation m_reservation;
    // The jobs are declared last, so that their tasks end before the other members are destroyed.
    BackgroundJob m_reading;
    BackgroundJob m_running;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_model.h"
#include "engine/remote/node/site_study_options.h"
#include "engine/run/folder/summary_writer.h"
#include "ui/common/background_job.h"
#include "ui/common/session/experiment_controller.h"

#include <QObject>
#include <QString>

#include <cstddef>
#include <map>
#include <memory>
#include <optional>

namespace gossip::ui {

class DatasetLoader;

/// The study that the window shows. It starts, cancels, resumes and opens studies, and keeps study() up to date with
/// the study's folder.
///
/// Threading: lives on the GUI thread. Data and results are read on background threads.
class StudySession : public QObject {
    Q_OBJECT
public:
    /// \param loader  Must outlive this object.
    explicit StudySession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] ExperimentController& experiment() { return m_experiment; }
    /// Returns the results so far. Unset until the folder has been read for the first time.
    [[nodiscard]] const std::optional<Study>& study() const { return m_contents.study; }
    [[nodiscard]] const StudyImages& images() const { return m_contents.images; }
    /// Returns the models that the verdict names, or those of all arms if it names none.
    [[nodiscard]] const std::vector<StudyModel>& models() const { return m_contents.models; }
    [[nodiscard]] bool hasResults() const { return study() && !study()->seeds.empty(); }
    [[nodiscard]] const QString& folder() const { return m_folder; }    ///< Empty until the folder exists.
    [[nodiscard]] const QString& failure() const { return m_failure; }  ///< Empty unless something went wrong.
    [[nodiscard]] bool isEmpty() const { return m_folder.isEmpty() && m_failure.isEmpty() && !isActive(); }
    [[nodiscard]] bool isActive() const { return m_experiment.isActive() || isActiveOnPcs(); }
    [[nodiscard]] bool isActiveOnPcs() const { return m_onPcs.isBusy(); }
    [[nodiscard]] Proportion runsDoneOnPcs() const { return m_runsDoneOnPcs; }  ///< The total is a lower bound.
    /// True while study() may be older than the folder.
    [[nodiscard]] bool isReading() const { return m_reading.isBusy(); }
    [[nodiscard]] bool canResume() const { return !isActive() && !isReading() && study() && !study()->isComplete; }
    /// Returns the prices that were last entered for the data of \p scenario, or blank ones.
    [[nodiscard]] ProductionAssumptions earlierPrices(const Scenario& scenario) const;

    /// The next four replace the study, which must not be active.
    /// A study on one PC starts with the prices that were entered for the previous study of the same data.
    void start(const Scenario& scenario);
    void startOnPcs(std::shared_ptr<NodeAgent> agent, NewSiteStudy wanted);
    void open(const QString& folder);  ///< Needs neither the data nor permission to write.
    void close();

    void cancel();  ///< Keeps the finished runs, so that the study can be resumed.
    void resume();  ///< For a study on several PCs, this only emits pcsRequested().
    void resumeOnPcs(std::shared_ptr<NodeAgent> agent) { runOnPcs(std::move(agent), m_folder, {}); }
    /// Stores \p prices in the study's folder, and computes the results again.
    void setPrices(const ProductionAssumptions& prices);

Q_SIGNALS:
    void replaced();  ///< The study has been closed, or another one started or opened. It is followed by changed().
    void changed();   ///< Anything but the progress may have changed.
    void pcsRequested();

private:
    struct Contents {
        std::optional<Study> study;
        StudyImages images;
        std::vector<StudyModel> models;
    };
    static Result<void> readFolder(const std::string& folder, const std::optional<ProductionAssumptions>& newPrices,
                                   Contents& contents);
    void runOnPcs(std::shared_ptr<NodeAgent> agent, const QString& target, std::optional<NewSiteStudy> wanted);
    void onSavedOnPcs(const QString& target, Proportion runsDone);
    void onPhaseChanged();
    void onUpdated();
    void requestRead();
    void readIfRequested();

    DatasetLoader& m_loader;
    ExperimentController m_experiment;
    QString m_folder;
    QString m_failure;
    Contents m_contents;
    std::string m_dataPath;  ///< Empty unless the study was started here.
    std::map<std::string, ProductionAssumptions> m_pricesByDataPath;
    std::optional<ProductionAssumptions> m_unsavedPrices;
    std::size_t m_finishedRuns = 0;  ///< As of the latest request to read the results.
    bool m_isReadRequested = false;
    bool m_resumesAfterOpening = false;
    Proportion m_runsDoneOnPcs;
    FolderReservation m_reservation;
    // The jobs are declared last, so that their tasks end before the other members are destroyed.
    BackgroundJob m_reading;
    BackgroundJob m_onPcs;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"
#include "ui/common/session/experiment_controller.h"

#include <gossip/experiment/study.h>

#include <QObject>
#include <QString>

#include <cstddef>
#include <optional>

namespace gossip::ui {

class DatasetLoader;

/// The study that the window shows. It starts, cancels, resumes and opens studies, and keeps study() up to date with
/// the study's folder and with the user's prices.
///
/// Threading: lives on the GUI thread. Data and results are read on background threads.
class StudySession : public QObject {
    Q_OBJECT
public:
    /// \param loader  Must outlive this object.
    explicit StudySession(DatasetLoader& loader, QObject* parent = nullptr);

    [[nodiscard]] ExperimentController& experiment() { return m_experiment; }
    /// Returns the results so far. Unset until the folder has been read for the first time.
    [[nodiscard]] const std::optional<gossip::Study>& study() const { return m_study; }
    [[nodiscard]] bool hasResults() const { return m_study && !m_study->seeds.empty(); }
    [[nodiscard]] const QString& folder() const { return m_folder; }  ///< Empty until the folder exists.
    /// Returns the title of the study's scenario, or an empty string if there is no study.
    [[nodiscard]] QString title() const;
    [[nodiscard]] bool isActive() const { return m_experiment.isActive(); }
    /// True while study() is older than the folder's results.
    [[nodiscard]] bool isOutdated() const { return m_isOutdated; }
    [[nodiscard]] bool canResume() const { return !isActive() && !m_isOutdated && m_study && !m_study->isComplete; }

    /// Starts a study of \p scenario.
    /// \return False if another study is active.
    bool start(const gossip::Scenario& scenario);
    void cancel();  ///< Keeps the finished runs, so that the study can be resumed.
    void resume();
    /// Shows the study in \p folder. This needs neither the data nor permission to write.
    /// \return False if another study is active.
    bool open(const QString& folder);

Q_SIGNALS:
    void replaced();  ///< Another study has been started or opened.
    void changed();   ///< Anything but the progress may have changed.
    void failed(const QString& message);

private:
    void reset(const QString& folder);
    void onPhaseChanged();
    void onUpdated();
    void requestRead();
    void readIfRequested();
    void onRead(const gossip::Result<gossip::Study>& study);
    [[nodiscard]] bool hasOtherPrices() const;

    DatasetLoader& m_loader;
    ExperimentController m_experiment;
    QString m_folder;
    std::optional<gossip::Scenario> m_started;  ///< The scenario of a study that was started here.
    std::optional<gossip::Study> m_study;
    std::size_t m_finishedRuns = 0;  ///< As of the latest request to read the results.
    bool m_isReadRequested = false;
    bool m_isOutdated = false;
    bool m_resumesAfterOpening = false;
    /// Merely looking at a study leaves the prices in its folder alone. They are replaced once the user edits prices.
    bool m_savesPrices = false;
    BackgroundJob m_reading;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui

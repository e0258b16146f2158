// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QCoreApplication>
#include <QString>

#include <vector>

namespace gossip::ui {

/// Something that happened during a run, as the charts mark it.
struct RunMark {
    double fromS = 0.0;
    std::optional<double> untilS;  ///< The end of a fault, or the present while it lasts. Unset for a changed setting.
    QString label;
};

/// Returns the effective settings, apart from the protocol, in which \p scenario differs from \p experiment.
std::vector<std::string> differingKeys(const Scenario& scenario, const Scenario& experiment);

/// Puts a run into words, in the window's language.
class RunTexts {
    Q_DECLARE_TR_FUNCTIONS(RunTexts)
public:
    /// Returns the faults and the changes of settings, in order. Of the steps of one slider movement, only the last
    /// counts. Random faults are left out.
    static std::vector<RunMark> marks(const LabRun& run);
    /// Names the settings in which \p scenario differs from \p experiment, apart from the keys in \p ignored.
    static QStringList settingDifferences(const Scenario& scenario, const Scenario& experiment,
                                          const std::vector<std::string>& ignored = {});
    /// Returns the name of a protocol after its kind, such as "Server: EASGD", unless the name already tells that.
    static QString protocolName(const std::string& id);
    /// Formats the time of an evaluation of \p run, no more precisely than the evaluations follow each other.
    static QString evaluationTime(const LabRun& run, double timeS);
    /// Names the faults and the changes of settings that \p scenario schedules, as marks() would. A change has its
    /// time.
    static QStringList faultLabels(const Scenario& scenario);
    /// Names one setting with its value, such as "p = 10 %" or "Batch size: 32".
    static QString settingText(const Scenario& scenario, const std::string& key);
    /// Names \p run by its protocol, its rule or its step in a lesson.
    static QString shortName(const LabRun& run);
    /// Puts the number of \p run before \p text, so that its curve can be found in the table. A lesson has no table.
    static QString numbered(const LabRun& run, const QString& text);
    /// Returns one sentence on how \p run is doing in its race, or an empty string if it simply runs. The name
    /// is never its subject, because a lesson may call a run "With a timeout".
    static QString standing(const LabRun& run);
    /// States in one sentence the time, the traffic and the quality of a run that has trained to its end. For others,
    /// see standing().
    static QString result(const LabRun& run);
    /// Like result(), for both runs of a race.
    static QString raceResult(const LabRun& first, const LabRun& second);
    /// Returns what the result of \p run does not say, but must not be read without. It has every note that the command
    /// line prints for the same run.
    static QStringList notes(const LabRun& run);
    /// Writes out the arithmetic of \p mix.
    static QString arithmetic(const Mix& mix, const Scenario& scenario);
    /// Returns one sentence on the state or result of \p run, or an empty string if it simply runs.
    static QString state(const LabRun& run);
    /// Returns the name of a replica for a heading, such as "Factory A", "Worker 3" or "Server".
    static QString replicaTitle(const Scenario& scenario, int replica);
    /// Puts the title of \p site, which is one of allSites(), before \p text.
    static QString atSite(const Scenario& scenario, const std::string& site, const QString& text);
    /// Describes the workers and their links, such as "6 workers, 30 ms, 1 % packet loss".
    static QString network(const Scenario& scenario);

    /// Formats a number of samples per second, no more precisely than it can be measured.
    static QString throughput(double samplesPerSecond);
    static QString throughputUnit(const Scenario& scenario);  ///< Such as "images/s".

    /// These format the values of the controls.
    static QString withVersion(const QString& text, int version);  ///< See markedWithVersion().
    static QString workerCount(int count);
    static QString latency(double milliseconds);
    static QString bandwidth(double mbps);
    static QString upload(double mbps);
    static QString lossShare(double share);

private:
    static QString manner(const LabRun& run);  ///< Begins a sentence, as "With GoSGD" or "Alone" does.
    static QString costOfTarget(const LabRun& run);
    static QString cost(const LabRun& run, const Transfer& used, int version);
    static QString outcomeClause(const LabRun& run);  ///< A part of the sentence of raceResult().
    static QString outageLabel(const Intervention& outage, const LabRun& run);
    static QString packetLoss(double share);
    static QString droppedMessages(double share);
    static QString protocolKind(const std::string& id);
    static QStringList changedLinkWords(const Intervention& change);
    static QString changedConditions(const Intervention& change);
    static QString markLabel(const Intervention& intervention, const Scenario& scenario);
    static QString names(const Scenario& scenario, const std::vector<int>& workers);
};

}  // namespace gossip::ui

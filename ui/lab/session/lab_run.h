// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "engine/scenario/run_settings.h"
#include "ui/lab/session/measurements/measured_run.h"
#include "ui/lab/session/rule_session.h"

#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// Returns a text that is equal for two scenarios if they work on the same data, so that their scores can be compared.
std::string dataKeyOf(const Scenario& scenario);

/// The most runs that the charts draw at a time. They have no room for more names, and no more styles of one hue.
inline constexpr int kMaxDrawnRuns = report::kLineStyles;

/// How a run appears in the list. A rival that has run several times with the same settings has one row.
struct RunRow {
    int number = 0;         ///< Counts from 1. In a lesson, it is the number of the step.
    QString name;           ///< Empty unless the user has renamed the run.
    report::Color color;    ///< Its hue is that of the protocol.
    bool isChecked = true;  ///< Whether the run is drawn and exported.
    bool isPinned = false;  ///< True if the user has checked it, so that new runs do not uncheck it.
    bool isRival = false;   ///< True for the second run of a race.
};

/// One entry of the Lab's list: its row, its measurements, and where it came from.
///
/// Threading: not thread-safe, and so used by the GUI thread only once it is in a RunHistory. A background task may use
/// copies of `engine`, `dataset`, `scenario` and `folder`.
class LabRun : public RunRow, public MeasuredRun {
public:
    ScenarioDocument document;  ///< What the user set up. Both runs of a race on one PC have the same.
    QString folder;
    bool ownsFolder = false;      ///< True if the Lab has created the folder, which then goes when the run is removed.
    bool awaitsCurves = false;    ///< True while only the scenario and the summary have been read from the folder.
    std::uint64_t diskBytes = 0;  ///< The size of the folder, once the run has ended.
    std::optional<RuleVersion> rule;  ///< Set if the protocol is the user's rule.
    bool isReplay = false;
    std::weak_ptr<const LabRun> opponent;  ///< The other run of a race.
    QString opponentFolder;  ///< That run's folder if the two ran at once. Unlike `opponent`, it outlasts a restart.
    std::vector<LocalizedText> raceNotes;  ///< See gossip::raceNotes().

    /// Returns the settings in effect, with what the user has done during the run so far.
    [[nodiscard]] const RunSettings& settings() const;
    [[nodiscard]] const std::string& dataKey() const;  ///< See dataKeyOf().
    /// Like repeatedScenario(), for `document`. In a race, it has what the user did to either run.
    [[nodiscard]] Result<ScenarioDocument> repeatedDocument() const;

private:
    // These are empty until they are first asked for.
    mutable RunSettings m_settings;
    mutable int m_changesInSettings = 0;  ///< The manualChanges() that m_settings include.
    mutable std::string m_dataKey;
};

using LabRunPtr = std::shared_ptr<const LabRun>;

}  // namespace gossip::ui

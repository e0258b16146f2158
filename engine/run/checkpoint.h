// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/state.h"
#include "data/fingerprint.h"
#include "exporters/run_folder.h"
#include "run/setup.h"

#include <chrono>
#include <functional>
#include <future>
#include <memory>

namespace gossip {

/// [s] How long after the last state, taken \p lastS after the start (0: none yet), the next one is due: a run that is
/// killed early loses no more than half of what it has done, and none more than \p everyS.
[[nodiscard]] double checkpointAfterS(double everyS, double lastS);

/// Keeps the newest complete state of a run in its folder (checkpoint/state), so that an interrupted run can go on. The
/// copy is taken in memory, the file written by a thread of its own and put in place at once: a kill leaves the one
/// before or this one. Threading: one thread.
class Checkpointer {
public:
    /// \param folder  null: nothing is written
    /// \param wallSeconds  real time that the run took before it was interrupted
    Checkpointer(const RunSetup& setup, exporters::RunFolder* folder, double wallSeconds);

    /// Whether the time since the last one (checkpointAfterS) is over and its file is written.
    [[nodiscard]] bool isDue() const;
    /// A state in memory: the head, then what \p save adds. Everything recorded must be in the folder's files.
    [[nodiscard]] std::string take(const std::function<void(StateWriter&)>& save);
    /// Begins to write it. After finish(), and before anything else is recorded.
    Result<void> write(std::string state);
    /// Waits until the newest is written.
    Result<void> finish();
    /// Real time that the run took so far, interruptions excluded.
    [[nodiscard]] double wallSeconds() const;

private:
    using Steady = std::chrono::steady_clock;
    const RunSetup& m_setup;
    exporters::RunFolder* m_folder;
    std::uint32_t m_layout;
    double m_earlierS;
    Steady::time_point m_started = Steady::now();
    Steady::time_point m_last = m_started;
    std::size_t m_expectedBytes = 0;
    std::future<Result<void>> m_writing;
};

/// A checkpoint being read: the head is read, the state follows in reader().
class Checkpoint {
public:
    /// Fails with one sentence when there is none, or it is damaged or of another format.
    static Result<std::unique_ptr<Checkpoint>> open(const std::string& folder);

    /// \p wanted with what the run has measured and chosen, where it says "measure" or "auto".
    [[nodiscard]] Result<Scenario> measured(Scenario wanted) const;
    /// Fails unless scenario, data and the model's layout are what the run was started with; stop limits, the time
    /// between checkpoints and the place where the data lie may differ.
    [[nodiscard]] Result<void> accepts(const RunSetup& setup) const;
    [[nodiscard]] StateReader& reader() { return m_reader; }
    /// To be asked when all is loaded.
    [[nodiscard]] Result<void> end();
    [[nodiscard]] const exporters::RunFolder::Marks& marks() const { return m_marks; }
    [[nodiscard]] double wallSeconds() const { return m_wallSeconds; }
    /// As it was settled when the run began.
    [[nodiscard]] const std::optional<PrecisionFinding>& precision() const { return m_precision; }

private:
    Checkpoint(const std::string& folder, std::string bytes);
    std::string m_folder;
    std::string m_bytes;
    StateReader m_reader;
    std::string m_scenario;
    data::Fingerprint m_data;
    std::uint32_t m_layout = 0;
    exporters::RunFolder::Marks m_marks{};
    double m_wallSeconds = 0.0;
    std::optional<PrecisionFinding> m_precision;
};

}  // namespace gossip

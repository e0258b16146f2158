// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/learning/data/fingerprint.h"
#include "engine/run/folder/run_folder.h"
#include "engine/run/run_setup.h"
#include "engine/run/workers/resume_point.h"

#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <optional>

/// Saves the state of a run in its folder, and reads it back to resume the run.
namespace gossip {

/// The major version that last changed what follows the header. See checkpoint_migration.h before you raise it.
inline constexpr int kCheckpointVersion = 6;

/// Returns the delay until the next checkpoint [s], given that the last one was taken \p lastS after the start (0 if
/// there was none). A run that is killed early loses at most half of its progress, and no run loses more than
/// \p everyS.
[[nodiscard]] double checkpointDelayS(double everyS, double lastS);

/// The beginning of a checkpoint, which tells what run it belongs to.
struct CheckpointHeader {
    std::string scenario;  ///< As JSON, without the location of the data.
    data::DatasetFingerprint fingerprint;
    std::uint32_t layout = 0;  ///< Before version 6, the checksum of the layout of the parameters in memory.
    RunFolder::Marks marks{};  ///< How much of each record file had been written.
    double wallSeconds = 0.0;
    InitialModel initial = {};  ///< Kept so that resuming does not need the file `model.init`.

    void serialize(Archive& archive);
};

/// Keeps the latest complete state of a run in its folder (checkpoint/state), so that an interrupted run can resume.
/// The state is serialized in memory and written atomically by a background thread, so a kill leaves either the
/// previous or the new checkpoint.
/// Threading: one thread only.
class Checkpointer {
public:
    /// \param folder  If null, nothing is written.
    /// \param wallSeconds  Real time that the run had taken before it was interrupted.
    Checkpointer(const RunSetup& setup, RunFolder* folder, double wallSeconds);

    /// Returns true if checkpointDelayS() has elapsed and the previous checkpoint has been written.
    [[nodiscard]] bool isDue() const;
    /// Serializes a checkpoint in memory: the header, followed by what \p save writes. All records must already be in
    /// the folder's files.
    [[nodiscard]] std::string serialize(const std::function<void(Archive&)>& save);
    /// Starts writing \p state in the background. Call it after finish() and before anything else is recorded.
    Result<void> write(std::string state);
    /// Waits until the latest checkpoint has been written.
    Result<void> finish();
    /// Returns the real time that the run has taken so far, excluding interruptions.
    [[nodiscard]] double wallSeconds() const;

private:
    using Steady = std::chrono::steady_clock;
    const RunSetup& m_setup;
    RunFolder* m_folder;
    double m_earlierS;  ///< The real time that the run took before it was resumed.
    Steady::time_point m_started = Steady::now();
    Steady::time_point m_last = m_started;  ///< When the latest checkpoint was taken.
    std::size_t m_expectedBytes = 0;
    std::future<Result<void>> m_writing;
};

/// A checkpoint opened for reading. The header has been parsed; the rest of the state is available from archive().
class Checkpoint {
public:
    /// Fails if the checkpoint is missing, damaged or from a newer version.
    static Result<std::unique_ptr<Checkpoint>> open(const std::string& folder);

    /// Returns \p wanted as it was when the run started. It gets the step time that was measured then. It loses the
    /// faults that the user injected during the run, which scenario.json lists but the saved state already contains.
    [[nodiscard]] Result<Scenario> asStarted(Scenario wanted) const;
    /// Fails unless the scenario and the data match those with which the run started. The stop
    /// limits, the checkpoint interval and the location of the data may differ.
    [[nodiscard]] Result<void> checkCompatible(const RunSetup& setup) const;
    /// Converts the state for the run \p setup, if it is from an earlier version. resumePoint() then stands for the
    /// scheduler's part, and archive() begins with the recorder.
    [[nodiscard]] Result<void> migrate(const RunSetup& setup);
    [[nodiscard]] const ResumePoint* resumePoint() const { return m_resumePoint ? &*m_resumePoint : nullptr; }
    [[nodiscard]] Archive& archive() { return m_archive; }
    /// Call after loading everything. Fails if the state could not be read correctly.
    [[nodiscard]] Result<void> finishReading();
    [[nodiscard]] const RunFolder::Marks& marks() const { return m_header.marks; }
    [[nodiscard]] int version() const { return m_version; }  ///< The major version that wrote it.
    [[nodiscard]] double wallSeconds() const { return m_header.wallSeconds; }
    [[nodiscard]] const InitialModel& initialModel() const { return m_header.initial; }

private:
    Checkpoint(const std::string& folder, std::string bytes);
    [[nodiscard]] Result<Scenario> savedScenario() const;

    std::string m_folder;
    int m_version = kCheckpointVersion;
    std::string m_bytes;
    Archive m_archive;
    CheckpointHeader m_header;
    std::optional<ResumePoint> m_resumePoint;
};

}  // namespace gossip

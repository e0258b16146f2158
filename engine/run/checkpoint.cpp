// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/checkpoint.h"

#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/workers/work.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;

constexpr double kFirstCheckpointS = 2.0;

fs::path stateFile(const std::string& folder)
{
    return fs::path(folder) / "checkpoint" / "state";
}

std::uint32_t layoutOf(const RunSetup& setup)
{
    return setup.net ? setup.net->layoutChecksum() : 0;
}

/// Returns the first key in which two scenarios differ, or "scenario" if no single key shows the difference.
std::string differingKey(const Scenario& a, const Scenario& b)
{
    const auto& fields = scenarioFields();
    const auto found = std::find_if(fields.begin(), fields.end(), [&](const FieldInfo& f) {
        return hasEffect(b, f.path) && fieldValue(a, f.path) != fieldValue(b, f.path);
    });
    return found == fields.end() ? "scenario" : found->path;
}

}  // namespace

void CheckpointHeader::serialize(Archive& archive)
{
    archive.section("run");
    archive(scenario);
    archive(fingerprint, layout);
    archive.sequence(marks, [&](platform::FileMark& mark) { archive(mark.size, mark.checksum); });
    archive.seconds(wallSeconds);
    archive(initial);
}

double checkpointDelayS(double everyS, double lastS)
{
    return std::min(everyS, std::max(kFirstCheckpointS, lastS));
}

Checkpointer::Checkpointer(const RunSetup& setup, RunFolder* folder, double wallSeconds)
    : m_setup(setup),
      m_folder(folder),
      m_layout(folder ? layoutOf(setup) : 0),
      m_earlierS(wallSeconds)
{}

bool Checkpointer::isDue() const
{
    const bool writing =
        m_writing.valid() && m_writing.wait_for(std::chrono::seconds(0)) == std::future_status::timeout;
    const std::chrono::duration<double> since = Steady::now() - m_last;
    const double everyS = m_setup.scenario.checkpointEveryS;
    const std::chrono::duration<double> atLast = m_last - m_started;
    return m_folder && everyS > 0.0 && since.count() >= checkpointDelayS(everyS, atLast.count()) && !writing;
}

std::string Checkpointer::serialize(const std::function<void(Archive&)>& save)
{
    m_last = Steady::now();
    Scenario stored = m_setup.scenario;
    stored.dataset.path.clear();  // The data is identified by its fingerprint.
    CheckpointHeader header{toJson(stored),    m_setup.fingerprint, m_layout,
                            m_folder->marks(), wallSeconds(),       m_setup.initial};
    Archive archive = Archive::forSaving(m_expectedBytes);
    archive(header);
    save(archive);
    std::string state = archive.finish();
    m_expectedBytes = state.size() + state.size() / 16;
    return state;
}

Result<void> Checkpointer::write(std::string state)
{
    // Sync the record files first: a checkpoint must never refer to lines lost in a power failure.
    GOSSIP_TRY(m_folder->sync());
    const std::string path = stateFile(m_folder->path()).string();
    // Runs on its own thread or, if the system cannot create one, in finish().
    m_writing = std::async(std::launch::async | std::launch::deferred, [path, bytes = std::move(state)] {
        std::error_code ignored;  // The write reports errors better, including a removed run folder.
        fs::create_directory(fs::path(path).parent_path(), ignored);
        return platform::writeFileAtomically(path, bytes);
    });
    return {};
}

Result<void> Checkpointer::finish()
{
    return m_writing.valid() ? m_writing.get() : Result<void>();
}

double Checkpointer::wallSeconds() const
{
    return m_earlierS + std::chrono::duration<double>(Steady::now() - m_started).count();
}

Checkpoint::Checkpoint(const std::string& folder, std::string bytes)
    : m_folder(folder),
      m_bytes(std::move(bytes)),
      m_archive(Archive::forLoading(m_bytes))
{
    m_archive(m_header);
}

Result<std::unique_ptr<Checkpoint>> Checkpoint::open(const std::string& folder)
{
    std::ifstream file(stateFile(folder), std::ios::binary);
    if (!file) {
        return error(GOSSIP_TEXT("The run in %1 cannot be resumed: it has no checkpoint"), {folder});
    }
    std::string bytes{std::istreambuf_iterator<char>(file), {}};
    std::unique_ptr<Checkpoint> checkpoint(new Checkpoint(folder, std::move(bytes)));
    if (checkpoint->m_archive.failed()) {
        return checkpoint->finishReading().error();
    }
    return checkpoint;
}

Result<Scenario> Checkpoint::asStarted(Scenario wanted) const
{
    GOSSIP_TRY_ASSIGN(const Scenario saved, parseScenario(m_header.scenario));
    if (wanted.workers.measureStep) {
        wanted.workers.measureStep = false;
        wanted.workers.stepMs = saved.workers.stepMs;
    }
    if (const Result<Scenario> ofFolder = readFolderScenario(m_folder); ofFolder && ofFolder->faults == wanted.faults) {
        wanted.faults = saved.faults;
    }
    return wanted;
}

Result<void> Checkpoint::checkCompatible(const RunSetup& setup) const
{
    const Scenario& wanted = setup.scenario;
    GOSSIP_TRY_ASSIGN(Scenario saved, parseScenario(m_header.scenario));
    const ScheduleSpec& schedule = saved.training.schedule;
    if (setup.data && schedule.needsLength() && schedule.epochs == 0.0) {
        const double end = epochsAtStop(saved.stop, *setup.work);
        if (end != epochsAtStop(wanted.stop, *setup.work) ||
            (end == 0.0 && saved.stop.seconds != wanted.stop.seconds)) {
            return error(GOSSIP_TEXT("The learning rate schedule of the run in %1 ends at %2, so the length of the run "
                                     "cannot change; start a new run with the new limit, or with a fixed length in "
                                     "training.schedule.epochs"),
                         {m_folder, end == 0.0                 ? "stop.seconds"
                                    : end == saved.stop.epochs ? "stop.epochs"
                                                               : "stop.steps"});
        }
    }
    saved.stop = wanted.stop;
    saved.checkpointEveryS = wanted.checkpointEveryS;
    saved.dataset.id = wanted.dataset.id;
    saved.dataset.path = wanted.dataset.path;
    if (withoutFolders(saved).model.init == withoutFolders(wanted).model.init) {
        saved.model.init = wanted.model.init;
    }
    // The run's scenario.json lacks the settings without effect, whereas the checkpoint has them all.
    if (toEffectiveJson(saved) != toEffectiveJson(wanted)) {
        return error(
            GOSSIP_TEXT("The run in %1 used a different %2; only the stop limits and the data location may change"),
            {m_folder, differingKey(saved, wanted)});
    }
    if (Result<void> same = m_header.fingerprint.verifyMatches(setup.fingerprint, m_folder);
        !same || m_header.layout == layoutOf(setup)) {
        return same;
    }
    return error(GOSSIP_TEXT("The run in %1 used a different processor type or oneDNN version, with a different model "
                             "layout. Resume it on the original PC, or start a new run."),
                 {m_folder});
}

Result<void> Checkpoint::finishReading()
{
    const Result<void> end = m_archive.end();
    if (!end) {
        return error(GOSSIP_TEXT("The run in %1 cannot be resumed from its checkpoint: %2"),
                     {m_folder, end.error().message});
    }
    return {};
}

}  // namespace gossip

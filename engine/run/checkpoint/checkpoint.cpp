// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/checkpoint/checkpoint.h"

#include "engine/core/elapsed.h"
#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/version.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/checkpoint/checkpoint_migration.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/run_migration.h"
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

/// Returns the name of the section that follows the header.
std::string formatSection(int version)
{
    return "checkpoint of version " + std::to_string(version);
}

/// Reads that section. Version 3 had none.
int readVersion(Archive& archive)
{
    constexpr int kLastVersion = 99;
    for (int version = 4; version <= kLastVersion; ++version) {
        if (archive.optionalSection(formatSection(version))) {
            return version;
        }
    }
    return 3;
}

fs::path stateFile(const std::string& folder)
{
    return fs::path(folder) / "checkpoint" / "state";
}

Error cannotResume(const std::string& folder, const Error& why)
{
    return error(GOSSIP_TEXT("The run in %1 cannot be resumed from its checkpoint: %2"), {folder, why.message});
}

/// Returns the first key in which two scenarios differ, or "scenario" if no single key shows the difference.
std::string differingKey(const Scenario& saved, const Scenario& wanted)
{
    for (const FieldInfo& field : scenarioFields()) {
        if (hasEffect(wanted, field.path) && fieldValue(saved, field.path) != fieldValue(wanted, field.path)) {
            return field.path;
        }
    }
    return "scenario";
}

/// Returns the key of the limit that ends a run.
/// \param endEpoch  The result of epochsAtStop() for \p stop.
const char* keyOfEndingLimit(const StopSpec& stop, double endEpoch)
{
    if (endEpoch == 0.0) {
        return "stop.seconds";
    }
    return endEpoch == stop.epochs ? "stop.epochs" : "stop.steps";
}

/// Fails if the learning rate schedule of \p saved takes its length from the stop limits, and \p setup changes them.
Result<void> checkScheduleKeepsLength(const Scenario& saved, const RunSetup& setup, const std::string& folder)
{
    const ScheduleSpec& schedule = saved.training.schedule;
    const bool endsWithRun = setup.data && schedule.needsLength() && schedule.epochs == 0.0;
    if (!endsWithRun) {
        return {};
    }
    const StopSpec& wanted = setup.scenario.stop;
    const double endEpoch = epochsAtStop(saved.stop, *setup.work);
    const bool changesEpochs = endEpoch != epochsAtStop(wanted, *setup.work);
    const bool changesSeconds = endEpoch == 0.0 && saved.stop.seconds != wanted.seconds;
    if (changesEpochs || changesSeconds) {
        return error(GOSSIP_TEXT("The learning rate schedule of the run in %1 ends at %2, so the length of the run "
                                 "cannot change; start a new run with the new limit, or with a fixed length in "
                                 "training.schedule.epochs"),
                     {folder, keyOfEndingLimit(saved.stop, endEpoch)});
    }
    return {};
}

/// Returns \p saved with those values of \p wanted that a resumed run may change.
Scenario withAllowedChanges(Scenario saved, const Scenario& wanted)
{
    saved.stop = wanted.stop;
    saved.checkpointEveryS = wanted.checkpointEveryS;
    // The data may have any name and location, because checkCompatible() compares their fingerprint.
    saved.dataset.id = wanted.dataset.id;
    saved.dataset.path = wanted.dataset.path;
    // It also shows whether they are split alike. Earlier checkpoints lack what the import assumed about that.
    for (const auto setting :
         {&ImportSpec::partPattern, &ImportSpec::viewPattern, &ImportSpec::partColumn, &ImportSpec::splitColumn}) {
        (*saved.dataset.import).*setting = (*wanted.dataset.import).*setting;
    }
    saved.dataset.import->levels = wanted.dataset.import->levels;
    saved.dataset.import->hasFoldsBySite = wanted.dataset.import->hasFoldsBySite;
    // The file of the initial weights may have moved, but must have the same name.
    if (withoutFolders(saved).model.init == withoutFolders(wanted).model.init) {
        saved.model.init = wanted.model.init;
    }
    return saved;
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
      m_earlierS(wallSeconds)
{}

bool Checkpointer::isDue() const
{
    const double everyS = m_setup.scenario.checkpointEveryS;
    const bool isEnabled = m_folder != nullptr && everyS > 0.0;
    const bool isWriting =
        m_writing.valid() && m_writing.wait_for(std::chrono::seconds(0)) == std::future_status::timeout;
    const std::chrono::duration<double> sinceLast = Steady::now() - m_last;
    const std::chrono::duration<double> startToLast = m_last - m_started;
    return isEnabled && !isWriting && sinceLast.count() >= checkpointDelayS(everyS, startToLast.count());
}

std::string Checkpointer::serialize(const std::function<void(Archive&)>& save)
{
    m_last = Steady::now();
    Scenario stored = m_setup.scenario;
    stored.dataset.path.clear();  // The data is identified by its fingerprint.
    CheckpointHeader header{.scenario = toJson(stored),
                            .fingerprint = m_setup.fingerprint,
                            .marks = m_folder->marks(),
                            .wallSeconds = wallSeconds(),
                            .initial = m_setup.initial};
    Archive archive = Archive::forSaving(m_expectedBytes);
    archive(header);
    archive.section(formatSection(kCheckpointVersion));
    save(archive);
    std::string state = archive.finish();
    m_expectedBytes = state.size() + state.size() / 16;  // The next state may be a little larger.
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
    if (!m_writing.valid()) {
        return {};
    }
    return m_writing.get();
}

double Checkpointer::wallSeconds() const
{
    return m_earlierS + secondsSince(m_started);
}

Checkpoint::Checkpoint(const std::string& folder, std::string bytes)
    : m_folder(folder),
      m_bytes(std::move(bytes)),
      m_archive(Archive::forLoading(m_bytes))
{
    m_archive(m_header);
    m_version = readVersion(m_archive);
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
    if (checkpoint->m_version > kCheckpointVersion) {
        return newerVersionError(folder);
    }
    return checkpoint;
}

Result<Scenario> Checkpoint::savedScenario() const
{
    GOSSIP_TRY_ASSIGN(Scenario saved, parseScenario(m_header.scenario));
    if (m_version < 5) {  // The header spells out every timeout.
        saved.protocol.timeoutS = earlierTimeout(saved.protocol.id, effectiveTimeout(saved.protocol));
    }
    return saved;
}

Result<Scenario> Checkpoint::asStarted(Scenario wanted) const
{
    GOSSIP_TRY_ASSIGN(const Scenario saved, savedScenario());
    if (!wanted.protocol.timeoutS && m_version < 5) {  // Its scenario.json left that to the default.
        wanted.protocol.timeoutS = saved.protocol.timeoutS;
    }
    if (wanted.network.delivery == Delivery::protocolDefault && m_version < 5) {
        wanted.network.delivery = saved.network.delivery;  // Update gossip did not retransmit by default.
    }
    if (wanted.workers.measureStep) {
        wanted.workers.measureStep = false;
        wanted.workers.stepMs = saved.workers.stepMs;
    }
    const Result<Scenario> ofFolder = readFolderScenario(m_folder);
    if (ofFolder && ofFolder->interventions == wanted.interventions) {
        wanted.interventions = saved.interventions;
    }
    return wanted;
}

Result<void> Checkpoint::checkCompatible(const RunSetup& setup) const
{
    const Scenario& wanted = setup.scenario;
    GOSSIP_TRY_ASSIGN(const Scenario saved, savedScenario());
    GOSSIP_TRY(checkScheduleKeepsLength(saved, setup, m_folder));
    const Scenario expected = withAllowedChanges(saved, wanted);
    // The run's scenario.json lacks the settings without effect, whereas the checkpoint has them all.
    if (toEffectiveJson(expected) != toEffectiveJson(wanted)) {
        return error(
            GOSSIP_TEXT("The run in %1 used a different %2; only the stop limits and the data location may change"),
            {m_folder, differingKey(expected, wanted)});
    }
    return m_header.fingerprint.verifyMatches(setup.fingerprint, m_folder);
}

Result<void> Checkpoint::migrate(const RunSetup& setup)
{
    if (m_version == kCheckpointVersion) {
        return {};
    }
    Result<MigratedCheckpoint> migrated =
        migrateCheckpoint({.state = m_archive.unread(), .version = m_version, .layout = m_header.layout}, setup);
    if (!migrated) {
        return cannotResume(m_folder, migrated.error());
    }
    m_bytes = std::move(migrated->records);
    m_archive = Archive::forLoading(m_bytes);
    m_resumePoint = std::move(migrated->resumePoint);
    m_archive.setReplicaCount(int(m_resumePoint->replicas.size()));
    return {};
}

Result<void> Checkpoint::finishReading()
{
    const Result<void> end = m_archive.end();
    if (!end) {
        return cannotResume(m_folder, end.error());
    }
    return {};
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_store.h"

#include "engine/run/folder/run_files.h"
#include "engine/run/folder/summary_json.h"
#include "ui/common/stored_settings.h"
#include "ui/lab/session/sources/run_replay.h"
#include "ui/lab/session/sources/saved_source.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QSettings>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr QLatin1String kStoredRunsGroup("runs");

// The fields of an entry.
constexpr QLatin1String kFolderField("folder");
constexpr QLatin1String kOwnsFolderField("owns folder");
constexpr QLatin1String kNumberField("number");
constexpr QLatin1String kNameField("name");
constexpr QLatin1String kShadeField("shade");
constexpr QLatin1String kCheckedField("checked");
constexpr QLatin1String kPinnedField("pinned");
constexpr QLatin1String kRivalField("rival");
constexpr QLatin1String kOpponentFolderField("opponent folder");
constexpr QLatin1String kRuleNumberField("rule number");
constexpr QLatin1String kRuleFileField("rule file");

/// Each run has a key of its own, so that two instances of the program do not overwrite each other's entries.
QString entryKeyOf(const QString& folder)
{
    const QByteArray digest = QCryptographicHash::hash(folder.toUtf8(), QCryptographicHash::Sha1);
    return kStoredRunsGroup + u'/' + QString::fromLatin1(digest.toHex());
}

/// An entry that names another folder than its key could get that folder deleted.
bool isValidEntry(const QString& key, const QVariantMap& entry)
{
    constexpr int kMaxRunNumber = 1'000'000'000;  // The next number must not overflow.
    const int number = entry[kNumberField].toInt();
    return key == entryKeyOf(entry[kFolderField].toString()) && number > 0 && number <= kMaxRunNumber;
}

/// Leaves out damaged entries.
std::vector<QVariantMap> storedRunEntries()
{
    const QSettings settings;
    std::vector<QVariantMap> entries;
    for (const QString& key : settings.allKeys()) {
        const QVariantMap entry = settings.value(key).toMap();
        if (isValidEntry(key, entry)) {
            entries.push_back(entry);
        }
    }
    return entries;
}

void takeLabelOfEntry(const QVariantMap& entry, LabRun& run)
{
    run.ownsFolder = entry[kOwnsFolderField].toBool();
    run.opponentFolder = entry[kOpponentFolderField].toString();
    run.number = entry[kNumberField].toInt();
    run.name = entry[kNameField].toString();
    run.color.shade = int(entry.value(kShadeField, run.color.shade).toUInt() % unsigned(report::kLineStyles));
    run.isChecked = entry[kCheckedField].toBool();
    run.isPinned = entry[kPinnedField].toBool();
    run.isRival = entry[kRivalField].toBool();
}

QVariantMap entryFieldsOf(const RunRow& row)
{
    return {{kNumberField, row.number},     {kNameField, row.name},       {kShadeField, row.color.shade},
            {kCheckedField, row.isChecked}, {kPinnedField, row.isPinned}, {kRivalField, row.isRival}};
}

QVariantMap entryOfRun(const LabRun& run)
{
    QVariantMap entry = entryFieldsOf(run);
    entry[kFolderField] = run.folder;
    entry[kOwnsFolderField] = run.ownsFolder;
    entry[kOpponentFolderField] = run.opponentFolder;
    if (run.rule) {
        entry[kRuleNumberField] = run.rule->number;
        entry[kRuleFileField] = run.rule->file;
    }
    return entry;
}

std::string nativeFolderOf(const LabRun& run)
{
    return QDir::toNativeSeparators(run.folder).toStdString();
}

/// Returns null if the folder cannot be read.
std::shared_ptr<LabRun> readStoredRun(const QVariantMap& entry)
{
    auto run = std::make_shared<LabRun>();
    run->folder = entry[kFolderField].toString();
    const std::string folder = nativeFolderOf(*run);
    const RunFolderState state = runFolderState(folder);
    const Result<ScenarioDocument> document = readFolderDocument(folder);
    if (state == RunFolderState::none || state == RunFolderState::beingWritten || !document) {
        return nullptr;
    }
    run->document = *document;
    run->scenario = document->scenario();
    run->color = report::colorRoleOf(run->scenario.protocol.id);
    takeLabelOfEntry(entry, *run);
    if (run->scenario.protocol.id == kRuleId) {
        run->rule = {run->scenario.protocol.script, entry[kRuleNumberField].toInt(), entry[kRuleFileField].toString()};
    }
    run->diskBytes = folderBytes(run->folder);
    run->summary = interruptedSummary();
    if (const std::optional<SummaryFile> saved = readSummaryFile(folder)) {
        run->summary = saved->summary;
        const double timeS = saved->summary.final.metrics.timeS;
        if (saved->meanWaitedS && timeS > 0.0) {
            run->shareWaited = *saved->meanWaitedS / timeS;
        }
    }
    // Without a score in the summary, only the tables can tell how well the run did.
    run->awaitsCurves = run->summary->score.has_value();
    if (!run->awaitsCurves && !readCurves(*run)) {
        return nullptr;
    }
    return run;
}

}  // namespace

void storeRuns(const std::vector<LabRunPtr>& runs)
{
    const std::vector<QVariantMap> earlier = storedRunEntries();
    StoredSettings settings;
    // After a restart, any run of a row may be the one that it shows, also one that another window has added.
    for (QVariantMap other : earlier) {
        const auto row = std::ranges::find(runs, other[kNumberField].toInt(), &LabRun::number);
        if (row != runs.end()) {
            other.insert(entryFieldsOf(**row));
            settings.setValue(entryKeyOf(other[kFolderField].toString()), other);
        }
    }
    for (const LabRunPtr& run : runs) {
        settings.setValue(entryKeyOf(run->folder), entryOfRun(*run));
    }
}

bool readStoredLabel(LabRun& run)
{
    const QString key = entryKeyOf(run.folder);
    const QVariantMap entry = QSettings().value(key).toMap();
    if (!isValidEntry(key, entry)) {
        return false;
    }
    takeLabelOfEntry(entry, run);
    return true;
}

void unstoreRuns(const std::vector<LabRunPtr>& runs)
{
    StoredSettings settings;
    for (const LabRunPtr& run : runs) {
        settings.remove(entryKeyOf(run->folder));
    }
}

int highestStoredRunNumber()
{
    int highest = 0;
    for (const QVariantMap& entry : storedRunEntries()) {
        highest = std::max(highest, entry[kNumberField].toInt());
    }
    return highest;
}

std::vector<std::shared_ptr<LabRun>> readStoredRuns(const std::stop_token& stop)
{
    std::vector<std::shared_ptr<LabRun>> runs;
    for (const QVariantMap& entry : storedRunEntries()) {
        if (stop.stop_requested()) {
            break;
        }
        if (const std::shared_ptr<LabRun> run = readStoredRun(entry)) {
            // Both are cached, and for hundreds of runs they would hold up the window.
            static_cast<void>(run->settings());
            static_cast<void>(run->dataKey());
            runs.push_back(run);
        }
    }
    // The name of a folder ends with the time of its start.
    std::ranges::sort(runs, {}, [](const std::shared_ptr<LabRun>& run) { return std::pair(run->number, run->folder); });
    return runs;
}

Result<std::vector<LocalizedText>> readCurves(LabRun& run)
{
    GOSSIP_TRY_ASSIGN(RunFiles files, readRunFolder(nativeFolderOf(run)));
    const std::vector<LocalizedText> warnings = files.readWarnings;
    run.scenario = files.scenario;
    const MetricsRow savedEnd = run.summary->final.metrics;
    run.summary = files.summary.value_or(interruptedSummary());
    if (run.summary->final.metrics.timeS < savedEnd.timeS) {  // The table has been cut short.
        run.summary->final.metrics = savedEnd;
    }
    RunReplay replay(std::move(files), run.summary->outcome);
    for (RunUpdate update; replay.next(update);) {
        run.add(update);
    }
    return warnings;
}

std::uint64_t folderBytes(const QString& folder)
{
    std::uint64_t bytes = 0;
    QDirIterator files(folder, QDir::Files | QDir::Hidden | QDir::NoSymLinks, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        bytes += std::uint64_t(files.nextFileInfo().size());
    }
    return bytes;
}

bool deleteRunFolder(const QString& folder)
{
    const RunFolderState state = runFolderState(QDir::toNativeSeparators(folder).toStdString());
    if (state == RunFolderState::none || state == RunFolderState::beingWritten) {
        return !QFileInfo::exists(folder);
    }
    return QDir(folder).removeRecursively();
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/inference/folder_watcher.h"

#include "datasets/images/image_format.h"
#include "datasets/io/fast_hash.h"
#include "datasets/io/file_names.h"
#include "datasets/io/file_tree.h"
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <functional>
#include <iterator>
#include <set>
#include <span>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

namespace {

/// It is also the time for which a file must be unchanged before it is read.
constexpr std::chrono::milliseconds kMinWatchPause(100);
constexpr std::chrono::milliseconds kMaxWatchPause(2000);

/// The shortest wait for a file that ends in unusual zeros. Later images wait for it at most twice as long.
constexpr std::chrono::milliseconds kZeroTailGrace(2500);

/// Returns the share of a decoded file that is zeros at its end. They are either a black edge, or what a writer that
/// sets the size first has not written yet. The decoders of JPEG and PNG tell these apart themselves.
double zeroTailOf(std::span<const std::uint8_t> content)
{
    constexpr std::ptrdiff_t kSuspiciousZeros = 256;
    const ImageFileFormat format = detectImageFormat(content);
    const auto isWritten = [](std::uint8_t byte) { return byte != 0; };
    const std::ptrdiff_t zeros = std::find_if(content.rbegin(), content.rend(), isWritten) - content.rbegin();
    if (zeros < kSuspiciousZeros || format == ImageFileFormat::jpeg || format == ImageFileFormat::png) {
        return 0.0;
    }
    return double(zeros) / double(content.size());
}

std::string readableName(const std::string& name)
{
    std::vector<std::string> names{name};
    normalizeNames(names);
    return names.front();
}

std::string localTimeOfFile(const FileVersion& version)
{
    const auto seconds = std::chrono::floor<std::chrono::seconds>(std::chrono::nanoseconds(version.modifiedNs));
    const std::tm parts = platform::localTime(std::time_t(seconds.count()));
    std::array<char, 32> text{};
    std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S", &parts);
    return text.data();
}

std::string verdictInLog(const SamplePrediction& prediction)
{
    return prediction.rejection.text.empty() ? verdictText(prediction) : kUnreadable;
}

/// No column depends on the model, so that a log can go on with a better one.
std::string watchLogHeader()
{
    return csvHeader(
        {"number", "time", "file", "verdict", "class", "score", "threshold", "warning", "error", "other_views"});
}

std::string watchLogRow(const WatchedImage& image, const ModelFile& model, const std::vector<std::string>& otherViews)
{
    const SamplePrediction& prediction = image.prediction;
    std::string className;
    if (prediction.rejection.text.empty()) {
        className = model.classNames()[std::size_t(prediction.answer.label)];
    }
    const std::string score = prediction.verdict == Verdict::none ? "" : formatShortest(prediction.defectScore);
    const std::string threshold = prediction.threshold ? formatShortest(*prediction.threshold) : "";
    std::string row = std::to_string(image.number);
    for (const std::string& cell : {image.savedAt, image.name, verdictInLog(prediction), className, score, threshold,
                                    prediction.warning.str(), prediction.rejection.str(), commaSeparated(otherViews)}) {
        row += ',' + csvField(cell);
    }
    return row;
}

Result<void> createWatchHeatMapFolder(const WatchOptions& options)
{
    std::error_code failure;
    const auto resolved = [&failure](const std::string& path) {
        return fs::weakly_canonical(fs::absolute(path, failure), failure);
    };
    const fs::path within = resolved(options.heatMaps).lexically_relative(resolved(options.folder));
    if (!within.empty() && *within.begin() != "..") {
        return error(GOSSIP_TEXT("%1 is in the watched folder, where the heat maps would be judged too. Choose "
                                 "another folder."),
                     {options.heatMaps});
    }
    fs::create_directories(options.heatMaps, failure);
    if (failure) {
        return platform::fileError(options.heatMaps, failure);
    }
    return {};
}

}  // namespace

Result<std::unique_ptr<FolderWatcher>> FolderWatcher::open(ModelFilePtr model, const InspectionRule& rule,
                                                           WatchOptions options)
{
    if (model->isTabular()) {
        return error(GOSSIP_TEXT("Only images can be watched, and this model takes the rows of a table."));
    }
    std::error_code unreachable;
    if (fs::is_regular_file(options.folder, unreachable)) {
        return error(GOSSIP_TEXT("%1 is a file. Choose the folder in which the camera saves its images."),
                     {options.folder});
    }
    if (lowercaseExtension(options.log) != "csv") {
        return error(GOSSIP_TEXT("The log is a CSV file, so its name must end in .csv: %1"), {options.log});
    }
    if (!options.heatMaps.empty()) {
        GOSSIP_TRY(createWatchHeatMapFolder(options));
    }
    GOSSIP_TRY_ASSIGN(WatchLog log, WatchLog::open(options.log, watchLogHeader()));
    return std::unique_ptr<FolderWatcher>(
        new FolderWatcher(std::move(model), rule, std::move(options), std::move(log)));
}

FolderWatcher::FolderWatcher(ModelFilePtr model, const InspectionRule& rule, WatchOptions options, WatchLog log)
    : m_options(std::move(options)),
      m_predictor(std::move(model), rule),
      m_log(std::move(log)),
      m_scanner(m_options.folder, m_options.clock, std::bind_front(&FolderWatcher::notice, this)),
      m_pool(std::bind_front(&FolderWatcher::predict, this))
{}

fs::path FolderWatcher::pathOf(const std::string& name) const
{
    return fs::path(m_options.folder) / name;
}

WatchUpdate FolderWatcher::poll()
{
    WatchUpdate update;
    if (const Result<void> judged = judgeNext(update); !judged) {
        m_queue.clear();
        update.isBlocked = true;
        update.delay = judged.error().message;
        update.pause = kMaxWatchPause;
    } else if (const Result<void> copied = m_log.updateCsv(); !copied) {
        update.warning = copied.error().message;
    }
    update.counts = m_log.counts();
    return update;
}

/// Hands out the verdicts that the journal has got. The others will be given again, so they must not be shown now.
/// Fails while the journal cannot be read.
Result<void> FolderWatcher::catchUpWithLog(WatchUpdate& update)
{
    GOSSIP_TRY(m_log.refresh());
    for (WatchedImage& image : std::exchange(m_unconfirmed, {})) {
        if (image.number <= m_log.lastNumber()) {
            update.images.push_back(std::move(image));
        }
    }
    return {};
}

/// Fails if the journal cannot be read or written.
Result<void> FolderWatcher::judgeNext(WatchUpdate& update)
{
    constexpr std::size_t kMaxRecentNames = 32;
    constexpr std::size_t kMaxRecords = 256;
    constexpr std::chrono::milliseconds kMaxGathering(200);
    GOSSIP_TRY(catchUpWithLog(update));
    if (m_queue.empty()) {
        findArrivals(update);
        queueReadyParts();
    }
    // Flushing the journal takes as long as a small model needs for many images, so these share one flush.
    std::vector<LogRecord> records;
    const WatchTime deadline = m_options.clock() + kMaxGathering;
    do {
        for (const Part& part : readNextParts()) {
            if (LogRecord record = conclude(part, update); !record.files.empty()) {
                records.push_back(std::move(record));
            } else if (std::ranges::any_of(part, [this](const Reading& each) { return holdsBack(each.file.name); })) {
                m_queue.clear();
                break;
            }
        }
    } while (!m_queue.empty() && records.size() < kMaxRecords && m_options.clock() < deadline);
    if (!records.empty()) {
        const Result<void> appended = m_log.append(records);
        GOSSIP_TRY(catchUpWithLog(update));  // A write that fails may still have stored some of the records.
        GOSSIP_TRY(appended);
    }
    for (const LogRecord& record : records) {
        for (const LoggedFile& file : record.files) {
            m_arrivals.erase(file.name);
            std::erase(m_recent, file.name);
            m_recent.push_front(file.name);
        }
    }
    m_recent.resize(std::min(m_recent.size(), kMaxRecentNames));
    if (!m_queue.empty()) {
        update.pause = {};
    } else if (LocalizedText problem = newestProblem(); !problem.text.empty()) {
        update.delay = std::move(problem);
    }
    return {};
}

// --- Finding the images ---

void FolderWatcher::findArrivals(WatchUpdate& update)
{
    constexpr int kPausePerWork = 10;
    for (auto next = m_arrivals.begin(); next != m_arrivals.end();) {
        const auto current = next++;
        const std::optional<FileVersion> version = versionOfFile(pathOf(current->first));
        if (!version) {
            m_arrivals.erase(current);  // If it comes back with its drive, the scanner finds it again.
        } else if (*version != current->second.version) {
            current->second = arrivalOf(*version);
        }
    }
    for (const std::string& name : m_recent) {
        notice(name, /*isThorough=*/true);
    }
    const WatchTime began = m_options.clock();
    if (const Result<void> scanned = m_scanner.scanChanged(); !scanned) {
        update.delay = scanned.error().message;
    }
    const auto pause = std::chrono::ceil<std::chrono::milliseconds>(kPausePerWork * (m_options.clock() - began));
    update.pause = std::clamp(pause, kMinWatchPause, kMaxWatchPause);
    m_scanner.sweep();
    if (m_scanner.isEmpty() && m_log.lastNumber() > 0) {
        update.warning = {GOSSIP_TEXT("%1 is empty. If it is on a network drive, check that the drive is connected."),
                          {m_options.folder}};
    }
}

void FolderWatcher::notice(const std::string& name, bool isThorough)
{
    const WatchLog::Known* known = m_log.find(name);
    if ((known != nullptr && !isThorough) || m_arrivals.contains(name)) {
        return;
    }
    const std::optional<FileVersion> version = versionOfFile(pathOf(name));
    if (version && (known == nullptr || known->stamp != version->stamp)) {
        m_arrivals.emplace(name, arrivalOf(*version));
    }
}

FolderWatcher::Arrival FolderWatcher::arrivalOf(const FileVersion& version) const
{
    const WatchTime now = m_options.clock();
    return {.version = version, .since = now, .due = now + kMinWatchPause};
}

void FolderWatcher::queueReadyParts()
{
    std::vector<std::pair<std::int64_t, std::string>> oldestFirst;
    for (const auto& [name, arrival] : m_arrivals) {
        oldestFirst.emplace_back(arrival.version.modifiedNs, name);
    }
    std::ranges::sort(oldestFirst);
    std::vector<View> views(oldestFirst.size());
    if (m_predictor.model().description().views.count > 1 && !views.empty()) {
        std::vector<std::string> paths;
        for (const auto& [time, name] : oldestFirst) {
            paths.push_back(pathOf(readableName(name)).generic_string());
        }
        views = viewsOf(m_predictor.model(), std::vector<std::string_view>(paths.begin(), paths.end()));
    }
    std::map<std::string, std::size_t> placeOfPart;
    for (std::size_t i = 0; i < views.size(); ++i) {
        std::size_t place = m_queue.size();
        if (!views[i].part.empty()) {
            place = placeOfPart.try_emplace(views[i].part, place).first->second;
        }
        m_queue.resize(std::max(m_queue.size(), place + 1));
        m_queue[place].emplace_back(std::move(oldestFirst[i].second), std::move(views[i]));
    }
    const auto holdsBackTheRest = [this](const QueuedPart& part) {
        return !isReady(part) && std::ranges::any_of(part, [this](const auto& view) { return holdsBack(view.first); });
    };
    m_queue.erase(std::ranges::find_if(m_queue, holdsBackTheRest), m_queue.end());
    std::erase_if(m_queue, [this](const QueuedPart& part) { return !isReady(part); });
}

bool FolderWatcher::holdsBack(const std::string& name) const
{
    const auto arrival = m_arrivals.find(name);
    return arrival != m_arrivals.end() && m_options.clock() < arrival->second.holdsUntil;
}

bool FolderWatcher::isReady(const QueuedPart& part) const
{
    const WatchTime now = m_options.clock();
    std::set<std::string_view> views;
    bool isOverdue = true;
    for (const auto& [name, view] : part) {
        const Arrival& arrival = m_arrivals.at(name);
        if (now < arrival.due) {
            return false;
        }
        isOverdue = isOverdue && now >= arrival.since + kWatchPatience;
        views.insert(view.name);
    }
    const bool standsAlone = part.front().second.part.empty();
    return standsAlone || isOverdue || std::ssize(views) >= m_predictor.model().description().views.count;
}

LocalizedText FolderWatcher::newestProblem() const
{
    const Arrival* newest = nullptr;
    for (const auto& [name, arrival] : m_arrivals) {
        if (!arrival.problem.text.empty() && (newest == nullptr || arrival.since > newest->since)) {
            newest = &arrival;
        }
    }
    return newest == nullptr ? LocalizedText() : newest->problem;
}

// --- Reading them ---

std::vector<FolderWatcher::Part> FolderWatcher::readNextParts()
{
    constexpr std::size_t kImagesPerThread = 8;  // More would make a slow model keep its first verdict back for long.
    std::vector<Part> parts;
    m_readings.clear();
    for (; !m_queue.empty() && m_readings.size() < kImagesPerThread * std::size_t(threadBudget());
         m_queue.pop_front()) {
        Part& part = parts.emplace_back();
        for (const auto& [name, view] : m_queue.front()) {
            part.push_back({.file = {.name = name}, .view = view});
        }
        for (Reading& reading : part) {
            m_readings.push_back(&reading);
        }
    }
    for (std::size_t number = 0; number < m_readings.size(); ++number) {
        read(number);
    }
    m_pool.finish();
    for (Reading* reading : m_readings) {
        FastHash origin;
        origin.add(reading->file.content);
        origin.add(std::uint64_t(m_arrivals.at(reading->file.name).version.modifiedNs));
        reading->file.origin = origin.value();
    }
    return parts;
}

void FolderWatcher::read(std::size_t number)
{
    Reading& reading = *m_readings[number];
    const FileVersion& version = m_arrivals.at(reading.file.name).version;
    const fs::path path = pathOf(reading.file.name);
    Result<std::vector<std::uint8_t>> content = readSourceFile(path.string());
    if (versionOfFile(path) != version) {
        reading.hasChanged = true;
    } else if (content) {
        reading.file.stamp = version.stamp;
        m_pool.add(number, std::move(*content));
    } else {
        // It gets no stamp, so that it is tried again: releasing a lock does not change a file's version.
        reading.file.content = version.stamp;
        reading.prediction.rejection = content.error().message;
    }
}

/// Runs on the threads of the pool.
void FolderWatcher::predict(std::size_t number, const std::vector<std::uint8_t>& content)
{
    Reading& reading = *m_readings[number];
    reading.prediction = m_predictor.predictImage(content);
    if (reading.prediction.rejection.text.empty()) {
        // This hash is of the pixels, so a program that adds a tag to the file does not make it a new image.
        reading.file.content = reading.prediction.contentHash;
        reading.zeroTail = zeroTailOf(content);
    } else {
        FastHash bytes;
        bytes.add(std::as_bytes(std::span(content)));
        reading.file.content = bytes.value();
    }
}

// --- Logging them ---

bool FolderWatcher::isLogged(const LoggedFile& file) const
{
    const WatchLog::Known* known = m_log.find(file.name);
    if (known != nullptr && known->content == file.content) {
        return true;
    }
    const std::optional<std::string> earlierName = m_log.nameOf(file.origin);
    if (!earlierName || *earlierName == file.name) {
        return false;
    }
    // If the earlier file is still there, this one is a copy and counts by itself.
    const std::optional<FileVersion> earlier = versionOfFile(pathOf(*earlierName));
    return !earlier || earlier->modifiedNs != m_arrivals.at(file.name).version.modifiedNs;
}

/// Returns how long the file must stay unchanged before it is taken as it is. The more of it may be missing, the longer
/// that is: a thin black edge costs a few seconds at first, and half a file of zeros gets all of kWatchPatience.
std::chrono::milliseconds FolderWatcher::patienceWith(const Reading& reading) const
{
    if (!reading.prediction.rejection.text.empty()) {
        return kWatchPatience;
    }
    // One file alone does not make its zeros usual, because its writer may have given up.
    std::array<double, 2> longest{};
    std::ranges::partial_sort_copy(m_usualTails, longest, std::greater());
    const double unusual = reading.zeroTail - longest[1];
    if (unusual <= 0.0) {
        return {};
    }
    const auto forItsShare = std::chrono::ceil<std::chrono::milliseconds>(2.0 * unusual * kWatchPatience);
    return std::min<std::chrono::milliseconds>(kZeroTailGrace + forItsShare, kWatchPatience);
}

/// Returns true if the file is to be read again later, because its writer may only have paused.
bool FolderWatcher::putOffIfIncomplete(const Reading& reading)
{
    Arrival& arrival = m_arrivals.at(reading.file.name);
    const WatchTime now = m_options.clock();
    const std::chrono::milliseconds patience = patienceWith(reading);
    const WatchTime deadline = arrival.since + patience;
    if (now >= deadline) {
        return false;
    }
    arrival.due = std::min(deadline, now + (now - arrival.since));  // Each wait is twice as long as the last.
    const std::string name = readableName(reading.file.name);
    const std::string seconds = std::to_string(std::chrono::ceil<std::chrono::seconds>(patience).count());
    if (!reading.prediction.rejection.text.empty()) {
        arrival.problem = {GOSSIP_TEXT("%1 is incomplete or unreadable. Waiting up to %2 seconds for it to change."),
                           {name, seconds}};
        return true;
    }
    arrival.problem = {GOSSIP_TEXT("%1 has a black edge. Waiting %2 seconds in case it is still being written."),
                       {name, seconds}};
    if (patience <= 2 * kZeroTailGrace) {
        arrival.holdsUntil = deadline;
    }
    return true;
}

/// Returns what the journal must store about \p part. It has no files if there is nothing to store yet.
LogRecord FolderWatcher::conclude(Part part, WatchUpdate& update)
{
    if (std::ranges::any_of(part, &Reading::hasChanged)) {
        return {};
    }
    LogRecord record;
    Part unlogged;
    bool isPutOff = false;
    for (Reading& reading : part) {
        const WatchLog::Known* known = m_log.find(reading.file.name);
        if (known != nullptr && known->stamp == reading.file.stamp && known->content == reading.file.content) {
            m_arrivals.erase(reading.file.name);  // It still cannot be opened, which the log already says.
            continue;
        }
        record.files.push_back(reading.file);
        if (!isLogged(reading.file)) {
            isPutOff = putOffIfIncomplete(reading) || isPutOff;
            reading.prediction.file = unlogged.size();
            unlogged.push_back(std::move(reading));
        }
    }
    if (isPutOff) {
        return {};
    }
    if (!unlogged.empty()) {
        addRow(unlogged, record, update);
    }
    constexpr std::size_t kMaxUsualTails = 32;
    for (const Reading& reading : unlogged) {
        // A warning means that the training images were not that black.
        if (reading.zeroTail > 0.0 && reading.prediction.warning.text.empty()) {
            m_usualTails.push_front(reading.zeroTail);
            m_usualTails.resize(std::min(m_usualTails.size(), kMaxUsualTails));
        }
    }
    return record;
}

void FolderWatcher::addRow(const Part& part, LogRecord& record, WatchUpdate& update)
{
    std::vector<SamplePrediction> predictions;
    std::vector<View> views;
    std::vector<std::string> names;
    for (const Reading& reading : part) {
        predictions.push_back(reading.prediction);
        views.push_back(reading.view);
        names.push_back(readableName(reading.file.name));
    }
    const ModelFile& model = m_predictor.model();
    WatchedImage image;
    const auto isRejected = [](const SamplePrediction& each) { return !each.rejection.text.empty(); };
    if (const auto rejected = std::ranges::find_if(predictions, isRejected); rejected != predictions.end()) {
        image.prediction = *rejected;
    } else {
        image.prediction = worstOfViews(model, predictions, views, [&names](std::size_t i) { return names[i]; });
    }
    const std::size_t decisive = image.prediction.file;
    image.number = m_log.lastNumber() + m_unconfirmed.size() + 1;
    image.name = names[decisive];
    image.savedAt = localTimeOfFile(m_arrivals.at(part[decisive].file.name).version);
    names.erase(names.begin() + std::ptrdiff_t(decisive));
    record.verdict = verdictInLog(image.prediction);
    record.row = watchLogRow(image, model, names);
    // The heat map is written before the row, so that a kill cannot leave a row without one.
    if (!m_options.heatMaps.empty() && image.prediction.verdict == Verdict::defect) {
        const std::string file = std::to_string(image.number) + "-" + std::string(stemOf(image.name)) + ".png";
        const Result<void> written = writeHeatMap(image.prediction, model.shape(), m_options.heatMaps + "/" + file);
        if (!written) {
            update.warning = written.error().message;
        }
    }
    m_unconfirmed.push_back(std::move(image));
}

}  // namespace gossip::datasets

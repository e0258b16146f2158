// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/cifar10.h"

#include "datasets/builtin/idx_reader.h"
#include "datasets/io/byte_source.h"
#include "datasets/io/tar_reader.h"
#include "datasets/io/text_encoding.h"

#include <gossip/core/utf8.h>

#include <algorithm>
#include <array>
#include <limits>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace gossip::datasets {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kCifarImageBytes = 3 * 32 * 32;
constexpr std::size_t kCifarRecordBytes = 1 + kCifarImageBytes;
constexpr std::size_t kMaxRecordsPerFile = 10000;
constexpr std::size_t kRecordsPerRead = 200;
constexpr std::size_t kMaxCifarMetaBytes = 65536;
constexpr std::size_t kMaxCifarClasses = 256;  ///< A label is one byte.
constexpr std::size_t kMaxCifarClassNameBytes = 100;

constexpr const char* kCifarMetaFile = "batches.meta.txt";
/// The batch files, with the test set last.
constexpr std::array<const char*, 6> kCifarBatchFiles{"data_batch_1.bin", "data_batch_2.bin", "data_batch_3.bin",
                                                      "data_batch_4.bin", "data_batch_5.bin", "test_batch.bin"};
constexpr std::size_t kTestBatchIndex = kCifarBatchFiles.size() - 1;

/// Reads the next bytes of a file on disk or in an archive, like ByteSource::read().
using ReadFunction = std::function<Result<std::size_t>(std::span<std::uint8_t>)>;

std::string trimClassName(const std::string& line)
{
    constexpr const char* kBlank = " \t\r\v\f";
    const std::size_t first = line.find_first_not_of(kBlank);
    return first == std::string::npos ? "" : line.substr(first, line.find_last_not_of(kBlank) + 1 - first);
}

bool isPrintable(const std::string& text)
{
    const auto characters = decodeUtf8(text);
    return characters && std::none_of(characters->begin(), characters->end(), isControl);
}

Result<std::vector<std::string>> parseCifarClassNames(const std::string& text, const std::string& where)
{
    std::istringstream lines(text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0));
    std::vector<std::string> names;
    for (std::string line; std::getline(lines, line);) {
        const std::string name = trimClassName(line);
        if (name.empty()) {
            continue;
        }
        if (!isPrintable(name) || name.size() > kMaxCifarClassNameBytes || names.size() == kMaxCifarClasses) {
            return error(GOSSIP_TEXT("%1 is not a list of class names; it must have at most %2 lines of printable "
                                     "UTF-8, each of up to %3 bytes"),
                         {where, std::to_string(kMaxCifarClasses), std::to_string(kMaxCifarClassNameBytes)});
        }
        names.push_back(name);
    }
    return names.empty() ? Result<std::vector<std::string>>(cifarClassNames()) : names;
}

/// Assembles the dataset from its files, which may arrive in any order.
class CifarAssembler {
public:
    CifarAssembler(const DatasetSpec& spec, const LoadProgress& progress) : m_spec(spec), m_progress(progress) {}

    /// Reads the file if it belongs to the dataset. \p where is its name in error messages.
    Result<void> addFile(const std::string& name, const std::string& where, const ReadFunction& read);
    Result<Dataset> finish(const std::string& where);

private:
    struct Batch {
        bool present = false;
        std::string where;
        LabeledSamples images;
    };

    Result<void> readClassNames(const std::string& where, const ReadFunction& read);
    Result<void> readBatch(std::size_t index, const std::string& where, const ReadFunction& read);
    [[nodiscard]] std::size_t recordLimit(std::size_t index) const;
    Result<void> checkLabels(std::size_t classes) const;

    const DatasetSpec& m_spec;
    const LoadProgress& m_progress;
    std::array<Batch, kCifarBatchFiles.size()> m_batches;
    std::optional<std::vector<std::string>> m_names;
    std::set<std::string> m_otherFiles;  ///< Names of files that do not belong to the dataset.
    std::size_t m_records = 0;
};

Result<void> CifarAssembler::addFile(const std::string& name, const std::string& where, const ReadFunction& read)
{
    const auto found = std::find(kCifarBatchFiles.begin(), kCifarBatchFiles.end(), name);
    const bool isMeta = name == kCifarMetaFile;
    if (found == kCifarBatchFiles.end() && !isMeta) {
        m_otherFiles.insert(name);
        return {};
    }
    const auto index = std::size_t(found - kCifarBatchFiles.begin());
    if (isMeta ? m_names.has_value() : m_batches[index].present) {
        return error(GOSSIP_TEXT("%1 exists twice; remove one of the copies"), {where});
    }
    return isMeta ? readClassNames(where, read) : readBatch(index, where, read);
}

Result<void> CifarAssembler::readClassNames(const std::string& where, const ReadFunction& read)
{
    std::vector<std::uint8_t> bytes(kMaxCifarMetaBytes);
    const Result<std::size_t> got = read(bytes);
    GOSSIP_TRY(got);
    Result<std::vector<std::string>> names =
        parseCifarClassNames({bytes.begin(), bytes.begin() + std::ptrdiff_t(*got)}, where);
    GOSSIP_TRY(names);
    m_names = std::move(*names);
    return {};
}

/// Returns how many records to read from a batch: the split's limit minus the records of the preceding training
/// batches.
std::size_t CifarAssembler::recordLimit(std::size_t index) const
{
    const int limit = index == kTestBatchIndex ? m_spec.testLimit : m_spec.trainLimit;
    if (limit == 0) {
        return std::numeric_limits<std::size_t>::max();
    }
    std::size_t before = 0;
    for (std::size_t i = 0; index != kTestBatchIndex && i < index; ++i) {
        before += m_batches[i].images.count();
    }
    return std::size_t(limit) - std::min(std::size_t(limit), before);
}

Result<void> CifarAssembler::readBatch(std::size_t index, const std::string& where, const ReadFunction& read)
{
    Batch& batch = m_batches[index];
    batch.present = true;
    batch.where = where;
    std::vector<std::uint8_t> bytes(kRecordsPerRead * kCifarRecordBytes);
    LabeledSamples& images = batch.images;
    for (const std::size_t most = recordLimit(index); images.count() < most;) {
        if (m_progress &&
            !m_progress(std::min(1.0, double(m_records) / double(kCifarBatchFiles.size() * kMaxRecordsPerFile)))) {
            return loadCancelled();
        }
        const std::size_t wanted = std::min(kRecordsPerRead, most - images.count()) * kCifarRecordBytes;
        const Result<std::size_t> got = read(std::span(bytes).first(wanted));
        GOSSIP_TRY(got);
        const std::size_t records = *got / kCifarRecordBytes;
        if (*got % kCifarRecordBytes != 0 || images.count() + records > kMaxRecordsPerFile ||
            (images.count() + records == 0)) {
            return error(GOSSIP_TEXT("%1 is not a CIFAR-10 batch: it must hold 1 to %2 whole records of %3 bytes; copy "
                                     "or download it again"),
                         {where, std::to_string(kMaxRecordsPerFile), std::to_string(kCifarRecordBytes)});
        }
        for (std::size_t i = 0; i < records; ++i) {
            const std::uint8_t* record = bytes.data() + i * kCifarRecordBytes;
            images.labels.push_back(record[0]);
            images.pixels.insert(images.pixels.end(), record + 1, record + kCifarRecordBytes);
        }
        m_records += records;
        if (*got < wanted) {
            break;
        }
    }
    return {};
}

Result<void> CifarAssembler::checkLabels(std::size_t classes) const
{
    for (const Batch& batch : m_batches) {
        GOSSIP_TRY(datasets::checkLabels(batch.images.labels, int(classes), batch.where));
    }
    return {};
}

Result<Dataset> CifarAssembler::finish(const std::string& where)
{
    if (const auto other =
            unsupportedCifarError(where, [this](const std::string& name) { return m_otherFiles.contains(name); })) {
        return *other;
    }
    for (std::size_t i = 0; i < kCifarBatchFiles.size(); ++i) {
        if (!m_batches[i].present) {
            return error(
                GOSSIP_TEXT(
                    "There is no file %1 in %2; CIFAR-10 has data_batch_1.bin to data_batch_5.bin and test_batch.bin"),
                {kCifarBatchFiles[i], where});
        }
    }
    Dataset dataset;
    dataset.shape = kCifarShape;
    dataset.classNames = m_names ? std::move(*m_names) : cifarClassNames();
    GOSSIP_TRY(checkLabels(dataset.classNames.size()));
    std::size_t count = 0;
    for (std::size_t i = 0; i < kTestBatchIndex; ++i) {
        count += m_batches[i].images.count();
    }
    dataset.train.pixels.reserve(count * kCifarImageBytes);
    dataset.train.labels.reserve(count);
    for (std::size_t i = 0; i < kTestBatchIndex; ++i) {
        const LabeledSamples images = std::exchange(m_batches[i].images, {});  // Freed right after it is copied.
        dataset.train.pixels.insert(dataset.train.pixels.end(), images.pixels.begin(), images.pixels.end());
        dataset.train.labels.insert(dataset.train.labels.end(), images.labels.begin(), images.labels.end());
    }
    dataset.test = std::move(m_batches[kTestBatchIndex].images);
    return dataset;
}

}  // namespace

std::vector<std::string> cifarClassNames()
{
    return {GOSSIP_TEXT("airplane"), GOSSIP_TEXT("automobile"), GOSSIP_TEXT("bird"), GOSSIP_TEXT("cat"),
            GOSSIP_TEXT("deer"),     GOSSIP_TEXT("dog"),        GOSSIP_TEXT("frog"), GOSSIP_TEXT("horse"),
            GOSSIP_TEXT("ship"),     GOSSIP_TEXT("truck")};
}

bool containsCifar(const fs::path& folder)
{
    std::error_code unreadable;
    return std::any_of(kCifarBatchFiles.begin(), kCifarBatchFiles.end(),
                       [&](const char* name) { return fs::exists(folder / name, unreadable); });
}

std::optional<Error> unsupportedCifarError(const std::string& place,
                                           const std::function<bool(const std::string& name)>& holds)
{
    // For each variant: the official archive name, the folder inside it, and a file that only this folder has.
    const auto isThere = [&](std::initializer_list<const char*> names) {
        return std::any_of(names.begin(), names.end(),
                           [&](const char* name) { return holds(name) || fs::path(place).filename() == name; });
    };
    if (isThere({"cifar-10-python.tar.gz", "cifar-10-batches-py", "data_batch_1"})) {
        return error(GOSSIP_TEXT("%1 is the Python version of CIFAR-10; use the binary version, %2"),
                     {place, kCifarArchive});
    }
    if (isThere({"cifar-100-binary.tar.gz", "cifar-100-binary", "fine_label_names.txt", "cifar-100-python.tar.gz",
                 "cifar-100-python", "file.txt~"})) {
        return error(GOSSIP_TEXT("%1 is CIFAR-100, which is not supported; use the binary version of CIFAR-10, %2"),
                     {place, kCifarArchive});
    }
    return std::nullopt;
}

Result<Dataset> readCifarFolder(const fs::path& folder, const DatasetSpec& spec, const LoadProgress& progress)
{
    CifarAssembler collector(spec, progress);
    std::vector<std::string> names{kCifarMetaFile};
    names.insert(names.end(), kCifarBatchFiles.begin(), kCifarBatchFiles.end());
    for (const std::string& name : names) {
        const std::string path = (folder / name).string();
        if (std::error_code unreadable; !fs::exists(path, unreadable)) {
            continue;
        }
        auto source = ByteSource::open(path);
        GOSSIP_TRY(source);
        const Result<void> taken =
            collector.addFile(name, path, [&](std::span<std::uint8_t> bytes) { return (*source)->read(bytes); });
        GOSSIP_TRY(taken);
    }
    return collector.finish(folder.string());
}

Result<Dataset> readCifarArchive(const std::string& path, const DatasetSpec& spec, const LoadProgress& progress)
{
    auto archive = TarReader::open(path);
    GOSSIP_TRY(archive);
    CifarAssembler collector(spec, progress);
    for (;;) {
        const Result<std::optional<std::string>> name = (*archive)->nextFile();
        GOSSIP_TRY(name);
        if (!*name) {
            return collector.finish(path);
        }
        const Result<void> taken = collector.addFile(
            **name, path + ": " + **name, [&](std::span<std::uint8_t> bytes) { return (*archive)->read(bytes); });
        GOSSIP_TRY(taken);
    }
}

}  // namespace gossip::datasets

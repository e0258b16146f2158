// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/cifar10.h"

#include "datasets/builtin/idx_reader.h"
#include "datasets/io/byte_source.h"
#include "datasets/io/file_names.h"
#include "datasets/io/tar_reader.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <optional>
#include <span>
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

/// The batch files, with the test set last.
constexpr std::array<const char*, 6> kCifarBatchFiles{"data_batch_1.bin", "data_batch_2.bin", "data_batch_3.bin",
                                                      "data_batch_4.bin", "data_batch_5.bin", "test_batch.bin"};
constexpr std::size_t kTestBatchIndex = kCifarBatchFiles.size() - 1;

/// Reads the next bytes of a file on disk or in an archive, like ByteSource::read().
using ReadFunction = std::function<Result<std::size_t>(std::span<std::uint8_t>)>;

/// Assembles the dataset from its files, which may arrive in any order.
class CifarAssembler {
public:
    CifarAssembler(const DatasetSpec& spec, const LoadProgress& progress) : m_spec(spec), m_progress(progress) {}

    /// Reads the file if it belongs to the dataset. \p where is its name in error messages.
    Result<void> addFile(const std::string& name, const std::string& where, const ReadFunction& read);
    Result<Dataset> finish(const std::string& where);

private:
    struct Batch {
        bool isPresent = false;
        LabeledSamples images;
    };

    Result<void> readBatch(std::size_t index, const std::string& where, const ReadFunction& read);
    [[nodiscard]] std::size_t recordLimit(std::size_t index) const;

    const DatasetSpec& m_spec;
    const LoadProgress& m_progress;
    std::array<Batch, kCifarBatchFiles.size()> m_batches;
    std::size_t m_records = 0;
};

Result<void> CifarAssembler::addFile(const std::string& name, const std::string& where, const ReadFunction& read)
{
    const auto found = std::find(kCifarBatchFiles.begin(), kCifarBatchFiles.end(), name);
    if (found == kCifarBatchFiles.end()) {
        return {};
    }
    const auto index = std::size_t(found - kCifarBatchFiles.begin());
    if (m_batches[index].isPresent) {
        return error(GOSSIP_TEXT("%1 exists twice; remove one of the copies"), {where});
    }
    return readBatch(index, where, read);
}

/// Returns how many records to read from a batch: the split's limit minus the records of the preceding training
/// batches.
std::size_t CifarAssembler::recordLimit(std::size_t index) const
{
    const int limit = index == kTestBatchIndex ? m_spec.testLimit : m_spec.trainLimit;
    if (limit == 0) {
        return std::numeric_limits<std::size_t>::max();
    }
    if (index == kTestBatchIndex) {
        return std::size_t(limit);
    }
    std::size_t before = 0;
    for (std::size_t i = 0; i < index; ++i) {
        before += m_batches[i].images.count();
    }
    return std::size_t(limit) - std::min(std::size_t(limit), before);
}

Result<void> CifarAssembler::readBatch(std::size_t index, const std::string& where, const ReadFunction& read)
{
    Batch& batch = m_batches[index];
    batch.isPresent = true;
    std::vector<std::uint8_t> bytes(kRecordsPerRead * kCifarRecordBytes);
    LabeledSamples& images = batch.images;
    const std::size_t limit = recordLimit(index);
    while (images.count() < limit) {
        const double shareDone = double(m_records) / double(kCifarBatchFiles.size() * kMaxRecordsPerFile);
        if (m_progress && !m_progress(std::min(1.0, shareDone))) {
            return loadCancelled();
        }
        const std::size_t wanted = std::min(kRecordsPerRead, limit - images.count()) * kCifarRecordBytes;
        GOSSIP_TRY_ASSIGN(const std::size_t got, read(std::span(bytes).first(wanted)));
        const std::size_t records = got / kCifarRecordBytes;
        const std::size_t recordsSoFar = images.count() + records;
        if (got % kCifarRecordBytes != 0 || recordsSoFar == 0 || recordsSoFar > kMaxRecordsPerFile) {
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
        if (got < wanted) {
            break;
        }
    }
    return checkLabels(images.labels, int(cifarClassNames().size()), where);
}

Result<Dataset> CifarAssembler::finish(const std::string& where)
{
    for (std::size_t i = 0; i < kCifarBatchFiles.size(); ++i) {
        if (!m_batches[i].isPresent) {
            return error(
                GOSSIP_TEXT(
                    "There is no file %1 in %2; CIFAR-10 has data_batch_1.bin to data_batch_5.bin and test_batch.bin"),
                {kCifarBatchFiles[i], where});
        }
    }
    Dataset dataset;
    dataset.shape = kCifarShape;
    dataset.classNames = cifarClassNames();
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

bool isCifarArchive(const std::string& path)
{
    const auto archive = TarReader::open(path);
    if (!archive) {
        return false;
    }
    for (;;) {
        const Result<std::optional<std::string>> next = (*archive)->nextFile();
        if (!next || !next->has_value()) {
            return false;
        }
        const std::string& name = **next;
        if (looksLikeImage(name) || lowercaseExtension(name) == "csv") {
            return false;
        }
        if (std::find(kCifarBatchFiles.begin(), kCifarBatchFiles.end(), name) != kCifarBatchFiles.end()) {
            return true;
        }
    }
}

Result<Dataset> readCifarFolder(const fs::path& folder, const DatasetSpec& spec, const LoadProgress& progress)
{
    CifarAssembler assembler(spec, progress);
    for (const char* name : kCifarBatchFiles) {
        const std::string path = (folder / name).string();
        if (std::error_code unreadable; !fs::exists(path, unreadable)) {
            continue;
        }
        GOSSIP_TRY_ASSIGN(auto source, ByteSource::open(path));
        GOSSIP_TRY(assembler.addFile(name, path, [&](std::span<std::uint8_t> bytes) { return source->read(bytes); }));
    }
    return assembler.finish(folder.string());
}

Result<Dataset> readCifarArchive(const std::string& path, const DatasetSpec& spec, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(auto archive, TarReader::open(path));
    CifarAssembler assembler(spec, progress);
    for (;;) {
        GOSSIP_TRY_ASSIGN(const std::optional<std::string> name, archive->nextFile());
        if (!name) {
            return assembler.finish(path);
        }
        GOSSIP_TRY(assembler.addFile(*name, path + ": " + *name,
                                     [&](std::span<std::uint8_t> bytes) { return archive->read(bytes); }));
    }
}

}  // namespace gossip::datasets

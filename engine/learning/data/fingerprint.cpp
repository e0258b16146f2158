// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/fingerprint.h"

#include "engine/core/checksum.h"

#include <algorithm>
#include <array>

namespace gossip::data {

namespace {

/// The names of the fields for error messages, in the order in which they are stored.
constexpr std::array kFingerprintFields{GOSSIP_TEXT("channels, height and width"),
                                        GOSSIP_TEXT("classes"),
                                        GOSSIP_TEXT("training data"),
                                        GOSSIP_TEXT("test data"),
                                        GOSSIP_TEXT("backbone"),
                                        GOSSIP_TEXT("validation data"),
                                        GOSSIP_TEXT("sites")};
/// The value of a field that a dataset does not have.
constexpr const char* kAbsent = "–";
constexpr std::string_view kFieldSeparator = ", ";

/// Formats a count and a checksum, e.g. "60000 (CRC 0a1b2c3d)".
std::string formatCountAndChecksum(std::size_t count, std::uint32_t sum)
{
    return std::to_string(count) + " (CRC " + formatChecksum(sum) + ")";
}

/// Returns two bytes per number, little-endian on every processor.
std::string portableBytes(const std::vector<std::uint16_t>& numbers)
{
    std::string bytes;
    for (const std::uint16_t number : numbers) {
        bytes += char(number & 0xFFU);
        bytes += char(number >> 8U);
    }
    return bytes;
}

std::uint32_t checksumOfNames(const std::vector<std::string>& names)
{
    std::uint32_t sum = 0;
    for (const std::string& name : names) {
        sum = checksum(name + '\n', sum);
    }
    return sum;
}

std::string fingerprintOfShape(const ImageShape& shape)
{
    return std::to_string(shape.channels) + " × " + std::to_string(shape.height) + " × " + std::to_string(shape.width);
}

/// Only the backbone's id counts, because the features themselves are rounded differently on other processors.
std::string fingerprintOfBackbone(const Dataset& dataset)
{
    if (!dataset.features) {
        return kAbsent;
    }
    return dataset.features->id;
}

std::string fingerprintOfSites(const Dataset& dataset)
{
    if (dataset.groupNames.empty()) {
        return kAbsent;
    }
    std::uint32_t sum = checksumOfNames(dataset.groupNames);
    for (const LabeledSamples* split : {&dataset.train, &dataset.validation, &dataset.test}) {
        sum = checksum(portableBytes(split->groups), sum);
    }
    return formatCountAndChecksum(dataset.groupNames.size(), sum);
}

std::string fingerprintOfSplit(const LabeledSamples& images)
{
    const std::string labels = portableBytes(images.labels);
    const std::string_view pixels(reinterpret_cast<const char*>(images.pixels.data()), images.pixels.size());
    const std::string_view values(reinterpret_cast<const char*>(images.values.data()),
                                  images.values.size() * sizeof(float));
    return formatCountAndChecksum(images.count(), checksum(labels, checksum(values, checksum(pixels))));
}

std::string fingerprintOfValidation(const Dataset& dataset)
{
    if (dataset.validation.count() == 0) {
        return kAbsent;
    }
    return fingerprintOfSplit(dataset.validation);
}

}  // namespace

std::vector<std::uint64_t> imageChecksums(const LabeledSamples& images)
{
    const std::string_view pixels(reinterpret_cast<const char*>(images.pixels.data()), images.pixels.size());
    if (pixels.empty()) {
        return {};
    }
    std::vector<std::uint64_t> sums(images.count());
    for (std::size_t i = 0; i < sums.size(); ++i) {
        const std::size_t size = pixels.size() / sums.size();
        const std::string_view image = pixels.substr(i * size, size);
        const std::uint64_t ofFirstHalf = checksum(image.substr(0, size / 2));
        const std::uint64_t ofSecondHalf = checksum(image.substr(size / 2));
        sums[i] = ofFirstHalf << 32U | ofSecondHalf;
    }
    return sums;
}

DatasetFingerprint::DatasetFingerprint(const Dataset& dataset)
    : m_fields{fingerprintOfShape(dataset.shape),
               formatCountAndChecksum(dataset.classNames.size(), checksumOfNames(dataset.classNames)),
               fingerprintOfSplit(dataset.train),
               fingerprintOfSplit(dataset.test),
               fingerprintOfBackbone(dataset),
               fingerprintOfValidation(dataset),
               fingerprintOfSites(dataset)}
{}

Result<void> DatasetFingerprint::verifyMatches(const DatasetFingerprint& current, const std::string& folder) const
{
    const std::size_t commonFields = std::min(m_fields.size(), current.m_fields.size());
    for (std::size_t i = 0; i < commonFields; ++i) {
        if (m_fields[i] != current.m_fields[i]) {
            return error(GOSSIP_TEXT("The run in %1 used different data (%2: %3 in the run, %4 now)"),
                         {folder, translatable(kFingerprintFields[i]), m_fields[i], current.m_fields[i]},
                         FailureKind::data);
        }
    }
    return {};
}

std::string DatasetFingerprint::str() const
{
    std::string all;
    for (const std::string& each : m_fields) {
        if (each == kAbsent) {
            continue;
        }
        if (!all.empty()) {
            all += kFieldSeparator;
        }
        all += each;
    }
    return all;
}

std::string DatasetFingerprint::testSamplesIn(const std::string& description)
{
    constexpr int kEarlierFields = 3;  // These are never absent, and contain no comma.
    std::size_t begin = 0;
    for (int field = 0; field < kEarlierFields; ++field) {
        const std::size_t separator = description.find(kFieldSeparator, begin);
        if (separator == std::string::npos) {
            return {};
        }
        begin = separator + kFieldSeparator.size();
    }
    const std::string rest = description.substr(begin);
    return rest.substr(0, rest.find(kFieldSeparator));
}

void DatasetFingerprint::serialize(Archive& archive)
{
    archive.section("data");
    auto count = std::uint8_t(m_fields.size());
    archive.bounded(count, 0, std::uint8_t(kFingerprintFields.size()));
    if (archive.isLoading()) {
        m_fields.resize(count);
    }
    for (std::string& each : m_fields) {
        archive(each);
    }
}

}  // namespace gossip::data

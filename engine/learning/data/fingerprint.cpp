// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/fingerprint.h"

#include "engine/core/checksum.h"

#include <algorithm>
#include <array>

namespace gossip::data {

namespace {

constexpr std::array kFingerprintFields{GOSSIP_TEXT("channels, height and width"),
                                        GOSSIP_TEXT("classes"),
                                        GOSSIP_TEXT("training data"),
                                        GOSSIP_TEXT("test data"),
                                        GOSSIP_TEXT("backbone"),
                                        GOSSIP_TEXT("validation data"),
                                        GOSSIP_TEXT("sites")};
/// The value of a field that a dataset does not have.
constexpr const char* kAbsent = "–";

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

std::string fingerprintOfSites(const Dataset& dataset)
{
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

}  // namespace

std::vector<std::uint64_t> imageChecksums(const LabeledSamples& images)
{
    const std::string_view pixels(reinterpret_cast<const char*>(images.pixels.data()), images.pixels.size());
    std::vector<std::uint64_t> sums(pixels.empty() ? 0 : images.count());
    for (std::size_t i = 0; i < sums.size(); ++i) {
        const std::size_t size = pixels.size() / sums.size();
        const std::string_view image = pixels.substr(i * size, size);
        sums[i] = std::uint64_t{checksum(image.substr(0, size / 2))} << 32U | checksum(image.substr(size / 2));
    }
    return sums;
}

DatasetFingerprint::DatasetFingerprint(const Dataset& dataset)
{
    const ImageShape& shape = dataset.shape;
    m_fields = {std::to_string(shape.channels) + " × " + std::to_string(shape.height) + " × " +
                    std::to_string(shape.width),
                formatCountAndChecksum(dataset.classNames.size(), checksumOfNames(dataset.classNames)),
                fingerprintOfSplit(dataset.train), fingerprintOfSplit(dataset.test),
                // The features themselves are rounded differently on other processors.
                dataset.features ? dataset.features->id : kAbsent,
                dataset.validation.count() > 0 ? fingerprintOfSplit(dataset.validation) : kAbsent,
                dataset.groupNames.empty() ? kAbsent : fingerprintOfSites(dataset)};
}

Result<void> DatasetFingerprint::verifyMatches(const DatasetFingerprint& current, const std::string& folder) const
{
    const auto [then, other] =
        std::mismatch(m_fields.begin(), m_fields.end(), current.m_fields.begin(), current.m_fields.end());
    if (then == m_fields.end() || other == current.m_fields.end()) {
        return {};
    }
    return error(GOSSIP_TEXT("The run in %1 used different data (%2: %3 in the run, %4 now)"),
                 {folder, translatable(kFingerprintFields[std::size_t(then - m_fields.begin())]), *then, *other},
                 FailureKind::data);
}

std::string DatasetFingerprint::str() const
{
    std::string all;
    for (const std::string& each : m_fields) {
        if (each != kAbsent) {
            all += (all.empty() ? "" : ", ") + each;
        }
    }
    return all;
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

// SPDX-License-Identifier: GPL-3.0-or-later
// Format: tensorflow/core/lib/io/record_writer.h (records) and tensorflow/core/util/event.proto (their contents). The
// few fields are encoded by hand, because the linked Protocol Buffers library does not include these message types.
#include "engine/report/export/tensorboard_writer.h"

#include "engine/core/platform/atomic_file.h"
#include "engine/core/text/string_utils.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/run_tables.h"
#include "engine/scenario/provenance.h"

#include <array>
#include <bit>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <string_view>
#include <system_error>

namespace gossip {

namespace {

/// CRC-32C (Castagnoli), bit-reversed.
std::uint32_t crc32c(std::string_view bytes)
{
    constexpr std::uint32_t kPolynomial = 0x82F63B78U;
    static const std::array<std::uint32_t, 256> kTable = [] {
        std::array<std::uint32_t, 256> table{};
        for (std::uint32_t i = 0; i < table.size(); ++i) {
            std::uint32_t value = i;
            for (int bit = 0; bit < 8; ++bit) {
                const bool isLowBitSet = (value & 1U) != 0;
                value >>= 1U;
                if (isLowBitSet) {
                    value ^= kPolynomial;
                }
            }
            table[i] = value;
        }
        return table;
    }();
    std::uint32_t crc = ~0U;
    for (const char c : bytes) {
        crc = kTable[(crc ^ static_cast<unsigned char>(c)) & 0xFFU] ^ (crc >> 8U);
    }
    return ~crc;
}

template <class Number>
std::string littleEndian(Number value)
{
    std::string bytes;
    for (std::size_t i = 0; i < sizeof(Number); ++i) {
        bytes += char(value >> (8 * i));
    }
    return bytes;
}

/// Frames \p data as a record: its length and the data itself, each followed by its masked checksum.
std::string tfRecord(const std::string& data)
{
    const auto masked = [](std::string_view bytes) {
        const std::uint32_t crc = crc32c(bytes);
        // The format prescribes this mask (TensorFlow's crc32c::Mask): rotate right by 15 bits and add a constant.
        return littleEndian(((crc >> 15U) | (crc << 17U)) + 0xA282EAD8U);
    };
    const std::string length = littleEndian(std::uint64_t(data.size()));
    return length + masked(length) + data + masked(data);
}

/// Encodes the fields of one Protocol Buffers message.
class ProtobufWriter {
public:
    ProtobufWriter& integer(unsigned field, std::uint64_t value) { return tag(field, WireType::varint).varint(value); }
    ProtobufWriter& number(unsigned field, double value)
    {
        return tag(field, WireType::fixed64).raw(littleEndian(std::bit_cast<std::uint64_t>(value)));
    }
    ProtobufWriter& number(unsigned field, float value)
    {
        return tag(field, WireType::fixed32).raw(littleEndian(std::bit_cast<std::uint32_t>(value)));
    }
    ProtobufWriter& bytes(unsigned field, std::string_view value)
    {
        return tag(field, WireType::lengthDelimited).varint(value.size()).raw(value);
    }
    [[nodiscard]] const std::string& text() const { return m_text; }

private:
    enum class WireType : unsigned { varint = 0, fixed64 = 1, lengthDelimited = 2, fixed32 = 5 };

    ProtobufWriter& tag(unsigned field, WireType type) { return varint(field << 3U | unsigned(type)); }
    ProtobufWriter& varint(std::uint64_t value)
    {
        for (; value > 0x7FU; value >>= 7U) {
            m_text += char((value & 0x7FU) | 0x80U);
        }
        m_text += char(value);
        return *this;
    }
    ProtobufWriter& raw(std::string_view bytes)
    {
        m_text += bytes;
        return *this;
    }
    std::string m_text;
};

// These are the field numbers of TensorFlow's messages. Each name consists of the message and the field.
constexpr unsigned kEventWallTime = 1;
constexpr unsigned kEventStep = 2;
constexpr unsigned kEventFileVersion = 3;
constexpr unsigned kEventSummary = 5;
constexpr unsigned kSummaryValue = 1;
constexpr unsigned kValueTag = 1;
constexpr unsigned kValueSimpleValue = 2;
constexpr unsigned kValueTensor = 8;
constexpr unsigned kValueMetadata = 9;
constexpr unsigned kMetadataPluginData = 1;
constexpr unsigned kPluginDataName = 1;
constexpr unsigned kTensorDtype = 1;
constexpr unsigned kTensorShape = 2;
constexpr unsigned kTensorStringValue = 8;

/// Encodes a Summary.Value for TensorBoard's scalar dashboard.
std::string scalarSummaryValue(std::string_view tag, float value)
{
    return ProtobufWriter().bytes(kValueTag, tag).number(kValueSimpleValue, value).text();
}

/// Encodes a Summary.Value for TensorBoard's text dashboard.
std::string textSummaryValue(std::string_view tag, std::string_view text)
{
    constexpr std::uint64_t kString = 7;  // DT_STRING
    const std::string plugin = ProtobufWriter().bytes(kPluginDataName, "text").text();
    const std::string metadata = ProtobufWriter().bytes(kMetadataPluginData, plugin).text();
    const std::string tensor =
        ProtobufWriter().integer(kTensorDtype, kString).bytes(kTensorShape, {}).bytes(kTensorStringValue, text).text();
    return ProtobufWriter().bytes(kValueTag, tag).bytes(kValueTensor, tensor).bytes(kValueMetadata, metadata).text();
}

std::string tfEventRecord(double wallS, std::uint64_t step, const ProtobufWriter& summary)
{
    ProtobufWriter event;
    event.number(kEventWallTime, wallS).integer(kEventStep, step).bytes(kEventSummary, summary.text());
    return tfRecord(event.text());
}

/// Estimates the start of the run, in seconds since 1970, from the modification time of scenario.json.
double runStartTime(const std::string& folder)
{
    std::error_code unknown;
    const auto written = std::filesystem::last_write_time(std::filesystem::path(folder) / "scenario.json", unknown);
    if (unknown) {
        return 0.0;
    }
    const auto time = std::chrono::file_clock::to_sys(written).time_since_epoch();
    return std::chrono::duration<double>(time).count();
}

}  // namespace

Result<std::vector<LocalizedText>> writeTensorBoardEvents(const std::string& folder, const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const Scenario scenario, readFolderScenario(folder));
    CsvReader reader((std::filesystem::path(folder) / metricsTable().fileName).string());
    if (!reader.next() || !metricsTable().forHeader(reader.fields())) {
        return error(GOSSIP_TEXT("%1 holds no run metrics (metrics.csv)."), {folder});
    }
    const std::vector<std::string> names = reader.fields();
    const double startS = runStartTime(folder);
    std::string bytes =
        tfRecord(ProtobufWriter().number(kEventWallTime, startS).bytes(kEventFileVersion, "brain.Event:2").text());
    const std::string provenance = provenanceJson(scenario, std::filesystem::path(path).parent_path().string());
    bytes +=
        tfEventRecord(startS, 0, ProtobufWriter().bytes(kSummaryValue, textSummaryValue(kProvenanceName, provenance)));
    while (reader.next() && reader.fields().size() == names.size()) {
        const std::vector<std::string>& fields = reader.fields();
        ProtobufWriter summary;
        for (std::size_t i = 2; i < fields.size(); ++i) {  // Skip the time and steps columns.
            if (const auto value = parseCsvNumber(fields[i])) {
                summary.bytes(kSummaryValue, scalarSummaryValue(names[i], float(*value)));
            }
        }
        const double timeS = parseCsvNumber(fields[0]).value_or(0.0);
        const double steps = parseCsvNumber(fields[1]).value_or(0.0);
        const bool isValidStep = steps >= 0.0 && steps < 1e15;  // A damaged file may hold any number.
        bytes += tfEventRecord(startS + timeS, isValidStep ? std::uint64_t(steps) : 0, summary);
    }
    GOSSIP_TRY(platform::writeFileAtomically(path, bytes));
    return std::vector<LocalizedText>();
}

}  // namespace gossip

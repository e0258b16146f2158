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
    static const std::array<std::uint32_t, 256> kTable = [] {
        std::array<std::uint32_t, 256> table{};
        for (std::uint32_t i = 0; i < table.size(); ++i) {
            std::uint32_t value = i;
            for (int bit = 0; bit < 8; ++bit) {
                value = (value >> 1U) ^ ((value & 1U) != 0 ? 0x82F63B78U : 0U);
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

std::string tfRecord(const std::string& data)
{
    const auto masked = [](std::string_view bytes) {
        const std::uint32_t crc = crc32c(bytes);
        return littleEndian(((crc >> 15U) | (crc << 17U)) + 0xA282EAD8U);
    };
    const std::string length = littleEndian(std::uint64_t(data.size()));
    return length + masked(length) + data + masked(data);
}

/// Encodes the fields of one Protocol Buffers message.
class ProtobufWriter {
public:
    ProtobufWriter& integer(unsigned number, std::uint64_t value) { return tag(number, 0).varint(value); }
    ProtobufWriter& number(unsigned number, double value)
    {
        return tag(number, 1).raw(littleEndian(std::bit_cast<std::uint64_t>(value)));
    }
    ProtobufWriter& number(unsigned number, float value)
    {
        return tag(number, 5).raw(littleEndian(std::bit_cast<std::uint32_t>(value)));
    }
    ProtobufWriter& bytes(unsigned number, std::string_view value)
    {
        return tag(number, 2).varint(value.size()).raw(value);
    }
    [[nodiscard]] const std::string& text() const { return m_text; }

private:
    ProtobufWriter& tag(unsigned number, unsigned kind) { return varint(number << 3U | kind); }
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

/// Encodes a Summary.Value for TensorBoard's text dashboard.
std::string textSummaryValue(std::string_view tag, std::string_view text)
{
    constexpr std::uint64_t kString = 7;  // DT_STRING
    const std::string plugin = ProtobufWriter().bytes(1, "text").text();
    const std::string metadata = ProtobufWriter().bytes(1, plugin).text();
    const std::string tensor = ProtobufWriter().integer(1, kString).bytes(2, {}).bytes(8, text).text();
    return ProtobufWriter().bytes(1, tag).bytes(8, tensor).bytes(9, metadata).text();
}

std::string tfEventRecord(double wallS, std::uint64_t step, const ProtobufWriter& summary)
{
    return tfRecord(ProtobufWriter().number(1, wallS).integer(2, step).bytes(5, summary.text()).text());
}

/// Estimates the start of the run, in seconds since 1970, from the modification time of scenario.json.
double runStartTime(const std::string& folder)
{
    std::error_code unknown;
    const auto written = std::filesystem::last_write_time(std::filesystem::path(folder) / "scenario.json", unknown);
    const auto time = std::chrono::file_clock::to_sys(written).time_since_epoch();
    return unknown ? 0.0 : std::chrono::duration<double>(time).count();
}

}  // namespace

Result<std::vector<LocalizedText>> writeTensorBoardEvents(const std::string& folder, const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const Scenario scenario, readFolderScenario(folder));
    CsvReader reader((std::filesystem::path(folder) / metricsTable().fileName).string());
    if (!reader.next() || !metricsTable().isHeader(reader.fields())) {
        return error(GOSSIP_TEXT("%1 holds no run metrics (metrics.csv)."), {folder});
    }
    const std::vector<std::string> names = reader.fields();
    const double startS = runStartTime(folder);
    std::string bytes = tfRecord(ProtobufWriter().number(1, startS).bytes(3, "brain.Event:2").text());
    const std::string provenance = provenanceJson(scenario, std::filesystem::path(path).parent_path().string());
    bytes += tfEventRecord(startS, 0, ProtobufWriter().bytes(1, textSummaryValue(kProvenanceName, provenance)));
    while (reader.next() && reader.fields().size() == names.size()) {
        const std::vector<std::string>& fields = reader.fields();
        ProtobufWriter summary;
        for (std::size_t i = 2; i < fields.size(); ++i) {  // Skip the time and steps columns.
            if (const auto value = parseCsvNumber(fields[i])) {
                summary.bytes(1, ProtobufWriter().bytes(1, names[i]).number(2, float(*value)).text());
            }
        }
        const double timeS = parseCsvNumber(fields[0]).value_or(0.0);
        const double steps = parseCsvNumber(fields[1]).value_or(0.0);
        bytes += tfEventRecord(startS + timeS, steps >= 0.0 && steps < 1e15 ? std::uint64_t(steps) : 0, summary);
    }
    const Result<void> written = platform::writeFileAtomically(path, bytes);
    return written ? Result<std::vector<LocalizedText>>(std::vector<LocalizedText>()) : written.error();
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/summary_writer.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/text/format.h"
#include "engine/run/metrics/run_state_names.h"

#include <cstddef>
#include <filesystem>
#include <string_view>
#include <system_error>

namespace gossip {

namespace {

/// Converts a scenario name to a portable file name of at most kMaxNameBytes bytes of UTF-8.
std::string sanitizedFileName(const std::string& name)
{
    constexpr std::size_t kMaxNameBytes = 100;
    std::string result;
    for (const char c : name) {
        const bool isControl = c >= 0 && c < ' ';
        const bool isReserved = std::string_view("/\\:*?\"<>| ").find(c) != std::string_view::npos;
        const bool wouldHideFile = result.empty() && c == '.';
        if (isControl || isReserved || wouldHideFile) {
            result += '-';
        } else {
            result += c;
        }
    }
    if (result.size() <= kMaxNameBytes) {
        return result;
    }
    const auto continuesCharacter = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U; };
    std::size_t end = kMaxNameBytes;
    while (end > 0 && continuesCharacter(result[end])) {
        --end;  // Never cut inside a UTF-8 sequence.
    }
    result.resize(end);
    return result;
}

}  // namespace

std::string outcomeName(RunState outcome)
{
    return nameOf(outcome);
}

std::string warningName(RunWarning warning)
{
    return nameOf(warning);
}

std::string defaultRunFolder(const Scenario& scenario)
{
    return "runs/" + sanitizedFileName(scenario.name) + "-" + formatUtcNow("%Y%m%dT%H%M%SZ");
}

std::string FolderReservation::reserve(const std::string& wanted)
{
    release();
    std::error_code failure;
    std::filesystem::create_directories(std::filesystem::path(wanted).parent_path(), failure);
    std::string folder = wanted;
    for (int number = 2; !std::filesystem::create_directory(folder, failure); ++number) {
        if (failure && failure != std::errc::file_exists) {
            return folder;
        }
        folder = wanted + "-" + std::to_string(number);
    }
    m_created = folder;
    return folder;
}

void FolderReservation::release()
{
    std::error_code notEmpty;
    const std::filesystem::path created = m_created;
    if (std::filesystem::remove(created, notEmpty) && created.is_relative()) {
        // A refused command must not leave an empty folder "runs" in the current directory either.
        std::filesystem::remove(created.parent_path(), notEmpty);
    }
    m_created.clear();
}

}  // namespace gossip

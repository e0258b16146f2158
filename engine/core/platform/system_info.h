// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

/// What the operating system knows and does for this process; see linux.cpp and windows.cpp.
namespace gossip::platform {

/// Lowers the priority of the calling thread below that of the GUI thread. Best effort.
void lowerThreadPriority();

/// Number of processor cores that this process may use; at least 1.
int coreCount();

/// Seconds of processor time that the calling thread has used so far.
double threadCpuSeconds();

/// Resources that this process has used so far.
struct ProcessUsage {
    double cpuSeconds = 0.0;
    std::uint64_t involuntarySwitches = 0;  ///< Number of times one of its threads was preempted.
    std::size_t residentBytes = 0;          ///< Current resident memory, or 0 if the system does not report it.
    std::size_t peakResidentBytes = 0;      ///< Peak resident memory.
};
ProcessUsage processUsage();

/// Memory of the whole system in bytes. Zero if the system does not report it.
struct SystemMemory {
    double total = 0.0;
    double available = 0.0;  ///< Memory available for new allocations, including free swap space.
};
SystemMemory systemMemory();

/// Returns freed memory to the system, so that it no longer counts as resident.
void releaseFreedMemory();

/// Returns the model name of the processor, or "unknown processor".
std::string processorName();
/// The processor's name and the number of cores, e.g. "AMD EPYC, 2 cores".
std::string cpuDescription();

/// Returns how many processes and threads the user may have, if that is limited.
std::optional<std::uint64_t> userThreadLimit();
/// Returns the ID of this process.
long processNumber();
/// Returns the path of the running program, or an empty path if it is unknown.
std::filesystem::path executablePath();
/// Loads a library for good, and returns the address of a symbol in it. On failure, returns null and sets \p reason.
void* loadSymbol(const std::string& library, const char* symbol, std::string& reason);

/// Calls \p handler with the signal's number on Ctrl-C, on a request to terminate, and when the terminal is closed. It
/// may run on any thread, and may do only what a signal handler may.
void catchStopSignals(void (*handler)(int));
/// Returns true if the standard stream 0, 1 or 2 is a terminal.
bool isTerminal(int stream);
/// Returns the number of columns of the standard output, or 0 if it is no terminal.
int terminalColumns();

/// Converts to the user's time zone.
std::tm localTime(std::time_t time);
/// Returns the name of the user's locale, which starts with the language, such as "ja". It may be empty.
std::string userLocale();
/// The encodings that the system converts, with the numbers that Windows gives them.
enum class CodePage { japanese = 932, utf16LittleEndian = 1200, utf16BigEndian = 1201, western = 1252 };
/// Converts text to UTF-8. Returns nullopt if it is invalid.
std::optional<std::string> decodeCodePage(std::string_view text, CodePage page);
/// Returns true for a symbolic link, and for a junction, which the standard library takes for an ordinary folder.
bool isLink(const std::filesystem::path& path);

/// Returns the proxy for HTTPS in the system's settings, or an empty string. Configuration scripts are not run.
std::string systemProxy();
/// Returns the file of trusted certificates, or an empty string if the system has none or keeps them elsewhere.
std::string systemCertificates();

}  // namespace gossip::platform

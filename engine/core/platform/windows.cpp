// SPDX-License-Identifier: GPL-3.0-or-later
// The calls to Windows 10 behind this folder's headers. linux.cpp has the same functions in the same order.
// The programs' manifest makes UTF-8 the encoding of all narrow strings, such as arguments and file names.
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/files.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/sockets.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/platform/system_info.h"

#include <ws2tcpip.h>  // It must precede the other headers of Windows.

#include <fcntl.h>
#include <io.h>
#include <iphlpapi.h>
#include <mstcpip.h>
#include <mswsock.h>
#include <psapi.h>
#include <sddl.h>
#include <timeapi.h>
#include <winhttp.h>

#include <algorithm>
#include <array>
#include <bit>
#include <csignal>
#include <cstring>
#include <memory>
#include <sstream>

namespace gossip {

namespace fs = std::filesystem;

void prepareProcess()
{
    // Redirected output must have the same bytes as on Linux.
    _setmode(_fileno(stdout), _O_BINARY);
    static const UINT shellCodePage = GetConsoleOutputCP();
    std::atexit([] { SetConsoleOutputCP(shellCodePage); });
    SetConsoleOutputCP(CP_UTF8);
    if (DWORD mode = 0; GetConsoleMode(GetStdHandle(STD_ERROR_HANDLE), &mode)) {
        SetConsoleMode(GetStdHandle(STD_ERROR_HANDLE), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    }
    timeBeginPeriod(1);  // Otherwise every wait would take at least 16 ms.
    WSADATA unused;
    WSAStartup(MAKEWORD(2, 2), &unused);
}

fs::path homeFolder()
{
    return variableOrDefault("USERPROFILE");
}

std::vector<fs::path> dataFolders()
{
    return {variableOrDefault("LOCALAPPDATA"), variableOrDefault("ProgramData")};
}

fs::path cacheLocation()
{
    const fs::path own = variableOrDefault("LOCALAPPDATA");
    return own.empty() ? own : own / "gossiplab" / "cache";
}

namespace platform {
namespace {

/// As on Linux, an open file may be read, written, renamed and removed by others.
constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

Handle openFile(const std::string& path, DWORD access, DWORD sharing, DWORD creation, void* security = nullptr)
{
    SECURITY_ATTRIBUTES attributes{sizeof attributes, security, FALSE};
    return Handle(CreateFileA(path.c_str(), access, sharing, &attributes, creation, FILE_ATTRIBUTE_NORMAL, nullptr));
}

/// Returns a security descriptor that admits only this user and inherits nothing from the folder, or null.
void* ownerOnlySecurity()
{
    alignas(TOKEN_USER) std::array<char, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> user{};
    DWORD size = sizeof user;
    HANDLE token = nullptr;
    char* name = nullptr;
    void* security = nullptr;
    if (OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token) &&
        GetTokenInformation(token, TokenUser, user.data(), size, &size) &&
        ConvertSidToStringSidA(reinterpret_cast<TOKEN_USER*>(user.data())->User.Sid, &name)) {
        // In SDDL, this is an access list (D) that inherits nothing (P) and allows (A) the user all file access (FA).
        const std::string rule = std::string("D:P(A;;FA;;;") + name + ")";
        ConvertStringSecurityDescriptorToSecurityDescriptorA(rule.c_str(), SDDL_REVISION_1, &security, nullptr);
    }
    LocalFree(name);
    CloseHandle(token);
    return security;
}

/// Returns the processor time of a thread or a process. Windows counts it in units of 100 ns.
double cpuSeconds(decltype(GetThreadTimes) getTimes, HANDLE of)
{
    FILETIME unused{};
    FILETIME kernel{};
    FILETIME user{};
    getTimes(of, &unused, &unused, &kernel, &user);
    return 1e-7 * double(std::bit_cast<std::uint64_t>(kernel) + std::bit_cast<std::uint64_t>(user));
}

std::string toUtf8(std::wstring_view text)
{
    std::string narrow(3 * text.size(), '\0');
    narrow.resize(WideCharToMultiByte(CP_UTF8, 0, text.data(), int(text.size()), narrow.data(), int(narrow.size()),
                                      nullptr, nullptr));
    return narrow;
}

/// Keeps a socket alive even if another thread closes its descriptor. Wine's server would otherwise free the socket
/// in the middle of a call, and crash.
std::unique_ptr<void, decltype(&CloseHandle)> pinSocket(int descriptor)
{
    HANDLE copy = nullptr;
    DuplicateHandle(GetCurrentProcess(), LongToHandle(descriptor), GetCurrentProcess(), &copy, 0, FALSE,
                    DUPLICATE_SAME_ACCESS);
    return {copy, CloseHandle};
}

/// Returns a hash of the addresses at both ends of a connection, or 0 if there is no connection.
/// \param descriptor  Must be pinned.
std::uint64_t identityOf(int descriptor)
{
    std::array<sockaddr_storage, 2> ends{};
    int size = sizeof ends[0];
    const bool isOpen = getsockname(descriptor, reinterpret_cast<sockaddr*>(&ends[0]), &size) == 0 &&
                        getpeername(descriptor, reinterpret_cast<sockaddr*>(&ends[1]), &size) == 0;
    if (!isOpen) {
        return 0;
    }
    return std::hash<std::string_view>()({reinterpret_cast<const char*>(&ends), sizeof ends});
}

/// Returns true if the pinned \p descriptor still is the connection for which identityOf() gave \p identity.
bool hasIdentity(int descriptor, std::uint64_t identity)
{
    return identity != 0 && identityOf(descriptor) == identity;
}

/// Returns the answer of a socket to a control code, or zeros.
template <class Answer, class Question>
Answer askSocket(int descriptor, DWORD code, Question question)
{
    Answer answer{};
    DWORD size = 0;
    WSAIoctl(descriptor, code, &question, sizeof question, &answer, sizeof answer, &size, nullptr, nullptr);
    return answer;
}

}  // namespace

// --- Files ---

/// The system's code is converted to a portable one, whose message is in English like the sentence that quotes it.
std::error_code lastError()
{
    const std::error_condition portable = std::system_category().default_error_condition(int(GetLastError()));
    return {portable.value(), portable.category()};
}

Handle openNew(const std::string& path, bool mayExist, FileReaders readers)
{
    static void* const ownerOnly = ownerOnlySecurity();
    const bool isSecret = readers == FileReaders::owner;
    if (isSecret && ownerOnly == nullptr) {
        SetLastError(ERROR_ACCESS_DENIED);
        return kNoHandle;
    }
    const DWORD creation = mayExist ? CREATE_ALWAYS : CREATE_NEW;
    void* const security = isSecret ? ownerOnly : nullptr;
    return openFile(path, GENERIC_WRITE, kShareAll, creation, security);
}

Handle openExisting(const std::string& path)
{
    const Handle handle = openFile(path, GENERIC_WRITE, kShareAll, OPEN_EXISTING);
    if (handle != kNoHandle) {
        SetFilePointerEx(HANDLE(handle), {}, nullptr, FILE_END);
    }
    return handle;
}

bool writeAll(Handle handle, std::string_view bytes)
{
    while (!bytes.empty()) {
        DWORD written = 0;
        const DWORD part = DWORD(std::min<std::size_t>(bytes.size(), 1U << 30));
        if (!WriteFile(HANDLE(handle), bytes.data(), part, &written, nullptr)) {
            return false;
        }
        bytes.remove_prefix(written);
    }
    return true;
}

void truncateTo(Handle handle, std::uint64_t size)
{
    LARGE_INTEGER position;
    position.QuadPart = LONGLONG(size);
    SetFilePointerEx(HANDLE(handle), position, nullptr, FILE_BEGIN);
    SetEndOfFile(HANDLE(handle));
}

bool flush(Handle handle)
{
    return FlushFileBuffers(HANDLE(handle)) != 0;
}

bool close(Handle handle)
{
    return CloseHandle(HANDLE(handle)) != 0;
}

std::shared_ptr<const char> mapFile(const std::string& path, std::size_t size)
{
    const auto file = HANDLE(openFile(path, GENERIC_READ, kShareAll, OPEN_EXISTING));
    LARGE_INTEGER length{};
    const bool fits = GetFileSizeEx(file, &length) && std::size_t(length.QuadPart) == size;
    const HANDLE mapping = fits ? CreateFileMappingW(file, nullptr, PAGE_READONLY, 0, 0, nullptr) : nullptr;
    const auto* bytes = static_cast<const char*>(MapViewOfFile(mapping, FILE_MAP_READ, 0, 0, 0));
    CloseHandle(mapping);
    CloseHandle(file);
    return {bytes, UnmapViewOfFile};
}

/// Windows refuses while either file is open, and readers and virus scanners open files for a moment.
bool replaceFile(const std::string& from, const std::string& to)
{
    constexpr int kMaxAttempts = 200;
    constexpr DWORD kRetryDelayMs = 10;
    int attempts = 0;
    while (!MoveFileExA(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH)) {
        ++attempts;
        const bool isInUse = GetLastError() == ERROR_ACCESS_DENIED || GetLastError() == ERROR_SHARING_VIOLATION;
        if (!isInUse || attempts == kMaxAttempts) {
            return false;
        }
        Sleep(kRetryDelayMs);
    }
    return true;
}

std::int64_t changeTime(const std::string& path)
{
    const Handle handle = openFile(path, FILE_READ_ATTRIBUTES, kShareAll, OPEN_EXISTING);
    FILE_BASIC_INFO times{};
    GetFileInformationByHandleEx(HANDLE(handle), FileBasicInfo, &times, sizeof times);
    close(handle);
    return times.ChangeTime.QuadPart;
}

/// A file that is shared only with readers acts as a lock.
Handle openLocked(const std::string& path, bool& isTaken)
{
    const Handle handle = openFile(path, GENERIC_WRITE, FILE_SHARE_READ, OPEN_ALWAYS);
    isTaken = handle == kNoHandle && GetLastError() == ERROR_SHARING_VIOLATION;
    return handle;
}

bool isLocked(const std::string& path)
{
    const Handle handle = openExisting(path);
    const bool isTaken = handle == kNoHandle && GetLastError() == ERROR_SHARING_VIOLATION;
    close(handle);
    return isTaken;
}

/// A locked file cannot be removed, so a process that locks it in between keeps it.
void unlockAndRemove(Handle handle, const std::string& path)
{
    close(handle);
    DeleteFileA(path.c_str());
}

// --- The process and the system ---

long processNumber()
{
    return long(GetCurrentProcessId());
}

std::tm localTime(std::time_t time)
{
    std::tm parts{};
    localtime_s(&parts, &time);
    return parts;
}

std::string processorName()
{
    std::array<char, 256> buffer{"unknown processor"};
    DWORD size = sizeof buffer;
    RegGetValueA(HKEY_LOCAL_MACHINE, R"(HARDWARE\DESCRIPTION\System\CentralProcessor\0)", "ProcessorNameString",
                 RRF_RT_REG_SZ, nullptr, buffer.data(), &size);
    const std::string name = buffer.data();
    return name.substr(0, name.find_last_not_of(' ') + 1);
}

void lowerThreadPriority()
{
    SetThreadPriority(GetCurrentThread(), THREAD_PRIORITY_BELOW_NORMAL);
}

int coreCount()
{
    DWORD_PTR allowed = 0;
    DWORD_PTR all = 0;
    GetProcessAffinityMask(GetCurrentProcess(), &allowed, &all);
    return allowed != 0 ? std::popcount(allowed) : int(GetActiveProcessorCount(ALL_PROCESSOR_GROUPS));
}

double threadCpuSeconds()
{
    return cpuSeconds(GetThreadTimes, GetCurrentThread());
}

ProcessUsage processUsage()
{
    PROCESS_MEMORY_COUNTERS memory{};
    GetProcessMemoryInfo(GetCurrentProcess(), &memory, sizeof memory);
    return {cpuSeconds(GetProcessTimes, GetCurrentProcess()), 0, memory.WorkingSetSize, memory.PeakWorkingSetSize};
}

SystemMemory systemMemory()
{
    MEMORYSTATUSEX memory{};
    memory.dwLength = sizeof memory;
    GlobalMemoryStatusEx(&memory);
    return {double(memory.ullTotalPhys), double(std::max(memory.ullAvailPhys, memory.ullAvailPageFile))};
}

void releaseFreedMemory()
{
    HeapCompact(GetProcessHeap(), 0);
}

std::optional<std::uint64_t> userThreadLimit()
{
    return std::nullopt;
}

fs::path executablePath()
{
    std::wstring name(UNICODE_STRING_MAX_CHARS, L'\0');
    name.resize(GetModuleFileNameW(nullptr, name.data(), DWORD(name.size())));
    return name;
}

void* loadSymbol(const std::string&, const char*, std::string& reason)
{
    reason = "it needs Linux";
    return nullptr;
}

void catchStopSignals(void (*handler)(int))
{
    static const auto onSignal = handler;
    const auto onEvent = [](DWORD event) -> BOOL {
        onSignal(event == CTRL_C_EVENT ? SIGINT : SIGTERM);
        // These events are the closing of the console, logging off and shutting down.
        if (event >= CTRL_CLOSE_EVENT) {
            Sleep(INFINITE);  // Returning would end the process before it has saved. Windows grants five seconds.
        }
        return TRUE;
    };
    SetConsoleCtrlHandler(onEvent, TRUE);
}

bool isTerminal(int stream)
{
    DWORD mode = 0;  // _isatty() would also accept NUL.
    return GetConsoleMode(HANDLE(_get_osfhandle(stream)), &mode) != 0;
}

int terminalColumns()
{
    CONSOLE_SCREEN_BUFFER_INFO console{};
    return GetConsoleScreenBufferInfo(GetStdHandle(STD_OUTPUT_HANDLE), &console) ? console.dwSize.X : 0;
}

std::string userLocale()
{
    std::array<char, LOCALE_NAME_MAX_LENGTH> name{};
    GetLocaleInfoA(GetUserDefaultUILanguage(), LOCALE_SISO639LANGNAME, name.data(), sizeof name);
    return name.data();
}

bool isLink(const std::filesystem::path& path)
{
    WIN32_FIND_DATAW found{};
    const HANDLE search = FindFirstFileW(path.c_str(), &found);
    if (search == INVALID_HANDLE_VALUE) {
        return false;
    }
    FindClose(search);
    // The files of OneDrive are reparse points too, but they stand for no other name.
    return (found.dwFileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0 && IsReparseTagNameSurrogate(found.dwReserved0);
}

std::optional<std::string> decodeCodePage(std::string_view text, CodePage page)
{
    std::wstring wide;
    if (page == CodePage::utf16LittleEndian || page == CodePage::utf16BigEndian) {
        if (text.size() % 2 != 0) {
            return std::nullopt;
        }
        const std::size_t high = page == CodePage::utf16BigEndian ? 0 : 1;
        for (std::size_t i = 0; i < text.size(); i += 2) {
            wide += wchar_t(MAKEWORD(text[i + 1 - high], text[i + high]));
        }
    } else {
        wide.resize(text.size());
        wide.resize(MultiByteToWideChar(UINT(page), MB_ERR_INVALID_CHARS, text.data(), int(text.size()), wide.data(),
                                        int(wide.size())));
    }
    // The length is 0 if the text could not be widened, or if it holds half of a surrogate pair.
    const int length =
        WideCharToMultiByte(CP_UTF8, WC_ERR_INVALID_CHARS, wide.data(), int(wide.size()), nullptr, 0, nullptr, nullptr);
    if (length == 0 && !text.empty()) {
        return std::nullopt;
    }
    return toUtf8(wide);
}

/// The setting is one HOST:PORT, or a list such as "http=HOST:PORT;https=HOST:PORT".
std::string systemProxy()
{
    WINHTTP_CURRENT_USER_IE_PROXY_CONFIG settings{};
    WinHttpGetIEProxyConfigForCurrentUser(&settings);
    std::istringstream list(settings.lpszProxy == nullptr ? "" : toUtf8(settings.lpszProxy));
    for (wchar_t* text : {settings.lpszAutoConfigUrl, settings.lpszProxy, settings.lpszProxyBypass}) {
        GlobalFree(text);
    }
    for (std::string entry; std::getline(list, entry, ';');) {
        if (entry.find('=') == std::string::npos) {
            return entry;
        }
        if (entry.starts_with("https=")) {
            return entry.substr(entry.find('=') + 1);
        }
    }
    return {};
}

std::string systemCertificates()
{
    return {};  // libcurl uses the certificate store of Windows.
}

// --- Sockets ---

std::vector<InterfaceAddress> interfaceAddresses()
{
    ULONG size = 0;
    GetAdaptersAddresses(AF_UNSPEC, GAA_FLAG_SKIP_DNS_SERVER, nullptr, nullptr, &size);
    std::vector<IP_ADAPTER_ADDRESSES> buffer(size / sizeof(IP_ADAPTER_ADDRESSES) + 1);
    if (GetAdaptersAddresses(AF_UNSPEC, GAA_FLAG_SKIP_DNS_SERVER, nullptr, buffer.data(), &size) != NO_ERROR) {
        return {};
    }
    std::vector<InterfaceAddress> found;
    for (const auto* adapter = buffer.data(); adapter != nullptr; adapter = adapter->Next) {
        if (adapter->OperStatus != IfOperStatusUp) {
            continue;
        }
        const bool canBroadcast = adapter->IfType == IF_TYPE_ETHERNET_CSMACD || adapter->IfType == IF_TYPE_IEEE80211;
        for (const auto* each = adapter->FirstUnicastAddress; each != nullptr; each = each->Next) {
            const sockaddr& address = *each->Address.lpSockaddr;
            const auto index = address.sa_family == AF_INET ? adapter->IfIndex : adapter->Ipv6IfIndex;
            found.push_back({toUtf8(adapter->FriendlyName), index, ipOf(address), canBroadcast});
        }
    }
    return found;
}

int createUdpSocket(bool isIpv6)
{
    const SOCKET created = WSASocketW(isIpv6 ? AF_INET6 : AF_INET, SOCK_DGRAM, 0, nullptr, 0,
                                      WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
    u_long on = 1;
    ioctlsocket(created, FIONBIO, &on);
    return int(created);  // Handles have only 32 significant bits.
}

void closeSocket(int descriptor)
{
    closesocket(descriptor);
}

bool canLimitRetransmissions()
{
    const SOCKET probe = socket(AF_INET, SOCK_STREAM, 0);
    const int seconds = 1;
    const int result =
        setsockopt(probe, IPPROTO_TCP, TCP_MAXRT, reinterpret_cast<const char*>(&seconds), sizeof seconds);
    closesocket(probe);
    return result == 0;
}

void limitTcpSegments(int /*listener*/, int /*bytes*/) {}

TcpConnection::TcpConnection(int descriptor) : m_descriptor(descriptor)
{
    if (const auto pinned = pinSocket(descriptor)) {
        m_identity = identityOf(descriptor);
    }
}

bool TcpConnection::exists() const
{
    const auto pinned = pinSocket(m_descriptor);
    return pinned && hasIdentity(m_descriptor, m_identity);
}

std::string TcpConnection::peerIp() const
{
    sockaddr_storage storage{};
    int size = sizeof storage;
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    const auto pinned = pinSocket(m_descriptor);
    if (!pinned || getpeername(m_descriptor, address, &size) != 0 || !hasIdentity(m_descriptor, m_identity)) {
        return {};
    }
    return ipOf(*address);
}

std::uint64_t TcpConnection::bytesRead() const
{
    const auto pinned = pinSocket(m_descriptor);
    if (!pinned) {
        return 0;
    }
    // The 0 asks for version 0 of the answer.
    const std::uint64_t received = askSocket<TCP_INFO_v0, DWORD>(m_descriptor, SIO_TCP_INFO, 0).BytesIn;
    u_long unread = 0;
    if (ioctlsocket(m_descriptor, FIONREAD, &unread) != 0 || !hasIdentity(m_descriptor, m_identity)) {
        return 0;
    }
    return received - std::min<std::uint64_t>(received, unread);
}

/// In the rare case that the descriptor is reused right after the check, that peer has to connect again.
void TcpConnection::shutDown() const
{
    const auto pinned = pinSocket(m_descriptor);
    if (pinned && hasIdentity(m_descriptor, m_identity)) {
        shutdown(m_descriptor, SD_BOTH);
    }
}

}  // namespace platform
}  // namespace gossip

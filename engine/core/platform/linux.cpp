// SPDX-License-Identifier: GPL-3.0-or-later
// The calls to Linux behind this folder's headers. windows.cpp has the same functions in the same order.
#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/files.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/sockets.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/platform/system_info.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <iconv.h>
#include <ifaddrs.h>
#include <linux/tcp.h>  // The C library's tcp_info lacks the byte counts.
#include <malloc.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fstream>
#include <sstream>
#include <thread>

namespace gossip {

namespace fs = std::filesystem;

void prepareProcess()
{
    for (int stream = 0; stream <= 2; ++stream) {
        if (::fcntl(stream, F_GETFD) < 0 && errno == EBADF) {
            // open() returns the lowest free descriptor.
            [[maybe_unused]] const int same = ::open("/dev/null", O_RDWR);
        }
    }
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
}

fs::path homeFolder()
{
    return variableOrDefault("HOME");
}

std::vector<fs::path> dataFolders()
{
    const fs::path own = variableOrDefault("XDG_DATA_HOME");
    std::vector<fs::path> folders{own.is_absolute() ? own : homeFolder() / ".local" / "share"};
    std::istringstream shared(variableOrDefault("XDG_DATA_DIRS", "/usr/local/share:/usr/share"));
    for (std::string folder; std::getline(shared, folder, ':');) {
        if (fs::path(folder).is_absolute()) {  // The specification says to ignore relative paths.
            folders.emplace_back(folder);
        }
    }
    return folders;
}

fs::path cacheLocation()
{
    const fs::path own = variableOrDefault("XDG_CACHE_HOME");
    if (own.is_absolute()) {
        return own / "gossiplab";
    }
    const fs::path home = homeFolder();
    if (home.empty()) {
        return {};
    }
    return home / ".cache" / "gossiplab";
}

namespace platform {
namespace {

/// Returns the text after \p separator in the first line that starts with \p key, or an empty string if there is none.
std::string readSystemFileValue(const char* path, std::string_view key, std::string_view separator)
{
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        const std::size_t end = line.find(separator);
        if (line.starts_with(key) && end != std::string::npos) {
            return line.substr(end + separator.size());
        }
    }
    return {};
}

/// Tries to lock \p file in the \p mode LOCK_EX or LOCK_SH, and returns true if another lock prevents it. Any other
/// error indicates a file system without locks, and is ignored because an unguarded run is better than no run.
bool isLockRefused(int file, int mode)
{
    return ::flock(file, mode | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

/// Returns true if \p path no longer leads to the open \p file.
bool isRemovedOrReplaced(int file, const std::string& path)
{
    struct stat opened {};
    if (::fstat(file, &opened) != 0) {
        return false;
    }
    struct stat named {};
    return ::stat(path.c_str(), &named) != 0 || named.st_ino != opened.st_ino;
}

/// Holds a duplicate of a descriptor, so that the socket that is checked is also the one that is used, even if ZeroMQ
/// closes the original in between.
class PinnedSocket {
public:
    /// If a flood of connections has used up all descriptors, the original is used, so that they can still be ended.
    explicit PinnedSocket(int original)
        : m_duplicate(fcntl(original, F_DUPFD_CLOEXEC, 0)),
          m_descriptor(m_duplicate < 0 && errno == EMFILE ? original : m_duplicate)
    {}
    PinnedSocket(const PinnedSocket&) = delete;
    PinnedSocket& operator=(const PinnedSocket&) = delete;
    ~PinnedSocket()
    {
        if (m_duplicate >= 0) {
            ::close(m_duplicate);
        }
    }

    [[nodiscard]] int descriptor() const { return m_descriptor; }
    /// Returns 0 unless the descriptor is an open socket.
    [[nodiscard]] std::uint64_t inode() const
    {
        struct stat status = {};
        const bool isSocket = fstat(m_descriptor, &status) == 0 && S_ISSOCK(status.st_mode);
        return isSocket ? status.st_ino : 0;
    }
    [[nodiscard]] bool hasInode(std::uint64_t expected) const { return expected != 0 && inode() == expected; }

private:
    int m_duplicate;
    int m_descriptor;
};

}  // namespace

// --- Files ---

std::error_code lastError()
{
    return {errno, std::generic_category()};
}

Handle openNew(const std::string& path, bool mayExist, FileReaders readers)
{
    const int ifExisting = mayExist ? O_TRUNC : O_EXCL;
    const mode_t permissions = readers == FileReaders::owner ? 0600 : 0666;
    // With O_APPEND, the next write starts at the new end of the file after a failed chunk has been truncated.
    return ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | ifExisting, permissions);
}

Handle openExisting(const std::string& path)
{
    return ::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
}

bool writeAll(Handle handle, std::string_view bytes)
{
    while (!bytes.empty()) {
        const ssize_t written = ::write(int(handle), bytes.data(), bytes.size());
        if (written >= 0) {
            bytes.remove_prefix(std::size_t(written));
        } else if (errno != EINTR) {
            return false;
        }
    }
    return true;
}

void truncateTo(Handle handle, std::uint64_t size)
{
    // Best effort: a reader drops a torn last line anyway.
    [[maybe_unused]] const int ignored = ::ftruncate(int(handle), off_t(size));
}

bool flush(Handle handle)
{
    return ::fsync(int(handle)) == 0;
}

bool close(Handle handle)
{
    return ::close(int(handle)) == 0;
}

std::shared_ptr<const char> mapFile(const std::string& path, std::size_t size)
{
    // Without O_NONBLOCK, a named pipe at this path would block the call until a process writes to it.
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0) {
        return nullptr;
    }
    void* bytes = MAP_FAILED;
    if (::lseek(file, 0, SEEK_END) == off_t(size)) {
        bytes = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, file, 0);
    }
    ::close(file);
    if (bytes == MAP_FAILED) {
        return nullptr;
    }
    return {static_cast<const char*>(bytes), [bytes, size](const char*) { ::munmap(bytes, size); }};
}

/// Without an fsync of the folder, a power failure could undo the rename.
bool replaceFile(const std::string& from, const std::string& to)
{
    if (::rename(from.c_str(), to.c_str()) != 0) {
        return false;
    }
    const std::string parent = std::filesystem::path(to).parent_path().string();
    const int folder = ::open(parent.empty() ? "." : parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder >= 0) {
        ::fsync(folder);  // A failure is ignored, because some file systems refuse this for folders.
        ::close(folder);
    }
    return true;
}

std::int64_t changeTime(const std::string& path)
{
    struct stat status {};
    if (::stat(path.c_str(), &status) != 0) {
        return 0;
    }
    return std::int64_t(status.st_ctim.tv_sec) * 1'000'000'000 + status.st_ctim.tv_nsec;
}

/// This uses flock because fcntl record locks do not exclude the same process and are
/// released as soon as it closes any descriptor of the file.
Handle openLocked(const std::string& path, bool& isTaken)
{
    isTaken = false;
    for (;;) {
        const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
        if (file < 0) {
            return kNoHandle;
        }
        if (isLockRefused(file, LOCK_EX)) {
            ::close(file);
            isTaken = true;
            return kNoHandle;
        }
        if (!isRemovedOrReplaced(file, path)) {
            return file;
        }
        // The previous owner removed the file after it was opened here. Retry with a new file of the same name.
        ::close(file);
    }
}

bool isLocked(const std::string& path)
{
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return false;
    }
    const bool isTaken = isLockRefused(file, LOCK_SH);
    ::close(file);
    return isTaken;
}

void unlockAndRemove(Handle handle, const std::string& path)
{
    ::unlink(path.c_str());  // Unlink while still locked, so that another owner's file cannot be removed.
    ::close(int(handle));
}

// --- The process and the system ---

long processNumber()
{
    return long(::getpid());
}

std::tm localTime(std::time_t time)
{
    std::tm parts{};
    ::localtime_r(&time, &parts);
    return parts;
}

std::string processorName()
{
    const std::string name = readSystemFileValue("/proc/cpuinfo", "model name", ": ");
    return name.empty() ? "unknown processor" : name;
}

void lowerThreadPriority()
{
    // On Linux, setpriority() accepts a thread ID. A process started with an even lower priority keeps it.
    // This is enough for the window to come first. At 10, other programs would leave a run a tenth of a core.
    constexpr int kNice = 4;
    const id_t thread = id_t(::gettid());
    ::setpriority(PRIO_PROCESS, thread, std::max(kNice, ::getpriority(PRIO_PROCESS, thread)));
}

int coreCount()
{
    cpu_set_t allowed;
    if (::sched_getaffinity(0, sizeof(allowed), &allowed) == 0) {
        return std::max(1, CPU_COUNT(&allowed));
    }
    return std::max(1, int(std::thread::hardware_concurrency()));
}

double threadCpuSeconds()
{
    timespec used{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return double(used.tv_sec) + double(used.tv_nsec) * 1e-9;
}

ProcessUsage processUsage()
{
    ProcessUsage use;
    rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    use.cpuSeconds = double(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
                     double(used.ru_utime.tv_usec + used.ru_stime.tv_usec) * 1e-6;
    use.involuntarySwitches = std::uint64_t(used.ru_nivcsw);
    use.peakResidentBytes = std::size_t(used.ru_maxrss) * 1024;  // Linux counts kilobytes.
    std::size_t totalPages = 0;
    std::size_t residentPages = 0;
    if (std::ifstream("/proc/self/statm") >> totalPages >> residentPages) {
        use.residentBytes = residentPages * std::size_t(::sysconf(_SC_PAGESIZE));
    }
    return use;
}

SystemMemory systemMemory()
{
    const auto bytes = [](std::string_view key) {
        // The file reports kilobytes.
        return 1024.0 * std::strtod(readSystemFileValue("/proc/meminfo", key, ":").c_str(), nullptr);
    };
    return {.total = bytes("MemTotal"), .available = bytes("MemAvailable") + bytes("SwapFree")};
}

void releaseFreedMemory()
{
    // A sanitizer replaces glibc's allocator. This call would then initialize it, and two threads that do so at once
    // crash.
#ifndef GOSSIP_SANITIZERS
    ::malloc_trim(0);
#endif
}

std::optional<std::uint64_t> userThreadLimit()
{
    rlimit limit{};
    if (::getrlimit(RLIMIT_NPROC, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) {
        return std::nullopt;
    }
    return limit.rlim_cur;
}

fs::path executablePath()
{
    std::error_code unknown;
    return fs::read_symlink("/proc/self/exe", unknown);
}

void* loadSymbol(const std::string& library, const char* symbol, std::string& reason)
{
    void* handle = ::dlopen(library.c_str(), RTLD_NOW | RTLD_GLOBAL);  // The plugins of MPI need its symbols.
    void* address = nullptr;
    if (handle != nullptr) {
        address = ::dlsym(handle, symbol);
    }
    const char* cause = ::dlerror();
    reason = cause == nullptr ? "" : cause;
    return address;
}

void catchStopSignals(void (*handler)(int))
{
    std::signal(SIGINT, handler);
    std::signal(SIGTERM, handler);
    if (std::signal(SIGHUP, handler) == SIG_IGN) {  // The process was started with nohup.
        std::signal(SIGHUP, SIG_IGN);
    }
}

bool isTerminal(int stream)
{
    return ::isatty(stream) != 0;
}

int terminalColumns()
{
    winsize size{};
    if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0) {
        return 0;
    }
    return size.ws_col;
}

std::string userLocale()
{
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        if (std::string value = variableOrDefault(name); !value.empty()) {
            return value;
        }
    }
    return {};
}

bool isLink(const std::filesystem::path& path)
{
    std::error_code missing;
    return std::filesystem::is_symlink(path, missing);
}

std::optional<std::string> decodeCodePage(std::string_view text, CodePage page)
{
    std::string name = "CP" + std::to_string(int(page));
    if (page == CodePage::utf16LittleEndian || page == CodePage::utf16BigEndian) {
        name = page == CodePage::utf16BigEndian ? "UTF-16BE" : "UTF-16LE";
    }
    std::string decoded(3 * text.size(), '\0');  // One byte becomes at most three in UTF-8.
    iconv_t converter = ::iconv_open("UTF-8", name.c_str());
    if (converter == iconv_t(-1)) {
        return std::nullopt;
    }
    char* from = const_cast<char*>(text.data());  // iconv does not write to its input.
    char* to = decoded.data();
    std::size_t left = text.size();
    std::size_t room = decoded.size();
    ::iconv(converter, &from, &left, &to, &room);
    ::iconv_close(converter);
    if (left > 0) {
        return std::nullopt;
    }
    decoded.resize(decoded.size() - room);
    return decoded;
}

std::string systemProxy()
{
    return {};  // Linux desktops put their proxy into the environment, where libcurl finds it.
}

/// The libcurl in the tarball looks only at Debian's path, which comes first. The others are those of Red Hat and SUSE.
std::string systemCertificates()
{
    for (const char* file :
         {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem"}) {
        if (::access(file, R_OK) == 0) {
            return file;
        }
    }
    return {};
}

// --- Sockets ---

std::vector<InterfaceAddress> interfaceAddresses()
{
    ifaddrs* all = nullptr;
    if (getifaddrs(&all) != 0) {
        return {};
    }
    std::vector<InterfaceAddress> found;
    for (const ifaddrs* each = all; each != nullptr; each = each->ifa_next) {
        if (each->ifa_addr != nullptr && (each->ifa_flags & IFF_UP) != 0) {
            found.push_back({.name = each->ifa_name,
                             .index = if_nametoindex(each->ifa_name),
                             .ip = ipOf(*each->ifa_addr),
                             .canBroadcast = (each->ifa_flags & IFF_BROADCAST) != 0});
        }
    }
    freeifaddrs(all);
    return found;
}

int createUdpSocket(bool isIpv6)
{
    return socket(isIpv6 ? AF_INET6 : AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
}

void closeSocket(int descriptor)
{
    ::close(descriptor);
}

bool canLimitRetransmissions()
{
    return true;
}

void limitTcpSegments(int listener, int bytes)
{
    setsockopt(listener, IPPROTO_TCP, TCP_MAXSEG, &bytes, sizeof bytes);
}

TcpConnection::TcpConnection(int descriptor) : m_descriptor(descriptor), m_identity(PinnedSocket(descriptor).inode()) {}

bool TcpConnection::exists() const
{
    return PinnedSocket(m_descriptor).hasInode(m_identity);
}

std::string TcpConnection::peerIp() const
{
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    const PinnedSocket pinned(m_descriptor);
    if (!pinned.hasInode(m_identity) || getpeername(pinned.descriptor(), address, &size) != 0) {
        return {};
    }
    return ipOf(*address);
}

std::uint64_t TcpConnection::bytesRead() const
{
    tcp_info info{};
    socklen_t size = sizeof info;
    int unread = 0;
    const PinnedSocket pinned(m_descriptor);
    if (!pinned.hasInode(m_identity) || getsockopt(pinned.descriptor(), IPPROTO_TCP, TCP_INFO, &info, &size) != 0 ||
        ioctl(pinned.descriptor(), FIONREAD, &unread) != 0) {
        return 0;
    }
    const std::uint64_t received = info.tcpi_bytes_received;
    return received - std::min(received, std::uint64_t(unread));
}

void TcpConnection::shutDown() const
{
    const PinnedSocket pinned(m_descriptor);
    if (pinned.hasInode(m_identity)) {
        shutdown(pinned.descriptor(), SHUT_RDWR);
    }
}

}  // namespace platform
}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#ifdef __linux__

#include <sys/resource.h>

#include <csignal>

namespace gossip::test {

/// Limits the size of the files that this process writes, for the lifetime of the object. Writes beyond the limit fail
/// as on a full disk.
class FileSizeLimit {
public:
    explicit FileSizeLimit(rlim_t bytes)
    {
        m_handler = std::signal(SIGXFSZ, SIG_IGN);
        getrlimit(RLIMIT_FSIZE, &m_before);
        const rlimit limit{bytes, m_before.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FileSizeLimit()
    {
        setrlimit(RLIMIT_FSIZE, &m_before);
        std::signal(SIGXFSZ, m_handler);
    }

private:
    rlimit m_before{};
    void (*m_handler)(int) = nullptr;
};

}  // namespace gossip::test

#endif

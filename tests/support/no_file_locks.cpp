// SPDX-License-Identifier: GPL-3.0-or-later
// Preloading this library makes every file system look like one without locks.
#include <cerrno>

extern "C" int flock(int, int)
{
    errno = ENOLCK;
    return -1;
}

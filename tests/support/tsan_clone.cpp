// SPDX-License-Identifier: GPL-3.0-or-later
// QProcess starts a program with a clone() that shares the parent's memory until exec. ThreadSanitizer treats every
// clone() as a fork and crashes on this one, so this replacement bypasses the sanitizer and calls the C library
// directly.

#ifdef __has_feature
#if __has_feature(thread_sanitizer)
extern "C" int __clone(int (*run)(void*), void* stack, int flags, void* argument, ...);

// The symbol is clone(). The C++ name differs because the precompiled header declares clone() as variadic.
int directClone(int (*run)(void*), void* stack, int flags, void* argument, int* parent, void* storage,
                int* child) asm("clone");

int directClone(int (*run)(void*), void* stack, int flags, void* argument, int* parent, void* storage, int* child)
{
    return __clone(run, stack, flags, argument, parent, storage, child);
}
#endif
#endif

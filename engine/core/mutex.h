// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>

// Annotations for clang's -Wthread-safety analysis. They expand to nothing on other compilers.
// https://clang.llvm.org/docs/ThreadSafetyAnalysis.html
#if defined(__clang__)
#define GOSSIP_THREAD_ANNOTATION(x) __attribute__((x))
#else
#define GOSSIP_THREAD_ANNOTATION(x)
#endif

#define GOSSIP_GUARDED_BY(mutex) GOSSIP_THREAD_ANNOTATION(guarded_by(mutex))             // Access needs the lock.
#define GOSSIP_PT_GUARDED_BY(mutex) GOSSIP_THREAD_ANNOTATION(pt_guarded_by(mutex))       // Guards the pointee.
#define GOSSIP_REQUIRES(...) GOSSIP_THREAD_ANNOTATION(requires_capability(__VA_ARGS__))  // Caller holds the lock.
#define GOSSIP_ACQUIRE(...) GOSSIP_THREAD_ANNOTATION(acquire_capability(__VA_ARGS__))
#define GOSSIP_RELEASE(...) GOSSIP_THREAD_ANNOTATION(release_capability(__VA_ARGS__))

namespace gossip {

/// A std::mutex annotated for clang's thread safety analysis. Use Lock to lock it.
class GOSSIP_THREAD_ANNOTATION(capability("mutex")) Mutex {
public:
    void lock() GOSSIP_ACQUIRE() { m_mutex.lock(); }
    void unlock() GOSSIP_RELEASE() { m_mutex.unlock(); }
    /// Declares to the analysis that the mutex is held by a caller that clang cannot see. Does nothing at run time.
    void assertHeld() const GOSSIP_THREAD_ANNOTATION(assert_capability(this)) {}

private:
    friend class ConditionVariable;
    std::mutex m_mutex;
};

/// Locks a mutex until the end of the scope.
class GOSSIP_THREAD_ANNOTATION(scoped_lockable) Lock {
public:
    explicit Lock(Mutex& mutex) GOSSIP_ACQUIRE(mutex) : m_mutex(mutex) { m_mutex.lock(); }
    ~Lock() GOSSIP_RELEASE() { m_mutex.unlock(); }
    Lock(const Lock&) = delete;
    Lock& operator=(const Lock&) = delete;

private:
    Mutex& m_mutex;
};

/// Releases a held mutex until the end of the scope.
class GOSSIP_THREAD_ANNOTATION(scoped_lockable) ScopedUnlock {
public:
    explicit ScopedUnlock(Mutex& held) GOSSIP_RELEASE(held) : m_mutex(held) { m_mutex.unlock(); }
    // Clang uses GOSSIP_RELEASE for the end of either kind of scope.
    ~ScopedUnlock() GOSSIP_RELEASE() { m_mutex.lock(); }
    ScopedUnlock(const ScopedUnlock&) = delete;
    ScopedUnlock& operator=(const ScopedUnlock&) = delete;

private:
    Mutex& m_mutex;
};

/// A std::condition_variable for Mutex. Wakeups can be spurious, so recheck the condition in an explicit loop, where
/// clang can see that the lock is held.
class ConditionVariable {
public:
    void wait(Mutex& held) GOSSIP_REQUIRES(held)
    {
        std::unique_lock lock(held.m_mutex, std::adopt_lock);
        m_condition.wait(lock);
        lock.release();
    }
    void waitFor(Mutex& held, std::chrono::duration<double> timeout) GOSSIP_REQUIRES(held)
    {
        std::unique_lock lock(held.m_mutex, std::adopt_lock);
        m_condition.wait_for(lock, timeout);
        lock.release();
    }
    void notifyAll() { m_condition.notify_all(); }

private:
    std::condition_variable m_condition;
};

}  // namespace gossip

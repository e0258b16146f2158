// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>

/// Vectors for our own kernels, by the vector extension of GCC and Clang: a kernel is written once, in plain C++ for
/// vectors of any width, and compiled for each width by compiledFor().
namespace gossip::nn {

/// \tparam N  floats of a vector, to whose size all addresses are aligned
template <std::size_t N>
struct Lanes {
    using Floats [[gnu::vector_size(N * sizeof(float)), gnu::may_alias]] = float;
    using Ints [[gnu::vector_size(N * sizeof(std::int32_t))]] = std::int32_t;
    using Shorts [[gnu::vector_size(N * sizeof(std::uint16_t)), gnu::may_alias]] = std::uint16_t;

    static constexpr std::size_t kCount = N;
};

/// The widest kind of vector that this processor has and that ONEDNN_MAX_CPU_ISA, oneDNN's own switch, allows: one
/// switch for its kernels and ours.
enum class Vectors { narrower, avx2, avx512 };
Vectors vectorsInUse();

/// In front of a short loop: without it GCC 12 keeps arrays of vectors in memory instead of registers.
#define GOSSIP_UNROLL _Pragma("GCC unroll 32")
/// A kernel that is to be compiled for several widths, and whatever it calls: code that is not inlined would be
/// compiled for the narrowest one.
#define GOSSIP_KERNEL [[gnu::always_inline]] inline

#if defined(__x86_64__) && defined(__GNUC__)
#define GOSSIP_AVX2 [[gnu::target("avx2,fma")]]
#define GOSSIP_AVX512 [[gnu::target("avx512f,avx512bw,avx512dq,avx512vl,fma")]]
#else
#define GOSSIP_AVX2
#define GOSSIP_AVX512
#endif

template <auto Body>
struct Compiled;

template <class... Arguments, void (*Body)(Arguments...)>
struct Compiled<Body> {
    static void plain(Arguments... arguments) { Body(arguments...); }
    GOSSIP_AVX2 static void avx2(Arguments... arguments) { Body(arguments...); }
    GOSSIP_AVX512 static void avx512(Arguments... arguments) { Body(arguments...); }
};

/// \return the kernel \p Body in the machine code of processors that have vectors of \p N floats
template <std::size_t N, auto Body>
constexpr auto compiledFor()
{
    if constexpr (N == 16) {
        return &Compiled<Body>::avx512;
    } else if constexpr (N == 8) {
        return &Compiled<Body>::avx2;
    } else {
        return &Compiled<Body>::plain;
    }
}

/// \return \p Body, whose plain loops the compiler makes vector code of, for this processor. They wait for memory
///         rather than for sums, so AVX2 will do.
template <auto Body>
auto vectorised()
{
    static const auto chosen = vectorsInUse() == Vectors::narrower ? &Compiled<Body>::plain : &Compiled<Body>::avx2;
    return chosen;
}

}  // namespace gossip::nn

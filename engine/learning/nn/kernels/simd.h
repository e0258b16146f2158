// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>

/// SIMD support for the custom kernels, based on the vector extensions of GCC and Clang. A kernel is written once in
/// plain C++ for any vector width, and compiledFor() instantiates it for each instruction set.
namespace gossip::nn {

/// The vector types of one SIMD width.
/// \tparam N  floats per vector; addresses must be aligned to the vector size
template <std::size_t N>
struct Lanes {
    using Floats [[gnu::vector_size(N * sizeof(float)), gnu::may_alias]] = float;
    using Ints [[gnu::vector_size(N * sizeof(std::int32_t))]] = std::int32_t;
    using Shorts [[gnu::vector_size(N * sizeof(std::uint16_t)), gnu::may_alias]] = std::uint16_t;
};

/// The widest SIMD instruction set that the processor supports and ONEDNN_MAX_CPU_ISA allows. That environment variable
/// therefore controls both oneDNN's kernels and the custom ones.
enum class SimdLevel { baseline, avx2, avx512 };
SimdLevel activeSimdLevel();

/// Fully unrolls the short loop that follows. Without it, GCC 12 keeps arrays of vectors in memory instead of
/// registers.
#define GOSSIP_UNROLL _Pragma("GCC unroll 32")
/// Marks a kernel that is compiled for several vector widths, and every function that it calls. Code that is not
/// inlined would be compiled for the narrowest width only.
#define GOSSIP_KERNEL [[gnu::always_inline]] inline

#if defined(__x86_64__) && defined(__GNUC__)
#define GOSSIP_AVX2 [[gnu::target("avx2,fma")]]
#define GOSSIP_AVX512 [[gnu::target("avx512f,avx512bw,avx512dq,avx512vl,fma")]]
#else
#define GOSSIP_AVX2
#define GOSSIP_AVX512
#endif

/// Copies those lanes of \p value to \p target in which \p a is greater than \p b. NaN is neither greater nor less.
/// Kernels must compare vectors with this. GCC chooses the kind of mask by the function in which a comparison is
/// written, so within a GOSSIP_KERNEL it would compare the lanes of AVX-512 one by one.
template <class Compared, class Vector>
GOSSIP_KERNEL void copyWhereGreater(const Compared& a, const Compared& b, const Vector& value, Vector& target)
{
    target = a > b ? value : target;
}

template <class Compared, class Vector>
requires(sizeof(Vector) == sizeof(Lanes<16>::Floats)) GOSSIP_AVX512
    inline void copyWhereGreater(const Compared& a, const Compared& b, const Vector& value, Vector& target)
{
    target = a > b ? value : target;
}

/// Wraps the kernel \p Body in one entry point per instruction set.
template <auto Body>
struct Compiled;

template <class... Arguments, void (*Body)(Arguments...)>
struct Compiled<Body> {
    static void plain(Arguments... arguments) { Body(arguments...); }
    GOSSIP_AVX2 static void avx2(Arguments... arguments) { Body(arguments...); }
    [[gnu::flatten]] GOSSIP_AVX512 static void avx512(Arguments... arguments) { Body(arguments...); }
};

/// Returns the kernel \p Body compiled for the instruction set with vectors of \p N floats.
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

/// Returns the auto-vectorized version of \p Body for this processor. Such loops are memory-bound, so AVX2 is
/// sufficient.
template <auto Body>
auto vectorized()
{
    static const auto chosen =
        activeSimdLevel() == SimdLevel::baseline ? &Compiled<Body>::plain : &Compiled<Body>::avx2;
    return chosen;
}

}  // namespace gossip::nn

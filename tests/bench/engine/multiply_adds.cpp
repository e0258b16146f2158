// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/multiply_adds.h"

#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/shapes.h"

#ifdef __x86_64__
#include <immintrin.h>
#endif

namespace gossip::bench {
namespace {

#ifdef __x86_64__

constexpr int kRounds = 100'000;
constexpr int kSums = 12;  // More than latency × execution units, so that no accumulator stalls.

/// \return a value that depends on all operations, so that the compiler cannot remove them
GOSSIP_AVX2 float runAvx2(float factor)
{
    const __m256 x = _mm256_set1_ps(factor);
    __m256 sums[kSums];
    GOSSIP_UNROLL
    for (__m256& sum : sums) {
        sum = x;
        asm volatile("" : "+x"(sum));  // Prevents the compiler from merging the identical accumulators.
    }
    for (int round = 0; round < kRounds; ++round) {
        GOSSIP_UNROLL
        for (__m256& sum : sums) {
            sum = _mm256_fmadd_ps(sum, x, x);
        }
    }
    GOSSIP_UNROLL
    for (int i = 1; i < kSums; ++i) {
        sums[0] = _mm256_add_ps(sums[0], sums[i]);
    }
    return _mm256_cvtss_f32(sums[0]);
}

GOSSIP_AVX512 float runAvx512(float factor)
{
    const __m512 x = _mm512_set1_ps(factor);
    __m512 sums[kSums];
    GOSSIP_UNROLL
    for (__m512& sum : sums) {
        sum = x;
        asm volatile("" : "+v"(sum));
    }
    for (int round = 0; round < kRounds; ++round) {
        GOSSIP_UNROLL
        for (__m512& sum : sums) {
            sum = _mm512_fmadd_ps(sum, x, x);
        }
    }
    GOSSIP_UNROLL
    for (int i = 1; i < kSums; ++i) {
        sums[0] = _mm512_add_ps(sums[0], sums[i]);
    }
    return _mm512_cvtss_f32(sums[0]);
}

#endif

}  // namespace

double multiplyAddsOfStep(const nn::NetOptions& options)
{
    const auto shapes = nn::layerShapes(options.layers, options.input);
    double sum = 0.0;
    double first = 0.0;
    for (const nn::LayerShape& layer : *shapes) {
        // Every convolution of a residual block has the output shape of the block.
        for (const nn::ParameterShape& parameter : layer.parameters) {
            const double forward = parameter.dims.size() > 1 ? double(layer.out.size()) * parameter.fanIn : 0.0;
            first = first == 0.0 ? forward : first;
            sum += forward;
        }
    }
    return options.batch * (3.0 * sum - first);
}

std::vector<MultiplyAddRate> measureMultiplyAdds([[maybe_unused]] BenchSession& session,
                                                 [[maybe_unused]] double seconds)
{
    std::vector<MultiplyAddRate> rates;
#ifdef __x86_64__
    const nn::SimdLevel widest = nn::activeSimdLevel();
    const auto measure = [&](const char* name, int floats, float (*run)(float)) {
        BestTime best;
        volatile float factor = 0.5F;  // sums stay at 1
        session.runRounds(seconds, [&] { best.time([&] { factor = run(factor) > 0.0F ? 0.5F : 0.25F; }); });
        rates.push_back({name, double(kRounds) * kSums * floats / best.seconds()});
    };
    if (widest >= nn::SimdLevel::avx2) {
        measure("AVX2", 8, runAvx2);
    }
    if (widest >= nn::SimdLevel::avx512) {
        measure("AVX-512", 16, runAvx512);
    }
#endif
    return rates;
}

}  // namespace gossip::bench

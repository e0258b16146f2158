// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/simd.h"

#include "engine/learning/nn/onednn.h"

namespace gossip::nn {

SimdLevel activeSimdLevel()
{
#if defined(__x86_64__) && defined(__GNUC__)
    // The cpu_isa values are bit sets, and a newer instruction set includes the bits of the older ones.
    const auto allows = [](dnnl::cpu_isa isa) {
        return (unsigned(dnnl::get_effective_cpu_isa()) & unsigned(isa)) == unsigned(isa);
    };
    if (allows(dnnl::cpu_isa::avx512_core)) {
        return SimdLevel::avx512;
    }
    if (allows(dnnl::cpu_isa::avx2) && __builtin_cpu_supports("fma")) {
        return SimdLevel::avx2;
    }
#endif
    return SimdLevel::baseline;
}

}  // namespace gossip::nn

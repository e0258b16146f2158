// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"
#include "engine/exchange/topology/topology.h"

#include <Eigen/Core>
#include <Eigen/SparseCore>
#include <gsl/gsl_eigen.h>
#include <gsl/gsl_errno.h>

#include <algorithm>
#include <cmath>
#include <complex>
#include <functional>
#include <memory>
#include <numbers>
#include <optional>
#include <utility>

namespace gossip {

namespace {

using SparseMixingMatrix = Eigen::SparseMatrix<double, Eigen::RowMajor>;

constexpr int kMaxDenseWorkers = 1024;
constexpr int kMaxPairwiseWorkers = 100;  // Push gossip has one unknown per pair of workers.
constexpr int kMaxIterations = 400;
/// The iteration at which convergence is first checked. A check is expensive, so each further one is twice as late.
constexpr int kFirstConvergenceCheck = 25;
/// If less than this remains of a vector after orthogonalization, the Krylov subspace cannot grow any more.
constexpr double kExhaustedNorm = 1e-13;
/// Residual relative to the gap. For symmetric matrices, the error of the gap is far smaller.
constexpr double kTolerance = 1e-4;

/// Uses λₖ = Σ_h w_h e^{2πi k h/n}, summed over the hops h of row 0. Circulant matrices share their eigenvectors, so
/// the eigenvalues of E[WᵀW] are the means of |λₖ|² over the rounds of one period.
double gapOfCirculant(const Topology& topology)
{
    const int n = topology.workers();
    std::vector<std::vector<Topology::Weight>> rows;
    for (int round = 0; round < topology.period(); ++round) {
        rows.push_back(topology.mixingRow(0, std::uint64_t(round)));
    }
    double largest = 0.0;
    // Mode 0 is the mean, which never decays, and mode n − k has the same modulus as mode k.
    for (int k = 1; k <= n / 2; ++k) {
        double squares = 0.0;
        for (const auto& row : rows) {
            std::complex<double> eigenvalue = 0.0;
            for (const auto [hop, weight] : row) {
                const double turns = double(std::int64_t(hop) * k % n) / n;
                eigenvalue += std::polar(weight, 2.0 * std::numbers::pi * turns);
            }
            squares += std::norm(eigenvalue);
        }
        largest = std::max(largest, squares / topology.period());
    }
    constexpr double kRounding = 1e-30;  // Below this, the matrix averages exactly.
    return largest < kRounding ? 1.0 : 1.0 - std::sqrt(largest);
}

SparseMixingMatrix mixingMatrix(const Topology& topology)
{
    std::vector<Eigen::Triplet<double>> entries;
    for (int worker = 0; worker < topology.workers(); ++worker) {
        for (const auto [from, weight] : topology.mixingRow(worker)) {
            entries.emplace_back(worker, from, weight);
        }
    }
    SparseMixingMatrix matrix(topology.workers(), topology.workers());
    matrix.setFromTriplets(entries.begin(), entries.end());
    return matrix;
}

// GSL finds the eigenvalues, because Eigen's solvers take more than half a minute to compile. Its matrices are
// row-major.
using DenseMatrix = Eigen::Matrix<double, Eigen::Dynamic, Eigen::Dynamic, Eigen::RowMajor>;
using ComplexMatrix = Eigen::Matrix<std::complex<double>, Eigen::Dynamic, Eigen::Dynamic, Eigen::RowMajor>;

/// By default, GSL aborts the program if an iteration does not converge.
void letGslReturnErrors()
{
    [[maybe_unused]] static gsl_error_handler_t* const previous = gsl_set_error_handler_off();
}

/// Returns |λₖ| for all eigenvalues of the mixing matrix, or nullopt if they do not converge.
std::optional<Eigen::VectorXd> eigenvalueModuli(const Topology& topology)
{
    letGslReturnErrors();
    DenseMatrix matrix(mixingMatrix(topology));
    const auto n = std::size_t(matrix.rows());
    gsl_matrix_view input = gsl_matrix_view_array(matrix.data(), n, n);
    if (topology.isSymmetric()) {
        Eigen::VectorXd values(matrix.rows());
        gsl_vector_view output = gsl_vector_view_array(values.data(), n);
        const std::unique_ptr<gsl_eigen_symm_workspace, decltype(&gsl_eigen_symm_free)> workspace(
            gsl_eigen_symm_alloc(n), gsl_eigen_symm_free);
        if (!workspace || gsl_eigen_symm(&input.matrix, &output.vector, workspace.get()) != GSL_SUCCESS) {
            return std::nullopt;
        }
        return values.cwiseAbs();
    }
    Eigen::VectorXcd values(matrix.rows());
    gsl_vector_complex_view output = gsl_vector_complex_view_array(reinterpret_cast<double*>(values.data()), n);
    const std::unique_ptr<gsl_eigen_nonsymm_workspace, decltype(&gsl_eigen_nonsymm_free)> workspace(
        gsl_eigen_nonsymm_alloc(n), gsl_eigen_nonsymm_free);
    if (!workspace || gsl_eigen_nonsymm(&input.matrix, &output.vector, workspace.get()) != GSL_SUCCESS) {
        return std::nullopt;
    }
    return values.cwiseAbs();
}

/// Returns 1 minus the second largest modulus of an eigenvalue.
std::optional<double> gapOfDense(const Topology& topology)
{
    const std::optional<Eigen::VectorXd> moduli = eigenvalueModuli(topology);
    if (!moduli) {
        return std::nullopt;
    }
    std::vector<double> sorted(moduli->begin(), moduli->end());
    std::nth_element(sorted.begin(), sorted.begin() + 1, sorted.end(), std::greater<>());
    return 1.0 - sorted[1];
}

struct Eigenpairs {
    Eigen::VectorXcd values;
    ComplexMatrix vectors;  ///< One column of length 1 for each value.
};

/// Returns nullopt if the iteration does not converge.
std::optional<Eigenpairs> eigenpairsOf(DenseMatrix matrix)
{
    letGslReturnErrors();
    const auto n = std::size_t(matrix.rows());
    Eigenpairs pairs{Eigen::VectorXcd(matrix.rows()), ComplexMatrix(matrix.rows(), matrix.rows())};
    gsl_matrix_view input = gsl_matrix_view_array(matrix.data(), n, n);
    gsl_vector_complex_view values = gsl_vector_complex_view_array(reinterpret_cast<double*>(pairs.values.data()), n);
    gsl_matrix_complex_view vectors =
        gsl_matrix_complex_view_array(reinterpret_cast<double*>(pairs.vectors.data()), n, n);
    const std::unique_ptr<gsl_eigen_nonsymmv_workspace, decltype(&gsl_eigen_nonsymmv_free)> workspace(
        gsl_eigen_nonsymmv_alloc(n), gsl_eigen_nonsymmv_free);
    if (!workspace ||
        gsl_eigen_nonsymmv(&input.matrix, &values.vector, &vectors.matrix, workspace.get()) != GSL_SUCCESS) {
        return std::nullopt;
    }
    return pairs;
}

/// Finds a gap by Arnoldi iteration with full orthogonalization.
/// \param apply  Multiplies a vector by the operator.
/// \param gapsOf  Maps the operator's eigenvalues to the gaps of their modes, of which the smallest is returned.
template <class Apply, class GapsOf>
SpectralGap smallestGap(const Eigen::VectorXd& start, const Apply& apply, const GapsOf& gapsOf)
{
    Eigen::MatrixXd basis(start.size(), kMaxIterations + 1);
    Eigen::MatrixXd hessenberg = Eigen::MatrixXd::Zero(kMaxIterations + 1, kMaxIterations);
    basis.col(0) = start.normalized();
    SpectralGap found;
    int nextCheck = kFirstConvergenceCheck;
    for (int k = 1; k <= kMaxIterations; ++k) {
        Eigen::VectorXd next = apply(Eigen::VectorXd(basis.col(k - 1)));
        for (int pass = 0; pass < 2; ++pass) {  // A single pass loses orthogonality to rounding.
            const Eigen::VectorXd along = basis.leftCols(k).transpose() * next;
            next -= basis.leftCols(k) * along;
            hessenberg.col(k - 1).head(k) += along;
        }
        const double rest = next.norm();
        hessenberg(k, k - 1) = rest;
        const bool isExhausted = rest < kExhaustedNorm;
        if (k == nextCheck || isExhausted) {
            const std::optional<Eigenpairs> pairs = eigenpairsOf(hessenberg.topLeftCorner(k, k));
            if (!pairs) {
                return {.gap = found.gap, .converged = false};
            }
            const Eigen::VectorXd gaps = gapsOf(pairs->values);
            Eigen::Index slowestMode = 0;
            found.gap = gaps.minCoeff(&slowestMode);
            // For an eigenpair (θ, y) of the Hessenberg matrix and v = basis · y, ‖A v − θ v‖ is `rest` times the
            // magnitude of the last entry of y.
            const double residual = rest * std::abs(pairs->vectors(k - 1, slowestMode));
            found.converged = residual <= kTolerance * found.gap;
            if (found.converged || isExhausted) {
                break;
            }
            nextCheck *= 2;
        }
        basis.col(k) = next / rest;
    }
    return found;
}

/// Iterates on the subspace of zero-sum vectors. W maps that subspace into itself because its columns sum to 1, and its
/// eigenvalues there are λ₂ … λₙ.
SpectralGap gapByIteration(const Topology& topology)
{
    const SparseMixingMatrix matrix = mixingMatrix(topology);
    Eigen::VectorXd start(matrix.rows());
    // Almost any start has a part in the slowest mode. A fixed seed makes the gap depend on the graph alone.
    RandomStream random(1, RandomPurpose::topology, 0xFFFFFFFFU);
    for (double& each : start) {
        each = random.normal();
    }
    start.array() -= start.mean();
    const auto mix = [&matrix](const Eigen::VectorXd& x) -> Eigen::VectorXd {
        const Eigen::VectorXd next = matrix * x;
        return next.array() - next.mean();
    };
    const auto gapsOf = [](const Eigen::VectorXcd& eigenvalues) -> Eigen::VectorXd {
        return 1.0 - eigenvalues.array().abs();
    };
    return smallestGap(start, mix, gapsOf);
}

/// Converts the rate at which the squared distance decays into the gap of the distance: 1 − exp(−rate/2).
///
/// Push gossip is modeled in continuous time: each worker pushes as a Poisson process with a rate of 1 per round. The
/// second moments D of the differences between workers then follow a linear equation dD/dt = G D, so a round multiplies
/// them by exp(G). This is the E[W ⊗ W] of topology.h, because x → Wx takes x ⊗ x to (W ⊗ W)(x ⊗ x). If −rate is the
/// largest real part of an eigenvalue of G, the spectral radius ρ is exp(−rate), and the result is 1 − √ρ.
double gapOfDecayRate(double rate)
{
    return -std::expm1(-0.5 * rate);
}

/// Returns the decay rate μ of push gossip on a circulant graph. Let Pₖ be the expected power in mode k of the unitary
/// Fourier transform of x, and aₖ the mean over the hops h of 1 − cos(2πkh/n). Sums omit mode 0, which is the mean.
///
/// 1. A push from i to j adds δ = (xᵢ − xⱼ)/2 to xⱼ. On average, pushes pull xⱼ toward the mean of its senders at the
///    rate 1/2, which damps the amplitude of mode k at the rate aₖ/2, and its power at the rate aₖ.
/// 2. Besides this term linear in δ, a push adds δ²/n to every Pₖ, because a spike at one worker has a flat spectrum.
/// 3. A difference across a hop h scales Pₖ by 2(1 − cos(2πkh/n)). By Parseval's theorem, the δ² therefore add up at
///    the rate S/2, where S = Σ aₖPₖ is all that step 1 damps. Together, dPₖ/dt = −aₖPₖ + S/(2n).
/// 4. In the long run, dPₖ/dt = −μPₖ, so Pₖ = S/(2n(aₖ − μ)). Inserting this into S = Σ aₖPₖ gives Σ aₖ/(aₖ − μ) = 2n.
///    Powers are positive, so μ is the root below all aₖ.
double pushDecayRateOfCirculant(const Topology& topology)
{
    const int n = topology.workers();
    const Neighbors hops = topology.out(0);
    Eigen::ArrayXd damping = Eigen::ArrayXd::Zero(n - 1);
    for (int k = 1; k < n; ++k) {
        for (const int hop : hops) {
            // 2 sin²(θ/2) equals 1 − cos θ, but stays accurate for the small angles of a large graph.
            const double sine = std::sin(std::numbers::pi * double(std::int64_t(hop) * k % n) / n);
            damping(k - 1) += 2.0 * sine * sine / double(hops.size());
        }
    }
    // The sum rises monotonically from n − 1 at μ = 0 to infinity at the smallest aₖ, so it crosses 2n exactly once.
    double low = 0.0;
    double high = damping.minCoeff();
    constexpr int kBisections = 50;
    for (int i = 0; i < kBisections; ++i) {
        const double middle = 0.5 * (low + high);
        const bool isBelowRoot = (damping / (damping - middle)).sum() < 2.0 * n;
        if (isBelowRoot) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return low;
}

/// Returns the index of the unordered pair {j, k}, j ≠ k, in the rows of a strictly lower triangular matrix.
int workerPairIndex(int j, int k)
{
    const int row = std::max(j, k);
    return row * (row - 1) / 2 + std::min(j, k);
}

/// Returns the derivative G D, with time in rounds, of the second moments Dⱼₖ = E(xⱼ − xₖ)² of all pairs j > k. A push
/// from i to j sets xⱼ to (xᵢ + xⱼ)/2, which changes Dⱼₖ by (Dᵢₖ − Dⱼₖ)/2 − Dᵢⱼ/4. This follows from
/// ((u + v)/2)² = u²/2 + v²/2 − (u − v)²/4 with u = xᵢ − xₖ and v = xⱼ − xₖ.
Eigen::VectorXd momentChangePerRound(const Topology& topology, const Eigen::VectorXd& moments)
{
    const int n = topology.workers();
    const auto moment = [&](int j, int k) { return j == k ? 0.0 : moments(workerPairIndex(j, k)); };
    Eigen::VectorXd change = Eigen::VectorXd::Zero(moments.size());
    for (int i = 0; i < n; ++i) {
        const Neighbors receivers = topology.out(i);
        const double rate = 1.0 / double(receivers.size());
        for (const int j : receivers) {
            for (int k = 0; k < n; ++k) {
                if (k != j) {
                    change(workerPairIndex(j, k)) += rate * (0.5 * (moment(i, k) - moment(j, k)) - 0.25 * moment(i, j));
                }
            }
        }
    }
    return change;
}

/// Iterates on the second moments of all pairs of workers; see momentChangePerRound().
SpectralGap pushGapByIteration(const Topology& topology)
{
    const int n = topology.workers();
    const auto changeOf = [&](const Eigen::VectorXd& moments) { return momentChangePerRound(topology, moments); };
    const auto gapsOf = [](const Eigen::VectorXcd& eigenvalues) -> Eigen::VectorXd {
        // A round multiplies a mode of G by exp(λ), whose modulus is exp(Re λ); see gapOfDecayRate().
        return eigenvalues.real().unaryExpr([](double growth) { return gapOfDecayRate(-growth); });
    };
    return smallestGap(Eigen::VectorXd::Ones(n * (n - 1) / 2), changeOf, gapsOf);
}

}  // namespace

SpectralGap spectralGap(const Topology& topology)
{
    if (topology.isComplete()) {
        return {};
    }
    if (topology.isCirculant()) {
        return {.gap = gapOfCirculant(topology)};
    }
    if (topology.workers() <= kMaxDenseWorkers) {
        if (const std::optional<double> gap = gapOfDense(topology)) {
            return {.gap = *gap};
        }
    }
    return gapByIteration(topology);
}

std::optional<SpectralGap> pushSpectralGap(const Topology& topology)
{
    const int n = topology.workers();
    if (n < 2) {
        return std::nullopt;
    }
    if (topology.isComplete()) {
        // Every aₖ of pushDecayRateOfCirculant() is a = n/(n − 1), so its equation becomes n/(a − μ) = 2n. This gives
        // μ = a − 1/2 = (n + 1)/(2(n − 1)).
        return SpectralGap{.gap = gapOfDecayRate(0.5 * (n + 1) / (n - 1))};
    }
    if (topology.isCirculant()) {
        return SpectralGap{.gap = gapOfDecayRate(pushDecayRateOfCirculant(topology))};
    }
    if (n > kMaxPairwiseWorkers) {
        return std::nullopt;
    }
    return pushGapByIteration(topology);
}

double halfLifeRounds(double factor)
{
    return std::log(0.5) / std::log(factor);
}

}  // namespace gossip

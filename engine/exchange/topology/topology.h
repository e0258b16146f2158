// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The communication graph of the workers and the rate at which it leads to consensus.
namespace gossip {

/// A view of one worker's neighbors: either an explicit list or, implicitly, all other workers. It is valid as long as
/// its Topology exists.
class Neighbors {
public:
    Neighbors() = default;
    explicit Neighbors(std::span<const int> list) : m_list(list.data()), m_size(list.size()) {}
    static Neighbors allExcept(int worker, int workers)
    {
        Neighbors all;
        all.m_size = std::size_t(workers - 1);
        all.m_skipped = worker;
        return all;
    }

    [[nodiscard]] std::size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    int operator[](std::size_t k) const
    {
        if (m_list != nullptr) {
            return m_list[k];
        }
        return int(k) < m_skipped ? int(k) : int(k) + 1;
    }

    class Iterator {
    public:
        using iterator_category = std::input_iterator_tag;
        using value_type = int;
        using difference_type = std::ptrdiff_t;
        using pointer = const int*;
        using reference = int;
        Iterator(const Neighbors& all, std::size_t k) : m_all(&all), m_k(k) {}
        int operator*() const { return (*m_all)[m_k]; }
        Iterator& operator++()
        {
            ++m_k;
            return *this;
        }
        Iterator operator++(int)
        {
            const Iterator before = *this;
            ++m_k;
            return before;
        }
        bool operator==(const Iterator& other) const { return m_k == other.m_k; }

    private:
        const Neighbors* m_all;
        std::size_t m_k;
    };
    /// Returns a view of only the k-th neighbor. Requires an explicit list.
    [[nodiscard]] Neighbors only(std::size_t k) const { return Neighbors(std::span(m_list + k, 1)); }
    [[nodiscard]] Iterator begin() const { return {*this, 0}; }
    [[nodiscard]] Iterator end() const { return {*this, m_size}; }

private:
    const int* m_list = nullptr;
    std::size_t m_size = 0;
    int m_skipped = 0;  ///< Without a list: the only worker that is not a neighbor.
};

/// An immutable directed graph of the workers 0 … n−1. A link from → to means that `from` may send to `to`. The
/// complete graph stores nothing; all others store adjacency lists.
/// Threading: immutable, so it can be used from any thread.
class Topology {
public:
    /// One entry in a row of the mixing matrix.
    struct Weight {
        int worker;
        double weight;
    };

    /// Builds the topology of a resolved scenario. A single worker has no links, regardless of the topology ID. Random
    /// graphs are drawn from \p seed and redrawn until they are connected.
    /// Fails if the worker count does not suit the topology, an explicit edge list is invalid, a worker is unreachable,
    /// or no connected graph was found.
    static Result<Topology> make(const TopologySpec& spec, int workers, std::uint64_t seed);

    [[nodiscard]] int workers() const { return m_workers; }
    [[nodiscard]] const std::string& id() const { return m_id; }
    [[nodiscard]] bool isComplete() const { return m_complete; }
    /// Returns true if every link also exists in the opposite direction.
    [[nodiscard]] bool isSymmetric() const { return m_symmetric; }
    /// Returns the number of rounds after which a worker's neighbors repeat. It is 1 for all topologies except
    /// one-peer-exponential.
    [[nodiscard]] int period() const { return m_period; }
    /// Returns true if all workers have the same hop distances (a circulant graph), so that the eigenvalues have a
    /// closed form.
    [[nodiscard]] bool isCirculant() const { return m_circulant; }
    [[nodiscard]] std::uint64_t linkCount() const;  ///< Number of directed links over all rounds.

    /// Return the out-neighbors and in-neighbors of a worker over all rounds. They are in ascending order, except that
    /// exponential graphs order them by hop: 1, 2, 4, …
    [[nodiscard]] Neighbors out(int worker) const;
    [[nodiscard]] Neighbors in(int worker) const;
    /// Return the out-neighbors and in-neighbors in one of the worker's rounds, counted from 0.
    [[nodiscard]] Neighbors out(int worker, std::uint64_t round) const;
    [[nodiscard]] Neighbors in(int worker, std::uint64_t round) const;
    /// Returns true if \p from may send to \p to in any round.
    [[nodiscard]] bool linked(int from, int to) const;

    /// Returns a row of the mixing matrix W: the weight that \p worker gives to each worker's parameters in one round,
    /// starting with its own.
    /// Symmetric graphs use Metropolis weights 1/(1 + max(degᵢ, degⱼ)), which are symmetric and doubly stochastic
    /// (Xiao, Boyd, Lall 2005). Directed graphs use the column-stochastic weights 1/(1 + out-degree of the sender) that
    /// push-sum requires.
    [[nodiscard]] std::vector<Weight> mixingRow(int worker, std::uint64_t round = 0) const;

private:
    /// The adjacency lists of all workers, concatenated (compressed sparse row format).
    struct PackedLists {
        PackedLists() = default;
        explicit PackedLists(const std::vector<std::vector<int>>& links);
        std::vector<std::size_t> begin;  ///< Start offset of each worker's list, followed by the total size.
        std::vector<int> workers;
    };

    Topology(std::string id, int workers) : m_id(std::move(id)), m_workers(workers) {}
    [[nodiscard]] Neighbors neighbors(const PackedLists& lists, int worker) const;

    std::string m_id;
    int m_workers;
    bool m_complete = false;
    bool m_symmetric = true;
    bool m_circulant = false;
    int m_period = 1;
    PackedLists m_out;
    PackedLists m_in;  ///< Empty if the graph is symmetric.
};

/// The fraction by which one round of communication shrinks the slowest mode of the consensus distance.
struct SpectralGap {
    double gap = 1.0;
    bool converged = true;  ///< False if the iteration limit was reached, in which case `gap` is an estimate.
};

/// Computes the gap 1 − max_{k≥2} |λₖ| of the mixing matrix W, for protocols in which all workers apply W together. If
/// W changes from round to round, the gap is 1 − √λ₂(E[WᵀW]), averaged over one period, which bounds the contraction
/// per round from below (Koloskova et al. 2020, arXiv 2003.10422, assumption 4). Uses a closed form for circulant
/// graphs, a dense eigensolver for up to 1,024 workers, and iteration otherwise. Can take seconds for 1,000 workers.
SpectralGap spectralGap(const Topology& topology);

/// Computes the gap of push gossip, in which workers push to uniformly chosen neighbors at random times and the
/// receiver moves halfway toward the sender. A round is one push per worker on average. With W the random matrix of a
/// round, the gap is 1 − √ρ(E[W ⊗ W]) on the differences between workers, so the root-mean-square consensus distance
/// eventually shrinks by the factor 1 − gap per round. On complete and circulant graphs and tori, this is also the
/// exact rate at which push-sum's errors wᵢ(xᵢ − x̄) shrink, because its matrices are the transposes of these. On other
/// graphs, it neglects that the weights differ.
/// \return nullopt for a single worker, and for more than 100 unless the graph is complete or circulant.
std::optional<SpectralGap> pushSpectralGap(const Topology& topology);

/// Returns the number of rounds needed to halve a distance that each round multiplies by \p factor < 1.
double halfLifeRounds(double factor);

}  // namespace gossip

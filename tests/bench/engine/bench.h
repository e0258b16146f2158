// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Benchmarks of training and exchange speed on this computer, with their attainable limits, as printed by
/// `gossiplab-bench`. Each time is the best of many rounds. Measurements that are compared are interleaved, so that
/// noise affects both.
namespace gossip::bench {

/// Peak f32 multiply-add throughput of one core, with all operands in registers.
struct MultiplyAddRate {
    std::string vectors;     ///< "AVX2", "AVX-512"
    double perSecond = 0.0;  ///< Multiply-adds per second; each counts as two floating-point operations.
};

/// Timing of a complete training step of one worker on one thread: batch gathering, both passes and the momentum
/// update.
struct StepTime {
    std::string model;
    int batch = 0;
    double stepS = 0.0;
    double gatherS = 0.0;  ///< Included in stepS, as is updateS.
    double updateS = 0.0;
    /// Time that the step's multiply-adds would take at peak throughput with the widest enabled vectors. No program
    /// that performs all of them can be faster, but the engine skips most multiplications by zero. 0 if unknown.
    double physicalLimitS = 0.0;
};

/// Time to evaluate the test images on one thread (gathering, forward pass and counting). Extrapolated from
/// the best of many calls with the largest inference batch.
struct EvaluationTime {
    std::string model;
    std::size_t images = 0;
    double seconds = 0.0;
};

/// Single-threaded throughput of operations on flat arrays, in bytes per second, counting both reads and writes.
struct ExchangeThroughput {
    std::size_t bytes = 0;  ///< Size of one array.
    double push = 0.0;      ///< Acquiring a message array from the pool and filling it with the parameters.
    double copy = 0.0;      ///< memcpy, for comparison
    double mix = 0.0;       ///< y + s (x − y)
    double plain = 0.0;     ///< a·x + b·y, vectorised, for comparison
    double check = 0.0;     ///< The receiver's check for non-finite values.
};

/// Single-threaded throughput of the simulator without training. Events are vector steps and message deliveries.
struct SimulatorThroughput {
    int workers = 0;
    int numbers = 0;     ///< Length of each worker's vector.
    double rate = 0.0;   ///< Events per second.
    double limit = 0.0;  ///< Events per second for only a queue operation per event and a copy and a mix per message.
};

/// Throughput of live easgd-cnn runs on all threads, with and without exchange, in images per second.
struct GossipCost {
    int workers = 0;
    double probability = 0.0;
    double isolated = 0.0;
    double gossip = 0.0;
    double exchangeShare = 0.0;  ///< Computed as (push + check + mix time) × probability ÷ step time.
};

/// Mean throughput of live lenet5 runs, with the default evaluation and without any, in images per second.
struct EvaluationCost {
    int workers = 0;
    double without = 0.0;
    double with = 0.0;
    double intervalS = 0.0;  ///< Mean time between two evaluations.
};

/// Throughput of a live run with a given number of workers, with recording but without evaluation.
struct ScalingRow {
    int workers = 0;
    int threads = 0;
    double imagesPerSecond = 0.0;
    double cores = 0.0;      ///< processor cores that the process used on average
    double stepsEach = 0.0;  ///< Mean number of steps per worker.
    double fairness = 0.0;   ///< Steps of the slowest worker ÷ steps of the fastest.
};

/// How the throughput of one model scales with the number of workers.
struct ScalingReport {
    std::string model;
    std::vector<ScalingRow> rows;
    double baselineSpeedup = 1.0;  ///< Throughput of the standalone passes on all threads ÷ that on one thread.
};

/// Memory use in bytes. The measured values are the growth of the process's resident memory.
struct MemoryReport {
    std::string model;
    std::size_t parameters = 0;  ///< learnable values
    std::size_t worker = 0;
    std::size_t workerComputed = 0;  ///< parameters, gradient and momentum
    std::size_t slot = 0;            ///< activations and scratchpads of one thread
    std::size_t slotComputed = 0;
    int workers = 0;
    std::size_t peak = 0;  ///< Peak of the whole process while `workers` workers ran and exchanged.
};

/// How much other activity on the computer may have affected the measurements.
struct BackgroundLoad {
    double spread = 0.0;         ///< Timing jitter of a short fixed loop: median ÷ best − 1.
    double othersCores = 0.0;    ///< processor cores that other processes used, on average
    double stolenShare = 0.0;    ///< Fraction of the processor time that the hypervisor gave to other virtual machines.
    std::uint64_t switches = 0;  ///< Number of involuntary context switches of this process.
    double seconds = 0.0;
};

/// The results of all benchmarks.
struct BenchReport {
    bool isComplete = false;  ///< False if the benchmark was canceled; results that were not reached are empty.
    int threads = 0;
    std::string machine;
    std::string versions;
    std::vector<MultiplyAddRate> multiplyAdds;  ///< Ordered by vector width; empty if unknown for this processor.
    std::vector<StepTime> steps;
    std::vector<EvaluationTime> evaluations;
    std::vector<ExchangeThroughput> exchanges;
    std::optional<SimulatorThroughput> simulator;
    std::optional<GossipCost> gossip;
    std::vector<EvaluationCost> evaluationCosts;
    std::vector<ScalingReport> scaling;
    std::optional<MemoryReport> memory;
    BackgroundLoad quiet;
};

/// Called with the name of the current measurement and the completed fraction (0–1).
/// \return false to cancel
using BenchProgress = std::function<bool(const std::string& what, double share)>;

/// Options for runBenchmarks().
struct BenchOptions {
    int threads = 0;  ///< Threads for the live runs, or 0 for one per core.
    /// Measure only the training steps, which takes about 15 seconds instead of three or four minutes.
    bool stepsOnly = false;
};
/// Runs the benchmarks and blocks until they are finished or \p progress cancels them.
Result<BenchReport> runBenchmarks(const BenchOptions& options, const BenchProgress& progress);

}  // namespace gossip::bench

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/bench/engine/bench_case.h"
#include "tests/bench/engine/bench_session.h"

namespace gossip::bench {

// The individual measurements. Each returns early if the session is canceled.

Result<StepTime> measureStep(BenchSession& session, const RunSetup& setup, double seconds);
EvaluationTime measureEvaluation(BenchSession& session, const RunSetup& setup, double seconds);
ExchangeThroughput measureExchange(BenchSession& session, std::size_t bytes, double seconds);
SimulatorThroughput measureSimulator(BenchSession& session, double seconds);

/// Measures the throughput of a live run for about \p seconds, after its warm-up steps.
Result<ScalingRow> measureRun(BenchSession& session, const Scenario& scenario, const DatasetPtr& data, int threads,
                              double seconds);
Result<GossipCost> measureGossip(BenchSession& session, int threads, double seconds);
Result<EvaluationCost> measureEvaluationCost(BenchSession& session, int workers, int threads, double seconds);
Result<ScalingReport> measureScaling(BenchSession& session, const BenchCase& subject, int threads, double seconds);
/// Must be called first, because later the process reuses memory that earlier measurements have freed.
Result<MemoryReport> measureMemory(BenchSession& session, int threads);

}  // namespace gossip::bench

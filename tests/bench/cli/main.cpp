// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "engine/core/platform/process.h"
#include "engine/core/text/format.h"
#include "tests/bench/cli/bench_report.h"
#include "tests/bench/engine/bench.h"

#include <chrono>
#include <cstdio>

namespace gossip::cli {
namespace {

constexpr std::chrono::milliseconds kBenchRefreshInterval{500};

/// Shows benchmark progress on stderr: on a terminal as one line that is rewritten in place, otherwise as one line per
/// stage.
class ProgressPrinter {
public:
    bool operator()(const std::string& what, double share)
    {
        const auto now = std::chrono::steady_clock::now();
        const bool isNewStage = what != m_stage;
        if (isNewStage || (m_terminal && now - m_shown >= kBenchRefreshInterval)) {
            const std::string line = "Measuring (" + formatFixed(100.0 * share, 0) + " %): " + what;
            std::fputs(m_terminal ? ("\r" + line + "\x1b[K").c_str() : (line + "\n").c_str(), stderr);
            std::fflush(stderr);
            m_stage = what;
            m_shown = now;
        }
        return !stopRequested();
    }
    void finish() const
    {
        if (m_terminal) {
            std::fputs("\r\x1b[K", stderr);
        }
    }

private:
    bool m_terminal = isStderrTerminal();
    std::string m_stage;
    std::chrono::steady_clock::time_point m_shown;
};

int runBench(const bench::BenchOptions& options, bool json)
{
    installSignalHandlers();
    ProgressPrinter progress;
    const Result<bench::BenchReport> report = bench::runBenchmarks(options, std::ref(progress));
    progress.finish();
    if (!report) {
        return printDiagnostic(report.error().str(), kExitFailed);
    }
    return printOutput(json ? benchJson(*report) : benchText(*report));
}

}  // namespace
}  // namespace gossip::cli

int main(int argc, char** argv)
{
    using namespace gossip::cli;
    gossip::prepareProcess();
    CLI::App app("How fast this machine trains and exchanges, beside its limits (three or four minutes)",
                 "gossiplab-bench");
    gossip::bench::BenchOptions options;
    bool json = false;
    addThreadsOption(app, options.threads, "Threads of the live runs");
    app.add_flag("--steps-only", options.stepsOnly, "Only the training steps (a quarter of a minute)");
    app.add_flag("--json", json, "Print JSON: seconds, bytes, and rates per second");
    app.footer("The physical limit of a step is the time of a loop that multiplies and adds in registers.\n"
               "With ONEDNN_MAX_CPU_ISA=AVX2 in the environment, all is as on a processor without AVX-512.\n"
               "Ctrl-C prints what was measured so far.");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& stop) {
        return app.exit(stop) == 0 ? kExitDone : kExitBadInput;
    }
    return runBench(options, json);
}

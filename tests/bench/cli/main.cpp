// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "tests/bench/cli/bench_report.h"
#include "cli/signals.h"
#include "cli/terminal_format.h"

#include "tests/bench/engine/bench.h"

#include <chrono>
#include <cstdio>

namespace gossip::cli {
namespace {

constexpr std::chrono::milliseconds kBenchRefreshInterval{500};

/// Shows benchmark progress on stderr: on a terminal as one line that is rewritten in place, otherwise as one line per
/// stage.
class BenchProgress {
public:
    bool operator()(const std::string& what, double share)
    {
        const auto now = std::chrono::steady_clock::now();
        const bool isNewStage = what != m_stage;
        if (isNewStage || (m_terminal && now - m_shown >= kBenchRefreshInterval)) {
            const std::string line = "Measuring (" + formatDecimal(100.0 * share, 0) + " %): " + what;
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

}  // namespace

int benchCommand(const bench::BenchOptions& options, bool json)
{
    installSignalHandlers();
    BenchProgress progress;
    const Result<bench::BenchReport> report = bench::runBenchmarks(options, std::ref(progress));
    progress.finish();
    if (!report) {
        return printDiagnostic(report.error().str(), kExitFailed);
    }
    return printOutput(json ? benchJson(*report) : benchText(*report));
}

}  // namespace gossip::cli

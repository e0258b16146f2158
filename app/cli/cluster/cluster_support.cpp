// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/cluster/cluster_support.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "engine/core/text/format.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace gossip::cli {

bool notStopped()
{
    return !stopRequested();
}

Result<int> withConnectedAgent(const NodeAgentOptions& options,
                               const std::function<Result<std::string>(NodeAgent&)>& act)
{
    installSignalHandlers();
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(options);
    GOSSIP_TRY(agent);
    if (const Result<void> found = (*agent)->waitForNodes(notStopped); !found) {
        return printDiagnostic(found.error().str(), kExitFailed);
    }
    const Result<std::string> done = act(**agent);
    return done ? printOutput(*done) : printDiagnostic(done.error().str(), kExitBadInput);
}

std::string pcTable(const ClusterStatus& status)
{
    std::vector<TableRow> rows{{"PC", "State", "Address", "Workers", "Memory", "Exchanges", "Monitoring"}};
    std::string problems;
    for (const PcStatus& pc : status.pcs) {
        const PcMetrics& metrics = pc.metrics;
        TableRow& row = rows.emplace_back(
            TableRow{elided(pc.name), pcStateLabel(metrics.state).str(), pc.host, formatCount(pc.workers.size())});
        for (const std::uint64_t amount : {metrics.residentBytes, metrics.exchangeBytes, metrics.measuringBytes}) {
            row.push_back(pc.heardAgoS ? formatBytes(double(amount)) : "-");
        }
        problems += metrics.refused.empty() ? "" : pc.name + " refused: " + formatRejections(metrics) + "\n";
        problems += metrics.problem.text.empty() ? "" : metrics.problem.str() + "\n";
    }
    for (const LocalizedText& problem : status.problems) {
        problems += problem.str() + "\n";
    }
    return tableText(rows, 3) + problems;
}

}  // namespace gossip::cli

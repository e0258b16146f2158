// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/cluster_support.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"

#include <gossip/core/format.h>
#include <gossip/run_store/cluster_result_text.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace gossip::cli {

bool notStopped()
{
    return !stopRequested();
}

int withConnectedAgent(const NodeAgentOptions& options, const std::function<Result<std::string>(NodeAgent&)>& act)
{
    installSignalHandlers();
    const Result<std::unique_ptr<NodeAgent>> agent = NodeAgent::open(options);
    if (!agent) {
        return printDiagnostic(agent.error().str(), kExitBadInput);
    }
    if (const Result<void> found = (*agent)->waitForNodes(notStopped); !found) {
        return printDiagnostic(found.error().str(), kExitFailed);
    }
    const Result<std::string> done = act(**agent);
    return done ? printOutput(*done) : printDiagnostic(done.error().str(), kExitBadInput);
}

std::string pcTable(const ClusterStatus& status)
{
    int addressWidth = 16;  // Enough for IPv4.
    for (const PcStatus& pc : status.pcs) {
        addressWidth = std::max(addressWidth, int(pcAddressLabel(pc).str().size()) + 1);
    }
    int nameWidth = 16;
    for (const PcStatus& pc : status.pcs) {
        nameWidth = std::max(nameWidth, displayWidth(elided(pc.name)));
    }
    std::string text = padded("PC", nameWidth) + " State             " + padded("Address", addressWidth) +
                       " Workers     Memory  Exchanges  Measuring  Refused\n";
    std::string problems;
    for (const PcStatus& pc : status.pcs) {
        const PcMetrics& metrics = pc.metrics;
        text += padded(elided(pc.name), nameWidth) + " " + padded(pcStateLabel(metrics.state).str(), 18) +
                padded(pcAddressLabel(pc).str(), addressWidth) + padded(formatCount(pc.workers.size()), 8, true);
        for (const std::uint64_t amount : {metrics.residentBytes, metrics.exchangeBytes, metrics.measuringBytes}) {
            text += padded(pc.heardAgoS ? formatBytes(double(amount)) : "-", 11, true);
        }
        text += "  " + (metrics.refused.empty() ? "-" : formatRejections(metrics)) + "\n";
        problems += metrics.problem.text.empty() ? "" : metrics.problem.str() + "\n";
    }
    for (const LocalizedText& problem : status.problems) {
        problems += problem.str() + "\n";
    }
    return text + problems;
}

std::string siteTable(const ClusterResult& result)
{
    const ClusterResultText description = describeClusterResult(result);
    std::vector<std::vector<LocalizedText>> rows{description.header};
    rows.insert(rows.end(), description.rows.begin(), description.rows.end());
    std::vector<std::string> lines(rows.size());
    for (std::size_t column = 0; column < description.header.size(); ++column) {
        int width = 0;
        for (const std::vector<LocalizedText>& row : rows) {
            width = std::max(width, displayWidth(elided(row[column].str())));
        }
        for (std::size_t i = 0; i < rows.size(); ++i) {
            lines[i] += (column > 0 ? "  " : "") + padded(elided(rows[i][column].str()), width, column > 0);
        }
    }
    std::string text = description.warning ? wrapWithPrefix("Warning: ", description.warning->str()) + "\n" : "";
    text += description.title.str() + "\n";
    for (const std::string& line : lines) {
        text += line + "\n";
    }
    for (const LocalizedText& note : description.notes) {
        text += wrapWithPrefix("", note.str());
    }
    return text;
}

}  // namespace gossip::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/findings.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"

#include <algorithm>
#include <numeric>

namespace gossip::report {

namespace {

constexpr int kMaxMatrixReplicas = 65;           // 64 workers and a server; smaller cells would be illegible in print.
constexpr std::size_t kMaxExchangeMatrices = 6;  // Matrices shown side by side.

/// Returns the number of delivered messages, indexed by sender and receiver. The server has the last index.
std::vector<std::vector<std::uint64_t>> deliveredMessageCounts(const RunReportData& run, int replicas)
{
    const auto size = std::size_t(replicas);
    std::vector<std::vector<std::uint64_t>> counts(size, std::vector<std::uint64_t>(size));
    const int workers = run.scenario().workers.count;
    const auto indexOfReplica = [workers](int replica) { return replica == kServerReplica ? workers : replica; };
    for (const ExchangeRow& row : run.files.exchanges) {
        const int from = indexOfReplica(row.from);
        const int to = row.to == kAllPeers ? replicas : indexOfReplica(row.to);
        if (from < replicas && to < replicas) {
            counts[std::size_t(from)][std::size_t(to)] += row.delivered;
        }
    }
    return counts;
}

BusiestReplica findBusiestReplica(const std::vector<std::vector<std::uint64_t>>& counts, int workers)
{
    std::vector<std::uint64_t> handled(counts.size());
    std::uint64_t all = 0;
    for (std::size_t from = 0; from < counts.size(); ++from) {
        for (std::size_t to = 0; to < counts.size(); ++to) {
            handled[from] += counts[from][to];
            handled[to] += counts[from][to];
            all += counts[from][to];
        }
    }
    const auto most = std::max_element(handled.begin(), handled.end());
    const int replica = int(most - handled.begin());
    return {replica == workers ? kServerReplica : replica, all > 0 ? double(*most) / double(all) : 0.0};
}

HeatMap exchangeMatrixOf(const RunReportData& run, const std::vector<std::vector<std::uint64_t>>& counts)
{
    HeatMap matrix{.title = nameMessage(protocolLabel(run.scenario().protocol.id)),
                   .rowTitle = {GOSSIP_TEXT("From"), {}},
                   .columnTitle = {GOSSIP_TEXT("To"), {}},
                   .rowNames = {},
                   .columnNames = {},
                   .cells = {}};
    for (int replica = 0; replica < int(counts.size()); ++replica) {
        const bool isServer = replica == run.scenario().workers.count;
        matrix.rowNames.push_back(nameMessage(replicaName(run.scenario(), isServer ? kServerReplica : replica)));
    }
    fillWithCounts(matrix, counts, false);
    return matrix;
}

}  // namespace

Section exchangesSection(const std::vector<RunReportData>& runs)
{
    Section section{{GOSSIP_TEXT("Messages between workers"), {}}, {}};
    FigureRow figures;
    for (const RunReportData& run : runs) {
        const ProtocolInfo* protocol = findProtocol(run.scenario().protocol.id);
        const int workers = run.scenario().workers.count;
        const int replicas = workers + (protocol != nullptr && protocol->hasServer ? 1 : 0);
        if (run.files.exchanges.empty() || replicas > kMaxMatrixReplicas || replicas < 2 ||
            figures.figures.size() == kMaxExchangeMatrices) {
            continue;
        }
        std::vector<std::vector<std::uint64_t>> counts = deliveredMessageCounts(run, replicas);
        if (runs.size() == 1) {
            section.blocks.emplace_back(
                Paragraph{Paragraph::Kind::plain,
                          {describeBusiestReplica(findBusiestReplica(counts, workers), replicas, run.scenario())}});
        }
        figures.figures.emplace_back(exchangeMatrixOf(run, counts));
    }
    if (!figures.figures.empty()) {
        figures.note = {
            GOSSIP_TEXT(
                "Messages delivered from the worker in each row to the worker in each column. Darker means more."),
            {}};
        section.blocks.emplace_back(std::move(figures));
    }
    return section;
}

}  // namespace gossip::report

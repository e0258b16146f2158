// SPDX-License-Identifier: GPL-3.0-or-later
#include "network/network.h"

#include <algorithm>
#include <array>

namespace gossip {

namespace {

template <class Row>
auto countsOf(Row& row)
{
    return std::array{&row.sent, &row.delivered, &row.lost, &row.bytes};
}

}  // namespace

void Network::SerialResource::save(StateWriter& out) const
{
    out.number(freeS);
    out.number(busyS);
}

void Network::SerialResource::load(StateReader& in)
{
    freeS = in.number(0.0, kMaxTimeS);
    busyS = in.number(0.0, kMaxTimeS);
}

void Network::save(StateWriter& out) const
{
    out.section("network");
    const Lock lock(m_mutex);
    m_handling.save(out);
    for (const Node& node : m_nodes) {
        node.random.save(out);
        node.uplink.save(out);
        node.downlink.save(out);
        out.integer(node.bytes);
        out.integer(std::uint64_t(node.occupiedUntilS.size()));
        for (const double untilS : node.occupiedUntilS) {
            out.number(untilS);
        }
    }
    out.integer(std::uint64_t(m_serverDueS.size()));
    for (const double dueS : m_serverDueS) {
        out.number(dueS);
    }
    const std::vector<ExchangeRow> rows = countedRows();
    out.integer(std::uint64_t(rows.size()));
    for (const ExchangeRow& pair : rows) {
        out.integer(std::int32_t(pair.from));
        out.integer(std::int32_t(pair.to));
        for (const std::uint64_t* count : countsOf(pair)) {
            out.integer(*count);
        }
    }
    for (const std::uint64_t* count : countsOf(m_totals)) {
        out.integer(*count);
    }
}

void Network::load(StateReader& in)
{
    in.section("network");
    const Lock lock(m_mutex);
    const int nodes = int(m_nodes.size());
    m_handling.load(in);
    for (Node& node : m_nodes) {
        node.random.load(in);
        node.uplink.load(in);
        node.downlink.load(in);
        node.bytes = in.integer<std::uint64_t>();
        node.occupiedUntilS.resize(in.count(sizeof(double)));
        for (double& untilS : node.occupiedUntilS) {
            untilS = in.number(0.0, kMaxTimeS);
        }
    }
    m_serverDueS.resize(in.count(sizeof(double)));
    for (double& dueS : m_serverDueS) {
        dueS = in.number(0.0, kMaxTimeS);
    }
    m_byPair.clear();
    for (std::size_t left = in.count(2 * sizeof(std::int32_t)); left > 0 && !in.failed(); --left) {
        const int from = in.integer<std::int32_t>(0, nodes - 1);
        const int to = in.integer<std::int32_t>(kAllPeers, nodes - 1);
        for (std::uint64_t* count : countsOf(row(from, to))) {
            *count = in.integer<std::uint64_t>();
        }
    }
    for (std::uint64_t* count : countsOf(m_totals)) {
        *count = in.integer<std::uint64_t>();
    }
}

}  // namespace gossip

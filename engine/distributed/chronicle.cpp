// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/chronicle.h"

#include <gossip/catalogue.h>

#include <algorithm>

namespace gossip::distributed {

Result<std::shared_ptr<Chronicle>> Chronicle::of(std::uint64_t id, Charter charter)
{
    Result<Scenario> scenario = parseScenario(charter.scenario);
    if (!scenario) {
        return scenario.error();
    }
    // With a path another PC could make this one read any folder.
    if (id == 0 || scenario->clock != Clock::distributed || scenario->nodes.hosts.empty() ||
        !scenario->dataset.path.empty()) {
        return error(GOSSIP_TEXT("This is no run for several PCs."));
    }
    SharedRun run{id, std::move(*scenario), charter.isOnOwnData};
    return std::shared_ptr<Chronicle>(new Chronicle(std::move(charter), std::move(run)));
}

std::optional<int> Chronicle::hostNamed(const std::string& name) const
{
    const Groups& hosts = run.scenario.nodes.hosts;
    const auto found =
        std::find_if(hosts.begin(), hosts.end(), [&name](const auto& host) { return host.first == name; });
    return found == hosts.end() ? std::nullopt : std::optional(int(found - hosts.begin()));
}

std::vector<int> Chronicle::hostOf() const
{
    const Scenario& scenario = run.scenario;
    std::vector<int> hosts(std::size_t(scenario.workers.count) + 1, 0);
    for (std::size_t host = 0; host < scenario.nodes.hosts.size(); ++host) {
        for (const int node : scenario.nodes.hosts[host].second) {
            hosts[std::size_t(node == kServerNode ? scenario.workers.count : node)] = int(host);
        }
    }
    if (!findProtocol(scenario.protocol.id)->hasServer) {
        hosts.pop_back();
    }
    return hosts;
}

PcShare Chronicle::shareOf(int host) const
{
    PcShare share{{}, charter.isOnOwnData, charter.data.scaling, charter.data.samples};
    if (host != Placement::kObserver) {
        share.workers = run.scenario.nodes.hosts[std::size_t(host)].second;
        std::erase(share.workers, kServerNode);
    }
    return share;
}

Result<void> Chronicle::check(std::span<Fault> faults) const
{
    Scenario scenario = run.scenario;
    scenario.faults.assign(faults.begin(), faults.end());
    const Result<Scenario> checked = checkScenario(scenario);
    if (!checked) {
        return checked.error();
    }
    std::copy(checked->faults.begin(), checked->faults.end(), faults.begin());
    return {};
}

Result<std::uint64_t> Chronicle::give(double atS, Instruction what)
{
    Order order{transport::randomId(), atS, std::move(what)};
    if (const Lock lock(m_mutex); !m_orders.empty()) {
        order.after = m_orders.back().id;
    }
    const Result<void> added = add(order);
    return added ? Result<std::uint64_t>(order.id) : added.error();
}

Result<void> Chronicle::add(Order order)
{
    const Lock lock(m_mutex);
    if (m_ids.contains(order.id) || (order.after != 0 && !m_ids.contains(order.after))) {
        return {};
    }
    const Flow* flow = std::get_if<Flow>(&order.what);
    if (m_orders.size() >= kMostOrders + (flow && *flow >= Flow::stop ? kMostMembers : 0)) {
        return error(GOSSIP_TEXT("This run has had %1 commands and takes no more."), {std::to_string(kMostOrders)});
    }
    Result<void> checked;
    if (auto* timeline = std::get_if<std::vector<Fault>>(&order.what)) {
        checked = check(*timeline);
    } else if (auto* fault = std::get_if<Fault>(std::get_if<Wish>(&order.what))) {
        checked = check({fault, 1});
    }
    if (checked) {
        order.atS = std::clamp(order.atS, 0.0, kLatestS);
        m_ids.insert(order.id);
        m_digest += order.id;
        m_orders.push_back(std::move(order));
    }
    return checked;
}

Orders Chronicle::orders(std::size_t skipped) const
{
    const Lock lock(m_mutex);
    return {m_orders.begin() + std::ptrdiff_t(skipped), m_orders.end()};
}

bool Chronicle::isPaused() const
{
    const Lock lock(m_mutex);
    for (auto order = m_orders.rbegin(); order != m_orders.rend(); ++order) {
        if (const Flow* flow = std::get_if<Flow>(&order->what)) {
            return *flow == Flow::pause || *flow == Flow::step;
        }
    }
    return false;
}

std::uint64_t Chronicle::digest() const
{
    const Lock lock(m_mutex);
    return m_digest;
}

}  // namespace gossip::distributed

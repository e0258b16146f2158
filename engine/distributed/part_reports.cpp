// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/part.h"

#include "cluster/live_scheduler.h"
#include "exporters/event_texts.h"

#include <algorithm>

namespace gossip::distributed {

namespace {

constexpr double kDetailsEveryS = 0.1;
constexpr std::size_t kMostNews = 1024;  // of each kind in a report; they are only drawn
constexpr std::size_t kClocksKept = 16;

bool isTime(double seconds)
{
    return seconds >= 0.0 && seconds <= kLatestS;
}

/// All others every process logs by itself.
bool isOfAWorker(const Event& event)
{
    return event.worker && (event.kind == "rejoined" || event.kind == "diverged" || event.kind == "rejected" ||
                            (event.kind == "counted" && event.counted));
}

template <class Item>
void appendSome(std::vector<Item>& kept, const std::vector<Item>& more)
{
    kept.insert(kept.end(), more.begin(),
                more.begin() + std::ptrdiff_t(std::min(more.size(), kMostNews - kept.size())));
}

}  // namespace

// --- telling ---

void Part::pass(const RunNews& news)
{
    const Lock lock(m_mutex);
    for (const Record& record : news.records) {
        for (const WorkerRow& row : record.workers) {
            if (row.testAccuracy) {
                m_news.accuracies[row.worker] = *row.testAccuracy;
            }
        }
    }
    std::vector<Event> events;
    std::copy_if(news.events.begin(), news.events.end(), std::back_inserter(events),
                 [resumedS = m_resumedS](const Event& event) { return isOfAWorker(event) && event.timeS >= resumedS; });
    std::vector<MessageTrace> messages;  // by their senders, so that none arrives before it has left
    std::ranges::copy_if(news.messages, std::back_inserter(messages),
                         [this](const MessageTrace& trace) { return holds(m_role.host, trace.from); });
    if (!m_observers.empty()) {
        appendSome(m_news.events, events);
        appendSome(m_news.losses, news.losses);
        appendSome(m_news.messages, messages);
    }
}

Details Part::takeDetails()
{
    Details details = std::exchange(m_news, {});
    m_news.accuracies = details.accuracies;
    details.exchanges = cluster().network().exchanges();
    for (ExchangeRow& row : details.exchanges) {
        for (int* node : {&row.from, &row.to}) {
            *node = *node == kServerNode ? cluster().workers() : *node;
        }
    }
    details.bytesByNode = cluster().network().bytesByNode();
    details.rejected = cluster().rejectedCount();
    return details;
}

Report Part::ownReport() const
{
    Report report;
    report.phase = m_phase;
    report.nodes = cluster().directory().tell(m_run->scheduler.now());
    report.steps = cluster().directory().steps();
    report.timeS = m_run->scheduler.now();
    report.stampS = transport::steadyS();
    report.orders = m_chronicle->digest();
    report.cut = m_courier.cut;
    report.balance = m_balance;
    for (std::size_t host = 0; host < m_hosts.size(); ++host) {
        report.deafTo |= std::uint64_t(!m_hosts[host].isUp() && int(host) != m_role.host) << host;
    }
    return report;
}

/// To nodes with every heartbeat and when somebody has come or gone; to observers more often.
void Part::report(const std::map<ProcessId, transport::Contact>& contacts, bool isBeat)
{
    std::vector<bool> living(m_hostOf.size());
    for (std::size_t node = 0; node < living.size(); ++node) {
        living[node] = cluster().isHere(int(node)) && cluster().isLiving(int(node));
    }
    const bool isForAll = std::exchange(m_toldLiving, living) != living || isBeat;
    if (!isForAll && (m_observers.empty() || transport::steadyS() - m_detailedS < kDetailsEveryS)) {
        return;
    }
    Report told = ownReport();
    const auto send = [&](ProcessId to, const Partner& partner) REQUIRES(m_mutex) {
        told.echoS =
            partner.heardS > 0.0 ? std::optional(partner.report.stampS + told.stampS - partner.heardS) : std::nullopt;
        m_post.send(to, told);
    };
    for (const auto& [process, contact] : contacts) {
        if (const auto host = m_chronicle->hostNamed(contact.name);
            isForAll && contact.isNode && host && host != m_role.host) {
            send(process, m_hosts[std::size_t(*host)]);
        }
    }
    m_detailedS = told.stampS;
    told.details = takeDetails();
    for (const auto& [process, observer] : m_observers) {
        send(process, observer);
    }
}

// --- hearing ---

bool Part::isSound(int host, const Report& report) const
{
    using std::ranges::all_of;
    return isTime(report.timeS) && report.steps.size() == m_hostOf.size() &&
           all_of(report.steps, [](std::uint64_t steps) { return steps <= kMostSteps; }) &&
           all_of(report.nodes, [&](const NodeReport& node) { return holds(host, node.node); }) &&
           (!report.details || (isObserver() && isSound(host, *report.details)));
}

bool Part::isSound(int host, const Details& details) const
{
    using std::ranges::all_of;
    const int workers = m_chronicle->run.scenario.workers.count;
    const auto isNode = [this](int node) { return std::size_t(node) < m_hostOf.size(); };
    const auto isNamed = [&](int node) {
        return node == kServerNode ? isNode(workers) : isNode(node) && node < workers;
    };
    const auto isItsWorker = [&](int node) { return holds(host, node) && node < workers; };
    return details.bytesByNode.size() == m_hostOf.size() &&
           all_of(details.exchanges, [&](const ExchangeRow& row) { return holds(host, row.from) && isNode(row.to); }) &&
           all_of(
               details.accuracies,
               [&](const auto& each) { return isItsWorker(each.first) && each.second >= 0.0 && each.second <= 1.0; }) &&
           all_of(details.events,
                  [&](const Event& event) {
                      return isOfAWorker(event) && isNamed(*event.worker) && isNamed(event.from.value_or(0));
                  }) &&
           all_of(details.losses,
                  [&](const LossSample& step) {
                      return isItsWorker(step.worker) && isTime(step.timeS) && isTime(step.beganS);
                  }) &&
           all_of(details.messages, [&](const MessageTrace& trace) {
               return isNode(trace.from) && isNode(trace.to) && isTime(trace.sentS) && isTime(trace.arrivesS);
           });
}

void Part::hear(int number, ProcessId from, const Report& report)
{
    Partner& host = m_hosts[std::size_t(number)];
    if (host.process == from && report.stampS < host.report.stampS) {
        return;  // overtaken
    }
    if (host.isUp() && (host.process != from || report.phase == Phase::left)) {
        change(number, PcState::silent);
    }
    if (report.phase == Phase::left) {
        return;
    }
    host.process = from;
    host.heardS = transport::steadyS();
    host.report = report;
    keepTime(host);
    if (!host.isUp()) {
        change(number, PcState::running);
    }
    inTurn([&report](const Courier::Turn& turn) {
        for (const NodeReport& node : report.nodes) {
            turn.cluster.directory().hear(node, report.deafTo, turn.nowS);
        }
        for (std::size_t node = 0; node < report.steps.size(); ++node) {
            turn.cluster.directory().hearSteps(int(node), report.steps[node], turn.nowS);
        }
    });
    if (report.details) {
        count(host, *report.details);
        retell(*report.details);
    }
}

/// Nobody's clock stays behind what another's has shown; but orders come first, each at its own time.
bool Part::catchUpWith(const Report& report)
{
    obeyOrders();
    const bool may =
        report.orders == m_chronicle->digest() && isTime(report.timeS) && m_run->scheduler.end() == ClusterEnd::none;
    if (may) {
        m_run->scheduler.catchUp(report.timeS);
    }
    return may;
}

void Part::keepTime(Partner& host)
{
    const Report& report = host.report;
    if (catchUpWith(report) && report.echoS && report.phase == Phase::running && m_phase == Phase::running) {
        const double oneWayS = std::abs(host.heardS - *report.echoS) / 2;
        host.clocks.emplace_back(oneWayS, report.timeS + oneWayS - m_run->scheduler.now());
        if (host.clocks.size() > kClocksKept) {
            host.clocks.pop_front();
        }
    }
}

void Part::count(Partner& host, const Details& details)
{
    if (std::exchange(host.countedOf, host.process) != host.process && host.counted) {
        host.counted = details;  // a successor's first: what it has from a checkpoint is counted already
    }
    Details before = std::exchange(host.counted, details).value_or(Details());
    before.bytesByNode.resize(details.bytesByNode.size());
    std::map<std::pair<int, int>, ExchangeRow> rows;
    for (const ExchangeRow& row : before.exchanges) {
        rows[{row.from, row.to}] = row;
    }
    Network& network = cluster().network();
    for (const ExchangeRow& now : details.exchanges) {
        const ExchangeRow& was = rows[{now.from, now.to}];
        network.add({now.from, now.to, now.sent - was.sent, now.delivered - was.delivered, now.lost - was.lost,
                     now.bytes - was.bytes});
    }
    for (std::size_t node = 0; node < details.bytesByNode.size(); ++node) {
        network.addBytes(int(node), details.bytesByNode[node] - before.bytesByNode[node]);
    }
}

void Part::retell(const Details& details)
{
    ClusterListener& listener = m_run->listener;
    const double nowS = m_run->scheduler.now();  // as it is heard, so that events stay in order
    for (const Event& event : details.events) {
        listener.onEvent(event.counted ? exporters::eventOfCount(nowS, *event.worker, *event.counted)
                                       : exporters::eventOfWorker(nowS, event.kind, *event.worker, event.from));
    }
    for (const LossSample& sample : details.losses) {
        listener.onLoss(sample);
    }
    for (const MessageTrace& trace : details.messages) {
        listener.onMessage(trace);
    }
}

}  // namespace gossip::distributed

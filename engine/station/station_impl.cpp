// SPDX-License-Identifier: GPL-3.0-or-later
#include "station/station_impl.h"

#include "core/machine.h"

#include <gossip/text.h>
#include <gossip/utf8.h>

#include <algorithm>

namespace gossip {

using namespace distributed;
using transport::steadyS;

namespace {

/// Others' texts are shown to people: none may be endless, or command a terminal.
void tame(std::string& text)
{
    constexpr std::size_t kLongestTold = 1000;
    text = shortened(text.substr(0, validUtf8(text)), kLongestTold);
}

void tame(Message& message)
{
    tame(message.text);
    std::ranges::for_each(message.arguments, [](std::string& each) { tame(each); });
}

void tame(PcFigures& figures)
{
    constexpr std::size_t kMostKinds = 16;
    tame(figures.problem);
    for (const auto& [why, count] : std::exchange(figures.refused, {})) {
        if (std::string told = why; figures.refused.size() < kMostKinds) {
            tame(told);
            figures.refused[told] = count;
        }
    }
}

bool isOfAController(std::uint64_t run, Charter charter, const transport::MemberList& list)
{
    const std::string signature = std::exchange(charter.signature, {});
    const std::string content = write({run, charter});
    return std::ranges::any_of(list.members, [&](const transport::Member& each) {
        return each.roles.controller && !each.isShutOut() && transport::isSigned(content, signature, each.verifier);
    });
}

}  // namespace

Station::Impl::Impl(std::shared_ptr<transport::Mesh> mesh)
    : m_mesh(std::move(mesh)),
      m_self(m_mesh->self()),
      m_cluster(m_mesh->list().cluster),
      m_signer(m_mesh->signer()),
      m_members(m_mesh->list().members)
{
    m_thread = std::jthread([this](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            turn();
        }
    });
}

Station::Impl::~Impl()
{
    m_thread = {};
    if (m_part) {
        m_part->abandon();
    }
    m_mesh->close();  // an ended run may be kept for long
}

void Station::Impl::turn()
{
    constexpr double kTurnS = 0.02;
    const std::vector<transport::Mesh::Arrival> arrivals = m_mesh->receive(kTurnS);
    const Lock lock(m_mutex);
    const std::size_t known = std::exchange(m_contacts, m_mesh->contacts()).size();
    for (const auto& [from, letter] : arrivals) {
        if (const Refusal why = m_contacts.contains(from.process) ? take(from, letter) : nullptr) {
            ++m_mesh->refused[why];
        }
    }
    if (const Orders fresh = m_chronicle ? m_chronicle->orders(m_ordersSent) : Orders(); !fresh.empty()) {
        m_ordersSent += fresh.size();
        for (const auto& [process, contact] : m_contacts) {  // nodes are told by the controller, observers by nodes
            if (m_mesh->port() != 0 ? !contact.isNode : m_self.roles.controller) {
                send(process, m_chronicle, fresh);
            }
        }
    }
    if (m_proposer != 0 && !m_answers.empty()) {
        send(std::exchange(m_proposer, 0), m_proposal, m_answers.begin()->second.second);
    }
    if (m_part) {
        m_part->tick(m_contacts);
        m_mesh->largestBody = std::max(m_mesh->largestBody, m_part->largestBody());
    }
    if (steadyS() - m_beatS >= transport::Mesh::kHeartbeatS || m_contacts.size() > known) {
        beat();
    }
}

void Station::Impl::send(ProcessId to, const ChroniclePtr& about, Text text)
{
    Post{*m_mesh, about ? about->run.id : 0}.send(to, std::move(text));
}

void Station::Impl::tellSoon()
{
    m_beatS = 0.0;
    m_mesh->wake();
}

void Station::Impl::beat()
{
    m_beatS = steadyS();
    m_mesh->silentS = spec().silentS;
    m_members = m_mesh->list().members;
    m_otherVersions = m_mesh->otherVersions;
    m_closedDoors = m_mesh->closedDoors();
    m_own.figures.residentBytes = platform::processUse().residentBytes;
    m_own.figures.refused = m_mesh->refused;
    std::erase_if(m_own.figures.refused, [](const auto& each) { return each.second == 0; });
    m_own.orders = m_chronicle ? m_chronicle->digest() : 0;
    if (m_part) {
        m_part->describe(m_own);
        (void)pcs();  // which it keeps for the run folder
    }
    for (const auto& [process, contact] : m_contacts) {
        if (m_proposal && m_mesh->port() == 0 && m_proposal->hostNamed(contact.name)) {
            send(process, m_proposal, m_proposal->charter);
        }
        if (steadyS() < m_announcesUntilS && m_nodes.contains(contact.name)) {
            bringUpToDate(m_nodes.at(contact.name));
        }
        send(process, m_chronicle, m_own);
    }
}

Refusal Station::Impl::take(const transport::Contact& from, const transport::Letter& letter)
{
    const std::optional<Head> head = readHead(letter.head);
    if (!head) {
        return kMalformed;
    }
    const auto* presence = std::get_if<Presence>(&head->text);
    if (const auto seat = m_nodes.find(from.name);
        from.isNode && seat != m_nodes.end() && isThere(seat->second) && seat->second.contact.process != from.process) {
        if (presence) {
            send(from.process, {}, Taken());
        }
        return "worker-taken";
    }
    const bool commands = from.isNode || from.roles.controller;  // nodes pass on what controllers have said
    if (presence) {
        hear({from, head->run, *presence, steadyS()});
    } else if (const auto* charter = std::get_if<Charter>(&head->text)) {
        return commands ? read(from, head->run, *charter) : kNotAllowed;
    } else if (const auto* orders = std::get_if<Orders>(&head->text)) {
        return !commands ? kNotAllowed : isNewest(head->run) ? read(*orders) : nullptr;
    } else if (const auto* answer = std::get_if<distributed::Answer>(&head->text)) {
        if (from.isNode && m_mesh->port() == 0 && m_proposal && m_proposal->run.id == head->run) {
            m_answers[from.name] = {from.process, *answer};
            if (auto* problem = std::get_if<Message>(&m_answers[from.name].second.factsOrProblem)) {
                tame(*problem);
            }
        }
    } else if (std::holds_alternative<Taken>(head->text)) {
        m_takenUntilS = steadyS() + spec().silentS;
    } else if (m_part && isNewest(head->run)) {
        return m_part->take(from, head->text, letter.body);
    } else if (!isNewest(head->run) && std::holds_alternative<Dispatch>(head->text)) {
        return "other-scenario";
    }
    return nullptr;
}

void Station::Impl::hear(const Heard& other)
{
    if (other.contact.isNode && m_mesh->port() != 0 && other.contact.name == m_self.name) {
        m_takenUntilS = steadyS() + spec().silentS;
        return;
    }
    if (other.contact.isNode) {
        tame((m_nodes[other.contact.name] = other).presence.figures);
    }
    bringUpToDate(other);
}

void Station::Impl::bringUpToDate(const Heard& other)
{
    if (!m_chronicle || (m_mesh->port() == 0 && !m_self.roles.controller)) {
        return;
    }
    // A node that was started anew must not begin a run that is over; one that is still in an older run must leave it.
    const bool isOfUse = !other.contact.isNode || m_own.figures.state == PcState::running ||
                         other.presence.figures.state == PcState::running || steadyS() < m_announcesUntilS;
    const bool lacksIt =
        isOfUse && std::pair(other.presence.serial, other.run) < std::pair(m_own.serial, m_chronicle->run.id);
    if (lacksIt) {
        send(other.contact.process, m_chronicle, m_chronicle->charter);
    }
    if (lacksIt || (isNewest(other.run) && other.presence.orders != m_chronicle->digest())) {
        send(other.contact.process, m_chronicle, m_chronicle->orders());
    }
}

Refusal Station::Impl::read(const transport::Contact& from, std::uint64_t run, const Charter& charter)
{
    const bool isProposal = charter.founders.empty();
    if (isProposal ? !from.roles.controller || m_mesh->port() == 0 : !isOfAController(run, charter, m_mesh->list())) {
        return kNotAllowed;
    }
    if (isProposal && m_proposal && m_proposal->run.id == run) {
        m_proposer = from.process;
        return nullptr;
    }
    const Result<ChroniclePtr> chronicle = Chronicle::of(run, charter);
    if (!chronicle) {
        return "other-scenario";
    }
    if (!isProposal) {
        replace(*chronicle);
    } else if (m_proposer == 0) {  // else it will be asked again
        m_proposal = *chronicle;
        m_proposer = from.process;
        m_answers.clear();
    }
    return nullptr;
}

Refusal Station::Impl::read(const Orders& orders)
{
    Chronicle& chronicle = *m_chronicle;
    return std::ranges::all_of(orders, [&](const Order& order) { return bool(chronicle.add(order)); }) ? nullptr
                                                                                                       : kMalformed;
}

void Station::Impl::replace(const ChroniclePtr& chronicle)
{
    if (m_chronicle &&
        std::pair(chronicle->charter.serial, chronicle->run.id) <= std::pair(m_own.serial, m_chronicle->run.id)) {
        return;
    }
    if (m_part) {
        std::exchange(m_part, nullptr)->abandon();
    }
    m_chronicle = chronicle;
    m_ordersSent = 0;
    m_own = {{}, chronicle->charter.serial};
    m_own.figures.state = PcState::preparing;
    tellSoon();
}

// --- for other threads ---

std::vector<PcStatus> Station::Impl::pcs() const
{
    std::map<std::string, PcStatus> byName;  // who was invited again stands once
    for (const transport::Member& member : m_members) {
        if (!member.roles.worker) {
            continue;
        }
        PcStatus& pc = byName[member.name] = {};
        pc.name = member.name;
        if (const auto found = m_nodes.find(member.name); found != m_nodes.end()) {
            pc.host = found->second.contact.host;
            pc.figures = found->second.presence.figures;
            pc.heardAgoS = steadyS() - found->second.atS;
            if (!isThere(found->second)) {
                pc.figures.state = *pc.heardAgoS > spec().deadAfterS ? PcState::dead : PcState::silent;
            }
        } else if (m_mesh->port() != 0 && member.key == m_self.key) {
            pc.figures = m_own.figures;
        } else if (m_chronicle && m_chronicle->charter.founders.contains(member.name)) {
            pc.figures.state = PcState::silent;  // others have seen it
        }
        pc.figures.state = member.isShutOut() ? PcState::revoked : pc.figures.state;
        if (const std::optional<int> host = m_chronicle ? m_chronicle->hostNamed(pc.name) : std::nullopt) {
            pc.workers = m_chronicle->run.scenario.nodes.hosts[std::size_t(*host)].second;
        }
    }
    std::vector<PcStatus> all;
    std::ranges::transform(byName, std::back_inserter(all), [](const auto& each) { return each.second; });
    if (m_part) {
        m_part->complete(all);
    }
    return all;
}

ClusterStatus Station::Impl::status() const
{
    const Lock lock(m_mutex);
    ClusterStatus status{m_cluster, m_self.name, m_self.roles, m_mesh->port(), pcs(), {}, {}};
    if (m_chronicle) {
        status.run = m_chronicle->run;
    }
    status.isRunning = m_chronicle && std::ranges::any_of(status.pcs, [](const PcStatus& pc) {
                           return pc.figures.state == PcState::running || pc.figures.state == PcState::preparing;
                       });
    if (status.isRunning && m_chronicle->isPaused()) {
        status.problems.push_back(
            {GOSSIP_TEXT("The run is paused. Let it go on in the window, or by gossiplab-cli control resume."), {}});
    }
    if (m_mesh->port() == 0 && !status.isRunning && m_part && m_part->phase() == Phase::running) {
        status.problems.push_back(
            {GOSSIP_TEXT(
                 "No PC that answers is in the run any more. Start their nodes with --resume, or end the recording."),
             {}});
    }
    if (!m_closedDoors.ofMembers.empty()) {
        status.problems.push_back(
            {GOSSIP_TEXT(
                 "%1 is not let in at %2: it was revoked, or its time is over. Ask the owner for a new invitation."),
             {m_self.name, namedList(m_closedDoors.ofMembers)}});
    }
    if (!m_closedDoors.ofOthers.empty()) {
        status.problems.push_back({GOSSIP_TEXT("What answers at %1 is no member of %2: it was shut out, or is of "
                                               "another cluster. Check the address and the member file."),
                                   {namedList(m_closedDoors.ofOthers), m_cluster}});
    }
    if (steadyS() < m_takenUntilS) {
        status.problems.push_back({GOSSIP_TEXT("Two nodes use the member file of %1, and only the first counts. Each "
                                               "PC needs an invitation of its own."),
                                   {m_self.name}});
    }
    for (const auto& [name, version] : m_otherVersions) {
        status.problems.push_back(
            {GOSSIP_TEXT("%1 sends messages of version %2, %3 of version %4. Install the same Gossip Lab on all PCs."),
             {name, version, m_self.name, transport::wireVersion()}});
    }
    return status;
}

Station::Impl::ChroniclePtr Station::Impl::chronicle() const
{
    const Lock lock(m_mutex);
    return m_chronicle;
}

void Station::Impl::adopt(const ChroniclePtr& chronicle, bool announces)
{
    const Lock lock(m_mutex);
    replace(chronicle);
    m_announcesUntilS = announces ? steadyS() + spec().silentS : 0.0;
}

bool Station::Impl::isInStep() const
{
    const Lock lock(m_mutex);
    bool isSo = true;
    for (const auto& [name, node] : m_nodes) {
        const bool isBehind = node.presence.serial < m_own.serial && steadyS() >= m_announcesUntilS;  // and stays so
        const bool agrees =
            m_chronicle ? isNewest(node.run) && node.presence.orders == m_chronicle->digest() : node.run == 0;
        isSo = isSo && (!isThere(node) || isBehind || agrees);
    }
    return isSo;
}

double Station::Impl::runTimeS() const
{
    const Lock lock(m_mutex);
    double timeS = 0.0;
    for (const auto& [name, node] : m_nodes) {
        if (isThere(node) && isNewest(node.run)) {
            timeS = std::max(timeS, node.presence.timeS + steadyS() - node.atS);
        }
    }
    return timeS;
}

/// By the calendar, so that it is also above those of runs that only absent PCs know.
std::uint64_t Station::Impl::nextSerial() const
{
    const Lock lock(m_mutex);
    return std::max(m_own.serial + 1, std::uint64_t(1e3 * transport::calendarS()));
}

std::shared_ptr<Part> Station::Impl::partIn(const ChroniclePtr& chronicle, int host, bool controls)
{
    auto part = std::make_shared<Part>(m_mesh, chronicle, Part::Role{m_mesh->process(), host, controls});
    const Lock lock(m_mutex);
    if (const std::shared_ptr<Part> spare = chronicle == m_chronicle ? std::exchange(m_part, part) : part) {
        spare->abandon();
    }
    tellSoon();
    return part;
}

Charter Station::Impl::withSignature(std::uint64_t run, Charter charter) const
{
    charter.signature = m_signer.sign(write({run, charter}));
    return charter;
}

void Station::Impl::propose(ChroniclePtr proposal)
{
    const Lock lock(m_mutex);
    m_proposal = std::move(proposal);
    m_answers.clear();
    tellSoon();
}

Station::Impl::Answers Station::Impl::answers() const
{
    const Lock lock(m_mutex);
    return m_answers;
}

Station::Impl::ChroniclePtr Station::Impl::proposal() const
{
    const Lock lock(m_mutex);
    return m_answers.empty() ? m_proposal : nullptr;
}

void Station::Impl::answer(distributed::Answer answer)
{
    const Lock lock(m_mutex);
    m_answers[m_self.name] = {m_mesh->process(), std::move(answer)};
}

void Station::Impl::setState(PcState state, Message problem)
{
    const Lock lock(m_mutex);
    m_own.figures.state = state;
    m_own.figures.problem = std::move(problem);
    tellSoon();
}

}  // namespace gossip

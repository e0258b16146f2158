// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/station.h>

#include "distributed/agreement.h"
#include "scenario/compound_values.h"
#include "station/station_impl.h"

#include <gossip/process.h>
#include <gossip/text.h>

#include <algorithm>
#include <limits>

namespace gossip {

using namespace distributed;

namespace {

constexpr double kPatienceS = 5.0;

/// Fails when \p goesOn says no. \return false: the time is over
Result<bool> waitUntil(const std::function<bool()>& isDone, const GoesOn& goesOn, double longestS = kPatienceS)
{
    const double untilS = transport::steadyS() + longestS;
    while (!isDone()) {
        if (!goesOn()) {
            return error(GOSSIP_TEXT("Waiting for the other PCs was given up."));
        }
        if (transport::steadyS() > untilS) {
            return false;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return true;
}

Result<void> waitForAgreement(const Station::Impl& station, const GoesOn& goesOn)
{
    const Result<bool> agreed = waitUntil([&] { return station.isInStep(); }, goesOn);
    return !agreed ? agreed.error()
           : *agreed
               ? Result<void>()
               : error(GOSSIP_TEXT(
                     "Not all PCs have confirmed in time. They pass it on among themselves; look at how they stand."));
}

Error lacksRole(const std::string& name, const std::string& role)
{
    return error(GOSSIP_TEXT("%1 was invited without the role %2. Use another member file."), {name, role});
}

Error noRun()
{
    return error(GOSSIP_TEXT("No run is going on on these PCs."));
}

Error nobodyThere(const ClusterStatus& status)
{
    return status.problems.empty() ? error(GOSSIP_TEXT("No node of %1 answers. Is gossiplab-cli node running, and port "
                                                       "%2 open? Beyond one LAN, give the address of a node."),
                                           {status.name, std::to_string(kClusterPort)})
                                   : Error{status.problems.front()};
}

std::vector<std::string> invited(const ClusterStatus& status)
{
    std::vector<std::string> names;
    for (const PcStatus& pc : status.pcs) {
        if (pc.figures.state != PcState::revoked) {
            names.push_back(pc.name);
        }
    }
    return names;
}

/// The hosts that are there; fails when they are too few.
Result<std::vector<std::string>> foundersOf(const NodesSpec& nodes, const ClusterStatus& status)
{
    const std::vector<std::string> present = status.present();
    std::vector<std::string> there;
    std::vector<std::string> missing;
    for (const auto& [name, workers] : nodes.hosts) {
        (std::ranges::count(present, name) > 0 ? there : missing).push_back(name);
    }
    if (present.empty()) {
        return nobodyThere(status);
    }
    if (!missing.empty() && (nodes.minPeers == 0 || int(there.size()) < nodes.minPeers)) {
        return error(
            GOSSIP_TEXT(
                "Not there: %1. Start their nodes, change nodes.hosts, or let them come later by nodes.min_peers."),
            {namedList(missing)});
    }
    return there;
}

Result<Station::Impl::Answers> answersTo(const Station::Impl::ChroniclePtr& proposal, Station::Impl& station,
                                         const GoesOn& goesOn)
{
    Result<std::vector<std::string>> founders = std::vector<std::string>();
    Station::Impl::Answers answers;
    const auto isAnswered = [&] {
        founders = foundersOf(proposal->run.scenario.nodes, station.status());
        answers = station.answers();
        return !founders || std::ranges::all_of(*founders, [&](const auto& name) { return answers.contains(name); });
    };
    station.propose(proposal);
    const Result<bool> waited = waitUntil(isAnswered, goesOn, std::numeric_limits<double>::infinity());
    station.propose(nullptr);
    return !waited ? waited.error() : !founders ? founders.error() : Result<Station::Impl::Answers>(answers);
}

Result<Charter> agreed(Charter charter, const Station::Impl::Answers& answers)
{
    std::vector<DataFacts> all;
    for (const auto& [name, answer] : answers) {
        if (const auto* problem = std::get_if<Message>(&answer.second.factsOrProblem)) {
            return Error{*problem};
        }
        all.push_back(std::get<DataFacts>(answer.second.factsOrProblem));
        if (Result<void> fits = checkFit(name, all.back(), answers.begin()->first, all.front(), charter.isOnOwnData);
            !fits) {
            return fits.error();
        }
        charter.founders[name] = answer.first;
    }
    all.resize(charter.isOnOwnData ? all.size() : 1);  // a shipped set is the same on all
    charter.data = pooled(all);
    return charter;
}

Result<void> command(Station::Impl& station, Instruction what, const GoesOn& goesOn)
{
    const ClusterStatus status = station.status();
    if (!status.roles.controller || !status.isRunning) {
        return status.roles.controller ? noRun() : lacksRole(status.self, "controller");
    }
    const Result<std::uint64_t> given = station.chronicle()->give(station.runTimeS(), std::move(what));
    return given ? waitForAgreement(station, goesOn) : given.error();
}

}  // namespace

Result<DataFacts> examine(const Chronicle& chronicle, const std::string& name, int host, DatasetPtr dataset)
{
    const Charter& charter = chronicle.charter;
    const Result<RunSetup> setup = prepareRun(chronicle.run.scenario, std::move(dataset), 1, {},
                                              PcShare{chronicle.shareOf(host).workers, charter.isOnOwnData});
    if (!setup) {
        return error(GOSSIP_TEXT("%1: %2"), {name, setup.error().str()});
    }
    DataFacts facts = setup->data ? factsOf(*setup->data->dataset) : DataFacts();
    facts.layout = host == Placement::kObserver ? charter.data.layout : Codec(setup->effective, setup->net).layout();
    const Result<void> fits = charter.founders.empty() ? Result<void>()
                                                       : checkFit(name, facts, charter.founders.begin()->first,
                                                                  charter.data, charter.isOnOwnData);
    return fits ? Result<DataFacts>(facts) : fits.error();
}

Station::Station(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Station::~Station() = default;

Result<std::unique_ptr<Station>> Station::open(const StationOptions& options)
{
    constexpr int kThreads = 6;  // ZeroMQ ends the process where it is refused one
    if (Result<void> enough = needThreads(kThreads); !enough) {
        return enough.error();
    }
    auto mesh =
        transport::Mesh::open({options.memberFile, options.port, options.peers, options.beacon, options.interface});
    if (!mesh) {
        return mesh.error();
    }
    if (options.port && !(*mesh)->self().roles.worker) {
        return lacksRole((*mesh)->self().name, "worker");
    }
    return std::unique_ptr<Station>(new Station(std::make_unique<Impl>(std::move(*mesh))));
}

ClusterStatus Station::status() const
{
    return m_impl->status();
}

Result<void> Station::lookAround(const GoesOn& goesOn)
{
    constexpr double kForTheRestS = 1.5;
    const auto allAreThere = [this] {
        const ClusterStatus now = status();
        return now.present() == invited(now);
    };
    const Result<bool> found = waitUntil([this] { return !status().present().empty(); }, goesOn);
    if (!found || !*found) {
        return found ? nobodyThere(status()) : found.error();
    }
    (void)waitUntil([this] { return m_impl->isInStep(); }, goesOn);
    const Result<bool> waited = waitUntil(allAreThere, goesOn, kForTheRestS);
    return waited ? Result<void>() : waited.error();
}

Result<void> Station::start(const Scenario& scenario, const GoesOn& goesOn)
{
    const ClusterStatus now = status();
    if (!now.roles.controller || now.present().empty()) {
        return now.roles.controller ? nobodyThere(now) : lacksRole(now.self, "controller");
    }
    const Result<Scenario> sent = spread(scenario, scenario.nodes.minPeers > 0 ? invited(now) : now.present());
    if (!sent) {
        return sent.error();
    }
    const std::uint64_t id = transport::randomId();
    const Charter proposed{m_impl->nextSerial(), toJson(*sent),
                           scenario.workload == Workload::training && !scenario.dataset.path.empty()};
    const auto proposal = Chronicle::of(id, proposed);
    const auto answers = proposal ? answersTo(*proposal, *m_impl, goesOn) : proposal.error();
    const auto charter = answers ? agreed(proposed, *answers) : answers.error();
    if (!charter) {
        return charter.error();
    }
    m_impl->adopt(*Chronicle::of(id, m_impl->withSignature(id, *charter)), true);
    return waitForAgreement(*m_impl, [] { return true; });  // it has begun, whoever gives up now
}

Result<void> Station::stop(const GoesOn& goesOn)
{
    Result<void> heard = command(*m_impl, Flow::stop, goesOn);
    if (heard) {
        (void)waitUntil([this] { return !status().isRunning; }, goesOn);
    }
    return heard;
}

Result<void> Station::resume(const GoesOn& goesOn)
{
    return command(*m_impl, Flow::resume, goesOn);
}

Result<void> Station::disturb(const std::string& fault, const GoesOn& goesOn)
{
    const Impl::ChroniclePtr chronicle = m_impl->chronicle();
    Result<scenario::Json> json = chronicle ? scenario::parseText(fault) : noRun();
    if (json && json->is_object()) {
        (*json)["at_s"] = 0;
    }
    const auto read =
        json ? scenario::readFaults(scenario::Json::array({*json}), "faults", chronicle->run.scenario.workers)
             : json.error();
    return read ? command(*m_impl, read->front(), goesOn) : read.error();
}

Result<std::unique_ptr<Run>> Station::observe(DatasetPtr dataset, const std::string& dataPath, RunOptions options)
{
    const ClusterStatus now = status();
    const Impl::ChroniclePtr chronicle = m_impl->chronicle();
    if (!now.roles.observer || !chronicle) {
        return now.roles.observer ? noRun() : lacksRole(now.self, "observer");
    }
    if (const Result<DataFacts> fits = examine(*chronicle, now.self, Placement::kObserver, dataset); !fits) {
        return fits.error();
    }
    Scenario scenario = chronicle->run.scenario;
    scenario.dataset.path = dataPath;
    options.waitWhenStalled = true;
    options.keepsState = false;
    options.part = m_impl->partIn(chronicle, Placement::kObserver, now.roles.controller);
    Result<std::unique_ptr<Run>> run = Run::start(scenario, std::move(dataset), options);
    // Until the nodes have reported, all workers would be shown as crashed.
    (void)waitUntil([&] { return !run || options.part->phase() != Phase::waiting; }, [] { return true; });
    return run;
}

}  // namespace gossip

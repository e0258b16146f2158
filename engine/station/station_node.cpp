// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/station.h>

#include "core/files.h"
#include "core/folder_lock.h"
#include "core/handles.h"
#include "station/station_impl.h"
#include "transport/form.h"

#include <gossip/export.h>

#include <filesystem>
#include <set>

namespace gossip {

using namespace distributed;

namespace {

namespace fs = std::filesystem;

/// The name of its folder, and its charter and orders as letters.
using KeptRun = std::tuple<std::string, std::string, std::string>;

/// Answers proposals, and takes part in the newest run.
class NodeService {
public:
    NodeService(Station::Impl& station, const NodeOptions& options)
        : m_station(station),
          m_options(options),
          m_name(station.status().self)
    {}

    /// Makes the run that it was in last the newest.
    Result<void> recall();
    void turn();
    void leave();

private:
    using ChroniclePtr = Station::Impl::ChroniclePtr;

    [[nodiscard]] Scenario scenarioHere(const Chronicle& chronicle) const;
    Result<DataFacts> prepare(const Chronicle& chronicle);
    Result<void> takePart(int host);
    void follow();
    void keep();
    void tellChanges();
    Error keptHere(const Error& why) const;
    [[nodiscard]] std::string keptFile() const { return m_options.folder + "/unfinished"; }

    Station::Impl& m_station;
    const NodeOptions& m_options;
    const std::string m_name;
    std::uint64_t m_loadedFor = 0;
    DatasetPtr m_dataset;
    ChroniclePtr m_recalled;
    ChroniclePtr m_chronicle;
    std::string m_runFolder;
    std::optional<std::uint64_t> m_keptOrders;
    std::shared_ptr<Part> m_part;
    std::unique_ptr<Run> m_run;  ///< after its end too, for observers
    bool m_isRunning = false;
    RunUpdate m_update;
    double m_toldS = 0.0;
    std::set<std::string> m_told;
};

Result<void> NodeService::recall()
{
    const std::optional<std::string> bytes = platform::readFile(keptFile(), 2 * transport::Socket::kLargestFrame);
    if (!bytes) {
        m_options.tell({GOSSIP_TEXT("There is no unfinished run in %1."), {m_options.folder}});
        return {};
    }
    const auto [folder, first, second] = transport::valueIn<KeptRun>(*bytes).value_or(KeptRun());
    const Head charter = readHead(first).value_or(Head());
    const Head orders = readHead(second).value_or(Head());
    if (!std::holds_alternative<Charter>(charter.text) || !std::holds_alternative<Orders>(orders.text)) {
        return error(GOSSIP_TEXT("%1 is damaged or of another version. Start without --resume."), {keptFile()});
    }
    const Result<ChroniclePtr> chronicle = Chronicle::of(charter.run, std::get<Charter>(charter.text));
    if (!chronicle) {
        return chronicle.error();
    }
    m_recalled = *chronicle;
    m_runFolder = folder;
    for (const Order& order : std::get<Orders>(orders.text)) {
        (void)m_recalled->add(order);
    }
    m_station.adopt(m_recalled);
    return {};
}

void NodeService::keep()
{
    if (const std::uint64_t orders = m_chronicle->digest(); std::exchange(m_keptOrders, orders) != orders) {
        const std::uint64_t id = m_chronicle->run.id;
        const KeptRun kept{m_runFolder, write({id, m_chronicle->charter}), write({id, m_chronicle->orders()})};
        if (const Result<void> written = platform::writeFileAtomically(keptFile(), transport::bytesOf(kept));
            !written) {
            m_options.tell(written.error().message);
        }
    }
}

/// What may name a file is said here, and not sent.
Error NodeService::keptHere(const Error& why) const
{
    m_options.tell(why.message);
    return error(GOSSIP_TEXT("%1 cannot read its data or write its files. Its node says why, on that PC."), {m_name});
}

Scenario NodeService::scenarioHere(const Chronicle& chronicle) const
{
    Scenario scenario = chronicle.run.scenario;
    scenario.dataset.path = chronicle.run.isOnOwnData ? m_options.dataPath : "";
    return scenario;
}

Result<DataFacts> NodeService::prepare(const Chronicle& chronicle)
{
    if (m_isRunning) {
        return error(GOSSIP_TEXT("%1 is still in another run. Stop that first."), {m_name});
    }
    if (chronicle.run.isOnOwnData && m_options.dataPath.empty()) {
        return error(
            GOSSIP_TEXT("In this run each PC learns from its own data, and %1 has none. Start its node with --data."),
            {m_name});
    }
    if (m_loadedFor != chronicle.run.id) {
        const Result<DatasetPtr> loaded = m_options.load(scenarioHere(chronicle));
        if (!loaded) {
            return keptHere(loaded.error());
        }
        m_dataset = *loaded;
        m_loadedFor = chronicle.run.id;
    }
    return examine(chronicle, m_name, chronicle.hostNamed(m_name).value_or(Placement::kObserver), m_dataset);
}

Result<void> NodeService::takePart(int host)
{
    if (const Result<DataFacts> fits = prepare(*m_chronicle); !fits) {
        return fits.error();
    }
    const Scenario scenario = scenarioHere(*m_chronicle);
    const fs::path folder(m_options.folder);
    std::error_code ignored;
    const bool resumes = m_recalled && m_recalled->run.id == m_chronicle->run.id &&
                         fs::exists(folder / m_runFolder / "checkpoint" / "state", ignored);
    if (!resumes) {
        m_runFolder = fs::path(defaultRunFolder(scenario)).filename().string();
        while (fs::exists(folder / m_runFolder, ignored)) {
            m_runFolder += "+";
        }
    }
    const std::string path = (folder / m_runFolder).string();
    m_part = m_station.partIn(m_chronicle, host, false);
    auto run = Run::start(
        scenario, m_dataset,
        {.folder = path, .threads = m_options.threads, .waitWhenStalled = true, .resume = resumes, .part = m_part});
    if (!run) {
        return keptHere(run.error());
    }
    m_run = std::move(*run);
    m_isRunning = true;
    m_keptOrders.reset();
    m_options.tell({GOSSIP_TEXT("Taking part in %1 with %2 of %3 workers; writing to %4"),
                    {scenario.name, std::to_string(m_part->share().workers.size()),
                     std::to_string(scenario.workers.count), path}});
    return {};
}

void NodeService::follow()
{
    const bool hasEnded = m_run->hasEnded();
    m_run->drain(m_update);
    m_part->pass(m_update.news);
    keep();
    if (!hasEnded) {
        return;
    }
    m_isRunning = false;
    const Summary& summary = m_run->wait();
    if (summary.stoppedBy == "error") {
        return m_station.setState(PcState::refused, keptHere({summary.reason}).message);
    }
    m_options.tell(summary.reason);
    if (std::error_code ignored; m_part->phase() == Phase::ended) {
        fs::remove(keptFile(), ignored);
        m_station.setState(PcState::ended);
    }
}

void NodeService::leave()
{
    if (m_isRunning) {
        m_run->leave();
        m_run->wait();
        follow();
    }
    m_run.reset();
}

void NodeService::turn()
{
    if (const ChroniclePtr newest = m_station.chronicle(); newest != m_chronicle) {
        leave();
        m_chronicle = newest;
        const std::optional<int> host = newest->hostNamed(m_name);
        const Result<void> begun =
            host ? takePart(*host)
                 : error(GOSSIP_TEXT("%1 has no worker in this run, and waits for the next."), {m_name});
        m_station.setState(begun  ? PcState::running
                           : host ? PcState::refused
                                  : PcState::idle,
                           begun ? Message() : begun.error().message);
    }
    if (m_isRunning) {
        follow();
    }
    const bool isEnding = m_isRunning && m_update.now.state == RunState::stopping;
    if (const ChroniclePtr proposal = m_station.proposal(); proposal && !isEnding) {
        const Result<DataFacts> facts = prepare(*proposal);
        m_station.answer(facts ? distributed::Answer{*facts} : distributed::Answer{facts.error().message});
    }
    tellChanges();
}

/// Each thing once, for as long as it stays so.
void NodeService::tellChanges()
{
    if (transport::steadyS() - m_toldS < transport::Mesh::kHeartbeatS) {
        return;
    }
    m_toldS = transport::steadyS();
    const ClusterStatus status = m_station.status();
    std::vector<Message> facts = status.problems;
    for (const PcStatus& pc : status.pcs) {
        if (pc.name == m_name) {
            facts.push_back(pc.figures.problem);
            for (const auto& [why, count] : pc.figures.refused) {
                facts.push_back({GOSSIP_TEXT("Connections or messages were refused: %1"), {why}});
            }
        } else if (pc.heardAgoS) {
            facts.push_back({GOSSIP_TEXT("%1: %2"), {pc.name, wordsFor(pc.figures.state).text}});
        }
    }
    const std::set<std::string> before = std::exchange(m_told, {});
    for (const Message& fact : facts) {
        if (m_told.insert(fact.str()); !fact.text.empty() && !before.contains(fact.str())) {
            m_options.tell(fact);
        }
    }
}

}  // namespace

Result<void> Station::serve(const NodeOptions& options)
{
    std::error_code failure;
    fs::create_directories(options.folder, failure);
    const auto lock =
        failure ? platform::fileError(options.folder, failure) : platform::FolderLock::take(options.folder);
    if (!lock) {
        return lock.error();
    }
    NodeService node(*m_impl, options);
    if (Result<void> recalled = options.resume ? node.recall() : Result<void>(); !recalled) {
        return recalled;
    }
    while (options.goesOn()) {
        node.turn();
        std::this_thread::sleep_for(std::chrono::milliseconds(40));
    }
    node.leave();
    return {};
}

}  // namespace gossip

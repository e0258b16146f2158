// SPDX-License-Identifier: GPL-3.0-or-later
// The module that gossiplab-cli loads when an MPI launcher has started it. Nothing else links MPI.
#include "engine/remote/mpi/rank_link.h"

#include <mpi.h>

#include <chrono>
#include <exception>
#include <list>
#include <set>
#include <thread>
#include <utility>

namespace gossip {
namespace {

constexpr int kTag = 0;
constexpr std::chrono::milliseconds kPollInterval{1};

/// A message on its way. MPI uses the bytes until the request is complete, so a transfer must not be moved.
struct Transfer {
    int peer = 0;
    std::string bytes;
    MPI_Request request = MPI_REQUEST_NULL;
};

bool isComplete(MPI_Request& request)
{
    int isDone = 0;
    MPI_Test(&request, &isDone, MPI_STATUS_IGNORE);
    return isDone != 0;
}

/// MPI's default error handler aborts the job, so no call is checked. An empty message is the last of its sender.
class MpiLink final : public RankLink {
public:
    MpiLink()
    {
        int provided = 0;
        MPI_Init_thread(nullptr, nullptr, MPI_THREAD_FUNNELED, &provided);
        MPI_Comm_rank(MPI_COMM_WORLD, &m_rank);
        MPI_Comm_size(MPI_COMM_WORLD, &m_size);
    }
    ~MpiLink() override;

    [[nodiscard]] int rank() const override { return m_rank; }
    [[nodiscard]] int size() const override { return m_size; }
    void send(int to, std::string bytes) override;
    std::vector<std::string> receive() override;
    [[nodiscard]] bool isBusy() const override { return !m_outgoing.empty() || !m_incoming.empty(); }
    [[nodiscard]] bool isClosing() const override { return m_closedRanks > 0; }
    std::vector<std::string> allGather(const std::string& own) override;

private:
    bool beginReceiving();

    int m_rank = 0;
    int m_size = 0;
    int m_closedRanks = 0;
    std::list<Transfer> m_outgoing;
    std::list<Transfer> m_incoming;
};

MpiLink::~MpiLink()
{
    if (std::uncaught_exceptions() > 0) {
        return;  // The other ranks may never close. An exit without MPI_Finalize() makes the launcher end them.
    }
    // MPI_Finalize() requires that every message has been received. Each rank therefore sends an empty message to all
    // ranks, including itself. The messages of one sender stay in order, so nothing can follow that one.
    for (int to = 0; to < m_size; ++to) {
        send(to, {});
    }
    while (m_closedRanks < m_size || isBusy()) {
        receive();
        std::this_thread::sleep_for(kPollInterval);
    }
    MPI_Finalize();
}

void MpiLink::send(int to, std::string bytes)
{
    Transfer& transfer = m_outgoing.emplace_back(Transfer{to, std::move(bytes)});
    MPI_Isend(transfer.bytes.data(), int(transfer.bytes.size()), MPI_BYTE, to, kTag, MPI_COMM_WORLD, &transfer.request);
}

/// Returns false if no further message has been announced.
bool MpiLink::beginReceiving()
{
    int isFound = 0;
    MPI_Message message = MPI_MESSAGE_NULL;
    MPI_Status status{};
    // OpenMPI looks at the network only after a probe has failed, so a second probe finds a message sooner.
    for (int attempt = 0; attempt < 2 && isFound == 0; ++attempt) {
        MPI_Improbe(MPI_ANY_SOURCE, kTag, MPI_COMM_WORLD, &isFound, &message, &status);
    }
    if (isFound == 0) {
        return false;
    }
    int count = 0;
    MPI_Get_count(&status, MPI_BYTE, &count);
    Transfer& transfer = m_incoming.emplace_back(Transfer{status.MPI_SOURCE, std::string(std::size_t(count), '\0')});
    MPI_Imrecv(transfer.bytes.data(), count, MPI_BYTE, &message, &transfer.request);
    return true;
}

std::vector<std::string> MpiLink::receive()
{
    while (beginReceiving()) {
        // Each call starts the transfer of one announced message.
    }
    std::vector<std::string> arrived;
    std::set<int> awaited;  // A small message must not overtake a large one from the same rank.
    for (auto transfer = m_incoming.begin(); transfer != m_incoming.end();) {
        if (awaited.contains(transfer->peer) || !isComplete(transfer->request)) {
            awaited.insert(transfer->peer);
            ++transfer;
            continue;
        }
        if (transfer->bytes.empty()) {
            ++m_closedRanks;
        } else {
            arrived.push_back(std::move(transfer->bytes));
        }
        transfer = m_incoming.erase(transfer);
    }
    m_outgoing.remove_if([](Transfer& transfer) { return isComplete(transfer.request); });
    return arrived;
}

std::vector<std::string> MpiLink::allGather(const std::string& own)
{
    // Another rank may be loading data for minutes, and a blocking call would spin meanwhile.
    MPI_Request barrier = MPI_REQUEST_NULL;
    MPI_Ibarrier(MPI_COMM_WORLD, &barrier);
    while (!isComplete(barrier)) {
        std::this_thread::sleep_for(kPollInterval);
    }
    // The texts differ in length, so each rank in turn broadcasts its length and then its text.
    std::vector<std::string> all(std::size_t(m_size), own);
    for (int root = 0; root < m_size; ++root) {
        std::string& text = all[std::size_t(root)];
        int length = int(text.size());
        MPI_Bcast(&length, 1, MPI_INT, root, MPI_COMM_WORLD);
        text.resize(std::size_t(length));
        MPI_Bcast(text.data(), length, MPI_BYTE, root, MPI_COMM_WORLD);
    }
    return all;
}

}  // namespace
}  // namespace gossip

/// Initializes MPI. Call it at most once; the caller owns the link.
extern "C" gossip::RankLink* gossiplabOpenMpiLink()
{
    return new gossip::MpiLink();
}

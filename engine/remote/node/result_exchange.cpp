// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/result_exchange.h"

#include "engine/core/system/files.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/remote/transport/member_list.h"
#include "engine/remote/transport/socket.h"

#include <filesystem>
#include <memory>
#include <utility>

namespace gossip::remote {

namespace {

constexpr const char* kStoredResultFile = "/last-result";
constexpr std::uint64_t kMaxOnnxBytes = std::uint64_t{1} << 31U;  // The format allows no more.
constexpr const char* kHeadFile = "head.onnx";

/// Returns the file that is sent to other PCs. \p folder ends with a slash.
std::string servedModelPath(const std::string& folder)
{
    std::error_code unknown;
    return folder + (std::filesystem::exists(folder + kHeadFile, unknown) ? kHeadFile : "model.onnx");
}

/// Writes the head of the model in \p folder to a file of its own, if it has a backbone. Every PC has that already.
Result<void> separateHead(const std::string& folder)
{
    Result<io::TrainedModel> model =
        io::fromOnnx(platform::readFile(folder + "model.onnx", kMaxOnnxBytes).value_or(""), "model.onnx");
    if (!model || !model->backbone) {
        return {};
    }
    model->backboneSource = model->backbone->name;
    const Result<std::string> head = io::toOnnx(*model);
    return head ? platform::writeFileAtomically(folder + kHeadFile, *head) : head.error();
}

}  // namespace

std::string hashOfModel(const std::string& onnx)
{
    return transport::keyedHash(onnx, "the model of a finished run");
}

void ResultExchange::open(const std::string& nodeFolder)
{
    constexpr std::size_t kMaxRecordBytes = 4096;
    const Lock lock(m_mutex);
    m_folder = nodeFolder;
    const std::string bytes = platform::readFile(m_folder + kStoredResultFile, kMaxRecordBytes).value_or("");
    m_stored = fromBytes<StoredResult>(bytes).value_or(StoredResult());
}

Result<void> ResultExchange::store(std::uint64_t run, std::uint64_t serial, const std::string& runFolder,
                                   bool sharesModel)
{
    const Lock lock(m_mutex);
    const std::string folder = m_folder + "/" + runFolder + "/";
    GOSSIP_TRY(sharesModel ? separateHead(folder) : Result<void>());
    const std::optional<std::string> onnx =
        sharesModel ? platform::readFile(servedModelPath(folder), kMaxOnnxBytes) : std::nullopt;
    m_stored = {run, serial, runFolder, onnx ? hashOfModel(*onnx) : ""};
    return platform::writeFileAtomically(m_folder + kStoredResultFile, toBytes(m_stored));
}

void ResultExchange::answer(transport::Wire& wire, ProcessId to, const ResultRequest& request)
{
    if (request.wantsModel && !m_queuedModel.expired()) {
        return;  // One model at a time is kept in memory. The client will ask again.
    }
    const std::string folder = m_folder + "/" + m_stored.runFolder + "/";
    const std::optional<std::string> sites =
        platform::readFile(folder + kClusterResultFile, transport::Socket::kMaxFrameBytes);
    if (m_stored.run == 0 || !sites) {
        return MessageSender{wire}.send(to, ResultReply());
    }
    std::error_code failure;
    const std::uintmax_t size = std::filesystem::file_size(servedModelPath(folder), failure);
    const ResultReply reply{m_stored.serial, *sites, m_stored.modelHash.empty() || failure ? 0 : size,
                            m_stored.modelHash};
    MessageBody model;
    if (request.wantsModel && reply.modelBytes > 0) {
        model = std::make_shared<std::string>(platform::readFile(servedModelPath(folder), kMaxOnnxBytes).value_or(""));
        m_queuedModel = model;
    }
    MessageSender{wire, m_stored.run}.send(to, reply, transport::Lane::bulk, std::move(model));
}

RejectReason ResultExchange::handleMessage(transport::Wire& wire, const transport::PeerInfo& from,
                                           const Envelope& envelope, const MessageBody& body)
{
    const Lock lock(m_mutex);
    if (const auto* request = std::get_if<ResultRequest>(&envelope.payload)) {
        if (!from.roles.observer) {
            return kNotAllowed;
        }
        answer(wire, from.process, *request);
    } else if (m_request && from.isNode) {
        const auto& reply = std::get<ResultReply>(envelope.payload);
        // A reply that announces a model without carrying it answers an earlier request.
        if (!m_request->modelFrom || (m_request->modelFrom == from.process && (body || reply.modelBytes == 0))) {
            m_request->offers.accept(from.process, {envelope.run, reply, body});
        }
    }
    return nullptr;
}

void ResultExchange::tick(transport::Wire& wire, const std::map<ProcessId, transport::PeerInfo>& peers)
{
    const Lock lock(m_mutex);
    if (!m_request) {
        return;
    }
    for (const auto& [process, peer] : peers) {
        if (peer.isNode && m_request->modelFrom.value_or(process) == process) {
            m_request->offers.ask(process, ResultRequest{m_request->modelFrom.has_value()});
        }
    }
    m_request->offers.withdrawIf([&peers](ProcessId asked) { return !peers.contains(asked); });
    MessageSender sender{wire};
    m_request->offers.sendDue(sender, transport::steadyS());
    m_request->isAnswered = m_request->offers.isComplete();
}

void ResultExchange::request(std::optional<ProcessId> modelFrom, std::uint64_t modelBytes)
{
    const Lock lock(m_mutex);
    m_request = Request{modelFrom, std::min(modelBytes, kMaxOnnxBytes)};
}

void ResultExchange::stopRequesting()
{
    const Lock lock(m_mutex);
    m_request.reset();
}

std::map<ProcessId, ResultExchange::Offer> ResultExchange::offers() const
{
    const Lock lock(m_mutex);
    return m_request ? m_request->offers.replies() : std::map<ProcessId, Offer>();
}

bool ResultExchange::isAnswered() const
{
    const Lock lock(m_mutex);
    return m_request && m_request->isAnswered;
}

std::size_t ResultExchange::maxBodyBytes() const
{
    const Lock lock(m_mutex);
    return m_request ? m_request->modelBytes : 0;
}

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node.h"

#include "engine/core/platform/file_handle.h"
#include "engine/core/platform/folder_lock.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/remote/node/lab_runs.h"
#include "engine/remote/study/site_consent.h"

#include <filesystem>

namespace gossip {

using transport::PcMembership;

struct Node::Parts {
    static Result<std::unique_ptr<Node>> open(const NodeOptions& options, transport::MeshOptions meshOptions);
    Parts(platform::FolderLock folderLock, std::unique_ptr<transport::EncryptedMesh> mesh, const NodeOptions& options)
        : lock(std::move(folderLock)),
          network(std::move(mesh), audit),
          runs(network, audit, options),
          consent(network, audit, options.folder + "/consent")
    {}

    platform::FolderLock lock;
    remote::AuditLog audit;
    remote::PcNetwork network;
    remote::LabRunService runs;
    remote::SiteConsent consent;
};

namespace {

std::string chosenPcName(const NodeOptions& options)
{
    const std::optional<RememberedPcs> remembered = rememberedPcs(options.folder);
    const std::string host = platform::hostName();
    return usablePcName(!options.name.empty() ? options.name
                        : remembered          ? remembered->self
                                              : host.substr(0, host.find('.')));
}

}  // namespace

std::string defaultNodeFolder()
{
    return (dataFolders().front() / "gossiplab" / "pcs").string();
}

std::optional<RememberedPcs> rememberedPcs(const std::string& folder)
{
    const std::optional<PcMembership> membership = PcMembership::read(folder);
    if (!membership) {
        return std::nullopt;
    }
    RememberedPcs remembered{membership->find(membership->ownKey())->name, {}};
    std::ranges::transform(membership->members, std::back_inserter(remembered.names), &transport::Member::name);
    return remembered;
}

Result<void> removePc(const std::string& name, const std::string& folder)
{
    std::optional<PcMembership> membership = PcMembership::read(folder);
    if (!membership || !membership->isLeader(membership->ownKey())) {
        return error(GOSSIP_TEXT("Only the leader can remove a PC, and this PC does not lead."));
    }
    GOSSIP_TRY(membership->remove(name));
    return membership->write(folder);
}

void forgetPcs(const std::string& folder)
{
    std::error_code ignored;
    std::filesystem::remove(PcMembership::pathIn(folder), ignored);
}

std::vector<std::string> NodeStatus::connectedNames() const
{
    std::vector<std::string> names;
    for (const PcStatus& pc : pcs) {
        names.insert(names.end(), pc.isConnected() ? 1 : 0, pc.name);
    }
    return names;
}

Node::Node(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}

Node::~Node() = default;

Result<std::unique_ptr<Node>> Node::Parts::open(const NodeOptions& options, transport::MeshOptions meshOptions)
{
    constexpr int kThreads = 6;  // ZeroMQ aborts the process if it cannot create a thread.
    GOSSIP_TRY(checkThreadsAvailable(kThreads));
    if (std::error_code failure; !std::filesystem::create_directories(options.folder, failure) && failure) {
        return platform::fileError(options.folder, failure);
    }
    if (platform::FolderLock::isHeld(options.folder)) {
        return error(GOSSIP_TEXT("Another Gossip Lab on this PC already works with other PCs. Close it first."));
    }
    GOSSIP_TRY_ASSIGN(platform::FolderLock lock, platform::FolderLock::acquire(options.folder));
    const PcMembership membership = meshOptions.membership;
    meshOptions.folder = options.folder;
    meshOptions.port = options.port;
    GOSSIP_TRY_ASSIGN(std::unique_ptr<transport::EncryptedMesh> mesh,
                      transport::EncryptedMesh::open(std::move(meshOptions)));
    GOSSIP_TRY(mesh->isLeader() ? membership.write(options.folder) : Result<void>());
    auto parts = std::make_unique<Parts>(std::move(lock), std::move(mesh), options);
    GOSSIP_TRY(parts->audit.open(options.folder + "/audit.jsonl"));
    return std::unique_ptr<Node>(new Node(std::move(parts)));
}

Result<std::unique_ptr<Node>> Node::lead(const NodeOptions& options)
{
    std::optional<PcMembership> membership = PcMembership::read(options.folder);
    if (!membership || !membership->isLeader(membership->ownKey())) {
        membership = PcMembership::create();
    }
    // The members keep their names, so the leader's own goes through the same check for uniqueness.
    std::erase_if(membership->members, [key = membership->ownKey()](const auto& each) { return each.key == key; });
    membership->add(chosenPcName(options), membership->ownKey());
    std::rotate(membership->members.begin(), membership->members.end() - 1, membership->members.end());
    return Parts::open(options, {.folder = {}, .membership = *membership});
}

Result<std::unique_ptr<Node>> Node::join(const NodeOptions& options, const std::string& code,
                                         const std::string& leaderAddress)
{
    GOSSIP_TRY_ASSIGN(const std::string address,
                      leaderAddress.empty() ? leaderAddress : transport::normalizeAddress(leaderAddress));
    std::optional<PcMembership> earlier = PcMembership::read(options.folder);
    if (earlier && earlier->isLeader(earlier->ownKey())) {
        earlier.reset();
    }
    if (code.empty()) {
        if (!earlier) {
            return error(GOSSIP_TEXT("This PC has not joined a leader yet. Enter the code that the leader shows."));
        }
        if (!address.empty()) {
            earlier->leaderAddress = address;
            earlier->isAddressGiven = true;
        }
        return Parts::open(options, {.folder = {}, .membership = *earlier});
    }
    GOSSIP_TRY_ASSIGN(const transport::JoinCode parsed, transport::JoinCode::parse(code));
    // A PC that enters a code although it is a member stays the same one. A copy of it has to take another name.
    const std::string name = chosenPcName(options);
    const bool keepsKey = earlier && earlier->find(earlier->ownKey())->name == name;
    const PcMembership joining{.secret = keepsKey ? earlier->secret : PcMembership::create().secret,
                               .members = {},
                               .leaderAddress = address,
                               .isAddressGiven = !address.empty()};
    return Parts::open(options, {.folder = {}, .membership = joining, .code = parsed, .name = name});
}

NodeStatus Node::status() const
{
    NodeStatus status = m_parts->network.status();
    status.approvedFolder = m_parts->consent.approvedFolder(status);
    return status;
}

void Node::invite()
{
    m_parts->network.invite();
}

Result<std::unique_ptr<Run>> Node::startRun(const Scenario& scenario, DatasetPtr dataset, RunOptions options,
                                            const ContinuePredicate& shouldContinue)
{
    return remote::startLabRun(m_parts->network, scenario, std::move(dataset), std::move(options), shouldContinue);
}

void Node::showToMembers(std::string view)
{
    m_parts->network.showToMembers(std::move(view));
}

Result<StudyOffer> Node::makeOffer(const std::vector<std::string>& names, StudyRecipe recipe,
                                   double falseAlarmRate) const
{
    StudyOffer offer{transport::randomId(), m_parts->network.members(), recipe, falseAlarmRate};
    const std::string self = m_parts->network.ownName();
    std::erase_if(offer.members,
                  [&](const auto& each) { return each.name != self && std::ranges::count(names, each.name) == 0; });
    // The result must not depend on who has joined first.
    std::ranges::sort(offer.members.begin() + 1, offer.members.end(), {}, &transport::Member::name);
    if (offer.members.size() < 2) {
        return error(GOSSIP_TEXT("A study on several PCs needs at least one other PC. Invite one first."));
    }
    return offer;
}

std::optional<JoinedRun> Node::joinedRun() const
{
    return m_parts->runs.joinedRun();
}

std::vector<std::string> Node::takeShown()
{
    return m_parts->network.takeShown();
}

void Node::setProgress(std::optional<double> share)
{
    m_parts->network.setProgress(share);
}

Result<Study> Node::takePart(const Consent& consent, const StudyOptions& options)
{
    return m_parts->consent.takePart(consent, options);
}

Result<Study> Node::resumeStudy(const StudyOptions& options)
{
    return m_parts->consent.resume(options);
}

void Node::decline()
{
    m_parts->consent.decline();
}

}  // namespace gossip

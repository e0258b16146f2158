// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/distributed/members.h>

#include "core/file_handle.h"
#include "core/files.h"
#include "core/folder_lock.h"
#include "distributed/transport/address.h"
#include "distributed/transport/member_list.h"
#include "distributed/transport/wire.h"

#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>
#include <gossip/spec/scenario.h>

#include <sodium.h>

#include <algorithm>
#include <filesystem>
#include <functional>

namespace gossip {

namespace {

using transport::Member;
using transport::MemberList;
using transport::sodiumBytes;

constexpr const char* kOwnerName = "owner";
constexpr const char* kKeyFile = "/owner.key";
constexpr const char* kListFile = "/members.json";
constexpr std::size_t kSpareKeyCount = 32;
constexpr std::size_t kMaxMemberNameLength = 32;  // In characters.

/// The owner of a cluster. All keys of the cluster are derived from the owner's seed.
class ClusterOwner {
public:
    explicit ClusterOwner(std::string seed) : m_seed(std::move(seed)), m_signer(m_seed) {}
    [[nodiscard]] const std::string& key() const { return m_signer.verifier(); }
    /// Assigns the next keys to \p member, appends it to the list and signs the list.
    void add(MemberList& list, Member member) const
    {
        const std::string secret = secretOf(list.members.size());
        member.key = transport::publicKeyOf(secret);
        member.verifier = transport::Signer(secret).verifier();
        list.members.push_back(std::move(member));
        sign(list);
    }
    /// Writes the member file for the member at \p index in the list.
    Result<void> writeMemberFile(const MemberList& list, std::size_t index, const std::string& path) const
    {
        return transport::MemberFile{secretOf(index), key(), list}.write(path);
    }
    /// Increments the list's version, renews its spare keys and signs it.
    void sign(MemberList& list) const
    {
        ++list.version;
        list.spareKeys.clear();
        while (list.spareKeys.size() < kSpareKeyCount) {
            list.spareKeys.push_back(transport::publicKeyOf(secretOf(list.members.size() + list.spareKeys.size())));
        }
        list.sign(m_signer);
    }
    Result<void> saveList(const MemberList& list, const std::string& folder) const
    {
        const Result<void> written = platform::writeFileAtomically(folder + kListFile, list.text + "\n");
        return written ? writeMemberFile(list, 0, ownerMemberFile(folder)) : written;
    }

private:
    [[nodiscard]] std::string secretOf(std::size_t index) const
    {
        std::string secret(crypto_kdf_KEYBYTES, '\0');
        crypto_kdf_derive_from_key(sodiumBytes(secret), secret.size(), index, "members_", sodiumBytes(m_seed));
        return secret;
    }

    std::string m_seed;
    transport::Signer m_signer;
};

Result<void> editMemberList(const std::string& folder,
                            const std::function<Result<void>(const ClusterOwner&, MemberList&)>& change)
{
    constexpr std::size_t kDigits = std::size_t{2} * crypto_kdf_KEYBYTES;
    const std::string seed =
        transport::fromHex(platform::readFile(folder + kKeyFile, kDigits).value_or("").substr(0, kDigits));
    if (seed.empty() || sodium_init() < 0) {
        return error(GOSSIP_TEXT("%1 is not the folder of a cluster's owner: it has no readable owner.key."), {folder});
    }
    const Result<platform::FolderLock> lock = platform::FolderLock::acquire(folder);
    GOSSIP_TRY(lock);
    const ClusterOwner owner(seed);
    Result<MemberList> list =
        MemberList::read(platform::readFile(folder + kListFile, MemberList::kMaxBytes).value_or(""), owner.key());
    return list ? change(owner, *list) : list.error();
}

Result<void> requirePathUnused(const std::string& path)
{
    std::error_code ignored;  // The later write reports a more useful error.
    return std::filesystem::exists(path, ignored)
               ? error(GOSSIP_TEXT("%1 exists already, and is left as it is. Move it away, or choose another name."),
                       {path})
               : Result<void>();
}

std::vector<std::string> activeMemberNames(const MemberList& list)
{
    std::vector<std::string> names;
    for (const Member& member : list.members) {
        if (!member.isRevokedOrExpired()) {
            names.push_back(member.name);
        }
    }
    return names;
}

Result<void> checkNewName(const std::string& name, const MemberList& list)
{
    constexpr std::size_t kMaxEntryBytes = 1024;
    if (name.empty() || !decodeUtf8(name) || truncateForDisplay(name, kMaxMemberNameLength) != name ||
        name.find_first_of(" /\\:*?\"<>|.,;=%") != std::string::npos) {
        return error(GOSSIP_TEXT("\"%1\" is no name for a PC; allowed: up to %2 letters, digits, - and _"),
                     {truncateForDisplay(name, kMaxMemberNameLength), std::to_string(kMaxMemberNameLength)});
    }
    const std::vector<std::string> names = activeMemberNames(list);
    if (std::find(names.begin(), names.end(), name) != names.end()) {
        return error(GOSSIP_TEXT("%1 is a member already. If its file is lost, revoke it and invite it again."),
                     {name});
    }
    if (names.size() >= kMaxMembers || list.text.size() + kMaxEntryBytes > MemberList::kMaxBytes) {
        return error(GOSSIP_TEXT("The list of members is full (%1 at a time). Make a new cluster."),
                     {std::to_string(kMaxMembers)});
    }
    return {};
}

}  // namespace

Result<Roles> parseRoles(const std::vector<std::string>& names)
{
    Roles roles{false, false, false};
    for (const std::string& name : names) {
        bool* role = name == "worker"       ? &roles.worker
                     : name == "observer"   ? &roles.observer
                     : name == "controller" ? &roles.controller
                                            : nullptr;
        if (role == nullptr) {
            return error(GOSSIP_TEXT("%1: %2 is not allowed; allowed: %3"),
                         {"roles", name, "worker, observer, controller"});
        }
        *role = true;
    }
    return roles;
}

std::string ownerMemberFile(const std::string& folder)
{
    return (std::filesystem::path(folder) / defaultMemberFileName(kOwnerName)).string();
}

std::string defaultMemberFileName(const std::string& name)
{
    return name + ".member";
}

Result<void> checkInitialMembers(const std::vector<std::string>& names)
{
    MemberList list;
    list.members.emplace_back().name = kOwnerName;
    for (const std::string& name : names) {
        const Result<void> named = checkNewName(name, list);
        GOSSIP_TRY(named ? requirePathUnused(defaultMemberFileName(name)) : named);
        list.members.emplace_back().name = name;
    }
    return {};
}

Result<void> createCluster(const std::string& folder)
{
    GOSSIP_TRY(requirePathUnused(folder));
    std::error_code failure;
    std::filesystem::create_directories(folder, failure);
    if (failure || sodium_init() < 0) {
        return platform::fileError(folder, failure);
    }
    std::string seed(crypto_kdf_KEYBYTES, '\0');
    crypto_kdf_keygen(sodiumBytes(seed));
    const ClusterOwner owner(seed);
    const std::string name = std::filesystem::canonical(folder, failure).stem().string();
    MemberList list;
    list.cluster = truncateForDisplay(name.substr(0, validUtf8Length(name)), kMaxMemberNameLength);
    owner.add(list, {kOwnerName, {}, {}, {.worker = false}, {}});
    const Result<void> written =
        platform::writeFileAtomically(folder + kKeyFile, transport::toHex(seed) + "\n", platform::FileReaders::owner);
    return written ? owner.saveList(list, folder) : written;
}

Result<void> inviteMember(const std::string& folder, const Invitation& invitation, const std::string& file)
{
    constexpr double kDayS = 86400.0;
    const Result<std::string> address =
        invitation.address.empty() ? std::string() : transport::normalizeAddress(invitation.address);
    GOSSIP_TRY(address);
    return editMemberList(folder, [&](const ClusterOwner& owner, MemberList& list) -> Result<void> {
        // Create the file empty first and fill it last, so that no key is written to a file before the list assigns it.
        Result<void> done = checkNewName(invitation.name, list);
        done = done ? requirePathUnused(file) : done;
        done = done ? platform::writeFileAtomically(file, {}) : done;
        GOSSIP_TRY(done);
        const std::size_t index = list.members.size();
        const auto expires =
            std::int64_t(invitation.days != 0 ? transport::unixTimeS() + invitation.days * kDayS : 0.0);
        owner.add(list, {invitation.name, {}, {}, invitation.roles, *address, expires});
        done = owner.saveList(list, folder);
        return done ? owner.writeMemberFile(list, index, file) : done;
    });
}

Result<void> revokeMember(const std::string& folder, const std::string& name)
{
    return editMemberList(folder, [&](const ClusterOwner& owner, MemberList& list) -> Result<void> {
        const auto found = std::find_if(list.members.rbegin(), list.members.rend(),
                                        [&name](const Member& each) { return each.name == name; });
        if (found == list.members.rend() || name == kOwnerName) {
            const std::vector<std::string> names = activeMemberNames(list);
            return error(GOSSIP_TEXT("Nobody was invited as %1; invited are: %2"),
                         {name, formatNameList(std::span(names).subspan(1))});
        }
        found->revoked = true;
        owner.sign(list);
        return owner.saveList(list, folder);
    });
}

}  // namespace gossip

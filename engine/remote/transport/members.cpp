// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/members.h"

#include "engine/core/spec/scenario.h"
#include "engine/core/system/file_handle.h"
#include "engine/core/system/files.h"
#include "engine/core/system/folder_lock.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/remote/transport/address.h"
#include "engine/remote/transport/member_list.h"
#include "engine/remote/transport/member_list_keeper.h"
#include "engine/remote/transport/newcomers.h"
#include "engine/remote/transport/wire.h"

#include <sodium.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <optional>

namespace gossip {

namespace {

using transport::Member;
using transport::MemberList;
using transport::Signer;
using transport::sodiumBytes;

constexpr const char* kOwnerName = "owner";
constexpr std::size_t kMaxMemberNameLength = 32;  // In characters.

/// Returns a new secret. Keys are random, so that not even an old backup of the owner's folder issues one twice.
std::string makeSecret()
{
    std::string secret(crypto_kdf_KEYBYTES, '\0');
    crypto_kdf_keygen(sodiumBytes(secret));
    return secret;
}

/// Gives \p member new keys, appends it to the list and signs the list. Returns the member's file.
transport::MemberFile addMember(MemberList& list, Member member, const Signer& owner)
{
    const std::string secret = makeSecret();
    member.key = transport::publicKeyOf(secret);
    member.verifier = Signer(secret).verifier();
    list.members.push_back(member);
    list.sign(owner);
    return {secret, owner.verifier(), list, owner.sign(transport::keyStatement(member.key))};
}

Result<void> saveMemberList(const MemberList& list, const Signer& owner, const std::string& folder)
{
    GOSSIP_TRY(platform::writeFileAtomically(folder + transport::kMemberListFile, list.text + "\n"));
    return transport::updateMemberFile(ownerMemberFile(folder), owner.verifier(), list);
}

/// Calls \p change with all that the owner's folder knows. Either of its two lists may be damaged or behind.
Result<void> editMemberList(const std::string& folder,
                            const std::function<Result<void>(const Signer&, MemberList&)>& change)
{
    const std::optional<Signer> owner = transport::readOwnerKey(folder);
    if (!owner) {
        return error(GOSSIP_TEXT("%1 is not the folder of a cluster's owner: it has no readable owner.key."), {folder});
    }
    const Result<platform::FolderLock> lock = transport::lockMemberFolder(folder);
    GOSSIP_TRY(lock);
    Result<MemberList> list = transport::readMemberList(folder, owner->verifier());
    if (const auto file = transport::MemberFile::read(ownerMemberFile(folder));
        file && file->ownerKey == owner->verifier()) {
        list = list ? transport::uniteMemberLists(*list, file->list, *owner) : file->list;
    }
    return list ? change(*owner, *list) : list.error();
}

/// Member files that have not been carried away yet get the newest list, so that their PCs know all the others' keys.
void updateMemberFilesIn(const std::string& folder, const transport::MemberFile& newest)
{
    const Result<platform::FolderLock> lock = transport::lockMemberFolder(folder);
    std::error_code failure;
    for (std::filesystem::directory_iterator entry(folder, failure); lock && !failure && entry != end(entry);
         entry.increment(failure)) {
        if (std::error_code ignored; entry->path().extension() == ".member" && entry->is_regular_file(ignored)) {
            (void)transport::updateMemberFile(entry->path().string(), newest.ownerKey, newest.list);
        }
    }
}

Result<void> requirePathUnused(const std::string& path)
{
    std::error_code ignored;  // The later write reports a more useful error.
    return std::filesystem::exists(path, ignored)
               ? error(GOSSIP_TEXT("%1 already exists and was not changed. Move it away, or choose another name."),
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
        return error(GOSSIP_TEXT("\"%1\" is not a valid PC name; use up to %2 letters, digits, - and _"),
                     {truncateForDisplay(name, kMaxMemberNameLength), std::to_string(kMaxMemberNameLength)});
    }
    const std::vector<std::string> names = activeMemberNames(list);
    if (std::find(names.begin(), names.end(), name) != names.end()) {
        return error(GOSSIP_TEXT("%1 is already a member. If its file is lost, revoke it and invite it again."),
                     {name});
    }
    if (names.size() >= kMaxMembers || list.text.size() + kMaxEntryBytes > MemberList::kMaxBytes) {
        return error(GOSSIP_TEXT("The list of members is full (%1 at a time). Create a new cluster."),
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
            return error(GOSSIP_TEXT("%1: %2 is not valid; it must be one of %3"),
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
    const std::string seed = makeSecret();
    const Signer owner(seed);
    const std::string name = std::filesystem::canonical(folder, failure).stem().string();
    MemberList list;
    list.cluster = truncateForDisplay(name.substr(0, validUtf8Length(name)), kMaxMemberNameLength);
    const transport::MemberFile file =
        addMember(list, {kOwnerName, {}, {}, {.worker = false, .observer = true, .controller = true}, {}}, owner);
    GOSSIP_TRY(platform::writeFileAtomically(folder + transport::kOwnerKeyFile, transport::toHex(seed) + "\n",
                                             platform::FileReaders::owner));
    GOSSIP_TRY(file.write(ownerMemberFile(folder)));
    return saveMemberList(list, owner, folder);
}

Result<void> inviteMember(const std::string& folder, const Invitation& invitation, const std::string& file)
{
    constexpr double kDayS = 86400.0;
    const Result<std::string> address =
        invitation.address.empty() ? std::string() : transport::normalizeAddress(invitation.address);
    GOSSIP_TRY(address);
    transport::MemberFile invited;
    const Result<void> written = editMemberList(folder, [&](const Signer& owner, MemberList& list) -> Result<void> {
        // Create the file empty first and fill it last, so that no key is written to a file before the list assigns it.
        Result<void> done = checkNewName(invitation.name, list);
        done = done ? requirePathUnused(file) : done;
        done = done ? platform::writeFileAtomically(file, {}) : done;
        GOSSIP_TRY(done);
        const auto expires =
            std::int64_t(invitation.days != 0 ? transport::unixTimeS() + invitation.days * kDayS : 0.0);
        invited = addMember(list, {invitation.name, {}, {}, invitation.roles, *address, expires}, owner);
        done = saveMemberList(list, owner, folder);
        return done ? invited.write(file) : done;
    });
    GOSSIP_TRY(written);
    updateMemberFilesIn(transport::folderOf(file), invited);
    return {};
}

Result<void> revokeMember(const std::string& folder, const std::string& name)
{
    return editMemberList(folder, [&](const Signer& owner, MemberList& list) -> Result<void> {
        if (std::ranges::count(list.members, name, &Member::name) == 0 || name == kOwnerName) {
            const std::vector<std::string> names = activeMemberNames(list);
            return error(GOSSIP_TEXT("No PC was invited as %1; the invited PCs are %2"),
                         {name, formatNameList(std::span(names).subspan(1))});
        }
        for (Member& member : list.members) {  // After a merge, two entries may have the name.
            member.revoked = member.revoked || member.name == name;
        }
        list.sign(owner);
        return saveMemberList(list, owner, folder);
    });
}

}  // namespace gossip
